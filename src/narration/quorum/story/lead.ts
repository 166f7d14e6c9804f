// Chooses the outcome that a run is about.

import { type Sentence, sentenceToText } from '../../../engine/record/stepNote.ts'
import { isMessageAction } from '../../../engine/run/commonActions.ts'
import { filterByKind, findById, isEmptyRecord } from '../../../engine/text/collections.ts'
import { totalReplicaVotes } from '../../../protocols/quorum/votes.ts'
import { listCauses, listMessagesLostByChange } from '../../causes/experimentEvidence.ts'
import { say } from '../../sentence.ts'
import { createBadFinding, createFinding, stepOfFirstChange } from '../../story/storyParts.ts'
import { clientInSentence } from '../phrases.ts'
import { explainFinalReplicas } from './finalState.ts'
import type { FinishedQuorumRun, OperationFinding, QuorumFinding } from './finding.ts'
import { listChangedQuorumFindings, listQuorumFindings } from './findings.ts'
import { findObstacleToMessage, quorumMessageOf, toObstacleCause } from './obstacles.ts'
import { listNewQuorumRisks } from './risks.ts'

export type QuorumExperiment = FinishedQuorumRun['experiments'][number]

/** `experiment` is set if the sentence names a change that is not among its obstacles. */
export type QuorumLead = OperationFinding & Partial<QuorumFinding> & { readonly experiment?: QuorumExperiment }

export const affectsQuorumOutcome = ({ differences }: QuorumExperiment, id: string): boolean =>
  differences.some(({ now }) => now?.id === id)

const listCausesByUser = (run: FinishedQuorumRun): QuorumExperiment[] =>
  listCauses(run).filter(({ change }) => change.isByUser)

const isChangedByUser = (run: FinishedQuorumRun, id: string): boolean =>
  listCausesByUser(run).some((cause) => affectsQuorumOutcome(cause, id))

export const doQuorumsOverlap = ({ scenario: { config } }: FinishedQuorumRun): boolean =>
  config.scheme !== 'quorum' || config.w + config.r > totalReplicaVotes(config)

/** Prefers harm to a lost guarantee, and a lost guarantee to any other effect of the user's changes. */
export function chooseQuorumLead(run: FinishedQuorumRun): QuorumLead {
  const findings = listQuorumFindings(run)
  const state = explainFinalReplicas(run)
  const newState = isChangedByUser(run, 'replicas') ? state : undefined
  // Each of several changes can be enough for a failure, so that only the original run shows the difference.
  const isNewFailure = (one: QuorumFinding) =>
    one.isBad && listCausesByUser(run).length > 1 && listChangedQuorumFindings(run).includes(one)
  const changed =
    run.experiments.length > 0
      ? findings.filter((one) => isChangedByUser(run, one.id) || isNewFailure(one))
      : listChangedQuorumFindings(run)
  // A new request of the user asks a new question, so a failure before that request is no longer the answer.
  const latest = run.changes.at(-1)
  const askedAt = latest && /put|get|antiEntropy/.test(latest.action.do) ? latest.step.index : 0
  const harm = changed.find(({ isBad, step }) => isBad && step >= askedAt)
  if (harm && harm === filterByKind(findings, 'staleRead')[1])
    return { ...harm, outcome: harm.outcome.replace(' returns', ', like an earlier one, returns') }
  const risks = listNewQuorumRisks(run)
  const isOriginalStale = listCausesByUser(run).some(({ repeated }) => countStaleReads(repeated) > 0)
  const isSafer = listCausesByUser(run).some(({ differences }) =>
    differences.some(({ now, without }) => !now && /guaranteeLost|staleQuorum/.test(without?.id ?? '')),
  )
  const reads = changed.filter(({ verb }) => verb === 'get')
  const difference = reads.find(({ step }) => step >= stepOfFirstChange(run)) ?? reads[0] ?? changed[0]
  const improvement = difference?.verb === 'get' && isOriginalStale && countStaleReads(run) === 0
  const prefix = improvement
    ? `no read is stale ${run.changes.length === 0 && doQuorumsOverlap(run) ? 'anymore' : 'this time'}: `
    : ''
  return (
    harm ??
    (newState?.isBad ? newState : undefined) ??
    explainSkippedRequests(run) ??
    (askedAt > 0 ? changed.at(-1) : undefined) ??
    risks.find(({ kind }) => kind !== 'noSpare') ??
    // If the new settings still allow a stale read, a read that has improved must not hide it.
    (run.changes.length === 0 && difference ? filterByKind(findings, 'staleRead')[0] : undefined) ??
    (difference && { ...difference, outcome: prefix + difference.outcome }) ??
    explainSlowRequest(run) ??
    (isSafer && run.changes.length === 0 ? undefined : risks[0]) ??
    newState ??
    explainHarmlessChange(run) ??
    (state?.isBad ? state : findings.find(({ isBad }) => isBad)) ??
    findings.find(({ kind }) => /siblings|sloppy/.test(kind)) ??
    findings.findLast(({ verb }) => verb !== 'put') ??
    findings.at(-1) ??
    createFinding('noRequests', 'the replicas store nothing yet', say`no client has sent a read or a write`)
  )
}

