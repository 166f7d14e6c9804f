import { addedDelay_ms, type MessageRecord, type Step } from '../../../engine/record/step.ts'
import { type Sentence, sentenceToText } from '../../../engine/record/stepNote.ts'
import { isNotUndefined } from '../../../engine/text/collections.ts'
import { capitalize } from '../../../engine/text/plural.ts'
import { claimOf } from '../../causes/causeSentences.ts'
import { listAffectedSteps, listCauses, listMessagesLostByChange } from '../../causes/experimentEvidence.ts'
import { say } from '../../sentence.ts'
import type { CauseExperiment, Conclusion } from '../../story/labStory.ts'
import {
  createFinding,
  isShortEnoughForConclusion,
  outcomeInSentence,
  type RunFinding,
  stepOfFirstChange,
} from '../../story/storyParts.ts'
import { dhtNodeInSentence as node } from '../sentences.ts'
import {
  type DhtNodeWithKeys,
  type DhtStoryRules,
  describeDhtLoss,
  type FinishedDhtRun,
  listMembershipChanges,
} from './dhtRun.ts'
import { findDhtRisk } from './guarantees.ts'
import { type DhtRequestFinding, explainDhtRequests, explainSkippedDhtRequest } from './requestFindings.ts'

type Experiment = CauseExperiment<DhtNodeWithKeys>

/** `experiment` is set if the finding was built from that experiment. */
type Finding = RunFinding &
  Partial<DhtRequestFinding> & { readonly experiment?: Experiment | undefined; readonly mechanism?: Step }

/** How the ids of the outcome parts start for the findings that are not about pointers. */
const PARTS_BY_KIND: Readonly<Record<string, readonly string[]>> = {
  keysLost: ['keys lost'],
  keysUnavailable: ['keys unavailable'],
  fingersMissing: ['fingers'],
  requestSkipped: ['request'],
}

/** Whether the change alters the part of the outcome that the finding reports. */
function affects({ differences }: Experiment, { kind, partId }: Finding): boolean {
  const prefixes = partId ? [partId] : (PARTS_BY_KIND[kind] ?? ['nodes', 'keys owner'])
  return differences.some(({ now, without }) => prefixes.some((prefix) => (now ?? without)?.id.startsWith(prefix)))
}

const WORDS_FOR_CRASH = /down|crash|unavailable|no reply|routed around|without node/

/** The words with which a finding refers to an action of each kind. */
const WORDS_FOR_ACTIONS: Readonly<Record<string, RegExp>> = {
  crash: WORDS_FOR_CRASH,
  failPart: WORDS_FOR_CRASH,
  leave: /left/,
  recover: /recovered/,
  join: /join/,
  stabilize: /stabiliz|fell back/,
  fixFingers: /fingers/,
  partition: /partition/,
}

function namesChange(run: FinishedDhtRun, rules: DhtStoryRules, finding: Finding, experiment: Experiment): boolean {
  const { action, step, settings } = experiment.change
  const text = sentenceToText(say`${finding.outcome} ${finding.cause}`)
  if (finding.experiment) return finding.experiment === experiment
  if (!action || !step)
    return text.includes('the edited') && ['without', 'instead'].some((one) => settings?.includes(one))
  if (step.index === finding.startStep) return true
  if (step.index > (finding.endStep ?? step.index)) return false
  const dropped = action.do === 'drop' && run.recording.message(step.messageId ?? -1)
  if (dropped) return text.includes(sentenceToText(describeDhtLoss(run, rules, dropped)))
  const namesNode = action.node === undefined || new RegExp(`nodes? (\\d+(, | and ))*${action.node}\\b`, 'i').test(text)
  return namesNode && Boolean(WORDS_FOR_ACTIONS[action.do]?.test(text))
}

/** Whether the finding is about the user's latest action that matters. The user has seen the earlier effects. */
function answersLatestCause(run: FinishedDhtRun, rules: DhtStoryRules, finding: Finding): boolean {
  const cause = listCauses(run).findLast(({ change }) => change.isByUser && change.step)
  if (cause === undefined) return false
  return affects(cause, finding) || (finding.partId !== undefined && namesChange(run, rules, finding, cause))
}

