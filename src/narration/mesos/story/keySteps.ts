import { greatest } from 'd3-array'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import type { RecordedMilestone } from '../../../engine/record/recording.ts'
import type { Step } from '../../../engine/record/step.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import { filterByKind } from '../../../engine/text/collections.ts'
import { ALLOCATION_MODULES } from '../../../protocols/mesos/allocator/modules.ts'
import type { MesosFact } from '../../../protocols/mesos/facts.ts'
import { leadingMasterState, mesosLeaderOf } from '../../../protocols/mesos/leader.ts'
import { rankFrameworks } from '../../../protocols/mesos/master/allocation.ts'
import { totalClusterResources } from '../../../protocols/mesos/master/allocationState.ts'
import { formatTruncatedNameList, type MesosMessage } from '../../../protocols/mesos/messages.ts'
import { mesosProtocol } from '../../../protocols/mesos/protocol.ts'
import { formatResourceShare, formatResourcesInWords, RESOURCE_LABELS } from '../../../protocols/mesos/resources.ts'
import { frameworkStateOf } from '../../../protocols/mesos/world.ts'
import { changedValueInSentence, nodeInSentence, say } from '../../sentence.ts'
import { narrateStep, narrateStepWithoutSends } from '../../stepSentence.ts'
import type { StoryStep } from '../../story/labStory.ts'
import { createStartStep } from '../../story/storyParts.ts'
import { NEXT_OFFER_CRITERION_TEXTS } from '../phrases.ts'
import { describeMesosRepair } from './messageRepairs.ts'
import type { FinishedMesosRun } from './tasks.ts'
import { keepShareDiagram } from './views.ts'

const MAX_KEY_STEPS = 6

/** The milestones that can become key steps, most important first, with a label and the reason that the step omits. */
const STORY_MILESTONES: readonly (readonly [kind: string, label: string, reason?: string])[] = [
  ['markDead', 'Marked dead'],
  ['loseTask', 'Task lost'],
  ['becomeLeader', 'New leader'],
  ['disconnect', 'Disconnected'],
  ['remove', 'Removed'],
  ['awaitUser', 'Your turn'],
  ['conflict', 'Conflict'],
  ['accept', 'Launch', ', because in Mesos the framework chooses the agents for its tasks'],
  ['decline', 'Decline', ', so it declines the offer'],
  ['finishTask', 'Task ends', ', so these resources can be offered again'],
]

export function chooseMesosKeySteps(run: FinishedMesosRun): StoryStep[] {
  const { recording, changes } = run
  const { milestones } = recording
  const from = changes[0]?.step.index ?? 0
  const findAfter = (kind: string, after: number) =>
    milestones.find((found) => found.kind === kind && found.step >= after)
  const loss = findAfter('loseTask', from)
  const retry = loss && findAfter('accept', loss.step)
  const describe = (milestone: RecordedMilestone | undefined, label: string, reason?: string): StoryStep[] => {
    const step = milestone && (recording.step(milestone.step) as Step)
    if (step === undefined) return []
    const frame = recording.frame(step.index)
    if (milestone?.kind === 'finishTask' && !isNodeUp(frame, mesosLeaderOf(frame)))
      reason = '. These resources stay idle while no master leads'
    reason = explainPlacement(run, step, milestone === retry) ?? reason ?? explainCountedOffers(run, step)
    const offers = filterByKind(step.facts, 'offerMade').length
    if (offers > 2) reason ??= `. It makes ${offers} offers in this round, and no resource is in two of them`
    const isShort = reason !== undefined || milestone?.kind === 'markDead' || milestone?.kind === 'becomeLeader'
    const says = isShort ? narrateStepWithoutSends(step, mesosProtocol) : undefined
    return [
      { step: step.index, label, headline: says ? say`${says}${reason ?? ''}.` : narrateStep(step, mesosProtocol) },
    ]
  }
  const first = milestones[0]
  const rival = milestones.find(({ kind, args, step }) => kind === 'offer' && args[0] !== first?.args[0] && step > from)
  const chosen = [
    ...describe(first, first?.kind === 'offer' ? 'First offer' : 'Start'),
    ...describe(retry, 'Retry', ', because Mesos leaves it to the framework to run a lost task again'),
    ...STORY_MILESTONES.flatMap(([kind, label, reason]) => describe(findAfter(kind, from), label, reason)),
  ]
  // The shares are most telling just before the first task ends and frees its resources.
  const peak = recording.stopBefore(findAfter('finishTask', from)?.step ?? recording.length)
  const shares = loss ? undefined : describeShares({ recording }, peak)
  chosen.splice(
    2,
    0,
    ...(loss ? [] : describe(rival, 'Next offer')),
    ...(shares
      ? [{ step: peak, label: 'Shares', headline: shares, ...keepShareDiagram(run, recording.frame(peak)) }]
      : []),
  )
  return [
    ...describeMesosRepair(run),
    ...describeAddedAgent(run),
    ...describeUnequalOffer(run, from),
    ...chosen.slice(0, MAX_KEY_STEPS),
    ...(first
      ? []
      : [createStartStep(say`Agents and frameworks must register with the master before it can offer resources.`)]),
  ]
}

