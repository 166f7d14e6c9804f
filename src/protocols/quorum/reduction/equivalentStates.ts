import type { OperationId } from '../../../engine/kernel/role.ts'
import type { UserOperation } from '../../../engine/kernel/world.ts'
import {
  didOperationSucceed,
  isPutRequest,
  type QuorumOperationVerdict,
  quorumRequestOf,
} from '../invariants/checkOperation.ts'
import type {
  QuorumGetResult,
  QuorumGetState,
  QuorumMessage,
  QuorumNodeState,
  QuorumPutResult,
  QuorumPutState,
  ReadRepairState,
} from '../messages.ts'
import type { KeyWithReplicaValue } from '../versions.ts'
import { hasNewerVersion, mergeNewestVersions } from '../versions.ts'
import { sortRepliesBySender } from '../votes.ts'
import { areGetResultsUnused, type QuorumScenarioTraits } from './scenarioTraits.ts'
import { isOnlyQuorumOverlapRelevant } from './unreadValues.ts'

/**
 * Simplifies a node's state, so that the model checker treats equivalent states as equal. Removes the data that only
 * the narration reads, and sorts the lists whose order does not matter. Also removes each operation that has returned,
 * unless a late response can still start an asynchronous read repair.
 */
export function canonicalQuorumState(state: QuorumNodeState, traits: QuorumScenarioTraits): QuorumNodeState {
  if (state.role !== 'client') return state
  const operations = state.operations.map((op) => (op.do === 'put' ? canonicalPut(op) : canonicalGet(op, traits)))
  if (traits.quorum.read === 'asyncRepair') return { ...state, operations }
  return { ...state, operations: operations.filter(({ status }) => status === 'pending'), returned: [] }
}

function canonicalPut({ newerAt: _newerAt, ...op }: QuorumPutState): QuorumPutState {
  if (op.status !== 'pending') return { ...op, acks: [], refused: [] }
  return { ...op, acks: op.acks.toSorted(), refused: op.refused.toSorted() }
}

function canonicalGet(op: QuorumGetState, traits: QuorumScenarioTraits): QuorumGetState {
  const repair = op.repair && canonicalRepair(op.repair)
  const sorted = sortRepliesBySender(op.answers)
  const { read } = traits.quorum
  if (traits.takesFirstResponse) return { ...op, repair }
  // After a repair has started, the responses only determine the read quorum that the get reports.
  if (repair !== null && read !== 'asyncRepair')
    return { ...op, repair, answers: traits.checks('SetsOverlap') ? op.answers : [] }
  // Keep each replica's value, because these two modes repair only the replicas that responded with an old value.
  if (read === 'asyncRepair' || read === 'blockingRepair') return { ...op, repair, answers: sorted }
  // Otherwise, the get uses only the newest value, no matter which replica sent it.
  const isUnused =
    areGetResultsUnused(traits) || (!traits.hasRepair && traits.hasOneWriter && isOnlyQuorumOverlapRelevant([], traits))
  const copy = isUnused ? null : mergeNewestVersions(sorted.map((answer) => answer.copy))
  return { ...op, answers: sorted.map(({ from }) => ({ from, copy })) }
}

function canonicalRepair({ copy, to, acks, refused, need }: ReadRepairState): ReadRepairState {
  return { copy, to: to.toSorted(), acks: acks.toSorted(), refused: refused.toSorted(), need }
}

/** Whether a message can still change a replica or the result of an operation. */
export function canQuorumMessageHaveEffect(
  message: QuorumMessage,
  receiver: QuorumNodeState,
  isDone: (operation: OperationId) => boolean,
  traits: QuorumScenarioTraits,
): boolean {
  switch (message.kind) {
    case 'read':
    case 'answer':
      return traits.quorum.read === 'asyncRepair' || !isDone(message.operation)
    case 'ack':
    case 'refused':
      return !isDone(message.operation)
    case 'write':
    case 'repair':
      if (!isDone(message.operation)) return true
      return !(isWriteRedundantAtReplica(message, receiver, traits) || isLateWriteObsolete(message, receiver, traits))
    default:
      return true
  }
}

