import { useMemo } from 'react'
import type { World } from '../../../engine/kernel/world.ts'
import { type ChordState, formatKeysForLabel } from '../../../protocols/chord/messages.ts'
import { machinesOfVirtualNodes } from '../../../protocols/chord/virtualNodes.ts'
import { findFieldChangeInDisplayedStep, getDisplayedStepDetails } from '../../../scene/frameFocus.ts'
import { useMediaQuery } from '../../../ui/hooks/useMediaQuery.ts'
import { NodeChip } from '../../../ui/narration/NodeChip.tsx'
import pane from '../../../ui/panes/NodeInspector.module.css'
import { EmptyInspector, InspectorField, NodeInspector } from '../../../ui/panes/NodeInspector.tsx'
import { ValueDiff } from '../../../ui/panes/ValueDiff.tsx'
import { HashedNameList } from '../../dht/HashedNameList.tsx'
import { StoredKeyList } from '../../dht/StoredKeyList.tsx'
import { ChordActionBar } from '../components/ChordActionBar.tsx'
import { LookupSuccessRateNotice } from '../components/LookupSuccessRateNotice.tsx'
import { MeanHopsPlot } from '../components/MeanHopsPlot.tsx'
import { getChordNodeButtons } from '../components/nodeMenuItems.ts'
import { useInspectedChordNode } from '../components/useInspectedNode.ts'
import {
  formatMachineKeyCount,
  listPhysicalMachinesOnRing,
  type PhysicalMachineOnRing,
} from '../layout/virtualNodeMachines.ts'
import { findVisibleLookupComparison } from '../model/lookupComparison.ts'
import { chipStyleForRingNodeStatus, formatOwnedKeyRange } from '../model/nodeText.ts'
import { getRingNodeStatus } from '../model/ringSnapshot.ts'
import type { ChordNodeInStep } from '../model/successorLists.ts'
import type { ChordRun, ChordScenario } from '../typedRun.ts'
import { useChordRun } from '../typedRun.ts'
import styles from './KeysPerMachineChart.module.css'
import { SuccessorListFields } from './SuccessorListFields.tsx'

/** With more machines, only the most and the least loaded machines get a bar. */
const MAX_BARS = 8

/**
 * Shows how the keys of a ring with virtual nodes are distributed over its machines. Renders nothing without virtual
 * nodes.
 */
function KeysPerMachineChart({ world, scenario }: { world: World<ChordState>; scenario: ChordScenario }) {
  const machineByNode = useMemo(() => machinesOfVirtualNodes(scenario), [scenario])
  const all = useMemo(() => listPhysicalMachinesOnRing(world, machineByNode), [world, machineByNode])
  if (all.length === 0) return null
  const keys = all.reduce((sum, machine) => sum + machine.keys, 0)
  const maxKeys = Math.max(...all.map((machine) => machine.keys), 1)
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
                fill={machine.colorIndex === 1 ? 'var(--cat-1)' : `url(#pattern-cat-${machine.colorIndex})`}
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

/** At this width, the stage has no space for statistics of the whole ring. */
const PHONE_MEDIA_QUERY = '(max-width: 559px)'

/** The state of one node, before and after the event. */
function NodePane({ frame, scenario }: ChordRun) {
  const { config } = scenario
  const onPhone = useMediaQuery(PHONE_MEDIA_QUERY)
  const id = useInspectedChordNode()
  const state = id === undefined ? undefined : frame.state(id)
  // The node cards normally show the key range, but with finger routing the finger table replaces the cards. The
  // inspector then shows the key range, unless it needs the space for a successor list.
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
  const status = getRingNodeStatus(frame, id)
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

function PointerField({ name, id, state, focus }: ChordNodeInStep & { name: 'successor' | 'predecessor' }) {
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
