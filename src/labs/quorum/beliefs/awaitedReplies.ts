// Compares the replies that a client waits for with the replies that can still arrive.
import { isNodeUp } from '../../../engine/kernel/world.ts'
import { areSeparatedByPartition } from '../../../engine/network/partition.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import { distinctItems, withoutItems } from '../../../engine/text/collections.ts'
import { replicasInSentence } from '../../../narration/quorum/phrases.ts'
import { joinSentences, say } from '../../../narration/sentence.ts'
import type {
  QuorumMessage,
  QuorumNodeName,
  QuorumNodeState,
  QuorumOperationState,
} from '../../../protocols/quorum/messages.ts'
import { countVotes, sendersOfReplies } from '../../../protocols/quorum/votes.ts'
import { messagesOfQuorumOperation } from '../model/operationMessages.ts'
import { asQuorumReplicaState, type QuorumMessageRecord } from '../model/typedFrame.ts'

/** A request as its client has recorded it. */
export interface ClientRequest {
  readonly client: QuorumNodeName
  readonly op: QuorumOperationState
}

/** The replies that a request collects now. A read with a blocking repair collects responses and then acknowledgments. */
interface ReplyRound {
  readonly isWrite: boolean
  readonly need: number
  readonly replied: readonly QuorumNodeName[]
  readonly refused: readonly QuorumNodeName[]
  readonly awaited: readonly QuorumNodeName[]
}

export function findReplyRound(op: QuorumOperationState): ReplyRound {
  const createRound = (asked: readonly QuorumNodeName[], round: Omit<ReplyRound, 'awaited'>): ReplyRound => ({
    ...round,
    awaited: withoutItems(distinctItems(asked), [...round.replied, ...round.refused]),
  })
  const leader = op.term === undefined ? undefined : op.replicas.slice((op.term - 1) % op.replicas.length).slice(0, 1)
  if (op.do === 'put') {
    const asked = leader ?? [...op.replicas, ...op.standIns.map(({ node }) => node)]
    return createRound(asked, { isWrite: true, need: op.need, replied: op.acks, refused: op.refused })
  }
  const { repair, need, answers } = op
  return repair?.need
    ? createRound(repair.to, { isWrite: true, need: repair.need, replied: repair.acks, refused: repair.refused })
    : createRound(leader ?? op.asked, { isWrite: false, need, replied: sendersOfReplies(answers), refused: [] })
}

type Obstacle = 'crash' | 'partition' | 'lostRequest' | 'lostReply'

/** The state of one awaited reply. Without an obstacle, `message` is the request or the reply in flight, if any. */
interface AwaitedReply {
  readonly node: QuorumNodeName
  readonly obstacle?: Obstacle
  readonly message?: QuorumMessage | undefined
}

const READ_MESSAGE_KINDS: ReadonlySet<QuorumMessage['kind']> = new Set(['read', 'answer'])

export function listAwaitedReplies(frame: Frame, { client, op }: ClientRequest): AwaitedReply[] {
  if (op.status !== 'pending') return []
  const { awaited, isWrite } = findReplyRound(op)
  const messages = messagesOfQuorumOperation(frame, op.id).filter(
    ({ message }) => !(isWrite && READ_MESSAGE_KINDS.has(message.kind)),
  )
  const isInFlight = ({ endStep }: QuorumMessageRecord) => endStep > frame.cursor
  return awaited.map((node): AwaitedReply => {
    const exchanged = messages.filter(({ from, to }) => [from, to].includes(node) && [from, to].includes(client))
    const isSeparated = areSeparatedByPartition(frame.networkPartition, client, node)
    // A reply that has left its replica survives the replica's crash.
    const reply = exchanged.find((record) => record.from === node && isInFlight(record))
    if (reply && !isSeparated) return { node, message: reply.message }
    if (!isNodeUp(frame, node)) return { node, obstacle: 'crash' }
    if (isSeparated) return { node, obstacle: 'partition' }
    const [request, last] = [exchanged.find(isInFlight), exchanged.at(-1)]
    // A leader that has received the request may still be waiting for its followers.
    if (request || !last?.lost) return { node, message: request?.message }
    return { node, obstacle: last.from === client ? 'lostRequest' : 'lostReply' }
  })
}

