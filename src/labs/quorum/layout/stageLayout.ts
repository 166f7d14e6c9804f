import type { QuorumNodeName } from '../../../protocols/quorum/messages.ts'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import { clamp, type Point } from '../../../scene/graphics/geometry.ts'
import { maxQuorumOutlinePadding } from './outlinePadding.ts'
import {
  type ClientPlacementArea,
  layOutClientPlacementAreas,
  layOutReplicaRow,
  type QuorumParticipants,
} from './replicaRow.ts'

/** Matches screens so short that the explanation of a wrong result moves from the stage to the sidebar. */
export const SHORT_SCREEN_MEDIA_QUERY = 'screen and (max-height: 599px)'

/** The center and size of a client's box. */
export interface ClientBoxBounds {
  readonly at: Point
  readonly width: number
  readonly height: number
}

/** The positions of everything on the stage, in pixels. */
export interface QuorumStageLayout {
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
  readonly boxes: ReadonlyMap<QuorumNodeName, ClientBoxBounds>
}

/** If the replicas would be closer together than this, they are split into several rows. */
const MIN_SPACING = 48
const MAX_SPACING = 166
const MAX_RADIUS = 43
const MIN_SPACING_FOR_INLINE_STATUS = 104
/** The font size of a replica's name. */
const NAME_FONT_SIZE = 16
/** The width of the status label beside a replica's name. */
const STATUS_WIDTH = 66
const LABEL = { one: 29, two: 44, note: 18, small: 21 } as const
/** The height reserved for a replica's name includes this much empty space below the text. */
const SLACK = 5
/**
 * The limits of a replica's radius when many replicas are drawn in several rows. The font of a name grows with the
 * radius, so above `most` the name would not fit.
 */
const DENSE_RADIUS = { most: 24, least: 5 } as const
/** In a dense layout, rings mark the members of a quorum. They extend this far beyond a replica's circle. */
const RINGS = 7
/** How far the ring around a selected client extends beyond its box. */
const HALO = 7
const BADGE_CLEARANCE = 14
const MIN_RADIUS = 9
const READABLE_RADIUS = 22
const BOX = { height: 42, lowest: 34, width: 268, gap: 24 } as const
/** With less height than this between the client rows, the quorum outlines are drawn closer to their replicas. */
const COMPACT_HEIGHT = 250
/** On a stage shorter than this, the bottom row of clients gets no space while it is empty. */
const MIN_HEIGHT_FOR_EMPTY_ROW = 310

/**
 * Lays out the replicas of a key with the clients above and below them. `height` excludes the stage's footer.
 *
 * @param isPresenting Whether presenter mode is on. Each replica's status then gets its own line, so that the name
 * stays centered below the circle.
 */
