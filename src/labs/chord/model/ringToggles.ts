import type { ChordConfig } from '../../../protocols/chord/config.ts'
import type { FigureToggle } from '../../../ui/stage/figureViews.tsx'

/** Says which figure's toggles are on. Each toggle shows an optional part of the ring figure. */
export interface ChordToggleValues {
  readonly keys: boolean
  readonly ownership: boolean
  /** Show the successor pointers of all nodes, not only of the nodes in the current event. */
  readonly pointers: boolean
  readonly predecessors?: boolean
  /** Show the path that the message has taken so far. */
  readonly route: boolean
  /** Show the fingers of the selected node, if the ring uses fingers. */
  readonly fingers?: boolean
  /** Show the stale fingers of the node that started the request. */
  readonly staleFingers?: boolean
  /** Show the successor list of the selected node, if the nodes keep several successors. */
  readonly lists?: boolean
}

/** The toggles of the lab's own stage, which draws more kinds of marks than a thumbnail or a comparison page. */
export type ChordStageToggleValues = Readonly<
  Record<ReturnType<typeof listChordToggles>[number]['name'] | 'table', boolean>
>

const toggle = <Name extends string>(name: Name, label: string, on: boolean): FigureToggle<Name> => ({
  name,
  label,
  on,
})

/** Only a task can switch off this part of the action bar, so the figure's menu does not list it. */
export const OTHER_ACTIONS_TOGGLE = toggle('otherActions', 'In a task, the actions other than a lookup', true)

/**
 * Returns the figure's toggles in display order. It has the finger table only if lookups use fingers.
 * It has the successor lists only if each node keeps several successors.
 */
export function listChordToggles({ routing, successors }: Pick<ChordConfig, 'routing' | 'successors'>) {
  return [
    toggle('keys', 'Keys', true),
    toggle('stores', 'Keys beside their nodes', false),
    toggle('neighbors', 'Successor and predecessor', true),
    toggle('interval', 'Shaded interval', true),
    toggle('messages', 'Messages in flight', true),
    toggle('cards', 'Node cards', true),
    ...(routing === 'finger'
      ? [
          toggle('fingers', 'Finger table', true),
          toggle('allFingers', 'All finger tables', false),
          toggle('starts', 'Finger starts', true),
          toggle('fingerIntervals', 'Finger intervals', false),
          toggle('staleFingers', 'Stale fingers', false),
          toggle('hopCounts', 'Hop counts of all lookups', false),
          toggle('halving', 'Jump beside the next longer jump', false),
          toggle('receiver', 'Fingers of the next node', false),
        ]
      : []),
    toggle('distances', 'Distance to the key', true),
    toggle('successRate', 'Lookup success rate', true),
    toggle('ownership', 'Key ranges', false),
    toggle('route', 'Lookup path', true),
    toggle('pointers', 'All successors', false),
    toggle('predecessors', 'All predecessors', false),
    toggle('outdated', 'Outdated successors', false),
    toggle('comparison', 'Comparison of two lookups', true),
    ...(successors > 1
      ? [
          toggle('lists', 'Successor lists', false),
          toggle('fallbacks', 'Fallback successors', true),
          toggle('acks', 'Acknowledgments and releases', true),
        ]
      : []),
  ]
}
