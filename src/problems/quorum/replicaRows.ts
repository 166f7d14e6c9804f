import type { FigureColorName, FigureShape, ProblemFigure } from '../figure.ts'
import { drawFigureText } from '../figure.ts'

/** A titled row with one cell for each replica. An undefined cell is a replica that takes no part. */
export interface ReplicaFigureRow {
  readonly title: string
  /** Shades the replicas that take part, in the color that the lab uses for this quorum. */
  readonly quorum?: 'write' | 'read'
  readonly cells: readonly ({ readonly text: string; readonly tone: FigureColorName } | undefined)[]
}

const MIN_WIDTH = 480
const MIN_COLUMN_WIDTH = 40
const HEADER_HEIGHT = 34
const ROW_HEIGHT = 72
const RADIUS = 16

export function drawReplicaVotes(nodes: readonly string[], voteCounts: readonly number[]): ProblemFigure {
  const cells = voteCounts.map((count) => ({ text: String(count), tone: 'ink' }) as const)
  return drawReplicaRows(nodes, `The votes are ${voteCounts.join(', ')}.`, [{ title: 'Votes', cells }])
}

/** Draws a column for each replica and a row for each request. */
export function drawReplicaRows(
  nodes: readonly string[],
  description: string,
  rows: readonly ReplicaFigureRow[],
): ProblemFigure {
  const width = Math.max(MIN_WIDTH, MIN_COLUMN_WIDTH * nodes.length)
  const xOf = (column: number) => ((column + 0.5) * width) / nodes.length
  const names = nodes.map((name, i) => drawFigureText(xOf(i), 16, name, { isBold: true }))
  const drawBand = (column: number, y: number, quorum: 'write' | 'read'): FigureShape => ({
    kind: 'box',
    x: xOf(column - 0.5) + 2,
    y: y - RADIUS - 4,
    width: width / nodes.length - 4,
    height: 2 * RADIUS + 8,
    fill: quorum === 'write' ? 'key' : 'category1',
    isTinted: true,
  })
  const body = rows.flatMap(({ title, cells, quorum }, row): FigureShape[] => {
    const top = HEADER_HEIGHT + row * ROW_HEIGHT
    const y = top + 48
    return [
      { kind: 'path', d: `M0 ${top}H${width}`, stroke: 'track', strokeWidth: 1 },
      drawFigureText(2, top + 14, title, { anchor: 'start' }),
      ...cells.flatMap((cell, i): FigureShape[] =>
        cell === undefined
          ? [{ kind: 'circle', x: xOf(i), y, radius: 4, fill: 'track' }]
          : [
              ...(quorum ? [drawBand(i, y, quorum)] : []),
              {
                kind: 'circle',
                x: xOf(i),
                y,
                radius: RADIUS,
                stroke: cell.tone,
                fill: 'paper',
                strokeWidth: cell.tone === 'ink' ? 1.5 : 3,
              },
              drawFigureText(xOf(i), y, cell.text, { isBold: true }),
            ],
      ),
    ]
  })
  return { width, height: HEADER_HEIGHT + rows.length * ROW_HEIGHT, description, shapes: [...names, ...body] }
}
