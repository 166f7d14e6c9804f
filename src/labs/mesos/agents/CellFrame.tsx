import styles from './agents.module.css'
import { type AgentGrid, cellBox } from './grid.ts'

/**
 * Outlines the square of an agent that is selected or involved in the current step. It is drawn in SVG above the
 * canvas.
 */
export function CellFrame({
  grid,
  index,
  name,
  words,
  kind,
}: {
  grid: AgentGrid
  index: number
  name: string
  words: string
  kind: 'selected' | 'active'
}) {
  const { x, y, width, height } = cellBox(grid, index)
  const out = kind === 'selected' ? 2 : 1
  return (
    <rect
      className={styles[kind]}
      data-node={name}
      x={x - out}
      y={y - out}
      width={width + 2 * out}
      height={height + 2 * out}
      rx={2}
    >
      <title>{words}</title>
    </rect>
  )
}
