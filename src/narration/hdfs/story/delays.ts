// Explains why a request or a repair took longer than it does without a change.

import type { MessageRecord } from '../../../engine/record/step.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import { distinctItems, idsOfItems } from '../../../engine/text/collections.ts'
import { mapReduceClusterOf } from '../../../protocols/mapreduce/cluster.ts'
import type { MapReduceMessage } from '../../../protocols/mapreduce/messages.ts'
import { NAMENODE } from '../../../protocols/mapreduce/state.ts'
import { formatTruncatedList } from '../../../protocols/mapreduce/text/phrases.ts'
import { claimOf } from '../../causes/causeSentences.ts'
import { listAffectedSteps, listCauses } from '../../causes/experimentEvidence.ts'
import { doesChangeDisconnect, doesChangeHitMessage, findOutcomeDifference } from '../../causes/requestEvidence.ts'
import { changedValueInSentence, joinSentences, nodeInSentence, say, wrongValueInSentence } from '../../sentence.ts'
import { nodeAsSentenceObject } from '../nodePhrases.ts'
import {
  datanodesInSentence,
  type FinishedHdfsRun,
  formatHdfsSeconds,
  type HdfsExperiment,
  type HdfsFinding,
  listBlocksByLiveReplicas,
} from './hdfsRun.ts'
import {
  describeMessageFault,
  durationOfHdfsRequest,
  type HdfsFileRequest,
  listDuplicateRecordHolders,
  listHdfsRequestTimeouts,
  listMessagesOfRequest,
} from './requestOutcomes.ts'

/** Returns " instead of 8 s" if a time is shorter without the change, and otherwise an empty string. */
function formatShorterTime(experiment: HdfsExperiment | undefined, id: string): string {
  const { now, without } = (experiment && findOutcomeDifference(experiment, id)) ?? {}
  return Number.parseFloat(`${without?.value}`) < Number.parseFloat(`${now?.value}`)
    ? ` instead of ${without?.value}`
    : ''
}

function describeEffectOfRetry(run: FinishedHdfsRun, request: HdfsFileRequest): HdfsFinding | undefined {
  const isDuring = (index: number) =>
    request.command.do === 'append' && index > request.firstStep && index < request.lastStep
  const holder = run.facts('primaryUnavailable')?.find(({ step }) => isDuring(step.index))?.fact.holder
  if (holder !== undefined)
    return {
      kind: 'leaseAwaited',
      says: say`The namenode could name a new primary only after the lease of ${holder} had expired.`,
    }
  const holders = listDuplicateRecordHolders(run, request)
  if (holders.length === 0) return undefined
  return {
    kind: 'duplicateRecord',
    says: say`${wrongValueInSentence(`Record “rec ${request.operation?.id}” is duplicated`)} on ${datanodesInSentence(holders)}, because a failed attempt is not undone before the retry.`,
  }
}

