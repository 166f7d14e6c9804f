import type { AmpleSetContext, PendingMessage } from '../../../engine/checker/modelCheckSpec.ts'
import { isModelCheckerOperationId } from '../../../engine/checker/operationIds.ts'
import type { Address, OperationId } from '../../../engine/kernel/role.ts'
import type { World } from '../../../engine/kernel/world.ts'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import { areSeparatedByPartition } from '../../../engine/network/partition.ts'
import type { QuorumAction } from '../config.ts'
import { isPutRequest, quorumRequestOf } from '../invariants/checkOperation.ts'
import type { QuorumMessage, QuorumMessageOf, QuorumNodeState, QuorumTimer } from '../messages.ts'
import { hasNewerVersion } from '../versions.ts'
import { isWriteRedundantAtReplica } from './equivalentStates.ts'
import { isGetCertainlyFresh } from './freshGets.ts'
import { findAmpleSetOfReadRequests } from './readQuorums.ts'
import { areGetResultsUnused, type QuorumScenarioTraits } from './scenarioTraits.ts'
import { doLaterPutsHaveNewerTimestamps, isOnlyQuorumOverlapRelevant } from './unreadValues.ts'

type Context = AmpleSetContext<QuorumNodeState, QuorumMessage, QuorumTimer, QuorumAction>
type Pending = PendingMessage<QuorumMessage>
type Write = QuorumMessageOf<'write' | 'repair'>

/**
 * Returns a function that looks for a message that the model checker can deliver first, without trying other orders.
 * This is safe if the message is a left mover (Lipton, 1975): whenever some run violates the property, a run that
 * delivers this message first violates it too.
 */
