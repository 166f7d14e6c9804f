import { maxOverItems } from '../../../engine/text/collections.ts'
import type { RddPartitionStatus } from '../../../protocols/spark/partitionStatus.ts'
import { estimateTextWidth, truncateTextToWidth } from '../../../scene/graphics/fitText.ts'
import { type PixelRect, rectCenter } from '../../../scene/graphics/geometry.ts'
import { describePartitionLocation, isPartitionRecomputed } from '../model/lineageModel.ts'
import { formatRecordForFigure, formatRecordsAsLines } from '../model/recordText.ts'
import styles from './lineage.module.css'

/** A box uses a smaller line height, down to this minimum, if another record then fits. */
const MIN_LINE_HEIGHT = 13
const MAX_LINE_HEIGHT = 15

const STATUS_WORDS = { computing: 'computing', lost: '✕ lost' } as const

/** Returns the outline of data on disk: a sheet of paper with one corner removed. */
export function fileIconSvgPath({ x, y, width, height }: PixelRect): string {
  const corner = Math.min(12, width / 3, height / 3)
  return `M${x} ${y}h${width - corner}l${corner} ${corner}v${height - corner}h${-width}z`
}

interface PartitionBoxProps {
  rect: PixelRect
  /** Undefined if no task has started the partition. */
  partition: RddPartitionStatus | undefined
  isFile: boolean
  /** For example "lines[0]". The box shows it until a task starts. */
  name: string
  showsRecords: boolean | undefined
  /** Set if there is no space above the box to name the executor. */
  namesExecutor: boolean | undefined
}

export function RddPartitionBox({ rect, partition, isFile, name, showsRecords, namesExecutor }: PartitionBoxProps) {
  const status = partition?.status ?? 'pending'
  const sample = partition?.records ?? { count: 0, bytes: 0, sample: [] }
  const maxLines = showsRecords ? Math.max(1, Math.floor((rect.height - 3) / MIN_LINE_HEIGHT)) : 0
  // Hide the records that a crashed executor computed, because they would look as if they had survived the crash. The
  // input file does survive, so its records stay.
  const hidesRecords = status === 'computed' && partition?.isExecutorLost && !isFile
  const { records, rest } = hidesRecords
    ? { records: [], rest: 'not stored' }
    : status === 'cached' || status === 'computed'
      ? formatRecordsAsLines(sample, maxLines)
      : { records: [], rest: status === 'pending' ? name : STATUS_WORDS[status] }
  const center = rectCenter(rect)
  const lines = records.map((text) => truncateTextToWidth(text, rect.width - 10, 13, 'code'))
  const left = center.x - maxOverItems(lines, (line) => estimateTextWidth(line, 13, 'code')) / 2
  const lineCount = lines.length + (rest ? 1 : 0)
  const lineHeight = Math.min(MAX_LINE_HEIGHT, (rect.height - 3) / lineCount)
  const baseline = (line: number) => center.y + 4.5 + lineHeight * (line - (lineCount - 1) / 2)
  const withExecutor = `${partition?.task.executor}: ${rest}`
  const summary =
    rest && namesExecutor && partition && estimateTextWidth(withExecutor, 13) < rect.width - 4 ? withExecutor : rest
  return (
    <g data-status={status} data-recomputed={isPartitionRecomputed(partition) || undefined}>
      {partition && (
        <title>{[describePartitionLocation(partition), ...sample.sample.map(formatRecordForFigure)].join('\n')}</title>
      )}
      {isFile ? (
        <path className={styles.box} d={fileIconSvgPath(rect)} />
      ) : (
        <rect className={styles.box} {...rect} rx={7} />
      )}
      {lines.map((line, index) => (
        <text key={index} className={styles.record} x={left} y={baseline(index)} data-record>
          {line}
        </text>
      ))}
      {summary && (
        <text className={styles.summary} x={center.x} y={baseline(lines.length)}>
          {truncateTextToWidth(summary, rect.width - 2, 13)}
        </text>
      )}
    </g>
  )
}
