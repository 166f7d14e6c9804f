import { copyData } from '../../../engine/checker/storage/plainData.ts'
import { createRecord } from '../../../engine/text/collections.ts'
import type { WriteArrivingAtReplica } from '../facts.ts'
import type { QuorumMessageOf } from '../messages.ts'
import type { KeyWithReplicaValue } from '../versions.ts'
import {
  cloneReplicaValue,
  hasNewerVersion,
  haveSameVersions,
  mergeNewestVersions,
  type ReplicaValue,
} from '../versions.ts'
import type { AntiEntropyHandlerContext } from './comparison.ts'
import {
  type AntiEntropyComparisonId,
  addMessageToTrafficCounts,
  beginMerkleComparison,
  getOwnValuesOfKeysSharedWithPeer,
  matchMessageToMerkleComparison,
  recordHashComparisonResults,
} from './comparison.ts'
import { getMerkleChildren, getMerkleLeafPathForKey, getMerkleLevel, MERKLE_ROOT_PATH } from './merkle.ts'
import type { AntiEntropyMessage, MerkleComparison } from './messages.ts'

/**
 * `n.antiEntropy(m)` (Dynamo 2007, section 4.7): starts a comparison by sending the root hash over the keys that both
 * replicas store.
 */
export function startAntiEntropy(pair: AntiEntropyHandlerContext, periodic: boolean): void {
  const { n, other, ctx } = pair
  const session = { by: ctx.self, round: ++n.rounds, periodic }
  const comparison = beginMerkleComparison(pair, session, { messages: 0, hashes: 0, copies: 0 })
  sendHashes({ ...pair, comparison, session }, [MERKLE_ROOT_PATH])
  const { tree, keys } = comparison
  ctx.note?.({ kind: 'comparisonStarted', to: other, rootHash: tree[MERKLE_ROOT_PATH], keys, periodic })
}

/** One replica's side of a comparison, while that replica handles one event. */
interface ComparisonStep extends AntiEntropyHandlerContext {
  readonly comparison: MerkleComparison
  readonly session: AntiEntropyComparisonId
}

export function handleAntiEntropyMessage(pair: AntiEntropyHandlerContext, message: AntiEntropyMessage): void {
  const comparison = matchMessageToMerkleComparison(pair, message)
  if (comparison === undefined) return pair.ctx.note?.({ kind: 'comparisonMessageIgnored', from: pair.other })
  const step = { ...pair, comparison, session: message }
  if (message.kind === 'tree') compareHashes(step, message)
  else if (message.kind === 'copies') mergeValues(step, message)
  else handleInSyncReply(step, message)
}

/**
 * `n.compare(hashes)`: compares received hashes with the local tree. For a hash that differs, replies with the hashes
 * of its children or, at a leaf, with the leaf's values.
 */
function compareHashes(step: ComparisonStep, { hashes, level, periodic }: QuorumMessageOf<'tree'>): void {
  const { comparison, other, ctx } = step
  const paths = Object.keys(hashes)
  const parents = paths.map((path) => path.slice(0, -1))
  recordHashComparisonResults(comparison, parents)
  const different = paths.filter((path) => hashes[path] !== comparison.tree[path])
  for (const path of paths) comparison.compared[path] = different.includes(path) ? 'different' : 'same'
  const isEqual = different.length === 0
  ctx.note?.({
    kind: 'hashesCompared',
    from: other,
    hashes: paths.map((path) => ({ path, received: hashes[path], own: comparison.tree[path] })),
    periodic,
    isEqual,
  })
  if (isEqual) replyInSync(step)
  else if (level < comparison.depth) {
    const children = different.flatMap(getMerkleChildren)
    sendHashes(step, children)
    ctx.note?.({ kind: 'childHashesSent', count: children.length })
  } else {
    const copies = getValuesInLeaves(step, different)
    sendValues(step, different, copies, false)
    ctx.note?.({ kind: 'leafValuesSent', count: copies.length, leafCount: different.length })
  }
}

/**
 * Ends a comparison when the other replica replies that it has nothing newer. The replicas may still differ, because
 * either of them may have received new writes since it built its tree.
 */
function handleInSyncReply({ comparison, other, ctx }: ComparisonStep, { periodic, spent }: AntiEntropyMessage): void {
  const wasEqual = comparison.asked.length > 0
  recordHashComparisonResults(comparison, [])
  comparison.done = true
  ctx.note?.({ kind: 'inSyncReceived', from: other, wasEqual, periodic, spent, keys: comparison.keys })
}

/**
 * Handles the values of the leaves that differ: stores the newer values and sends back the values that the other
 * replica lacks.
 */
function mergeValues(step: ComparisonStep, { leaves, copies, reply, spent }: QuorumMessageOf<'copies'>): void {
  const { n, comparison, other, ctx } = step
  recordHashComparisonResults(comparison, leaves)
  const updates: WriteArrivingAtReplica[] = []
  for (const { key, copy } of copies) {
    const old = n.copies[key]
    if (!hasNewerVersion(copy, old)) continue
    const next = mergeNewestVersions([old, copy]) as ReplicaValue
    n.copies[key] = next
    comparison.repaired.push(key)
    updates.push({ key, old: copyData(old), copy: next })
  }
  comparison.keys = Math.max(comparison.keys, getOwnValuesOfKeysSharedWithPeer(step).length)
  comparison.done = true
  ctx.note?.({ kind: 'valuesMerged', from: other, updates, isFinal: reply, spent, keys: comparison.keys })
  if (reply) return

  const theirs = new Map(copies.map(({ key, copy }) => [key, copy]))
  const missing = getValuesInLeaves(step, leaves).filter(({ key, copy }) => !haveSameVersions(theirs.get(key), copy))
  if (missing.length > 0) sendValues(step, leaves, missing, true)
  else replyInSync(step)
  ctx.note?.({ kind: 'newerValuesReturned', to: other, count: missing.length })
}

function getValuesInLeaves(pair: AntiEntropyHandlerContext, leaves: readonly string[]): KeyWithReplicaValue[] {
  return getOwnValuesOfKeysSharedWithPeer(pair)
    .filter(([key]) => leaves.includes(getMerkleLeafPathForKey(key, pair.quorum.merkleDepth)))
    .map(([key, copy]) => ({ key, copy: cloneReplicaValue(copy) }))
}

function replyInSync({ comparison, session: { by, round, periodic }, ctx }: ComparisonStep): void {
  comparison.done = true
  ctx.send(comparison.with, { kind: 'inSync', by, round, periodic, spent: addMessageToTrafficCounts(comparison, 0, 0) })
}

function sendHashes(
  { comparison, session: { by, round, periodic }, ctx }: ComparisonStep,
  paths: readonly string[],
): void {
  comparison.asked = [...paths]
  const hashes = createRecord(paths, (path) => comparison.tree[path] as string)
  const level = getMerkleLevel(paths[0] as string)
  const spent = addMessageToTrafficCounts(comparison, paths.length, 0)
  ctx.send(comparison.with, { kind: 'tree', by, round, periodic, level, hashes, spent })
}

function sendValues(
  { comparison, session: { by, round, periodic }, ctx }: ComparisonStep,
  leaves: readonly string[],
  copies: KeyWithReplicaValue[],
  reply: boolean,
): void {
  const spent = addMessageToTrafficCounts(comparison, 0, copies.length)
  ctx.send(comparison.with, { kind: 'copies', by, round, periodic, leaves: [...leaves], copies, reply, spent })
}
