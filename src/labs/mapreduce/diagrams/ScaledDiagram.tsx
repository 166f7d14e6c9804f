import type { ReactNode } from 'react'
import { isNarrowBox } from '../../../scene/graphics/figureSpace.ts'
import { clamp, type PixelRect } from '../../../scene/graphics/geometry.ts'
import styles from '../../../ui/diagram/diagram.module.css'
import type { ElementSize } from '../../../ui/hooks/useElementSize.ts'

/**
 * The width at which a diagram is laid out, chosen for a 1920x1080 projector. The finished diagram is then scaled to
 * fit the stage.
 */
export const DIAGRAM_WIDTH = 1776
const MIN_HEIGHT = 640
const MAX_HEIGHT = 900

const SIDE_MARGIN_PX = 32
const VERTICAL_MARGIN_FRACTION = 0.012

/** Returns the part of a stage that a diagram fills, or undefined if its text would be too small to read. */
export function findDiagramArea(size: ElementSize | undefined): PixelRect | undefined {
  if (size === undefined || isNarrowBox(size)) return undefined
  const [x, y] = [SIDE_MARGIN_PX, size.width * VERTICAL_MARGIN_FRACTION]
  const height = size.height - 2 * y
  const width = size.width - 2 * x
  return { x, y, width, height: Math.max(1, height) }
}

interface ScaledDiagramProps {
  readonly area: PixelRect
  /** The name of the diagram, for tests. */
  readonly name: string
  readonly width?: number
  /** Draws the diagram. It receives the height that gives the diagram about the same aspect ratio as `area`. */
  readonly children: (height: number) => ReactNode
}

/** Scales a diagram to fit an area, and centers it. */
export function ScaledDiagram({ area, name, width = DIAGRAM_WIDTH, children }: ScaledDiagramProps) {
  const height = clamp((width * area.height) / area.width, MIN_HEIGHT, MAX_HEIGHT)
  const scale = Math.min(area.width / width, area.height / height)
  const x = area.x + (area.width - scale * width) / 2
  const y = area.y + (area.height - scale * height) / 2
  return (
    <g
      className={styles.diagram}
      transform={`translate(${x} ${y}) scale(${scale})`}
      data-diagram={name}
      data-key-object
    >
      {children(height)}
    </g>
  )
}
