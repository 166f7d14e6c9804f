import { createArray, distinctItems } from '../../engine/text/collections.ts'
import type { FigureColorName, FigureShape, ProblemFigure } from '../figure.ts'
import { drawFigureText } from '../figure.ts'
import { formatShufflePair, type ShufflePair, type ShuffleQuestion } from './shuffleTask.ts'

/** For each reducer, the pairs that it has fetched from each map task. */
type FetchedShufflePairs = readonly (readonly (readonly ShufflePair[])[])[]

const WIDTH = 480
const GAP = 12
const MAP_HEIGHT = 152
const LINE_HEIGHT = 26
const COMBINER_HEIGHT = 30
const SHUFFLE_HEIGHT = 80
const REDUCER_HEIGHT = 128

export function describeMapOutputs({ mapOutputs }: ShuffleQuestion): string {
  return mapOutputs.map((pairs, i) => `Map task ${i} emits ${pairs.map(formatShufflePair).join(', ')}.`).join(' ')
}

/** Draws the map tasks above the reducers. With `fetched`, it also draws the shuffle and each reducer's input. */
export function drawShuffleFigure(task: ShuffleQuestion, fetched?: FetchedShufflePairs): ProblemFigure {
  const { mapOutputs, reducers, combiner, key } = task
  const mapBottom = 2 + MAP_HEIGHT + (combiner ? COMBINER_HEIGHT : 0)
  const reducerTop = mapBottom + SHUFFLE_HEIGHT
  const toneOf = (other: string): FigureColorName => (fetched !== undefined && other === key ? 'key' : 'ink')
  const maps = mapOutputs.flatMap((pairs, i): FigureShape[] => {
    const column = columnOf(i, mapOutputs.length)
    const lines = pairs.map((pair) => ({ text: formatShufflePair(pair), tone: toneOf(pair[0]) }))
    return [
      ...drawCard(column, 2, MAP_HEIGHT, `Map task ${i}`, lines),
      ...(combiner ? drawCard(column, 2 + MAP_HEIGHT, COMBINER_HEIGHT, 'Combiner', []) : []),
    ]
  })
  const reducerCards = createArray(reducers, (i) => {
    const groups = fetched && groupByKey(fetched[i]?.flat() ?? [])
    const lines = groups?.map(([other, values]) => ({ text: `${other}: ${values.join(', ')}`, tone: toneOf(other) }))
    return drawCard(
      columnOf(i, reducers),
      reducerTop,
      REDUCER_HEIGHT,
      `Reducer ${i}`,
      lines ?? [{ text: '?', tone: 'muted' }],
    )
  })
  const transfers = mapOutputs.flatMap((_, map) =>
    createArray(reducers, (reducer): FigureShape[] => {
      const pairs = fetched?.[reducer]?.[map]
      if (pairs?.length === 0) return []
      const d = `M${columnOf(map, mapOutputs.length).center} ${mapBottom}L${columnOf(reducer, reducers).center} ${reducerTop}`
      const hasKey = pairs?.some(([other]) => other === key) === true
      return [
        {
          kind: 'path',
          d,
          stroke: hasKey ? 'key' : 'muted',
          strokeWidth: hasKey ? 3 : 1,
          isDashed: pairs === undefined,
        },
      ]
    }).flat(),
  )
  const inputs = (fetched ?? []).map(
    (byMap, i) => `Reducer ${i} receives ${byMap.flat().map(formatShufflePair).join(', ') || 'no pairs'}.`,
  )
  return {
    width: WIDTH,
    height: reducerTop + REDUCER_HEIGHT + 2,
    description: [describeMapOutputs(task), ...inputs].join(' '),
    shapes: [...transfers, ...maps, ...reducerCards.flat()],
  }
}

function groupByKey(pairs: readonly ShufflePair[]): [key: string, values: number[]][] {
  const keys = distinctItems(pairs.map(([key]) => key)).sort()
  return keys.map((key) => [key, pairs.filter(([other]) => other === key).map(([, value]) => value)])
}

interface Column {
  readonly center: number
  readonly width: number
}

function columnOf(index: number, count: number): Column {
  const pitch = (WIDTH + GAP - 4) / count
  return { center: Math.round(2 + pitch * index + (pitch - GAP) / 2), width: Math.floor(pitch - GAP) }
}

function drawCard(
  { center, width }: Column,
  top: number,
  height: number,
  title: string,
  lines: readonly { text: string; tone: FigureColorName }[],
): FigureShape[] {
  return [
    { kind: 'box', x: center - width / 2, y: top, width, height, fill: 'paper', stroke: 'muted', strokeWidth: 1.5 },
    drawFigureText(center, top + 16, title, { isBold: true }),
    ...lines.map(({ text, tone }, i) =>
      drawFigureText(center, top + 50 + LINE_HEIGHT * i, text, { size: 18, tone, isBold: tone === 'key' }),
    ),
  ]
}
