import type { AmpleSetContext, PendingMessage } from '../../../engine/checker/modelCheckSpec.ts'
import { isModelCheckerOperationId } from '../../../engine/checker/nodeTransitions.ts'
import type { QuorumMessage, QuorumNodeState, QuorumTimer } from '../messages.ts'
import { findOnlyGetOfClient } from './freshGets.ts'
import type { QuorumScenarioTraits } from './scenarioTraits.ts'
import { checksOnlyQuorumOverlap } from './unreadValues.ts'

/**
 * Returns the reads of one get as an ample set. If stored values do not matter, a get that has started is independent
 * of all other operations, so it can choose its read quorum first.
 */
export function findAmpleSetOfReadRequests(
  context: AmpleSetContext<QuorumNodeState, QuorumMessage, QuorumTimer>,
  traits: QuorumScenarioTraits,
): readonly PendingMessage<QuorumMessage>[] | undefined {
  if (traits.hasRepair || !checksOnlyQuorumOverlap(context.world.operations, traits)) return undefined
  const first = context.messages.find(
    ({ message }) => message.kind === 'read' && isModelCheckerOperationId(message.operation),
  )
  const get = first && findOnlyGetOfClient(context.world.state(first.from))
  if (get === undefined) return undefined
  const reads = context.messages.filter(({ message }) => message.kind === 'read' && message.operation === get.id)
  // After a lost read, a get can still succeed with other replicas: it asks the remaining replicas or answers locally.
  const hasSecondChance = get.asked.length < get.replicas.length || traits.quorum.unreachable === 'answerLocal'
  const canLoseRead =
    context.faultsLeft.losses > 0 ||
    context.actions.some(
      (action) =>
        action.do === 'partition' ||
        (['crash', 'fail'].includes(action.do) && reads.some(({ to }) => to === action.node)),
    )
  return hasSecondChance && canLoseRead ? undefined : reads
}
