import type { Address } from '../../../engine/kernel/role.ts'
import type { StackConfig } from '../../../protocols/stack/config.ts'
import { STACK_LAYERS, type StackLayer } from '../../../protocols/stack/layers.ts'
import { stackMachineNames } from '../../../protocols/stack/parts.ts'
import { estimateTextWidth } from '../../../scene/fitText.ts'
import { clientsOf, MASTERS } from '../picture/places.ts'

export interface Rect {
  readonly x: number
  readonly y: number
  readonly width: number
  readonly height: number
}

export interface Seat extends Rect {
  readonly node: Address
}

export interface Row {
  readonly layer: StackLayer
  /** The y coordinate of the top of the row's title. */
  readonly head: number
  /** The y coordinate of the row's cells. */
  readonly y: number
  readonly height: number
  /** The y coordinate below the cells along which messages travel. */
  readonly street: number
  readonly nodeBoxes: readonly Seat[]
}

export interface Plan {
  /**
   * The position of the masters and clients: to the left and right of their row, in a line above it, or hidden if
   * neither fits.
   */
  readonly masterPlacement: 'beside' | 'above' | 'none'
  readonly width: number
  /** The left edge of the first column. `right` is the right edge of the last column. */
  readonly left: number
  readonly right: number
  readonly columns: ReadonlyMap<string, Rect>
  readonly rows: Readonly<Record<StackLayer, Row>>
}

const SEAT = 22
/** The gap between the columns and the master or client boxes. Messages between layers travel through it. */
export const ALLEY = 18

const SPACES = {
  beside: { left: 132, right: 106, above: 0, street: 27 },
  above: { left: 0, right: 0, above: 25, street: 6 },
  none: { left: 100, right: 0, above: 0, street: 4 },
} as const

/**
 * Lays out the machines as columns and the layers as rows. The layout does not depend on the step, so nothing moves.
 */
export function planOf(config: StackConfig, width: number, room: number): Plan {
  const height = Math.min(room, 580)
  const names = stackMachineNames(config)
  const seating = height < 272 ? 'none' : width < 238 + 50 * names.length ? 'above' : 'beside'
  const { left, above, street } = SPACES[seating]
  const right = width - SPACES[seating].right
  const top = height > 420 ? 32 : 22
  const gap = (right - left) / names.length > 80 ? 8 : 3
  const pitch = (right - left + gap) / names.length
  const usual = (height - top) / STACK_LAYERS.length - above - street
  // Move some height from the Chord row to the Mesos row, whose bars need it more.
  const spare = Math.max(0, Math.min(14, usual - 44))
  let next = top
  const rows = STACK_LAYERS.map((layer): [StackLayer, Row] => {
    const head = next
    const own = usual + (layer === 'mesos' ? spare : layer === 'chord' ? -spare : 0)
    next += above + own + street
    const row = { layer, head, y: head + above, height: own, street: next - street / 2 }
    return [
      layer,
      {
        ...row,
        nodeBoxes:
          seating === 'none'
            ? []
            : (seating === 'above' ? seatsAbove : seatsBeside)(row, clientsOf(layer, config), width),
      },
    ]
  })
  return {
    masterPlacement: seating,
    width,
    left,
    right,
    columns: new Map(names.map((name, i) => [name, { x: left + i * pitch, y: 0, width: pitch - gap, height }])),
    rows: Object.fromEntries(rows) as Record<StackLayer, Row>,
  }
}

const seatWidth = (node: Address) => Math.min(SPACES.beside.right - ALLEY, estimateTextWidth(String(node), 13) + 14)

function seatsBeside(
  { layer, head, street, height }: Omit<Row, 'nodeBoxes'>,
  clients: readonly string[],
  width: number,
): Seat[] {
  const master = MASTERS[layer]
  const wide = SPACES.beside.right - ALLEY
  const first = { y: street - SEAT / 2, width: wide, height: SEAT }
  return [
    ...(master ? [{ ...first, node: master, x: 0, y: Math.min(first.y, head + 48) }] : []),
    ...clients
      .slice(0, 1 + Math.floor(height / (SEAT + 2)))
      .map((node, i) => ({ ...first, node, x: width - wide, y: first.y - i * (SEAT + 3) })),
  ]
}

function seatsAbove({ layer, head }: Omit<Row, 'nodeBoxes'>, clients: readonly string[], width: number): Seat[] {
  let x = width + 4
  return [MASTERS[layer] ?? [], clients]
    .flat()
    .map((node) => {
      x -= seatWidth(node) + 4
      return { node, x, y: head + 1, width: seatWidth(node), height: SEAT - 2 }
    })
    .filter((seat) => seat.x > SPACES.none.left + 16)
}

export function cellOf({ columns, rows }: Plan, layer: StackLayer, machine: string): Rect {
  const { x, width } = columns.get(machine) as Rect
  const inset = width > 90 ? 7 : width > 54 ? 3 : 1
  return { x: x + inset, y: rows[layer].y, width: width - 2 * inset, height: rows[layer].height }
}

export const middleOf = ({ x, width }: Rect): number => x + width / 2
