import { groups } from 'd3-array'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import { formatTruncatedNameList, type MesosMessage } from '../../../protocols/mesos/messages.ts'
import { copyResources, type Resources } from '../../../protocols/mesos/resources.ts'
import type { MesosOperationDescription } from '../../../protocols/mesos/result.ts'
import type { FrameworkTask } from '../../../protocols/mesos/state.ts'
import { frameworkStateOf, type MesosWorld, mesosNodesWithRole } from '../../../protocols/mesos/world.ts'
import type { DraftTaskPlacements } from '../answer/draft.ts'
import { formatFrameworkTaskCounts, formatResourcesInWords } from '../text.ts'
import { type FrameworkStyle, formatMesosTaskLabel } from './frameworkStyle.ts'

/** A line in a framework's card. It describes one task, or counts several tasks. */
export interface FrameworkTaskLine {
  /** The label of the single task. */
  readonly task?: string
  /** From the longest version to the shortest. */
  readonly texts: readonly string[]
  readonly isActive?: boolean
  /** The names of the tasks whose size the line shows. */
  readonly sizedTasks?: readonly string[] | undefined
  /** The resources of the single task, until the master has received it. */
  readonly demand?: Resources | undefined
  /** Names the agents that store the input of a task with a `demand`. */
  readonly input?: string | undefined
}

/**
 * Describes a framework's tasks in at most `maxLines` lines: one line for each task, or else for each job, state and size, or
 * else one line for all tasks. With `blocked`, a launched task is blocked while another task waits. With `files`,
 * a finished task says where it read its input. `places` is the user's unsent answer.
 */
export function listFrameworkTaskLines(
  world: MesosWorld,
  identity: FrameworkStyle,
  maxLines: number,
  { blocked = false, files = false, showsAllSizes = false, places = {} as DraftTaskPlacements } = {},
): FrameworkTaskLine[] {
  const { tasks, queue } = frameworkStateOf(world, identity.name)
  const entries = Object.entries(tasks)
  if (maxLines < 1) return []
  if (entries.length === 0) return [{ texts: ['No tasks yet'] }]
  const isIncomplete = blocked && entries.some(([, { state }]) => state === 'waiting')
  const statusOf = (task: FrameworkTask) =>
    isIncomplete && task.state === 'running' ? 'blocked' : statusOfTask(world, task)
  if (entries.length <= maxLines) {
    const inReplies = (world.messagesInFlight(identity.name) as MesosMessage[]).flatMap((message) =>
      message.kind === 'accept' ? message.launches.map(({ task }) => task) : [],
    )
    return entries.map(([name, task]) => {
      const status = findUnreportedEnd(world, identity.name, name, task) ?? statusOf(task)
      const isActive = status === 'assigned' || status === 'running'
      const needs = formatResourcesInWords(task)
      const place = `${status === 'assigned' ? 'to' : 'on'} ${task.agent}`
      const texts = status === 'waiting' ? [`needs ${needs}`, needs] : [`${status} ${place}`, isActive ? place : status]
      if (status === 'finished' && files && isInputDrawn(world, task)) {
        const read = task.prefers.includes(task.agent ?? '') ? 'local read' : 'remote read'
        texts.unshift(
          `finished ${place}, ${read}`,
          `ran ${place}, ${read}`,
          `${read} ${place}`,
          `${task.agent}: ${read}`,
        )
      }
      if (status === 'lost' || status === 'ended')
        texts.unshift(`${status} ${place} (unreported)`, `${status} (unreported)`)
      const isChosen = status === 'assigned' && inReplies.includes(name)
      if (isChosen) texts.unshift(`${needs} → ${task.agent}`)
      if (places[name]) texts.unshift(`${needs} → ${places[name]}`, `goes to ${places[name]}`)
      const isSizeAdded = showsAllSizes && status === 'running'
      if (isSizeAdded) texts.unshift(`${needs} ${place}`, needs)
      const demand = status === 'waiting' || isChosen ? copyResources(task) : undefined
      const input =
        demand && files && task.prefers.length > 0 ? `input on ${formatTruncatedNameList(task.prefers)}` : undefined
      return {
        task: formatMesosTaskLabel(identity, name, task.job),
        texts: [...texts, status],
        isActive,
        sizedTasks: status === 'waiting' || isSizeAdded ? [name] : undefined,
        demand,
        input,
      }
    })
  }
  const countBy = (keyOfWaiting: (task: FrameworkTask) => string) =>
    groups(
      entries,
      ([, { job }]) => job,
      ([, task]) => statusOf(task),
      ([, task]) => (task.state === 'waiting' ? keyOfWaiting(task) : ''),
    ).flatMap(([job, statuses]) =>
      statuses.flatMap(([status, sizes]) => sizes.map(([, group]) => describeTaskGroup(job, status, group))),
    )
  return (
    [countBy((task) => formatResourcesInWords(task)), countBy(() => '')].find(({ length }) => length <= maxLines) ?? [
      {
        texts: [formatFrameworkTaskCounts(tasks), `${entries.length} tasks`],
        sizedTasks: queue.length > 0 ? queue : undefined,
      },
    ]
  )
}