/** Returns the findings that are worth a sentence. Those that the user's changes have altered come first. */
function rankFindings(run: FinishedDhtRun, rules: DhtStoryRules, structure: readonly RunFinding[]): Finding[] {
  const isAltered = (finding: Finding) =>
    listCauses(run).some((cause) => cause.change.isByUser && affects(cause, finding))
  const isAnswer = (finding: Finding) => answersLatestCause(run, rules, finding)
  const requests = explainDhtRequests(run, rules)
  const [latest] = requests
  const lastChange = run.changes.findLast(({ action }) => action.do !== 'advance')?.step.index
  const lastMembershipChange = listMembershipChanges(run).at(-1)?.index ?? -1
  const asked = requests.find(({ startStep }) => startStep === lastChange)
  const failed = [...requests.filter(({ isBad }) => isBad), explainSkippedDhtRequest(run)].filter(isNotUndefined)
  const request: Finding | undefined =
    asked ??
    failed.find(isAltered) ??
    failed[0] ??
    requests.find(isAnswer) ??
    requests.find(isAltered) ??
    (latest && latest.endStep >= lastMembershipChange ? latest : undefined)
  // Intact pointers are no news after a request, unless nodes have come or gone.
  const isMembershipNews = lastMembershipChange >= stepOfFirstChange(run)
  const others = structure.filter((one) => one.isBad || request === undefined || isMembershipNews || isAnswer(one))
  // A request that merely avoids a crashed node must not hide an outage.
  const isOutage = others.some(({ kind }) => ['ringBroken', 'keysLost', 'keysUnavailable'].includes(kind))
  const rankOf = (finding: Finding) => {
    const relevance = finding === asked ? 3 : isAnswer(finding) ? 2 : Number(isAltered(finding))
    return 2 * relevance + Number(Boolean(finding.isBad) || (finding === request && relevance > 0 && !isOutage))
  }
  return [request, ...others, request?.isBad && !latest?.isBad ? latest : undefined]
    .filter(isNotUndefined)
    .toSorted((a, b) => rankOf(b) - rankOf(a))
}

/**
 * Concludes a run with its two most important findings.
 *
 * @param explainStructure returns the findings about pointers and keys, most important first, and at least one.
 */
