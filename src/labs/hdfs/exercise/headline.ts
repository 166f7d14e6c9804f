import { formatExactBinarySize } from '../../../engine/text/binarySize.ts'
import { createArray } from '../../../engine/text/collections.ts'
import { formatCountWithSeparators } from '../../../engine/text/plural.ts'
import type { HdfsFilePlacement, HdfsFileWriteParameters } from '../../../page-models/hdfs/write-exercise/fileWrite.ts'

const MAX_LISTED_SIZES = 4

function formatBlockSizes(blockBytes: number, { blockCount, lastBlockBytes }: HdfsFilePlacement): string {
  const [full, last] = [blockBytes, lastBlockBytes].map(formatExactBinarySize)
  if (blockCount === 1 || lastBlockBytes === blockBytes) return ` of ${last}`
  if (blockCount <= MAX_LISTED_SIZES) return `: ${createArray(blockCount - 1, () => full).join(', ')} and ${last}`
  return `: ${formatCountWithSeparators(blockCount - 1, 'block')} of ${full} and a last block of ${last}`
}

/** Returns the answer to the exercise as a headline. Text between asterisks is highlighted. */
export function formatHdfsExerciseHeadline(
  { fileBytes, blockBytes }: HdfsFileWriteParameters,
  placement: HdfsFilePlacement,
): string {
  const blocks = formatCountWithSeparators(placement.blockCount, 'block')
  const replicas = formatCountWithSeparators(placement.replicasPerBlock, 'replica')
  return `A file of ${formatExactBinarySize(fileBytes)} has *${blocks}*${formatBlockSizes(blockBytes, placement)}. With ${replicas} of each block, the datanodes store *${formatExactBinarySize(placement.storedBytes)}*.`
}
