import { isNodeCrashed, isNodeUp } from '../../../engine/kernel/world.ts'
import { type Sentence, sentenceToText } from '../../../engine/record/stepNote.ts'
import { distinctItems, filterByKind, withoutItems } from '../../../engine/text/collections.ts'
import {
  isMesosLeaderUp,
  isPartitionedFromMesosLeader,
  leadingMasterState,
  mesosLeaderOf,
} from '../../../protocols/mesos/leader.ts'
import { AGENT_REREGISTRATION_TIMEOUT_us, MAX_MISSED_AGENT_REPORTS } from '../../../protocols/mesos/master/agents.ts'
import type { MesosMessageOf } from '../../../protocols/mesos/messages.ts'
import { resourcesFit } from '../../../protocols/mesos/resources.ts'
import { isTaskActive } from '../../../protocols/mesos/state.ts'
import { claimOf } from '../../causes/causeSentences.ts'
import { listAffectedSteps, listCauses } from '../../causes/experimentEvidence.ts'
import { nodesInSentence } from '../../nodesInSentence.ts'
import { nodeInSentence, say, wrongValueInSentence } from '../../sentence.ts'
import type { Conclusion, RunChange } from '../../story/labStory.ts'
import { diagnoseStuckMesosTasks } from '../stuck.ts'
import { listRemainingMesosAgents } from './scheduling.ts'
import {
  claimMesosCauses,
  type FinishedMesosRun,
  fitsOnSomeMesosAgent,
  formatMesosSeconds,
  type MesosExperiment,
  type MesosTaskHistory,
  nameMesosTasks,
  summarizeMesosProgress,
} from './tasks.ts'

type Tasks = readonly MesosTaskHistory[]

const describeLoss = (tasks: Tasks) =>
  wrongValueInSentence(`${nameMesosTasks(tasks)} ${tasks.length === 1 ? 'was' : 'were'} lost`)

export function concludeKilledMesosTasks(run: FinishedMesosRun, tasks: Tasks): Conclusion | undefined {
  const { frameworks } = leadingMasterState(run.end).registry
  const name = tasks.find(
    ({ framework, hasFinished }) => !hasFinished && (frameworks[framework] ?? 'active') !== 'active',
  )?.framework
  if (name === undefined) return undefined
  const killed = tasks.filter(({ framework, hasFinished }) => framework === name && !hasFinished)
  return {
    kind: 'frameworkRemoved',
    says: say`${wrongValueInSentence(`${nameMesosTasks(killed)} did not finish`)}, because the master removed framework ${nodeInSentence(name)}. Mesos kills the tasks of a removed framework and offers their resources to the other frameworks.`,
    claims: claimMesosCauses(run, ({ action }) => action?.do === 'removeFramework' && action.framework === name),
  }
}

/** Nodes that are all down, or all separated from the master, with the tasks that need them. */
interface Obstacle {
  readonly nodes: readonly string[]
  readonly isDown: boolean
  readonly subject: Sentence
  readonly tasks: Tasks
}

