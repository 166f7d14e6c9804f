import { useMemo } from 'react'
import type { World } from '../../../engine/kernel/world.ts'
import type { Scenario } from '../../../engine/scenario/scenario.ts'
import { machinesOfVirtualNodes } from '../../../protocols/chord/machines.ts'
import type { ChordState } from '../../../protocols/chord/messages.ts'
import pane from '../../../ui/Inspector.module.css'
import { loadText, type Machine, machines } from '../drawing/machineMarks.ts'
import styles from './MachineBars.module.css'

/** With more machines, only the most and the least loaded machines get a bar. */
const MOST = 8

/**
 * Shows how the keys of a ring with virtual nodes are distributed over its machines. Renders nothing without virtual
 * nodes.
 */
export function MachineBars({ world, scenario }: { world: World<ChordState>; scenario: Scenario }) {
  const of = useMemo(() => machinesOfVirtualNodes(scenario), [scenario])
  const all = useMemo(() => machines(world, of), [world, of])
  if (all.length === 0) return null
  const keys = all.reduce((sum, machine) => sum + machine.keys, 0)
  const most = Math.max(...all.map((machine) => machine.keys), 1)
  const mean = keys / all.length
  return (
    <section className={pane.pane} aria-label="Keys per machine">
      <h2 className={styles.title}>
        Keys per machine{' '}
        <small>
          {keys} keys; maximum is {mean === 0 ? '0' : (most / mean).toFixed(2)} × the mean
        </small>
      </h2>
      <ul className={styles.bars}>
        {shownOf(all).map((machine) => (
          <li key={machine.number} data-machine={machine.letter}>
            <b>{machine.letter}</b>
            <svg viewBox="0 0 100 12" preserveAspectRatio="none" aria-hidden="true">
              <rect
                width={(100 * machine.keys) / most}
                height="12"
                fill={machine.colorIndex === 1 ? 'var(--cat-1)' : `url(#pattern-cat-${machine.colorIndex})`}
              />
              <path className={styles.mean} d={`M${(100 * mean) / most} 0V12`} vectorEffect="non-scaling-stroke" />
            </svg>
            <span>{loadText(machine)}</span>
          </li>
        ))}
      </ul>
    </section>
  )
}

function shownOf(all: readonly Machine[]): readonly Machine[] {
  if (all.length <= MOST) return all
  const byLoad = all.toSorted((a, b) => b.keys - a.keys || a.number - b.number)
  return [...byLoad.slice(0, MOST / 2), ...byLoad.slice(-MOST / 2)]
}
