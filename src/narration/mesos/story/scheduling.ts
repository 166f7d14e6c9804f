import type { Sentence } from '../../../engine/record/stepNote.ts'
import { distinctItems, findByKind, maxOverItems } from '../../../engine/text/collections.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { formatTruncatedList } from '../../../protocols/mapreduce/text/phrases.ts'
import { leadingMasterState } from '../../../protocols/mesos/leader.ts'
import { rankFrameworks } from '../../../protocols/mesos/master/allocation.ts'
import { activeAgents } from '../../../protocols/mesos/master/allocationState.ts'
import { formatTruncatedNameList } from '../../../protocols/mesos/messages.ts'
import {
  formatAmountInWords,
  formatResourceShare,
  formatResourcesInWords,
  nonzeroResourceKinds,
  RESOURCE_LABELS,
  type ResourceKind,
  type Resources,
  resourceAmount,
  resourcesFit,
  subtractResources,
  sumResources,
} from '../../../protocols/mesos/resources.ts'
import { frameworkStateOf, mesosNodesWithRole } from '../../../protocols/mesos/world.ts'
import { claimOf } from '../../causes/causeSentences.ts'
import { listCauses } from '../../causes/experimentEvidence.ts'
import { changedValueInSentence, nodeInSentence, say, wrongValueInSentence } from '../../sentence.ts'
import type { Conclusion } from '../../story/labStory.ts'
import { NEXT_OFFER_CRITERION_TEXTS } from '../phrases.ts'
import { diagnoseMesosQuota } from '../stuck.ts'
import {
  type FinishedMesosRun,
  fitsOnSomeMesosAgent,
  formatMesosSeconds,
  isMesosTaskRemote,
  listMesosTaskHistories,
  type MesosExperiment,
  type MesosTaskHistory,
  nameMesosTasks,
  summarizeMesosProgress,
} from './tasks.ts'

type Tasks = readonly MesosTaskHistory[]

export function concludeOversizedMesosTask({ end }: FinishedMesosRun, tasks: Tasks): Conclusion | undefined {
  const agents = listRemainingMesosAgents(end)
  const oversized = listOversizedMesosTasks(end, tasks)
  const [task] = oversized
  if (task === undefined) return undefined
  const alike = tasks.filter(
    (other) => other.state === 'waiting' && formatResourcesInWords(other) === formatResourcesInWords(task),
  )
  const largestOf = (kind: ResourceKind) => maxOverItems(agents, ([, { total }]) => resourceAmount(total, kind))
  const lacking = nonzeroResourceKinds(task).find((kind) => resourceAmount(task, kind) > largestOf(kind))
  const largest = lacking && agents.find(([, { total }]) => resourceAmount(total, lacking) === largestOf(lacking))
  const limit = largest
    ? say`the ${agents.length === 1 ? 'only agent' : `agent with the most ${RESOURCE_LABELS[lacking]} capacity`}, ${nodeInSentence(largest[0])}, has ${formatAmountInWords(lacking, largestOf(lacking))}`
    : 'no agent is that large'
  const others = oversized.length - alike.length
  const rest = others > 0 ? `. ${formatCount(others, 'other task is', 'other tasks are')} also too large` : ''
  const cause =
    agents.length > 0
      ? say`${alike.length > 1 ? 'each' : 'it'} needs ${formatResourcesInWords(task)} on one agent, and ${limit}${rest}`
      : 'the cluster has no agent left'
  return {
    kind: 'taskTooLarge',
    says: say`${wrongValueInSentence(`${nameMesosTasks(alike)} cannot run`)}, because ${cause}.`,
  }
}

export const listRemainingMesosAgents = (end: FinishedMesosRun['end']) =>
  mesosNodesWithRole(end, 'agent').filter(([name]) => end.status(name) !== 'stopped')

export function listOversizedMesosTasks(end: FinishedMesosRun['end'], tasks: Tasks): Tasks {
  const agents = listRemainingMesosAgents(end)
  return tasks.filter((task) => task.state === 'waiting' && !agents.some(([, { total }]) => resourcesFit(task, total)))
}