/** Lists the obstacles at the end of a run, starting with the one that keeps the most tasks from running. */
function listObstacles({ end }: FinishedMesosRun, tasks: Tasks): Obstacle[] {
  const open = tasks.filter((task) => task.state === 'waiting' || isTaskActive(task))
  const isRunning = (task: MesosTaskHistory) => task.execution && !task.hasFinished && isNodeUp(end, task.agent ?? '')
  const blocked = open.filter((task) => !isRunning(task))
  const agents = listRemainingMesosAgents(end)
  const leader = mesosLeaderOf(end)
  const obstacles = [true, false].flatMap((isDown): Obstacle[] => {
    const isAbsent = (node: string) => isNodeCrashed(end, node) || isPartitionedFromMesosLeader(end, node)
    const matches = (node: string) => isAbsent(node) && isNodeCrashed(end, node) === isDown
    const hostsOf = (task: MesosTaskHistory) =>
      task.state === 'waiting'
        ? agents.flatMap(([name, { total }]) => (resourcesFit(task, total) ? name : []))
        : [task.agent ?? '']
    const stranded = blocked.filter((task) => hostsOf(task).every(isAbsent) && hostsOf(task).some(matches))
    const hosts = distinctItems(stranded.flatMap(hostsOf)).filter(matches)
    const noun = hosts.length > 1 ? 'agents' : 'agent'
    const only =
      hosts.length === agents.length ||
      stranded.every((task) => task.state === 'waiting' && hostsOf(task).every(matches))
    const subject = only
      ? say`${nodesInSentence(hosts)}, the only ${noun}${hosts.length < agents.length ? ' with enough resources' : ''},`
      : say`${noun} ${nodesInSentence(hosts)}`
    const orphaned = blocked.filter(({ framework }) => matches(framework))
    const frameworks = distinctItems(orphaned.map(({ framework }) => framework))
    return [
      { nodes: hosts, isDown, subject, tasks: stranded },
      { nodes: frameworks, isDown, subject: nodesInSentence(frameworks), tasks: orphaned },
    ]
  })
  const subject = say`the leading ${nodeInSentence(leader)}`
  const countUnfinished = (obstacle: Obstacle) => obstacle.tasks.filter(({ hasFinished }) => !hasFinished).length
  return [...(isMesosLeaderUp(end) ? [] : [{ nodes: [leader], isDown: true, subject, tasks: blocked }]), ...obstacles]
    .filter(({ tasks }) => tasks.length > 0)
    .sort((a, b) => countUnfinished(b) - countUnfinished(a))
}

function describeObstacle(run: FinishedMesosRun, { nodes, isDown, subject, tasks }: Obstacle, earlier?: Obstacle) {
  const unfinished = tasks.filter(({ hasFinished }) => !hasFinished)
  const cause = isDown
    ? say`${subject} ${nodes.length > 1 ? 'are' : 'is'} down`
    : say`the partition separates ${subject} from the master`
  if (tasks.length === earlier?.tasks.length && withoutItems(tasks, earlier.tasks).length === 0)
    return say`Also, ${cause}`
  const also = earlier ? 'also ' : ''
  if (unfinished.length === 0)
    return say`${wrongValueInSentence(`The end of ${nameMesosTasks(tasks)} is ${also}not reported`)}, because ${cause}`
  const losses = listLosses(run).filter(({ agent }) => nodes.includes(agent))
  const lost = unfinished.filter((task) => losses.some((loss) => isLossOf(task, loss)))
  const names = lost.length < unfinished.length ? nameMesosTasks(lost) : lost.length > 1 ? 'they' : 'the task'
  const loss = lost.length > 0 && !earlier ? `, and ${names} ${lost.length > 1 ? 'were' : 'was'} lost there` : ''
  return say`${wrongValueInSentence(`${nameMesosTasks(unfinished)} ${also}cannot run`)}, because ${cause}${loss}`
}

