import { useId, useMemo, useState } from 'react'
import { typedObjectKeys } from '../../../../engine/text/collections.ts'
import {
  countUpdatedRecords,
  type DatabaseUpdateWorkload,
  DISK_SEEKS_PER_UPDATE,
  sequentialScanSeconds,
  totalRandomAccessSeconds,
} from '../../../../page-models/mapreduce/scan/accessTimes.ts'
import { DATABASE_WORKLOAD_FIELDS, databaseWorkloadUrlCodec } from '../../../../page-models/mapreduce/scan/urlState.ts'
import { ChartPanel } from '../../../../ui/chart/ChartPanel.tsx'
import fieldStyles from '../../../../ui/controls/Field.module.css'
import { LabeledCheckbox } from '../../../../ui/controls/LabeledCheckbox.tsx'
import { formatChartNumber } from '../../../../ui/formatChartNumber.ts'
import { NarrationOrLectureHeadline } from '../../../../ui/narration/Narration.tsx'
import { formatByteSize, formatLargeNumber, formatReadableDuration } from '../../../../ui/page/formatQuantities.ts'
import { LabPageFrame } from '../../../../ui/page/LabPageFrame.tsx'
import { usePageBox } from '../../../../ui/page/pageBox.ts'
import { usePageState } from '../../../../ui/page/usePageState.ts'
import { useIsChangingSettings } from '../../../../ui/page/useScreenToggles.ts'
import { Table } from '../../../../ui/table/Table.tsx'
import type { LabPageProps } from '../../../lab.ts'
import { buildAccessTimeChart } from './chart.ts'
import { describeAccessTimes } from './comparisonText.ts'
import { RandomVsSequentialTimeBars } from './RandomVsSequentialTimeBars.tsx'
import styles from './SequentialAccessPage.module.css'

/**
 * Compares two ways to update some records on a disk: seeking to each record, or reading and rewriting all records
 * sequentially.
 */
export function SequentialAccessPage(props: LabPageProps) {
  const [update, set] = usePageState(props, databaseWorkloadUrlCodec)
  const isFixed = usePageBox((box) => box.isFixed)
  const isChangingSettings = useIsChangingSettings()
  const chart = useMemo(() => buildAccessTimeChart(update), [update])
  const { records, bytes, seek_ms, rate_mb_s, percent } = update
  const all = formatByteSize(records * bytes)
  return (
    <LabPageFrame
      title="Sequential vs. random access"
      narration={<NarrationOrLectureHeadline sentence={[describeAccessTimes(update).join(' ')]} />}
      data-percent={percent}
      settings={
        <form
          data-aside={!isChangingSettings || undefined}
          data-in-row={isChangingSettings || undefined}
          className={styles.setup}
          aria-label="Parameters"
          noValidate
          onSubmit={(e) => e.preventDefault()}
        >
          {typedObjectKeys(DATABASE_WORKLOAD_FIELDS).map((name) => (
            <NumberField
              key={name}
              field={DATABASE_WORKLOAD_FIELDS[name]}
              value={update[name]}
              onChange={(to) => set({ [name]: to })}
            />
          ))}
          <p className={styles.note} data-aside>
            {formatLargeNumber(records)} records, {all} in total, on one disk.
          </p>
          <LabeledCheckbox
            className={styles.showBars}
            data-aside
            label="Compare the two times as bars"
            checked={update.show === 'bars'}
            onChange={(isChecked) => set({ show: isChecked ? 'bars' : undefined })}
          />
        </form>
      }
    >
      {update.show === 'bars' ? (
        <RandomVsSequentialTimeBars update={update} />
      ) : (
        <ChartPanel
          chart={chart}
          height={isFixed ? 250 : 380}
          fileName="seek-against-scan"
          choice={{ x: percent, choose: (to) => set({ percent: to }) }}
        />
      )}
      <Table className={styles.methods} alignRight="result" data-aside>
        <tr data-way="seek">
          <th scope="row">Random access</th>
          <td>
            {formatLargeNumber(countUpdatedRecords(update))} updates × ({DISK_SEEKS_PER_UPDATE} seeks ×{' '}
            {formatChartNumber(seek_ms)} ms + time to read and write one record)
          </td>
          <td>{formatReadableDuration(totalRandomAccessSeconds(update))}</td>
        </tr>
        <tr data-way="scan">
          <th scope="row">Sequential scan</th>
          <td>
            2 × {all} / {formatChartNumber(rate_mb_s)} MB/s (read everything, then write everything)
          </td>
          <td>{formatReadableDuration(sequentialScanSeconds(update))}</td>
        </tr>
      </Table>
      <p className={styles.note} data-aside>
        Disk seeks are slow, but sequential transfer is fast. MapReduce therefore reads and writes whole blocks
        sequentially.
      </p>
    </LabPageFrame>
  )
}

interface NumberFieldProps {
  field: (typeof DATABASE_WORKLOAD_FIELDS)[keyof DatabaseUpdateWorkload]
  value: number
  onChange(to: number): void
}

/**
 * An input for a number. If the text is not a valid number, the setting stays unchanged and a message gives the allowed
 * range.
 */
function NumberField({ field, value, onChange }: NumberFieldProps) {
  const id = useId()
  const [typed, setTyped] = useState<string>()
  const isBad = typed !== undefined && field.parse(typed) === undefined
  return (
    <div className={`${fieldStyles.field} ${styles.field}`}>
      <label htmlFor={id}>{field.title}</label>
      <input
        id={id}
        type="text"
        inputMode="decimal"
        autoComplete="off"
        value={typed ?? value.toLocaleString('en', { maximumSignificantDigits: 12 })}
        aria-invalid={isBad}
        aria-describedby={isBad ? `${id}-error` : undefined}
        onChange={(event) => {
          setTyped(event.target.value)
          const to = field.parse(event.target.value)
          if (to !== undefined) onChange(to)
        }}
        onBlur={() => setTyped(undefined)}
      />
      {isBad && (
        <p id={`${id}-error`} className={fieldStyles.error}>
          Enter a number from {formatChartNumber(field.min)} to {formatChartNumber(field.max)}.
        </p>
      )}
    </div>
  )
}
