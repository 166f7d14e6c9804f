import { maxOverItems } from '../../../engine/text/collections.ts'
import type { RddPartitionStatus } from '../../../protocols/spark/partitionStatus.ts'
import type { SparkRecord } from '../../../protocols/spark/program/types.ts'
import type { SparkRecordsSummary } from '../../../protocols/spark/state.ts'
import { firstTextThatFits } from '../../../scene/graphics/firstTextThatFits.ts'
import { estimateTextWidth, truncateTextToWidth, wrapText } from '../../../scene/graphics/fitText.ts'
import { clamp, type PixelRect, rectCenter, rectCenteredAt } from '../../../scene/graphics/geometry.ts'
import { getRecordRow, horizontalCurveTo, RECORD_INSET, type ShuffleFileShape } from '../layout/dependencyArrows.ts'
import { describePartitionLocation, isPartitionRecomputed } from '../model/lineageModel.ts'
import { formatCombinedValues, formatRecordForFigure, formatRecordsAsLines } from '../model/recordText.ts'
import { colorOfShuffleTarget } from '../model/shuffleColors.ts'
import styles from './lineage.module.css'
import { RecordPill } from './RecordPill.tsx'

/** A box uses a smaller line height, down to this minimum, if another record then fits. */
const MIN_LINE_HEIGHT = 13
const MAX_FONT_SIZE = 17
/** The width that the lines before a junction need for their curves. */
const MIN_MERGE_WIDTH = 36

const UNREAD = 'not read yet'
const STATUS_WORDS = { computing: 'computing', unpersisted: 'dropped', lost: '✕ lost' } as const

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
  /** The lines that are on disk for this partition of an input file, even before a task reads them. */
  fileLines: SparkRecordsSummary | undefined
  /** The box shows this text until a task starts, if it fits. */
  pendingText: string | undefined
  maxFontSize: number
  /** A dimmed box has no lines from its records to its shuffle file. */
  isDimmed: boolean
  /** Whether the same task computes the box on the left. Only the first box of a running task says so. */
  continuesTask: boolean
  note: string | false | undefined
  /** The height that the note takes inside the box, or 0 if the note is above the box. */
  noteHeight: number
  noteGap: number
  /** The partition's shuffle file, if the file shows its records. */
  openFile: ShuffleFileShape | undefined
  showsRecords: boolean | undefined
  /** Set if there is no space above the box to name the executor. */
  namesExecutor: boolean | undefined
  targetOf(record: SparkRecord | undefined): number | undefined
}

