// In the user's own cluster, the conclusion states the result of the last action.
import { isNodeUp } from '../../../engine/kernel/world.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import { distinctItems } from '../../../engine/text/collections.ts'
import { isMesosLeaderUp, leadingMasterState } from '../../../protocols/mesos/leader.ts'
import { isFrameworkRemoved } from '../../../protocols/mesos/master/allocationState.ts'
import { formatTruncatedNameList } from '../../../protocols/mesos/messages.ts'
import { formatResourcesInWords } from '../../../protocols/mesos/resources.ts'
import type { MesosAction } from '../../../protocols/mesos/scenario/config.ts'
import { FIRST_MESOS_MASTER_NAME } from '../../../protocols/mesos/state.ts'
import { frameworkStateOf, hasLiveMesosNodeWhere } from '../../../protocols/mesos/world.ts'
import { nodeInSentence, say } from '../../sentence.ts'
import { isBuiltByUser } from '../../story/finishedRun.ts'
import { textReading } from '../../story/outcome.ts'
import { explainLostMesosTask } from './faultEffects.ts'
import { explainWaitingMesosTask } from './scheduling.ts'
import { explainStuckMesosTasks, listStuckMesosTasks } from './stuckTasks.ts'
import {
  type FinishedMesosRun,
  findMesosTaskIn,
  fitsOnSomeMesosAgent,
  listMesosFrameworksOf,
  listMesosTaskHistories,
  type MesosTaskHistory,
  type MesosTasks,
  nameMesosTasks,
} from './tasks.ts'
import type { MesosValue } from './taskValues.ts'

interface ActionResult {
  readonly outcome: string
  readonly detail?: Sentence | undefined
  readonly isBad?: boolean
}

const nameTasksWithVerb = (tasks: MesosTasks, singular: string, plural: string) =>
  `${nameMesosTasks(tasks)} ${tasks.length > 1 ? plural : singular}`

function describeStartedTasks(run: FinishedMesosRun, tasks: MesosTasks): ActionResult {
  const first = tasks[0] as MesosTaskHistory
  const [loss] = explainLostMesosTask(run, first)
  if (loss) return { outcome: nameTasksWithVerb(tasks, 'is launched again', 'are launched again'), detail: loss.says }
  const hosts = formatTruncatedNameList(distinctItems(tasks.map(({ agent }) => agent ?? '')))
  const frameworks = listMesosFrameworksOf(tasks)
  const isManual = frameworkStateOf(run.end, first.framework).policy === 'manual'
  const chooser = frameworks.length > 1 ? 'the frameworks' : isManual ? 'you' : nodeInSentence(first.framework)
  const size = tasks.length > 1 ? 'the resources' : formatResourcesInWords(first)
  const [singular, plural] = tasks.every(({ hasFinished }) => hasFinished) ? ['ran', 'ran'] : ['runs', 'run']
  return {
    outcome: `${nameTasksWithVerb(tasks, singular, plural)} on ${hosts}`,
    detail: say`${chooser} accepted ${size} from the master’s offer`,
  }
}

/** Describes the tasks that are stuck or else those that wait. Returns undefined if all run or have finished. */
function describeWaitingTasks(run: FinishedMesosRun, tasks: MesosTasks): ActionResult | undefined {
  const candidates = new Set(tasks)
  const stuck = listStuckMesosTasks(run).filter((task) => candidates.has(task))
  if (stuck.length > 0)
    return {
      ...explainStuckMesosTasks(run, stuck),
      isBad: true,
    }
  const waiting = tasks.filter(({ execution }) => execution === undefined)
  const offeredToUser = waiting.filter(
    (task) =>
      task.state === 'waiting' &&
      frameworkStateOf(run.end, task.framework).policy === 'manual' &&
      fitsOnSomeMesosAgent(run.end, task) &&
      leadingMasterState(run.end).offers.some(({ framework }) => framework === task.framework),
  )
  if (offeredToUser[0])
    return {
      outcome: `${nameTasksWithVerb(offeredToUser, 'waits. Drag it', 'wait. Drag each task')} onto an offered agent`,
      detail: say`you are the scheduler of framework ${nodeInSentence(offeredToUser[0].framework)}`,
    }
  return (
    waiting[0] && {
      outcome: nameTasksWithVerb(waiting, 'waits', 'wait'),
      detail: explainWaitingMesosTask(run, waiting[0]),
    }
  )
}

