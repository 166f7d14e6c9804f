import { encodeUtf8 } from '../../../engine/input/utf8.ts'
import { pairValueForDisplay } from '../../../protocols/mapreduce/data/byteStrings.ts'
import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import { findValuesForKey } from '../follow-word/wordEvents.ts'
import type { MapPartitionViewModel, MapTaskViewModel } from '../model/mapTasks.ts'
import { findJobFigureBox, JOB_LINE_HEIGHT_RANGE, type JobLayout } from './jobLayout.ts'
import { layOutLinesOfTokens, type PositionedWordOrPair } from './text/boxText.ts'
import {
  createTokenForPair,
  ELLIPSIS_TOKEN,
  monospaceCharWidth,
  type WordOrPairToken,
  wrapTextTokensIntoLines,
} from './text/flowTokens.ts'

/** The area of a map task's output box that shows the pairs for one reducer. */
interface PartitionRow extends PixelRect {
  readonly reducer: number
  readonly partition: MapPartitionViewModel
  /** The number of lines of text in the row. */
  readonly lines: number
}

const MAX_LINE_HEIGHT = 1.6

/**
 * The distance from the left edge of the box to the pairs. It leaves space for the colored square that identifies the
 * reducer.
 */
export const partitionRowIndent = ({ fontSizes }: JobLayout) => fontSizes.mono * 2

const columnsIn = (layout: JobLayout) =>
  (layout.columns.partition.width - partitionRowIndent(layout) - 4 * layout.zoom) /
  monospaceCharWidth(layout.fontSizes.mono)

function tokensOf({ pairs, records }: MapPartitionViewModel): WordOrPairToken[] {
  return [...pairs.map(createTokenForPair), ...(records > pairs.length ? [ELLIPSIS_TOKEN] : [])]
}

/**
 * Returns one row for each partition that has pairs. Every row gets one line of text. If the box has space for more
 * lines, the rows whose pairs need several lines get them.
 */
export function layOutPartitionRows({ index, partitions = [] }: MapTaskViewModel, layout: JobLayout): PartitionRow[] {
  const box = findJobFigureBox(layout, 'partition', index)
  if (box === undefined || !layout.detailed.maps) return []
  const { mono } = layout.fontSizes
  const space = box.height - 4 * layout.zoom
  const capacity = Math.floor(space / (mono * JOB_LINE_HEIGHT_RANGE.low))
  const rows = partitions.flatMap((partition, reducer) =>
    partition.records === 0
      ? []
      : {
          reducer,
          partition,
          lines: 1,
          wanted: wrapTextTokensIntoLines([tokensOf(partition)], columnsIn(layout), capacity).length,
        },
  )
  let used = rows.length
  for (let lines = 2; lines <= capacity; lines++) {
    for (const row of rows.filter(({ wanted }) => wanted >= lines).slice(0, Math.max(0, capacity - used))) {
      row.lines = lines
      used++
    }
  }
  const lineHeight = Math.min(mono * MAX_LINE_HEIGHT, space / used)
  let end = box.y + (box.height - used * lineHeight) / 2
  return rows.map(({ reducer, partition, lines }) => {
    end += lines * lineHeight
    return { ...box, y: end - lines * lineHeight, height: lines * lineHeight, reducer, partition, lines }
  })
}

/** Returns the row of one partition, or the whole box if the partition has no row. */
export function findPartitionRowBox(
  map: MapTaskViewModel | undefined,
  reducer: number,
  layout: JobLayout,
): PixelRect | undefined {
  if (map === undefined) return undefined
  return (
    layOutPartitionRows(map, layout).find((row) => row.reducer === reducer) ??
    findJobFigureBox(layout, 'partition', map.index)
  )
}

/** Positions the pairs in a row. The followed word comes first if it would otherwise be cut off. */
export function layOutPartitionPairs(row: PartitionRow, layout: JobLayout, followed?: string): PositionedWordOrPair[] {
  const { mono } = layout.fontSizes
  const { partition } = row
  const wrap = (tokens: readonly WordOrPairToken[]) => wrapTextTokensIntoLines([tokens], columnsIn(layout), row.lines)
  let lines = wrap(tokensOf(partition))
  if (followed !== undefined && !lines.flat().some(({ pair }) => pair?.[0] === followed)) {
    const values = findValuesForKey(partition.data, encodeUtf8(followed)).slice(0, partition.pairs.length)
    const own = values.map((value) => createTokenForPair([followed, pairValueForDisplay(value)]))
    lines = wrap([...own, ...tokensOf(partition).filter(({ keys }) => keys[0] !== followed)])
  }
  const lineHeight = row.height / row.lines
  return layOutLinesOfTokens(
    lines,
    { x: row.x + partitionRowIndent(layout), y: row.y + lineHeight / 2 + mono * 0.35 },
    lineHeight,
    mono,
  )
}
