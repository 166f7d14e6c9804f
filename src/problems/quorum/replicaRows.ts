import type { FigureColorName, FigureShape, ProblemFigure } from '../figure.ts'
import { drawFigureText } from '../figure.ts'

/** A titled row with one cell for each replica. An undefined cell is a replica that takes no part. */
export interface ReplicaFigureRow {
  readonly title: string
  readonly cells: readonly ({ readonly text: string; readonly tone: FigureColorName } | undefined)[]
}

const WIDTH = 480
const HEADER_HEIGHT = 34
const ROW_HEIGHT = 72
const RADIUS = 16

/** Draws a column for each replica and a row for each request. */
export function drawReplicaRows(
  nodes: readonly string[],
  description: string,
  rows: readonly ReplicaFigureRow[],
): ProblemFigure {
  const xOf = (column: number) => ((column + 0.5) * WIDTH) / nodes.length
  const names = nodes.map((name, i) => drawFigureText(xOf(i), 16, name, { isBold: true }))
  const body = rows.flatMap(({ title, cells }, row): FigureShape[] => {
    const top = HEADER_HEIGHT + row * ROW_HEIGHT
    const y = top + 48
    return [
      { kind: 'path', d: `M0 ${top}H${WIDTH}`, stroke: 'track', strokeWidth: 1 },
      drawFigureText(2, top + 14, title, { anchor: 'start' }),
      ...cells.flatMap((cell, i): FigureShape[] =>
        cell === undefined
          ? [{ kind: 'circle', x: xOf(i), y, radius: 4, fill: 'track' }]
          : [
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
  return { width: WIDTH, height: HEADER_HEIGHT + rows.length * ROW_HEIGHT, description, shapes: [...names, ...body] }
}
