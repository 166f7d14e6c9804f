import { sum } from 'd3-array'
import { maxOverItems, minOverItems } from '../../../engine/text/collections.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { rddBlockId, shuffleFileId } from '../../../protocols/spark/state.ts'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import { clamp, rectCenter, rectCenteredAt } from '../../../scene/graphics/geometry.ts'
import { paintLine, TONES } from '../../../scene/graphics/tones.ts'
import { SmallFigureText } from '../../../ui/marks/FigureText.tsx'
import { type DependencyArrow, getRecordRow, RECORD_INSET, type ShuffleFileShape } from '../layout/dependencyArrows.ts'
import type { PositionedRddColumnOrPlaceholder } from '../layout/lineageLayout.ts'
import {
  isPartitionOutsideStep,
  isPartitionRecomputed,
  isReadFromCacheInStep,
  type LineageModel,
} from '../model/lineageModel.ts'
import { formatRecordForFigure, formatShuffleBlock } from '../model/recordText.ts'
import { toneOfShuffleTarget } from '../model/shuffleColors.ts'
import type { SparkScene } from '../scene.ts'
import { fileIconSvgPath, LINEAGE_ARROW_PAINTS, OPEN_FILE_PAINTS, SHUFFLE_FILE_PAINTS } from './lineagePaints.ts'
import { RecordPill } from './RecordPill.tsx'

function chooseLook(
  { dependency, target, block }: DependencyArrow,
  model: LineageModel,
): keyof typeof LINEAGE_ARROW_PAINTS {
  if (target.rdd === model.newestRdd) return 'new'
  const partition = model.partitions.get(rddBlockId(target.rdd, target.partition))
  // The many lines of a shuffle are soft bands without heads, unless they matter in this step.
  const quiet = dependency.kind === 'narrow' ? 'pale' : 'band'
  // When the first job starts, its shuffles explain the stages.
  if (model.driver.jobs.length > 0 && model.partitions.size === 0) return quiet === 'band' ? 'planned' : 'used'
  if (partition === undefined || isReadFromCacheInStep(model, target.rdd, target.partition)) return quiet
  if (model.driver.rdds[target.rdd]?.isCheckpointed) return quiet
  // A shuffle has many arrows, so they are marked as recomputed only if the partition was lost.
  const isHighlighted = dependency.kind === 'narrow' || partition.recomputed === 'lost'
  if (isPartitionRecomputed(partition) && isHighlighted) return 'recomputed'
  if (isPartitionOutsideStep(model, target.rdd, target.partition)) return quiet
  if (dependency.kind === 'narrow') return model.isAboutOneTask ? 'computing' : 'used'
  return block && model.isAboutOneTask ? 'computing' : quiet
}

/** Draws the arrows between partitions, and the shuffle files at which the arrows of a wide dependency start. */
export function DependencyArrows(props: SparkScene) {
  const { model, layout, arrows, files } = props
  const isDefined = (rdd: number) => rdd < model.driver.definedRdds
  const arrowsWith = (look: string) =>
    arrows.filter((arrow) => isDefined(arrow.target.rdd) && chooseLook(arrow, model) === look)
  const paintBlockRoute = ({ dependency, source, target, block }: DependencyArrow) => {
    if (dependency.kind !== 'shuffle' || !files[0]?.sheet || model.shuffleFiles.size === 0) return undefined
    // Once the first file is written, only the blocks that exist have a line.
    if (!block?.count) return { display: 'none' }
    const isDimmed =
      isPartitionOutsideStep(model, dependency.parent, source) &&
      isPartitionOutsideStep(model, target.rdd, target.partition)
    return {
      ...paintLine(toneOfShuffleTarget(target.partition), 2.5),
      // As for a message, the part of the route that lies ahead is dotted.
      strokeDasharray: model.partitions.has(rddBlockId(target.rdd, target.partition)) ? undefined : '0.1 6',
      strokeLinecap: 'round' as const,
      strokeOpacity: isDimmed ? 0.25 : 1,
      markerEnd: 'none',
    }
  }
  return (
    <>
      {layout.slots.map(
        (slot, index) => isDefined(slot.rddId) && <OpenFilesColumn key={index} {...props} slot={slot} />,
      )}
      {Object.entries(LINEAGE_ARROW_PAINTS).map(([look, paint]) => (
        <g key={look} {...paint}>
          {arrowsWith(look).map((arrow, index) => (
            <path key={index} d={arrow.path} {...(look !== 'recomputed' && paintBlockRoute(arrow))} />
          ))}
        </g>
      ))}
      {files.map(
        (placed) =>
          isDefined(placed.rdd) && (
            <ShuffleFile key={shuffleFileId(placed.shuffle, placed.partition)} {...props} placed={placed} />
          ),
      )}
    </>
  )
}

