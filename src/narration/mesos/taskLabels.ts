import type { Address } from '../../engine/kernel/role.ts'
import type { World } from '../../engine/kernel/world.ts'
import { formatMesosMessage, formatTruncatedNameList, type MesosMessage } from '../../protocols/mesos/messages.ts'
import { frameworkStateOf, type MesosWorld, mesosNodesWithRole } from '../../protocols/mesos/world.ts'

/**
 * Returns the letters of a framework's task labels: "H" for Hadoop, and "HB" for an HBase that was added after it.
 * Later frameworks have no influence, so a task keeps its label for the whole run.
 */
export function abbreviateFrameworkName(name: string, allNames: readonly string[]): string {
  const initial = name.slice(0, 1).toUpperCase()
  const isFirst = allNames.find((other) => other.slice(0, 1).toUpperCase() === initial) === name
  // A task S1 would have the name of an agent.
  return isFirst && initial !== 'S' && !/^.\d/.test(name) ? initial : `${initial}${name.slice(1, 2)}`
}

/** Returns a short label for a task: "H1" for task 1 of Hadoop, "J1·3" for task 3 of its job 1. */
export function formatMesosTaskLabel(
  style: { readonly letters: string } | undefined,
  task: string,
  job: string | null = null,
): string {
  // Do not shorten MapReduce task names such as "m1" and "r1". Their numbers alone would not tell the tasks apart.
  if (/^[mr]\d+(?:\.\d+)?$/.test(task)) return task
  const number = getNumericSuffix(task)
  const jobs = formatJobLabel(job)
  if (jobs !== undefined && number !== undefined) return `${jobs}·${number}`
  const letters = style?.letters ?? ''
  // Task 1 of framework F3 must not look like task 31.
  return `${letters}${/\d$/.test(letters) ? '·' : ''}${number ?? task.slice(0, 3)}`
}

/** Returns "J1" for job 1. Returns undefined for a job name without a number, which would be too long for a figure. */
function formatJobLabel(job: string | null): string | undefined {
  const number = job === null ? undefined : getNumericSuffix(job)
  return number === undefined ? undefined : `${job?.slice(0, 1).toUpperCase()}${number}`
}

export const getNumericSuffix = (name: string): string | undefined => /(\d+)$/.exec(name)?.[1]

/**
 * Names a task in a sentence as the figure labels it: "task H1". Any name other than "task 1" is kept, because its label
 * says less: "the large task", "reduce 1".
 */
export function formatMesosTask(world: World | undefined, framework: Address, task: string): string {
  const cluster = world as MesosWorld | undefined
  if (cluster === undefined || !NUMBERED_TASK.test(task)) return formatNamedTask(task)
  const names = mesosNodesWithRole(cluster, 'framework').map(([name]) => name)
  const letters = abbreviateFrameworkName(String(framework), names)
  return formatMesosTaskByLetters(letters, task, frameworkStateOf(cluster, framework)?.tasks[task]?.job)
}

const NUMBERED_TASK = /^task \d+$/

/** Like `formatMesosTask`, but without a search through all nodes, which is too slow for thousands of tasks. */
export const formatMesosTaskByLetters = (letters: string, task: string, job?: string | null): string =>
  NUMBERED_TASK.test(task) ? `task ${formatMesosTaskLabel({ letters }, task, job)}` : formatNamedTask(task)

function formatNamedTask(task: string): string {
  if (/^task\b|^\p{L}+ \d/iu.test(task)) return task
  return /\btask\b/i.test(task) ? `the ${task}` : `task ${task}`
}

/** Returns the label of a message with the task names of the figure: "run(H1)". */
export const labelMesosMessage = (message: MesosMessage, world?: World): string =>
  formatMesosMessage(message, ({ framework, task }) => formatShortMesosTask(world, framework, task))

/** Names a task in a list or a label: "H1", "reduce 1". */
export const formatShortMesosTask = (world: World | undefined, framework: Address, task: string): string =>
  world && /^task \d+$/.test(task) ? formatMesosTask(world, framework, task).slice('task '.length) : task

/** Names a task without an article, to follow a possessive such as "Hadoop’s". */
export const formatMesosTaskAfterOwner = (world: World | undefined, framework: Address, task: string): string =>
  formatMesosTask(world, framework, task).replace(/^the /, '')

/** Names some tasks of one framework: "task H1", or "tasks H1, H2, H3 and 2 more". */
export function formatMesosTasks(world: World | undefined, framework: Address, tasks: readonly string[]): string {
  const names = tasks.map((task) => formatMesosTask(world, framework, task))
  return names.length > 1 && names.every((name) => name.startsWith('task '))
    ? `tasks ${formatTruncatedNameList(names.map((name) => name.slice('task '.length)))}`
    : formatTruncatedNameList(names)
}