const OBSTACLE_CLAUSES: Readonly<Record<Obstacle, (nodes: Sentence, isPlural: boolean) => Sentence>> = {
  crash: (nodes, isPlural) => say`${nodes} ${isPlural ? 'have' : 'has'} crashed`,
  partition: (nodes, isPlural) => say`${nodes} ${isPlural ? 'are' : 'is'} unreachable`,
  lostRequest: (nodes, isPlural) => say`the ${isPlural ? 'requests' : 'request'} to ${nodes} got lost`,
  lostReply: (nodes, isPlural) => say`the ${isPlural ? 'replies' : 'reply'} from ${nodes} got lost`,
}

/** Says why awaited replies cannot arrive, as in "N1 has crashed". Undefined if all of them can. */
export function describeMissingReplies(frame: Frame, request: ClientRequest): Sentence | undefined {
  const groups = Map.groupBy(listAwaitedReplies(frame, request), ({ obstacle }) => obstacle)
  const clauses = [...groups].flatMap(([obstacle, replies]) =>
    obstacle
      ? [OBSTACLE_CLAUSES[obstacle](replicasInSentence(replies.map(({ node }) => node)), replies.length > 1)]
      : [],
  )
  return clauses.length > 0 ? joinSentences(clauses) : undefined
}

export type EndOfWait = 'quorum' | 'refusals' | 'fallback' | 'retry' | 'timeout'

/** Returns the event that will end the wait for a missing reply, unless another fault or a repair comes first. */
export function predictEndOfWait(frame: Frame, request: ClientRequest): EndOfWait {
  const { op } = request
  if (op.term !== undefined) return op.do === 'get' && op.asked.length < op.replicas.length ? 'retry' : 'timeout'
  const { isWrite, need, replied, refused } = findReplyRound(op)
  const isRefusal = ({ node, message }: AwaitedReply) =>
    message?.kind === 'refused' ||
    (isWrite && message?.kind !== 'ack' && Boolean(asQuorumReplicaState(frame.state(node))?.refusing))
  const coming = listAwaitedReplies(frame, request).filter(({ obstacle }) => obstacle === undefined)
  const countWith = (nodes: readonly QuorumNodeName[], replies: readonly AwaitedReply[]) =>
    countVotes([...nodes, ...replies.map(({ node }) => node)], op.votes)
  const refusals = coming.filter(isRefusal)
  if (countWith(replied, withoutItems(coming, refusals)) >= need) return 'quorum'
  if (op.standInTimer !== null) return 'fallback'
  if (countWith(refused, refusals) > countVotes(op.replicas, op.votes) + op.standIns.length - need) return 'refusals'
  return op.do === 'get' && !isWrite && withoutItems(op.replicas, op.asked).length > 0 ? 'retry' : 'timeout'
}

/** Returns the unfinished requests of the running clients, oldest first. */
export function listPendingRequests(frame: Frame<QuorumNodeState>): ClientRequest[] {
  return frame.addresses
    .flatMap((address) => {
      const state = frame.state(address)
      const operations = state?.role === 'client' && isNodeUp(frame, address) ? state.operations : []
      return operations.filter(({ status }) => status === 'pending').map((op) => ({ client: String(address), op }))
    })
    .sort((a, b) => a.op.id - b.op.id)
}

/** Returns a request that waits for a reply in vain. A request that cannot reach its quorum is preferred. */
export function findBlockedRequest(frame: Frame<QuorumNodeState>): ClientRequest | undefined {
  const blocked = listPendingRequests(frame).filter((request) => describeMissingReplies(frame, request))
  return blocked.find((request) => predictEndOfWait(frame, request) !== 'quorum') ?? blocked[0]
}