export function createQuorumAmpleSetFinder(
  traits: QuorumScenarioTraits,
): (context: Context) => readonly Pending[] | undefined {
  const { quorum, checks } = traits
  const isRepairBlocking = traits.hasRepair && quorum.read !== 'asyncRepair'
  // If a get's messages are delivered early, the get also sends its repair early. A network partition or a crash could
  // then destroy a repair that would otherwise have arrived.
  const canGetsRunAhead = !isRepairBlocking || !traits.canLoseMessages
  // Delivering an ack early only makes its operation return earlier, which cannot hide a violation. The exception is
  // the property `SetsOverlap`. It checks which replicas form the write quorum, and that depends on which acks arrive
  // first.
  const deliversAcks = canGetsRunAhead && !checks('SetsOverlap')
  // The search need not delay a response, because delaying its read request has the same effect. However, the get may
  // then receive its responses in another order. So this rule is off where that order matters: with unequal votes, with
  // asynchronous read repair, and if the get takes the first response.
  const deliversResponses =
    canGetsRunAhead && traits.hasEqualVotes && !traits.takesFirstResponse && quorum.read !== 'asyncRepair'
  // If nothing uses the results of gets, their read requests can be delivered at once. The only effect of a get is then
  // to delay its client's next operation.
  const deliversReads = areGetResultsUnused(traits) && quorum.read !== 'asyncRepair'
  // If only `FreshReads` is checked, a get's result no longer matters once it cannot be stale.
  const deliversFreshReads =
    !checks('SetsOverlap', 'Linearizable', 'NoInventedValues') &&
    checks('FreshReads') &&
    quorum.read === 'none' &&
    quorum.versions === 'timestamp' &&
    !traits.takesFirstResponse
  // Replicas that keep the newest version end in the same state, no matter in which order the writes arrive.
  const deliversWrites = checks('ReplicasAgree') && areGetResultsUnused(traits) && traits.isMonotonic
  // If replicas never lose a version, a put that is on W replicas stays on W replicas. So `EveryPutOnWReplicas` can
  // become false only at the moment when a put returns.
  const checksOnlyReturningPuts =
    checks('EveryPutOnWReplicas') &&
    areGetResultsUnused(traits) &&
    traits.isMonotonic &&
    traits.areRefusalsOptional &&
    !(traits.hasAction('antiEntropy') && traits.canLoseMessages)
  const crashingNodes: readonly Address[] = traits.actions
    .filter((action) => action.do === 'crash')
    .map(({ node }) => node)

  function isLeftMover(pending: Pending, context: Context): boolean {
    const { message, from, to } = pending
    switch (message.kind) {
      case 'ack':
      case 'refused':
        return deliversAcks || canWriteWaitInstead(pending, message.operation, context)
      case 'answer':
        // For a get that started before the search, the order of the responses must be explored. Its read requests have
        // already arrived, so they can no longer be delayed instead.
        return deliversReads || (deliversResponses && isModelCheckerOperationId(message.operation))
      case 'read':
        return deliversReads || (deliversFreshReads && isGetCertainlyFresh(from, context.world))
      case 'write':
      case 'repair':
        if (deliversAcks && isWriteRedundantAtReplica(message, context.world.state(to), traits)) return true
        if (isWriteUnobserved(message, to, context)) return true
        return (
          deliversWrites &&
          isWriteUndisturbed(pending, context) &&
          leavesReplicasInDisagreement(message, to, context.world)
        )
      case 'tree':
      case 'copies':
      case 'inSync':
        // If `checksOnlyReturningPuts` holds, anti-entropy cannot cause a violation, because it only adds values. The
        // search then needs to try only one order of its messages.
        return checksOnlyReturningPuts && !pending.isInitial
      default:
        return false
    }
  }

  /**
   * Whether the search can deliver the reply to a write at once, and still find every write quorum by delaying the
   * write instead. This works if the stored values do not affect the property, and the replica never crashes.
   */
  function canWriteWaitInstead({ from }: Pending, operation: OperationId, { world }: Context): boolean {
    if (!isModelCheckerOperationId(operation) || crashingNodes.includes(from)) return false
    // A replica may have been set to refuse its next write before the search began. With several writers, delaying a
    // write could change which write is refused.
    if (traits.hasAction('refuse') && !traits.hasOneWriter) return false
    return isOnlyQuorumOverlapRelevant(world.operations, traits)
  }

  /**
   * Whether no operation counts the reply to this write, and the property cannot depend on the value that it stores.
   */
  function isWriteUnobserved(write: Write, to: Address, { world }: Context): boolean {
    const receiver = world.state(to)
    if (receiver?.role !== 'replica' || receiver.refusing > 0) return false
    const { operations } = world
    const pendingPuts = operations.filter((operation) => operation.returned_us === undefined && isPutRequest(operation))
    if (isOnlyQuorumOverlapRelevant(operations, traits))
      return !pendingPuts.some(({ id, idInNodeStates = id }) => idInNodeStates === write.operation)
    // Every put that starts later gets a newer version, so storing this older value cannot help a later put to reach W
    // replicas.
    return (
      checksOnlyReturningPuts &&
      !pendingPuts.some((put) => quorumRequestOf(put).key === write.key) &&
      doLaterPutsHaveNewerTimestamps(operations, traits)
    )
  }

  /** Whether the write is certain to be stored, and no other replica can observe when that happens. */
  function isWriteUndisturbed({ from, to }: Pending, context: Context): boolean {
    const receiver = context.world.state(to)
    if (context.faultsLeft.losses > 0 || receiver?.role !== 'replica' || receiver.refusing > 0) return false
    if (traits.actions.some((action) => action.do === 'antiEntropy' && (action.node === to || action.with === to)))
      return false
    return !context.actions.some((action) =>
      action.do === 'partition' ? areSeparatedByPartition(action.groups, from, to) : action.node === to,
    )
  }

  /**
   * Whether some replicas still disagree after this write. Only then may the write be delivered early, because the
   * search must not skip all states in which `ReplicasAgree` is temporarily false.
   */
  function leavesReplicasInDisagreement({ key, copy }: Write, to: unknown, world: World<QuorumNodeState>): boolean {
    return quorum.replicasOf(key).some((name) => {
      const other = world.state(name)
      const isOutdated = other?.role === 'replica' && hasNewerVersion(copy, other.copies[key])
      return name !== to && isOutdated && isNodeUp(world, name)
    })
  }

  return (context) => {
    const found = context.messages.find((pending) => isLeftMover(pending, context))
    if (found !== undefined) return [found]
    return deliversResponses ? findAmpleSetOfReadRequests(context, traits) : undefined
  }
}
