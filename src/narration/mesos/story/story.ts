import { isNodeCrashed } from '../../../engine/kernel/world.ts'
import { distinctItems, maxOverItems } from '../../../engine/text/collections.ts'
import { findFreeNumberedName } from '../../../protocols/mesos/freeNames.ts'
import { findMesosViolations } from '../../../protocols/mesos/invariants/violations.ts'
import { isMesosLeaderUp, leadingMasterState } from '../../../protocols/mesos/leader.ts'
import { activeAgents } from '../../../protocols/mesos/master/allocationState.ts'
import {
  nonzeroResourceKinds,
  type Resources,
  resourceAmount,
  resourcesFit,
  sumResources,
} from '../../../protocols/mesos/resources.ts'
import { mesosNodesWithRole } from '../../../protocols/mesos/world.ts'
import { HEAL_NETWORK_REMEDY } from '../../explanation.ts'
import { changedValueInSentence, nodeInSentence, say, wrongValueInSentence } from '../../sentence.ts'
import type { Conclusion, LabStory, SuggestedChange } from '../../story/labStory.ts'
import { diagnoseStuckMesosTasks } from '../stuck.ts'
import { concludeKilledMesosTasks, concludeLostMesosTasks, concludeStuckMesosTasks } from './failures.ts'
import { chooseMesosKeySteps } from './keySteps.ts'
import { describeMesosOutcome } from './outcome.ts'
import {
  concludeMesosSchedule,
  concludeOversizedMesosTask,
  concludeWaitingMesosTasks,
  findFrameworkFavoredByJoinOrder,
  keepShareDiagram,
  listOversizedMesosTasks,
} from './scheduling.ts'
import {
  type FinishedMesosRun,
  findMesosFinishTime,
  fitsOnSomeMesosAgent,
  formatMesosFinishTime,
  isMesosTaskRemote,
  listMesosTaskHistories,
  type MesosTaskHistory,
} from './tasks.ts'
import { concludeToleratedMesosFault } from './toleratedFaults.ts'

/** Only changed code can make the master's records inconsistent. */
function concludeWrongRecords({ recording }: FinishedMesosRun): Conclusion | undefined {
  // The first invariant checks the agents' capacity. Its violation may be over by the end of the run.
  const step = recording.verdictChanges.find(({ verdicts }) => verdicts[0]?.holds === false)?.index
  const { overloaded, unbalanced, offeredTwice, outOfSync } = findMesosViolations(
    recording.frame(step ?? recording.length),
  )
  const [agent] = [...overloaded, ...unbalanced, ...offeredTwice, ...outOfSync]
  if (agent === undefined) return undefined
  return {
    kind: 'wrongRecords',
    says: say`With the changed code, ${wrongValueInSentence('the master’s records became wrong')} for agent ${nodeInSentence(agent)}. The master makes offers only from these records, so it can overload the agent or leave it idle.`,
  }
}

