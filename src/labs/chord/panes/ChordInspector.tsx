import type { World } from '../../../engine/kernel/world.ts'
import type { ChordConfig } from '../../../protocols/chord/config.ts'
import { type ChordState, formatKeysLabel } from '../../../protocols/chord/messages.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { type FrameFocus, findFocusedChange, frameFocus } from '../../../scene/focus.ts'
import { useSession } from '../../../store/session.ts'
import { ValueDiff } from '../../../ui/Diff.tsx'
import { EmptyInspector, InspectorField, NodeInspector } from '../../../ui/Inspector.tsx'
import { NodeChip } from '../../../ui/NodeId.tsx'
import { useMediaQuery } from '../../../ui/timeline/useMedia.ts'
import { NameList } from '../../dht/NameList.tsx'
import { StoredKeys } from '../../dht/StoredKeys.tsx'
import { ActionBar } from '../ActionBar.tsx'
import { HopsPlot } from '../figure/HopsPlot.tsx'
import { Survivors } from '../figure/Survivors.tsx'
import { nodeButtons } from '../nodeActions.ts'
import { standingsOf } from '../picture/ground.ts'
import { shownComparison } from '../picture/lookups.ts'
import { useInspectedNode } from '../useInspectedNode.ts'
import { ownedWords, toneOfStanding } from '../words.ts'
import { MachineBars } from './MachineBars.tsx'
import { SuccessorList } from './SuccessorList.tsx'

/** Shows the state of one node and, in a ring with virtual nodes, the number of keys per machine. */
export function ChordInspector() {
  const opened = useSession((session) => session.opened)
  return (
    <>
      {opened && <MachineBars world={opened.frame as World<ChordState>} scenario={opened.scenario} />}
      <NodePane />
    </>
  )
}

/** At this width, the stage has no space for statistics of the whole ring. */
const PHONE = '(max-width: 559px)'

/** The state of one node, before and after the event. */
function NodePane() {
  const opened = useSession((session) => session.opened)
  const onPhone = useMediaQuery(PHONE)
  const id = useInspectedNode()
  if (opened === undefined) return null
  const config = opened.scenario.config as ChordConfig
  const world = opened.frame as World<ChordState>
  const state = id === undefined ? undefined : world.state(id)
  // The node cards normally show the key range, but the finger table replaces them. Show the range here, unless the
  // successor list needs the row.
  const hasKeyRange = config.routing === 'finger' && config.successors === 1
  if (id === undefined || state === undefined) {
    return (
      <EmptyInspector
        hint="Click a node to see its state."
        smallScreenActions={<ActionBar config={config} frame={opened.frame} selected={undefined} />}
        fields={(config.successors > 1 ? 6 : 4) + Number(hasKeyRange)}
      />
    )
  }
  const focus = frameFocus(opened.frame)
  const standing = standingsOf(opened.frame, [id]).get(id) ?? 'down'
  return (
    <NodeInspector
      address={id}
      tone={toneOfStanding(standing)}
      title={`Node ${id}`}
      actions={nodeButtons(id, world)}
      smallScreenActions={<ActionBar config={config} frame={opened.frame} selected={id} />}
      below={
        onPhone && (
          <>
            <Survivors frame={opened.frame} scenario={opened.scenario} />
            {shownComparison(opened.frame, config) && <HopsPlot frame={opened.frame} scenario={opened.scenario} />}
          </>
        )
      }
    >
      <NameList />
      <Pointer name="predecessor" id={id} state={state} focus={focus} />
      <Pointer name="successor" id={id} state={state} focus={focus} />
      {config.successors > 1 && <SuccessorList id={id} state={state} focus={focus} />}
      {hasKeyRange && (
        <InspectorField title="Key range" name="owns">
          {ownedWords(id, state, 2 ** config.bits)}
        </InspectorField>
      )}
      <InspectorField title="Stored keys" name="keys">
        <StoredKeys id={id} keys={state.keys} formatTooltip={formatKeysLabel} focus={focus} />
      </InspectorField>
    </NodeInspector>
  )
}

function Pointer({
  name,
  id,
  state,
  focus,
}: {
  name: 'successor' | 'predecessor'
  id: DhtId
  state: ChordState
  focus: FrameFocus
}) {
  const change = findFocusedChange(focus, id, name)
  const shown = (value: unknown) => (typeof value === 'number' ? <NodeChip address={value} /> : 'nil')
  return (
    <InspectorField title={name === 'successor' ? 'Successor' : 'Predecessor'} name={name}>
      {change === undefined ? (
        shown(state[name])
      ) : (
        <ValueDiff before={shown(change.before)} after={shown(change.after)} />
      )}
    </InspectorField>
  )
}
