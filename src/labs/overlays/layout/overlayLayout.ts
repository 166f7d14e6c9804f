import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import type { OverlaySettings } from '../../../protocols/overlays/settings.ts'
import type { Size } from '../../../scene/graphics/figureSpace.ts'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import type { BezierCurve, PixelRect, Point } from '../../../scene/graphics/geometry.ts'
import type { WraparoundCurve } from '../../../scene/graphics/travelPath.ts'
import type { OverlayViewModel } from '../model/overlayViewModel.ts'
import type { OverlayRequestProgress } from '../model/requestProgress.ts'

/** A rectangle, given by its center and its size. */
export interface CenteredRect extends Size {
  readonly at: Point
}

/** The shape of a node: a circle, a pill if its ID is long, or a dot if there is no space for its ID. */
export interface OverlayNodeShape extends CenteredRect {
  readonly id: DhtId
  readonly isNamed: boolean
  /** Whether the node is missing from the focused node's routing table. */
  readonly isUnknown?: boolean
}

/** The layout data that the CAN, prefix and Kademlia figures share. */
export interface DhtFigureLayout {
  readonly marks: ReadonlyMap<DhtId, OverlayNodeShape>
  /** Points that message labels must not cover, the most important first. */
  readonly spots?: readonly { readonly at: Point }[]
  /** The area of the figure without its panels. */
  readonly figure: PixelRect
  /** The area in which message labels may be placed. */
  readonly area: PixelRect
  /**
   * Returns the path of a message between two nodes.
   *
   * @param variant 0 for the most direct path, or 1 to 3 for detours that make space for the message's label.
   */
  pathBetween(from: OverlayNodeShape, to: OverlayNodeShape, variant: number): BezierCurve | WraparoundCurve
  /** Returns the node to select when the user points outside all node shapes. */
  nodeAt?(point: Point): DhtId | undefined
}

/** The props of a component that draws one group of shapes in a figure. */
export interface DhtFigurePartProps<Layout = DhtFigureLayout> {
  picture: OverlayViewModel
  plan: Layout
}

/** The props of a panel that explains a request beside the figure. */
export interface OverlayRequestPanelProps {
  request: OverlayRequestProgress
  rules: OverlaySettings
  box: PixelRect
}

/** The smallest font size in a figure and its line height, in pixels. */
const DHT_FIGURE_FONT_SIZE = 13
export const DHT_FIGURE_LINE_HEIGHT = 19

/** Below this width, the explanatory panels go below the figure instead of beside it. */
export const DHT_FIGURE_NARROW_BREAKPOINT = 520

export function createOverlayNodeShape(id: DhtId, at: Point, height: number): OverlayNodeShape {
  return {
    id,
    at,
    height,
    width: Math.max(height, estimateTextWidth(String(id), getOverlayNodeFontSize(height)) + (id > 99 ? 14 : 8)),
    isNamed: true,
  }
}

/** Estimates the width of a text or an ID in the figure's font, in pixels. */
export const estimateDhtTextWidth = (text: string | number): number =>
  estimateTextWidth(String(text), DHT_FIGURE_FONT_SIZE)

export const getOverlayNodeFontSize = (height: number): number => (height >= 28 ? 15 : DHT_FIGURE_FONT_SIZE)

/** Takes node shapes in order of importance, and shrinks a shape to a dot if it would overlap an earlier shape. */
export function shrinkOverlappingNodes(wanted: readonly OverlayNodeShape[]): Map<DhtId, OverlayNodeShape> {
  const named: OverlayNodeShape[] = []
  const covers = (a: OverlayNodeShape, b: OverlayNodeShape) => {
    const reach = (a.height + b.height) / 2
    const beyond = Math.abs(a.at.x - b.at.x) - ((a.width + b.width) / 2 - reach)
    return Math.hypot(Math.max(0, beyond), a.at.y - b.at.y) < reach - 1
  }
  return new Map(
    wanted.map((mark) => {
      if (!mark.isNamed || named.some((other) => covers(mark, other)))
        return [mark.id, { ...mark, width: 8, height: 8, isNamed: false }]
      named.push(mark)
      return [mark.id, mark]
    }),
  )
}

export function findOverlayNodeAt(layout: DhtFigureLayout, point: Point): DhtId | undefined {
  const hit = [...layout.marks.values()].find(
    ({ at, width, height }) => Math.abs(at.x - point.x) <= width / 2 && Math.abs(at.y - point.y) <= height / 2,
  )
  return hit?.id ?? layout.nodeAt?.(point)
}

/**
 * Returns the last items that fit in the given number of lines, and the number of omitted items. If any are omitted,
 * one line is reserved for their count.
 */
export function takeLastItemsThatFit<T>(items: readonly T[], lines: number): { shown: readonly T[]; earlier: number } {
  const earlier = items.length <= lines ? 0 : Math.max(0, items.length - Math.max(1, Math.floor(lines) - 1))
  return { shown: items.slice(earlier), earlier }
}
