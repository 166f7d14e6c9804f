import { maxOverItems, minOverItems } from '../../../engine/text/collections.ts'
import type { QuorumNodeName } from '../../../protocols/quorum/messages.ts'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import {
  clamp,
  distance,
  formatSvgPoint,
  type PixelRect,
  type Point,
  pointBeforeEndOfLine,
  rectCenteredAt,
} from '../../../scene/graphics/geometry.ts'
import { type ClientCardBounds, type QuorumStageLayout, replicaCellOf } from './stageLayout.ts'

/** The tinted area of a quorum: a band behind the client's card, with one lobe for each run of adjacent members. */
export type QuorumRegionShape = ReturnType<typeof layOutQuorumRegion>

interface QuorumRegionContent {
  readonly members: readonly QuorumNodeName[]
  /** The members before the last step. The region grows from these replicas to all members. */
  readonly earlier?: readonly QuorumNodeName[]
  /** The label's bold part, such as "Write quorum". It is omitted if only `size` fits. */
  readonly title: string
  /** Such as "W = 2". */
  readonly size: string
}

/** The space between a card and the sides of the band behind it. */
const CARD_PADDING = 24
/** The distance from the label of a draggable quorum to the tip of the arrow on each side. */
export const DRAG_ARROW_REACH = 16

export function layOutQuorumRegion(card: ClientCardBounds, content: QuorumRegionContent, layout: QuorumStageLayout) {
  const { members, earlier = members, title, size } = content
  const fontSize = layout.titleSize
  const widthOf = (text: string) => estimateTextWidth(text, fontSize)
  const fullLabel = [title, size].filter(Boolean).join(', ')
  const isShort = widthOf(fullLabel) + CARD_PADDING / 2 > card.width
  const label = !layout.hasQuorumLabels ? '' : isShort ? size : fullLabel
  const path = quorumRegionPath(card, members, layout)
  const isGrowing = earlier.length < members.length
  return {
    kind: card.kind,
    members,
    /** The part of the region that does not move during the step. */
    earlierPath: isGrowing ? quorumRegionPath(card, earlier, layout) : path,
    isGrowing,
    /** Returns the region while the new members join it, for `progress` from 0 to 1. */
    pathAt: (progress: number) => (progress < 1 ? quorumRegionPath(card, members, layout, progress, earlier) : path),
    label,
    /** The bold beginning of the label. */
    title: label === fullLabel ? title : '',
    labelBounds: rectCenteredAt({ x: card.at.x, y: layout.lanes[card.kind].labelY }, widthOf(label), fontSize + 2),
  }
}

/** Lays out a write quorum that the writer did not form. Its band holds only the label, and stays clear of the card. */
export function layOutRegionWithoutCard(
  card: ClientCardBounds,
  content: QuorumRegionContent,
  layout: QuorumStageLayout,
) {
  const { cardEdgeY, messageY } = layout.lanes.write
  const cells = content.members.map((name) => replicaCellOf(name, layout))
  const width = estimateTextWidth(`${content.title}, ${content.size}`, layout.titleSize) + CARD_PADDING / 2 + 1
  const middle =
    (minOverItems(cells, ({ x }) => x, layout.width) + maxOverItems(cells, ({ x }) => x + layout.cell.width)) / 2
  const at = { ...card.at, x: clamp(middle, width / 2, layout.width - width / 2) }
  const outerY = Math.max(cardEdgeY + 4, messageY - 16)
  const write = { ...layout.lanes.write, outerY, labelY: outerY + 15, innerY: outerY + 30 }
  return layOutQuorumRegion({ ...card, at, width, bypassY: undefined }, content, {
    ...layout,
    lanes: { ...layout.lanes, write },
  })
}

/**
 * Returns the SVG path of a region. If `progress` is below 1, the members that are not in `earlier` are still joining.
 */
