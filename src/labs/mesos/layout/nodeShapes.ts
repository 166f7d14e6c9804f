import { rollup } from 'd3-array'
import type { Microseconds } from '../../../engine/kernel/time.ts'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import { distinctItems, findById } from '../../../engine/text/collections.ts'
import { formatTruncatedNameList } from '../../../protocols/mesos/messages.ts'
import type { Resources } from '../../../protocols/mesos/resources.ts'
import { type AgentState, findTaskAttempt, type TaskLaunch } from '../../../protocols/mesos/state.ts'
import { type MesosWorld, mesosNodesWithRole } from '../../../protocols/mesos/world.ts'
import type { CardDensity } from '../../../scene/graphics/cardLayout.ts'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import {
  type FrameworkStyle,
  type FrameworkStylesByName,
  formatMesosTaskLabel,
  getAllFrameworkStyles,
} from '../model/frameworkStyle.ts'
import type { AgentLayout } from './agentCards.ts'
import type { FrameworkTaskBox } from './frameworkCards.ts'
import type { ResourceCellGroup } from './resourceCells.ts'

/** `joining` if the master does not count the node as registered, and `down` if the node has crashed. */
export type MesosNodeStatus = 'member' | 'joining' | 'down'

/** The properties that determine the style of a node's border. */
export interface MesosNodeAppearance {
  readonly name: string
  readonly status: MesosNodeStatus
  /** Whether the node takes part in the current step. */
  readonly active?: boolean
  readonly selected?: boolean
}

/** The process that runs one framework's tasks on an agent. */
export interface ExecutorShape {
  readonly identity: FrameworkStyle
  readonly tasks: readonly string[]
  /** `planned`: the executor starts when its first task arrives. `new`: its tasks have only just started. */
  readonly state: 'planned' | 'new' | 'running'
}

export type TaskRunTimes = Readonly<Record<string, readonly [start_us: Microseconds, end_us: Microseconds]>>

export interface AgentShape extends MesosNodeAppearance {
  readonly place: AgentLayout
  readonly cells: readonly ResourceCellGroup[]
  readonly executors: readonly ExecutorShape[] | undefined
  /** The start and the end of each task that has a duration, by its label. Undefined if no progress is drawn. */
  readonly runTimes?: TaskRunTimes | undefined
  /** Whether to name the tasks even if the executors are hidden. */
  readonly showsTasks: boolean
  /** Whether the sentence is about other agents. */
  readonly isFaded?: boolean
  /** Whether the framework has answered its offer and places no task on this agent. */
  readonly isPassedOver?: boolean
  /** The name of the input file that this agent stores. */
  readonly file: string | undefined
  /** Whether a framework has just chosen this agent because of the file. */
  readonly isFileHighlighted?: boolean
  /** The framework that reads the file. The file has its color. */
  readonly fileReader?: FrameworkStyle | undefined
}

export interface FrameworkShape extends MesosNodeAppearance {
  readonly identity: FrameworkStyle
  readonly box: PixelRect
  readonly density: CardDensity
  readonly lines: readonly FrameworkTaskBox[]
  /** The value by which the master ranks the framework, from the longest version to the shortest. */
  readonly share: readonly string[]
  /** Takes the place of a hidden share if the card is too low for `lines`. */
  readonly waiting: readonly string[] | undefined
  readonly hasShareChanged: boolean
  /** The tasks that the user can drag onto an agent, those without a place first. */
  readonly draggableTasks: readonly string[]
}

export const widthOfMesosTaskChip = (label: string): number => Math.max(34, estimateTextWidth(label, 13) + 14)

type Task = Omit<TaskLaunch, 'agent' | 'duration_us'>

/**
 * Returns an agent's cells and executors. They come from the agent's own state, which may differ from the master's
 * record: a crashed agent runs nothing, even if the master has not noticed the crash.
 *
 * @param arriving The tasks that have been placed on the agent but have not arrived yet.
 * @param offered The resources that are on offer and hold no arriving task.
 * @param before The agent's state before the last step.
 */
