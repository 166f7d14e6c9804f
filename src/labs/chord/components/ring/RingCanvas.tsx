import { memo, useLayoutEffect, useRef } from 'react'
import type { FigureSpace, Size } from '../../../../scene/graphics/figureSpace.ts'
import { prepareCanvasContext, readThemeColors, useCanvasRepaintKey } from '../../../../ui/stage/canvasTheme.ts'
import type { RingViewport } from '../../layout/ringViewport.ts'
import type { RingCanvasToggles } from './paintRing.ts'
import { paintRingOnCanvas, RING_CANVAS_CSS_COLORS } from './paintRing.ts'

/**
 * Draws the static parts of a large ring. It repaints when the ring, the zoom or the theme changes, not at every step.
 */
export const RingCanvas = memo(function RingCanvas({
  viewport,
  space: { zoom },
  size: { width, height },
  toggles: { keys, ownership, pointers },
}: {
  viewport: RingViewport
  space: FigureSpace
  size: Size
  toggles: RingCanvasToggles
}) {
  const canvas = useRef<HTMLCanvasElement>(null)
  const look = useCanvasRepaintKey()
  // biome-ignore lint/correctness/useExhaustiveDependencies: repaint when the theme or the pixel ratio changes
  useLayoutEffect(() => {
    const context = prepareCanvasContext(canvas.current, width, height)
    context?.scale(zoom, zoom)
    if (context)
      paintRingOnCanvas(context, viewport, { keys, ownership, pointers }, readThemeColors(RING_CANVAS_CSS_COLORS))
  }, [viewport, zoom, width, height, keys, ownership, pointers, look])
  return <canvas ref={canvas} style={{ width, height }} data-nodes={viewport.snapshot.ids.length} />
})