/** Returns the framework that started all the first tasks, because no other had registered before the first offer. */
export function findFrameworkFavoredByJoinOrder(run: FinishedMesosRun, tasks: Tasks): string | undefined {
  const { registration, allocator } = run.scenario.config
  const offer = findByKind(run.recording.milestones, 'offer')
  if (offer === undefined || registration === 'together' || allocator === 'priority') return undefined
  const { frameworks, agents } = leadingMasterState(run.recording.frame(offer.step))
  const [first, second] = Object.keys(frameworks)
  // A single agent goes to one framework in any order of registration.
  if (second !== undefined || Object.keys(agents).length < 2) return undefined
  if (frameworkStateOf(run.end, first as string).policy === 'manual') return undefined
  const firstEnd = tasks.reduce(
    (step, { execution }) => Math.min(step, execution?.returnedStep ?? step),
    run.recording.length,
  )
  const others = tasks.filter(({ framework }) => framework !== first)
  const frame = run.recording.frame(firstEnd)
  const early = tasks.filter(({ execution }) => execution && execution.invokedStep < firstEnd)
  const isAlone = early.length > 0 && early.every(({ framework }) => framework === first)
  return isAlone && others.length > 0 && !others.some((task) => fitsOnSomeMesosAgent(frame, task)) ? first : undefined
}

/** Explains how the cluster is divided when the run ends with waiting tasks. */
export function concludeWaitingMesosTasks(run: FinishedMesosRun, tasks: Tasks): Conclusion | undefined {
  const waiting = tasks.filter(({ execution }) => execution === undefined)
  if (waiting.length === 0 && !tasks.some(({ state }) => state === 'failed')) return undefined
  const { end, scenario } = run
  const outcome = changedValueInSentence(summarizeMesosProgress(run))
  const figure = keepShareDiagram(run)
  const conclude = (cause: Sentence) => ({ kind: 'tasksWait', says: say`${outcome}${cause}.`, ...figure })
  const failed = tasks.filter(({ state }) => state === 'failed')
  if (failed.length > 0)
    return conclude(say`. The framework gave up ${nameMesosTasks(failed)} instead of launching again`)
  const fitting = waiting.find((task) => fitsOnSomeMesosAgent(end, task))
  if (fitting !== undefined) {
    const quota = diagnoseMesosQuota(fitting.framework, fitting.name, end)
    return conclude(
      say`. ${quota?.says ?? `${nameMesosTasks([fitting])} would fit, but the run ends before its launch, and the master makes offers only every ${scenario.config.allocation_interval_s} s`}`,
    )
  }
  const favored = findFrameworkFavoredByJoinOrder(run, tasks)
  if (favored !== undefined) return conclude(say`, because ${explainJoinOrder(favored)}`)
  const { frameworks, allocator } = scenario.config
  if (frameworks.length < 2 || frameworks.some(({ tasksPerOffer }) => tasksPerOffer !== 1))
    return conclude(
      say`. No agent has ${formatResourcesInWords(waiting[0] as Resources)} free for ${nameMesosTasks(waiting.slice(0, 1))}, and Mesos never takes resources back from running tasks`,
    )
  const unfinished = new Set(tasks.flatMap(({ framework, state }) => (state === 'finished' ? [] : framework)))
  const ranked = rankFrameworks(leadingMasterState(end)).filter(({ framework }) => unfinished.has(framework))
  const shares = ranked.map(({ framework, dominant }) => `${framework} ${formatResourceShare(dominant)}`)
  const order = leadingMasterState(end).order.filter((name) => ranked.some(({ framework }) => framework === name))
  const first = allocator === 'priority' && order.length > 1 ? ` (${order.slice(0, 3).join(' before ')})` : ''
  const weights = frameworks.some(({ weight }) => weight !== 1) && allocator !== 'priority' ? ' per unit of weight' : ''
  const starved =
    allocator === 'priority' &&
    order.find((name, i) => i > 0 && !tasks.some(({ framework, execution }) => framework === name && execution))
  const passed = starved ? `, and ${starved} has started no task` : describePassedOffers(run, tasks)
  return conclude(
    say`, and no further task fits now. Each offer goes first to the framework with ${NEXT_OFFER_CRITERION_TEXTS[allocator]}${weights}${first}${passed}; the dominant shares are ${formatTruncatedNameList(shares.sort())}`,
  )
}

