import { namesOfItems } from '../../../engine/text/collections.ts'
import type { MesosScenario } from '../scenario/config.ts'
import { schedulerDecisionTimeFromConfig, toAgentSpecs } from '../scenario/specs.ts'
import { planGlobalTaskOrder } from './globalPlan.ts'
import type { NonMesosSchedulerState } from './state.ts'
import { divideAgentsAmongFrameworks } from './staticPartition.ts'

/** Returns the initial state of the scenario's scheduler architecture, or undefined for Mesos. */
export function createSchedulerState(scenario: MesosScenario): NonMesosSchedulerState | undefined {
  const config = scenario.config
  switch (config.scheduler) {
    case 'mesos':
      return undefined
    case 'static':
      return {
        kind: 'static',
        owners: divideAgentsAmongFrameworks(namesOfItems(toAgentSpecs(config.agents)), namesOfItems(config.frameworks)),
      }
    case 'global':
      return {
        kind: 'global',
        order: planGlobalTaskOrder(scenario),
        thinking: schedulerDecisionTimeFromConfig(config),
        waiting: [],
        busy: false,
      }
    case 'sharedState':
      return { kind: 'sharedState' }
  }
}

/**
 * Clears the global scheduler's queue, because a new leader does not have the tasks that were sent to the previous one.
 */
export function resetSchedulerQueue(scheduler: NonMesosSchedulerState | undefined): void {
  if (scheduler?.kind !== 'global') return
  scheduler.waiting = []
  scheduler.busy = false
}