export function buildAgentContents(
  world: MesosWorld,
  name: string,
  identities: FrameworkStylesByName,
  arriving: readonly Task[],
  offered: Resources,
  before?: AgentState,
): { cells: ResourceCellGroup[]; executors: ExecutorShape[] } {
  if (!isNodeUp(world, name)) return { cells: [], executors: [] }
  const { tasks, executors, total } = world.state(name) as AgentState
  // A duplicated or repeated message may carry a task that is already running or arriving.
  const planned = arriving.filter((task) => findTaskAttempt<Task>([...tasks, ...arriving], task) === task)
  const cellsOf = (list: readonly Task[], use: 'task' | 'planned') =>
    list.map((task) => ({
      id: `${task.framework} ${task.task}`,
      label: formatMesosTaskLabel(identities.get(task.framework), task.task, task.job),
      use,
      amount: task,
      identity: identities.get(task.framework),
    }))
  const frameworks = new Set([...Object.keys(executors), ...planned.map(({ framework }) => framework)])
  return {
    cells: [
      ...cellsOf(tasks, 'task'),
      ...cellsOf(planned, 'planned'),
      { id: 'offered', use: 'offered', amount: offered },
      { id: 'free', use: 'free', amount: total },
    ],
    executors: [...frameworks].map((framework) => {
      const identity = identities.get(framework) as FrameworkStyle
      const own = tasks.filter((task) => task.framework === framework)
      const scheduler = world.state(framework)
      const isUnreported = ({ task }: Task) =>
        scheduler?.role === 'framework' && scheduler.tasks[task]?.state === 'staging'
      const isNew = (before && !(framework in before.executors)) || (own.length > 0 && own.every(isUnreported))
      return {
        identity,
        tasks: own.map(({ task, job }) => formatMesosTaskLabel(identity, task, job)),
        state: framework in executors ? (isNew ? 'new' : 'running') : 'planned',
      }
    }),
  }
}

export function findTaskRunTimes(world: MesosWorld, agent: string, identities: FrameworkStylesByName): TaskRunTimes {
  const entries = (world.state(agent) as AgentState).tasks.flatMap(
    ({ framework, task, job, duration_us, operation }) => {
      if (duration_us === null) return []
      const start_us = findById(world.operations, operation)?.invoked_us ?? 0
      return [[formatMesosTaskLabel(identities.get(framework), task, job), [start_us, start_us + duration_us]] as const]
    },
  )
  return Object.fromEntries(entries)
}

/** Returns a framework that reads input from an agent. A job names the file, so a framework with a job comes first. */
export function findInputFileReader(world: MesosWorld, agent: string, identities: FrameworkStylesByName) {
  const readers = mesosNodesWithRole(world, 'framework').flatMap(([name, { tasks }]) =>
    Object.values(tasks).flatMap(({ prefers, job }) => (prefers.includes(agent) ? { name, job } : [])),
  )
  const reader = readers.find(({ job }) => job !== null) ?? readers[0]
  return reader && identities.get(reader.name)
}

/**
 * Maps each agent to the input files on its disk, named after the jobs that read them, or else after the tasks. Files
 * remain after their tasks and frameworks are gone.
 */
export function getAgentInputFiles(world: MesosWorld): Map<string, string> {
  const identities = getAllFrameworkStyles(world)
  const inputs = mesosNodesWithRole(world, 'framework').flatMap(([name, { tasks }]) =>
    Object.entries(tasks).flatMap(([task, { prefers, job }]) =>
      prefers.map((agent) => ({ agent, job, label: formatMesosTaskLabel(identities.get(name), task, job) })),
    ),
  )
  const nameFiles = (stored: typeof inputs) => {
    const jobs = distinctItems(stored.flatMap(({ job }) => job ?? []))
    // A job's name would promise the input of all its tasks, so a few separate inputs are named after their tasks.
    const isPartial =
      stored.length <= 3 &&
      inputs.some(({ job, label }) => job !== null && jobs.includes(job) && !stored.some((own) => own.label === label))
    if (jobs.length > 0 && !isPartial) return formatTruncatedNameList(jobs)
    return stored.length > 3 ? 'input' : `${stored.map(({ label }) => label).join(', ')} input`
  }
  return rollup(inputs, nameFiles, ({ agent }) => agent)
}