/** Returns a more specific reason for a framework's choice of agents, if there is one. */
function explainPlacement(
  { recording }: FinishedMesosRun,
  { index, sent, node, input }: Step,
  isRetry: boolean,
): string | undefined {
  const launches = sent
    .map((id) => recording.message(id)?.message as MesosMessage)
    .flatMap((message) => (message.kind === 'accept' ? message.launches : []))
  const crashed = launches.find(({ agent }) => recording.statusAt(agent, index) === 'crashed')
  if (crashed)
    return `. Agent ${crashed.agent} has crashed, but the offer still lists it, and the framework relies on the offer`
  if (isRetry || launches.length === 0) return undefined
  const { tasks, policy, scheduler, offerAnsweredByUser } = frameworkStateOf(recording.frame(index), String(node))
  const offer = input as MesosMessage | undefined
  const hasChoice = policy !== 'manual' && scheduler === undefined && offer?.kind === 'offer' && offer.parts.length > 1
  if (offer?.kind === 'offer' && offer.offer === offerAnsweredByUser) return undefined
  if (hasChoice && launches.every(({ task }) => tasks[task]?.prefers.length === 0))
    return '. The framework gives each task the next offered agent that has enough resources'
  if (!launches.every(({ task, agent }) => tasks[task]?.prefers.includes(agent))) return undefined
  return `, so ${launches.length === 1 ? 'the' : 'each'} task gets an agent that it prefers (data locality)`
}

/** The master ranks frameworks by their tasks and open offers, but the figure shows the shares of the tasks only. */
function explainCountedOffers({ recording }: FinishedMesosRun, { index, facts }: Step): string | undefined {
  const offer = (facts as readonly MesosFact[]).find((fact) => fact.kind === 'offerMade')
  const { reason, passed } = offer?.decision ?? {}
  if (!offer || !reason || passed?.length || offer.allocator === 'priority') return undefined
  const { offers } = leadingMasterState(recording.frame(index - 1))
  const holders = [reason.first.name, reason.second.name].filter((name) =>
    offers.some((open) => open.framework === name),
  )
  if (holders.length === 0) return undefined
  const withoutOffers = rankFrameworks(leadingMasterState(recording.frame(index)))
    .filter(({ framework }) => holders.includes(framework))
    .map(({ framework, figure }) => `${framework} has ${ALLOCATION_MODULES[offer.allocator].formatSortKey(figure)}`)
  return `. This comparison counts the open offer to ${holders.join(' and to ')}; with tasks alone, ${withoutOffers.join(' and ')}`
}

/** Explains why a share falls when the user adds an agent. */
function describeAddedAgent(run: FinishedMesosRun): StoryStep[] {
  const change = run.changes.findLast(({ action }) => action.do === 'addAgent')
  const name = change?.action.do === 'addAgent' ? change.action.agent.name : undefined
  const admission = run.facts('agentAdmitted')?.find(({ fact }) => fact.agent === name && !fact.isKnown)
  if (admission === undefined) return []
  const { index } = admission.step
  const masterAt = (step: number) => leadingMasterState(run.recording.frame(step))
  const before = greatest(rankFrameworks(masterAt(index - 1)), ({ dominant }) => dominant)
  const after = rankFrameworks(masterAt(index)).find(({ framework }) => framework === before?.framework)
  // With an open offer, the step must explain instead how the master counts that offer.
  if (!before || !after || masterAt(index - 1).offers.length > 0) return []
  const [from, to] = [before, after].map(({ dominant }) => formatResourceShare(dominant))
  if (from === to) return []
  const total = formatResourcesInWords(totalClusterResources(masterAt(index)))
  const headline = say`With agent ${nodeInSentence(admission.fact.agent)}, the cluster has ${total}. A share is a fraction of the whole cluster, so ${nodeInSentence(after.framework)}’s dominant share ${changedValueInSentence(`falls from ${from} to ${to}`)}.`
  return [{ step: index, label: 'Shares fall', headline, ...keepShareDiagram(run, run.recording.frame(index)) }]
}

/** Explains the first offer that the allocation module gives to a framework with a higher dominant share. */
function describeUnequalOffer({ facts, recording }: FinishedMesosRun, from: number): StoryStep[] {
  for (const { fact, step } of facts('offerMade') ?? []) {
    const { picked, passed, reason } = fact.decision
    if (step.index < from || passed.length > 0 || reason?.by !== 'figure') continue
    const { first, second } = reason
    const isWeighted = fact.allocator !== 'priority' && first.weight !== second.weight
    if (fact.allocator === 'drf' && !isWeighted) continue
    const master = leadingMasterState(recording.frame(step.index))
    const shares = rankFrameworks(master)
    const [own, other] = [picked, second.name].map((name) => shares.find(({ framework }) => framework === name))
    // Otherwise an open offer, and not the allocation module, may be the reason.
    const hasOtherOffers = master.offers.some(({ framework }) => framework !== picked)
    if (!own || !other || own.dominant <= other.dominant || hasOtherOffers) continue
    const criterion = `${NEXT_OFFER_CRITERION_TEXTS[fact.allocator]}${isWeighted ? ' per unit of weight' : ''}`
    const headline = say`The master picks ${nodeInSentence(picked)}, because it has ${changedValueInSentence(criterion)}. ${nodeInSentence(second.name)} is passed over, although its dominant share is lower (${formatResourceShare(other.dominant)} vs. ${formatResourceShare(own.dominant)}).`
    return [{ step: step.index, label: `${picked} again`, headline }]
  }
  return []
}

function describeShares({ recording }: Pick<FinishedMesosRun, 'recording'>, step: number): Sentence | undefined {
  const shares = rankFrameworks(leadingMasterState(recording.frame(step))).filter(({ dominant }) => dominant > 0)
  const list = shares.map(
    ({ framework, dominant, resource }) =>
      `${framework} has ${formatResourceShare(dominant)} (${RESOURCE_LABELS[resource]})`,
  )
  if (list.length < 2) return undefined
  return say`A framework’s ${changedValueInSentence('dominant share')} is its largest share of any resource: ${list.length > 3 ? 'for example, ' : ''}${formatTruncatedNameList(list.sort().slice(0, 3))}.`
}
