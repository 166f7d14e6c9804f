import {
  changedValueInSentence,
  messageInSentence,
  nodeInSentence,
  type Sentence,
  say,
} from '../../../engine/kernel/role.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { formatReplicaValue, type QuorumContext, type QuorumNodeName, type QuorumReplicaState } from '../messages.ts'
import { quorumMilestones } from '../milestones.ts'
import type { QuorumSettings } from '../settings.ts'
import {
  cloneReplicaValue,
  hasNewerVersion,
  haveSameVersions,
  mergeNewestVersions,
  type ReplicaValue,
} from '../versions.ts'
import {
  type AntiEntropySession,
  addMessageToTrafficCounts,
  beginMerkleComparison,
  belongsToComparison,
  getValuesOfSharedKeys,
  isLaterComparison,
  matchMessageToComparison,
  recordHashComparisonResults,
} from './comparison.ts'
import { getMerkleChildren, getMerkleLeafPathForKey, getMerkleLevel, MERKLE_ROOT_PATH } from './merkle.ts'
import type { AntiEntropyMessage, MerkleComparison } from './messages.ts'

type HashesMessage = Extract<AntiEntropyMessage, { kind: 'tree' }>
type ValuesMessage = Extract<AntiEntropyMessage, { kind: 'copies' }>

/**
 * `n.antiEntropy(m)` (Dynamo 2007, section 4.7): starts a comparison by sending the root hash over the keys that both
 * replicas store.
 */
export function startAntiEntropy(
  n: QuorumReplicaState,
  other: QuorumNodeName,
  periodic: boolean,
  quorum: QuorumSettings,
  ctx: QuorumContext,
): void {
  n.rounds++
  const session = { by: ctx.self as QuorumNodeName, round: n.rounds, periodic }
  const comparison = beginMerkleComparison(n, other, session, { messages: 0, hashes: 0, copies: 0 }, quorum, ctx)
  sendHashes(comparison, [MERKLE_ROOT_PATH], session, ctx)
  ctx.announce?.({
    line: 'sync.start',
    value: comparison.tree[MERKLE_ROOT_PATH] as string,
    says: say`Replica ${nodeInSentence(ctx.self)} starts anti-entropy with ${nodeInSentence(other)} for ${formatCount(comparison.keys, 'key')}`,
    sends: say`sends the ${messageInSentence('root hash')} of its Merkle tree`,
    ...(periodic ? {} : { milestone: quorumMilestones.startSync(ctx.self, other) }),
  })
}

/**
 * Compares received hashes with the local tree. For a hash that differs, replies with the hashes of its children or, at
 * a leaf, with the leaf's values.
 */
export function handleMerkleHashes(
  n: QuorumReplicaState,
  message: HashesMessage,
  from: QuorumNodeName,
  quorum: QuorumSettings,
  ctx: QuorumContext,
): void {
  // Start a new comparison only for a new root hash message. Ignore a duplicate, and a message that was overtaken by a
  // later comparison between the same two replicas.
  const isKnown = n.comparisons.some(
    (comparison) => belongsToComparison(comparison, message, from) || isLaterComparison(comparison, message, from),
  )
  if (message.level === 0 && !isKnown) beginMerkleComparison(n, from, message, message.spent, quorum, ctx)
  const comparison = matchMessageToComparison(n, message, from, ctx)
  if (comparison === undefined) return
  const paths = Object.keys(message.hashes)
  recordHashComparisonResults(
    comparison,
    paths.map((path) => path.slice(0, -1)),
  )
  const different = paths.filter((path) => message.hashes[path] !== comparison.tree[path])
  for (const path of paths) comparison.compared[path] = different.includes(path) ? 'different' : 'same'
  ctx.explain?.({ line: 'sync.if', value: hashText(paths, message, comparison), outcome: different.length > 0 })
  if (different.length === 0) return replyInSync(comparison, message, from, ctx)
  const where = message.level === 0 ? 'the root hash' : `${different.length} of ${paths.length} hashes`
  const says = say`Replica ${nodeInSentence(ctx.self)} compares Merkle trees with ${nodeInSentence(from)} and finds that ${changedValueInSentence(`${where} ${different.length === 1 ? 'differs' : 'differ'}`)}`
  if (message.level < comparison.depth) {
    const children = different.flatMap(getMerkleChildren)
    sendHashes(comparison, children, message, ctx)
    ctx.explain?.({
      line: 'sync.down',
      value: `${children.length} hashes`,
      says,
      sends: say`sends the ${messageInSentence(`${children.length} hashes`)} of the next tree level`,
    })
    return
  }
  const copies = getValuesInLeaves(n, different, from, quorum, ctx)
  sendValues(comparison, different, copies, false, message, ctx)
  const leaves = different.length === 1 ? 'that leaf' : 'those leaves'
  ctx.explain?.({
    line: 'sync.leaf',
    value: formatCount(copies.length, 'key'),
    says,
    sends:
      copies.length === 0
        ? say`replies that it has ${messageInSentence('no values')} in ${leaves}`
        : say`sends its ${formatCount(copies.length, 'value')} in ${leaves}`,
  })
}

