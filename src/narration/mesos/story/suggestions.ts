import { isNodeCrashed } from '../../../engine/kernel/world.ts'
import { maxOverItems } from '../../../engine/text/collections.ts'
import { findFreeNumberedName } from '../../../protocols/mesos/freeNames.ts'
import { isMesosLeaderUp, leadingMasterState } from '../../../protocols/mesos/leader.ts'
import { activeAgents } from '../../../protocols/mesos/master/allocationState.ts'
import {
  nonzeroResourceKinds,
  type Resources,
  resourceAmount,
  resourcesFit,
  sumResources,
} from '../../../protocols/mesos/resources.ts'
import type { MesosConfig } from '../../../protocols/mesos/scenario/config.ts'
import { HEAL_NETWORK_REMEDY } from '../../explanation.ts'
import type { SuggestedChange } from '../../story/labStory.ts'
import { diagnoseStuckMesosTasks } from '../stuck.ts'
import { findFrameworkFavoredByJoinOrder } from './scheduling.ts'
import { isMesosTaskOversized, listStuckMesosTasks } from './stuckTasks.ts'
import {
  type FinishedMesosRun,
  findMesosFinishTime,
  fitsOnSomeMesosAgent,
  isMesosTaskRemote,
  listMesosTaskHistories,
  type MesosTasks,
} from './tasks.ts'
import { CONTINUED_MESOS_RUN_ms, keepShareDiagram } from './views.ts'

/** An allocation module has little to decide unless several frameworks want more than the cluster has. */
function doFrameworksCompete({ end }: FinishedMesosRun, tasks: MesosTasks): boolean {
  const capacity = sumResources(activeAgents(leadingMasterState(end)).map(([, { total }]) => total))
  return (
    tasks.some(({ framework }) => framework !== tasks[0]?.framework) && !resourcesFit(sumResources(tasks), capacity)
  )
}

/** Returns the resources of an agent on which each of the tasks fits, one at a time. */
function findSmallestAgentFor(tasks: readonly Resources[]): Resources {
  const total = sumResources(tasks)
  const largest = nonzeroResourceKinds(total).map((kind) => [
    kind,
    maxOverItems(tasks, (task) => resourceAmount(task, kind)),
  ])
  return { ...total, ...Object.fromEntries(largest) }
}

/** Whether a lesson's fixed end comes before the master has dealt with the user's change. */
function endsBeforeConsequence(run: FinishedMesosRun, tasks: MesosTasks): boolean {
  const { end, changes, scenario } = run
  if (scenario.goal || changes.length === 0 || (scenario.until_ms ?? Infinity) >= CONTINUED_MESOS_RUN_ms) return false
  if (end.networkPartition || !isMesosLeaderUp(end)) return false
  const hasUnnoticedCrash = activeAgents(leadingMasterState(end)).some(([name]) => isNodeCrashed(end, name))
  return hasUnnoticedCrash || tasks.some((task) => task.execution === undefined && fitsOnSomeMesosAgent(end, task))
}

function suggestLaterEnd(run: FinishedMesosRun, tasks: MesosTasks): SuggestedChange<never> {
  if (!keepShareDiagram(run).show)
    return {
      question: 'How many tasks start if the run goes on?',
      label: 'Continue',
      measure: 'started',
      until_ms: CONTINUED_MESOS_RUN_ms,
    }
  // After a longer run, all tasks would have finished, and no shares would be left to compare.
  const rounds = tasks.filter(({ execution }) => execution === undefined).length + run.scenario.config.frameworks.length
  const until_ms = (run.scenario.until_ms ?? 0) + rounds * run.scenario.config.allocation_interval_s * 1000
  return { question: 'How do the frameworks share the larger cluster?', label: 'Continue', measure: 'shares', until_ms }
}

export function suggestMesosChange(run: FinishedMesosRun): SuggestedChange<MesosConfig> | undefined {
  const tasks = listMesosTaskHistories(run)
  if (endsBeforeConsequence(run, tasks)) return suggestLaterEnd(run, tasks)
  if (findFrameworkFavoredByJoinOrder(run, tasks) !== undefined)
    return {
      question: 'How is the cluster shared if all frameworks register before the first offer?',
      label: 'Register together',
      measure: 'shares',
      config: { registration: 'together' },
    }
  const remedy = diagnoseStuckMesosTasks(run.end).find(({ remedy }) => remedy)?.remedy
  if (remedy !== undefined)
    return findMesosFinishTime(tasks) === undefined
      ? { question: 'Can the remaining tasks still run?', measure: 'stuck', ...remedy }
      : { question: 'Can the framework still learn that its tasks have finished?', measure: 'unreported', ...remedy }
  const stuck = listStuckMesosTasks(run)
  const oversized = stuck.filter((task) => isMesosTaskOversized(run.end, task))
  if (oversized.length > 0) {
    const agent = { name: findFreeNumberedName(run.end, 'S'), ...findSmallestAgentFor(oversized) }
    const action = { do: 'addAgent', agent }
    const question = 'Does an oversized task start if one agent is large enough?'
    return { question, label: 'Add an agent that fits', measure: 'stuck', actions: [action] }
  }
  if (run.end.networkPartition !== undefined && stuck.length > 0)
    return { question: 'Are the tasks still stuck when the partition heals?', measure: 'stuck', ...HEAL_NETWORK_REMEDY }
  // The user has already compared two allocation modules.
  if (run.originalScenario && run.originalScenario.config.allocator !== run.scenario.config.allocator) return undefined
  // After an action or a fault, the comparison would mix two causes, and would not answer the question.
  if (run.changes.length > 0 || tasks.some(({ attempt }) => attempt > 1)) return undefined
  // The outcome of that run would be about data locality again.
  if (tasks.some(isMesosTaskRemote)) return undefined
  const allocator = run.scenario.config.allocator === 'drf' ? 'priority' : 'drf'
  if (run.scenario.config.scheduler !== 'mesos' || !doFrameworksCompete(run, tasks)) return undefined
  return {
    question: 'How does another allocation module share the cluster?',
    measure: 'shares',
    label: allocator === 'drf' ? 'Use DRF' : 'Use strict priority',
    config: { allocator },
  }
}