/** An allocation module has little to decide unless several frameworks want more than the cluster has. */
function doFrameworksCompete({ end }: FinishedMesosRun, tasks: readonly MesosTaskHistory[]): boolean {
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

/** Long enough for the master to notice an early crash. */
const CONTINUED_RUN_ms = 110_000

/** Once all tasks have finished, the cluster is empty, and only the schedule shows the effect of a change. */
function isAboutSchedule(run: FinishedMesosRun, { kind }: Conclusion): boolean {
  if (run.changes.length > 0 && (run.scenario.until_ms ?? 0) >= CONTINUED_RUN_ms) return true
  const finish_us = findMesosFinishTime(run)
  if (finish_us === undefined || run.original === undefined || ['stuck', 'wrongRecords'].includes(kind)) return false
  // A long wait after the last task, for an idle agent that has crashed, would fill the chart.
  if (run.end.now_us > 2 * finish_us) return false
  // With one agent, other settings are about the shares, which have their own diagram.
  if (run.changes.length === 0) return mesosNodesWithRole(run.end, 'agent').length > 1
  return run.changes.every(({ step }) => step.time_us < finish_us)
}

/** Whether a lesson's fixed end comes before the master has dealt with the user's change. */
function endsBeforeConsequence(run: FinishedMesosRun, tasks: readonly MesosTaskHistory[]): boolean {
  const {
    end,
    changes,
    scenario: { until_ms = Infinity, goal },
  } = run
  if (goal || until_ms >= CONTINUED_RUN_ms || changes.length === 0 || end.networkPartition || !isMesosLeaderUp(end))
    return false
  const hasUnnoticedCrash = activeAgents(leadingMasterState(end)).some(([name]) => isNodeCrashed(end, name))
  return hasUnnoticedCrash || tasks.some((task) => task.execution === undefined && fitsOnSomeMesosAgent(end, task))
}

function suggestLaterEnd(run: FinishedMesosRun, tasks: readonly MesosTaskHistory[]): SuggestedChange<never> {
  if (!keepShareDiagram(run).show)
    return { question: 'What happens if the run goes on?', label: 'Continue', until_ms: CONTINUED_RUN_ms }
  // After a longer run, all tasks would have finished, and no shares would be left to compare.
  const rounds = tasks.filter(({ execution }) => execution === undefined).length + run.scenario.config.frameworks.length
  const until_ms = (run.scenario.until_ms ?? 0) + rounds * run.scenario.config.allocation_interval_s * 1000
  return { question: 'How do the frameworks share the larger cluster?', label: 'Continue', until_ms }
}

export const mesosStory: LabStory<FinishedMesosRun> = {
  keySteps: chooseMesosKeySteps,
  outcome: describeMesosOutcome,

  conclude(run) {
    const tasks = listMesosTaskHistories(run)
    if (tasks.length === 0)
      return {
        kind: 'noTasks',
        says: say`${changedValueInSentence('The agents stay idle')}, because no framework has a task to launch.`,
      }
    const { without = [], instead } = run.scenario
    const conclusion =
      (without.length > 0 || instead ? concludeWrongRecords(run) : undefined) ??
      concludeKilledMesosTasks(run, tasks) ??
      concludeOversizedMesosTask(run, tasks) ??
      concludeStuckMesosTasks(run, tasks) ??
      concludeLostMesosTasks(run, tasks) ??
      concludeToleratedMesosFault(run) ??
      concludeWaitingMesosTasks(run, tasks) ??
      concludeMesosSchedule(run, tasks)
    const nodes = distinctItems(
      conclusion.says.flatMap((part) => (typeof part === 'object' && 'node' in part ? part.node : [])),
    )
    return { ...conclusion, subjects: { nodes }, ...(isAboutSchedule(run, conclusion) && { show: { schedule: true } }) }
  },

  measure(run) {
    const tasks = listMesosTaskHistories(run)
    const waiting = tasks.filter(({ execution }) => execution === undefined)
    const retried = tasks.filter(({ attempt }) => attempt > 1)
    const remote = tasks.filter(isMesosTaskRemote)
    const frameworksOf = (some: typeof tasks) => distinctItems(some.map(({ framework }) => framework))
    const formatStarted = (some: typeof tasks) =>
      `${some.filter(({ execution }) => execution).length} of ${some.length}`
    const before = run.original ? listMesosTaskHistories(run.original) : []
    const startedBefore = before.filter(({ execution }) => execution).length
    // A full cluster leaves tasks waiting in the original run too.
    const isWorse =
      startedBefore < before.length
        ? tasks.length - waiting.length < startedBefore && waiting.length > 0
        : waiting.length > 0
    const frameworks = frameworksOf(tasks)
    const finish = { label: 'Last task finished', value: formatMesosFinishTime(run) ?? 'Not yet' }
    const locality = {
      label: 'Tasks without locality',
      value: `${remote.length}`,
      evidence: distinctItems(remote.map(({ agent }) => agent as string)),
    }
    const hasFinishTime = [run, run.original].some((one) => one && formatMesosFinishTime(one))
    return [
      ...(hasFinishTime ? [finish] : []),
      {
        label: 'Tasks started',
        value: formatStarted(tasks),
        isBad: isWorse,
        // A framework's node shows its waiting tasks, which are evidence only if the change has held them up.
        evidence: isWorse ? frameworksOf(waiting) : [],
      },
      {
        label: 'Tasks launched again',
        value: `${retried.length}`,
        isBad: retried.length > 0,
        evidence: frameworksOf(retried),
      },
      ...(tasks.some(({ prefers }) => prefers.length > 0) ? [locality] : []),
      ...(frameworks.length > 1 ? frameworks : []).map((name) => ({
        label: `Tasks started by ${name}`,
        value: formatStarted(tasks.filter(({ framework }) => framework === name)),
      })),
      ...(hasFinishTime ? [] : [finish]),
    ]
  },

  suggest(run) {
    const tasks = listMesosTaskHistories(run)
    if (endsBeforeConsequence(run, tasks)) return suggestLaterEnd(run, tasks)
    if (findFrameworkFavoredByJoinOrder(run, tasks) !== undefined)
      return {
        question: 'How is the cluster shared if all frameworks register before the first offer?',
        label: 'Register together',
        config: { registration: 'together' },
      }
    const remedy = diagnoseStuckMesosTasks(run.end).find(({ remedy }) => remedy)?.remedy
    if (remedy !== undefined) {
      const question = formatMesosFinishTime(run)
        ? 'Can the framework still learn that its tasks have finished?'
        : 'Can the remaining tasks still finish?'
      return { question, ...remedy }
    }
    const oversized = listOversizedMesosTasks(run.end, tasks)
    if (oversized.length > 0)
      return {
        question: 'Does an oversized task start if one agent is large enough?',
        label: 'Add an agent that fits',
        actions: [
          { do: 'addAgent', agent: { name: findFreeNumberedName(run.end, 'S'), ...findSmallestAgentFor(oversized) } },
        ],
      }
    if (run.end.networkPartition !== undefined)
      return { question: 'What does the master do when the partition heals?', ...HEAL_NETWORK_REMEDY }
    // The user has already compared two allocation modules.
    if (run.original && run.original.scenario.config.allocator !== run.scenario.config.allocator) return undefined
    // After an action or a fault, the comparison would mix two causes, and would not answer the question.
    if (run.changes.length > 0 || tasks.some(({ attempt }) => attempt > 1)) return undefined
    // The outcome of that run would be about data locality again.
    if (tasks.some(isMesosTaskRemote)) return undefined
    const allocator = run.scenario.config.allocator === 'drf' ? 'priority' : 'drf'
    if (run.scenario.config.scheduler !== 'mesos' || !doFrameworksCompete(run, tasks)) return undefined
    return {
      question: 'Does another allocation module change which tasks run first?',
      label: allocator === 'drf' ? 'Use DRF' : 'Use strict priority',
      config: { allocator },
    }
  },
}