/**
 * Whether a write can only produce an ack, now and at any later time. The replica already has this version or a newer
 * one, never loses it, and never refuses a write.
 */
export function isWriteRedundantAtReplica(
  { key, copy }: KeyWithReplicaValue,
  receiver: QuorumNodeState | undefined,
  { isMonotonic, hasAction }: QuorumScenarioTraits,
): boolean {
  if (!isMonotonic || hasAction('refuse') || receiver?.role !== 'replica') return false
  return !hasNewerVersion(copy, receiver.copies[key])
}

/**
 * Whether the search can ignore a write whose operation has already returned, because the replica has this version or a
 * newer one. The only possible effect is that a later `refuse` action hits this write instead of another. That is
 * equivalent to a run without the `refuse` action, which the search also tries.
 */
function isLateWriteObsolete(
  { key, copy }: KeyWithReplicaValue,
  receiver: QuorumNodeState,
  { isMonotonic, areRefusalsOptional }: QuorumScenarioTraits,
): boolean {
  if (!isMonotonic || !areRefusalsOptional || receiver.role !== 'replica' || receiver.refusing > 0) return false
  return !hasNewerVersion(copy, receiver.copies[key])
}

/** Returns the parts of a returned operation that the checked properties read. */
export function extractResultFieldsUsedByInvariants(
  operation: UserOperation,
  history: readonly UserOperation[],
  traits: QuorumScenarioTraits,
): unknown {
  const { checks } = traits
  if (!didOperationSucceed(operation)) return false
  if (isPutRequest(operation)) {
    if (!checks('SetsOverlap')) return checks('EveryPutOnWReplicas', 'FreshReads', 'Linearizable', 'ReplicasAgree')
    if (isOnlyQuorumOverlapRelevant(history, traits) && isPutSupersededForAllGets(operation, history)) return false
    return (operation.result as QuorumPutResult).acks.toSorted()
  }
  const { overlaps, fresh, known } = (operation.judgement as QuorumOperationVerdict).get ?? {}
  const failed = [
    checks('SetsOverlap') && !overlaps,
    checks('FreshReads') && !fresh,
    checks('NoInventedValues') && !known,
  ]
  if (checks('Linearizable')) return [failed, (operation.result as QuorumGetResult).copy]
  // The other properties check a get only once, when it returns. Afterward, only failed checks matter, so a get that
  // passed all checks yields false, just like an unsuccessful get.
  return failed.includes(true) && failed
}

/**
 * Whether a later put to the same key succeeded before each pending get started. If so, no get will ever be compared
 * with `put`.
 */
function isPutSupersededForAllGets(put: UserOperation, history: readonly UserOperation[]): boolean {
  const sameKey = history.filter((other) => quorumRequestOf(other).key === quorumRequestOf(put).key)
  const pendingGets = sameKey.filter((other) => !isPutRequest(other) && other.returned_us === undefined)
  return sameKey.some(
    (later) =>
      later.id > put.id &&
      isPutRequest(later) &&
      didOperationSucceed(later) &&
      pendingGets.every((get) => (later.judgement as QuorumOperationVerdict).invoked < get.id),
  )
}

/**
 * Whether a checked property can still depend on the fact that `earlier` returned before `later` started. Each key is
 * checked separately, and failed operations impose no order. Except for linearizability, a get is checked once, when it
 * returns, and only against puts.
 */
export function canOperationOrderAffectVerdict(
  earlier: UserOperation,
  later: UserOperation,
  { checks }: QuorumScenarioTraits,
): boolean {
  if (!didOperationSucceed(earlier) || quorumRequestOf(earlier).key !== quorumRequestOf(later).key) return false
  if (checks('Linearizable')) return true
  return (
    checks('FreshReads', 'SetsOverlap') &&
    isPutRequest(earlier) &&
    (isPutRequest(later) || later.returned_us === undefined)
  )
}
