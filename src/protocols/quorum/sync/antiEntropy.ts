import { callSegment, changeSegment, nodeSegment, type Sentence, say } from '../../../engine/kernel/role.ts'
import { type Name, type ReplicaState, valueText } from '../messages.ts'
import { milestones } from '../milestones.ts'
import type { Quorum } from '../quorum.ts'
import { type Copy, duplicate, isNewer, isSameCopy, newest } from '../versions.ts'
import { counted } from '../words.ts'
import {
  answerOf,
  begin,
  comparisonOf,
  isAfter,
  isOf,
  type ReplicaContext,
  type Session,
  sharedCopies,
  spend,
} from './comparison.ts'
import { childrenOf, leafOf, levelOf, ROOT } from './merkle.ts'
import type { Comparison, SyncMessage } from './messages.ts'

type Tree = Extract<SyncMessage, { kind: 'tree' }>
type Copies = Extract<SyncMessage, { kind: 'copies' }>

/**
 * `n.antiEntropy(m)` (Dynamo 2007, section 4.7): starts a comparison by sending the root hash over the keys that both
 * replicas store.
 */
export function compare(n: ReplicaState, other: Name, periodic: boolean, quorum: Quorum, ctx: ReplicaContext): void {
  n.rounds++
  const session = { by: ctx.self as Name, round: n.rounds, periodic }
  const comparison = begin(n, other, session, { messages: 0, hashes: 0, copies: 0 }, quorum, ctx)
  sendHashes(comparison, [ROOT], session, ctx)
  ctx.announce?.({
    line: 'sync.start',
    value: comparison.tree[ROOT] as string,
    says: say`Replica ${nodeSegment(ctx.self)} starts anti-entropy with ${nodeSegment(other)} for ${counted(comparison.keys, 'key')}`,
    sends: say`sends the ${callSegment('root hash')} of its Merkle tree`,
    ...(periodic ? {} : { milestone: milestones.startSync(ctx.self, other) }),
  })
}

/**
 * Compares received hashes with the local tree. For a hash that differs, replies with the hashes of its children or, at
 * a leaf, with the leaf's values.
 */
export function hashesArrive(n: ReplicaState, message: Tree, from: Name, quorum: Quorum, ctx: ReplicaContext): void {
  // Do not restart a comparison that is already known, or that a later one between the same two replicas has replaced.
  const isKnown = n.comparisons.some((one) => isOf(one, message, from) || isAfter(one, message, from))
  if (message.level === 0 && !isKnown) begin(n, from, message, message.spent, quorum, ctx)
  const comparison = comparisonOf(n, message, from, ctx)
  if (comparison === undefined) return
  const paths = Object.keys(message.hashes)
  answerOf(
    comparison,
    paths.map((path) => path.slice(0, -1)),
  )
  const different = paths.filter((path) => message.hashes[path] !== comparison.tree[path])
  for (const path of paths) comparison.compared[path] = different.includes(path) ? 'different' : 'same'
  ctx.explain?.({
    line: 'sync.if',
    value: hashText(paths, message, comparison),
    outcome: different.length > 0,
  })
  if (different.length === 0) return agree(comparison, message, from, ctx)
  const where = message.level === 0 ? 'the root hash' : `${different.length} of ${paths.length} hashes`
  const says = say`Replica ${nodeSegment(ctx.self)} compares Merkle trees with ${nodeSegment(from)} and finds that ${changeSegment(`${where} ${different.length === 1 ? 'differs' : 'differ'}`)}`
  if (message.level < comparison.depth) {
    const children = different.flatMap(childrenOf)
    sendHashes(comparison, children, message, ctx)
    ctx.explain?.({
      line: 'sync.down',
      value: `${children.length} hashes`,
      says,
      sends: say`sends the ${callSegment(`${children.length} hashes`)} of the next tree level`,
    })
    return
  }
  const copies = copiesIn(n, different, from, quorum, ctx)
  sendCopies(comparison, different, copies, false, message, ctx)
  const leaves = different.length === 1 ? 'that leaf' : 'those leaves'
  ctx.explain?.({
    line: 'sync.leaf',
    value: counted(copies.length, 'key'),
    says,
    sends:
      copies.length === 0
        ? say`replies that it has ${callSegment('no values')} in ${leaves}`
        : say`sends its ${counted(copies.length, 'value')} in ${leaves}`,
  })
}

/** Shows both hashes if only one tree node is compared, and otherwise the number of hashes. */
function hashText(paths: readonly string[], { hashes }: Tree, { tree }: Comparison): string {
  const [path] = paths
  return paths.length === 1 && path !== undefined ? `${hashes[path]} ≠ ${tree[path]}` : `${paths.length} hashes`
}

function agree(comparison: Comparison, { by, round, periodic }: Session, to: Name, ctx: ReplicaContext): void {
  comparison.done = true
  ctx.send(to, { kind: 'inSync', by, round, periodic, spent: spend(comparison, 0, 0) })
  ctx.announce?.({
    line: 'sync.same',
    says: say`Replica ${nodeSegment(ctx.self)} finds that its hash matches the hash from ${nodeSegment(to)}, so their data is the same`,
    sends: say`replies ${callSegment('“in sync”')}`,
    ...(periodic ? { routine: true as const } : { milestone: milestones.inSync(ctx.self, to) }),
  })
}

