// The sizes of Hadoop's file format. The MapReduce and Spark labs both use them, so that their byte counts can be
// compared.

/** The overhead of Hadoop's uncompressed partition file (IFile): two end markers and a checksum. */
export const PARTITION_FILE_OVERHEAD_BYTES = 2 + 4

/**
 * Returns how many bytes Hadoop needs to store the number `length`. A number up to 127 takes one byte. A larger number
 * takes its own bytes, plus one byte that says how many follow.
 */
export const hadoopLengthPrefixBytes = (length: number): number =>
  length <= 127 ? 1 : 1 + Math.ceil(Math.log2(length + 1) / 8)

/** Returns the size of `length` bytes together with the field in which Hadoop stores their length. */
export const bytesIncludingHadoopLengthPrefix = (length: number): number => hadoopLengthPrefixBytes(length) + length
