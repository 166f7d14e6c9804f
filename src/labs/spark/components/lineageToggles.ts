/** The View options in the More menu. */
export const LINEAGE_TOGGLES = [{ name: 'everyRdd', label: 'A column for every unnamed RDD', on: false }] as const
