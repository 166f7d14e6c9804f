// The namenode creates a file when the writer requests its first block, and gives the writer a lease on the file
// (Shvachko et al., MSST 2010, section III.A). Only users' writes have leases. A job writes temporary files, which get
// their names when they are complete.

import { distinctItems, withoutItem } from '../../../engine/text/collections.ts'
import { sumOfField } from '../../collections.ts'
import type { MapReduceContext } from '../../mapreduce/settings.ts'
import type { HdfsFailure } from '../failures.ts'
import type { HdfsMessageOf } from '../messages.ts'
import type { BlockId, BlockInfo, HdfsFileBeingWritten, NamenodeState, WriteLease } from '../state.ts'
import { freezeBlockInfo } from './blockMetadata.ts'

type LeasedFile = HdfsFileBeingWritten & { lease: WriteLease }

/** Returns the writer id for a user's write operation. */
export const writerIdForUserOperation = (operation: number): string => `write ${operation}`

export const isUserOperationWriterId = (writer: string): boolean => writer.startsWith('write ')

/** The open file with this name, if a user holds its lease. */
export function findLeasedFile(n: NamenodeState, file: string): LeasedFile | undefined {
  return Object.values(n.open).find((open): open is LeasedFile => open.file === file && open.lease !== undefined)
}

/** The names of all files, including those that users are still writing. */
export const allHdfsFileNames = (n: NamenodeState): string[] => [
  ...Object.keys(n.files),
  ...Object.values(n.open).flatMap(({ file, lease }) => (lease === undefined ? [] : [file])),
]

/** The reason why a writer may not continue, if its lease has expired or its file was deleted. */
export function leaseRevocationReason(n: NamenodeState, writer: string, file: string): HdfsFailure | undefined {
  const revoked = n.revokedLeases?.[writer]
  if (revoked === undefined) return undefined
  return revoked.cause === 'expired' ? { kind: 'leaseExpired' } : { kind: 'noSuchFile', file }
}

/** The reason why a user may not add a block to a file; undefined if the user holds the lease or can get it. */
export function allocationRefusalReason(
  n: NamenodeState,
  { writer, file, index }: HdfsMessageOf<'allocate'>,
): HdfsFailure | undefined {
  if (Object.hasOwn(n.open, writer)) return undefined
  const revocation = leaseRevocationReason(n, writer, file)
  if (revocation !== undefined) return revocation
  if (Object.hasOwn(n.files, file)) return { kind: 'fileExists', file }
  const other = findLeasedFile(n, file)
  if (other !== undefined) return { kind: 'fileLeased', file, node: other.lease.holder }
  // Only the request for the first block creates a file. A request for a later block of an unknown file must be a
  // delayed duplicate.
  return index > 0 ? { kind: 'noSuchFile', file } : undefined
}

/**
 * Records the size of a block and the datanodes chosen for it. If the writer crashes, the namenode needs both to close
 * the file.
 */
export function rememberWritePipeline(
  lease: WriteLease,
  index: number,
  bytes: number,
  pipeline: readonly string[],
  isLarge = false,
): void {
  const { targets = [], reportedBy = [] } = lease.blocks[index] ?? {}
  for (const datanode of isLarge ? pipeline : []) {
    lease.reserved ??= {}
    if (!targets.includes(datanode)) lease.reserved[datanode] = (lease.reserved[datanode] ?? 0) + bytes
  }
  lease.blocks[index] = { bytes, targets: distinctItems([...targets, ...pipeline]), reportedBy: [...reportedBy] }
}

/**
 * Records which blocks of open files a datanode has reported. The report also corrects the locations of the finished
 * blocks, because a pipeline may have skipped a datanode that the namenode chose.
 */
export function rememberReplicasOfOpenFiles(n: NamenodeState, datanode: string, onDisk: ReadonlySet<BlockId>): void {
  for (const { blocks, lease } of Object.values(n.open)) {
    lease?.blocks.forEach((entry, index) => {
      const isStored = onDisk.has(blocks[index] as BlockId)
      if (isStored && !entry.reportedBy.includes(datanode)) entry.reportedBy.push(datanode)
      if (index === blocks.length - 1 || isStored === entry.targets.includes(datanode)) return
      entry.targets = isStored ? [...entry.targets, datanode] : withoutItem(entry.targets, datanode)
    })
  }
}

/**
 * Returns the blocks of an open file that readers can see: all but the last. These are known to be stored, because a
 * writer requests a new block only after the previous block was acknowledged.
 */
export function acknowledgedBlocks({ blocks, lease }: LeasedFile): BlockInfo[] {
  return lease.blocks
    .slice(0, -1)
    .map(({ bytes, targets }, index) => ({ id: blocks[index] as BlockId, bytes, replicas: [...targets] }))
}

/**
 * Returns the blocks to keep when the writer's lease has expired. The last block is kept only if a datanode has
 * reported it, because the writer may then have been told that it is stored.
 */
function recoverableBlocks({ blocks, lease }: LeasedFile): BlockInfo[] {
  return lease.blocks.flatMap(({ bytes, targets, reportedBy }, index) => {
    const isReported = reportedBy.length > 0
    if (!isReported && index === lease.blocks.length - 1) return []
    return [freezeBlockInfo({ id: blocks[index] as BlockId, bytes, replicas: isReported ? reportedBy : targets })]
  })
}

/**
 * Deletes a file that a user is still writing, and revokes the lease so that the writer cannot close it. Returns false
 * if no such file is open.
 */
export function deleteOpenFile(n: NamenodeState, file: string): boolean {
  const writer = Object.keys(n.open).find((item) => isUserOperationWriterId(item) && n.open[item]?.file === file)
  if (writer === undefined) return false
  delete n.open[writer]
  n.revokedLeases ??= {}
  n.revokedLeases[writer] = { cause: 'deleted' }
  return true
}

/**
 * Closes the files whose leases have expired, and forgets abandoned temporary files. Returns the total number of these
 * files.
 */
export function expireWriteLeases(n: NamenodeState, ctx: MapReduceContext): number {
  const expired = Object.entries(n.open).filter(([, { until = Number.POSITIVE_INFINITY }]) => n.tick >= until)
  for (const [writer, { file, blocks, lease }] of expired) {
    // A job may have completed a file of the same name meanwhile.
    if (lease !== undefined && !Object.hasOwn(n.files, file)) recoverLease(n, writer, { file, blocks, lease }, ctx)
    else ctx.note?.({ kind: 'abandonedFileDiscarded', writer, file, blocks: [...blocks] })
    delete n.open[writer]
  }
  return expired.length
}

function recoverLease(n: NamenodeState, writer: string, open: LeasedFile, ctx: MapReduceContext): void {
  const blocks = recoverableBlocks(open)
  const bytes = sumOfField(blocks, 'bytes')
  n.files[open.file] = Object.freeze(blocks)
  n.revokedLeases ??= {}
  n.revokedLeases[writer] = { cause: 'expired', bytes }
  ctx.note?.({ kind: 'leaseRecovered', file: open.file, holder: open.lease.holder, blockCount: blocks.length, bytes })
}
