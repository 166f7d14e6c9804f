import type { OperationRecord } from '../../../engine/record/recording.ts'
import { distinctItems, indexItemsBy, maxOverItems } from '../../../engine/text/collections.ts'
import { getOrCompute } from '../../../protocols/collections.ts'
import type { MesosFact } from '../../../protocols/mesos/facts.ts'
import { leadingMasterState } from '../../../protocols/mesos/leader.ts'
import { activeAgents } from '../../../protocols/mesos/master/allocationState.ts'
import { type Resources, resourcesFit, subtractResources } from '../../../protocols/mesos/resources.ts'
import type { MesosOperationDescription } from '../../../protocols/mesos/result.ts'
import type { MesosAction, MesosConfig } from '../../../protocols/mesos/scenario/config.ts'
import type { FrameworkTask, MesosNodeState } from '../../../protocols/mesos/state.ts'
import { type MesosWorld, mesosNodesWithRole } from '../../../protocols/mesos/world.ts'
import type { Cause, FinishedRun } from '../../story/labStory.ts'
import { abbreviateFrameworkName, formatMesosTaskByLetters } from '../taskLabels.ts'

export type FinishedMesosRun = FinishedRun<MesosNodeState, MesosConfig, MesosFact, MesosAction>
export type MesosCause = Cause<FinishedMesosRun>

/** A task as its framework knows it, with what has really happened to its latest attempt on the agent. */
export interface MesosTaskHistory extends FrameworkTask {
  readonly framework: string
  readonly name: string
  /** The name in sentences, such as "task H1". */
  readonly label: string
  /** Undefined if the latest attempt has not started. */
  readonly execution: OperationRecord | undefined
  readonly hasFinished: boolean
  /** The executions of all attempts, including those that the framework has given up as lost. */
  readonly executions: readonly OperationRecord[]
}

export type MesosTasks = readonly MesosTaskHistory[]

export const idOfMesosTask = ({ framework, name }: Pick<MesosTaskHistory, 'framework' | 'name'>): string =>
  `${framework}:${name}`

export const hasMesosExecutionFinished = ({ operation }: OperationRecord): boolean =>
  (operation.result as { state: string } | undefined)?.state === 'finished'

const historiesByEnd = new WeakMap<FinishedMesosRun['end'], ReadonlyMap<string, MesosTaskHistory>>()

const indexTaskHistories = (run: FinishedMesosRun) =>
  getOrCompute(historiesByEnd, run.end, () => indexItemsBy(readTaskHistories(run), idOfMesosTask))

export const listMesosTaskHistories = (run: FinishedMesosRun): MesosTasks => [...indexTaskHistories(run).values()]

function readTaskHistories({ recording, end }: FinishedMesosRun): MesosTasks {
  const aboutOf = ({ operation }: OperationRecord) => operation.description as MesosOperationDescription
  const executionsByTask = Map.groupBy(recording.operationRecords, (record) => {
    const about = aboutOf(record)
    return about.of === 'task' && idOfMesosTask({ framework: about.framework, name: about.task })
  })
  const frameworks = mesosNodesWithRole(end, 'framework')
  const names = frameworks.map(([name]) => name)
  return frameworks.flatMap(([framework, { tasks }]) =>
    Object.entries(tasks).map(([name, task]) => {
      const executions = executionsByTask.get(idOfMesosTask({ framework, name })) ?? []
      const execution = executions.findLast((record) => {
        const about = aboutOf(record)
        return task.state !== 'waiting' && about.of === 'task' && about.attempt === task.attempt
      })
      const phrase = formatMesosTaskByLetters(abbreviateFrameworkName(framework, names), name, task.job)
      const hasFinished = execution !== undefined && hasMesosExecutionFinished(execution)
      return { ...task, framework, name, label: phrase.replace(/^the /, ''), execution, executions, hasFinished }
    }),
  )
}

export const formatMesosSeconds = (time_us: number): string =>
  `${Number((time_us / 1e6).toFixed(time_us < 3e6 ? 1 : 0))} s`

/** Names one or two tasks, and counts more. */
export function nameMesosTasks(tasks: MesosTasks): string {
  const [owner, other] = listMesosFrameworksOf(tasks)
  if (tasks.length > 2) return `${tasks.length} tasks${other ? '' : ` of ${owner}`}`
  return other ? tasks.map((task) => nameMesosTasks([task])).join(' and ') : `${owner}’s ${joinMesosTaskLabels(tasks)}`
}

export const joinMesosTaskLabels = (tasks: MesosTasks): string =>
  tasks
    .map(({ label }) => label)
    .join(' and ')
    .replace(/^task (.+) and task /, 'tasks $1 and ')

/** Whether the task fits beside the tasks that the master has allocated. Open offers do not count. */
export const fitsOnSomeMesosAgent = (world: MesosWorld, task: Resources): boolean =>
  activeAgents(leadingMasterState(world)).some(([, { total, allocated }]) =>
    resourcesFit(task, subtractResources(total, allocated)),
  )

export const isMesosTaskRemote = ({ prefers, agent, execution }: MesosTaskHistory): boolean =>
  execution !== undefined && prefers.length > 0 && !prefers.includes(agent as string)

export const listRemainingMesosAgents = (end: FinishedMesosRun['end']) =>
  mesosNodesWithRole(end, 'agent').filter(([name]) => end.status(name) !== 'stopped')

export const findMesosTaskIn = (
  run: FinishedMesosRun,
  task: Pick<MesosTaskHistory, 'framework' | 'name'>,
): MesosTaskHistory | undefined => indexTaskHistories(run).get(idOfMesosTask(task))

/** Returns when the last of the tasks finished, or undefined if some task has not finished. */
export function findMesosFinishTime(tasks: MesosTasks): number | undefined {
  if (tasks.length === 0 || !tasks.every(({ hasFinished }) => hasFinished)) return undefined
  return maxOverItems(tasks, (task) => task.execution?.operation.returned_us ?? 0, 0)
}

export const listMesosFrameworksOf = (tasks: MesosTasks): string[] =>
  distinctItems(tasks.map(({ framework }) => framework))
