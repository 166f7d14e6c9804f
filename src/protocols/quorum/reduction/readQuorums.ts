import type { AmpleSetContext, PendingMessage } from '../../../engine/checker/modelCheckSpec.ts'
import { isModelCheckerOperationId } from '../../../engine/checker/operationIds.ts'
import type { QuorumAction } from '../config.ts'
import type { QuorumMessage, QuorumNodeState, QuorumTimer } from '../messages.ts'
import { findGetIfSoleClientOperation } from './freshGets.ts'
import type { QuorumScenarioTraits } from './scenarioTraits.ts'
import { isOnlyQuorumOverlapRelevant } from './unreadValues.ts'

/**
 * Returns the read requests of one get as an ample set: the only events that the model checker must try next. This is
 * safe if stored values do not affect the property, because the get is then independent of all other operations.
 */
export function findAmpleSetOfReadRequests(
  context: AmpleSetContext<QuorumNodeState, QuorumMessage, QuorumTimer, QuorumAction>,
  traits: QuorumScenarioTraits,
): readonly PendingMessage<QuorumMessage>[] | undefined {
  if (traits.hasRepair || !isOnlyQuorumOverlapRelevant(context.world.operations, traits)) return undefined
  const first = context.messages.find(
    ({ message }) => message.kind === 'read' && isModelCheckerOperationId(message.operation),
  )
  const get = first && findGetIfSoleClientOperation(context.world.state(first.from))
  if (get === undefined) return undefined
  const reads = context.messages.filter(({ message }) => message.kind === 'read' && message.operation === get.id)
  // Whether the get can still succeed after a read request is lost. It can if it has replicas left to ask, or if the
  // scenario lets it return without a quorum (`answerLocal`).
  const hasSecondChance = get.asked.length < get.replicas.length || traits.quorum.unreachable === 'answerLocal'
  const canLoseRead =
    context.faultsLeft.losses > 0 ||
    context.actions.some(
      (action) => action.do === 'partition' || (action.do === 'crash' && reads.some(({ to }) => to === action.node)),
    )
  return hasSecondChance && canLoseRead ? undefined : reads
}
