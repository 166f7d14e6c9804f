// Chooses the outcome that a run is about, and a second sentence that adds to it.

import { type Sentence, sentenceToText } from '../../../engine/record/stepNote.ts'
import { filterByKind, includesKind, isEmptyRecord } from '../../../engine/text/collections.ts'
import type { QuorumNodeState } from '../../../protocols/quorum/messages.ts'
import { totalReplicaVotes } from '../../../protocols/quorum/votes.ts'
import { say } from '../../sentence.ts'
import type { Conclusion, UserChange } from '../../story/labStory.ts'
import {
  createBadFinding,
  createFinding,
  isShortEnoughForConclusion,
  type RunFinding,
  stepOfFirstChange,
} from '../../story/storyParts.ts'
import { clientInSentence } from '../phrases.ts'
import { explainUndeliveredHints } from '../stuckWork.ts'
import { explainQuorumAftermath } from './aftermath.ts'
import { describeRemainingQuorums, explainFinalReplicas } from './finalState.ts'
import { type FinishedQuorumRun, type QuorumFinding, stateQuorumOutcome } from './finding.ts'
import { listChangedQuorumFindings, listQuorumFindings } from './findings.ts'
import { findObstacleToMessage, quorumMessageOf } from './obstacles.ts'

const REQUEST_VERB = /put|get|antiEntropy/

type Lead = RunFinding & Partial<QuorumFinding>

export function concludeQuorumRun(run: FinishedQuorumRun): Conclusion {
  const state = explainFinalReplicas(run)
  const lead = chooseLead(run, state)
  const aftermath = explainQuorumAftermath(run, lead.step)
  if (aftermath) {
    const news = stateQuorumOutcome(aftermath)
    const earlier = say`${news} Before that, ${lead.outcome}`
    const says = [
      ...(lead.isBad && lead.kind !== 'noEffect' ? [say`${earlier}, because ${lead.cause}.`, say`${earlier}.`] : []),
      news,
    ].find(isShortEnoughForConclusion)
    if (says) return { kind: lead.kind, says, moment: findMoment(run, aftermath) }
  }
  const first = stateQuorumOutcome(lead)
  // A change without an effect needs no second sentence about replicas that differ as they did before.
  const isStateNews = lead.kind !== 'noEffect' || state?.kind === 'repaired' || hasNewFinalState(run, state)
  const ending = state && isStateNews && state.kind !== lead.kind && stateQuorumOutcome(state, false)
  // A partition that did not cause the lead shows in the replicas.
  const isPartitionNews = run.end.networkPartition && run.changes.length > 0 && !/partition/.test(sentenceToText(first))
  const change = run.changes.at(-1)?.step
  const isLateCrash = change?.kind === 'crash' && change.index > (lead.step ?? Infinity)
  const seconds = [
    isLateCrash && describeRemainingQuorums(run),
    isPartitionNews && ending,
    warnOfLostOverlap(run, lead),
    ...listFollowUps(run, lead),
    ending,
  ]
  const candidates = [...seconds.flatMap((second) => (second ? [say`${first} ${second}`] : [])), first]
  const says = candidates.find(isShortEnoughForConclusion)
  // If the second sentence is about a read of the lead's write, the figure must show that read and not the last one.
  const next = findRequestAfterWrite(run, lead)
  const isNextNamed = next && says && sentenceToText(says).endsWith(sentenceToText(stateQuorumOutcome(next, false)))
  const moment = findMoment(run, lead) ?? (isNextNamed ? findMoment(run, next) : undefined)
  return { kind: lead.kind, says: says ?? [...first.slice(0, 1), '.'], moment }
}

const doQuorumsOverlap = ({ scenario: { config } }: FinishedQuorumRun): boolean =>
  config.scheme !== 'quorum' || config.w + config.r > totalReplicaVotes(config)

const hasNewFinalState = ({ original }: FinishedQuorumRun, state: RunFinding | undefined): boolean =>
  state?.outcome !== (original && explainFinalReplicas(original))?.outcome

/** Reads can be fresh by luck, which would make new settings without an overlap look safe. */
function warnOfLostOverlap(run: FinishedQuorumRun, { kind }: Lead): Sentence | undefined {
  const isLost = run.original && doQuorumsOverlap(run.original) && !doQuorumsOverlap(run)
  return isLost && run.changes.length === 0 && kind !== 'staleRead' ? describeGuarantee(run, 'freshRead') : undefined
}

/** Finds the next read of a write's key. After a failed write, a successful retry takes the place of later reads. */
function findRequestAfterWrite(
  run: FinishedQuorumRun,
  { verb, isBad, key, step = 0 }: Lead,
): QuorumFinding | undefined {
  if (verb !== 'put') return undefined
  return listQuorumFindings(run).find(
    (one) => (one.verb === 'get' || (isBad && !one.isBad)) && one.key === key && one.step > step,
  )
}