/** Shows both hashes if only one tree node is compared, and otherwise the number of hashes. */
function hashText(paths: readonly string[], { hashes }: HashesMessage, { tree }: MerkleComparison): string {
  const [path] = paths
  return paths.length === 1 && path !== undefined ? `${hashes[path]} ≠ ${tree[path]}` : `${paths.length} hashes`
}

function replyInSync(
  comparison: MerkleComparison,
  { by, round, periodic }: AntiEntropySession,
  to: QuorumNodeName,
  ctx: QuorumContext,
): void {
  comparison.done = true
  ctx.send(to, { kind: 'inSync', by, round, periodic, spent: addMessageToTrafficCounts(comparison, 0, 0) })
  ctx.announce?.({
    line: 'sync.same',
    says: say`Replica ${nodeInSentence(ctx.self)} finds that its hash matches the hash from ${nodeInSentence(to)}, so their data is the same`,
    sends: say`replies ${messageInSentence('“in sync”')}`,
    ...(periodic ? { routine: true as const } : { milestone: quorumMilestones.inSync(ctx.self, to) }),
  })
}

/**
 * Handles the reply that the other replica had nothing newer. Either replica may have received new writes since the
 * comparison.
 */
export function handleInSyncReply(
  n: QuorumReplicaState,
  message: Extract<AntiEntropyMessage, { kind: 'inSync' }>,
  from: QuorumNodeName,
  ctx: QuorumContext,
): void {
  const comparison = matchMessageToComparison(n, message, from, ctx)
  if (comparison === undefined) return
  const isRoot = comparison.asked.length > 0
  recordHashComparisonResults(comparison, [])
  comparison.done = true
  ctx.announce?.({
    line: 'sync.same',
    says: say`Replica ${nodeInSentence(ctx.self)} learns that ${nodeInSentence(from)} has ${isRoot ? 'the same data' : 'nothing newer'}. ${describeTraffic(comparison)}`,
    ...(message.periodic ? { routine: true as const } : {}),
  })
}

/**
 * Handles the values of the leaves that differ: stores the newer values and sends back the values that the other
 * replica lacks.
 */
