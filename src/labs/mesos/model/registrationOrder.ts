import { min } from 'd3-array'
import { ScenarioRun } from '../../../engine/run/run.ts'
import { narratedMesosProtocol } from '../../../narration/mesos/protocol.ts'
import { getMesosOperationsAbout } from '../../../protocols/mesos/result.ts'
import type { MesosScenario } from '../typedRun.ts'

/**
 * The simulation that finds out which frameworks start tasks first stops after this many steps, to keep the page
 * responsive. Even in the largest cluster, the master has made its first offers by then.
 */
const MAX_STEPS = 20_000
const STEPS_PER_CHECK = 200

/**
 * Returns the frameworks that start a task before any task ends. Stops early once there are two such frameworks.
 * `firstOffered` is the framework that gets the first offer.
 */
function findEarlyFrameworks(scenario: MesosScenario): { running: Set<string>; firstOffered: string | undefined } {
  const run = new ScenarioRun(narratedMesosProtocol, scenario)
  for (;;) {
    const hasEnded = run.toEnd(run.kernel.steps + STEPS_PER_CHECK) || run.kernel.steps >= MAX_STEPS
    const tasks = getMesosOperationsAbout(run.kernel, 'task')
    const firstEnd_us = min(tasks, ({ returned_us }) => returned_us) ?? Number.POSITIVE_INFINITY
    const early = tasks.filter(({ invoked_us }) => invoked_us < firstEnd_us)
    const running = new Set(early.map(({ description }) => description.framework))
    if (hasEnded || running.size > 1 || Number.isFinite(firstEnd_us))
      return { running, firstOffered: getMesosOperationsAbout(run.kernel, 'offer')[0]?.description.framework }
  }
}

/**
 * Returns the framework that gets the whole cluster only because it registers first, if there is one. To rule out other
 * causes, the scenario is run a second time with a master that waits until all frameworks have registered.
 */
export function findFrameworkFavoredByJoinOrder(scenario: MesosScenario): string | undefined {
  const { config } = scenario
  if (config.registration === 'together' || config.scheduler !== 'mesos' || config.frameworks.length < 2)
    return undefined
  const { running, firstOffered } = findEarlyFrameworks(scenario)
  if (firstOffered === undefined || running.size !== 1 || !running.has(firstOffered)) return undefined
  const together = findEarlyFrameworks({ ...scenario, config: { ...config, registration: 'together' } })
  return together.running.size > 1 ? firstOffered : undefined
}
