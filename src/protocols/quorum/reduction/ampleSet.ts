import type { AmpleSetContext, PendingMessage } from '../../../engine/checker/modelCheckSpec.ts'
import { isModelCheckerOperationId } from '../../../engine/checker/nodeTransitions.ts'
import type { Address, OperationId } from '../../../engine/kernel/role.ts'
import type { World } from '../../../engine/kernel/world.ts'
import { areSeparatedByPartition, type NetworkPartition } from '../../../engine/network/partition.ts'
import { isPutRequest, quorumRequestOf } from '../invariants/checkOperation.ts'
import type { QuorumMessage, QuorumMessageOf, QuorumNodeState, QuorumTimer } from '../messages.ts'
import { hasNewerVersion } from '../versions.ts'
import { isWriteObsolete } from './equivalentStates.ts'
import { isGetCertainlyFresh } from './freshGets.ts'
import { findAmpleSetOfReadRequests } from './readQuorums.ts'
import { areGetResultsUnused, type QuorumScenarioTraits } from './scenarioTraits.ts'
import { checksOnlyQuorumOverlap, doLaterPutsHaveNewerTimestamps } from './unreadValues.ts'

type Context = AmpleSetContext<QuorumNodeState, QuorumMessage, QuorumTimer>
type Pending = PendingMessage<QuorumMessage>
type Write = QuorumMessageOf<'write' | 'repair'>

/**
 * Returns a function that looks for one message to deliver at once. Such a message is a left mover (Lipton, 1975): if
 * some
 * run violates the property, then so does a run that delivers this message first.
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
  // `SetsOverlap`: it reads the write quorum, and the order of the acks selects that quorum.
  const deliversAcks = canGetsRunAhead && !checks('SetsOverlap')
  // A response can be delivered at once, because delaying its read request has the same effect as delaying the
  // response.
  // The get may then receive its responses in another order. That order matters with unequal votes, with asynchronous
  // read repair, and if the get takes the first response.
  const deliversResponses =
    canGetsRunAhead && traits.hasEqualVotes && !traits.takesFirstResponse && quorum.read !== 'asyncRepair'
  // If nothing uses the results of gets, their reads can be delivered at once, because a get then only delays its
  // client.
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
  // A replica that keeps the newest version can lack a put only at the moment when that put returns.
  const checksOnlyReturningPuts =
    checks('EveryPutOnWReplicas') &&
    areGetResultsUnused(traits) &&
    traits.isMonotonic &&
    traits.areRefusalsOptional &&
    !(traits.hasAction('antiEntropy') && traits.canLoseMessages)
  const crashingNodes = traits.actions.filter((action) => ['crash', 'fail'].includes(action.do)).map(({ node }) => node)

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
        if (deliversAcks && isWriteObsolete(message, context.world.state(to), traits)) return true
        if (isWriteUnobserved(message, to, context)) return true
        return (
          deliversWrites &&
          isWriteUndisturbed(pending, context) &&
          leavesReplicasInDisagreement(message, to, context.world)
        )
      case 'tree':
      case 'copies':
      case 'inSync':
        // In this case anti-entropy only adds values. It cannot cause a violation, so its messages need no other order.
        return checksOnlyReturningPuts && !pending.isInitial
      default:
        return false
    }
  }

  /**
   * Whether the order of the writes alone can select every write quorum. If stored values do not matter, a write can
   * arrive as late as its reply would, unless its replica crashes in between.
   */
  function canWriteWaitInstead({ from }: Pending, operation: OperationId, { world }: Context): boolean {
    if (!isModelCheckerOperationId(operation) || crashingNodes.includes(from)) return false
    // With several writers, a delayed write could miss a refusal that was set before the search.
    if (traits.hasAction('refuse') && !traits.hasOneWriter) return false
    return checksOnlyQuorumOverlap(world.operations, traits)
  }

  /**
   * Whether no operation counts the reply to this write, and the property cannot depend on the value that it stores.
   */
  function isWriteUnobserved(write: Write, to: Address, { world }: Context): boolean {
    const receiver = world.state(to)
    if (receiver?.role !== 'replica' || receiver.refusing > 0) return false
    const { operations } = world
    const pendingPuts = operations.filter((operation) => operation.returned_us === undefined && isPutRequest(operation))
    if (checksOnlyQuorumOverlap(operations, traits))
      return !pendingPuts.some(({ id, idInNodeStates = id }) => idInNodeStates === write.operation)
    // Every put that starts later gets a newer version, so this value cannot count as a replica of such a put.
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
    if (traits.actions.some((action) => action.do === 'antiEntropy' && [action.node, action.with].includes(to)))
      return false
    return !context.actions.some((action) =>
      action.do === 'partition'
        ? areSeparatedByPartition(action.groups as NetworkPartition, from, to)
        : action.node === to,
    )
  }

  /** Whether `ReplicasAgree` is false after the write, so that the search still reports it as temporarily false. */
  function leavesReplicasInDisagreement({ key, copy }: Write, to: unknown, world: World<QuorumNodeState>): boolean {
    return quorum.replicasOf(key).some((name) => {
      const other = world.state(name)
      const isOutdated = other?.role === 'replica' && hasNewerVersion(copy, other.copies[key])
      return name !== to && isOutdated && world.status(name) === 'up'
    })
  }

  return (context) => {
    const found = context.messages.find((pending) => isLeftMover(pending, context))
    if (found !== undefined) return [found]
    return deliversResponses ? findAmpleSetOfReadRequests(context, traits) : undefined
  }
}