function describeTaskGroup(
  job: string | null,
  status: string,
  group: readonly [string, FrameworkTask][],
): FrameworkTaskLine {
  const prefix = job === null ? '' : `${job}: `
  const count = `${prefix}${group.length} ${status}`
  if (status !== 'waiting') return { texts: [count] }
  const sizes = formatTaskSizes(group.map(([, task]) => task))
  return { texts: [`${prefix}${sizes} waiting`, prefix + sizes, sizes, count], sizedTasks: group.map(([name]) => name) }
}

/** Returns “3 × 2 CPUs, 4 GB”, or a list of such sizes. */
function formatTaskSizes(tasks: readonly Resources[]): string {
  return groups(tasks, (task) => formatResourcesInWords(task))
    .map(([size, { length }]) => (length > 1 ? `${length} × ${size}` : size))
    .join('; ')
}

/** An agent that stores the file of a job shows only that file. */
function isInputDrawn(world: MesosWorld, { prefers: [agent], job }: FrameworkTask): boolean {
  const hasJobOn = ({ prefers, job }: FrameworkTask) => job !== null && prefers.includes(agent ?? '')
  const hasNamedFile = mesosNodesWithRole(world, 'framework').some(([, { tasks }]) =>
    Object.values(tasks).some(hasJobOn),
  )
  return agent !== undefined && (job !== null || !hasNamedFile)
}

/** A framework believes that a task is running until a status update arrives, even if the agent has restarted. */
function findUnreportedEnd(world: MesosWorld, framework: string, name: string, task: FrameworkTask) {
  const agent = world.state(task.agent ?? '')
  const isThisTask = (one: { framework: string; task: string }) => one.framework === framework && one.task === name
  if (task.state !== 'running' || agent?.role !== 'agent' || agent.tasks.some(isThisTask)) return undefined
  const execution = world.operations.findLast(({ description }) => {
    const about = description as MesosOperationDescription
    return about.of === 'task' && isThisTask(about)
  })
  return (execution?.result as { state: string } | undefined)?.state === 'finished' ? 'ended' : 'lost'
}

function statusOfTask(world: MesosWorld, { state, agent }: FrameworkTask): string {
  // The task may be in flight or already running. The framework has no status update yet.
  if (state === 'staging') return 'assigned'
  // The framework believes that a task on a crashed agent is running, until the master marks the agent dead.
  return state === 'running' && !isNodeUp(world, agent ?? '') ? 'lost' : state
}

/** Describes the waiting tasks, for a card that has no space for lines. The versions with their sizes come first. */
export function summarizeWaitingTasks(world: MesosWorld, identity: FrameworkStyle): string[] {
  const waiting = Object.entries(frameworkStateOf(world, identity.name).tasks).filter(
    ([, { state }]) => state === 'waiting',
  )
  const [first] = waiting
  if (first === undefined) return []
  const sizes = formatTaskSizes(waiting.map(([, task]) => task))
  const label = formatMesosTaskLabel(identity, first[0], first[1].job)
  return waiting.length === 1 ? [`${label}: ${sizes}`, sizes, `${label} waits`] : [sizes, `${waiting.length} waiting`]
}
