import { maxOverItems } from '../../../engine/text/collections.ts'
import { rddBlockId } from '../../../protocols/spark/state.ts'
import { firstTextThatFits } from '../../../scene/graphics/firstTextThatFits.ts'
import { estimateTextWidth, truncateTextToWidth, wrapText } from '../../../scene/graphics/fitText.ts'
import { clamp, type PixelRect, rectCenter, rectCenteredAt } from '../../../scene/graphics/geometry.ts'
import { paintLine, TONES, type Tone } from '../../../scene/graphics/tones.ts'
import { FigureText, SmallFigureText } from '../../../ui/marks/FigureText.tsx'
import { getRecordRow, horizontalCurveTo, RECORD_INSET } from '../layout/dependencyArrows.ts'
import { findOpenShuffleOfSlot, type PositionedRddColumnOrPlaceholder } from '../layout/lineageLayout.ts'
import { describePartitionLocation, isPartitionOutsideStep, isPartitionRecomputed } from '../model/lineageModel.ts'
import { formatCombinedValues, formatRecordForFigure, formatRecordsAsLines } from '../model/recordText.ts'
import { findTargetOfShuffledRecord, toneOfShuffleTarget } from '../model/shuffleColors.ts'
import type { SparkScene } from '../scene.ts'
import { fileIconSvgPath, LINEAGE_ARROW_PAINTS, RDD_PARTITION_PAINTS } from './lineagePaints.ts'
import { RecordPill } from './RecordPill.tsx'

/** A box uses a smaller line height, down to this minimum, if another record then fits. */
const MIN_LINE_HEIGHT = 13
const MAX_FONT_SIZE = 17
/** The width that the lines before a junction need for their curves. */
const MIN_MERGE_WIDTH = 36

const UNREAD = 'not read yet'
const STATUS_WORDS = { computing: 'computing', unpersisted: 'dropped', lost: '✕ lost' } as const

interface PartitionBoxProps extends SparkScene {
  slot: PositionedRddColumnOrPlaceholder
  row: number
  rect: PixelRect
  maxFontSize: number
  note: string | false | undefined
  /** The height that the note takes inside the box, or 0 if the note is above the box. */
  noteHeight: number
}