export function layOutQuorumStage(
  participants: QuorumParticipants,
  width: number,
  height: number,
  zoom: number,
  isPresenting = false,
): QuorumStageLayout {
  const margin = (width < 560 ? 10 : 28) * zoom
  const usable = width - 2 * margin
  const row = layOutReplicaRow(participants)
  const names = [...row.slotOf.keys()]
  const { slots } = row
  const boxHeight = clamp(height * 0.13, BOX.lowest * zoom, BOX.height * zoom)
  const edge = 8 * zoom
  const below = participants.bottom.length === 0 && height < MIN_HEIGHT_FOR_EMPTY_ROW * zoom ? 0 : boxHeight
  // In presenter mode, leave space for the badge above an upper client's box, so that it does not touch the headline.
  // This space is only available if there are no clients below the replicas.
  const top = edge + (isPresenting && participants.bottom.length === 0 ? BADGE_CLEARANCE * zoom : 0)
  const availableHeight = height - top - edge - boxHeight - below
  const singleRowSpacing = Math.min(MAX_SPACING * zoom, usable / Math.max(slots, 1))
  const dense = singleRowSpacing < MIN_SPACING * zoom
  const low = !dense && availableHeight < COMPACT_HEIGHT * zoom
  const label = LABEL.small * zoom
  const grid = dense
    ? gridOf(names.length, usable, availableHeight - 2 * HALO * zoom, MIN_SPACING * zoom)
    : { columns: names.length, rows: 1, spacing: singleRowSpacing, pitch: availableHeight }
  const maxRadius = Math.min((dense ? DENSE_RADIUS.most : MAX_RADIUS) * zoom, grid.spacing * 0.36)
  // On a short stage, the circles shrink to leave space for messages, as long as their values stay readable.
  const lowRadius = Math.max(READABLE_RADIUS * zoom, availableHeight * 0.13)
  const radius = dense
    ? clamp((grid.pitch - label - RINGS) / 2, DENSE_RADIUS.least, maxRadius)
    : clamp(Math.min(availableHeight * 0.16, low ? lowRadius : Infinity), MIN_RADIUS, maxRadius)
  const statusPosition = dense
    ? 'none'
    : !isPresenting && singleRowSpacing >= minSpacingForInlineStatus(names) * zoom
      ? 'beside'
      : 'under'
  const name = ((statusPosition === 'under' ? LABEL.two : LABEL.one) + (participants.hasNotes ? LABEL.note : 0)) * zoom
  // Shift the circles up, because the names below them need more height than the rings above them.
  const { above, below: under } = maxQuorumOutlinePadding(low)
  const lift = dense ? (label - RINGS) / 2 : low ? (name + (under - above - SLACK) * zoom) / 2 : 8 * zoom
  const middle = { x: width / 2, y: top + boxHeight + availableHeight / 2 - lift }
  const xOfSlot = (slot: number) => middle.x + (slot - slots / 2) * singleRowSpacing
  const areas =
    dense || participants.sides.length === 0
      ? [{ left: 0, right: width, holds: () => true }]
      : layOutClientPlacementAreas(participants.sides, row, xOfSlot, singleRowSpacing, width)
  const positionOf = (slot: number, index: number): Point =>
    dense
      ? {
          x: middle.x + ((index % grid.columns) - (grid.columns - 1) / 2) * grid.spacing,
          y: middle.y + (Math.floor(index / grid.columns) - (grid.rows - 1) / 2) * grid.pitch,
        }
      : { x: xOfSlot(slot + 0.5), y: middle.y }
  const clientRow = (clients: readonly QuorumNodeName[], y: number) =>
    areas.flatMap((area) => boxRow(clients.filter(area.holds), area, y, boxHeight, zoom))
  return {
    zoom,
    radius,
    spacing: grid.spacing,
    dense,
    statusPosition,
    clientGap: availableHeight / 2 - radius - (dense ? 0 : lift),
    below: dense ? label : name,
    height,
    low,
    row: names,
    partitionXs: dense || !participants.isPartitioned ? [] : row.partitionSlots.map(xOfSlot),
    positions: new Map(Array.from(row.slotOf, ([name, slot], index) => [name, positionOf(slot, index)])),
    boxes: new Map([
      ...clientRow(participants.top, top + boxHeight / 2),
      ...clientRow(participants.bottom, height - edge - boxHeight / 2),
    ]),
  }
}

/** Returns the spacing at which a status label fits beside the longest name. */
function minSpacingForInlineStatus(names: readonly QuorumNodeName[]): number {
  return Math.max(
    MIN_SPACING_FOR_INLINE_STATUS,
    ...names.map((name) => estimateTextWidth(name, NAME_FONT_SIZE) + STATUS_WIDTH),
  )
}

interface Grid {
  readonly columns: number
  readonly rows: number
  readonly spacing: number
  /** The distance between rows. */
  readonly pitch: number
}

function gridOf(count: number, usable: number, availableHeight: number, closest: number): Grid {
  const maxColumns = Math.max(1, Math.floor(usable / closest))
  const rows = Math.ceil(count / maxColumns)
  const columns = Math.ceil(count / rows)
  const spacing = Math.min(usable / columns, (availableHeight / rows) * 1.6)
  return { columns, rows, spacing, pitch: Math.min(availableHeight / rows, spacing * 1.25) }
}

function boxRow(
  names: readonly QuorumNodeName[],
  { left, right }: ClientPlacementArea,
  y: number,
  height: number,
  zoom: number,
): [QuorumNodeName, ClientBoxBounds][] {
  const gap = BOX.gap * zoom
  const each = Math.min(BOX.width * zoom, (right - left - 16) / names.length - gap)
  const totalWidth = names.length * each + (names.length - 1) * gap
  return names.map((name, i) => [
    name,
    { at: { x: (left + right - totalWidth) / 2 + each / 2 + i * (each + gap), y }, width: each, height },
  ])
}
