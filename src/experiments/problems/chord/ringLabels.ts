import type { FigureShape, FigureTone } from '../figure.ts'
import { doFigureAreasOverlap, type FigureArea, type FigurePoint, RING_FIGURE_SIZE } from './ringGeometry.ts'

export interface RingFigureLabel {
  readonly text: string
  readonly tone: FigureTone
  /** The possible centers of the label, best first. */
  readonly candidates: readonly FigurePoint[]
  /** Points of the arrows that the label does not belong to. It covers as few of them as possible. */
  readonly avoid: readonly FigurePoint[]
}

const TEXT_SIZE = 16
const LABEL_HEIGHT = 20

/** Estimates the width of a label with its padding. Spaces, commas and the letter i are narrow. */
function labelWidth(text: string): number {
  return [...text].reduce((width, character) => width + (' ,i'.includes(character) ? 4.6 : 9.4), 6)
}

/** Draws each label at its best free position. A label without a free position is omitted. */
export function drawRingLabels(labels: readonly RingFigureLabel[], obstacles: readonly FigureArea[]): FigureShape[] {
  const occupied = [...obstacles]
  return labels.flatMap(({ text, tone, candidates, avoid }): FigureShape[] => {
    const width = Math.round(labelWidth(text))
    const coveredPoints = (area: FigureArea) =>
      avoid.filter((point) => doFigureAreasOverlap(area, { ...point, width: 4, height: 4 })).length
    const [best] = candidates
      .map(({ x, y }) => ({
        x: Math.min(Math.max(x, width / 2), RING_FIGURE_SIZE - width / 2),
        y,
        width,
        height: LABEL_HEIGHT,
      }))
      .filter((area) => !occupied.some((other) => doFigureAreasOverlap(area, other)))
      .sort((a, b) => coveredPoints(a) - coveredPoints(b))
    if (best === undefined) return []
    occupied.push(best)
    return [
      { kind: 'box', ...best, x: best.x - width / 2, y: best.y - LABEL_HEIGHT / 2, fill: 'paper' },
      { kind: 'text', x: best.x, y: best.y, text, size: TEXT_SIZE, tone, anchor: 'middle' },
    ]
  })
}
