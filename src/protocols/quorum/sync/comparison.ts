import { type HandlerContext, nodeSegment, say } from '../../../engine/kernel/role.ts'
import type { Name, QuorumMessage, QuorumTimer, ReplicaState } from '../messages.ts'
import type { Quorum } from '../quorum.ts'
import type { Copy } from '../versions.ts'
import { levelOf, merkleTree } from './merkle.ts'
import type { Comparison, Spent, SyncMessage } from './messages.ts'

export type ReplicaContext = HandlerContext<QuorumMessage, QuorumTimer>

/** The initial number of rounds without a reply after which a comparison is restarted. */
const PATIENCE = 4

/** Identifies the comparison that a message belongs to. */
export type Session = Pick<Comparison, 'by' | 'round'> & { readonly periodic: boolean }

/** Creates a replica's side of a comparison, with a Merkle tree of its current data. */
export function begin(
  n: ReplicaState,
  other: Name,
  { by, round }: Session,
  spent: Spent,
  quorum: Quorum,
  ctx: ReplicaContext,
): Comparison {
  const shared = sharedCopies(n, ctx.self as Name, other, quorum)
  const replaced = openWith(n, other, by)
  const open = n.comparisons.filter((one) => !one.done && one !== replaced)
  const comparison: Comparison = {
    with: other,
    by,
    round,
    depth: quorum.merkleDepth,
    tree: merkleTree(shared, quorum.merkleDepth),
    compared: {},
    asked: [],
    repaired: [],
    spent: { ...spent },
    keys: shared.length,
    waited: 0,
    // A restarted comparison gets twice the timeout, so that a comparison eventually finishes on any slow network.
    patience: replaced === undefined ? PATIENCE : 2 * replaced.patience,
    done: false,
  }
  n.comparisons = [...open, comparison]
  // Return the object from the state (the draft), so that changes to it update the state.
  return n.comparisons.at(-1) as Comparison
}

/**
 * Returns the unfinished comparison with `other` that was started by `by`. Two replicas have at most one open
 * comparison per initiator.
 */
export function openWith(n: ReplicaState, other: Name, by: Name): Comparison | undefined {
  return n.comparisons.find((one) => !one.done && one.by === by && one.with === other)
}

/** Returns a replica's values for the keys that both replicas are responsible for. */
export function sharedCopies(n: ReplicaState, self: Name, other: Name, { replicasOf }: Quorum): [string, Copy][] {
  return Object.entries(n.copies).filter(([key]) => {
    const replicas = replicasOf(key)
    return replicas.includes(self) && replicas.includes(other)
  })
}

/**
 * Records the result for the hashes that this replica sent: the tree nodes in `different` differ, and the rest match.
 */
export function answerOf(comparison: Comparison, different: readonly string[]): void {
  for (const path of comparison.asked) {
    comparison.compared[path] = different.includes(path) ? 'different' : 'same'
  }
  comparison.asked = []
}

/** Adds a message to the comparison's traffic counts, and returns a copy of the counts to send with the message. */
export function spend(comparison: Comparison, hashes: number, copies: number): Spent {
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
export function comparisonOf(
  n: ReplicaState,
  message: SyncMessage,
  from: Name,
  ctx: ReplicaContext,
): Comparison | undefined {
  const found = n.comparisons.find((one) => isOf(one, message, from))
  if (found === undefined || found.done || !isNext(found, message)) {
    ctx.explain?.({
      says: say`Replica ${nodeSegment(ctx.self)} ignores a duplicate or outdated anti-entropy message from ${nodeSegment(from)}`,
    })
    return undefined
  }
  found.spent = { ...message.spent }
  found.waited = 0
  return found
}

export function isOf(found: Comparison, { by, round }: SyncMessage, from: Name): boolean {
  return found.by === by && found.round === round && found.with === from
}

/** Whether `found` is a later round of the comparison that the message belongs to. */
export function isAfter(found: Comparison, { by, round }: SyncMessage, from: Name): boolean {
  return found.by === by && found.with === from && found.round > round
}

/** Whether the received hashes are one level below the hashes that this replica sent last. */
function isNext({ asked }: Comparison, message: SyncMessage): boolean {
  const [last] = asked
  if (message.kind !== 'tree') return true
  return message.level === (last === undefined ? 0 : levelOf(last) + 1)
}
