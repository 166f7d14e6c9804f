import { sum } from 'd3-array'
import { formatPairValue } from '../../../protocols/mapreduce/text/phrases.ts'
import type { JobViewModel } from '../model/jobViewModel.ts'
import { valuesInReduceOrder } from '../model/reduceTasks.ts'
import type { JobContentLines } from './jobLayout.ts'
import { tokensOfEmittedPairs, tokensOfInputText } from './text/boxText.ts'
import { createTokenForPair, type WordOrPairToken, wrapTextTokensIntoLines } from './text/flowTokens.ts'

/** The typical widths of the open boxes, in characters. */
const COLUMNS = { split: 14, pairs: 24, values: 16 } as const

const countLines = (paragraphs: readonly (readonly WordOrPairToken[])[], columns: number): number =>
  wrapTextTokensIntoLines(paragraphs, columns, Number.POSITIVE_INFINITY).length

/** Estimates the lines of each task from the view model of the finished job. */
export function countLinesOfJobContent({ splits, maps, reduces, outputs, shape }: JobViewModel): JobContentLines {
  return {
    maps: maps.map((map) => {
      const partitions = (map.partitions ?? []).filter(({ records }) => records > 0)
      return Math.max(
        countLines(tokensOfInputText(splits[map.index]?.text ?? '', shape.map), COLUMNS.split),
        countLines(tokensOfEmittedPairs(map), COLUMNS.pairs),
        countLines(
          partitions.map(({ pairs }) => pairs.map((pair) => createTokenForPair(pair, 'plain'))),
          COLUMNS.pairs,
        ),
      )
    }),
    reducers: reduces.map(({ rows, index }) => {
      const lines = sum(rows, (row) => {
        const texts = valuesInReduceOrder(row).map(formatPairValue)
        return countLines([texts.map((text) => ({ text, keys: [], pill: 'plain' }))], COLUMNS.values)
      })
      return Math.max(lines, outputs[index]?.pairs.length ?? 0)
    }),
  }
}