/** Describes the tasks that have started after the step `since`, or else those that still wait. */
function describeTasks(run: FinishedMesosRun, tasks: MesosTasks, since: number): ActionResult | undefined {
  const started = tasks.filter(({ execution }) => execution !== undefined && execution.invokedStep > since)
  return started.length > 0 ? describeStartedTasks(run, started) : describeWaitingTasks(run, tasks)
}

function describeUnaffectedTasks({ end }: FinishedMesosRun, tasks: MesosTasks): ActionResult {
  if (!hasLiveMesosNodeWhere(end, 'agent', () => true))
    return { outcome: 'the cluster has no running agent', detail: undefined }
  const running = tasks.filter(({ hasFinished }) => !hasFinished)
  if (running.length === 0) return { outcome: 'the agents are idle', detail: ['no framework has a task to launch'] }
  const needsNoScheduler = !isMesosLeaderUp(end) || running.some(({ framework }) => !isNodeUp(end, framework))
  return {
    outcome: nameTasksWithVerb(running, 'keeps running', 'keep running'),
    detail: needsNoScheduler ? ['an agent needs neither the master nor the framework to run a task'] : undefined,
  }
}

/** Returns the words before the result, such as "After the crash of S1". Undefined for an action on a message. */
function nameEvent(run: FinishedMesosRun, action: MesosAction): string | undefined {
  switch (action.do) {
    case 'crash':
    case 'recover':
      return `After the ${action.do === 'crash' ? 'crash' : 'recovery'} of ${action.node === FIRST_MESOS_MASTER_NAME ? 'the ' : ''}${action.node}`
    case 'failMaster':
      return 'After the crash of the master'
    case 'removeAgent':
      return `After the removal of ${action.agent}`
    case 'removeFramework':
      return `After the removal of ${action.framework}`
    case 'allocate':
      return 'After the allocation round'
    case 'decline':
      return `After ${action.framework} declines the offer`
    case 'finish':
      return `After ${findMesosTaskIn(run, { framework: action.framework, name: action.task })?.label ?? action.task} finishes`
    default:
      return undefined
  }
}

function describeAction(run: FinishedMesosRun, action: MesosAction, since: number): ActionResult | undefined {
  const master = leadingMasterState(run.recording.frame(since - 1))
  const tasks = listMesosTaskHistories(run).filter(({ framework }) => !isFrameworkRemoved(master, framework))
  const tasksOf = (name: string) => tasks.filter(({ framework }) => framework === name)
  const withOpening = (opening: string, result: ActionResult) => ({
    ...result,
    outcome: `${opening}, ${result.outcome}`,
  })
  switch (action.do) {
    case 'addAgent': {
      const agent = `${action.agent.name} (${formatResourcesInWords(action.agent)})`
      const result = describeTasks(run, tasks, since)
      return result
        ? withOpening(`After agent ${agent} joins`, result)
        : { outcome: `The new agent ${agent} stays idle`, detail: ['no framework has a waiting task'] }
    }
    case 'addFramework':
      return (
        describeTasks(run, tasksOf(action.framework.name), since) ?? {
          outcome: `The new framework ${action.framework.name} uses no resources`,
          detail: ['it has no task to launch'],
        }
      )
    case 'submit': {
      const earlier = frameworkStateOf(run.recording.frame(since - 1), action.framework).tasks
      const added = tasksOf(action.framework).filter(({ name }) => !Object.hasOwn(earlier, name))
      return describeWaitingTasks(run, added) ?? describeTasks(run, added, since)
    }
    case 'accept':
      return describeTasks(run, tasksOf(action.framework), since)
    default: {
      const event = nameEvent(run, action)
      if (event === undefined) return undefined
      return withOpening(event, describeTasks(run, tasks, since) ?? describeUnaffectedTasks(run, tasks))
    }
  }
}

/** Makes the result of the last action the only value that answers a request, so that the conclusion states it. */
export function withResultOfLastMesosAction(run: FinishedMesosRun, values: MesosValue[]): MesosValue[] {
  const last = run.changes.at(-1)
  if (!isBuiltByUser(run) || last?.step.action === undefined) return values
  const others = values.map((value) => ({ ...value, request: undefined }))
  const result = describeAction(run, last.action, last.step.index)
  if (result === undefined) return others
  const { isBad = false, ...explanation } = result
  return [
    ...others,
    {
      id: `lastAction:${run.idOfAction(last.step.action)}`,
      label: 'Your last action',
      reading: textReading(result.outcome),
      request: last.step.action,
      isDetail: true,
      isBad,
      about: 'stuckWork',
      namesItsCause: true,
      explain: () => ({ kind: 'lastAction', ...explanation }),
    },
  ]
}
