import { BYTES_PER_TB } from '../../engine/text/binarySize.ts'

/** The limits for large files, which have a size but no contents. */
export const LARGE_FILE_LIMITS = {
  bytes: BYTES_PER_TB,
  /** The maximum number of blocks of all large files together. A file of 1 TB has 16,384 blocks of 64 MB. */
  blocks: 20_000,
  /** The page keeps every step in memory, so it allows fewer blocks than the command line. */
  blocksOnPage: 2000,
} as const
