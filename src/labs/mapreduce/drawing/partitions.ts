import { displayPairValue, encodeUtf8 } from '../../../protocols/mapreduce/text.ts'
import type { MapPicture, PartitionPicture } from '../picture/maps.ts'
import { valuesIn } from '../picture/trail.ts'
import { monoWidth } from './fit.ts'
import { ELLIPSIS, flow, type Token, tokenOfPair } from './flow.ts'
import { type Box, boxIn, type JobLayout, LEAD } from './layout.ts'
import { placeWords, type Word } from './words.ts'

/** The lines of a map task's output that go to one reducer. */
export interface PartitionRow extends Box {
  readonly reducer: number
  readonly lines: number
}

const MAX_LEAD = 1.6

/** The distance from the left edge of the box to the pairs, which leaves space for the reducer's swatch. */
export const indentOf = ({ fontSizes }: JobLayout) => fontSizes.mono * 2

const columnsIn = (layout: JobLayout) =>
  (layout.columns.partition.width - indentOf(layout) - 4 * layout.zoom) / monoWidth('0', layout.fontSizes.mono)

function tokensOf({ pairs, records }: PartitionPicture): Token[] {
  return [...pairs.map(tokenOfPair), ...(records > pairs.length ? [ELLIPSIS] : [])]
}

/** Returns one row for each partition that has pairs. Spare lines go to the rows that need them. */
export function partitionRows({ index, partitions = [] }: MapPicture, layout: JobLayout): PartitionRow[] {
  const box = boxIn(layout, 'partition', index)
  if (box === undefined || !layout.detailed.maps) return []
  const { mono } = layout.fontSizes
  const space = box.height - 4 * layout.zoom
  const capacity = Math.floor(space / (mono * LEAD.low))
  const rows = partitions.flatMap((partition, reducer) =>
    partition.records === 0
      ? []
      : { reducer, lines: 1, wanted: flow([tokensOf(partition)], columnsIn(layout), capacity).length },
  )
  let used = rows.length
  for (let lines = 2; lines <= capacity; lines++) {
    for (const row of rows.filter(({ wanted }) => wanted >= lines).slice(0, Math.max(0, capacity - used))) {
      row.lines = lines
      used++
    }
  }
  const lead = Math.min(mono * MAX_LEAD, space / used)
  let end = box.y + (box.height - used * lead) / 2
  return rows.map(({ reducer, lines }) => {
    end += lines * lead
    return { ...box, y: end - lines * lead, height: lines * lead, reducer, lines }
  })
}

/** Returns the row of one partition, or the whole box if the partition has no row. */
export function partitionRow(map: MapPicture | undefined, reducer: number, layout: JobLayout): Box | undefined {
  if (map === undefined) return undefined
  return partitionRows(map, layout).find((row) => row.reducer === reducer) ?? boxIn(layout, 'partition', map.index)
}

/** Positions the pairs in a row. The followed word comes first if it would otherwise be cut off. */
export function wordsOfPartition(
  partition: PartitionPicture,
  row: PartitionRow,
  layout: JobLayout,
  followed?: string,
): Word[] {
  const { mono } = layout.fontSizes
  const set = (tokens: readonly Token[]) => flow([tokens], columnsIn(layout), row.lines)
  let lines = set(tokensOf(partition))
  if (followed !== undefined && !lines.flat().some(({ pair }) => pair?.[0] === followed)) {
    const values = valuesIn(partition.data, encodeUtf8(followed)).slice(0, partition.pairs.length)
    const own = values.map((value) => tokenOfPair([followed, displayPairValue(value)]))
    lines = set([...own, ...tokensOf(partition).filter(({ keys }) => keys[0] !== followed)])
  }
  const lead = row.height / row.lines
  return placeWords(lines, { x: row.x + indentOf(layout), y: row.y + lead / 2 + mono * 0.35 }, lead, mono)
}
