import { isNodeUp } from '../../../engine/kernel/world.ts'
import type { MessageRecord, Step } from '../../../engine/record/step.ts'
import { addedDelay_ms } from '../../../engine/record/step.ts'
import { type Sentence, sentenceToText } from '../../../engine/record/stepNote.ts'
import { findById, isNotUndefined } from '../../../engine/text/collections.ts'
import { say } from '../../sentence.ts'
import type { Conclusion } from '../../story/labStory.ts'
import { createFinding, outcomeInSentence, type RunFinding, stepOfFirstChange } from '../../story/storyParts.ts'
import { dhtNodeInSentence as node } from '../sentences.ts'
import { type DhtStoryRules, describeDhtLoss, type FinishedDhtRun, listMembershipChanges } from './dhtRun.ts'
import { type DhtRequestFinding, explainDhtRequests, explainSkippedDhtRequest } from './requestFindings.ts'

const MAX_CONCLUSION_LENGTH = 250

/**
 * Concludes a run with its two most important findings.
 *
 * @param structure the findings about pointers and keys, most important first. There must be at least one.
 */
export function concludeDhtRun(
  run: FinishedDhtRun,
  rules: DhtStoryRules,
  structure: readonly RunFinding[],
): Conclusion {
  const requests = explainDhtRequests(run, rules)
  const [latest] = requests
  const change = run.changes.findLast(({ action }) => action.do !== 'advance')
  const lastChange = change?.step.index
  const lastMembershipChange = listMembershipChanges(run).at(-1)?.index ?? -1
  const failed = requests.find(({ isBad }) => isBad) ?? explainSkippedDhtRequest(run)
  const askedByUser = requests.find(({ startStep }) => startStep === lastChange)
  const isLatestNews = latest !== undefined && latest.endStep >= lastMembershipChange
  const isBeforeRepair =
    lastMembershipChange >= 0 && change?.action.do === 'stabilize' && change.step.index > (latest?.endStep ?? 0)
  const request = askedByUser ?? failed ?? (isLatestNews && !isBeforeRepair ? latest : undefined)
  // Intact pointers are no news after a request, unless nodes have come or gone.
  const isMembershipNews = lastMembershipChange >= stepOfFirstChange(run)
  const others = structure.filter(({ isBad }) => isBad || request === undefined || isMembershipNews)
  // Right after a crash, lost keys matter more than an intact ring.
  if (change?.step.kind === 'crash' && !others[0]?.isBad)
    others.sort((a, b) => Number(b.kind === 'keysUnavailable') - Number(a.kind === 'keysUnavailable'))
  const hasRecovered = request?.isBad && !latest?.isBad
  // The user's latest change matters more than a request that had ended before it, or that a join has not harmed.
  const { endStep = Infinity, lostStep = endStep } = requests.find((one) => one === request) ?? {}
  const isChangeFirst =
    request !== undefined &&
    request !== askedByUser &&
    ((change?.step.kind === 'recover' ? lostStep : endStep) < (lastChange ?? 0) ||
      (change?.action.do === 'join' && !request.isBad))
  const findings = (
    isChangeFirst ? others.toSpliced(1, 0, request) : [request, ...others, hasRecovered ? latest : undefined]
  ).filter(isNotUndefined)
  const absorbed = explainAbsorbedFault(run, rules, findings)
  const [lead, ...rest] = (absorbed ? findings.toSpliced(1, 0, absorbed) : findings) as [RunFinding, ...RunFinding[]]
  const first = say`${outcomeInSentence(lead.outcome, lead.isBad)}, because ${lead.cause}.`
  const hasCauseOfLead = ({ cause }: Pick<RunFinding, 'cause'>) => sentenceToText(cause) === sentenceToText(lead.cause)
  const both = rest
    .filter((finding) => finding === latest || !hasCauseOfLead(finding))
    // A read that finds no value has already named the nodes that stored it.
    .filter(({ kind }) => lead.kind !== 'valueMissing' || kind !== 'keysUnavailable')
    .flatMap(({ outcome, cause, isBad }): Sentence[] => [
      ...(hasCauseOfLead({ cause }) ? [] : [say`${first} ${outcome}, because ${cause}.`]),
      // If only one cause fits, the cause of a failure matters more.
      ...(isBad && !lead.isBad ? [say`${outcomeInSentence(lead.outcome)}. ${outcome}, because ${cause}.`] : []),
      say`${first} ${outcome}.`,
    ])
    .find((says) => sentenceToText(says).length <= MAX_CONCLUSION_LENGTH)
  const leadRequest = requests.find((one) => one === lead)
  const moment = leadRequest && findMoment(run, rules, leadRequest)
  // After a recovery or a healing, the old loss would make that repair look useless.
  const lastRepair = run.recording.steps.findLast(({ kind }) => kind === 'recover' || kind === 'heal')?.index ?? 0
  const isCause = (sent: MessageRecord) =>
    sent.lost && sent.endStep > lastRepair && hasCauseOfLead({ cause: describeDhtLoss(run, rules, sent) })
  const lostMessage = leadRequest ? undefined : (lead.lostMessage ?? run.recording.messages.findLast(isCause)?.id)
  return { kind: lead.kind, says: both ?? withEffectOfSetting(first, run, lead, rules), moment, lostMessage }
}

