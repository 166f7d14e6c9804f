import type { ChordConfig } from '../../../protocols/chord/config.ts'
import { type ChordState, formatKeysForLabel } from '../../../protocols/chord/messages.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import {
  type DisplayedStepDetails,
  findFieldChangeInDisplayedStep,
  getDisplayedStepDetails,
} from '../../../scene/frameFocus.ts'
import { useMediaQuery } from '../../../ui/hooks/useMediaQuery.ts'
import { type TypedLabRun, useTypedLabRun } from '../../../ui/hooks/useTypedLabRun.ts'
import { NodeChip } from '../../../ui/narration/NodeChip.tsx'
import { EmptyInspector, InspectorField, NodeInspector } from '../../../ui/panes/NodeInspector.tsx'
import { ValueDiff } from '../../../ui/panes/ValueDiff.tsx'
import { HashedNameList } from '../../dht/HashedNameList.tsx'
import { StoredKeyList } from '../../dht/StoredKeyList.tsx'
import { ChordActionBar } from '../components/ChordActionBar.tsx'
import { LookupSuccessRateNotice } from '../components/LookupSuccessRateNotice.tsx'
import { MeanHopsPlot } from '../components/MeanHopsPlot.tsx'
import { getChordNodeButtons } from '../components/nodeMenuItems.ts'
import { useInspectedChordNode } from '../components/useInspectedNode.ts'
import { findVisibleLookupComparison } from '../model/lookupComparison.ts'
import { chipStyleForRingNodeStatus, formatOwnedKeyRange } from '../model/nodeText.ts'
import { getRingNodeStatuses } from '../model/ringSnapshot.ts'
import { KeysPerMachineChart } from './KeysPerMachineChart.tsx'
import { SuccessorListFields } from './SuccessorListFields.tsx'

/** Shows the state of one node and, in a ring with virtual nodes, the number of keys per machine. */
export function ChordInspector() {
  const run = useTypedLabRun<ChordState, ChordConfig>()
  if (run === undefined) return null
  return (
    <>
      <KeysPerMachineChart world={run.frame} scenario={run.scenario} />
      <NodePane {...run} />
    </>
  )
}

/** At this width, the stage has no space for statistics of the whole ring. */
const PHONE_MEDIA_QUERY = '(max-width: 559px)'

/** The state of one node, before and after the event. */
function NodePane({ frame, scenario, config }: TypedLabRun<ChordState, ChordConfig>) {
  const onPhone = useMediaQuery(PHONE_MEDIA_QUERY)
  const id = useInspectedChordNode()
  const state = id === undefined ? undefined : frame.state(id)
  // The node cards normally show the key range, but the finger table replaces them. Show the range here, unless the
  // successor list needs the row.
  const hasKeyRange = config.routing === 'finger' && config.successors === 1
  const actionBar = <ChordActionBar config={config} frame={frame} selected={state && id} />
  if (id === undefined || state === undefined) {
    return (
      <EmptyInspector
        hint="Click a node to see its state."
        smallScreenActions={actionBar}
        fields={(config.successors > 1 ? 6 : 4) + Number(hasKeyRange)}
      />
    )
  }
  const focus = getDisplayedStepDetails(frame)
  const status = getRingNodeStatuses(frame, [id]).get(id) ?? 'down'
  return (
    <NodeInspector
      address={id}
      tone={chipStyleForRingNodeStatus(status)}
      title={`Node ${id}`}
      actions={getChordNodeButtons(id, frame)}
      smallScreenActions={actionBar}
      below={
        onPhone && (
          <>
            <LookupSuccessRateNotice frame={frame} scenario={scenario} />
            {findVisibleLookupComparison(frame, config) && <MeanHopsPlot frame={frame} scenario={scenario} />}
          </>
        )
      }
    >
      <HashedNameList />
      <PointerField name="predecessor" id={id} state={state} focus={focus} />
      <PointerField name="successor" id={id} state={state} focus={focus} />
      {config.successors > 1 && <SuccessorListFields id={id} state={state} focus={focus} />}
      {hasKeyRange && (
        <InspectorField title="Key range" name="owns">
          {formatOwnedKeyRange(id, state, 2 ** config.bits)}
        </InspectorField>
      )}
      <InspectorField title="Stored keys" name="keys">
        <StoredKeyList id={id} keys={state.keys} formatTooltip={formatKeysForLabel} focus={focus} />
      </InspectorField>
    </NodeInspector>
  )
}

interface PointerFieldProps {
  name: 'successor' | 'predecessor'
  id: DhtId
  state: ChordState
  focus: DisplayedStepDetails
}

function PointerField({ name, id, state, focus }: PointerFieldProps) {
  const change = findFieldChangeInDisplayedStep(focus, id, name)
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
