import { padRect } from '../../../../scene/graphics/geometry.ts'
import styles from './agents.module.css'
import type { AgentCellViewModel } from './cells.ts'
import { type AgentGridGeometry, getAgentCellBox } from './grid.ts'
import { describeAgentCell } from './summary.ts'

interface AgentCellOutlineProps {
  grid: AgentGridGeometry
  index: number
  cell: AgentCellViewModel
  kind: 'selected' | 'active'
}

/**
 * Outlines the square of an agent that is selected or involved in the current step. It is drawn in SVG above the
 * canvas.
 */
export function AgentCellOutline({ grid, index, cell, kind }: AgentCellOutlineProps) {
  const box = padRect(getAgentCellBox(grid, index), kind === 'selected' ? 2 : 1)
  return (
    <rect className={styles[kind]} data-node={cell.name} {...box} rx={2}>
      <title>{describeAgentCell(cell)}</title>
    </rect>
  )
}