export function concludeDhtRun<Run extends FinishedDhtRun>(
  run: Run,
  rules: DhtStoryRules,
  explainStructure: (run: Run) => readonly RunFinding[],
): Conclusion {
  const [lead, ...others] = rankFindings(run, rules, explainStructure(run)) as [Finding, ...Finding[]]
  const hasCauseOfLead = ({ cause }: Pick<RunFinding, 'cause'>) => sentenceToText(cause) === sentenceToText(lead.cause)
  const isExplainedBy = (finding: Finding, experiment: Experiment) =>
    namesChange(run, rules, finding, experiment) && (finding.experiment !== undefined || experiment.matters)
  const byUser = run.experiments.filter(({ change }) => change.isByUser)
  const unexplained = byUser.filter((experiment) => !isExplainedBy(lead, experiment))
  // A failure may name a fault that was not needed for it. The repeated run then shows the other cause.
  const findOtherCause = (finding: Finding): Finding | undefined => {
    const experiment = byUser.find((one) => finding.isBad && !one.matters && namesChange(run, rules, finding, one))
    if (experiment === undefined) return undefined
    const repeated = experiment.repeated as Run
    const twin = [...explainDhtRequests(repeated, rules), ...explainStructure(repeated)].find(
      ({ outcome, cause }) => outcome === finding.outcome && sentenceToText(cause) !== sentenceToText(finding.cause),
    )
    const fault = experiment.change.action?.do === 'drop' ? 'the lost message' : experiment.change.name
    const outcome = finding.outcome.replace(/ although .*/, '')
    return twin && { ...finding, outcome, cause: say`even without ${fault}, ${twin.cause}`, experiment }
  }
  const rest = others
    // A read that finds no value has already named the nodes that stored it.
    .filter(({ kind }) => lead.kind !== 'valueMissing' || kind !== 'keysUnavailable')
    .map((finding) => findOtherCause(finding) ?? finding)
  const otherCause = findOtherCause(lead)
  const seconds = [
    otherCause && { ...otherCause, outcome: 'That was not the only cause', isBad: false },
    ...rest.filter((finding) => finding.isBad && answersLatestCause(run, rules, finding)),
    ...unexplained
      .filter(({ matters }) => matters)
      .map((cause) => rest.find((finding) => isExplainedBy(finding, cause)) ?? explainCost(run, rules, cause)),
    ...rest.filter(({ isBad }) => isBad),
    ...unexplained.map((experiment) => (lead.isBad ? undefined : explainHarmlessFault(run, rules, experiment))),
    ...rest,
  ].filter(isNotUndefined)

  const first = say`${outcomeInSentence(lead.outcome, lead.isBad)}, because ${lead.cause}.`
  const risk = lead.isBad ? undefined : findDhtRisk(run, rules)
  const withSecond = (second: Finding): [Sentence, Finding[]][] => {
    const sentence = hasCauseOfLead(second) ? say`${second.outcome}.` : say`${second.outcome}, because ${second.cause}.`
    // The usual reason for a success would only distract from a delay.
    if (second.kind === 'cost' && !run.experiments.some((one) => isExplainedBy(lead, one)) && !lead.isBad)
      return [
        [
          say`${outcomeInSentence(lead.outcome)}. ${second.outcome.replace(new RegExp(`^${lead.subject} takes`, 'i'), 'It takes')}, because ${second.cause}.`,
          [second],
        ],
      ]
    const short: [Sentence, Finding[]] = [
      say`${first} ${second.outcome}.`,
      [lead, { ...second, cause: [], experiment: undefined }],
    ]
    return [[say`${first} ${sentence}`, [lead, second]], ...(second.experiment && !second.isBad ? [] : [short])]
  }
  const effect = lead.kind === 'requestAnswered' && run.changes.length === 0 && describeEffectOfSetting(run, rules)
  const wordings: [Sentence, Finding[]][] = risk
    ? [
        [say`${risk.says} In this run, ${lowerFirst(lead.outcome)}, because ${lead.cause}.`, [lead]],
        [say`${risk.says} In this run, ${lowerFirst(lead.outcome)}.`, []],
      ]
    : [...seconds.flatMap(withSecond), [effect ? say`${first} ${effect}.` : first, [lead]]]
  const [says, told] = wordings.find(([text]) => isShortEnoughForConclusion(text)) ?? [first, [lead]]
  const claims = run.experiments.flatMap((experiment) => {
    const finding = told.find((one) => isExplainedBy(one, experiment))
    const isRisk = risk?.settings.some((path) => experiment.change.settings?.includes(path))
    return finding || isRisk ? claimOf(experiment, finding?.mechanism) : []
  })

  // After a recovery or a healing, the old loss would make that repair look useless.
  const lastRepair = run.recording.steps.findLast(({ kind }) => kind === 'recover' || kind === 'heal')?.index ?? 0
  const isCause = (sent: MessageRecord) =>
    sent.lost &&
    sent.endStep > lastRepair &&
    sentenceToText(lead.cause).startsWith(sentenceToText(describeDhtLoss(run, rules, sent)))
  const lostMessage = lead.subject ? undefined : (lead.lostMessage ?? run.recording.messages.findLast(isCause)?.id)
  return { kind: lead.kind, says, claims, moment: findMoment(run, rules, lead), lostMessage }
}

const lowerFirst = (text: string): string => text.charAt(0).toLowerCase() + text.slice(1)

/** Anything but an acknowledgment replaces a finished request's path in the figure. */
function findMoment(
  { recording }: FinishedDhtRun,
  rules: DhtStoryRules,
  { endStep, lostStep: step = endStep, subject }: Finding,
): Conclusion['moment'] {
  const isAck = ({ kind, input }: Step) => kind === 'message' && rules.formatMessage(input) === 'ack'
  return !subject || step === undefined || recording.steps.slice(step).every(isAck) ? undefined : { step, subject }
}

