import type { ReactNode } from 'react'
import { isNarrowBox } from '../../../scene/graphics/figureSpace.ts'
import { ORIGIN_POINT, padRect } from '../../../scene/graphics/geometry.ts'
import type { ElementSize } from '../../../ui/hooks/useElementSize.ts'
import { DIAGRAM_WIDTH, ScaledDiagram } from './ScaledDiagram.tsx'

/** In a narrow box, a diagram is laid out narrower, so that its text stays readable. */
const NARROW_DIAGRAM_WIDTH = 760
const MARGIN_PX = 4

interface PageDiagramProps {
  readonly size: ElementSize
  readonly name: string
  /** The accessible name of the picture. */
  readonly label: string
  readonly children: (size: ElementSize) => ReactNode
}

/** A diagram that fills the figure area of a page. */
export function PageFillingDiagram({ size, name, label, children }: PageDiagramProps) {
  const width = isNarrowBox(size) ? NARROW_DIAGRAM_WIDTH : DIAGRAM_WIDTH
  const area = padRect({ ...ORIGIN_POINT, ...size }, -MARGIN_PX)
  return (
    <svg width={size.width} height={size.height} role="img" aria-label={label}>
      <ScaledDiagram area={area} name={name} width={width}>
        {(height) => children({ width, height })}
      </ScaledDiagram>
    </svg>
  )
}
