import { useMemo } from 'react'
import type { Address } from '../../../engine/kernel/role.ts'
import { Recorder } from '../../../engine/record/recorder.ts'
import type { Scenario } from '../../../engine/scenario/scenario.ts'
import { programSetupOf, ThreadProgramCode } from '../../../protocols/threads/code.ts'
import { threadsProtocol } from '../../../protocols/threads/protocol.ts'
import { scheduledThreadStepsOf } from '../model/threadsViewModel.ts'
import { applyInterleaving } from '../scheduling.ts'
import styles from './InterleavingList.module.css'

/** Runs an interleaving and returns one tile for each line that it executes. */
function tilesOf(scenario: Scenario, order: readonly Address[]) {
  const code = ThreadProgramCode.of(programSetupOf(scenario))
  const recorder = new Recorder(threadsProtocol, { ...scenario, actions: order.map((node) => ({ do: 'run', node })) })
  while (!recorder.advance(100));
  return scheduledThreadStepsOf(recorder.recording.steps).map(({ name, line }) => {
    const verb = line.slice(line.indexOf('.') + 1)
    return { name, verb, thread: code.threads.indexOf(name) % 2 }
  })
}

interface InterleavingRowProps {
  scenario: Scenario
  order: readonly Address[]
  /** The threads that have run so far, in order. */
  taken: readonly string[]
  isShown: boolean
}

/** Draws one interleaving, with a tile for each line. The row is dimmed once the current run has diverged from it. */
export function InterleavingRow({ scenario, order, taken, isShown }: InterleavingRowProps) {
  const tiles = useMemo(() => tilesOf(scenario, order), [scenario, order])
  const isStillPossible = taken.every((name, i) => order[i] === name)
  const description = tiles.map(({ name, verb }) => `${name} ${verb}`).join(', ')
  return (
    <button
      type="button"
      className={`${styles.row} ${isStillPossible ? '' : styles.passed}`}
      aria-pressed={isShown}
      aria-label={description}
      title={description}
      onClick={() => applyInterleaving(order)}
    >
      {tiles.map(({ name, thread }, i) => (
        <i key={i} className={thread === 0 ? styles.first : styles.second}>
          {name}
        </i>
      ))}
    </button>
  )
}
