import { useMemo } from 'react'
import type { World } from '../../../engine/kernel/world.ts'
import { maxOverItems } from '../../../engine/text/collections.ts'
import { type ChordState, formatKeysForMessageLabel } from '../../../protocols/chord/messages.ts'
import { mapVirtualNodesToMachines } from '../../../protocols/chord/virtualNodes.ts'
import { sumOfField } from '../../../protocols/collections.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { getDisplayedStepDetails } from '../../../scene/frameFocus.ts'
import { getSvgFillForCategory } from '../../../scene/graphics/categoryStyle.ts'
import { PHONE_MEDIA_QUERY, useMediaQuery } from '../../../ui/hooks/useMediaQuery.ts'
import { useSelectedNode } from '../../../ui/hooks/useSelectedNode.ts'
import { NodeChip } from '../../../ui/narration/NodeChip.tsx'
import pane from '../../../ui/panes/NodeInspector.module.css'
import { EmptyInspector, InspectorField, NodeInspector } from '../../../ui/panes/NodeInspector.tsx'
import { HashedNameList } from '../../dht/HashedNameList.tsx'
import { StoredKeyList } from '../../dht/StoredKeyList.tsx'
import { LookupSuccessRateNotice } from '../components/LookupSuccessRateNotice.tsx'
import { MeanHopsPlot } from '../components/MeanHopsPlot.tsx'
import { getChordInspectorActions } from '../components/nodeMenuItems.ts'
import { renderSuccessorOrPredecessor } from '../components/renderPointer.tsx'
import {
  formatMachineKeyCount,
  listPhysicalMachinesOnRing,
  type PhysicalMachineOnRing,
} from '../layout/virtualNodeMachines.ts'
import { findVisibleSameKeyLookupPair } from '../model/lookupComparison.ts'
import { chipStyleForRingNodeStatus, formatOwnedKeyRange } from '../model/nodeText.ts'
import { getRingNodeStatus } from '../model/ringSnapshot.ts'
import { type ChordRun, type ChordScenario, useChordRun } from '../typedRun.ts'
import styles from './KeysPerMachineChart.module.css'
import { SuccessorListFields } from './SuccessorListFields.tsx'

/** With more machines than this, only the most and the least loaded machines get a bar. */
const MAX_BARS = 8

/**
 * Shows how the keys of a ring with virtual nodes are distributed over its machines. Renders nothing without virtual
 * nodes.
 */
function KeysPerMachineChart({ world, scenario }: { world: World<ChordState>; scenario: ChordScenario }) {
  const machineByNode = useMemo(() => mapVirtualNodesToMachines(scenario), [scenario])
  const all = useMemo(() => listPhysicalMachinesOnRing(world, machineByNode), [world, machineByNode])
  if (all.length === 0) return null
  const keys = sumOfField(all, 'keys')
  const maxKeys = maxOverItems(all, (machine) => machine.keys, 1)
  const mean = keys / all.length
  return (
    <section className={pane.pane} aria-label="Keys per machine">
      <h2 className={styles.title}>
        Keys per machine{' '}
        <small>
          {keys} keys; maximum is {mean === 0 ? '0' : (maxKeys / mean).toFixed(2)} × the mean
        </small>
      </h2>
      <ul className={styles.bars}>
        {selectShownMachines(all).map((machine) => (
          <li key={machine.number} data-machine={machine.letter}>
            <b>{machine.letter}</b>
            <svg viewBox="0 0 100 12" preserveAspectRatio="none" aria-hidden="true">
              <rect
                width={(100 * machine.keys) / maxKeys}
                height="12"
                fill={getSvgFillForCategory(machine.colorIndex)}
              />
              <path className={styles.mean} d={`M${(100 * mean) / maxKeys} 0V12`} vectorEffect="non-scaling-stroke" />
            </svg>
            <span>{formatMachineKeyCount(machine)}</span>
          </li>
        ))}
      </ul>
    </section>
  )
}

function selectShownMachines(all: readonly PhysicalMachineOnRing[]): readonly PhysicalMachineOnRing[] {
  if (all.length <= MAX_BARS) return all
  const byLoad = all.toSorted((a, b) => b.keys - a.keys || a.number - b.number)
  return [...byLoad.slice(0, MAX_BARS / 2), ...byLoad.slice(-MAX_BARS / 2)]
}

/** Shows the state of one node and, in a ring with virtual nodes, the number of keys per machine. */
export function ChordInspector() {
  const run = useChordRun()
  if (run === undefined) return null
  return (
    <>
      <KeysPerMachineChart world={run.frame} scenario={run.scenario} />
      <NodePane {...run} />
    </>
  )
}

/** The state of one node, before and after the event. */
function NodePane({ frame, scenario }: ChordRun) {
  const { config } = scenario
  // On a phone, the stage has no space for the lookup statistics, so the inspector shows them.
  const onPhone = useMediaQuery(PHONE_MEDIA_QUERY)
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
      title={`Node ${id}`}
      actions={getChordInspectorActions(id, frame)}
      below={
        onPhone && (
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
        {formatOwnedKeyRange(id, state, 2 ** config.bits)}
      </InspectorField>
      <InspectorField title="Stored keys" name="keys">
        <StoredKeyList id={id} keys={state.keys} formatTooltip={formatKeysForMessageLabel} focus={focus} />
      </InspectorField>
    </NodeInspector>
  )
}

const renderPointerAsChip = (pointer: unknown) => (typeof pointer === 'number' ? <NodeChip address={pointer} /> : 'nil')
