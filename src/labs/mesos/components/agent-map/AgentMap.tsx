import { useLayoutEffect, useRef } from 'react'
import type { Address } from '../../../../engine/kernel/role.ts'
import type { FigureSpace, Size } from '../../../../scene/graphics/figureSpace.ts'
import { padRect } from '../../../../scene/graphics/geometry.ts'
import { paintLine } from '../../../../scene/graphics/tones.ts'
import { prepareCanvasContext, readThemeColors, useCanvasRepaintKey } from '../../../../ui/stage/canvasTheme.ts'
import { getAgentCellBox } from '../../layout/agentGrid.ts'
import { describeAgentCell } from '../../model/agentUsage.ts'
import { AGENT_MAP_COLOR_TOKENS, type AgentMapContent, paintAgentMap } from './paintAgents.ts'

/** Paints the agents of a large cluster as squares on a canvas. */
export function AgentMapCanvas({ map, box, space }: { map: AgentMapContent; box: Size; space: FigureSpace }) {
  const { cells, grid, identities } = map
  const { width, height } = box
  const canvas = useRef<HTMLCanvasElement>(null)
  const repaintKey = useCanvasRepaintKey()
  // biome-ignore lint/correctness/useExhaustiveDependencies: repaint when the theme or the pixel ratio changes
  useLayoutEffect(() => {
    const context = prepareCanvasContext(canvas.current, width, height)
    context?.transform(space.zoom, 0, 0, space.zoom, space.origin.x, space.origin.y)
    if (context) paintAgentMap(context, { cells, grid, identities }, readThemeColors(AGENT_MAP_COLOR_TOKENS))
  }, [cells, grid, identities, width, height, space, repaintKey])
  return <canvas ref={canvas} style={{ width, height }} data-agents={cells.length} />
}

interface AgentMapOutlinesProps extends AgentMapContent {
  /** The agents that take part in the current step. */
  active?: readonly Address[]
  selected: Address | undefined
}

/** Outlines squares in SVG, above the canvas. */
export function AgentMapOutlines({ cells, grid, active = [], selected }: AgentMapOutlinesProps) {
  return cells.map((cell, i) => {
    const isSelected = cell.name === selected
    if (!isSelected && !active.includes(cell.name)) return null
    const paint = isSelected ? { fill: 'none', stroke: 'var(--sel)', strokeWidth: 2.5 } : paintLine('strong', 1.75)
    return (
      <rect
        key={cell.name}
        data-node={cell.name}
        {...padRect(getAgentCellBox(grid, i), isSelected ? 2 : 1)}
        rx={2}
        {...paint}
      >
        <title>{describeAgentCell(cell)}</title>
      </rect>
    )
  })
}