/** A later request replaces the lead's request in the figure. Only a write stays beside the reads of its key. */
function findMoment(
  run: FinishedQuorumRun,
  { step, subject, verb, key, operation = Infinity }: Lead,
): Conclusion['moment'] {
  if (step === undefined || subject === undefined) return undefined
  const isReplaced = listQuorumFindings(run).some((other) =>
    other.step > step
      ? !(verb === 'put' && other.verb === 'get' && other.key === key)
      : verb === 'put' && other.verb === 'put' && (other.operation ?? 0) > operation,
  )
  return isReplaced && step < run.recording.length ? { step, subject } : undefined
}

function chooseLead(run: FinishedQuorumRun, state: RunFinding | undefined): Lead {
  const { original, changes, end } = run
  const findings = listQuorumFindings(run)
  const changed = listChangedQuorumFindings(run)
  const isStateNew = hasNewFinalState(run, state)
  // A new request of the user asks a new question, so a failure before that request is no longer the answer.
  const latest = changes.at(-1)
  const askedAt = latest && REQUEST_VERB.test(latest.action.do) ? latest.step.index : 0
  const harm =
    changed.find(({ isBad, step }) => isBad && step >= askedAt) ?? (state?.isBad && isStateNew ? state : undefined)
  const staleReads = filterByKind(findings, 'staleRead')
  if (harm && harm === staleReads[1])
    return { ...harm, outcome: harm.outcome.replace(' returns', ', like an earlier one, returns') }
  if (harm) return harm
  const crashedClient = changes.find(
    ({ step }) => step.kind === 'crash' && end.state(step.node ?? '')?.role === 'client',
  )
  if (crashedClient && original && end.operations.length < original.end.operations.length) {
    const client = clientInSentence(crashedClient.step.node ?? '')
    const cause = say`${client} crashed, and each client coordinates its own reads and writes`
    return createBadFinding('requestsSkipped', 'some requests never start', cause)
  }
  const isRequested = changes.some(({ action }) => REQUEST_VERB.test(action.do))
  const reads = changed.filter(({ verb }) => verb === 'get')
  // A read before the user's first action differs only because of the settings.
  const read = reads.find(({ step }) => step >= stepOfFirstChange(run)) ?? reads[0]
  const difference = isRequested ? changed.at(-1) : (read ?? changed[0])
  const hasStaleRead = (one: FinishedQuorumRun) => includesKind(listQuorumFindings(one), 'staleRead')
  if (difference?.verb === 'get' && original && hasStaleRead(original) && !hasStaleRead(run))
    return {
      ...difference,
      outcome: `no read is stale ${changes.length === 0 && doQuorumsOverlap(run) ? 'anymore' : 'this time'}: ${difference.outcome}`,
    }
  if (difference) return difference
  if (state && changes.length === 0 && original && isStateNew)
    return state.kind === 'replicasDiffer'
      ? { ...state, cause: say`${state.cause}, and with your settings nothing repairs it` }
      : state
  const change = changes.findLast(({ action }) => !/delay|duplicate/.test(action.do)) ?? changes.at(-1)
  if (change && original) return explainHarmlessChange(run, change)
  const notable = findings.find(({ isBad }) => isBad) ?? findings.find(({ kind }) => /siblings|sloppy/.test(kind))
  const cause = say`no client has sent a read or a write`
  const last = findings.findLast(({ verb }) => verb !== 'put') ?? findings.at(-1)
  const lead = (state?.isBad ? state : notable) ?? last
  if (lead === undefined) return createFinding('noRequests', 'the replicas store nothing yet', cause)
  const isSame = original?.end.operations.length === end.operations.length
  return isSame ? { ...lead, outcome: `your change does not affect any result: ${lead.outcome}` } : lead
}

