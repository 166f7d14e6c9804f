import { group, max, mean, sort } from 'd3-array'
import { distinctItems, findByKind } from '../../../engine/text/collections.ts'
import { formatOrdinal, LIST_WITHOUT_SERIAL_COMMA } from '../../../engine/text/plural.ts'
import { isMesosLeaderUp, leadingMasterState, mesosLeaderOf } from '../../../protocols/mesos/leader.ts'
import { formatTruncatedNameList } from '../../../protocols/mesos/messages.ts'
import {
  formatResourceShare,
  nonzeroResourceKinds,
  resourceAmount,
  sumResources,
} from '../../../protocols/mesos/resources.ts'
import { say } from '../../sentence.ts'
import type { ValueExplanation } from '../../story/labStory.ts'
import { countReading, formatOutcomeTime, formatReading, textReading } from '../../story/outcome.ts'
import { eventAt } from '../../story/storyParts.ts'
import { measureStuckMesosTasks, measureUnreportedMesosTasks } from './failureValues.ts'
import { compareMesosTaskStart, explainLostMesosTask } from './faultEffects.ts'
import { explainMesosAllocation, explainMesosTaskStart, explainRemoteMesosTask } from './scheduling.ts'
import {
  type FinishedMesosRun,
  findMesosTaskIn,
  idOfMesosTask,
  isMesosTaskRemote,
  listMesosFrameworksOf,
  listMesosTaskHistories,
  listRemainingMesosAgents,
  type MesosTaskHistory,
  type MesosTasks,
  nameMesosTasks,
} from './tasks.ts'
import { type MesosValue, measureMesosFinishTime, measureStartedMesosTasks } from './taskValues.ts'
import { chooseMesosOutcomeView } from './views.ts'

/** In a larger run, a single task is not worth a conclusion. */
const MAX_EXPLAINED_TASKS = 50

export function listMesosOutcomeValues(run: FinishedMesosRun, invariants: readonly MesosValue[]): MesosValue[] {
  const tasks = listMesosTaskHistories(run)
  const requests = listRequests(run)
  const requestOfTask = new Map(requests.flatMap(({ index, added }) => added.map((task) => [task, index])))
  const describe = (id: string, label: string, some: MesosTasks) => ({
    id,
    label,
    isDetail: some !== tasks,
    request: max(some, (task) => requestOfTask.get(task)),
  })
  const finish = (id: string, label: string, some: MesosTasks, subject?: string): MesosValue => ({
    ...describe(id, label, some),
    ...measureMesosFinishTime(run, some, subject),
  })
  const started = (id: string, label: string, some: MesosTasks, subject: string): MesosValue => ({
    ...describe(id, label, some),
    ...measureStartedMesosTasks(run, some, subject),
  })
  const frameworks = sort(
    group(tasks, ({ framework }) => framework),
    ([, own]) => mean(own, ({ execution }) => (execution ? 1 : 0)),
  )
  const startedByFramework = frameworks.map(([name, own]) =>
    started(`started:${name}`, `Tasks started by ${name}`, own, `${name} starts`),
  )
  const allStarted = started('started', 'Tasks started', tasks, 'The agents start')
  const jobs = [...group(tasks, ({ framework, job }) => (job === null ? framework : `${framework}’s ${job}`))]
  const failures = [...invariants, measureStuckMesosTasks(run), measureUnreportedMesosTasks(run)]
  const dead = Object.entries(leadingMasterState(run.end).agents).flatMap(([name, { state }]) =>
    state === 'lost' ? name : [],
  )
  const allFinished = tasks.length > 0 && tasks.every(({ hasFinished }) => hasFinished)
  const values: MesosValue[] = [
    ...failures.filter(({ isBad }) => isBad),
    ...requests.map(({ index, added }, i) => {
      const isByUser = run.changes.some(({ step }) => step.action === index)
      const subject = `${added[0]?.framework}’s ${added.length > 1 ? 'last ' : ''}new task`
      return finish(
        `submitted:${run.idOfAction(index)}`,
        `Finish time of ${requests.length > 1 ? `the ${formatOrdinal(i + 1)} submission` : 'the submitted tasks'}`,
        added,
        isByUser ? subject : undefined,
      )
    }),
    finish('finishTime', 'Finish time', tasks, 'The last task'),
    // If tasks are left waiting, the framework that has come least far is the most telling.
    ...(tasks.every(({ execution }) => execution)
      ? [allStarted, ...startedByFramework]
      : [...startedByFramework, allStarted]),
    measureRelaunches(run, tasks),
    ...measureLocality(run, tasks),
    ...tasks.map((task) => {
      const name = nameMesosTasks([task])
      return finish(
        `task:${idOfMesosTask(task)}`,
        `Finish time of ${name}`,
        [task],
        tasks.length > MAX_EXPLAINED_TASKS ? undefined : name,
      )
    }),
    ...jobs.flatMap(([name, own]) =>
      own.length > 1 ? finish(`job:${name}`, `Finish time of ${name}`, own, `The last task of ${name}`) : [],
    ),
    ...failures.filter(({ isBad }) => !isBad),
    measureLeader(run),
    ...measurePeak(run, tasks).map((value) => ({ ...value, isDetail: true, request: allStarted.request })),
    {
      id: 'deadAgents',
      label: 'Agents marked dead',
      reading: countReading(dead.length),
      isDetail: true,
      ...(dead.length > 0 && {
        explain: () => ({
          kind: 'deadAgents',
          outcome: `${allFinished ? 'All tasks have finished, and the' : 'The'} master has marked ${formatTruncatedNameList(dead)} dead`,
        }),
      }),
    },
  ]
  return values.map((value) => withView(run, value))
}

