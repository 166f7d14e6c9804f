import { expect } from 'vitest'
import type { ProblemFigure } from '../../../src/problems/figure.ts'
import { estimateTextWidth } from '../../../src/scene/graphics/fitText.ts'

export const textsOf = ({ shapes }: ProblemFigure) => shapes.flatMap((shape) => (shape.kind === 'text' ? [shape] : []))

/** Checks that every text is large enough, lies inside the figure, and overlaps no other text. */
export function expectReadableTexts(figure: ProblemFigure, name: string): void {
  const boxes = textsOf(figure).map(({ x, y, text, size = 0, anchor }) => {
    const width = estimateTextWidth(text, size)
    const left = anchor === 'start' ? x : x - width / 2
    return { text, size, left, right: left + width, top: y - size / 2, bottom: y + size / 2 }
  })
  const unreadable = boxes.filter(
    (a) =>
      a.size < 15 ||
      Math.min(a.left, a.top, figure.width - a.right, figure.height - a.bottom) < 0 ||
      boxes.some((b) => a !== b && a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom),
  )
  expect(unreadable, name).toEqual([])
}
