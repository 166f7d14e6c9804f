import { mean } from 'd3-array'
import { CauseAnalyzer } from '../../src/engine/causes/causeAnalyzer.ts'
import { Recorder } from '../../src/engine/record/recorder.ts'
import { isRoutineStep } from '../../src/engine/record/step.ts'
import { simulate } from '../../src/engine/run/simulation.ts'
import type { Scenario } from '../../src/engine/scenario/scenario.ts'
import { getLoadedProtocol, loadAllProtocols } from '../../src/narration/registry.ts'
import { LONG_RUN_WORKLOADS } from '../support/longRuns.ts'
import { measureCpuPerEvent, median } from './measure.ts'

type Report = (figure: Record<string, unknown>, text: string) => void

/** "Why?" is asked about this many steps at the end of a run. */
const QUESTIONS = 20
const ROUNDS = 3
const TASKS = ['run', 'recorded', 'Why?'] as const

/** Returns the CPU times of the tasks on one scenario, in milliseconds. */
function measureTasks(scenario: Scenario): Record<(typeof TASKS)[number], number> {
  const protocol = getLoadedProtocol(scenario.lab)
  const time_ms = (work: () => void) => measureCpuPerEvent(work, 1) / 1e6
  const run = time_ms(() => simulate(protocol, scenario, { violations: true }))
  let recorder = new Recorder(protocol, scenario)
  const recorded = time_ms(() => {
    recorder = new Recorder(protocol, scenario)
    recorder.advance(Number.POSITIVE_INFINITY)
  })
  const causes = new CauseAnalyzer(recorder.recording, protocol, scenario)
  const steps = recorder.recording.steps.filter((step) => !isRoutineStep(step)).slice(-QUESTIONS)
  const ask = () => {
    for (const step of steps) void [causes.trigger(step), causes.missed(step), causes.writers(step)]
  }
  // The first questions build the analyzer's indexes, which takes one pass over the run.
  ask()
  return { run, recorded, 'Why?': time_ms(ask) / steps.length }
}

/**
 * Targets: ten times as many operations on the same nodes cost at most 13 times the CPU time, and one "Why?" question
 * costs the same at the end of both runs.
 */
export async function operationGrowth(report: Report): Promise<void> {
  console.log('\nGrowth: N and 10 N operations on the same nodes')
  await loadAllProtocols()
  for (const { name, operations, scenario } of LONG_RUN_WORKLOADS) {
    const [short, long] = [scenario(operations), scenario(10 * operations)]
    // The first run is a warm-up and does not count. Ten short runs then allocate as much as one long run, so that both
    // sides pay for garbage collection.
    measureTasks(long)
    const rounds = Array.from({ length: ROUNDS }, () => ({
      shorts: Array.from({ length: 10 }, () => measureTasks(short)),
      long: measureTasks(long),
    }))
    for (const task of TASKS) {
      const short_ms = median(rounds.map(({ shorts }) => mean(shorts, (times) => times[task]) ?? 0))
      const long_ms = median(rounds.map((round) => round.long[task]))
      const grown = long_ms / short_ms
      const row = [
        name.padEnd(28),
        task.padEnd(8),
        `N = ${operations}`.padEnd(7),
        ...[short_ms, long_ms].map((ms) => `${ms.toFixed(2)} ms`.padStart(11)),
        `${grown.toFixed(1)} ×`.padStart(8),
      ]
      report({ part: 'operations', name, task, operations, short_ms, long_ms, grown }, row.join('  '))
    }
  }
}