/** Adds the figure's view, and highlights the nodes that the conclusion names. */
function withView(run: FinishedMesosRun, value: MesosValue): MesosValue {
  const explain: MesosValue['explain'] = (causes) => {
    const explanation = value.explain?.(causes) as ValueExplanation
    const parts = [
      ...causes.flatMap(({ change }) => change.name),
      ...(explanation.mechanisms?.[0]?.says ?? (causes.length > 0 ? [] : (explanation.detail ?? []))),
    ]
    const nodes = distinctItems(parts.flatMap((part) => (typeof part === 'object' && 'node' in part ? part.node : [])))
    return {
      ...explanation,
      subjects: { nodes },
      ...chooseMesosOutcomeView(run, value.isBad === true, explanation.kind === 'finishTime'),
    }
  }
  return value.explain ? { ...value, explain } : value
}

/** Lists the actions that have added tasks. */
function listRequests(run: FinishedMesosRun): { readonly index: number; readonly added: MesosTasks }[] {
  return run.recording.steps.flatMap((step) => {
    const { action: index = -1, node } = step
    const verb = run.scenario.actions[index]?.do
    if (verb !== 'submit' && verb !== 'addFramework') return []
    const [before, after] = [step.before, step.after].map((state) => (state?.role === 'framework' ? state.tasks : {}))
    const names = Object.keys(after ?? {}).filter((name) => verb === 'addFramework' || !before?.[name])
    const added = names.flatMap((name) => findMesosTaskIn(run, { framework: String(node), name }) ?? [])
    return added.length > 0 ? { index, added } : []
  })
}

function measureRelaunches(run: FinishedMesosRun, tasks: MesosTasks): MesosValue {
  const retried = tasks.filter(({ attempt }) => attempt > 1)
  const [first] = retried
  return {
    id: 'relaunched',
    label: 'Tasks launched again',
    reading: countReading(retried.length),
    evidence: listMesosFrameworksOf(retried),
    explain: (causes) => ({
      kind: 'relaunched',
      outcome: `${first ? nameMesosTasks(retried) : 'No task'} ${retried.length > 1 ? 'are' : 'is'} launched again`,
      mechanisms: first && explainLostMesosTask(run, first, causes[0]),
    }),
  }
}

