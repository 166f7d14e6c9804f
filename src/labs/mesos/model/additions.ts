import { findFreeNumberedName } from '../../../protocols/mesos/freeNames.ts'
import { copyResources, DEFAULT_TASK_SIZE } from '../../../protocols/mesos/resources.ts'
import { MESOS_LIMITS, type MesosActionInput } from '../../../protocols/mesos/scenario/config.ts'
import { frameworkStateOf, type MesosWorld, mesosNodesWithRole } from '../../../protocols/mesos/world.ts'
import { doFrameworksTakeTurns } from '../toggles.ts'
import { getMesosAgentsAndFrameworks } from './participants.ts'

const FRAMEWORK_NAMES = ['Hadoop', 'MPI', 'Spark', 'Pregel', 'Flink'] as const
const DEFAULT_AGENT_SIZE = { cpus: 8, mem_gb: 8 } as const
const DEFAULT_TASK_DURATION_s = 5

const findFreeFrameworkName = (world: MesosWorld): string =>
  FRAMEWORK_NAMES.find((name) => world.status(name) === undefined) ?? findFreeNumberedName(world, 'F')

/** Removed frameworks count toward the limit too. */
export const canAddMesosFramework = (world: MesosWorld): boolean =>
  mesosNodesWithRole(world, 'framework').length < MESOS_LIMITS.frameworks

/** The new agent is as large as the last agent. */
export function createAddAgentAction(world: MesosWorld): MesosActionInput {
  const size = getMesosAgentsAndFrameworks(world).agents.at(-1)?.total ?? DEFAULT_AGENT_SIZE
  return { do: 'addAgent', agent: { name: findFreeNumberedName(world, 'S'), ...copyResources(size) } }
}

/** In a lesson, the new framework brings a task, so that it competes with the others. */
export function createAddFrameworkAction(world: MesosWorld, canBuild: boolean): MesosActionInput {
  const others = getMesosAgentsAndFrameworks(world).frameworks.map((name) => frameworkStateOf(world, name))
  return {
    do: 'addFramework',
    framework: {
      name: findFreeFrameworkName(world),
      // A framework that took a whole offer would overtake those that launch one task at a time.
      ...(doFrameworksTakeTurns(others) && { tasksPerOffer: 1 }),
      tasks: canBuild ? [] : [{ ...DEFAULT_TASK_SIZE, duration_s: DEFAULT_TASK_DURATION_s }],
    },
  }
}

/** Adds a framework whose tasks the user places. Once they are placed, it no longer keeps offers from the others. */
export const createAddOwnFrameworkAction = (world: MesosWorld): MesosActionInput => ({
  do: 'addFramework',
  framework: {
    name: findFreeFrameworkName(world),
    policy: 'manual',
    declines_when_idle: true,
    tasks: [DEFAULT_TASK_SIZE],
  },
})

/** The new task is like the framework's last task. In the user's own cluster it has no end, so it stays in the figure. */
export function createAddTaskAction(world: MesosWorld, framework: string, canBuild: boolean): MesosActionInput {
  const last = Object.values(frameworkStateOf(world, framework).tasks).at(-1)
  const duration_s = last === undefined ? DEFAULT_TASK_DURATION_s : (last.duration_us ?? 0) / 1e6
  const task = { ...copyResources(last ?? DEFAULT_TASK_SIZE), ...(!canBuild && duration_s > 0 && { duration_s }) }
  return { do: 'submit', framework, task }
}
