import { findOperationById } from '../../../engine/kernel/world.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import { formatReplicaNames } from '../../../narration/quorum/phrases.ts'
import { didOperationSucceed, versionWrittenByPut } from '../../../protocols/quorum/invariants/checkOperation.ts'
import { formatReplicaValue, type QuorumGetResult } from '../../../protocols/quorum/messages.ts'
import { compareVersions, hasVersionOrNewer } from '../../../protocols/quorum/versions.ts'
import { sendersOfReplies } from '../../../protocols/quorum/votes.ts'
import { formatStepNumber } from '../../../scene/stepNumber.ts'
import type { StepToTimelinePositionMapping } from '../../../scene/timeline/stepAxis.ts'
import type { DisplayedQuorumGet } from './displayedOperations.ts'
import { messagesOfQuorumOperation } from './operationMessages.ts'
import { isQuorumPut, quorumOperationsOnKey, verdictOnQuorumGet } from './typedFrame.ts'

/**
 * A put that a get should have seen: it returned ok before the get began, and it is more recent than the value that the
 * get returned.
 */
export type WriteMissedByRead = NonNullable<ReturnType<typeof findWriteMissedByRead>>

/**
 * Returns the put that a stale get missed, or undefined if the get is fresh or has not returned ok. No client could
 * compute this, because each client sees only its own messages.
 */
export function findWriteMissedByRead(frame: Frame, get: Pick<DisplayedQuorumGet, 'id' | 'key'> | undefined) {
  const operation = get && findOperationById(frame.operations, get.id)
  const { fresh, newest } = verdictOnQuorumGet(operation) ?? {}
  if (operation === undefined || fresh || !newest) return undefined
  const put = quorumOperationsOnKey(frame, get?.key)
    .filter(isQuorumPut)
    .find((other) => didOperationSucceed(other) && compareVersions(versionWrittenByPut(other), newest) === 0)
  if (put?.result === undefined) return undefined
  const { acks } = put.result
  const version = versionWrittenByPut(put)
  const returned = (operation.result as QuorumGetResult).copy
  const ends = messagesOfQuorumOperation(frame, put.id).flatMap(({ message: { kind }, from, endStep }) =>
    // In the leader scheme, the leader's reply acknowledges the put.
    (kind === 'ack' || kind === 'reply') && acks.includes(from) ? endStep : [],
  )
  return {
    id: put.id,
    value: put.description.value,
    version,
    /** The replicas that had acknowledged the put when it returned. */
    acks,
    /** The step in which the put returned, because its last required ack arrived. */
    returnedStep: Math.max(...ends),
    /**
     * Whether clock skew made the put's version look older than the returned value, so the replicas discarded the put.
     * This cannot happen with vector clocks, which do not depend on timestamps.
     */
    isDropped: returned !== null && version.clock === undefined && compareVersions(version, returned.version) < 0,
  }
}

/** Whether a get has returned an older value than another get, which had returned before it began. */
export function isOlderThanEarlierRead(frame: Frame, get: DisplayedQuorumGet): boolean {
  const { invoked_us = 0 } = findOperationById(frame.operations, get.id) ?? {}
  if (get.status !== 'ok') return false
  return quorumOperationsOnKey(frame, get.key).some(({ id, returned_us = Infinity, result }) => {
    const { status, copy } = (result ?? {}) as Partial<QuorumGetResult>
    if (id >= get.id || returned_us > invoked_us || status !== 'ok' || !copy) return false
    return !hasVersionOrNewer(get.copy ?? null, copy.version)
  })
}

/** Explains in two sentences why a get is stale. */
export function explainStaleRead(
  get: DisplayedQuorumGet,
  missed: WriteMissedByRead,
  places: StepToTimelinePositionMapping,
): string {
  const { value, acks, returnedStep, isDropped } = missed
  const step = formatStepNumber(places, returnedStep)
  const answer = formatReplicaValue(get.copy)
  if (isDropped)
    return `The write of ${value} completed at step ${step}, before this read began. It was discarded, because ${answer} has a later timestamp.`
  const answered = sendersOfReplies(get.answers)
  const lost = answered.filter((name) => acks.includes(name))
  const reason =
    lost.length > 0 ? `but ${formatReplicaNames(lost)} no longer had the value` : 'which did not have the value'
  return `The write of ${value} completed on ${formatReplicaNames(acks)} at step ${step}. This later read used only ${formatReplicaNames(answered)}, ${reason}.`
}

/** Explains in a few words why a get is stale. */
export const formatStaleReadReason = ({ value, isDropped }: WriteMissedByRead): string =>
  isDropped ? `${value} has an older timestamp` : `missed the write of ${value}`