export function RddPartitionBox({
  rect,
  partition,
  isFile,
  fileLines,
  pendingText = '',
  maxFontSize,
  isDimmed,
  continuesTask,
  note,
  noteHeight,
  noteGap,
  openFile,
  showsRecords,
  namesExecutor,
  targetOf,
}: PartitionBoxProps) {
  const status = partition?.status ?? 'pending'
  const sample = partition?.records ?? { count: 0, bytes: 0, sample: [] }
  const maxLines = showsRecords ? Math.max(1, Math.floor((rect.height - noteHeight - 3) / MIN_LINE_HEIGHT)) : 0
  // Hide the records that a crashed executor computed, because they would look as if they had survived the crash. The
  // input file does survive, so its records stay.
  const hidesRecords = status === 'computed' && partition?.isExecutorLost && !isFile
  const isUnread =
    fileLines !== undefined && !partition?.records && maxLines > 3 && estimateTextWidth(UNREAD, 13) < rect.width - 4
  const describeStatus = () => {
    if (isUnread) {
      const { records, rest } = formatRecordsAsLines(fileLines, maxLines - 1)
      return {
        records: rest && fileLines.count > 0 ? [...records, '…'] : records,
        rest: partition ? 'reading' : UNREAD,
      }
    }
    if (status === 'cached' || status === 'computed') return formatRecordsAsLines(sample, maxLines)
    if (status === 'pending') return { rest: firstTextThatFits([pendingText], rect.width - 4, 13) }
    const isImplied = status === 'computing' && (continuesTask || rect.height < 2 * noteHeight)
    return { rest: isImplied ? '' : STATUS_WORDS[status] }
  }
  const { records = [], rest }: { records?: string[]; rest?: string } = hidesRecords
    ? { rest: 'not stored' }
    : describeStatus()
  const center = rectCenter(rect)
  const size = clamp(Math.floor(maxFontSize), 13, MAX_FONT_SIZE)
  // Only a single line of a file wraps, because the reader could not tell where one of several records ends.
  const lines =
    isFile && records.length === 1 && (isUnread || !rest)
      ? wrapText(
          records.join(),
          rect.width - 10,
          size,
          Math.max(1, Math.floor((rect.height - noteHeight - 14) / (1.3 * size)) - Number(isUnread)),
          'code',
        )
      : records.map((text) => truncateTextToWidth(text, rect.width - 10, size, 'code'))
  const linesWidth = maxOverItems(lines, (line) => estimateTextWidth(line, size, 'code'))
  const tagWidth = estimateTextWidth(partition?.task.executor ?? '', 13) + 16
  // Under a single record, the summary is almost level with the tag.
  const isSummaryInTheWay = rest && lines.length === 1 && estimateTextWidth(rest, 13) + 2 * tagWidth > rect.width
  const hasTag = namesExecutor && lines.length > 0 && !isSummaryInTheWay && tagWidth + linesWidth + 5 <= rect.width
  const leftOf = (textWidth: number) => rect.x + clamp((rect.width - textWidth) / 2, 1, RECORD_INSET + 4)
  const left = hasTag ? rect.x + tagWidth : leftOf(linesWidth)
  const lineCount = lines.length + (rest ? 1 : 0)
  const lineHeight = clamp(
    (rect.height - noteHeight - 14) / lineCount,
    MIN_LINE_HEIGHT,
    Math.max(rect.height / 5, size * 1.55),
  )
  const chipHeight = Math.min(lineHeight - 2, size * 1.7)
  // A few records stay level with the arrows. Many records move down to make space for the note.
  const middle = Math.max(center.y, noteHeight && rect.y + noteHeight + 7 + (lineCount * lineHeight) / 2)
  const baseline = (line: number) => middle + size * 0.35 + lineHeight * (line - (lineCount - 1) / 2)
  const withExecutor = `${partition?.task.executor}: ${rest}`
  const summary =
    rest && namesExecutor && !hasTag && partition && estimateTextWidth(withExecutor, 13) < rect.width - 4
      ? withExecutor
      : rest
  const targets = lines.map((_, index) => targetOf(sample.sample[index]))
  // If every record is visible, each has its own line to its block, which shows how a combiner merges them.
  const isRecomputed = isPartitionRecomputed(partition)
  const isWritten = openFile?.contents && !isDimmed
  const blocks = isWritten && !rest && !targets.includes(undefined) ? openFile?.blocks : undefined
  const right = rect.x + rect.width
  const gap = (openFile?.sheet?.x ?? 0) - right
  const junctionSize = Math.max(13, size - 2)
  const junctions = (blocks ?? []).map((block, target) => {
    const text = formatCombinedValues(
      sample.sample.filter((_, index) => targets[index] === target),
      openFile?.contents?.[target],
    )
    const width = estimateTextWidth(text ?? '', junctionSize, 'code') + 16
    const fits = width + MIN_MERGE_WIDTH < gap && block.height >= 20
    return { text: fits && text, width, x: block.x - 16 - width / 2, y: rectCenter(block).y }
  })
  const rowInFile = (index: number) => {
    const block = blocks?.[targets[index] ?? -1]
    const sameBlock = [...targets.keys()].filter((other) => targets[other] === targets[index])
    return block && openFile?.listsRecords ? getRecordRow(block, sameBlock.indexOf(index), sameBlock.length) : block
  }
  // All curves end before the first junction, so that no line crosses its label.
  const curveEnd = right + gap - maxOverItems(junctions, ({ text, width }) => (text ? width + 16 : 0))
  return (
    <g data-status={status} data-dimmed={isDimmed || undefined} data-recomputed={isRecomputed || undefined}>
      {partition && (
        <title>{[describePartitionLocation(partition), ...sample.sample.map(formatRecordForFigure)].join('\n')}</title>
      )}
      {isFile ? (
        <path className={styles.box} d={fileIconSvgPath(rect)} />
      ) : (
        <rect className={styles.box} {...rect} rx={7} />
      )}
      {openFile?.sheet && !blocks && (
        <path
          className={styles.arrows}
          d={`M${right} ${center.y}H${openFile.sheet.x - 1}`}
          markerEnd={`url(#head-${isWritten ? 'route' : 'pale'})`}
          data-tone={isWritten ? 'used' : 'pale'}
        />
      )}
      {note && (
        <text
          className={styles.note}
          x={rect.x + (noteHeight && RECORD_INSET + 4)}
          y={rect.y + (noteHeight ? noteHeight + 2 : -noteGap)}
          data-tone={isRecomputed ? 'recomputed' : partition?.status}
        >
          {note}
        </text>
      )}
      {hasTag && (
        <text className={styles.muted} x={rect.x + 7} y={center.y + 4.5}>
          {partition?.task.executor}
        </text>
      )}
      {lines.map((line, index) => {
        const target = targets[index]
        const row = rowInFile(index)
        const y = baseline(index) - size * 0.35
        return (
          <g key={index}>
            {row && (
              <path
                className={styles.merge}
                stroke={colorOfShuffleTarget(target ?? 0)}
                d={`M${left + linesWidth} ${y}${horizontalCurveTo({ x: left + linesWidth + 8, y }, { x: curveEnd, y: rectCenter(row).y })}H${right + gap + RECORD_INSET}`}
              />
            )}
            {target !== undefined && (
              <rect
                {...rectCenteredAt(
                  { x: left + linesWidth / 2, y },
                  Math.min(linesWidth + 14, rect.width - 4),
                  chipHeight,
                )}
                rx={6}
                fill={colorOfShuffleTarget(target, '-tint')}
              />
            )}
            <text
              className={styles.record}
              style={{ fill: target === undefined ? undefined : colorOfShuffleTarget(target, '-ink') }}
              x={left}
              y={baseline(index)}
              fontSize={size}
              data-record={!isUnread || undefined}
            >
              {line}
            </text>
          </g>
        )
      })}
      {junctions.map(
        ({ text, width, ...point }, target) =>
          text && (
            <RecordPill
              key={target}
              rect={rectCenteredAt(point, width, junctionSize * 1.8)}
              target={target}
              look="junction"
              fontSize={junctionSize}
            >
              {text}
            </RecordPill>
          ),
      )}
      {summary && (
        <text
          className={styles.summary}
          x={hasTag ? center.x - estimateTextWidth(summary, 13) / 2 : leftOf(estimateTextWidth(summary, 13))}
          y={baseline(lines.length)}
        >
          {truncateTextToWidth(summary, rect.width - 2, 13)}
        </text>
      )}
    </g>
  )
}
