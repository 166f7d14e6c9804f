import { parsePastedNumber } from '../../../engine/text/pastedNumber.ts'
import { createUrlCodecFromFields } from '../../../engine/text/urlCodec.ts'
import type { DatabaseUpdateWorkload } from './accessTimes.ts'

/** The smallest percentage of updated records that the chart shows. */
export const MIN_UPDATED_PERCENT = 0.0001

/**
 * Declares a numeric setting that is both an input field and a value in the URL. Its parser accepts forms such as 1e10
 * and 10,000,000,000.
 */
function workloadField(title: string, min: number, max: number, defaultValue: number, unit: RegExp) {
  const parse = (text: string) => {
    const parsed = parsePastedNumber(text, [[unit, 1]])
    return parsed.ok && parsed.value >= min && parsed.value <= max ? parsed.value : undefined
  }
  return { title, min, max, default: defaultValue, parse }
}

/**
 * The input fields, in display order. The defaults follow an example by Doug Cutting, the creator of Hadoop: a 1 TB
 * database in which 1% of the records change.
 */
export const DATABASE_WORKLOAD_FIELDS = {
  records: workloadField('Number of records', 1, 1e15, 1e10, /^records?$/i),
  bytes: workloadField('Record size (bytes)', 1, 1e9, 100, /^(?:B|[Bb]ytes?)$/),
  percent: workloadField('Records updated (%)', MIN_UPDATED_PERCENT, 100, 1, /^%$/),
  seek_ms: workloadField('Seek time (ms)', 0.001, 1000, 10, /^ms$/),
  rate_mb_s: workloadField('Transfer rate (MB/s)', 0.1, 1e6, 100, /^MB\/s$/),
}

interface SequentialAccessPageState extends DatabaseUpdateWorkload {
  /** Set if the page shows two bars for the current setting, instead of the chart. */
  readonly show: 'bars' | undefined
}

export const databaseWorkloadUrlCodec = createUrlCodecFromFields<SequentialAccessPageState>({
  ...DATABASE_WORKLOAD_FIELDS,
  show: { default: undefined, parse: (text) => (text === 'bars' ? text : undefined), format: (show) => show },
})
