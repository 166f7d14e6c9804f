import type { Address } from '../../engine/kernel/role.ts'
import type { Sentence } from '../../engine/record/stepNote.ts'
import { formatCount, LIST_WITHOUT_SERIAL_COMMA } from '../../engine/text/plural.ts'
import type { QuorumConfig } from '../../protocols/quorum/config.ts'
import type { WriteArrivingAtReplica } from '../../protocols/quorum/facts.ts'
import { formatReplicaValue, type QuorumOperationState, type QuorumRequest } from '../../protocols/quorum/messages.ts'
import type { ReplicaValue, ReplicaValueOrNil } from '../../protocols/quorum/versions.ts'
import type { QuorumSizeInVotes } from '../../protocols/quorum/votes.ts'
import { countVotes } from '../../protocols/quorum/votes.ts'
import { nodesInSentence } from '../nodesInSentence.ts'
import {
  changedValueInSentence,
  keyInSentence,
  messageInSentence,
  nodeInSentence,
  say,
  wrongValueInSentence,
} from '../sentence.ts'

/** A sentence names at most this many replicas. For a longer list, it gives only the count. */
const MAX_NAMES = 5

/** Returns "N1, N3 and N4" with each name drawn as a node, or only the count if there are many. */
export function replicasInSentence(names: readonly Address[]): Sentence {
  if (names.length > MAX_NAMES) return [`${names.length} replicas`]
  return nodesInSentence(names)
}

/** Names the writes of a read. In an atomic read (ABD), they are a phase of every read and not a repair. */
export const nameWritesOfRead = ({ read }: QuorumConfig) => (read === 'writeBack' ? 'write-back' : 'read repair')

/** Client names that describe a role. A sentence says "the writer" for such a name, not "client writer". */
const ROLE_NAMES: ReadonlySet<Address> = new Set(['writer', 'reader', 'client'])
/**
 * The name of the client in the lab that combines all systems. Sentences call it "the store client", because "the
 * store" would mean the whole key-value store.
 */
const STORE_CLIENT = 'store'

/** Names a client at the start of a sentence: "The writer", "The store client", "Client alice". */
export function clientAtSentenceStart(name: Address): Sentence {
  if (name === STORE_CLIENT) return say`The ${nodeInSentence(name)} client`
  return ROLE_NAMES.has(name) ? say`The ${nodeInSentence(name)}` : say`Client ${nodeInSentence(name)}`
}

/** Names a client inside a sentence: "the writer", "client alice". */
export function clientInSentence(name: Address): Sentence {
  if (name === STORE_CLIENT) return say`the ${nodeInSentence(name)} client`
  return ROLE_NAMES.has(name) ? say`the ${nodeInSentence(name)}` : say`client ${nodeInSentence(name)}`
}

/** Formats progress toward a quorum: "1 of 2 acks". */
export function formatReplyCountTowardQuorum(have: number, need: number, noun: string): string {
  return `${have} of ${formatCount(need, noun)}`
}

/** Formats the progress that replies from `senders` make: "1 of 2 acks", or "3 of 4 votes" with weighted voting. */
export function formatQuorumProgress(
  senders: readonly string[],
  { need, votes }: QuorumSizeInVotes,
  noun: string,
): string {
  if (votes === undefined) return formatReplyCountTowardQuorum(senders.length, need, noun)
  const have = countVotes(senders, votes)
  return have > need ? `${have} votes (${need} needed)` : formatReplyCountTowardQuorum(have, need, 'vote')
}

/** Formats the size of a quorum: "2 acks", or "4 votes" with weighted voting. */
export const formatQuorumSize = ({ need, votes }: QuorumSizeInVotes, noun: string): string =>
  formatCount(need, votes === undefined ? noun : 'vote')

export const replicaValueInSentence = (copy: ReplicaValueOrNil) => messageInSentence(formatReplicaValue(copy))

/** Describes how a write changes a stored value: "key x from V1 to V2". */
export const keyUpdateInSentence = ({ key, old, copy }: WriteArrivingAtReplica): Sentence =>
  say`${keyInSentence(key)} ${changedValueInSentence(`from ${formatReplicaValue(old)} to ${formatReplicaValue(copy)}`)}`

export const formatWriteIsNewerCondition = ({ old, copy }: WriteArrivingAtReplica): string =>
  `${formatReplicaValue(copy)} newer than ${formatReplicaValue(old)}`

/** Names an operation in a sentence: "put(x, V1)" or "get(x)". */
export const quorumCallInSentence = (op: QuorumRequest) =>
  messageInSentence(op.do === 'put' ? `put(${op.key}, ${op.value})` : `get(${op.key})`)

/** Says how an operation ended: "put(x, V1) fails", "get(x) returns V1". `result` is the value that a get returns. */
export function quorumOutcomeInSentence(op: QuorumOperationState, result?: ReplicaValue | null): Sentence {
  const outcome =
    op.status === 'ok'
      ? changedValueInSentence(`returns ${op.do === 'put' ? 'ok' : formatReplicaValue(result)}`)
      : wrongValueInSentence(op.status === 'failed' ? 'fails' : 'is unavailable')
  return say`${quorumCallInSentence(op)} ${outcome}`
}

/** A long list shows this many names, and only counts the rest. */
const MAX_LISTED_NAMES = 3

/** Formats names as a list, such as "N1 and N2" or "N1, N2, N3 and 2 more". */
export function formatReplicaNames(all: readonly string[]): string {
  const names =
    all.length > MAX_LISTED_NAMES + 1
      ? [...all.slice(0, MAX_LISTED_NAMES), `${all.length - MAX_LISTED_NAMES} more`]
      : all
  return LIST_WITHOUT_SERIAL_COMMA.format(names)
}
