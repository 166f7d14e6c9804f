/** A database on one disk, in which some of the records are updated. */
export interface Update {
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
export const SEEKS = 3

/** The time to read and write one record without seeking. */
const passed_s = ({ bytes, rate_mb_s }: Update) => (2 * bytes) / (rate_mb_s * 1e6)

/** The time to seek to one record, read it and write it. */
const reached_s = (update: Update) => (SEEKS * update.seek_ms) / 1000 + passed_s(update)

export const updated = ({ records, percent }: Update): number => (records * percent) / 100

/** The total time if each updated record is accessed separately. */
export const seeking_s = (update: Update): number => updated(update) * reached_s(update)

/** The total time to read and rewrite all records. */
export const scanning_s = (update: Update): number => update.records * passed_s(update)

/** The percentage of updated records above which the scan is faster. It does not depend on the number of records. */
export const turningPoint = (update: Update): number => (100 * passed_s(update)) / reached_s(update)
