import { group } from 'd3-array'
import { formatCount } from '../../engine/text/plural.ts'
import { NEXT_OFFER_CRITERION_TEXTS } from '../../narration/mesos/phrases.ts'
import { ALLOCATION_MODULES } from '../../protocols/mesos/allocator/modules.ts'
import { formatTruncatedNameList, type MesosMessage } from '../../protocols/mesos/messages.ts'
import { formatResources, resourceKindsOf } from '../../protocols/mesos/resources.ts'
import type { AllocationModuleName } from '../../protocols/mesos/scenario/config.ts'
import {
  type AgentState,
  type FrameworkState,
  isTaskActive,
  type OfferAllocationDecision,
} from '../../protocols/mesos/state.ts'
import { type FrameworkStyle, formatMesosTaskLabel } from './model/frameworkStyle.ts'

/** Summarizes a framework's status in one line, such as "2 tasks: H1 on S1, H2 on S2". */
export function describeFrameworkStatus(
  { tasks, queue, policy }: FrameworkState,
  offers: readonly unknown[],
  style: FrameworkStyle,
  isAgentDown: (agent: string) => boolean,
): string {
  if (offers.length > 0) return policy === 'manual' ? 'waiting for your answer' : 'deciding on an offer'
  const active = Object.entries(tasks).filter(([, task]) => isTaskActive(task))
  const hosts = active.flatMap(([, { agent }]) => agent ?? [])
  // Show the tasks on a crashed agent as lost immediately. The framework itself still believes that they are running,
  // until the master marks the agent dead.
  const lost = hosts.filter(isAgentDown)
  if (lost.length > 0) {
    const agents = new Set(lost).size
    return `${formatCount(lost.length, 'task')} lost: ${agents === 1 ? `${lost[0]} is` : `${agents} agents are`} down`
  }
  const placed = active.map(([name, { agent }]) => `${formatMesosTaskLabel(style, name)} on ${agent}`)
  const [first] = queue
  const next = first === undefined ? undefined : tasks[first]
  if (placed.length > 3) {
    const rest = queue.length === 0 ? '' : `, ${queue.length} waiting`
    const jobs = formatJobCounts(tasks)
    if (jobs !== undefined) return `${jobs}${rest}`
    return `${placed.length} tasks on ${formatTruncatedNameList([...new Set(hosts)])}${rest}`
  }
  if (placed.length > 0 && queue.length === 0)
    return `${formatCount(placed.length, 'task')}: ${formatTruncatedNameList(placed)}`
  if (placed.length > 0) return `${placed.length} launched, ${queue.length} waiting`
  if (next !== undefined) {
    // If the task needs more kinds of resources than CPU and memory, the list would not fit in the framework's box.
    // Show only the number of tasks.
    if (resourceKindsOf(next).length > 2) return `${formatCount(queue.length, 'task')} waiting`
    return queue.length === 1
      ? `${first} waiting: ${formatResources(next)}`
      : `${queue.length} waiting, next: ${formatResources(next)}`
  }
  const done = Object.values(tasks).filter(({ state }) => state === 'finished').length
  return done === 0 ? 'no tasks' : `${formatCount(done, 'task')} finished`
}

/**
 * Formats the number of placed tasks per job: "job 1: 4 tasks, job 2: 3 tasks". Returns undefined if a placed task has
 * no job.
 */
function formatJobCounts(tasks: FrameworkState['tasks']): string | undefined {
  const byJob = group(Object.values(tasks).filter(isTaskActive), ({ job }) => job)
  if (byJob.has(null)) return undefined
  return formatTruncatedNameList([...byJob].map(([job, { length }]) => `${job}: ${formatCount(length, 'task')}`))
}

/** Returns the short label that is drawn on a message in the figure. */
export function formatShortMesosMessage(message: MesosMessage): string {
  switch (message.kind) {
    case 'registerAgent':
    case 'registerFramework':
      return 'register'

    case 'accept':
      return `accept ${message.launches.length === 1 ? message.launches[0]?.task : `${message.launches.length} tasks`}`
    case 'runTask':
      return `run ${message.launch.task}`
    case 'statusUpdate':
      return `${message.update.task} ${message.update.state}`
    case 'acknowledge':
      return 'ack'
    case 'shutdownFramework':
    case 'shutdownAgent':
      return 'shutdown'
    case 'agentRegistered':
    case 'frameworkRegistered':
      return 'registered'
    default:
      return message.kind
  }
}

