import { distinctItems, maxOverItems } from '../../engine/text/collections.ts'
import { estimateTextWidth } from '../../scene/graphics/fitText.ts'
import { drawFigureText, type FigureShape, type ProblemFigure } from '../figure.ts'
import { formatShufflePair, type SummingJob } from './shuffleTask.ts'
import { drawTaskCard, taskCardHeight } from './taskCard.ts'
import type { ShuffleTraffic } from './trafficRun.ts'

const MIN_WIDTH = 480
const GAP = 8
const TITLE_HEIGHT = 32
const LEGEND_LINE_HEIGHT = 24
const LEGEND = ['→ crosses the network, with or without a combiner', '(→) crosses the network only without a combiner']

interface Card {
  readonly title: string
  readonly lines: Parameters<typeof drawTaskCard>[4]
}

/** Draws each worker as a frame around its tasks. With `combined`, it also marks the pairs that cross the network. */
export function drawTrafficFigure(
  { mapOutputs }: SummingJob,
  plain: ShuffleTraffic,
  description: string,
  combined?: ShuffleTraffic,
): ProblemFigure {
  const listPairs = (map: number): Card['lines'] =>
    (mapOutputs[map] ?? []).map((pair, i, all) => {
      const text = formatShufflePair(pair)
      if (combined === undefined) return { text, tone: 'ink' }
      const countSent = ({ maps }: ShuffleTraffic) =>
        maps[map]?.pairs.filter((sent) => sent.isRemote && sent.pair[0] === pair[0]).length ?? 0
      // The first pair of a key stands for the pair that the combiner leaves.
      const earlier = all.slice(0, i).filter(([key]) => key === pair[0]).length
      if (earlier < countSent(combined)) return { text: `${text} →`, tone: 'key' }
      return earlier < countSent(plain) ? { text: `${text} (→)`, tone: 'ink' } : { text, tone: 'muted' }
    })
  const workers = distinctItems(plain.maps.map(({ worker }) => worker)).sort()
  const columns = workers.map((worker): Card[] => {
    const map = plain.maps.findIndex((task) => task.worker === worker)
    return [
      { title: `Map task ${map}`, lines: listPairs(map) },
      ...plain.reducers.flatMap((reducer, i): Card[] =>
        reducer.worker === worker
          ? [{ title: `Reducer ${i}`, lines: reducer.keys.map((text) => ({ text, tone: 'ink' })) }]
          : [],
      ),
    ]
  })
  const lines = columns.flat().flatMap((card) => card.lines)
  const textWidth = maxOverItems(lines, ({ text }) => estimateTextWidth(text, 18), 110)
  const width = Math.max(MIN_WIDTH, Math.ceil(workers.length * (textWidth + 5 * GAP)))
  const pitch = (width + GAP - 4) / workers.length
  const centerOf = (column: number) => Math.round(2 + pitch * column + (pitch - GAP) / 2)
  const cards: FigureShape[] = []
  let top = TITLE_HEIGHT
  for (let row = 0; columns.some((column) => column[row]); row++) {
    const height = taskCardHeight(maxOverItems(columns, (column) => column[row]?.lines.length ?? 0))
    for (const [i, { [row]: card }] of columns.entries()) {
      const column = { center: centerOf(i), width: Math.floor(pitch - 3 * GAP) }
      if (card) cards.push(...drawTaskCard(column, top, height, card.title, card.lines))
    }
    top += height + GAP
  }
  const frames = workers.flatMap((worker, i): FigureShape[] => [
    { kind: 'box', x: 2 + pitch * i, y: 2, width: pitch - GAP, height: top - 2, stroke: 'ink', strokeWidth: 1.5 },
    drawFigureText(centerOf(i), 18, `Worker ${worker}`),
  ])
  const legend = (combined ? LEGEND : []).map((text, i) =>
    drawFigureText(2, top + 18 + i * LEGEND_LINE_HEIGHT, text, { anchor: 'start', tone: i === 0 ? 'key' : 'ink' }),
  )
  return {
    width,
    height: top + GAP + legend.length * LEGEND_LINE_HEIGHT,
    description,
    shapes: [...frames, ...cards, ...legend],
  }
}
