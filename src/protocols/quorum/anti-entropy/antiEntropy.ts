import { copyData } from '../../../engine/checker/storage/plainData.ts'
import type { IncomingReplicaWrite, QuorumContext } from '../facts.ts'
import type { QuorumNodeName, QuorumReplicaState } from '../messages.ts'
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
  const session = { by: ctx.self, round: n.rounds, periodic }
  const comparison = beginMerkleComparison(n, other, session, { messages: 0, hashes: 0, copies: 0 }, quorum, ctx)
  sendHashes(comparison, [MERKLE_ROOT_PATH], session, ctx)
  ctx.note?.({
    kind: 'comparisonStarted',
    to: other,
    rootHash: comparison.tree[MERKLE_ROOT_PATH],
    keys: comparison.keys,
    periodic,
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
  const isEqual = different.length === 0
  ctx.note?.({
    kind: 'hashesCompared',
    from,
    hashes: paths.map((path) => ({ path, received: message.hashes[path], own: comparison.tree[path] })),
    periodic: message.periodic,
    isEqual,
  })
  if (isEqual) replyInSync(comparison, message, ctx)
  else if (message.level < comparison.depth) {
    const children = different.flatMap(getMerkleChildren)
    sendHashes(comparison, children, message, ctx)
    ctx.note?.({ kind: 'childHashesSent', count: children.length })
  } else {
    const copies = getValuesInLeaves(n, different, from, quorum, ctx)
    sendValues(comparison, different, copies, false, message, ctx)
    ctx.note?.({ kind: 'leafValuesSent', count: copies.length, leafCount: different.length })
  }
}

function replyInSync(
  comparison: MerkleComparison,
  { by, round, periodic }: AntiEntropySession,
  ctx: QuorumContext,
): void {
  comparison.done = true
  ctx.send(comparison.with, { kind: 'inSync', by, round, periodic, spent: addMessageToTrafficCounts(comparison, 0, 0) })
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
  const wasEqual = comparison.asked.length > 0
  recordHashComparisonResults(comparison, [])
  comparison.done = true
  ctx.note?.({
    kind: 'inSyncReceived',
    from,
    wasEqual,
    periodic: message.periodic,
    spent: message.spent,
    keys: comparison.keys,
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
  const updates: IncomingReplicaWrite[] = []
  for (const { key, copy } of message.copies) {
    const old = n.copies[key]
    if (!hasNewerVersion(copy, old)) continue
    const next = mergeNewestVersions([old, copy]) as ReplicaValue
    n.copies[key] = next
    comparison.repaired.push(key)
    updates.push({ key, old: copyData(old), copy: next })
  }
  comparison.keys = Math.max(comparison.keys, getValuesOfSharedKeys(n, ctx.self, from, quorum).length)
  comparison.done = true
  ctx.note?.({
    kind: 'valuesMerged',
    from,
    updates,
    isFinal: message.reply,
    spent: message.spent,
    keys: comparison.keys,
  })
  if (message.reply) return
  const theirs = new Map(message.copies.map(({ key, copy }) => [key, copy]))
  const missing = getValuesInLeaves(n, message.leaves, from, quorum, ctx).filter(
    ({ key, copy }) => !haveSameVersions(theirs.get(key), copy),
  )
  if (missing.length > 0) sendValues(comparison, message.leaves, missing, true, message, ctx)
  else replyInSync(comparison, message, ctx)
  ctx.note?.({ kind: 'newerValuesReturned', to: from, count: missing.length })
}

function getValuesInLeaves(
  n: QuorumReplicaState,
  leaves: readonly string[],
  other: QuorumNodeName,
  quorum: QuorumSettings,
  ctx: QuorumContext,
): { key: string; copy: ReplicaValue }[] {
  return getValuesOfSharedKeys(n, ctx.self, other, quorum)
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