/** Describes the tasks on an agent: "Hadoop’s task 1", or the number of tasks. */
export function describeRunningTasks(tasks: AgentState['tasks']): string {
  const [first] = tasks
  if (first === undefined) return 'no tasks'
  return tasks.length === 1 ? `${first.framework}’s ${first.task}` : `${tasks.length} tasks`
}

/** Lists the tasks of each executor on an agent: "Hadoop: task 1, task 4; MPI: idle". */
export function describeAgentExecutors({ executors, tasks }: AgentState): string {
  const parts = Object.keys(executors).map((framework) => {
    const own = tasks.filter((task) => task.framework === framework)
    return `${framework}: ${formatTruncatedNameList(own.map(({ task }) => task)) || 'idle'}`
  })
  return parts.join('; ') || 'none'
}

const TASK_STATE_LABELS = {
  waiting: 'waiting',
  staging: 'starting',
  running: 'running',
  finished: 'done',
  killed: 'lost',
  failed: 'lost',
}

/** Counts a framework's tasks by state: "1 waiting, 2 starting, 3 done". */
export function formatFrameworkTaskCounts(tasks: FrameworkState['tasks']): string {
  const byLabel = group(Object.values(tasks), ({ state }) => TASK_STATE_LABELS[state])
  const labels = [...new Set(Object.values(TASK_STATE_LABELS))].filter((label) => byLabel.has(label))
  return labels.map((label) => `${byLabel.get(label)?.length} ${label}`).join(', ') || 'none'
}

/** The labels for the reasons why the master skipped a framework, as shown in the offer log. */
export const FRAMEWORK_SKIP_REASON_LABELS = {
  suppressed: 'suppressed',
  filtered: 'declined',
  quota: 'at quota limit',
  kept: 'blocked by a quota',
} as const

/**
 * Names the framework that got an offer and compares it with the others: "to MPI (0%); Hadoop 20%". For a skipped
 * framework, gives the reason instead of its share.
 */
export function summarizeFrameworkRanking(
  { picked, standings, passed }: OfferAllocationDecision,
  allocator: AllocationModuleName,
): string {
  const module = ALLOCATION_MODULES[allocator]
  const own = standings.find(({ framework }) => framework === picked)
  const others = standings
    .filter(({ framework }) => framework !== picked)
    .map((standing) => {
      const because = passed.find(({ framework }) => framework === standing.framework)?.because
      return `${standing.framework} ${because === undefined ? module.formatSortKey(standing.figure) : FRAMEWORK_SKIP_REASON_LABELS[because]}`
    })
  const to = own === undefined ? `to ${picked}` : `to ${picked} (${module.formatSortKey(own.figure)})`
  return others.length === 0 ? to : `${to}; ${formatTruncatedNameList(others)}`
}

/** Explains why the master chose this framework over the runner-up. */
export function explainWhyFrameworkWasPicked(
  { reason, standings }: OfferAllocationDecision,
  allocator: AllocationModuleName,
): string {
  if (reason === null)
    return standings.length === 1
      ? 'No other framework had registered.'
      : 'All other frameworks ranked higher but were skipped.'
  const { by, first, second } = reason
  const module = ALLOCATION_MODULES[allocator]
  const [one, other] = [first, second].map(({ name }) =>
    standings.some(({ framework }) => framework === name) ? name : `role ${name}`,
  )
  if (by === 'figure')
    return `The master chose ${one}, which has ${NEXT_OFFER_CRITERION_TEXTS[allocator]}${first.weight === second.weight ? '' : ' per unit of weight'} (${module.formatSortKey(first.figure)} vs. ${other}’s ${module.formatSortKey(second.figure)}).`
  const tieText = `There is a tie between ${one} and ${other} at ${module.formatSortKey(first.figure)}`
  return by === 'allocations'
    ? `${tieText}, but ${one} has been offered fewer agents so far (${first.allocations} vs. ${second.allocations}).`
    : `${tieText}, and both have been offered equally many agents, so alphabetical order decides.`
}
