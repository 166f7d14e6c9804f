import { findOperationById } from '../../../engine/kernel/world.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import type { QuorumOperationVerdict } from '../../../protocols/quorum/invariants/checkOperation.ts'
import { didOperationSucceed, versionWrittenByPut } from '../../../protocols/quorum/invariants/checkOperation.ts'
import {
  formatReplicaValue,
  type QuorumGetResult,
  type QuorumMessage,
  type QuorumNodeName,
  type QuorumPutResult,
  type QuorumRequest,
} from '../../../protocols/quorum/messages.ts'
import { compareVersions, type ReplicaValue, type WriteVersion } from '../../../protocols/quorum/versions.ts'
import { formatStepNumber } from '../../../scene/stepNumber.ts'
import type { StepToPositionMapping } from '../../../scene/timeline/stepAxis.ts'
import { formatReplicaNames } from '../text.ts'
import type { ReadViewModel } from './displayedOperations.ts'
import { messagesOfQuorumOperation } from './operationMessages.ts'

/**
 * A put that a get should have seen: it returned ok before the get began, and it is more recent than the value that the
 * get returned.
 */
export type WriteMissedByRead = NonNullable<ReturnType<typeof findWriteMissedByRead>>

/** The messages that acknowledge a put: a replica's ack or the leader's reply. */
const REPLIES: ReadonlySet<QuorumMessage['kind']> = new Set(['ack', 'reply'])

/**
 * Returns the put that a stale get missed, or undefined if the get is fresh or has not returned ok. This needs global
 * knowledge, because each client sees only its own messages.
 */
export function findWriteMissedByRead(frame: Frame<unknown>, get: Pick<ReadViewModel, 'id' | 'key'> | undefined) {
  const operation = get && findOperationById(frame.operations, get.id)
  const evaluation = (operation?.judgement as QuorumOperationVerdict | undefined)?.get
  if (get === undefined || operation === undefined) return undefined
  if (evaluation === undefined || evaluation.fresh) return undefined
  const { newest } = evaluation
  if (newest === null) return undefined
  const put = frame.operations.find((operation) => {
    const { do: verb, key } = operation.description as QuorumRequest
    if (verb !== 'put' || key !== get.key) return false
    return didOperationSucceed(operation) && compareVersions(versionWrittenByPut(operation), newest) === 0
  })
  if (put === undefined) return undefined
  const { acks } = put.result as QuorumPutResult
  const ends = messagesOfQuorumOperation(frame, put.id).flatMap(({ message, from, endStep }) =>
    REPLIES.has((message as QuorumMessage).kind) && acks.includes(from as QuorumNodeName) ? [endStep] : [],
  )
  return {
    id: put.id,
    value: (put.description as QuorumRequest & { do: 'put' }).value,
    version: versionWrittenByPut(put),
    /** The replicas that had acknowledged the put when it returned. */
    acks,
    /** The step in which the last of these acks arrived. */
    returnedStep: Math.max(...ends),
    /**
     * Whether clock skew made the put's version look older than the returned value, so the replicas discarded the put.
     */
    isDropped: isOlder(versionWrittenByPut(put), (operation.result as QuorumGetResult).copy),
  }
}

/**
 * Whether a replica would keep the value `than` and discard `version` as older. This is always false with vector
 * clocks, which do not depend on timestamps.
 */
const isOlder = (version: WriteVersion, than: ReplicaValue | null) =>
  than !== null && version.clock === undefined && compareVersions(version, than.version) < 0

/** Explains in two sentences why a get is stale. */
export function explainStaleRead(get: ReadViewModel, missed: WriteMissedByRead, places: StepToPositionMapping): string {
  const { value, acks, returnedStep, isDropped } = missed
  const step = formatStepNumber(places, returnedStep)
  const answer = formatReplicaValue(get.copy ?? undefined)
  if (isDropped)
    return `The write of ${value} completed at step ${step}, before this read began. The replicas discarded it, because ${answer} has a later timestamp.`
  const answered = get.answers.map(({ from }) => from)
  const lost = answered.filter((name) => acks.includes(name))
  const reason = lost.length > 0 ? `but ${formatReplicaNames(lost)} had lost the value` : 'which did not have the value'
  return `The write of ${value} completed on ${formatReplicaNames(acks)} at step ${step}. This later read used only ${formatReplicaNames(answered)}, ${reason}.`
}

/** Explains in a few words why a get is stale. */
export const summarizeMissedPut = ({ value, isDropped }: WriteMissedByRead): string =>
  isDropped ? `${value} has an older timestamp` : `missed the write of ${value}`
