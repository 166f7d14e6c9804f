import { isNotUndefined } from '../../../engine/text/collections.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { formatTruncatedNameList } from '../../../protocols/mesos/messages.ts'
import { formatResourcesInWords, resourcesFit, subtractResources } from '../../../protocols/mesos/resources.ts'
import { type FrameworkTask, isTaskActive } from '../../../protocols/mesos/state.ts'
import { frameworkStateOf, type MesosWorld } from '../../../protocols/mesos/world.ts'
import type { InvariantStatus } from '../../../scene/invariantStatus.ts'
import { formatMesosTaskLabel, getActiveFrameworkStyles } from '../model/frameworkStyle.ts'
import { getMesosAgentsAndFrameworks } from '../model/participants.ts'
import { type DraftTaskPlacements, findAgentsWithRoomForTask } from './draft.ts'

/**
 * One condition that the user's answer to an offer should meet, such as "Place all your tasks". Includes feedback on
 * whether the answer meets it.
 */
export interface PlacementGoalCondition {
  readonly id: 'launch' | 'locality' | 'room'
  readonly label: string
  readonly status: InvariantStatus
  readonly feedback: string
}

/**
 * A task of the user's framework. `agent` is where the task was launched, or where the user has placed it in the unsent
 * answer.
 */
interface PlacedTask {
  readonly label: string
  readonly task: FrameworkTask
  readonly agent: string | undefined
  readonly isDrafted: boolean
}

const tasksOf = (world: MesosWorld, framework: string) => frameworkStateOf(world, framework).tasks

/**
 * Checks the tasks that a framework has launched together with those in the user's draft. A condition that does not
 * apply to the cluster is left out.
 */
export function checkPlacementConditions(
  world: MesosWorld,
  framework: string,
  placements: DraftTaskPlacements,
): PlacementGoalCondition[] {
  const style = getActiveFrameworkStyles(world).get(framework)
  const tasks = Object.entries(tasksOf(world, framework)).map(([name, task]) => ({
    label: formatMesosTaskLabel(style, name, task.job),
    task,
    agent: task.state === 'waiting' ? placements[name] : (task.agent ?? undefined),
    isDrafted: placements[name] !== undefined,
  }))
  if (tasks.length === 0) return []
  return [checkLaunches(tasks), checkLocality(tasks), checkSpaceForOthers(world, framework, tasks)].filter(
    isNotUndefined,
  )
}

export const isPlacementGoalMet = (parts: readonly PlacementGoalCondition[]): boolean =>
  parts.length > 0 && parts.every(({ status }) => status === 'holds')

/**
 * Returns one sentence of feedback: either the first violated condition, or that the goal is met. Returns undefined if
 * the answer has no mistake so far but is incomplete.
 */
export function formatPlacementFeedback(parts: readonly PlacementGoalCondition[]): string | undefined {
  if (isPlacementGoalMet(parts)) return 'This answer meets the goal.'
  return parts.find(({ status }) => status === 'violated')?.feedback
}

const countPlaced = (tasks: readonly PlacedTask[]) => tasks.filter(({ agent }) => agent !== undefined).length
const statusOfProgress = (tasks: readonly PlacedTask[]) => (countPlaced(tasks) === tasks.length ? 'holds' : 'pending')

function checkLaunches(tasks: readonly PlacedTask[]): PlacementGoalCondition {
  return {
    id: 'launch',
    label: 'Place all your tasks',
    status: statusOfProgress(tasks),
    feedback: `You have placed ${countPlaced(tasks)} of ${formatCount(tasks.length, 'task')}.`,
  }
}

function checkLocality(tasks: readonly PlacedTask[]): PlacementGoalCondition | undefined {
  const readers = tasks.filter(({ task }) => task.prefers.length > 0)
  if (readers.length === 0) return undefined
  const part = { id: 'locality', label: 'Run each task where its input is stored' } as const
  const remote = readers.find(({ task, agent }) => agent !== undefined && !task.prefers.includes(agent))
  if (remote !== undefined)
    return { ...part, status: 'violated', feedback: `Agent ${remote.agent} does not store ${remote.label}’s input.` }
  const feedback = `Local input for ${countPlaced(readers)} of ${formatCount(readers.length, 'task')}.`
  return { ...part, status: statusOfProgress(readers), feedback }
}

/** Checks that the user's tasks leave enough space for the next waiting task of another framework. */
function checkSpaceForOthers(
  world: MesosWorld,
  framework: string,
  tasks: readonly PlacedTask[],
): PlacementGoalCondition | undefined {
  const { agents, frameworks } = getMesosAgentsAndFrameworks(world)
  const [competitor] = frameworks.flatMap((name) => {
    const next = Object.values(tasksOf(world, name)).find(
      (task) => task.state === 'waiting' && agents.some(({ total }) => resourcesFit(task, total)),
    )
    return name === framework || next === undefined ? [] : [{ name, next }]
  })
  if (competitor === undefined) return undefined
  const running = frameworks.flatMap((name) => Object.values(tasksOf(world, name))).filter(isTaskActive)
  const drafted = tasks.flatMap(({ task, agent, isDrafted }) => (isDrafted ? [{ ...task, agent }] : []))
  const left = new Map(agents.map(({ name, total }) => [name, total]))
  for (const task of [...running, ...drafted]) {
    const free = left.get(task.agent ?? '')
    if (task.agent && free !== undefined) left.set(task.agent, subtractResources(free, task))
  }
  const fittingAgents = findAgentsWithRoomForTask(competitor.next, left)
  const part = {
    id: 'room',
    label: `Leave ${formatResourcesInWords(competitor.next)} for ${competitor.name}’s task`,
  } as const
  return fittingAgents.length === 0
    ? { ...part, status: 'violated', feedback: `${competitor.name}’s task fits on no agent and must wait.` }
    : {
        ...part,
        status: statusOfProgress(tasks),
        feedback: `${competitor.name}’s task fits on ${formatTruncatedNameList(fittingAgents)}.`,
      }
}