export function RddPartitionBox(props: PartitionBoxProps) {
  const { outline, model, layout, files, chosen, toggles, slot, row, rect, maxFontSize, note, noteHeight } = props
  const { rddId, strip, lane } = slot
  const id = rddBlockId(rddId, row)
  const partition = model.partitions.get(id)
  const taskOfStep = model.tasksOfStep.get(id)
  const isFile = slot.columns[0]?.rdd.splits !== undefined
  // The lines of an input file are on disk even before a task reads them.
  const fileLines = (isFile && outline.partitions.get(id)?.records) || undefined
  const isNew = rddId === model.newestRdd
  // A dimmed box has no lines from its records to its shuffle file.
  const isDimmed = isPartitionOutsideStep(model, rddId, row)
  const previous = layout.slots.find((other) => other.strip === strip - 1 && other.lane === lane && !other.isFold)
  // Only the first box of a running task says that it is computing.
  const continuesTask =
    previous && model.partitions.get(rddBlockId(previous.rddId, row))?.task.id === partition?.task.id
  const openFile = files.find((file) => file.sheet && file.rdd === rddId && file.partition === row)
  // Without space above the box, the executor's name goes inside.
  const namesExecutor =
    toggles.locations &&
    (taskOfStep || partition?.status !== 'computed') &&
    !layout.hasNotes &&
    !layout.slots.some((other) => other.file && other.strip > strip)
  const { writer, fetchesOpenFiles } = findOpenShuffleOfSlot(layout, slot)
  const status = partition?.status ?? 'pending'
  const sample = partition?.records ?? { count: 0, bytes: 0, sample: [] }
  const maxLines = toggles.records ? Math.max(1, Math.floor((rect.height - noteHeight - 3) / MIN_LINE_HEIGHT)) : 0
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
    if (status === 'pending') return { rest: firstTextThatFits(isNew ? [`partition ${row}`] : [], rect.width - 4, 13) }
    const isImplied = status === 'computing' && (continuesTask || rect.height < 2 * noteHeight)
    return { rest: isImplied ? '' : STATUS_WORDS[status] }
  }
  const { records = [], rest }: { records?: string[]; rest?: string } = hidesRecords
    ? { rest: props.model.driver.rdds[props.slot.rddId]?.isCheckpointed ? 'in a checkpoint' : 'not stored' }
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
  const yOfLine = (line: number) => middle + lineHeight * (line - (lineCount - 1) / 2)
  const withExecutor = `${partition?.task.executor}: ${rest}`
  const summary =
    rest && namesExecutor && !hasTag && partition && estimateTextWidth(withExecutor, 13) < rect.width - 4
      ? withExecutor
      : rest
  const targets = lines.map(
    (_, index) => writer && findTargetOfShuffledRecord(model, writer.rddId, sample.sample[index]),
  )
  // If every record is visible, each has its own line to its block, which shows how a combiner merges them.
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
  const isRecomputed = isPartitionRecomputed(partition)
  const isRunningElsewhere = status === 'computing' && isDimmed
  const choosePaint = () => {
    const isPassed = status === 'computed' && !taskOfStep && !openFile && !fetchesOpenFiles
    const look = isRecomputed ? 'recomputed' : isPassed ? 'passed' : isNew && status === 'pending' ? 'new' : status
    const paint = RDD_PARTITION_PAINTS[look]
    const withOutline = (tone: Tone) => ({ ...paint, stroke: TONES[tone].line })
    if (status === 'computing' && taskOfStep) return withOutline('changed')
    if (look === 'computing') return isDimmed ? withOutline('background') : paint
    const isGray = paint.stroke === TONES.faint.line
    return isGray && fetchesOpenFiles ? withOutline(toneOfShuffleTarget(row)) : paint
  }
  const paint = { ...choosePaint(), ...(partition && partition.task.executor === chosen && { strokeWidth: 3 }) }
  const chooseNoteStyle = (): { tone?: Tone; weight?: number } => {
    if (isRecomputed) return { tone: 'joining' }
    if (status === 'lost') return { tone: 'failed' }
    if (isRunningElsewhere) return { tone: 'muted' }
    if (status === 'computed') return { tone: taskOfStep?.id === partition?.task.id ? 'strong' : 'plain' }
    return { weight: partition ? 600 : 400 }
  }
  // Records that only passed through an earlier task no longer exist.
  const isGone = status === 'pending' || (status === 'computed' && !taskOfStep)
  const recordTone = status === 'cached' ? 'key' : isGone ? 'muted' : 'strong'
  return (
    <g data-status={status} data-recomputed={isRecomputed || undefined}>
      {partition && (
        <title>{[describePartitionLocation(partition), ...sample.sample.map(formatRecordForFigure)].join('\n')}</title>
      )}
      {isFile ? <path d={fileIconSvgPath(rect)} {...paint} /> : <rect {...rect} rx={7} {...paint} />}
      {openFile?.sheet && !blocks && (
        <path
          d={`M${right} ${center.y}H${openFile.sheet.x - 1}`}
          {...LINEAGE_ARROW_PAINTS[isWritten ? 'used' : 'pale']}
        />
      )}
      {note && (
        <SmallFigureText
          x={rect.x + (noteHeight && RECORD_INSET + 4)}
          y={rect.y - 4.5 + (noteHeight ? noteHeight + 2 : -layout.noteGap)}
          text={note}
          {...chooseNoteStyle()}
        />
      )}
      {hasTag && partition && (
        <SmallFigureText x={rect.x + 7} y={center.y} text={partition.task.executor} tone="muted" />
      )}
      {lines.map((line, index) => {
        const target = targets[index]
        const tone = target === undefined ? recordTone : toneOfShuffleTarget(target)
        const fileRow = rowInFile(index)
        const y = yOfLine(index)
        return (
          <g key={index}>
            {fileRow && (
              <path
                {...paintLine(tone, 2)}
                d={`M${left + linesWidth} ${y}${horizontalCurveTo({ x: left + linesWidth + 8, y }, { x: curveEnd, y: rectCenter(fileRow).y })}H${right + gap + RECORD_INSET}`}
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
                fill={TONES[tone].tint}
              />
            )}
            <FigureText
              x={left}
              y={y}
              text={line}
              size={size}
              font="code"
              tone={tone}
              data-record={!isUnread || undefined}
            />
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
              text={text}
            />
          ),
      )}
      {summary && (
        <SmallFigureText
          x={hasTag ? center.x - estimateTextWidth(summary, 13) / 2 : leftOf(estimateTextWidth(summary, 13))}
          y={yOfLine(lines.length)}
          text={summary}
          width={rect.width - 2}
          tone={status === 'lost' ? 'failed' : isRunningElsewhere ? 'muted' : 'plain'}
          weight={400}
        />
      )}
    </g>
  )
}