/** Counts the pairs in a column's open shuffle files. */
function OpenFilesColumn({ model, layout, slot }: SparkScene & { slot: PositionedRddColumnOrPlaceholder }) {
  const { rddId, file, lane } = slot
  if (!file) return null
  const stored = [...model.shuffleFiles.values()].filter(
    ({ task, status }) => task.rdd === rddId && status === 'stored',
  )
  const written = sum(stored, ({ blocks }) => sum(blocks, ({ count }) => count))
  const computed = sum(stored, ({ task }) => model.partitions.get(rddBlockId(rddId, task.partition))?.records?.count)
  // The count would leave out the pairs of a lost file.
  const hasLostFile = [...model.shuffleFiles.values()].some(
    ({ task, status }) => task.rdd === rddId && status === 'lost',
  )
  const hasCount = written > 0 && !hasLostFile && (!layout.hasInlineOperations || layout.hasNotes)
  const { x } = file
  const gap = x - slot.x - slot.width
  const count = `${computed} → ${formatCount(written, 'pair')}`
  // If the lines that merge the pairs are long enough, the count is a callout below them, like the total of the rows
  // above it. Otherwise, or if the footer needs that space for a result, the count is above the files.
  const size = Math.min(22, (gap - 28) / estimateTextWidth(count, 1))
  const lastRow = lane.rows.findLast(({ partition }) => stored.some(({ task }) => task.partition === partition))
  const hasSpaceBelow = lane.bottom === layout.bottom && model.results.length + model.printedLines.length === 0
  const isInStep = stored.some(({ task }) => !isPartitionOutsideStep(model, rddId, task.partition))
  const isCallout = isInStep && layout.hasInlineOperations && layout.hasNotes && size >= 13 && lastRow && hasSpaceBelow
  const center = { x: x - gap / 2, y: lastRow ? lastRow.y + lastRow.height + (lastRow.height > 200 ? -28 : 8) : 0 }
  const callout = rectCenteredAt(center, estimateTextWidth(count, size) + 20, size * 1.45)
  return (
    <g>
      {hasCount && isCallout && (
        <>
          <rect {...callout} fill={TONES.changed.tint} />
          <path d={`M${callout.x} ${callout.y + callout.height}h${callout.width}`} {...paintLine('changed', 2)} />
          <SmallFigureText {...center} text={count} size={size} tone="strong" anchor="middle" />
        </>
      )}
      {hasCount && !isCallout && (
        <SmallFigureText x={x} y={lane.top + (layout.hasInlineOperations ? 5.5 : -27.5)} text={count} tone="changed" />
      )}
      <text x={x} y={lane.top - 8}>
        Shuffle files
      </text>
    </g>
  )
}

function ShuffleFile({ model, layout, placed }: SparkScene & { placed: ShuffleFileShape }) {
  const { shuffle, partition, blocks, sheet, listsRecords, contents = [] } = placed
  const id = shuffleFileId(shuffle, partition)
  const file = model.shuffleFiles.get(id)
  const look = file?.status === 'stored' && file.lostOn !== null ? 'recomputed' : (file?.status ?? 'pending')
  const texts = contents.map(formatShuffleBlock)
  const pills = blocks.flatMap((block, target) => {
    const [text, records = []] = [texts[target], contents[target]?.sample]
    if (!listsRecords) return text ? [{ ...block, target, text }] : []
    return records.map((record, i) => ({
      ...getRecordRow(block, i, records.length),
      target,
      text: formatRecordForFigure(record),
    }))
  })
  const size = clamp(
    Math.min(
      ((sheet?.width ?? 0) - 34) / maxOverItems(pills, ({ text }) => estimateTextWidth(text, 1, 'code'), 1),
      minOverItems(pills, ({ height }) => height / 1.9),
    ),
    13,
    layout.hasNotes ? 18 : 13,
  )
  // A pair stays vivid while the task of this step writes it or fetches it.
  const isDimmed = (target: number) =>
    isPartitionOutsideStep(model, placed.rdd, partition) &&
    ![...model.tasksOfStep.values()].some(
      (task) =>
        task.partition === target && task.inputs.some((input) => input.block !== null && input.rdd === placed.rdd),
    )
  return (
    <g>
      {texts.length > 0 && <title>{texts.map((text, i) => `For partition ${i}: ${text || 'empty'}`).join('\n')}</title>}
      <path
        d={(sheet ? [sheet] : blocks).map(fileIconSvgPath).join('')}
        data-shuffle-file={id}
        {...(sheet ? OPEN_FILE_PAINTS : SHUFFLE_FILE_PAINTS)[look]}
      />
      {sheet &&
        pills.map(({ target, text, ...row }, i) => (
          <RecordPill
            key={i}
            rect={rectCenteredAt(
              rectCenter(row),
              Math.max(row.width - 2 * RECORD_INSET, estimateTextWidth(text, 13, 'code') + 8),
              Math.min(2 * size, row.height),
            )}
            target={target}
            look={isDimmed(target) ? 'dimmed' : 'solid'}
            fontSize={size}
            text={text}
          />
        ))}
    </g>
  )
}

/** Draws a dashed slot for each block that a partition has yet to fetch from an open shuffle file. */
export function SlotsOfUnfetchedBlocks({ model, arrows }: SparkScene) {
  return arrows.map(({ target, slot, block }, index) => {
    if (!slot || model.partitions.has(rddBlockId(target.rdd, target.partition))) return null
    const text = block && formatShuffleBlock(block)
    if (!text || estimateTextWidth(text, 14, 'code') > slot.width - 12) return null
    return <RecordPill key={index} rect={slot} target={target.partition} look="unfetched" fontSize={14} text={text} />
  })
}
