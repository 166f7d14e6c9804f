import { useMemo } from 'react'
import type { World } from '../../../engine/kernel/world.ts'
import { maxOverItems } from '../../../engine/text/collections.ts'
import type { ChordScenario } from '../../../protocols/chord/config.ts'
import type { ChordState } from '../../../protocols/chord/messages.ts'
import { mapVirtualNodesToMachines } from '../../../protocols/chord/virtualNodes.ts'
import { sumOfField } from '../../../protocols/collections.ts'
import { getSvgFillForCategory } from '../../../scene/graphics/categoryStyle.ts'
import { paintLine } from '../../../scene/graphics/tones.ts'
import {
  formatMachineKeyCount,
  listPhysicalMachinesOnRing,
  type PhysicalMachineOnRing,
} from '../layout/virtualNodeMachines.ts'
import styles from './KeysPerMachineChart.module.css'

/** With more machines than this, only the most and the least loaded machines get a bar. */
const MAX_BARS = 8

interface KeysPerMachineChartProps {
  world: World<ChordState>
  scenario: ChordScenario
  className?: string
}

/**
 * Shows how the keys of a ring with virtual nodes are distributed over its machines. Renders nothing without virtual
 * nodes.
 */
export function KeysPerMachineChart({ world, scenario, className }: KeysPerMachineChartProps) {
  const machineByNode = useMemo(() => mapVirtualNodesToMachines(scenario), [scenario])
  const all = useMemo(() => listPhysicalMachinesOnRing(world, machineByNode), [world, machineByNode])
  if (all.length === 0) return null
  const keys = sumOfField(all, 'keys')
  const maxKeys = maxOverItems(all, (machine) => machine.keys, 1)
  const mean = keys / all.length
  // A stretched viewBox would distort the patterns, which must match those on the ring.
  const widthOf = (count: number) => `${(100 * count) / maxKeys}%`
  return (
    <section className={className} aria-label="Keys per machine">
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
            <svg aria-hidden="true">
              <rect width={widthOf(machine.keys)} height="100%" fill={getSvgFillForCategory(machine.colorIndex)} />
              <line {...paintLine('strong', 1.5)} x1={widthOf(mean)} x2={widthOf(mean)} y2="100%" />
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