/** A DRF lesson with one agent has drawn the shares as bars. With more agents, the user wants to compare these bars. */
export function keepShareDiagram(run: FinishedMesosRun, frame = run.end): Pick<Conclusion, 'show'> {
  const { changes, original, scenario } = run
  const isComparable =
    original !== undefined &&
    listRemainingMesosAgents(original.end).length === 1 &&
    scenario.config.frameworks.every(({ tasksPerOffer }) => tasksPerOffer === 1) &&
    changes.every(({ action }) => action.do === 'addAgent')
  return isComparable && !isFragmented(frame) ? { show: { drf: true } } : {}
}

/** Whether a waiting task fits into the sum of the free resources, which the diagram draws, but on no single agent. */
function isFragmented(frame: FinishedMesosRun['end']): boolean {
  const agents = activeAgents(leadingMasterState(frame))
  const free = sumResources(agents.map(([, { total, allocated }]) => subtractResources(total, allocated)))
  return mesosNodesWithRole(frame, 'framework')
    .flatMap(([, { tasks }]) => Object.values(tasks))
    .some((task) => task.state === 'waiting' && resourcesFit(task, free) && !fitsOnSomeMesosAgent(frame, task))
}

/** Names the frameworks that declined an offer before the last launch, which can leave the shares unequal. */
function describePassedOffers({ facts }: FinishedMesosRun, tasks: Tasks): string {
  const lastLaunch = facts('tasksPlaced')?.at(-1)?.step
  const isTooSmall = (node: unknown, part: Resources) =>
    !tasks.some((task) => task.framework === node && resourcesFit(task, part))
  const decliners = (facts('declinedAsUnusable') ?? [])
    .filter(({ step }) => lastLaunch && step.index < lastLaunch.index && step.node !== lastLaunch.node)
    .filter(({ fact, step }) => fact.hasWaitingTasks && fact.parts.every((part) => isTooSmall(step.node, part)))
    .map(({ step }) => String(step.node))
  if (decliners.length === 0) return ' and moves on if it is declined'
  return `, but some offers were too small for ${formatTruncatedList(distinctItems(decliners).sort())}`
}

const explainJoinOrder = (framework: string): Sentence =>
  say`${nodeInSentence(framework)} registered first and was offered the whole cluster, and Mesos never takes resources back from running tasks`

