import { useMemo } from 'react'
import type { Address } from '../../../engine/kernel/role.ts'
import type { World } from '../../../engine/kernel/world.ts'
import type { MesosState } from '../../../protocols/mesos/state.ts'
import type { PixelRect, Point } from '../../../scene/geometry.ts'
import type { ElementSize } from '../../../ui/useSize.ts'
import type { AgentSquares, StageLayout } from '../drawing/layout.ts'
import { allIdentities } from '../identity.ts'
import { AgentCanvas } from './AgentCanvas.tsx'
import styles from './agents.module.css'
import { CellFrame } from './CellFrame.tsx'
import { agentCells } from './cells.ts'
import { cellAt } from './grid.ts'
import { cellWords, mapWords } from './words.ts'

// The parts of the agent map as used on the lab's stage, where the stage figure handles clicks and keys.

/** The canvas with the squares, behind all other layers. */
export function AgentGround({
  world,
  squares: { grid, names },
  size,
}: {
  world: World<MesosState>
  squares: AgentSquares
  size: ElementSize
}) {
  const cells = useMemo(() => agentCells(world, names), [world, names])
  const identities = useMemo(() => allIdentities(world), [world])
  return <AgentCanvas cells={cells} grid={grid} identities={identities} size={size} />
}

/** Shows the number of agents in each state above the squares. Hidden on a phone, where it does not fit. */
export function AgentCount({
  world,
  squares: { grid, names },
  zoom,
  undrawn,
}: {
  world: World<MesosState>
  squares: AgentSquares
  zoom: number
  /** The number of messages that are not drawn. */
  undrawn: number
}) {
  const { x, y, width } = grid.area
  if (width < 600 * zoom) return null
  return (
    <text className={styles.count} x={x + width} y={y - 9 * zoom} fontSize={13 * zoom} textAnchor="end">
      {mapWords(agentCells(world, names))}
      {undrawn > 0 && ` · ${undrawn.toLocaleString('en')} messages in flight`}
    </text>
  )
}

/** More outlines than these would hide the allocation. */
const MAX_OUTLINES = 12

/** Outlines the agents involved in the current step and the selected agent. */
export function AgentFrames({
  world,
  squares: { grid, indexOf },
  active,
  selected,
}: {
  world: World<MesosState>
  squares: AgentSquares
  active: readonly Address[]
  selected: Address | undefined
}) {
  const frames = [
    ...(active.length > MAX_OUTLINES ? [] : active).map((name) => ({ name, kind: 'active' as const })),
    ...(selected === undefined ? [] : [{ name: selected, kind: 'selected' as const }]),
  ]
  return frames.flatMap(({ name, kind }) => {
    const index = indexOf.get(String(name))
    if (index === undefined) return []
    const words = agentCells(world, [String(name)])
      .map(cellWords)
      .join()
    const shown = { grid, index, name: String(name), words, kind }
    return [<CellFrame key={`${kind} ${name}`} {...shown} />]
  })
}

const holds = (box: PixelRect, { x, y }: Point) =>
  x >= box.x && x <= box.x + box.width && y >= box.y && y <= box.y + box.height

/** Returns the node at a point of a stage on which agents are drawn as squares. */
export function nodeUnder(
  { frameworks, master }: StageLayout,
  { grid, names }: AgentSquares,
  leader: string,
  at: Point,
): string | undefined {
  if (holds(master, at)) return leader
  const framework = [...frameworks].find(([, box]) => holds(box, at))
  const index = cellAt(grid, at)
  return framework?.[0] ?? (index === undefined ? undefined : names[index])
}