/**
 * Handles the reply that the other replica had nothing newer. Either replica may have received new writes since the
 * comparison.
 */
export function inSync(
  n: ReplicaState,
  message: Extract<SyncMessage, { kind: 'inSync' }>,
  from: Name,
  ctx: ReplicaContext,
): void {
  const comparison = comparisonOf(n, message, from, ctx)
  if (comparison === undefined) return
  const isRoot = comparison.asked.length > 0
  answerOf(comparison, [])
  comparison.done = true
  ctx.announce?.({
    line: 'sync.same',
    says: say`Replica ${nodeSegment(ctx.self)} learns that ${nodeSegment(from)} has ${isRoot ? 'the same data' : 'nothing newer'}. ${spentText(comparison)}`,
    ...(message.periodic ? { routine: true as const } : {}),
  })
}

/**
 * Handles the values of the leaves that differ: stores the newer values and sends back the values that the other
 * replica lacks.
 */
export function copiesArrive(n: ReplicaState, message: Copies, from: Name, quorum: Quorum, ctx: ReplicaContext): void {
  const comparison = comparisonOf(n, message, from, ctx)
  if (comparison === undefined) return
  answerOf(comparison, message.leaves)
  const changes: string[] = []
  for (const { key, copy } of message.copies) {
    const old = n.copies[key]
    if (!isNewer(copy, old)) continue
    const next = newest([old, copy]) as Copy
    n.copies[key] = next
    comparison.repaired.push(key)
    changes.push(`key ${key} from ${valueText(old)} to ${valueText(next)}`)
  }
  comparison.keys = Math.max(comparison.keys, sharedCopies(n, ctx.self as Name, from, quorum).length)
  comparison.done = true
  const says = copied(ctx.self as Name, changes)
  if (message.reply) {
    ctx.announce?.({
      line: 'sync.merge',
      value: counted(changes.length, 'key'),
      says: say`${says}. ${spentText(comparison)}`,
      milestone: milestones.syncDone(ctx.self, from),
    })
    return
  }
  const theirs = new Map(message.copies.map(({ key, copy }) => [key, copy]))
  const missing = copiesIn(n, message.leaves, from, quorum, ctx).filter(
    ({ key, copy }) => !isSameCopy(theirs.get(key), copy),
  )
  const { by, round, periodic } = message
  if (missing.length > 0) sendCopies(comparison, message.leaves, missing, true, message, ctx)
  else ctx.send(from, { kind: 'inSync', by, round, periodic, spent: spend(comparison, 0, 0) })
  ctx.explain?.({
    line: 'sync.merge',
    value: counted(changes.length, 'key'),
    says,
    sends:
      missing.length > 0
        ? say`sends ${callSegment(counted(missing.length, 'newer value'))} back to ${nodeSegment(from)}`
        : say`has no newer values for ${nodeSegment(from)}, so it replies ${callSegment('“in sync”')}`,
  })
}

function copied(self: Name, changes: readonly string[]): Sentence {
  if (changes.length === 0) return say`Replica ${nodeSegment(self)} finds no newer values to store`
  if (changes.length === 1) return say`Replica ${nodeSegment(self)} updates ${changeSegment(changes[0] as string)}`
  return say`Replica ${nodeSegment(self)} updates ${changeSegment(`${changes.length} keys`)}`
}

function copiesIn(
  n: ReplicaState,
  leaves: readonly string[],
  other: Name,
  quorum: Quorum,
  ctx: ReplicaContext,
): { key: string; copy: Copy }[] {
  return sharedCopies(n, ctx.self as Name, other, quorum)
    .filter(([key]) => leaves.includes(leafOf(key, quorum.merkleDepth)))
    .map(([key, copy]) => ({ key, copy: duplicate(copy) }))
}

function sendHashes(
  comparison: Comparison,
  paths: readonly string[],
  { by, round, periodic }: Session,
  ctx: ReplicaContext,
): void {
  comparison.asked = [...paths]
  const hashes = Object.fromEntries(paths.map((path) => [path, comparison.tree[path] as string]))
  const level = levelOf(paths[0] as string)
  const spent = spend(comparison, paths.length, 0)
  ctx.send(comparison.with, { kind: 'tree', by, round, periodic, level, hashes, spent })
}

function sendCopies(
  comparison: Comparison,
  leaves: readonly string[],
  copies: { key: string; copy: Copy }[],
  reply: boolean,
  { by, round, periodic }: Session,
  ctx: ReplicaContext,
): void {
  const spent = spend(comparison, 0, copies.length)
  ctx.send(comparison.with, {
    kind: 'copies',
    by,
    round,
    periodic,
    leaves: [...leaves],
    copies,
    reply,
    spent,
  })
}

/** Compares the data that anti-entropy sent with the data that a full transfer would send. */
function spentText({ spent, keys }: Comparison): string {
  const hashes = `${spent.hashes} ${spent.hashes === 1 ? 'hash' : 'hashes'}`
  return `Anti-entropy sent ${hashes} and ${counted(spent.copies, 'value')}; a full transfer would send ${counted(keys, 'value')}`
}