export function quorumRegionPath(
  card: ClientCardBounds,
  members: readonly QuorumNodeName[],
  layout: QuorumStageLayout,
  progress = 1,
  earlier = members,
): string {
  const { outerY, cardEdgeY, innerY } = layout.lanes[card.kind]
  const runs = findRunsOfAdjacentReplicas(members, layout)

  const padding = Math.min(card.bypassY === undefined ? CARD_PADDING : CARD_PADDING / 2, layout.width / 60)
  // A band that almost lines up with a lobe would leave a small notch, so it widens to the lobe's edge.
  const snap = (x: number, edge: number | undefined, outward: number) =>
    edge !== undefined && !layout.dense && (edge - x) * outward > 0 && Math.abs(edge - x) < CARD_PADDING ? edge : x
  const lastRun = runs.at(-1)
  const tabLeft = snap(card.at.x - card.width / 2 - padding, runs[0]?.x, -1)
  const tabRight = snap(card.at.x + card.width / 2 + padding, lastRun && lastRun.x + lastRun.width, 1)
  // A lobe widens to the edge of the band, so that the band does not bulge. It takes less than half of the gap to the
  // next replica, or else disjoint quorums could touch.
  const slack = card.bypassY === undefined ? (layout.spacing - layout.cell.width - CARD_PADDING) / 2 : 0
  const widen = (run: PixelRect): PixelRect => {
    const end = run.x + run.width
    const x = tabLeft < run.x && run.x - tabLeft < slack ? tabLeft : run.x
    return { ...run, x, width: (tabRight > end && tabRight - end < slack ? tabRight : end) - x }
  }
  // In a grid, a lobe would cover the rows in between, so the members are tinted separately.
  const lobes = layout.dense ? [] : runs.map(widen)
  const extentOf = (rects: readonly PixelRect[]) => ({
    left: minOverItems(rects, ({ x }) => x, tabLeft),
    right: maxOverItems(rects, ({ x, width }) => x + width, tabRight),
  })
  const [from, to] = [extentOf(layout.dense ? [] : findRunsOfAdjacentReplicas(earlier, layout)), extentOf(lobes)]
  // The band reaches a new member's column before the lobe covers the member.
  const reach = Math.min(1, 2 * progress)
  const [left, right] = [from.left + (to.left - from.left) * reach, from.right + (to.right - from.right) * reach]
  // The band stays clear of the neighboring cards, which belong to other operations.
  const shoulderY = card.bypassY === undefined ? outerY : cardEdgeY + (innerY - cardEdgeY) * 0.26
  const lobeCorners = lobes.flatMap(({ x, y, width, height }): Corner[] => {
    const tipY = innerY + ((card.kind === 'write' ? y + height : y) - innerY) * progress
    const [start, end] = [clamp(x, left, right), clamp(x + width, left, right)]
    return [
      [start, innerY],
      [start, tipY],
      [end, tipY],
      [end, innerY],
    ]
  })
  const outline = roundedPolygonPath(
    [
      [tabLeft, outerY],
      [tabLeft, shoulderY],
      [left, shoulderY],
      [left, innerY],
      ...lobeCorners,
      [right, innerY],
      [right, shoulderY],
      [tabRight, shoulderY],
      [tabRight, outerY],
    ],
    layout,
  )
  return layout.dense ? outline + runs.map((run) => roundedRectPath(run, layout)).join('') : outline
}

/** Returns the areas in which the quorums overlap. `isNew` marks an area that the last step created or extended. */
export function layOutQuorumOverlaps(
  shared: readonly QuorumNodeName[],
  layout: QuorumStageLayout,
  earlier: readonly QuorumNodeName[] = shared,
) {
  return findRunsOfAdjacentReplicas(shared, layout).map((run) => ({
    ...run,
    path: roundedRectPath(run, layout),
    isNew: !run.names.some((name) => earlier.includes(name)),
  }))
}

/** Returns one rectangle around each run of members that are next to each other in a row. */
function findRunsOfAdjacentReplicas(members: readonly QuorumNodeName[], layout: QuorumStageLayout) {
  const runs: (PixelRect & { readonly names: readonly QuorumNodeName[] })[] = []
  for (const [i, name] of layout.row.entries()) {
    if (!members.includes(name)) continue
    const [cell, last] = [replicaCellOf(name, layout), runs.at(-1)]
    if (last?.y === cell.y && last.names.at(-1) === layout.row[i - 1])
      runs[runs.length - 1] = { ...last, width: cell.x + cell.width - last.x, names: [...last.names, name] }
    else runs.push({ ...cell, names: [name] })
  }
  return runs
}

type Corner = readonly [x: number, y: number]

export const roundedRectPath = ({ x, y, width, height }: PixelRect, layout: QuorumStageLayout): string =>
  roundedPolygonPath(
    [
      [x, y],
      [x + width, y],
      [x + width, y + height],
      [x, y + height],
    ],
    layout,
  )

/** Returns a closed SVG path of horizontal and vertical edges, with corners rounded as far as space allows. */
function roundedPolygonPath(corners: readonly Corner[], { radius }: QuorumStageLayout): string {
  const neighborsOf = (i: number, all: readonly Point[]) => [all.at(i - 1), all[(i + 1) % all.length]] as [Point, Point]
  const path = corners
    .map(([x, y]) => ({ x, y }))
    .filter((point, i, all) => distance(point, neighborsOf(i, all)[0]) > 0)
    // A point in the middle of an edge would limit the radius of the corners beside it.
    .filter((_, i, all) => {
      const [before, after] = neighborsOf(i, all)
      return before.x !== after.x && before.y !== after.y
    })
    .map((point, i, all) => {
      const [start, end] = neighborsOf(i, all).map((neighbor) =>
        formatSvgPoint(pointBeforeEndOfLine(neighbor, point, Math.min(radius * 0.62, distance(point, neighbor) / 2))),
      )
      return `${i === 0 ? 'M' : 'L'}${start}Q${formatSvgPoint(point)} ${end}`
    })
    .join('')
  // A polygon without area has no corners, and a lone Z is not a valid path.
  return path && `${path}Z`
}
