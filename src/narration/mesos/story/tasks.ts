import type { OperationRecord } from '../../../engine/record/recording.ts'
import { maxOverItems } from '../../../engine/text/collections.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import type { MesosFact } from '../../../protocols/mesos/facts.ts'
import { leadingMasterState } from '../../../protocols/mesos/leader.ts'
import { activeAgents } from '../../../protocols/mesos/master/allocationState.ts'
import { type Resources, resourcesFit, subtractResources } from '../../../protocols/mesos/resources.ts'
import type { MesosOperationDescription } from '../../../protocols/mesos/result.ts'
import type { MesosAction, MesosConfig } from '../../../protocols/mesos/scenario/config.ts'
import type { FrameworkTask, MesosNodeState } from '../../../protocols/mesos/state.ts'
import { type MesosWorld, mesosNodesWithRole } from '../../../protocols/mesos/world.ts'
import { claimOf } from '../../causes/causeSentences.ts'
import { listCauses } from '../../causes/experimentEvidence.ts'
import type { CausalClaim, FinishedRun, RunChange } from '../../story/labStory.ts'
import { formatMesosTaskAfterOwner } from '../taskLabels.ts'

export type FinishedMesosRun = FinishedRun<MesosNodeState, MesosConfig, MesosFact, MesosAction>
export type MesosExperiment = FinishedMesosRun['experiments'][number]

/** Claims the changes that a sentence has given as causes, if their experiments confirm them. */
export const claimMesosCauses = (
  run: FinishedMesosRun,
  isNamed: (change: RunChange<unknown, MesosAction>) => unknown,
): CausalClaim[] => listCauses(run).flatMap((experiment) => (isNamed(experiment.change) ? claimOf(experiment) : []))

/** A task as its framework knows it, with what has really happened to its latest attempt on the agent. */
export interface MesosTaskHistory extends FrameworkTask {
  readonly framework: string
  readonly name: string
  /** The name in sentences, such as "task H1". */
  readonly label: string
  /** Undefined if the latest attempt has not started. */
  readonly execution: OperationRecord | undefined
  readonly hasFinished: boolean
}

export function listMesosTaskHistories({ recording, end }: FinishedMesosRun): MesosTaskHistory[] {
  const executions = new Map<string, OperationRecord>()
  for (const record of recording.operationRecords) {
    const about = record.operation.description as MesosOperationDescription
    if (about.of === 'task') executions.set([about.framework, about.task, about.attempt].join(), record)
  }
  return mesosNodesWithRole(end, 'framework').flatMap(([framework, { tasks }]) =>
    Object.entries(tasks).map(([name, task]) => {
      const execution = task.state === 'waiting' ? undefined : executions.get([framework, name, task.attempt].join())
      const result = execution?.operation.result as { state: string } | undefined
      const label = formatMesosTaskAfterOwner(end, framework, name)
      return { ...task, framework, name, label, execution, hasFinished: result?.state === 'finished' }
    }),
  )
}

export const formatMesosSeconds = (time_us: number): string =>
  `${Number((time_us / 1e6).toFixed(time_us < 3e6 ? 1 : 0))} s`

/** Names one or two tasks, and counts more. */
export const nameMesosTasks = (tasks: readonly MesosTaskHistory[]): string =>
  tasks.length > 2
    ? `${tasks.length} tasks${tasks.every(({ framework }) => framework === tasks[0]?.framework) ? ` of ${tasks[0]?.framework}` : ''}`
    : tasks
        .map(({ framework, label }, i) => (tasks[i - 1]?.framework === framework ? label : `${framework}’s ${label}`))
        .join(' and ')

/** Whether the task fits beside the tasks that the master has allocated. Open offers do not count. */
export const fitsOnSomeMesosAgent = (world: MesosWorld, task: Resources): boolean =>
  activeAgents(leadingMasterState(world)).some(([, { total, allocated }]) =>
    resourcesFit(task, subtractResources(total, allocated)),
  )

export const isMesosTaskRemote = ({ prefers, agent, execution }: MesosTaskHistory): boolean =>
  execution !== undefined && prefers.length > 0 && !prefers.includes(agent as string)

/** Returns when the last task finished, or undefined if some task has not finished. */
export function findMesosFinishTime(run: FinishedMesosRun): number | undefined {
  const tasks = listMesosTaskHistories(run)
  if (tasks.length === 0 || !tasks.every(({ hasFinished }) => hasFinished)) return undefined
  return maxOverItems(tasks, (task) => task.execution?.operation.returned_us ?? 0, 0)
}

export function formatMesosFinishTime(run: FinishedMesosRun): string | undefined {
  const time_us = findMesosFinishTime(run)
  return time_us === undefined ? undefined : formatMesosSeconds(time_us)
}

/** Whether the tasks have come exactly as far as in the original run. */
export const hasSameMesosProgress = (run: FinishedMesosRun): boolean =>
  run.original !== undefined && describeProgress(run.original) === describeProgress(run)

/** Says how far the tasks have come compared with the original run, as a clause that starts a sentence. */
export function summarizeMesosProgress(run: FinishedMesosRun): string {
  if (hasSameMesosProgress(run)) return `${describeProgress(run)}, as before`
  const before = formatMesosFinishTime(run) && run.original && formatMesosFinishTime(run.original)
  return `${describeProgress(run)}${before ? ` instead of ${before}` : ''}`
}

function describeProgress(run: FinishedMesosRun): string {
  const time = formatMesosFinishTime(run)
  if (time !== undefined) return `The last task finished after ${time}`
  const tasks = listMesosTaskHistories(run)
  const started = tasks.filter(({ execution }) => execution)
  const [first, second, third] = new Set(tasks.map(({ framework }) => framework))
  if (second === undefined || third !== undefined)
    return `The agents started ${started.length} of ${formatCount(tasks.length, 'task')}`
  const count = started.filter(({ framework }) => framework === first).length
  return `${first} started ${formatCount(count, 'task')} and ${second} started ${started.length - count}`
}
