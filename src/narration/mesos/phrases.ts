import type { Address } from '../../engine/kernel/role.ts'
import type { Sentence } from '../../engine/record/stepNote.ts'
import { formatTruncatedNameList } from '../../protocols/mesos/messages.ts'
import { formatResourcesInWords, type Resources, sumResources } from '../../protocols/mesos/resources.ts'
import type { AllocationModuleName } from '../../protocols/mesos/scenario/config.ts'
import { FIRST_MESOS_MASTER_NAME, type MesosTaskPlacement } from '../../protocols/mesos/state.ts'
import { nodeInSentence, say } from '../sentence.ts'

/** Returns a master's name as the subject of a sentence: "The master", or "Master 2" for the node `master 2`. */
export function masterAsSentenceSubject(address: Address): Sentence {
  const number = / (\d+)$/.exec(String(address))?.[1]
  return number === undefined ? say`The ${nodeInSentence(address)}` : say`Master ${number}`
}

/** Names a master in plain text: "the master", or "master 2". */
export const formatMesosMaster = (name: Address): string =>
  name === FIRST_MESOS_MASTER_NAME ? `the ${name}` : `${name}`

/** Formats launches briefly enough to fit beside a line of pseudocode: "task 1 on S1, task 2 on S2", or "7 tasks". */
export function formatTaskLaunches(launches: readonly MesosTaskPlacement[]): string {
  return launches.length > 2
    ? `${launches.length} tasks`
    : launches.map(({ task, agent }) => `${task} on ${agent}`).join(', ')
}

/** Formats a task with its job: "task 3 (job 1)". */
export function formatTaskAndJobNames(task: string, job: string | null): string {
  return job === null ? task : `${task} (${job})`
}

export const formatTotalResources = (parts: readonly Resources[]): string => formatResourcesInWords(sumResources(parts))

export const formatNamesOfPlacedTasks = (launches: readonly MesosTaskPlacement[]): string =>
  formatTruncatedNameList(launches.map(({ task }) => task))

export const formatNumberOfTasks = (count: number): string => (count === 1 ? '1 task' : `${count || 'no'} tasks`)

/** For each allocation module, the property of the framework that gets the next offer. */
export const NEXT_OFFER_CRITERION_TEXTS: Readonly<Record<AllocationModuleName, string>> = {
  drf: 'the lowest dominant share',
  fair: 'the lowest CPU share',
  sum: 'the lowest sum of shares',
  priority: 'the highest priority',
}
