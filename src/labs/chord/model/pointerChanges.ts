import { isNodeUp } from '../../../engine/kernel/world.ts'
import type { StateFieldChange } from '../../../engine/record/step.ts'
import type { ChordState } from '../../../protocols/chord/messages.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { areRingNodesDrawnAsDots } from '../../dht/ring/ringNodes.ts'
import type { ChordFrame } from '../typedRun.ts'

export const CHORD_POINTER_NAMES = ['successor', 'predecessor'] as const
export type ChordPointerName = (typeof CHORD_POINTER_NAMES)[number]

/** The pointers that are highlighted at the end of a run. */
export interface RecentPointerChanges {
  /**
   * The point from which changes are counted: the latest crash or added node, or else the start. Repairs after a crash
   * can restore the initial pointers, so counting from the start could hide these repairs.
   */
  readonly since: 'start' | 'crash' | 'join'
  readonly changes: readonly StateFieldChange[]
  /** The keys that a live node has received since that point. */
  readonly receivedKeys: ReadonlySet<DhtId>
}

/**
 * Finds the pointers of live nodes that have changed. Returns undefined if there are none, or if the ring has too many
 * nodes to draw them.
 *
 * @param joinStep the step at which the user last added a node. Earlier changes would hide the effect of that node.
 */
export function findRecentPointerChanges(frame: ChordFrame, joinStep = 0): RecentPointerChanges | undefined {
  if (areRingNodesDrawnAsDots(frame.addresses.length)) return undefined
  const { recording } = frame
  let baseline = frame.cursor
  while (baseline > joinStep && recording.step(baseline)?.kind !== 'crash') baseline--
  const states = (frame.addresses as readonly DhtId[])
    .filter((node) => isNodeUp(frame, node))
    .map((node) => ({ node, old: recording.stateAt(node, baseline), current: frame.state(node) as ChordState }))
  const changes = states
    .flatMap(({ node, old, current }) =>
      CHORD_POINTER_NAMES.map((field) => ({ node, field, before: old?.[field] ?? null, after: current[field] })),
    )
    .filter(({ before, after }) => before !== after)
  if (changes.length === 0) return undefined
  const received = states.flatMap(({ old, current }) =>
    Object.keys(current.keys).filter((key) => !(key in (old?.keys ?? {}))),
  )
  const since = baseline === 0 ? 'start' : baseline === joinStep ? 'join' : 'crash'
  return { since, changes, receivedKeys: new Set(received.map(Number)) }
}
