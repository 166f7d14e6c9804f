/** A database on one disk, in which some of the records are updated. */
export interface DatabaseUpdateWorkload {
  readonly records: number
  /** The size of one record. */
  readonly bytes: number
  /** The percentage of records that are updated. */
  readonly percent: number
  readonly seek_ms: number
  /** The disk's sequential transfer rate, for both reading and writing. */
  readonly rate_mb_s: number
}

/** An update needs three seeks: to look up the record's location, to read the record, and to write it. */
export const DISK_SEEKS_PER_UPDATE = 3

/** The time to read and write one record without seeking. */
const transferSeconds = ({ bytes, rate_mb_s }: DatabaseUpdateWorkload) => (2 * bytes) / (rate_mb_s * 1e6)

/** The time to seek to one record, read it and write it. */
const seekAndTransferSeconds = (update: DatabaseUpdateWorkload) =>
  (DISK_SEEKS_PER_UPDATE * update.seek_ms) / 1000 + transferSeconds(update)

export const countUpdatedRecords = ({ records, percent }: DatabaseUpdateWorkload): number => (records * percent) / 100

/** The total time if each updated record is accessed separately. */
export const totalRandomAccessSeconds = (update: DatabaseUpdateWorkload): number =>
  countUpdatedRecords(update) * seekAndTransferSeconds(update)

/** The total time to read and rewrite all records. */
export const sequentialScanSeconds = (update: DatabaseUpdateWorkload): number =>
  update.records * transferSeconds(update)

/** The percentage of updated records above which the scan is faster. It does not depend on the number of records. */
export const scanVsSeekBreakEvenPercent = (update: DatabaseUpdateWorkload): number =>
  (100 * transferSeconds(update)) / seekAndTransferSeconds(update)
