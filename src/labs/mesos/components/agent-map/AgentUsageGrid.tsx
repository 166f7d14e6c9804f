import { type KeyboardEvent, type MouseEvent, useMemo } from 'react'
import { createFigureSpace, type Size, toFigurePoint, toSvgTransform } from '../../../../scene/graphics/figureSpace.ts'
import { useFigureArea } from '../../../../ui/stage/zoom/figureZoom.ts'
import { VERTICAL_ARROW_DIRECTIONS } from '../../../../ui/verticalArrowKeys.ts'
import { findAgentCellAt, layOutAgentGrid } from '../../layout/agentGrid.ts'
import { describeAgentCell, summarizeAgentUsage } from '../../model/agentUsage.ts'
import { AgentMapCanvas, AgentMapOutlines } from './AgentMap.tsx'
import styles from './AgentUsageGrid.module.css'
import type { AgentMapContent } from './paintAgents.ts'

interface AgentMapProps extends Omit<AgentMapContent, 'grid'> {
  size: Size
  selected: string | undefined
  onChoose: (name: string | undefined) => void
}

/**
 * Shows many agents as squares. Each square is filled with the colors of the frameworks that use the agent.
 *
 * The Tab key focuses the map as a whole. The up and down arrows or a click select an agent, and a click on the
 * background clears the selection.
 */
export function AgentUsageGrid({ cells, identities, size, selected, onChoose }: AgentMapProps) {
  const { width, height } = size
  const { textScale } = useFigureArea(size)
  const space = useMemo(() => createFigureSpace(size, textScale), [size, textScale])
  const grid = useMemo(() => layOutAgentGrid(cells.length, { x: 0, y: 0, ...space }), [cells.length, space])
  const map = { cells, grid, identities }
  const chosen = cells.findIndex(({ name }) => name === selected)
  const cell = cells[chosen]
  const choose = (event: MouseEvent<HTMLElement>) => {
    const { left, top } = event.currentTarget.getBoundingClientRect()
    const index = findAgentCellAt(grid, toFigurePoint(space, { x: event.clientX - left, y: event.clientY - top }))
    onChoose(index === undefined ? undefined : cells[index]?.name)
  }
  const chooseByKey = (event: KeyboardEvent) => {
    const move = VERTICAL_ARROW_DIRECTIONS[event.key] ?? 0
    if (move === 0 || cells.length === 0) return
    event.preventDefault()
    const next = chosen < 0 ? (move > 0 ? 0 : cells.length - 1) : chosen + move
    onChoose(cells[(next + cells.length) % cells.length]?.name)
  }
  return (
    <div
      className={styles.map}
      style={{ width, height }}
      // biome-ignore lint/a11y/noNoninteractiveTabindex: the map is one tab stop; up and down choose an agent in it
      tabIndex={0}
      role="group"
      aria-label={`${summarizeAgentUsage(cells)}. Use the up and down arrow keys to select an agent.`}
      onClick={choose}
      onKeyDown={chooseByKey}
    >
      <AgentMapCanvas map={map} box={size} space={space} />
      <svg width={width} height={height} aria-hidden="true">
        <g transform={toSvgTransform(space)}>
          <AgentMapOutlines {...map} selected={selected} />
        </g>
      </svg>
      <output className="visually-hidden">{cell && describeAgentCell(cell)}</output>
    </div>
  )
}
