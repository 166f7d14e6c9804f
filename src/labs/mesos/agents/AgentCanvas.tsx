import { memo, useLayoutEffect, useRef } from 'react'
import { useFigureZoom } from '../../../ui/figureZoom.ts'
import { readThemeColors, useCanvasRepaintKey } from '../../../ui/look.ts'
import type { ElementSize } from '../../../ui/useSize.ts'
import type { Identity } from '../identity.ts'
import type { AgentCell } from './cells.ts'
import type { AgentGrid } from './grid.ts'
import { MAP_COLOURS, paintAgents } from './paintAgents.ts'

/** Paints the agents of a large cluster as squares on a canvas. */
export const AgentCanvas = memo(function AgentCanvas({
  cells,
  grid,
  identities,
  size: { width, height },
}: {
  cells: readonly AgentCell[]
  grid: AgentGrid
  identities: ReadonlyMap<string, Identity>
  size: ElementSize
}) {
  const canvas = useRef<HTMLCanvasElement>(null)
  const look = useCanvasRepaintKey()
  const zoom = useFigureZoom()
  // biome-ignore lint/correctness/useExhaustiveDependencies: another look has other colours and pixels
  useLayoutEffect(() => {
    const context = canvas.current?.getContext('2d')
    if (context == null) return
    const ratio = window.devicePixelRatio
    context.canvas.width = Math.round(width * ratio)
    context.canvas.height = Math.round(height * ratio)
    context.setTransform(ratio, 0, 0, ratio, 0, 0)
    paintAgents(context, cells, grid, identities, readThemeColors(MAP_COLOURS), zoom)
  }, [cells, grid, identities, width, height, look, zoom])
  return <canvas ref={canvas} style={{ width, height }} data-agents={cells.length} />
})