/** Explains work that cannot go on until a node recovers, the network heals or the user acts. */
export function concludeStuckMesosTasks(run: FinishedMesosRun, tasks: Tasks): Conclusion | undefined {
  const diagnoses = diagnoseStuckMesosTasks(run.end)
  const isNamed = ({ step }: RunChange, obstacle: Obstacle | undefined) =>
    obstacle?.isDown
      ? step?.kind === 'crash' && obstacle.nodes.includes(String(step.node))
      : obstacle && step?.kind === 'partition'
  // The tasks may be stuck without the fault too, for example behind an offer that the user has not answered.
  const isRuledOut = (obstacle: Obstacle) =>
    run.experiments.some(({ change }) => isNamed(change, obstacle)) &&
    !listCauses(run).some(({ change }) => isNamed(change, obstacle))
  const [first, second] = diagnoses.length > 0 ? listObstacles(run, tasks).filter((one) => !isRuledOut(one)) : []
  if (first !== undefined) {
    const lesson = first.tasks.every(({ hasFinished }) => hasFinished)
      ? 'A running task needs only its agent, so the work itself was done'
      : 'To launch a task, the framework, the master and an agent must all exchange messages'
    return {
      kind: 'stuck',
      says: say`${describeObstacle(run, first)}. ${second ? describeObstacle(run, second, first) : lesson}.`,
      claims: claimMesosCauses(run, (change) => isNamed(change, first) || isNamed(change, second)),
    }
  }
  const stuck = diagnoses.find(({ claim, remedy }) => !claim || remedy?.actions[0]?.do === 'crash')
  if (stuck === undefined) return undefined
  const [outcome = '', cause = ''] = sentenceToText(stuck.says).split(/(?=, (?:because|so|which) )/)
  const isOfferOpen = ['accept', 'decline'].includes(stuck.remedy?.actions[0]?.do ?? '')
  // An open offer is not the cause if no waiting task would fit anyway.
  if (isOfferOpen && !tasks.some((task) => task.state === 'waiting' && fitsOnSomeMesosAgent(run.end, task)))
    return undefined
  const rest = ', so tasks are waiting. The offered resources stay locked for all other frameworks until it answers'
  return { kind: 'stuck', says: say`${wrongValueInSentence(outcome)}${cause}${isOfferOpen ? rest : ''}.` }
}

/** Lists the status updates that tell a framework about a lost task. */
const listLosses = ({ recording }: FinishedMesosRun) =>
  filterByKind(recording.milestones, 'loseTask').map(({ step }) => ({
    step,
    ...(recording.step(step)?.input as MesosMessageOf<'statusUpdate'>),
  }))

const isLossOf = ({ framework, name }: MesosTaskHistory, { update }: MesosMessageOf<'statusUpdate'>) =>
  update.framework === framework && update.task === name

/** Explains tasks that were lost with an agent: how the master noticed, and where they ran again. */
export function concludeLostMesosTasks(run: FinishedMesosRun, tasks: Tasks): Conclusion | undefined {
  const { end } = run
  const unnoticed = tasks.filter(
    (task) => isTaskActive(task) && !task.hasFinished && isNodeCrashed(end, task.agent ?? ''),
  )
  const down = unnoticed[0]?.agent
  const wait =
    leadingMasterState(end).agents[down ?? '']?.state === 'recovering'
      ? `a new leader waits ${formatMesosSeconds(AGENT_REREGISTRATION_TIMEOUT_us)} for an agent to register again`
      : `it marks an agent dead only after ${MAX_MISSED_AGENT_REPORTS} missed reports`
  if (down && leadingMasterState(end).agents[down]?.state !== 'lost')
    return {
      kind: 'lossUnnoticed',
      says: say`${describeLoss(unnoticed.filter(({ agent }) => agent === down))}, because agent ${nodeInSentence(down)} crashed. The run ends before the master notices, because ${wait}.`,
      claims: claimMesosCauses(run, ({ step }) => step?.kind === 'crash' && step.node === down),
    }
  const losses = listLosses(run)
  const findLossBy = (experiment: MesosExperiment) =>
    listAffectedSteps(run, experiment).findLast(({ index }) => losses.some(({ step }) => step === index))
  const causes = listCauses(run).filter(findLossBy)
  // A loss that the lesson has planned does not explain what the user's change has done.
  if (listCauses(run)[0]?.change.isByUser && !causes[0]?.change.isByUser) return undefined
  const lastStep = causes[0] && findLossBy(causes[0])?.index
  const last = losses.find(({ step }) => step === lastStep) ?? losses.at(-1)
  if (last === undefined) return undefined
  const lost = tasks.filter((task) => losses.some((loss) => loss.agent === last.agent && isLossOf(task, loss)))
  const hosts = distinctItems(lost.map(({ agent }) => agent as string)).sort()
  const where = hosts.length > 2 ? `${hosts.length} agents` : nodesInSentence(hosts)
  const waiting = lost.filter(({ execution }) => execution === undefined)
  const retry = waiting.length === 0 ? say`then ran on ${where}` : 'must run again'
  const others = withoutItems(tasks, lost).filter(({ attempt }) => attempt > 1)
  const also =
    others.length > 0
      ? `, and ${others.length > 2 ? `${others.length} other tasks` : nameMesosTasks(others)} also needed a second launch`
      : ''
  const progress = summarizeMesosProgress(run).replace(/^The /, 'the ')
  const { isBeforeLaunch, detection } = explainLoss(run, last.agent, last.step)
  const place = isBeforeLaunch ? 'before the launch' : say`on ${nodeInSentence(last.agent)}`
  const isNamed = ({ change: { step, action } }: MesosExperiment) =>
    step?.kind === 'crash'
      ? step.node === last.agent && detection.includes('crash')
      : (action?.do === 'removeAgent' && action.agent === last.agent) ||
        (step?.kind === 'partition' && detection.includes('partition'))
  return {
    kind: 'tasksLost',
    claims: causes.filter(isNamed).map((cause) => claimOf(cause, findLossBy(cause))),
    says: say`${describeLoss(lost)} ${place} and ${retry}${also}. ${detection}${waiting.length > 0 ? '' : `, and ${progress}`}.`,
  }
}

