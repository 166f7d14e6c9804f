import { sum } from 'd3-array'
import { formatPairValue } from '../../../protocols/mapreduce/text/phrases.ts'
import type { JobViewModel } from '../model/jobViewModel.ts'
import { valuesInReduceOrder } from '../model/reduceTasks.ts'
import { findJobFigureBox, type JobContentLines } from './jobLayout.ts'
import { bodyOfJobBox, tokensOfEmittedPairs, tokensOfInputText } from './text/boxText.ts'
import { countWrappedLines, createTokenForPair } from './text/flowTokens.ts'

/** The typical widths of the open boxes, in characters. */
const COLUMNS = { split: 14, map: 24, partition: 24, values: 16 } as const
const SKIPPED_LABEL_COLUMNS = 6

/** Estimates the lines of each task from the view model of the finished job. */
export function countLinesOfJobContent({ splits, maps, reduces, outputs, shape }: JobViewModel): JobContentLines {
  function countLinesOfMap(index: number, widthOf: (column: 'split' | 'map' | 'partition') => number): number {
    const [split, map] = [splits[index], maps[index]]
    if (split === undefined || map === undefined) return 0
    const partitions = (map.partitions ?? []).filter(({ records }) => records > 0)
    const skipped = split.skipped === '' ? [] : tokensOfInputText(split.skipped, 'words')
    const boundaryLines =
      countWrappedLines(skipped, widthOf('split') - SKIPPED_LABEL_COLUMNS) + Number(split.borrowed !== undefined)
    return Math.max(
      countWrappedLines(tokensOfInputText(split.text, shape.map), widthOf('split')) + boundaryLines,
      countWrappedLines(tokensOfEmittedPairs(map), widthOf('map')),
      countWrappedLines(
        partitions.map(({ pairs }) => pairs.map((pair) => createTokenForPair(pair, 'plain'))),
        widthOf('partition'),
      ),
    )
  }
  return {
    maps: maps.map(({ index }) => countLinesOfMap(index, (column) => COLUMNS[column])),
    measureMap: (index, layout) =>
      countLinesOfMap(index, (column) => {
        const box = layout.columns[column].isOpen ? findJobFigureBox(layout, column, index) : undefined
        return box ? bodyOfJobBox(box, layout).maxColumns : COLUMNS[column]
      }),
    reducers: reduces.map(({ rows, index }) => {
      const lines = sum(rows, (row) => {
        const texts = valuesInReduceOrder(row).map(formatPairValue)
        return countWrappedLines([texts.map((text) => ({ text, keys: [], pill: 'plain' }))], COLUMNS.values)
      })
      return Math.max(lines, outputs[index]?.pairs.length ?? 0)
    }),
  }
}