function describeEffectOfSetting({ recording, original }: FinishedDhtRun, rules: DhtStoryRules): string | undefined {
  const [now, before = now] = [recording, original?.recording].map((one) => one?.addressesAt(one.length).length)
  if (now === before) return rules.settingEffect
  return `With ${now} nodes instead of ${before}, requests need ${Number(now) > Number(before) ? 'more' : 'fewer'} hops on average`
}

/** Explains the time that a fault adds, by the first message that it delays or makes a node lose. */
function explainCost(run: FinishedDhtRun, rules: DhtStoryRules, experiment: Experiment): Finding | undefined {
  const { change, differences, alsoRemoved } = experiment
  const isCost = / (time|hops)$/.test(differences[0]?.now?.id ?? '')
  const { now, without } = (isCost && differences.find((one) => one.now?.id.endsWith(' time'))) || {}
  if (!now || !without || !change.step || alsoRemoved.length > 0) return undefined
  const report = (cause: Sentence, mechanism?: Step): Finding => ({
    ...createFinding('cost', `${capitalize(now.says)} instead of ${without.value}`, cause),
    experiment,
    ...(mechanism && { mechanism }),
  })
  const delayed = change.step.kind === 'delay' && run.recording.message(change.step.messageId ?? -1)
  if (delayed && !delayed.lost)
    return report(
      say`the message “${rules.formatMessage(delayed.message)}” to ${node(delayed.to)} was delayed by ${addedDelay_ms(delayed)} ms`,
    )
  const [loss] = listMessagesLostByChange(run, experiment)
  const timer = listAffectedSteps(run, experiment).find(({ kind }) => kind === 'timer')
  const asked = run.recording.step(timer?.causedBy ?? 0)
  const isOwnLoss =
    loss && (loss.step === change.step || loss.message.to === change.action?.node || change.step.kind === 'partition')
  if (!isOwnLoss || timer?.node == null || !asked) return undefined
  const wait = say`${node(timer.node)} waited ${Math.round((timer.time_us - asked.time_us) / 1000)} ms for a reply`
  return report(say`${describeDhtLoss(run, rules, loss.message)}, and ${wait}`, timer)
}

function describeAsHarmless(experiment: Experiment, cause: Sentence): Finding {
  const name = capitalize(sentenceToText(experiment.change.name))
  return { ...createFinding('harmless', `${name} does not change the outcome`, cause), experiment }
}

/** Says why a fault in the network did no harm, if its experiment says so and the run shows a reason. */
function explainHarmlessFault(run: FinishedDhtRun, rules: DhtStoryRules, experiment: Experiment): Finding | undefined {
  const { messages } = run.recording
  const { step } = experiment.change
  if (experiment.matters || step === undefined) return undefined
  if (step.kind === 'partition' && !messages.some(({ lost, endStep }) => lost === 'partition' && endStep > step.index))
    return describeAsHarmless(experiment, say`no message had to cross it`)
  const record = run.recording.message(step.messageId ?? -1)
  if (record === undefined) return undefined
  const label = rules.formatMessage(record.message)
  const harmless = (fault: string, cause: Sentence): Finding => ({
    ...createFinding('harmless', `The ${fault} of “${label}” does no harm`, cause),
    experiment,
  })
  if (step.kind === 'delay')
    return record.lost
      ? undefined
      : harmless('delay', say`the message still arrives, ${addedDelay_ms(record)} ms later`)
  if (step.kind === 'duplicate') {
    const lastArrival = Math.max(record.endStep, messages.findLast(({ copyOf }) => copyOf === record.id)?.endStep ?? 0)
    const isRepeated = messages.some(
      (one) => one.sentStep === lastArrival && rules.formatMessage(one.message) !== 'ack',
    )
    return harmless('duplicate', [`the second copy ${isRepeated ? 'only causes repeated' : 'starts no further'} work`])
  }
  // All acknowledgments have the same label, so a later one is not a repetition.
  const similar = messages.find(
    ({ id, to, lost, message }) =>
      label !== 'ack' && id > record.id && to === record.to && !lost && rules.formatMessage(message) === label,
  )
  return record.lost && similar
    ? harmless('loss', say`${node(record.to)} later received the same message from ${node(similar.from)}`)
    : undefined
}