/** Reads the reason from the step in which the master sent the status update that arrives in `step`. */
function explainLoss(run: FinishedMesosRun, agent: string, step: number) {
  const { recording } = run
  const sent = recording.step(recording.message(recording.step(step)?.messageId ?? -1)?.sentStep ?? -1)
  const kinds = sent?.facts.map(({ kind }) => kind) ?? []
  const beforeLaunch = kinds.includes('tasksFoundMissing')
    ? `The master had never launched the work, and noticed that only when it compared its records with those of ${sent?.from}`
    : kinds.some((kind) => kind === 'lateAcceptRejected' || kind === 'launchesRefused') &&
      `The master rejected the launch, because the offer that ${sent?.from} accepted was no longer valid`
  const { state } = leadingMasterState(recording.frame(step)).agents[agent] ?? {}
  const hasCrashed = recording.steps.slice(0, step).some(({ kind, node }) => kind === 'crash' && node === agent)
  return beforeLaunch && state === 'active' && !hasCrashed
    ? { isBeforeLaunch: true, detection: beforeLaunch }
    : { isBeforeLaunch: false, detection: explainDetection(run, agent, step) }
}

function explainDetection({ recording }: FinishedMesosRun, agent: string, step: number): string {
  const frame = recording.frame(step)
  const { agents, report_us } = leadingMasterState(frame)
  const { state, silent = 0 } = agents[agent] ?? {}
  const crash = recording.steps.findLast(({ kind, node, index }) => kind === 'crash' && node === agent && index < step)
  if (state === 'removed') return `The master reported the loss as soon as it removed ${agent}`
  if (state !== 'lost')
    return crash
      ? `The master noticed the crash only after ${agent} had restarted`
      : `The master found the work missing on ${agent}`
  if (silent * report_us > AGENT_REREGISTRATION_TIMEOUT_us)
    return `The new leader waited ${formatMesosSeconds(AGENT_REREGISTRATION_TIMEOUT_us)} for ${agent} to register again`
  const reports = `${MAX_MISSED_AGENT_REPORTS} missed reports`
  const marked = recording.milestones.findLast((found) => found.kind === 'markDead' && found.step < step)
  if (crash && marked && isNodeCrashed(frame, agent) && !isPartitionedFromMesosLeader(frame, agent))
    return `The master needed ${formatMesosSeconds(recording.frame(marked.step).now_us - crash.time_us)} (${reports}) to notice the crash`
  return `The master marked ${agent} dead after ${reports}${isPartitionedFromMesosLeader(frame, agent) ? ' during the partition' : ''}`
}
