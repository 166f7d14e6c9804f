import { maxOverItems } from '../../engine/text/collections.ts'
import type { FigurePoint } from '../figure.ts'
import { createFigureTextDrawer, drawFigureText, type FigureShape, type ProblemFigure } from '../figure.ts'
import { CLOCK_PROBLEM_NODE_NAMES, formatVectorInBrackets, type TimestampedEvent } from './clockRun.ts'

const WIDTH = 480
const LINE_START = 34
const TOP = 22
const ROW_HEIGHT = 84
const RADIUS = 14
const ARROWHEAD = { length: 10, halfWidth: 4.5 } as const
const TABLE_ROW_HEIGHT = 24

const yOf = (node: string) => TOP + CLOCK_PROBLEM_NODE_NAMES.indexOf(node) * ROW_HEIGHT
const DIAGRAM_HEIGHT = 2 * TOP + (CLOCK_PROBLEM_NODE_NAMES.length - 1) * ROW_HEIGHT

const label = createFigureTextDrawer({ anchor: 'start' })

/**
 * Draws a space-time diagram of the events, which are in the order of time.
 *
 * @param wrongEvents if given, the figure also lists all timestamps, and marks these events.
 */
export function drawClockFigure(
  events: readonly TimestampedEvent[],
  description: string,
  wrongEvents?: readonly TimestampedEvent[],
): ProblemFigure {
  const spacing = (WIDTH - LINE_START) / events.length
  const centerOf = (event: TimestampedEvent) => ({
    x: LINE_START + (events.indexOf(event) + 0.5) * spacing,
    y: yOf(event.node),
  })
  const toneOf = (event: TimestampedEvent) => (wrongEvents?.includes(event) ? 'wrong' : 'ink')
  const shapes: FigureShape[] = [
    ...CLOCK_PROBLEM_NODE_NAMES.flatMap((node): FigureShape[] => [
      label(2, yOf(node), node, { isBold: true }),
      { kind: 'path', d: `M${LINE_START} ${yOf(node)}H${WIDTH}`, stroke: 'muted', strokeWidth: 1 },
    ]),
    ...events.flatMap((event) => (event.send ? drawArrow(centerOf(event.send), centerOf(event)) : [])),
    ...events.flatMap((event): FigureShape[] => [
      { kind: 'circle', ...centerOf(event), radius: RADIUS, stroke: toneOf(event), fill: 'paper' },
      drawFigureText(centerOf(event).x, yOf(event.node), event.name, { isBold: true }),
    ]),
  ]
  if (wrongEvents === undefined) return { width: WIDTH, height: DIAGRAM_HEIGHT, description, shapes }

  const columns = CLOCK_PROBLEM_NODE_NAMES.map((node) => events.filter((event) => event.node === node))
  const rowY = (row: number) => DIAGRAM_HEIGHT + (row + 1) * TABLE_ROW_HEIGHT
  const table = columns.flatMap((column, i) =>
    column.map((event, row) =>
      label(2 + (i * WIDTH) / columns.length, rowY(row + 1), formatTimestamps(event), { tone: toneOf(event) }),
    ),
  )
  return {
    width: WIDTH,
    height: rowY(maxOverItems(columns, ({ length }) => length) + 1),
    description: `${description} The timestamps are ${columns.flat().map(formatTimestamps).join('; ')}.`,
    shapes: [...shapes, label(2, rowY(0), 'Lamport and vector timestamps', { isBold: true }), ...table],
  }
}

const formatTimestamps = ({ name, lamport, vector }: TimestampedEvent) =>
  `${name}: ${lamport} and ${formatVectorInBrackets(vector)}`

/** Draws an arrow that ends at the edge of the circle around `to`. */
function drawArrow(from: FigurePoint, to: FigurePoint): FigureShape[] {
  const length = Math.hypot(to.x - from.x, to.y - from.y)
  const [dx, dy] = [(to.x - from.x) / length, (to.y - from.y) / length]
  const point = (back: number, aside: number) =>
    `${(to.x - back * dx - aside * dy).toFixed(1)} ${(to.y - back * dy + aside * dx).toFixed(1)}`
  const base = RADIUS + ARROWHEAD.length
  return [
    { kind: 'path', d: `M${point(length, 0)}L${point(base, 0)}`, stroke: 'ink' },
    {
      kind: 'path',
      d: `M${point(RADIUS + 1, 0)}L${point(base, ARROWHEAD.halfWidth)}L${point(base, -ARROWHEAD.halfWidth)}Z`,
      fill: 'ink',
    },
  ]
}
