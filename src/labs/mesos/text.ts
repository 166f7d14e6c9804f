import { group } from 'd3-array'
import { distinctItems } from '../../engine/text/collections.ts'
import { NEXT_OFFER_CRITERION_TEXTS } from '../../narration/mesos/phrases.ts'
import { formatShortMesosTask } from '../../narration/mesos/taskLabels.ts'
import { ALLOCATION_MODULES } from '../../protocols/mesos/allocator/modules.ts'
import { formatTruncatedNameList, type MesosMessage } from '../../protocols/mesos/messages.ts'
import type { ResourceKind } from '../../protocols/mesos/resources.ts'
import type { AllocationModuleName } from '../../protocols/mesos/scenario/config.ts'
import type { AgentState, FrameworkState, OfferAllocationDecision, TaskLaunch } from '../../protocols/mesos/state.ts'
import { frameworkStateOf, type MesosWorld } from '../../protocols/mesos/world.ts'
import { type FrameworkStylesByName, formatMesosTaskLabel } from './model/frameworkStyle.ts'

export { formatAmountInWords, formatResourcesInWords } from '../../protocols/mesos/resources.ts'

export const RESOURCE_TITLES: Readonly<Record<ResourceKind, string>> = {
  cpus: 'CPU',
  mem_gb: 'Memory',
  gpus: 'GPU',
  net_mbps: 'Network',
}

/** Returns "Master 2" for the node "master 2". */
export const formatMesosMasterTitle = (name: string): string => `M${name.slice(1)}`

/** Returns the labels that can be drawn on a message in the figure, from the longest version to the shortest. */
export function listShortMesosMessageLabels(
  message: MesosMessage,
  identities: FrameworkStylesByName,
  world: MesosWorld,
): string[] {
  const labelOf = ({ framework, task }: Pick<TaskLaunch, 'framework' | 'task'>) =>
    formatMesosTaskLabel(identities.get(framework), task, frameworkStateOf(world, framework)?.tasks[task]?.job)
  switch (message.kind) {
    case 'registerAgent':
    case 'registerFramework':
      return ['register']
    case 'accept':
      return [`accept ${message.launches.map(labelOf).join(', ')}`, 'accept']
    case 'runTask':
      return [`run ${labelOf(message.launch)}`, 'run']
    case 'statusUpdate':
      return [`${labelOf(message.update)} ${message.update.state}`, message.update.state]
    case 'acknowledge':
      return ['ack']
    case 'shutdownFramework':
    case 'shutdownAgent':
      return ['shutdown']
    case 'agentRegistered':
    case 'frameworkRegistered':
      return ['registered']
    default:
      return [message.kind]
  }
}

/** Describes the tasks on an agent: "Hadoop’s H1", or the number of tasks. */
export function describeRunningTasks(tasks: AgentState['tasks'], world: MesosWorld): string {
  const [first] = tasks
  if (first === undefined) return 'no tasks'
  return tasks.length === 1
    ? `${first.framework}’s ${formatShortMesosTask(world, first.framework, first.task)}`
    : `${tasks.length} tasks`
}

/** Lists the tasks of each executor on an agent: "Hadoop: H1, H4; MPI: idle". */
export function describeAgentExecutors({ executors, tasks }: AgentState, world?: MesosWorld): string {
  const parts = Object.keys(executors).map((framework) => {
    const own = tasks.filter((task) => task.framework === framework)
    return `${framework}: ${formatTruncatedNameList(own.map(({ task }) => formatShortMesosTask(world, framework, task))) || 'idle'}`
  })
  return parts.join('; ') || 'none'
}

const TASK_STATE_LABELS = {
  waiting: 'waiting',
  staging: 'sent',
  running: 'running',
  finished: 'done',
  killed: 'lost',
  failed: 'lost',
}

/** Counts a framework's tasks by state: "1 waiting, 2 sent, 3 done". */
export function formatFrameworkTaskCounts(tasks: FrameworkState['tasks']): string {
  const byLabel = group(Object.values(tasks), ({ state }) => TASK_STATE_LABELS[state])
  const labels = distinctItems(Object.values(TASK_STATE_LABELS)).filter((label) => byLabel.has(label))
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
