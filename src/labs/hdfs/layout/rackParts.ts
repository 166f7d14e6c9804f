import { pairs } from 'd3-array'
import {
  type BezierCurve,
  clamp,
  interpolatePoints,
  type PixelRect,
  rectCenter,
} from '../../../scene/graphics/geometry.ts'
import type { HdfsLayout } from './hdfsLayout.ts'

/** A part that all machines of a rack share. */
export interface RackPart {
  readonly kind: 'power' | 'switch'
  readonly box: PixelRect
  /** The SVG path that connects the part to the rack's machines. */
  readonly wires: string
}

const PART = { height: 28, minWidth: 56, maxWidth: 170, gap: 12 } as const
const MIN_CORRIDOR_HEIGHT = 56

/** Places a switch above each rack, if there is space. A single rack also gets its power supply. */
export function placeRackParts({ racks, cards, corridor }: HdfsLayout): RackPart[] {
  if (corridor.height < MIN_CORRIDOR_HEIGHT || racks.some(({ width }) => width < 2 * PART.minWidth)) return []
  return racks.flatMap((rack) => {
    const width = clamp(0.36 * rack.width, PART.minWidth, PART.maxWidth)
    const y = rack.y - 22 - PART.height
    const drops = cards.filter(({ x }) => x >= rack.x && x < rack.x + rack.width)
    const place = (kind: RackPart['kind'], x: number) => {
      // The power cables run beside the network cables.
      const shift = kind === 'power' ? -7 : 0
      const start = `M${x + width / 2} ${y + PART.height}V${rack.y - 8 + shift}`
      const wires = drops.map((card) => `${start}H${rectCenter(card).x + 2 * shift}V${card.y}`).join('')
      return { kind, box: { x, y, width, height: PART.height }, wires }
    }
    return racks.length > 1
      ? place('switch', rectCenter(rack).x - width / 2)
      : [place('power', rack.x + PART.gap), place('switch', rack.x + rack.width - width - PART.gap)]
  })
}

/** Returns the links between the switches of neighboring racks. */
export const linkRackSwitches = (parts: readonly RackPart[]): BezierCurve[] =>
  pairs(
    parts.filter(({ kind }) => kind === 'switch'),
    ({ box: left }, { box: right }) => {
      const { y } = rectCenter(left)
      const from = { x: left.x + left.width, y }
      const to = { x: right.x, y }
      return { from, control: interpolatePoints(from, to, 0.5), to }
    },
  )
