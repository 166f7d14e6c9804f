import type { QuorumNodeName } from '../../../protocols/quorum/messages.ts'
import type { Point } from '../../../scene/geometry.ts'
import { type Cast, rowOf, rowPlaces, xOf, type Zone, zones } from '../picture/row.ts'
import { outermost } from './setReach.ts'

/** Matches screens so short that the explanation of a wrong result moves from the stage to the sidebar. */
export const LOW_SCREEN = 'screen and (max-height: 599px)'

/** The center and size of a client's box. */
export interface BoxPlace {
  readonly at: Point
  readonly width: number
  readonly height: number
}

/** The positions of everything on the stage, in pixels. */
export interface StageLayout {
  readonly zoom: number
  readonly radius: number
  /** The distance between neighboring replicas in a row. */
  readonly spacing: number
  /** Whether the replicas are drawn small and in several rows. Quorums are then shown as rings instead of outlines. */
  readonly dense: boolean
  /** The position of a replica's status label relative to its name. */
  readonly statusPosition: 'beside' | 'under' | 'none'
  /** The distance from the upper client boxes to the replica circles. */
  readonly clientGap: number
  /** The height of a replica's name and status label below its circle. */
  readonly below: number
  readonly height: number
  /** Whether there is little vertical space between the replicas and the client boxes. */
  readonly low: boolean
  /** All storage nodes, from left to right. */
  readonly row: readonly QuorumNodeName[]
  /** The x coordinates of the lines between the sides of the current partition, from left to right. */
  readonly partitionXs: readonly number[]
  readonly positions: ReadonlyMap<QuorumNodeName, Point>
  readonly boxes: ReadonlyMap<QuorumNodeName, BoxPlace>
}

/** If the replicas would be closer together than this, they are split into several rows. */
const CLOSEST = 48
const WIDEST = 166
const RADIUS = 43
const ROOMY = 104
/** The width of one character of a name, and the width of the status label beside it. */
const LETTER = 9
const WORD = 66
const LABEL = { one: 29, two: 44, note: 18, small: 21 } as const
/** The empty space below the text of a name. */
const SLACK = 5
/** The largest and smallest radius in a dense layout. At the largest radius, the name still uses the small font. */
const SMALL = { most: 24, least: 5 } as const
/** The distance that the quorum rings extend beyond a circle in a dense layout. */
const RINGS = 7
/** The distance that a selected client's halo extends beyond its box. */
const HALO = 7
const LEAST = 9
const WELL_READ = 22
const BOX = { height: 42, lowest: 34, width: 268, gap: 24 } as const
/** With less height than this between the client rows, the quorum outlines are drawn closer to their replicas. */
const LOW_ROOM = 250
/** Below this height, no space is reserved for an empty row of readers. */
const TIGHT = 310

/**
 * Lays out the replicas of a key with the clients above and below them. `height` excludes the stage's footer.
 * @param isPresenting Keeps each name centered below its circle by moving the status label to its own line.
 */
