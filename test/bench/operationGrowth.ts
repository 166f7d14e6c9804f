import { CauseAnalyzer } from '../../src/engine/causes/causeAnalyzer.ts'
import { Recorder } from '../../src/engine/record/recorder.ts'
import { isRoutineStep } from '../../src/engine/record/step.ts'
import { simulate } from '../../src/engine/run/simulation.ts'
import type { Scenario } from '../../src/engine/scenario/scenario.ts'
import { getLoadedProtocol, loadAllProtocols } from '../../src/protocols/registry.ts'
import { LONG_RUN_WORKLOADS } from '../support/longRuns.ts'
import { measureCpuPerEvent } from './measure.ts'

type Report = (figure: Record<string, unknown>, text: string) => void

/** "Why?" is asked about this many steps at the end of a run. */
const QUESTIONS = 20

/** Returns the CPU times of the tasks on one scenario, in milliseconds. */
function measureTasks(scenario: Scenario): Record<string, number> {
  const protocol = getLoadedProtocol(scenario.lab)
  const time_ms = (work: () => void) => measureCpuPerEvent(work, 1) / 1e6
  const run = time_ms(() => simulate(protocol, scenario, { violations: true }))
  let recorder = new Recorder(protocol, scenario)
  const recorded = time_ms(() => {
    recorder = new Recorder(protocol, scenario)
    recorder.advance(Number.POSITIVE_INFINITY)
  })
  const causes = new CauseAnalyzer(recorder.recording, protocol.behavior(scenario))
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
    // Compilation would make the short run slower and hide the growth, so the short run is measured last.
    measureTasks(scenario(2 * operations))
    const long = measureTasks(scenario(10 * operations))
    const short = measureTasks(scenario(operations))
    for (const [task, short_ms] of Object.entries(short)) {
      const long_ms = long[task] as number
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