/** Describes a successful request that a timeout or a delayed message has held up. */
export function describeSlowHdfsRequest(run: FinishedHdfsRun, request: HdfsFileRequest): HdfsFinding | undefined {
  const id = `${request.id} time`
  const timeouts = listHdfsRequestTimeouts(run, request)
  const faults = [
    ...timeouts.map(({ fault }) => fault),
    ...listMessagesOfRequest(run, request).filter((sent) => sent.earlierPlans),
  ]
  const causes = listCauses(run).filter((cause) => formatShorterTime(cause, id))
  const findFault = ({ change }: HdfsExperiment) => faults.find((fault) => doesChangeHitMessage(run, change, fault))
  const cause = causes.find(findFault)
  const fault = (cause && findFault(cause)) ?? timeouts[0]?.fault
  if (fault === undefined) return undefined
  const timeout = timeouts.find((other) => other.fault === fault)
  const step = run.recording.step(timeout?.step ?? 0)
  const time = `${durationOfHdfsRequest(request)}${formatShorterTime(cause, id)}`
  const { timeout_s } = run.scenario.config
  const finding = { kind: timeout ? 'requestRetried' : 'requestDelayed', parts: [request.id, id], fault }
  // With a shorter timeout, the namenode marks the datanode dead in time, and the request never meets it.
  const setting = causes.find(
    (other) =>
      other.change.settings?.includes('config.timeout_s') &&
      request.command.do === 'write' &&
      fault.lost === 'receiverDown' &&
      other.repeated.recording.milestones.some(({ kind, args }) => kind === 'markDead' && args.includes(fault.to)) &&
      listAffectedSteps(run, other).some((affected) => affected === step),
  )
  if (setting)
    return {
      ...finding,
      claims: [claimOf(setting, step)],
      says: say`${changedValueInSentence(`${request.subject} took ${durationOfHdfsRequest(request)}${formatShorterTime(setting, id)}`)}: with the ${timeout_s} s timeout, the namenode still put the crashed ${nodeInSentence(fault.to)} into a pipeline.`,
    }
  const wait = formatHdfsSeconds((step?.time_us ?? 0) - (run.recording.step(step?.causedBy ?? 0)?.time_us ?? 0))
  const isLostReply = fault.lost === 'dropped' && fault.to === step?.node && fault.from !== fault.to
  const reason = describeMessageFault(fault)
  const retry = run.recording.message(step?.sent[0] ?? -1)
  const hasRetryFailed = retry?.lost && (retry.message as MapReduceMessage).kind === 'read'
  return {
    ...finding,
    says: say`${changedValueInSentence(`${request.subject} succeeded after ${time}`)}, ${cause ? 'because' : 'although'} ${reason}${timeout ? say`: ${timeout.reaction}` : ''}${hasRetryFailed ? ', which did not reply either' : ''}.`,
    brief: say`${changedValueInSentence(`${request.subject} took ${time}`)}: ${isLostReply ? say`${nodeAsSentenceObject(fault.to)} waited ${wait} for a lost reply from ${nodeAsSentenceObject(fault.from)}` : reason}.`,
    sequel: timeout && describeEffectOfRetry(run, request),
  }
}

/** Says which replicas a failed datanode held, and which copies it missed. */
function describeRolesInRepair(
  run: FinishedHdfsRun,
  { change }: HdfsExperiment,
  hit: readonly MessageRecord[],
): Sentence | undefined {
  const node = mapReduceClusterOf(run.end).workers.find(({ name }) =>
    doesChangeDisconnect(run, change, name, NAMENODE),
  )?.name
  if (node === undefined || change.step === undefined) return undefined
  const blocks = listBlocksByLiveReplicas(run.recording.frame(change.step.index))
  const held = idsOfItems(blocks.filter(({ replicas }) => replicas.includes(node))).sort()
  const missed = distinctItems<string>(
    hit.flatMap((sent) => {
      const message = sent.message as MapReduceMessage
      return sent.to === node && message.kind === 'replica' ? message.block : []
    }),
  )
  const roles = [
    ...(held.length > 0
      ? [say`held ${held.length > 1 ? 'replicas' : 'a replica'} of ${formatTruncatedList(held)}`]
      : []),
    ...(missed.length > 0 ? [say`was the target for the copy of ${formatTruncatedList(missed)}`] : []),
  ]
  const subject = say`the ${change.step.kind === 'crash' ? 'crashed' : 'unreachable'} ${nodeInSentence(node)}`
  return roles.length > 0 ? say`${subject} ${joinSentences(roles)}` : undefined
}

/** Describes a repair or a run of the balancer that one of the user's faults has held up. */
export function describeDisturbedHdfsMaintenance(run: FinishedHdfsRun): HdfsFinding | undefined {
  for (const cause of listCauses(run).filter(({ change }) => change.isByUser)) {
    const { id = '' } = cause.differences[0]?.now ?? {}
    const hit = run.recording.messages.filter(
      (sent) =>
        ['copy', 'replica', 'received'].includes((sent.message as MapReduceMessage).kind) &&
        doesChangeHitMessage(run, cause.change, sent),
    )
    const lostCopy = hit[0] && say`${describeMessageFault(hit[0])} during a ${id === 'repair' ? 'copy' : 'move'}`
    const reason =
      id === 'repair' ? (describeRolesInRepair(run, cause, hit) ?? lostCopy) : id.startsWith('balancer') && lostCopy
    const { now, without } = cause.differences[0] ?? {}
    if (!reason || !(id === 'balancer' ? without : formatShorterTime(cause, id))) continue
    return {
      kind: 'maintenanceDisturbed',
      parts: [id],
      claims: [claimOf(cause)],
      says: say`No data is lost, but ${changedValueInSentence(`${now?.says} instead of ${without?.value}`)}, because ${reason}.`,
    }
  }
  return undefined
}
