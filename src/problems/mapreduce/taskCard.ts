import { drawFigureText, type FigureColorName, type FigureShape } from '../figure.ts'

const LINE_HEIGHT = 26

export interface TaskCardColumn {
  readonly center: number
  readonly width: number
}

export const taskCardHeight = (lineCount: number): number => 48 + LINE_HEIGHT * lineCount

/** Draws a map task or a reducer, with one pair or key in each line. */
export function drawTaskCard(
  { center, width }: TaskCardColumn,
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