const countStaleReads = (run: FinishedQuorumRun): number => filterByKind(listQuorumFindings(run), 'staleRead').length

function explainSkippedRequests(run: FinishedQuorumRun): QuorumLead | undefined {
  const experiment = listCausesByUser(run).find(
    ({ change: { step }, repeated }) =>
      step?.kind === 'crash' && repeated.end.operations.length > run.end.operations.length,
  )
  if (experiment === undefined) return undefined
  const client = clientInSentence(experiment.change.step?.node ?? '')
  const cause = say`${client} crashed, and each client coordinates its own reads and writes`
  return { ...createBadFinding('requestsSkipped', 'some requests never start', cause), experiment }
}

/** Explains a request that has waited for a message that the user has delayed or has caused to be lost. */
function explainSlowRequest(run: FinishedQuorumRun): QuorumLead | undefined {
  const { recording } = run
  const durationOf = ({ end }: FinishedQuorumRun, id: number | undefined) => {
    const { invoked_us = 0, returned_us = 0 } = findById(end.operations, id) ?? {}
    return Math.round((returned_us - invoked_us) / 1000)
  }
  for (const experiment of listCausesByUser(run)) {
    const { change, repeated } = experiment
    const slow = listQuorumFindings(run).find(({ id }) => affectsQuorumOutcome(experiment, `${id} duration`))
    const fast = findById(listQuorumFindings(repeated), slow?.id)
    if (!slow || !fast) continue
    const [now, before] = [durationOf(run, slow.operation), durationOf(repeated, fast.operation)]
    const delayed = change.action?.do === 'delay' ? recording.message(change.action.message) : undefined
    const messages = (
      delayed ? [delayed] : listMessagesLostByChange(run, experiment).map(({ message }) => message)
    ).filter(
      (sent) => sent.sentStep < slow.step && (quorumMessageOf(sent).operation ?? slow.operation) === slow.operation,
    )
    if (now <= before || messages.length === 0) continue
    const obstacles = messages.map((sent) => {
      const obstacle = findObstacleToMessage(run, sent, delayed ? 0 : undefined)
      return obstacle && delayed ? { ...obstacle, after: ' was delayed' } : obstacle
    })
    return {
      ...slow,
      outcome: `${slow.outcome} after ${now} ms instead of ${before} ms`,
      ...toObstacleCause(obstacles),
    }
  }
  return undefined
}

const SHORT_NAMES: Readonly<Record<string, string>> = {
  drop: 'the lost message',
  delay: 'the delay',
  duplicate: 'the duplicate',
}

/** Says what absorbed the user's only change, if the outcome is the same without it. */
function explainHarmlessChange(run: FinishedQuorumRun): QuorumLead | undefined {
  const { recording } = run
  const [experiment, other] = run.experiments.filter(({ change }) => change.isByUser)
  const { action, step, name = [] } = experiment?.change ?? {}
  if (!experiment || experiment.matters || other || !action || !step) return undefined
  const outcome = `${SHORT_NAMES[action.do] ?? sentenceToText(name)} does not affect any result`
  const absorbedBy = (cause: Sentence): QuorumLead => ({ ...createFinding('noEffect', outcome, cause), experiment })
  if (action.do === 'wipe' && step.before?.role === 'replica' && isEmptyRecord(step.before.copies))
    return absorbedBy(say`the replica had not stored any value yet`)
  const message =
    (isMessageAction(action) ? recording.message(action.message) : undefined) ??
    listMessagesLostByChange(run, experiment)[0]?.message
  const findings = listQuorumFindings(run)
  const later = findings.filter((finding) => finding.step > step.index)
  const { operation, kind = '' } = message ? quorumMessageOf(message) : {}
  if (action.do === 'duplicate' && /^(write|ack|read|answer)$/.test(kind))
    return absorbedBy(
      say`${kind === 'write' ? 'a repeated write has the same value, and ' : ''}a reply counts only once for each replica`,
    )
  // A repair can matter only to a later read. A message that a crash or partition loses may be older than the change.
  const own = (step.messageId === null || kind === 'repair' ? later : findings).find(
    (finding) => operation && finding.operation === operation,
  )
  // A write that succeeds would hide the lost update that follows it.
  const next =
    later.find(({ kind }) => kind === 'lostUpdate') ?? own ?? later.find(({ verb }) => verb === 'get') ?? later[0]
  if (next === undefined) return absorbedBy(say`every read and write had already returned`)
  const { cause, isBad, subject, obstacles } = next
  // A message can be lost after its request has returned, and the figure must show that loss.
  return {
    ...absorbedBy(cause),
    outcome: `${outcome}: ${isBad ? 'as before, ' : ''}${next.outcome}`,
    isBad,
    subject,
    obstacles,
    step: Math.max(next.step, step.index),
  }
}
