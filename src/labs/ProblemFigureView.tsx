import { createElement, useRef } from 'react'
import { type FigureColorName, type ProblemFigure, toSvgElementOfShape } from '../problems/figure.ts'
import { wantsLargeText } from '../scene/graphics/figureSpace.ts'
import { useElementSize } from '../ui/hooks/useElementSize.ts'
import { useFigureArea } from '../ui/stage/zoom/figureZoom.ts'

const LINE_COLORS: Readonly<Record<FigureColorName, string>> = {
  ink: 'var(--ink)',
  muted: 'var(--ink-3)',
  track: 'var(--band-a)',
  paper: 'var(--paper)',
  key: 'var(--key)',
  changed: 'var(--chg-line)',
  new: 'var(--join)',
  wrong: 'var(--fail)',
  category1: 'var(--cat-1)',
  category2: 'var(--cat-2)',
  category3: 'var(--cat-3)',
  category4: 'var(--cat-4)',
  category5: 'var(--cat-5)',
}

/** The colors for text. Some differ from the colors for lines, because text needs more contrast. */
const TEXT_COLORS: Readonly<Record<FigureColorName, string>> = {
  ...LINE_COLORS,
  key: 'var(--key-ink)',
  changed: 'var(--chg-ink)',
  new: 'var(--join-ink)',
  wrong: 'var(--fail-ink)',
}

const MIN_PROJECTED_TEXT_SIZE = 13

/** Draws a problem's figure in the colors of the current theme. For an audience, its shapes shrink, but not its text. */
export function ProblemFigureView({ figure }: { figure: ProblemFigure }) {
  const svg = useRef<SVGSVGElement>(null)
  const size = useElementSize(svg)
  const scale = size?.width ? Math.min(size.width / figure.width, size.height / figure.height) : 1
  const minTextSize = wantsLargeText(useFigureArea()) ? MIN_PROJECTED_TEXT_SIZE / scale : 0
  return (
    <svg
      ref={svg}
      viewBox={`0 0 ${figure.width} ${figure.height}`}
      role="img"
      aria-label={figure.description}
      strokeLinejoin="round"
    >
      {figure.shapes.map((shape, key) => {
        const { tag, attributes, text } = toSvgElementOfShape(shape, shape.kind === 'text' ? TEXT_COLORS : LINE_COLORS)
        const fontSize = 'fontSize' in attributes ? Math.max(attributes.fontSize, minTextSize) : undefined
        return createElement(tag, { key, ...attributes, fontSize }, text)
      })}
    </svg>
  )
}
