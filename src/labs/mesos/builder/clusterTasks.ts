import { isNodeUp } from '../../../engine/kernel/world.ts'
import { capitalize, LIST_WITHOUT_SERIAL_COMMA } from '../../../engine/text/plural.ts'
import { formatMesosTask } from '../../../narration/mesos/taskLabels.ts'
import { formatTruncatedNameList } from '../../../protocols/mesos/messages.ts'
import type { FrameworkTask, TaskLaunch } from '../../../protocols/mesos/state.ts'
import { type MesosWorld, mesosNodesWithRole } from '../../../protocols/mesos/world.ts'

export type TaskName = Pick<TaskLaunch, 'framework' | 'task'>
export type TaskOfFramework = FrameworkTask & TaskName

/** Returns the tasks that really run, whatever the master and the frameworks believe. */
export const listRunningTasks = (world: MesosWorld): TaskLaunch[] =>
  mesosNodesWithRole(world, 'agent').flatMap(([agent, { tasks }]) =>
    isNodeUp(world, agent) ? tasks.map((task) => ({ ...task, agent })) : [],
  )

/** Returns the tasks that their frameworks record in a state. */
export const listTasksInState = (world: MesosWorld, state: FrameworkTask['state']): TaskOfFramework[] =>
  mesosNodesWithRole(world, 'framework').flatMap(([framework, { tasks }]) =>
    Object.entries(tasks).flatMap(([task, entry]) => (entry.state === state ? { ...entry, framework, task } : [])),
  )

/** Returns "S1, S2 and S3", and shortens a longer list. */
export const formatNames = (names: readonly string[]): string =>
  names.length > 3 ? formatTruncatedNameList(names) : LIST_WITHOUT_SERIAL_COMMA.format(names)

/** Returns the subject and the verb of a sentence about tasks: "Task H1 runs", "Tasks H1 and M1 run" or "4 tasks run". */
export function formatTasksWithVerb(
  world: MesosWorld,
  tasks: readonly TaskName[],
  singular: string,
  plural = singular,
): string {
  if (tasks.length > 3) return `${tasks.length} tasks ${plural}`
  const names = tasks.map(({ framework, task }) => formatMesosTask(world, framework, task))
  const isNumbered = names.length > 1 && names.every((name) => name.startsWith('task '))
  const subject = isNumbered
    ? `tasks ${formatNames(names.map((name) => name.slice('task '.length)))}`
    : formatNames(names)
  return `${capitalize(subject)} ${tasks.length > 1 ? plural : singular}`
}

/** Returns "Agent S1 has" or "Agents S1 and S2 have". */
export const formatNodesWithVerb = (
  noun: string,
  names: readonly string[],
  singular: string,
  plural = singular,
): string => (names.length > 1 ? `${noun}s ${formatNames(names)} ${plural}` : `${noun} ${names[0]} ${singular}`)
