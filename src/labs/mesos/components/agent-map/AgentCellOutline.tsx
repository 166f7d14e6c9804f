import { padRect } from '../../../../scene/graphics/geometry.ts'
import styles from './agents.module.css'
import { type AgentGrid, getAgentCellBox } from './grid.ts'

interface AgentCellOutlineProps {
  grid: AgentGrid
  index: number
  name: string
  words: string
  kind: 'selected' | 'active'
}

/**
 * Outlines the square of an agent that is selected or involved in the current step. It is drawn in SVG above the
 * canvas.
 */
export function AgentCellOutline({ grid, index, name, words, kind }: AgentCellOutlineProps) {
  const box = padRect(getAgentCellBox(grid, index), kind === 'selected' ? 2 : 1)
  return (
    <rect className={styles[kind]} data-node={name} {...box} rx={2}>
      <title>{words}</title>
    </rect>
  )
}
