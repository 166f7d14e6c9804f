import { useMemo } from 'react'
import type { World } from '../../../engine/kernel/world.ts'
import type { Scenario } from '../../../engine/scenario/scenario.ts'
import type { ChordState } from '../../../protocols/chord/messages.ts'
import { machinesOfVirtualNodes } from '../../../protocols/chord/virtualNodes.ts'
import pane from '../../../ui/panes/NodeInspector.module.css'
import {
  formatPhysicalMachineLoad,
  listPhysicalMachinesOnRing,
  type PhysicalMachineOnRing,
} from '../layout/virtualNodeMachines.ts'
import styles from './KeysPerMachineChart.module.css'

/** With more machines, only the most and the least loaded machines get a bar. */
const MAX_BARS = 8

/**
 * Shows how the keys of a ring with virtual nodes are distributed over its machines. Renders nothing without virtual
 * nodes.
 */
export function KeysPerMachineChart({ world, scenario }: { world: World<ChordState>; scenario: Scenario }) {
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
            <span>{formatPhysicalMachineLoad(machine)}</span>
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
