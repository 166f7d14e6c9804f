import { memo, useLayoutEffect, useRef } from 'react'
import type { ElementSize } from '../../../../ui/hooks/useElementSize.ts'
import { prepareCanvasContext, readThemeColors, useCanvasRepaintKey } from '../../../../ui/stage/canvasTheme.ts'
import { useFigureZoom } from '../../../../ui/stage/zoom/figureZoom.ts'
import { AGENT_MAP_COLOR_TOKENS, type AgentMapContent, paintAgentMap } from './paintAgents.ts'

export interface AgentCanvasProps extends AgentMapContent {
  size: ElementSize
}

/** Paints the agents of a large cluster as squares on a canvas. */
export const AgentCanvas = memo(function AgentCanvas({ cells, grid, identities, size }: AgentCanvasProps) {
  const { width, height } = size
  const canvas = useRef<HTMLCanvasElement>(null)
  const repaintKey = useCanvasRepaintKey()
  const zoom = useFigureZoom()
  // biome-ignore lint/correctness/useExhaustiveDependencies: repaint when the theme or the pixel ratio changes
  useLayoutEffect(() => {
    const context = prepareCanvasContext(canvas.current, width, height)
    if (context) paintAgentMap(context, { cells, grid, identities }, readThemeColors(AGENT_MAP_COLOR_TOKENS), zoom)
  }, [cells, grid, identities, width, height, repaintKey, zoom])
  return <canvas ref={canvas} style={{ width, height }} data-agents={cells.length} />
})
