import type { OperationId } from '../../../engine/kernel/role.ts'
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
import type { DisplayedGet } from './displayedOperations.ts'
import { messagesOfQuorumOperation } from './operationMessages.ts'

/**
 * A put that a get should have seen: it returned ok before the get began, and it is more recent than the value that the
 * get returned.
 */
export interface PutMissedByGet {
  readonly id: OperationId
  readonly value: string
  readonly version: WriteVersion
  /** The replicas that had acknowledged the put when it returned. */
  readonly acks: readonly QuorumNodeName[]
  /** The step in which the last of these acks arrived. */
  readonly returnedStep: number
  /**
   * Whether clock skew made the put's version look older than the returned value, so the replicas discarded the put.
   */
  readonly isDropped: boolean
}

/** The messages that acknowledge a put: a replica's ack or the leader's reply. */
const REPLIES: ReadonlySet<QuorumMessage['kind']> = new Set(['ack', 'reply'])

/**
 * Returns the put that a stale get missed, or undefined if the get is fresh or has not returned ok. This needs global
 * knowledge, because each client sees only its own messages.
 */
export function findPutMissedByGet(
  frame: Frame<unknown>,
  get: Pick<DisplayedGet, 'id' | 'key'> | undefined,
): PutMissedByGet | undefined {
  const operation = get && findOperationById(frame.operations, get.id)
  const evaluation = (operation?.judgement as QuorumOperationVerdict | undefined)?.get
  if (get === undefined || operation === undefined) return undefined
  if (evaluation === undefined || evaluation.fresh) return undefined
  const { newest } = evaluation
  const put = frame.operations.find((operation) => {
    const request = operation.description as QuorumRequest
    return (
      request.do === 'put' &&
      request.key === get.key &&
      newest !== null &&
      didOperationSucceed(operation) &&
      compareVersions(versionWrittenByPut(operation), newest) === 0
    )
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
    acks,
    returnedStep: Math.max(...ends),
    isDropped: isOlder(versionWrittenByPut(put), (operation.result as QuorumGetResult).copy),
  }
}

/** Without vector clocks, the version order alone decides which of two values a replica keeps. */
const isOlder = (version: WriteVersion, than: ReplicaValue | null) =>
  than !== null && version.clock === undefined && compareVersions(version, than.version) < 0

/** Explains in two sentences why a get is stale. */
export function explainStaleRead(get: DisplayedGet, missed: PutMissedByGet, places: StepToPositionMapping): string {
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
export const summarizeMissedPut = ({ value, isDropped }: PutMissedByGet): string =>
  isDropped ? `${value} has an older timestamp` : `missed the write of ${value}`

/** Further names are shown only as a count. */
const MAX_LISTED_NAMES = 3

/** "N1", "N1 and N2", "N1, N2 and N3", "N1, N2, N3 and 2 more". */
export function formatReplicaNames(all: readonly QuorumNodeName[]): string {
  const names =
    all.length > MAX_LISTED_NAMES + 1
      ? [...all.slice(0, MAX_LISTED_NAMES), `${all.length - MAX_LISTED_NAMES} more`]
      : all
  return names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`
}
