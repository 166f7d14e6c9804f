import { type Context, node, say } from '../../../engine/kernel/role.ts'
import type { Name, QuorumMessage, QuorumTimer, ReplicaState } from '../messages.ts'
import type { Quorum } from '../quorum.ts'
import type { Copy } from '../versions.ts'
import { levelOf, merkleTree } from './merkle.ts'
import type { Comparison, Spent, SyncMessage } from './messages.ts'

export type ReplicaContext = Context<QuorumMessage, QuorumTimer>

/** How many turns a comparison has, at first, before another one takes its place. */
const PATIENCE = 4

/** Which comparison a message belongs to. */
export type Session = Pick<Comparison, 'by' | 'round'> & { readonly periodic: boolean }

/** A replica takes part in a comparison, with the tree of what it holds now. */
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
    // One that takes the place of another has more time, so that some comparison ends, however slow the network.
    patience: replaced === undefined ? PATIENCE : 2 * replaced.patience,
    done: false,
  }
  n.comparisons = [...open, comparison]
  // The draft of it, so that what is written to it is written to the state.
  return n.comparisons.at(-1) as Comparison
}

/** A replica compares itself with each other one once at a time, but for what the other one begins. */
export function openWith(n: ReplicaState, other: Name, by: Name): Comparison | undefined {
  return n.comparisons.find((one) => !one.done && one.by === by && one.with === other)
}

/** What a replica holds of the keys that both store. */
export function sharedCopies(n: ReplicaState, self: Name, other: Name, { replicasOf }: Quorum): [string, Copy][] {
  return Object.entries(n.copies).filter(([key]) => {
    const replicas = replicasOf(key)
    return replicas.includes(self) && replicas.includes(other)
  })
}

/** The nodes whose hashes this replica has sent: those that the other goes on from differ, the others do not. */
export function answerOf(comparison: Comparison, different: readonly string[]): void {
  for (const path of comparison.asked) {
    comparison.compared[path] = different.includes(path) ? 'different' : 'same'
  }
  comparison.asked = []
}

/** Counts a message, and returns a copy of the counts that goes with it. */
export function spend(comparison: Comparison, hashes: number, copies: number): Spent {
  comparison.spent = {
    messages: comparison.spent.messages + 1,
    hashes: comparison.spent.hashes + hashes,
    copies: comparison.spent.copies + copies,
  }
  return { ...comparison.spent }
}

/** The comparison that a message belongs to; undefined when that is over, or the message has come before. */
export function comparisonOf(
  n: ReplicaState,
  message: SyncMessage,
  from: Name,
  ctx: ReplicaContext,
): Comparison | undefined {
  const found = n.comparisons.find((one) => isOf(one, message, from))
  if (found === undefined || found.done || !isNext(found, message)) {
    ctx.explain?.({
      says: say`Replica ${node(ctx.self)} ignores a duplicate or outdated anti-entropy message from ${node(from)}`,
    })
    return undefined
  }
  found.spent = { ...message.spent }
  found.waited = 0
  return found
}

/** Whether a message belongs to a comparison. */
export function isOf(found: Comparison, { by, round }: SyncMessage, from: Name): boolean {
  return found.by === by && found.round === round && found.with === from
}

/** Whether a comparison has overtaken the one that a message belongs to. */
export function isAfter(found: Comparison, { by, round }: SyncMessage, from: Name): boolean {
  return found.by === by && found.with === from && found.round > round
}

/** Whether hashes are those of the level below the ones that were sent. */
function isNext({ asked }: Comparison, message: SyncMessage): boolean {
  const [last] = asked
  if (message.kind !== 'tree') return true
  return message.level === (last === undefined ? 0 : levelOf(last) + 1)
}