function measureLocality(run: FinishedMesosRun, tasks: MesosTasks): MesosValue[] {
  if (tasks.every(({ prefers }) => prefers.length === 0)) return []
  const remote = tasks.filter(isMesosTaskRemote)
  const hosts = distinctItems(remote.map(({ agent }) => agent ?? ''))
  const explain: MesosValue['explain'] = (causes) => {
    const [task] = remote
    if (task === undefined) return { kind: 'allLocal', outcome: 'No task runs without data locality' }
    const subject = `${nameMesosTasks(remote)} ${remote.length > 1 ? 'run' : `runs on ${hosts[0]}`}`
    const mechanisms = [
      ...explainLostMesosTask(run, task),
      ...causes.flatMap((cause) => compareMesosTaskStart(task, cause)),
    ]
    const detail = explainRemoteMesosTask(run, task)
    return { kind: 'remoteTask', outcome: `${subject} without data locality`, mechanisms, detail }
  }
  return [
    {
      id: 'remote',
      label: 'Tasks without data locality',
      reading: countReading(remote.length),
      evidence: hosts,
      explain,
    },
  ]
}

/** Measures how the frameworks share the cluster before the first task ends and frees its resources. */
function measurePeak(run: FinishedMesosRun, tasks: MesosTasks): MesosValue[] {
  const firstEnd = findByKind(run.recording.milestones, 'finishTask')?.step
  const peak = firstEnd === undefined ? run.recording.length : firstEnd - 1
  const when = firstEnd === undefined ? '' : ' before the first task ends'
  const isLate = ({ execution }: MesosTaskHistory) => (execution?.invokedStep ?? Infinity) > peak
  const late = tasks.filter(isLate)
  // The master's records would also change the shares when it loses contact with an idle agent.
  const capacity = sumResources(listRemainingMesosAgents(run.recording.frame(peak)).map(([, { total }]) => total))
  const shares = sort(
    group(tasks, ({ framework }) => framework),
    ([name]) => name,
  ).map(([name, own]) => {
    const used = sumResources(own.filter((task) => !isLate(task)))
    const share = max(
      nonzeroResourceKinds(capacity),
      (kind) => resourceAmount(used, kind) / resourceAmount(capacity, kind),
    )
    return { name, share: formatResourceShare(share ?? 0) }
  })
  const reading = countReading(tasks.length - late.length, tasks.length)
  const listed = shares.map(({ name, share }) => `${share} for ${name}`)
  const explainShares = (): ValueExplanation => ({
    kind: 'shares',
    outcome: `The dominant shares${when} are ${shares.length > 3 ? formatTruncatedNameList(listed) : LIST_WITHOUT_SERIAL_COMMA.format(listed)}`,
    detail: late.length > 0 ? explainMesosAllocation(run) : undefined,
  })
  return [
    {
      id: 'startedAtOnce',
      label: 'Tasks started before the first task ends',
      reading,
      explain: (causes) => ({
        kind: 'startedAtOnce',
        outcome: `The agents start ${formatReading(reading)} tasks${when}`,
        mechanisms: causes.flatMap((cause) => late.slice(0, 1).flatMap((task) => compareMesosTaskStart(task, cause))),
        detail: late[0] && explainMesosTaskStart(run, late[0]),
      }),
    },
    ...shares.map(({ name, share }) => ({
      id: `shares:${name}`,
      label: `Dominant share of ${name}`,
      reading: textReading(share),
      explain: explainShares,
    })),
  ]
}

function measureLeader({ end, recording }: FinishedMesosRun): MesosValue {
  const leader = isMesosLeaderUp(end) ? mesosLeaderOf(end) : undefined
  const value = { id: 'leader', label: 'Leading master', reading: textReading(leader ?? 'None'), isDetail: true }
  const election = recording.step(recording.milestones.findLast(({ kind }) => kind === 'becomeLeader')?.step ?? -1)
  if (leader === undefined)
    return { ...value, explain: () => ({ kind: 'noLeader', outcome: 'The cluster has no leader and makes no offers' }) }
  if (election?.node !== leader) return value
  const mechanisms = eventAt(election.index, say`this standby took over at ${formatOutcomeTime(election.time_us)}`)
  return {
    ...value,
    settledStep: election.index,
    explain: () => ({ kind: 'newLeader', outcome: `The new leader is ${leader}`, mechanisms }),
  }
}
