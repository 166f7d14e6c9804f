import type { ModelCheckBounds, ModelCheckSpec } from '../../engine/checker/modelCheckSpec.ts'
import type { OperationId } from '../../engine/kernel/role.ts'
import { findById } from '../../engine/text/collections.ts'
import type { QuorumAction, QuorumScenario } from './config.ts'
import type {
  QuorumClientState,
  QuorumGetResult,
  QuorumGetState,
  QuorumMessage,
  QuorumNodeState,
  QuorumPutResult,
  QuorumRequest,
  QuorumTimer,
} from './messages.ts'
import { createQuorumModelCheckReduction } from './reduction/reduction.ts'
import { findQuorumScenarioTraits, type QuorumScenarioTraits } from './reduction/scenarioTraits.ts'
import { includesAllVersions } from './versions.ts'
import { firstRepliesFormingQuorum, sortRepliesBySender } from './votes.ts'

type QuorumModelCheckSpec = ModelCheckSpec<QuorumNodeState, QuorumMessage, QuorumTimer, QuorumAction>

/**
 * Returns the model checker's settings. They consist of the basic settings, which every search uses, and of extra
 * state-space reductions, which the command `check --plain` turns off.
 */
export function createQuorumModelCheckSpec(
  scenario: QuorumScenario,
  property: string | undefined,
  bounds: ModelCheckBounds,
): QuorumModelCheckSpec {
  const traits = findQuorumScenarioTraits(scenario, property, bounds)
  return {
    ...createPlainSpec(scenario, property, traits),
    reduction: createQuorumModelCheckReduction(scenario, bounds, traits),
  }
}

/**
 * Defines what the model checker may ignore: finished operations, messages to finished operations, and the identity of
 * interchangeable replicas.
 */
function createPlainSpec(
  { config, actions, instead }: QuorumScenario,
  property: string | undefined,
  traits: QuorumScenarioTraits,
): QuorumModelCheckSpec {
  const { nodes, n, read, scheme, placement } = config
  // The model checker must not merge states if the arrival order of messages affects the result. This is the case with
  // asynchronous read repair, with a non-quorum scheme, and if a get returns its first response.
  const isOrderRelevant = read === 'asyncRepair' || scheme !== 'quorum' || instead?.['get.return'] !== undefined
  if (isOrderRelevant) return {}
  const named = JSON.stringify([actions, placement])
  const isNamed = nodes.some((name) => named.includes(JSON.stringify(name)))
  // Normally, the search ignores a write whose value the replica already has. It must keep such writes if the replica
  // can lose the value or refuse the write.
  const keepsAllWrites = !traits.isMonotonic || traits.hasAction('refuse')
  return {
    // Replicas are interchangeable if each of them stores every key and has the same number of votes, and the scenario
    // mentions no specific replica in its actions or its placement.
    symmetricNodes: nodes.length === n && !isNamed && traits.hasEqualVotes ? nodes : [],
    relevantResult: ({ description, result, judgement }) => {
      const { status } = result as QuorumPutResult | QuorumGetResult
      if (property !== 'Linearizable') return [result, judgement]
      return (description as QuorumRequest).do === 'put' ? status : [status, (result as QuorumGetResult).copy]
    },
    isMessageRelevant: (message, sender, receiver, isDone) =>
      (keepsAllWrites && (message.kind === 'write' || message.kind === 'repair')) ||
      isRelevant(message, sender, receiver, isDone),
    canonicalState: (state) => (state.role === 'client' ? withoutReturned(state) : state),
  }
}

function withoutReturned(client: QuorumClientState): QuorumClientState {
  const pending = client.operations.filter(({ status }) => status === 'pending')
  return { ...client, operations: pending.map((op) => (op.do === 'put' ? op : withSortedAnswers(op))), returned: [] }
}

/**
 * Normalizes a get's responses, so that equivalent states compare equal. They are sorted by sender, because their
 * arrival order does not change which is newest. Once the get has started a repair, responses after the first R are
 * dropped.
 */
function withSortedAnswers(op: QuorumGetState): QuorumGetState {
  const answers = op.repair === null ? op.answers : firstRepliesFormingQuorum(op.answers, op)
  return { ...op, answers: sortRepliesBySender(answers) }
}

/** Whether an operation is waiting for the message, or the message can change a replica's state. */
function isRelevant(
  message: QuorumMessage,
  sender: QuorumNodeState,
  receiver: QuorumNodeState,
  isDone: (operation: OperationId) => boolean,
): boolean {
  switch (message.kind) {
    case 'read':
      return needsMoreResponses(sender, message.operation)
    case 'answer':
      return needsMoreResponses(receiver, message.operation)
    case 'ack':
    case 'refused':
      return !isDone(message.operation)
    case 'write':
    case 'repair': {
      const isHint = message.kind === 'write' && message.home !== undefined
      if (receiver.role !== 'replica' || isHint) return true
      return !isDone(message.operation) || !includesAllVersions(receiver.copies[message.key], message.copy)
    }
    default:
      return true
  }
}

/** Whether a client is still waiting for responses to a get. */
function needsMoreResponses(client: QuorumNodeState, operation: OperationId): boolean {
  const op = client.role === 'client' ? findById(client.operations, operation) : undefined
  return op?.do === 'get' && op.status === 'pending' && op.repair === null
}