export function layOut(cast: Cast, width: number, height: number, zoom: number, isProjected = false): StageLayout {
  const margin = (width < 560 ? 10 : 28) * zoom
  const usable = width - 2 * margin
  const row = rowOf(cast)
  const names = row.names
  const { slots } = row
  const boxHeight = Math.max(BOX.lowest * zoom, Math.min(BOX.height * zoom, height * 0.13))
  const edge = 8 * zoom
  const below = cast.bottom.length === 0 && height < TIGHT * zoom ? 0 : boxHeight
  const room = height - 2 * edge - boxHeight - below
  const oneRow = Math.min(WIDEST * zoom, usable / Math.max(slots, 1))
  const dense = oneRow < CLOSEST * zoom
  const low = !dense && room < LOW_ROOM * zoom
  const label = LABEL.small * zoom
  const grid = dense
    ? gridOf(names.length, usable, room - 2 * HALO * zoom, CLOSEST * zoom)
    : { columns: names.length, rows: 1, spacing: oneRow, pitch: room }
  const radius = dense
    ? Math.max(SMALL.least, Math.min(SMALL.most * zoom, grid.spacing * 0.36, (grid.pitch - label - RINGS) / 2))
    : Math.max(LEAST, Math.min(RADIUS * zoom, grid.spacing * 0.36, low ? lowRadius(room, zoom) : room * 0.16))
  const words = dense ? 'none' : !isProjected && oneRow >= besideFrom(names) * zoom ? 'beside' : 'under'
  const name = ((words === 'under' ? LABEL.two : LABEL.one) + (cast.hasNotes ? LABEL.note : 0)) * zoom
  // Shift the circles up, because the names below them need more height than the rings above them.
  const { above, below: under } = outermost(low)
  const lift = dense ? (label - RINGS) / 2 : low ? (name + (under - above - SLACK) * zoom) / 2 : 8 * zoom
  const middle = { x: width / 2, y: edge + boxHeight + room / 2 - lift }
  return {
    zoom,
    radius,
    spacing: grid.spacing,
    dense,
    statusPosition: words,
    clientGap: room / 2 - radius - (dense ? 0 : lift),
    below: dense ? label : name,
    height,
    low,
    row: names,
    partitionXs: dense || !cast.isPartitioned ? [] : row.partitionSlots.map((slot) => xOf(slot, row, oneRow, middle)),
    positions: dense ? gridPlaces(names, grid, middle) : rowPlaces(row, oneRow, middle),
    boxes: new Map(
      (
        [
          ['top', edge + boxHeight / 2],
          ['bottom', height - edge - boxHeight / 2],
        ] as const
      ).flatMap(([which, y]) =>
        zones(cast, row, dense ? undefined : { spacing: oneRow, middle }, width).flatMap((zone) =>
          boxRow(
            cast[which].filter((name) => zone.holds(name)),
            zone,
            y,
            boxHeight,
            zoom,
          ),
        ),
      ),
    ),
  }
}

/** Returns the spacing at which a status label fits beside the longest name. */
function besideFrom(names: readonly QuorumNodeName[]): number {
  const longest = Math.max(0, ...names.map((name) => name.length))
  return Math.max(ROOMY, longest * LETTER + WORD)
}

/** On a short stage, shrinks the circles to leave space for messages, as long as their values stay readable. */
function lowRadius(room: number, zoom: number): number {
  return Math.min(room * 0.16, Math.max(WELL_READ * zoom, room * 0.13))
}

interface Grid {
  readonly columns: number
  readonly rows: number
  readonly spacing: number
  /** The distance between rows. */
  readonly pitch: number
}

function gridOf(count: number, usable: number, room: number, closest: number): Grid {
  const most = Math.max(1, Math.floor(usable / closest))
  const rows = Math.ceil(count / most)
  const columns = Math.ceil(count / rows)
  const spacing = Math.min(usable / columns, (room / rows) * 1.6)
  return { columns, rows, spacing, pitch: Math.min(room / rows, spacing * 1.25) }
}

function gridPlaces(
  names: readonly QuorumNodeName[],
  { columns, rows, spacing, pitch }: Grid,
  middle: Point,
): Map<QuorumNodeName, Point> {
  return new Map(
    names.map((name, i) => {
      const row = Math.floor(i / columns)
      return [
        name,
        {
          x: middle.x + ((i % columns) - (columns - 1) / 2) * spacing,
          y: middle.y + (row - (rows - 1) / 2) * pitch,
        },
      ]
    }),
  )
}

function boxRow(
  names: readonly QuorumNodeName[],
  { left, right }: Pick<Zone, 'left' | 'right'>,
  y: number,
  height: number,
  zoom: number,
): [QuorumNodeName, BoxPlace][] {
  const gap = BOX.gap * zoom
  const each = Math.min(BOX.width * zoom, (right - left - 16) / names.length - gap)
  const whole = names.length * each + (names.length - 1) * gap
  return names.map((name, i) => [
    name,
    { at: { x: (left + right - whole) / 2 + each / 2 + i * (each + gap), y }, width: each, height },
  ])
}
