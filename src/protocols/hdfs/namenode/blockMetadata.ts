import { getOrCompute } from '../../collections.ts'
import type { BlockId, BlockInfo, NamenodeState } from '../state.ts'
import { findBlockById, listClosedHdfsFiles, withBlockReplaced } from './blockIndex.ts'

/** Returns the live datanodes that have a block. */
export const liveDatanodesOfBlock = (n: NamenodeState, { replicas }: Pick<BlockInfo, 'replicas'>) =>
  replicas.filter((datanode) => n.datanodes[datanode]?.alive)

/** Returns the datanode that holds the lease on a block, or undefined if there is no valid lease. */
export function blockLeaseHolder(n: NamenodeState, block: BlockId): string | undefined {
  const lease = n.leases?.[block]
  return lease !== undefined && n.tick < lease.until ? lease.primary : undefined
}

const MAX_SHARED_REPLICA_LISTS = 10_000
const sharedReplicaLists = new Map<string, readonly string[]>()

/** Returns the same frozen array for equal lists, so that a scan of many blocks needs to examine each list only once. */
function sharedReplicaList(replicas: readonly string[]): readonly string[] {
  if (sharedReplicaLists.size > MAX_SHARED_REPLICA_LISTS) sharedReplicaLists.clear()
  const key = replicas.join()
  return getOrCompute(sharedReplicaLists, key, () => Object.freeze([...replicas]))
}

/**
 * Freezes a block's metadata for speed. The simulator wraps each unfrozen object that a handler reads in a
 * copy-on-write proxy, and the namenode reads all blocks at every heartbeat.
 */
export const freezeBlockInfo = (info: BlockInfo): BlockInfo =>
  Object.freeze({ ...info, replicas: sharedReplicaList(info.replicas) })

/** Updates the metadata of a file's blocks. The block list is replaced, never modified in place. */
export function updateBlockInfos(
  n: NamenodeState,
  file: string,
  getChanges: (info: BlockInfo) => Partial<BlockInfo> | undefined,
): void {
  const infos = (n.files[file] ?? []).map((info) => {
    const change = getChanges(info)
    return change === undefined ? info : freezeBlockInfo({ ...info, ...change })
  })
  n.files[file] = Object.freeze(infos)
}

/** Sets the replicas of one block of a complete file. */
export function setReplicasOfBlock(n: NamenodeState, block: BlockId, replicas: readonly string[]): void {
  const found = findBlockById(n, block)
  if (found === undefined) return
  const { file, index, info } = found
  n.files[file] = withBlockReplaced(n.files[file] ?? [], index, freezeBlockInfo({ ...info, replicas }))
}

/** Records that a datanode has replicas of these blocks. */
export function registerReplicasOnDatanode(n: NamenodeState, datanode: string, blocks: ReadonlySet<BlockId>): void {
  const isNew = ({ id, replicas }: BlockInfo) => blocks.has(id) && !replicas.includes(datanode)
  for (const [file, infos] of listClosedHdfsFiles(n)) {
    if (!infos.some(isNew)) continue
    updateBlockInfos(n, file, (info) => (isNew(info) ? { replicas: [...info.replicas, datanode] } : undefined))
  }
}

/**
 * Returns the `stamps` field of a `discard` message: the version number of each block that has one. The datanode keeps
 * a replica whose version is newer.
 */
export function blockVersionsForDiscardMessage(
  blocks: readonly BlockId[],
  stampOf: (block: BlockId) => number | undefined,
): { readonly stamps?: Readonly<Record<BlockId, number>> } {
  const stamps = blocks.flatMap((block) => {
    const stamp = stampOf(block)
    return stamp === undefined ? [] : [[block, stamp] as const]
  })
  return stamps.length === 0 ? {} : { stamps: Object.fromEntries(stamps) }
}
