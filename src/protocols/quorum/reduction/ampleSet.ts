import type { AmpleSetContext, PendingMessage } from '../../../engine/checker/modelCheckSpec.ts'
import { isModelCheckerOperationId } from '../../../engine/checker/nodeTransitions.ts'
import type { World } from '../../../engine/kernel/world.ts'
import { areSeparatedByPartition, type NetworkPartition } from '../../../engine/network/partition.ts'
import type { QuorumMessage, QuorumNodeState, QuorumTimer } from '../messages.ts'
import { hasNewerVersion } from '../versions.ts'
import { isWriteObsolete } from './equivalentStates.ts'
import { isGetCertainlyFresh } from './freshGets.ts'
import { areGetResultsUnused, type QuorumSearchTraits } from './scenarioTraits.ts'

type Context = AmpleSetContext<QuorumNodeState, QuorumMessage, QuorumTimer>
type Write = Extract<QuorumMessage, { kind: 'write' | 'repair' }>

/**
 * Returns a function that finds one message to deliver at once. Such a message is a left mover (Lipton, 1975): if some
 * run violates the property, then so does a run that delivers this message first.
 */
export function createQuorumAmpleSet(
  traits: QuorumSearchTraits,
): (context: Context) => readonly PendingMessage<QuorumMessage>[] | undefined {
  const { quorum, checks } = traits
  const isRepairBlocking = traits.hasRepair && quorum.read !== 'asyncRepair'
  // A get that is ahead of time sends its repair earlier, when a network partition or a crash might still destroy it.
  const canGetsRunAhead = !isRepairBlocking || !traits.canLoseMessages
  // An earlier return only adds real-time constraints, and the client's next action can still wait. The order of acks
  // selects the write quorum, which only `SetsOverlap` reads.
  const deliversAcks = canGetsRunAhead && !checks('SetsOverlap')
  // A read does not change the replica, so the reads whose responses come too late can be delayed instead. The get then
  // has the same responses in another order, which matters in the three excluded cases.
  const deliversResponses =
    canGetsRunAhead && traits.hasEqualVotes && !traits.takesFirstResponse && quorum.read !== 'asyncRepair'
  // If nothing uses the result of a get, the get only delays its client.
  const deliversReads = areGetResultsUnused(traits) && quorum.read !== 'asyncRepair'
  // The same applies to `FreshReads` once a get can no longer return a stale value.
  const deliversFreshReads =
    !checks('SetsOverlap', 'Linearizable', 'NoInventedValues') &&
    checks('FreshReads') &&
    quorum.read === 'none' &&
    quorum.versions === 'timestamp' &&
    !traits.takesFirstResponse
  // Replicas that keep the newest version end in the same state, no matter in which order the writes arrive.
  const deliversWrites = checks('ReplicasAgree') && areGetResultsUnused(traits) && traits.isMonotonic

  function isLeftMover(pending: PendingMessage<QuorumMessage>, context: Context): boolean {
    const { message, from, to } = pending
    switch (message.kind) {
      case 'ack':
      case 'refused':
        return deliversAcks
      case 'answer':
        // A get that started before the search may have several responses in flight, and their reads are in the past.
        return deliversReads || (deliversResponses && isModelCheckerOperationId(message.operation))
      case 'read':
        return deliversReads || (deliversFreshReads && isGetCertainlyFresh(from, context.world))
      case 'write':
      case 'repair':
        if (deliversAcks && isWriteObsolete(message, context.world.state(to), traits)) return true
        return (
          deliversWrites &&
          isWriteUndisturbed(pending, context) &&
          leavesReplicasInDisagreement(message, to, context.world)
        )
      default:
        return false
    }
  }

  /** Whether the write is certain to be stored, and no other replica can observe when that happens. */
  function isWriteUndisturbed({ from, to }: PendingMessage<QuorumMessage>, context: Context): boolean {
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
    return found && [found]
  }
}
