import { ringIdOfMachineOrWord } from '../../../protocols/stack/parts.ts'
import { clamp, type PixelRect, rectCenter } from '../../../scene/graphics/geometry.ts'
import { FigureArrow } from '../../../ui/marks/FigureArrow.tsx'
import { SmallFigureText } from '../../../ui/marks/FigureText.tsx'
import { machineCellRect } from '../layout/stackLayout.ts'
import type { StackScene } from '../scene.ts'
import type { MachineCellProps } from './LayerCells.tsx'
import { STACK_LOOKS } from './TaskOrBlockTile.tsx'

/**
 * Returns the ellipse of a Chord node. It is at the bottom of its cell, so that the arrows between other nodes can pass
 * above it.
 */
function ellipseIn(cell: PixelRect) {
  const ry = clamp(Math.min(cell.height, cell.width) / 2 - 5, 8, 18)
  return { cx: rectCenter(cell).x, cy: cell.y + cell.height - ry, rx: Math.max(14, ry), ry }
}

export function ChordNodeCell({ cell, machine: { name, isUp, ring, before }, picture: { request } }: MachineCellProps) {
  const ellipse = ellipseIn(cell)
  const isChanged = ring.predecessor !== before.ring.predecessor || ring.successor !== before.ring.successor
  const is = !isUp ? 'lost' : isChanged ? 'new' : request?.replicas[0] === name ? 'held' : 'node'
  const { shape, text } = STACK_LOOKS[is]
  return (
    <g data-is={is}>
      <ellipse {...shape} {...ellipse} />
      <SmallFigureText
        {...text}
        x={ellipse.cx}
        y={ellipse.cy}
        anchor="middle"
        weight={600}
        text={ringIdOfMachineOrWord(name)}
      />
    </g>
  )
}

const POINTER_STYLES = {
  route: { tone: 'muted', width: 1.5 },
  wrong: { tone: 'failed', strokeDasharray: '2 3' },
  new: { tone: 'changed', width: 3, head: 'open' },
} as const

/** Draws each live node's successor pointer. The last pointer passes above all other nodes to close the ring. */
export function ChordSuccessorArrows({ picture: { machines }, plan }: StackScene) {
  const top = plan.rows.chord.y
  return machines.map(({ name, isUp, ring, before }, i) => {
    const k = machines.findIndex((machine) => ringIdOfMachineOrWord(machine.name) === ring.successor)
    const next = machines[k]
    if (!isUp || next === undefined) return null
    const cell = machineCellRect(plan, 'chord', name)
    const [a, b] = [ellipseIn(cell), ellipseIn(machineCellRect(plan, 'chord', next.name))]
    const [start, end] = [a.cx + a.rx, b.cx - b.rx - 1]
    const out = clamp(cell.width / 2 - a.rx, 2, 26)
    const over = k > i ? a.cy - a.ry - 4 : top
    const detour =
      k === i + 1
        ? []
        : [
            { x: start + out, y: a.cy },
            { x: start + out, y: over },
            { x: end - out, y: over },
            { x: end - out, y: b.cy },
          ]
    const is = !next.isUp ? 'wrong' : ring.successor === before.ring.successor ? 'route' : 'new'
    return (
      <FigureArrow
        key={name}
        {...POINTER_STYLES[is]}
        pointerEvents="none"
        data-is={is}
        data-pointer={`successor ${ringIdOfMachineOrWord(name)} ${ring.successor}`}
        path={{ corners: [{ x: start, y: a.cy }, ...detour, { x: end, y: b.cy }] }}
      />
    )
  })
}
