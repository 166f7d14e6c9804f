import { formatKeysForMessageLabel } from '../../../protocols/chord/messages.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { getDisplayedStepDetails } from '../../../scene/frameFocus.ts'
import { useSelectedNode } from '../../../ui/hooks/useSelectedNode.ts'
import { NodeChip } from '../../../ui/narration/NodeChip.tsx'
import { useNotation } from '../../../ui/narration/useNotation.ts'
import { usePageBox } from '../../../ui/page/pageBox.ts'
import pane from '../../../ui/panes/NodeInspector.module.css'
import { EmptyInspector, InspectorField, NodeInspector } from '../../../ui/panes/NodeInspector.tsx'
import { HashedNameList } from '../../dht/HashedNameList.tsx'
import { StoredKeyList } from '../../dht/StoredKeyList.tsx'
import { KeysPerMachineChart } from '../components/KeysPerMachineChart.tsx'
import { LookupSuccessRateNotice } from '../components/LookupSuccessRateNotice.tsx'
import { MeanHopsPlot } from '../components/MeanHopsPlot.tsx'
import { getChordInspectorActions } from '../components/nodeMenuItems.ts'
import { renderSuccessorOrPredecessor } from '../components/renderPointer.tsx'
import { findVisibleSameKeyLookupPair } from '../model/lookupComparison.ts'
import { chipStyleForRingNodeStatus, formatOwnedKeyRange } from '../model/nodeText.ts'
import { getRingNodeStatus } from '../model/ringSnapshot.ts'
import { type ChordRun, useChordRun } from '../typedRun.ts'
import { SuccessorListFields } from './SuccessorListFields.tsx'

/** Shows the state of one node and, in a ring with virtual nodes, the number of keys per machine. */
export function ChordInspector() {
  const run = useChordRun()
  if (run === undefined) return null
  return (
    <>
      <KeysPerMachineChart world={run.frame} scenario={run.scenario} className={pane.pane} />
      <NodePane {...run} />
    </>
  )
}

/** The state of one node, before and after the event. */
function NodePane({ frame, scenario }: ChordRun) {
  const { config } = scenario
  // In a small box, the stage has no space for the lookup statistics, so the inspector shows them.
  const hasStatistics = usePageBox(({ width, height }) => width < 600 || (height < 550 && width < 1200))
  const notation = useNotation()
  const id = useSelectedNode() as DhtId | undefined
  const state = id === undefined ? undefined : frame.state(id)
  if (id === undefined || state === undefined) {
    return <EmptyInspector hint="Click a node to see its state." fields={config.successors > 1 ? 7 : 5} />
  }
  const focus = getDisplayedStepDetails(frame)
  const node = { id, state, focus }
  return (
    <NodeInspector
      address={id}
      tone={chipStyleForRingNodeStatus(getRingNodeStatus(frame, id))}
      title={notation.writeWithNames(`Node ${id}`)}
      actions={getChordInspectorActions(id, frame)}
      below={
        hasStatistics && (
          <>
            <LookupSuccessRateNotice frame={frame} scenario={scenario} />
            {findVisibleSameKeyLookupPair(frame, config) && <MeanHopsPlot frame={frame} scenario={scenario} />}
          </>
        )
      }
    >
      <HashedNameList />
      <InspectorField title="Predecessor" name="predecessor">
        {renderSuccessorOrPredecessor(node, 'predecessor', renderPointerAsChip)}
      </InspectorField>
      <InspectorField title="Successor" name="successor">
        {renderSuccessorOrPredecessor(node, 'successor', renderPointerAsChip)}
      </InspectorField>
      {config.successors > 1 && <SuccessorListFields {...node} />}
      <InspectorField title="Key range" name="owns">
        {formatOwnedKeyRange(id, state, 2 ** config.bits, notation)}
      </InspectorField>
      <InspectorField title="Stored keys" name="keys">
        <StoredKeyList id={id} keys={state.keys} formatTooltip={formatKeysForMessageLabel} focus={focus} />
      </InspectorField>
    </NodeInspector>
  )
}

const renderPointerAsChip = (pointer: unknown) => (typeof pointer === 'number' ? <NodeChip address={pointer} /> : 'nil')
