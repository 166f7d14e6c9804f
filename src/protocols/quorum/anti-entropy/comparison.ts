import type { QuorumContext } from '../facts.ts'
import type { QuorumNodeName, QuorumReplicaState } from '../messages.ts'
import type { QuorumSettings } from '../settings.ts'
import type { ReplicaValue } from '../versions.ts'
import { buildMerkleTree, getMerkleLevel } from './merkle.ts'
import type { AntiEntropyMessage, AntiEntropyTraffic, MerkleComparison } from './messages.ts'

/** The initial number of rounds without a reply after which a comparison is restarted. */
const INITIAL_TIMEOUT_ROUNDS = 4

/** Identifies the comparison that a message belongs to. */
export type AntiEntropySession = Pick<MerkleComparison, 'by' | 'round'> & { readonly periodic: boolean }

/** Creates a replica's side of a comparison, with a Merkle tree of its current data. */
export function beginMerkleComparison(
  n: QuorumReplicaState,
  other: QuorumNodeName,
  { by, round }: AntiEntropySession,
  spent: AntiEntropyTraffic,
  quorum: QuorumSettings,
  ctx: QuorumContext,
): MerkleComparison {
  const shared = getValuesOfSharedKeys(n, ctx.self, other, quorum)
  const replaced = findUnfinishedComparison(n, other, by)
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
 * Returns the unfinished comparison with `other` that was started by `by`. Two replicas have at most one open
 * comparison per initiator.
 */
export function findUnfinishedComparison(
  n: QuorumReplicaState,
  other: QuorumNodeName,
  by: QuorumNodeName,
): MerkleComparison | undefined {
  return n.comparisons.find((comparison) => !comparison.done && comparison.by === by && comparison.with === other)
}

/** Returns a replica's values for the keys that both replicas are responsible for. */
export function getValuesOfSharedKeys(
  n: QuorumReplicaState,
  self: QuorumNodeName,
  other: QuorumNodeName,
  { replicasOf }: QuorumSettings,
): [string, ReplicaValue][] {
  return Object.entries(n.copies).filter(([key]) => {
    const replicas = replicasOf(key)
    return replicas.includes(self) && replicas.includes(other)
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
): AntiEntropyTraffic {
  comparison.spent = {
    messages: comparison.spent.messages + 1,
    hashes: comparison.spent.hashes + hashes,
    copies: comparison.spent.copies + copies,
  }
  return { ...comparison.spent }
}

/**
 * Returns the comparison that a message belongs to and updates its counters. Returns undefined if the comparison has
 * finished or the message is a duplicate.
 */
export function matchMessageToComparison(
  n: QuorumReplicaState,
  message: AntiEntropyMessage,
  from: QuorumNodeName,
  ctx: QuorumContext,
): MerkleComparison | undefined {
  const found = n.comparisons.find((comparison) => belongsToComparison(comparison, message, from))
  if (found === undefined || found.done || !isExpectedLevel(found, message)) {
    ctx.note?.({ kind: 'comparisonMessageIgnored', from })
    return undefined
  }
  found.spent = { ...message.spent }
  found.waited = 0
  return found
}

export function belongsToComparison(
  found: MerkleComparison,
  { by, round }: AntiEntropyMessage,
  from: QuorumNodeName,
): boolean {
  return found.by === by && found.round === round && found.with === from
}

/** Whether `found` is a later round of the comparison that the message belongs to. */
export function isLaterComparison(
  found: MerkleComparison,
  { by, round }: AntiEntropyMessage,
  from: QuorumNodeName,
): boolean {
  return found.by === by && found.with === from && found.round > round
}

/** Whether the received hashes are one level below the hashes that this replica sent last. */
function isExpectedLevel({ asked }: MerkleComparison, message: AntiEntropyMessage): boolean {
  const [last] = asked
  if (message.kind !== 'tree') return true
  return message.level === (last === undefined ? 0 : getMerkleLevel(last) + 1)
}
