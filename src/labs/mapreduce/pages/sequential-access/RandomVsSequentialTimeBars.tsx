import { maxOverItems } from '../../../../engine/text/collections.ts'
import {
  countUpdatedRecords,
  type DatabaseUpdateWorkload,
  sequentialScanSeconds,
  totalRandomAccessSeconds,
} from '../../../../page-models/mapreduce/scan/accessTimes.ts'
import { formatLargeNumber, formatReadableDuration } from '../../../../ui/page/formatQuantities.ts'
import styles from './SequentialAccessPage.module.css'

/** Compares the times of the two access methods as bars on a linear scale. */
export function RandomVsSequentialTimeBars({ update }: { update: DatabaseUpdateWorkload }) {
  const methods = [
    {
      title: `Random access: seek to each of ${formatLargeNumber(countUpdatedRecords(update))} records`,
      seconds: totalRandomAccessSeconds(update),
    },
    {
      title: `Sequential access: read and rewrite all ${formatLargeNumber(update.records)} records`,
      seconds: sequentialScanSeconds(update),
    },
  ]
  const longest = maxOverItems(methods, ({ seconds }) => seconds)
  return (
    <dl className={styles.bars}>
      {methods.map(({ title, seconds }) => (
        <div key={title}>
          <dt>{title}</dt>
          <dd>
            <span style={{ width: `${(75 * seconds) / longest}%` }} />
            {formatReadableDuration(seconds)}
          </dd>
        </div>
      ))}
    </dl>
  )
}
