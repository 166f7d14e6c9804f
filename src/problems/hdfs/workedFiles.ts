import { BYTES_PER_MB, formatExactBinarySize } from '../../engine/text/binarySize.ts'
import { createArray } from '../../engine/text/collections.ts'
import { formatCountWithSeparators } from '../../engine/text/plural.ts'
import type { SolvedProblem } from '../definition.ts'
import type { HdfsFilePlacement, HdfsFileWriteParameters, placeHdfsFiles } from './fileWrite.ts'

const MAX_LISTED_SIZES = 4

export interface HdfsFileTables {
  /** The write of the first file. */
  readonly write: HdfsFileWriteParameters
  readonly placement: HdfsFilePlacement
  readonly totals: ReturnType<typeof placeHdfsFiles>
}

export function workOutHdfsFiles(tables: HdfsFileTables): SolvedProblem['worked'] {
  const { blockCount, lastBlockBytes, storedBytes, replicasPerBlock } = tables.placement
  return {
    headline: tables.totals.fileCount > 1 ? describeAllFiles(tables) : describeFile(tables),
    results: {
      blockCount,
      lastBlock_mb: lastBlockBytes / BYTES_PER_MB,
      storage_mb: storedBytes / BYTES_PER_MB,
      replicasPerBlock,
    },
    tables,
  }
}

const describeAllFiles = ({ totals: { fileCount, blockCount, storedBytes } }: HdfsFileTables): string =>
  `The ${formatCountWithSeparators(fileCount, 'file')} have *${formatCountWithSeparators(blockCount, 'block')}*, and the datanodes store *${formatExactBinarySize(storedBytes)}*.`

function describeFile({ write: { fileBytes, blockBytes }, placement }: HdfsFileTables): string {
  const blocks = formatCountWithSeparators(placement.blockCount, 'block')
  const replicas = formatCountWithSeparators(placement.replicasPerBlock, 'replica')
  return `A file of ${formatExactBinarySize(fileBytes)} has *${blocks}*${formatBlockSizes(blockBytes, placement)}. With ${replicas} of each block, the datanodes store *${formatExactBinarySize(placement.storedBytes)}*.`
}

function formatBlockSizes(blockBytes: number, { blockCount, lastBlockBytes }: HdfsFilePlacement): string {
  const [full, last] = [blockBytes, lastBlockBytes].map(formatExactBinarySize)
  if (blockCount === 1 || lastBlockBytes === blockBytes) return ` of ${last}`
  if (blockCount <= MAX_LISTED_SIZES) return `: ${createArray(blockCount - 1, () => full).join(', ')} and ${last}`
  return `: ${formatCountWithSeparators(blockCount - 1, 'block')} of ${full} and a last block of ${last}`
}
