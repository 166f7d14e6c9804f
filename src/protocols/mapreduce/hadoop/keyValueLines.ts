import type { ByteString } from '../../../engine/input/utf8.ts'

/** How Hadoop Streaming divides a command's output line into a key and a value. */
export interface KeyValueLineFormat {
  /** Not empty. */
  readonly separator: ByteString
  /** The number of fields at the start of the line that form the key. At least 1. */
  readonly keyFields: number
}