/** Explains a run in which every task has started, by the placement or the wait that mattered most. */
export function concludeMesosSchedule(run: FinishedMesosRun, all: Tasks): Conclusion {
  const progress = summarizeMesosProgress(run)
  const conclude = (kind: string, cause: Sentence) => ({
    kind,
    says: say`${changedValueInSentence(progress)}. ${cause}.`,
  })
  const before = run.changes.length > 0 ? run.original?.end : undefined
  const isNew = ({ framework, name }: MesosTaskHistory) => before && !frameworkStateOf(before, framework)?.tasks[name]
  const added = all.filter(isNew)
  const tasks = added.length > 0 ? added : all
  const experiment = listCauses(run)[0] ?? run.experiments[0]
  const resized = added.length === 0 && experiment && explainAgentChange(run, experiment, all)
  if (resized) return { ...conclude('agentsChanged', resized), claims: [claimOf(experiment)] }
  const remote = tasks.find(isMesosTaskRemote)
  if (remote !== undefined) return { kind: 'remoteTask', says: say`${explainRemoteTask(run, remote)}. ${progress}.` }
  const patient = run.facts('declinedForLocality')?.[0]
  if (patient !== undefined && added.length === 0)
    return conclude(
      'waitedForLocality',
      say`Every task ran beside its input, because ${nodeInSentence(patient.step.node as string)} declined other agents until ${patient.fact.prefers.slice(0, 3).join(' or ')} was offered with enough resources (delay scheduling)`,
    )
  const favored = findFrameworkFavoredByJoinOrder(run, tasks)
  if (favored !== undefined)
    return conclude('registeredFirst', say`The other frameworks had to wait, because ${explainJoinOrder(favored)}`)
  const latest = tasks.reduce((a, b) => ((a.execution?.invokedStep ?? 0) > (b.execution?.invokedStep ?? 0) ? a : b))
  const start = formatMesosSeconds(latest.execution?.operation.invoked_us ?? 0)
  const subject = `${nameMesosTasks([latest])} started after ${start}`
  const isWaitingAt = (step: number) =>
    frameworkStateOf(run.recording.frame(step), latest.framework)?.tasks[latest.name]?.state === 'waiting'
  const firstEnd = run.recording.milestones.find(({ kind, step }) => kind === 'finishTask' && isWaitingAt(step))
  if (firstEnd !== undefined && !fitsOnSomeMesosAgent(run.recording.frame(firstEnd.step), latest))
    return conclude(
      'waitedForResources',
      say`${subject}, because no agent had ${formatResourcesInWords(latest)} free until other tasks finished`,
    )
  if (added.length > 0)
    return conclude(
      'hadResources',
      say`The new work could start, because ${nodeInSentence(latest.agent as string)} had enough resources, and the master offers them to any framework that wants them`,
    )
  const startOf = ({ execution }: MesosTaskHistory) => formatMesosSeconds(execution?.operation.invoked_us ?? 0)
  const oldTasks = run.original && run.changes.length === 0 ? listMesosTaskHistories(run.original) : []
  for (const old of oldTasks.toSorted((a, b) => (b.execution?.invokedStep ?? 0) - (a.execution?.invokedStep ?? 0))) {
    const now = tasks.find(({ framework, name }) => framework === old.framework && name === old.name)
    if (now && old.execution && startOf(now) !== startOf(old) && now.agent !== old.agent)
      return conclude(
        'hadResources',
        say`${nameMesosTasks([now])} got an offer of ${nodeInSentence(now.agent as string)} after ${startOf(now)}, whereas it had waited ${startOf(old)} for ${old.agent ?? ''} before`,
      )
  }
  const { scheduler, allocation_interval_s } = run.scenario.config
  const isManual = run.changes.some(({ action }) => action.do === 'accept')
  const turn =
    scheduler === 'mesos' ? `an offer, which the master makes every ${allocation_interval_s} s` : 'the scheduler'
  return conclude(
    'hadResources',
    say`${isManual ? 'Your placement left' : 'The agents had'} enough resources, so ${nodeInSentence(latest.framework)} had to wait only for ${turn}`,
  )
}

function explainAgentChange(
  { end }: FinishedMesosRun,
  { change, matters }: MesosExperiment,
  tasks: Tasks,
): Sentence | undefined {
  const { action, step } = change
  if (action?.do === 'removeAgent' && !matters)
    return say`Removing agent ${nodeInSentence(action.agent)} lost no task, because no task was running there`
  if (action?.do !== 'addAgent') return undefined
  const name = step?.node as string
  const hosted = tasks.filter(({ agent }) => agent === name)
  if (matters && hosted.length === 0) return undefined
  const others = listRemainingMesosAgents(end).filter(([other]) => other !== name)
  if (hosted.length > 0 && hosted.every((task) => others.every(([, { total }]) => !resourcesFit(task, total))))
    return say`Agent ${nodeInSentence(name)} joined only after ${formatMesosSeconds(step?.time_us ?? 0)}, and ${nameMesosTasks(hosted)} had to run there, because the other agents are too small`
  return hosted.length > 0
    ? say`The master offered the new agent ${nodeInSentence(name)} after it had registered, so ${nameMesosTasks(hosted)} ran there`
    : say`The new agent ${nodeInSentence(name)} stayed idle, because the frameworks placed all tasks on other agents, and Mesos never moves a task`
}

function explainRemoteTask({ end }: FinishedMesosRun, task: MesosTaskHistory): Sentence {
  const { policy, wait_us } = frameworkStateOf(end, task.framework)
  const patience = policy === 'delay' && wait_us > 0 ? `waits only ${formatMesosSeconds(wait_us)}` : 'does not wait'
  const holders = task.prefers.slice(0, 3).join(' or ')
  const cause =
    policy === 'manual'
      ? `its input is on ${holders}`
      : `${task.framework} ${patience} for an offer of ${holders}, where the input is stored`
  return say`${changedValueInSentence(`${nameMesosTasks([task])} ran without data locality`)} on ${nodeInSentence(task.agent as string)}, because ${cause}`
}
