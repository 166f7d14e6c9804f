import type { QuorumContext } from '../facts.ts'
import type { QuorumNodeName, QuorumReplicaState } from '../messages.ts'
import type { QuorumSettings } from '../settings.ts'
import type { ReplicaValue } from '../versions.ts'
import { buildMerkleTree, getMerkleLevel } from './merkle.ts'
import type { AntiEntropyMessage, AntiEntropyTrafficCounts, MerkleComparison } from './messages.ts'

/**
 * A replica restarts a comparison after this many anti-entropy rounds without a reply. Each restart doubles the number.
 */
const INITIAL_TIMEOUT_ROUNDS = 4

/** Identifies the comparison that a message belongs to. */
export type AntiEntropyComparisonId = Pick<MerkleComparison, 'by' | 'round'> & { readonly periodic: boolean }

/** Replica `n` and its environment, while it compares its data with the replica `other`. */
export interface AntiEntropyHandlerContext {
  readonly n: QuorumReplicaState
  readonly other: QuorumNodeName
  readonly quorum: QuorumSettings
  readonly ctx: QuorumContext
}

/** Creates a replica's side of a comparison, with a Merkle tree of its current data. */
export function beginMerkleComparison(
  pair: AntiEntropyHandlerContext,
  { by, round }: AntiEntropyComparisonId,
  spent: AntiEntropyTrafficCounts,
): MerkleComparison {
  const { n, other, quorum } = pair
  const shared = getOwnValuesOfKeysSharedWithPeer(pair)
  const replaced = findUnfinishedMerkleComparison(n, other, by)
  const open = n.comparisons.filter((comparison) => !comparison.done && comparison !== replaced)
  const comparison: MerkleComparison = {
    with: other,
    by,
    round,
    depth: quorum.merkleDepth,
    tree: buildMerkleTree(shared, quorum.merkleDepth),
    compared: {},
    asked: [],
    repaired: [],
    spent: { ...spent },
    keys: shared.length,
    waited: 0,
    // Each restart doubles the timeout, so the comparison eventually has enough time to finish, however slow the
    // network is.
    patience: replaced === undefined ? INITIAL_TIMEOUT_ROUNDS : 2 * replaced.patience,
    done: false,
  }
  n.comparisons = [...open, comparison]
  // Read the comparison back from the node's state, so that the caller's changes to it are recorded as changes of that
  // state.
  return n.comparisons.at(-1) as MerkleComparison
}

/**
 * Returns the unfinished comparison with the replica `other` that the replica `by` started. In a pair of replicas, each
 * can have started at most one unfinished comparison.
 */
export function findUnfinishedMerkleComparison(
  n: QuorumReplicaState,
  other: QuorumNodeName,
  by: QuorumNodeName,
): MerkleComparison | undefined {
  return n.comparisons.find((comparison) => !comparison.done && comparison.by === by && comparison.with === other)
}

/** Returns a replica's values for the keys that both replicas are responsible for. */
export function getOwnValuesOfKeysSharedWithPeer({
  n,
  other,
  quorum,
  ctx,
}: AntiEntropyHandlerContext): [string, ReplicaValue][] {
  return Object.entries(n.copies).filter(([key]) => {
    const replicas = quorum.replicasOf(key)
    return replicas.includes(ctx.self) && replicas.includes(other)
  })
}

/**
 * Records the result for the hashes that this replica sent: the tree nodes in `different` differ, and the rest match.
 */
export function recordHashComparisonResults(comparison: MerkleComparison, different: readonly string[]): void {
  for (const path of comparison.asked) {
    comparison.compared[path] = different.includes(path) ? 'different' : 'same'
  }
  comparison.asked = []
}

/** Adds a message to the comparison's traffic counts, and returns a copy of the counts to send with the message. */
export function addMessageToTrafficCounts(
  comparison: MerkleComparison,
  hashes: number,
  copies: number,
): AntiEntropyTrafficCounts {
  comparison.spent = {
    messages: comparison.spent.messages + 1,
    hashes: comparison.spent.hashes + hashes,
    copies: comparison.spent.copies + copies,
  }
  return { ...comparison.spent }
}

/** Returns the comparison that a message belongs to, and updates its counters. A new root hash begins a comparison.
 * Returns undefined if the comparison has finished or the message is a duplicate.
 */
export function matchMessageToMerkleComparison(
  pair: AntiEntropyHandlerContext,
  message: AntiEntropyMessage,
): MerkleComparison | undefined {
  const { n, other } = pair
  const isSamePair = (comparison: MerkleComparison) => comparison.by === message.by && comparison.with === other
  if (message.kind === 'tree') {
    // The root hash is not new if it is a duplicate, or if a later round between the same replicas has overtaken it.
    const isKnown = n.comparisons.some((comparison) => isSamePair(comparison) && comparison.round >= message.round)
    if (message.level === 0 && !isKnown) beginMerkleComparison(pair, message, message.spent)
  }
  const found = n.comparisons.find((comparison) => isSamePair(comparison) && comparison.round === message.round)
  if (found === undefined || found.done || !isExpectedLevel(found, message)) return undefined
  found.spent = { ...message.spent }
  found.waited = 0
  return found
}

/** Whether the received hashes are one level below the hashes that this replica sent last. */
function isExpectedLevel({ asked }: MerkleComparison, message: AntiEntropyMessage): boolean {
  const [last] = asked
  if (message.kind !== 'tree') return true
  return message.level === (last === undefined ? 0 : getMerkleLevel(last) + 1)
}