/** Says what absorbed a change after which every request has the same result as before. */
function explainHarmlessChange(run: FinishedQuorumRun, { action, step }: UserChange<QuorumNodeState>): Lead {
  const { recording } = run
  const { node } = step
  const role = run.end.state(node ?? '')?.role
  const names: Record<string, string> = {
    crash: `the crash of ${role} ${node}`,
    recover: `the recovery of ${role} ${node}`,
    wipe: `erasing the disk of ${node}`,
    refuse: `${action.count === 0 ? 'accepting' : 'refusing'} writes on ${node}`,
    clockSkew: `changing the clock of ${node}`,
    partition: 'the partition',
    heal: 'healing the partition',
    drop: 'the lost message',
    delay: 'the delay',
    duplicate: 'the duplicate',
  }
  const outcome = `${names[action.do] ?? 'your change'} does not affect any result`
  const absorbedBy = (cause: Sentence): Lead => createFinding('noEffect', outcome, cause)
  if (action.do === 'duplicate')
    return absorbedBy(say`a repeated write has the same value, and a reply counts only once for each replica`)
  if (action.do === 'wipe' && step.before?.role === 'replica' && isEmptyRecord(step.before.copies))
    return absorbedBy(say`the replica had not stored any value yet`)
  const message =
    recording.message(step.messageId ?? -1) ??
    recording.messages.find(
      (sent) =>
        sent.endStep >= step.index && (sent.lost === action.do || findObstacleToMessage(run, sent)?.node === node),
    )
  const findings = listQuorumFindings(run)
  const later = findings.filter((finding) => finding.step > step.index)
  const { operation, kind } = message ? quorumMessageOf(message) : {}
  // A repair can matter only to a later read. A message that a crash or partition loses may be older than the change.
  const candidates = step.messageId === null || kind === 'repair' ? later : findings
  const own = candidates.find((finding) => operation && finding.operation === operation)
  if (action.do === 'delay' && own && message && !message.lost && message.endStep <= own.step)
    return absorbedBy(say`the message still arrives before the timeout of ${run.scenario.config.timeout_ms} ms`)
  // A write that succeeds would hide the lost update that follows it.
  const next =
    later.find(({ kind }) => kind === 'lostUpdate') ?? own ?? later.find(({ verb }) => verb === 'get') ?? later[0]
  if (next === undefined) return absorbedBy(say`every read and write had already returned`)
  const { cause, isBad, subject } = next
  // A message can be lost after its request has returned, and the figure must show that loss.
  return {
    kind: 'noEffect',
    outcome: `${outcome}: ${isBad ? 'as before, ' : ''}${next.outcome}`,
    cause,
    isBad,
    subject,
    step: Math.max(next.step, step.index),
  }
}

/** Returns the sentences that could follow the lead, the best first. */
function listFollowUps(run: FinishedQuorumRun, lead: Lead): (Sentence | false | undefined)[] {
  const { kind } = lead
  const { config } = run.scenario
  const next = findRequestAfterWrite(run, lead)
  const [hint] = explainUndeliveredHints(run.end, config)
  const isRuleRelevant =
    /staleRead|newThenOld/.test(kind) || (kind === 'freshRead' && (run.changes.length === 0 || !doQuorumsOverlap(run)))
  const isRepairFutile =
    kind === 'staleRead' && config.r === 1 && config.read !== (run.original?.scenario.config.read ?? config.read)
  const isCrashUnnamed = run.changes.some(
    ({ step }) => step.kind === 'crash' && !sentenceToText(lead.cause).includes(String(step.node)),
  )
  return [
    isRepairFutile && say`With R = 1, a read uses only one response, so read repair cannot correct its result.`,
    kind === 'unconfirmedWriteMissed' && say`NIL is allowed, because no write had succeeded when this read began.`,
    next && stateQuorumOutcome(next, false),
    hint && say`${hint.says}.`,
    isCrashUnnamed && /staleRead|lastWriteWins/.test(kind) && describeRemainingQuorums(run),
    isRuleRelevant && describeGuarantee(run, kind, lead.isDuringWrite),
    (/Fails/.test(kind) || (kind === 'noEffect' && run.changes.some(({ step }) => step.messageId === null))) &&
      describeRemainingQuorums(run),
  ]
}

/** Says why the settings allow or prevent the result of a read. */
function describeGuarantee(
  { scenario, end }: FinishedQuorumRun,
  kind: string,
  isDuringWrite = false,
): Sentence | undefined {
  const { config } = scenario
  const { w, r, scheme, ackAfter, sloppy, unreachable, read } = config
  const isFresh = kind === 'freshRead'
  if (scheme === 'leader')
    return ackAfter === 0
      ? say`With F = 0, the leader acknowledges a write before any follower has it, so a failover can lose it.`
      : undefined
  const hasOwnRules = scenario.instead || end.operations.some(({ description }) => 'level' in Object(description))
  if (scheme === 'everyone' || hasOwnRules) return undefined
  if (kind === 'newThenOld')
    return /none|async/.test(read) ? say`The earlier read did not wait until a write quorum had its value.` : undefined
  const n = totalReplicaVotes(config)
  if (w + r <= n) return say`W + R = ${w} + ${r} does not exceed N = ${n}, so a read quorum can miss the write quorum.`
  if (sloppy) return say`A sloppy quorum counts fallback nodes, so W + R > N no longer guarantees a fresh read.`
  if (unreachable === 'answerLocal') return say`The store favors availability, so it responds even without a quorum.`
  if (isDuringWrite) return say`W + R > N guarantees the new value only after the write has completed.`
  if (isFresh && w + r - n > 1 && !config.votes && scenario.actions.some((action) => action.do === 'wipe'))
    return say`The quorums share at least W + R − N = ${w + r - n} replicas, so the overlap survives one lost disk.`
  if (isFresh && w === n && n > 1 && !config.votes)
    return say`With W = N, all quorums overlap, but a write fails if one replica does not acknowledge it.`
  return isFresh
    ? say`W + R = ${w} + ${r} exceeds N = ${n}, so every read quorum overlaps every write quorum.`
    : say`W + R > N helps only if the replicas keep the values that they acknowledged.`
}