export function handleAntiEntropyValues(
  n: QuorumReplicaState,
  message: ValuesMessage,
  from: QuorumNodeName,
  quorum: QuorumSettings,
  ctx: QuorumContext,
): void {
  const comparison = matchMessageToComparison(n, message, from, ctx)
  if (comparison === undefined) return
  recordHashComparisonResults(comparison, message.leaves)
  const changes: string[] = []
  for (const { key, copy } of message.copies) {
    const old = n.copies[key]
    if (!hasNewerVersion(copy, old)) continue
    const next = mergeNewestVersions([old, copy]) as ReplicaValue
    n.copies[key] = next
    comparison.repaired.push(key)
    changes.push(`key ${key} from ${formatReplicaValue(old)} to ${formatReplicaValue(next)}`)
  }
  comparison.keys = Math.max(comparison.keys, getValuesOfSharedKeys(n, ctx.self as QuorumNodeName, from, quorum).length)
  comparison.done = true
  const says = describeUpdates(ctx.self as QuorumNodeName, changes)
  if (message.reply) {
    ctx.announce?.({
      line: 'sync.merge',
      value: formatCount(changes.length, 'key'),
      says: say`${says}. ${describeTraffic(comparison)}`,
      milestone: quorumMilestones.syncDone(ctx.self, from),
    })
    return
  }
  const theirs = new Map(message.copies.map(({ key, copy }) => [key, copy]))
  const missing = getValuesInLeaves(n, message.leaves, from, quorum, ctx).filter(
    ({ key, copy }) => !haveSameVersions(theirs.get(key), copy),
  )
  const { by, round, periodic } = message
  if (missing.length > 0) sendValues(comparison, message.leaves, missing, true, message, ctx)
  else ctx.send(from, { kind: 'inSync', by, round, periodic, spent: addMessageToTrafficCounts(comparison, 0, 0) })
  ctx.explain?.({
    line: 'sync.merge',
    value: formatCount(changes.length, 'key'),
    says,
    sends:
      missing.length > 0
        ? say`sends ${messageInSentence(formatCount(missing.length, 'newer value'))} back to ${nodeInSentence(from)}`
        : say`has no newer values for ${nodeInSentence(from)}, so it replies ${messageInSentence('“in sync”')}`,
  })
}

function describeUpdates(self: QuorumNodeName, changes: readonly string[]): Sentence {
  if (changes.length === 0) return say`Replica ${nodeInSentence(self)} finds no newer values to store`
  if (changes.length === 1)
    return say`Replica ${nodeInSentence(self)} updates ${changedValueInSentence(changes[0] as string)}`
  return say`Replica ${nodeInSentence(self)} updates ${changedValueInSentence(`${changes.length} keys`)}`
}

function getValuesInLeaves(
  n: QuorumReplicaState,
  leaves: readonly string[],
  other: QuorumNodeName,
  quorum: QuorumSettings,
  ctx: QuorumContext,
): { key: string; copy: ReplicaValue }[] {
  return getValuesOfSharedKeys(n, ctx.self as QuorumNodeName, other, quorum)
    .filter(([key]) => leaves.includes(getMerkleLeafPathForKey(key, quorum.merkleDepth)))
    .map(([key, copy]) => ({ key, copy: cloneReplicaValue(copy) }))
}

function sendHashes(
  comparison: MerkleComparison,
  paths: readonly string[],
  { by, round, periodic }: AntiEntropySession,
  ctx: QuorumContext,
): void {
  comparison.asked = [...paths]
  const hashes = Object.fromEntries(paths.map((path) => [path, comparison.tree[path] as string]))
  const level = getMerkleLevel(paths[0] as string)
  const spent = addMessageToTrafficCounts(comparison, paths.length, 0)
  ctx.send(comparison.with, { kind: 'tree', by, round, periodic, level, hashes, spent })
}

function sendValues(
  comparison: MerkleComparison,
  leaves: readonly string[],
  copies: { key: string; copy: ReplicaValue }[],
  reply: boolean,
  { by, round, periodic }: AntiEntropySession,
  ctx: QuorumContext,
): void {
  const spent = addMessageToTrafficCounts(comparison, 0, copies.length)
  ctx.send(comparison.with, { kind: 'copies', by, round, periodic, leaves: [...leaves], copies, reply, spent })
}

/** Compares the data that anti-entropy sent with the data that a full transfer would send. */
function describeTraffic({ spent, keys }: MerkleComparison): string {
  const hashes = formatCount(spent.hashes, 'hash', 'hashes')
  return `Anti-entropy sent ${hashes} and ${formatCount(spent.copies, 'value')}; a full transfer would send ${formatCount(keys, 'value')}`
}