/** Anything but an acknowledgment replaces a finished request's path in the figure. */
function findMoment(
  { recording }: FinishedDhtRun,
  rules: DhtStoryRules,
  { endStep, lostStep: step = endStep, subject }: DhtRequestFinding,
): Conclusion['moment'] {
  const isAck = ({ kind, input }: Step) => kind === 'message' && rules.formatMessage(input) === 'ack'
  return recording.steps.slice(step).every(isAck) ? undefined : { step, subject }
}

function describeNetworkSize({ recording, original }: FinishedDhtRun): string | undefined {
  const [now, before = now] = [recording, original?.recording].map((one) => one?.addressesAt(one.length).length)
  if (now === before) return undefined
  return `With ${now} nodes instead of ${before}, requests need ${Number(now) > Number(before) ? 'more' : 'fewer'} hops on average`
}

/** Adds the effect of a changed setting to the conclusion of a successful request. */
function withEffectOfSetting(says: Sentence, run: FinishedDhtRun, lead: RunFinding, rules: DhtStoryRules): Sentence {
  const effect = describeNetworkSize(run) ?? rules.settingEffect
  if (lead.kind !== 'requestAnswered' || run.changes.length > 0 || effect === undefined) return says
  const extended = say`${says} ${effect}.`
  return sentenceToText(extended).length <= MAX_CONCLUSION_LENGTH ? extended : says
}

/** Says why the user's latest fault in the network did no harm. */
function explainAbsorbedFault(
  run: FinishedDhtRun,
  rules: DhtStoryRules,
  findings: readonly RunFinding[],
): RunFinding | undefined {
  const { messages, steps } = run.recording
  const { action, step } = run.changes.at(-1) ?? {}
  if (action?.do === 'repair' && run.end.addresses.every((id) => isNodeUp(run.end, id)))
    return createFinding('faultAbsorbed', 'The repair has no crashed node to replace', say`every node is up`)
  if (step === undefined || !['drop', 'delay', 'duplicate', 'partition'].includes(action?.do ?? '')) return undefined
  const harmless = (fault: string, cause: Sentence): RunFinding =>
    createFinding('faultAbsorbed', `The ${fault} does no harm`, cause)
  const blocked = messages.find(({ lost }) => lost === 'partition')
  if (step.kind === 'partition' && blocked === undefined)
    return harmless('partition', say`no message has had to cross it`)
  const record = step.kind === 'partition' ? blocked : findById(messages, step.messageId)
  const original = run.original?.end.verdicts
  // A problem that the original run has too was not caused by the fault.
  const isAsBefore = run.end.verdicts.every(({ holds }, i) => holds || original?.[i]?.holds === false)
  if (record === undefined || (findings.some(({ isBad }) => isBad) && !isAsBefore) || findings[0]?.isBad)
    return undefined
  if (step.kind === 'duplicate') {
    const lastArrival = Math.max(record.endStep, messages.findLast(({ copyOf }) => copyOf === record.id)?.endStep ?? 0)
    const isRepeated = messages.some(
      ({ sentStep, message }) => sentStep === lastArrival && rules.formatMessage(message) !== 'ack',
    )
    return harmless(
      'duplicate',
      isRepeated ? say`the second copy only causes repeated work` : say`the second copy starts no further work`,
    )
  }
  if (step.kind === 'delay')
    return record.lost
      ? undefined
      : harmless('delay', say`the message still arrives, ${addedDelay_ms(record)} ms later`)
  const label = rules.formatMessage(record.message)
  // All acknowledgments have the same label, so a later one is not a repetition.
  const similar = messages.filter(
    ({ id, to, lost, message }) =>
      label !== 'ack' && id > record.id && to === record.to && !lost && rules.formatMessage(message) === label,
  )
  const isSentAgain = similar.some(({ from }) => from === record.from)
  const isEndpoint = (id: unknown) => id === record.from || id === record.to
  const timer = steps.find(
    (later) =>
      later.kind === 'timer' &&
      later.index > step.index &&
      isEndpoint(later.node) &&
      later.facts.some((fact) => isEndpoint(Reflect.get(fact, 'to') ?? Reflect.get(fact, 'dead'))),
  )
  if (!isSentAgain && label !== 'ack' && timer?.node != null) {
    const wait_us = timer.time_us - (run.recording.step(timer.causedBy ?? 0)?.time_us ?? record.sentAt_us)
    const wait = say`${node(timer.node)} waited ${Math.round(wait_us / 1000)} ms for a reply`
    const hasGivenUp = timer.sent.length === 0 && label.startsWith('join')
    return hasGivenUp
      ? createFinding('faultAbsorbed', `The loss of “${label}” ends that join attempt`, say`${wait} and gave up`)
      : createFinding('faultAbsorbed', `The loss of “${label}” costs time`, wait)
  }
  const cause = isSentAgain
    ? say`${node(record.from)} sent that message again later`
    : timer?.node != null
      ? say`${node(timer.node)} only timed out and tried a detour around ${node(record.from)}`
      : similar[0]
        ? say`${node(record.to)} also received “${label}” from ${node(similar[0].from)}`
        : say`no node depended on that message`
  return harmless(`loss of “${label}”`, cause)
}
