import { greatest, least, sort } from 'd3-array'
import type { OutcomeRow } from '../../../narration/causes/outcomeTable.ts'
import { toFigurePoint, toScreenPoint } from '../../../scene/graphics/figureSpace.ts'
import type { Point } from '../../../scene/graphics/geometry.ts'
import { spreadPositionsApart } from '../../../ui/chart/labels.ts'
import type { ChordScene } from '../scene.ts'
import type { ChordRingShapes } from './ringShapes.ts'
import type { RingAsideLayout } from './stageLayout.ts'

export interface OutcomeNoteLayout {
  readonly fact: OutcomeRow
  /** The fact's number in the outcome's table. */
  readonly number: number
  /** The middle of the note's first line, in the scene's `textSpace`. */
  readonly y: number
  /** The line from the note to its evidence. Undefined if no clear line reaches all of the evidence. */
  readonly leader: readonly Point[] | undefined
}

/** `bottom` leaves space for the last note's text and the notice below it. */
const NOTE_SPACING = { min: 88, top: 12, bottom: 120 } as const
const LEADER = { gap: 6, bend: 28 } as const

/** Puts each note at the height of its evidence, on the left of the ring. */
export function layOutOutcomeNotes(
  facts: readonly OutcomeRow[],
  { shapes, space, textSpace }: ChordScene,
  { x, y: top, width, height }: RingAsideLayout,
): OutcomeNoteLayout[] {
  const marked = facts.filter(({ evidence = [] }) => evidence.length > 0)
  const targets = marked
    .map((fact) => findLeaderTarget(fact, shapes))
    .map((at) => at && toFigurePoint(textSpace, toScreenPoint(space, at)))
  // If only some notes had leaders, the figure would mix two ways to refer to evidence.
  const hasLeaders = targets.every((target) => target !== undefined)
  const notes = sort(
    marked.map((fact, i) => ({ fact, number: i + 1, target: hasLeaders ? targets[i] : undefined })),
    ({ target }) => target?.y,
  )
  const positions = spreadPositionsApart(
    notes.map(({ target }) => Math.max(top + NOTE_SPACING.top, target?.y ?? height / 4)),
    NOTE_SPACING.min,
    top + height - NOTE_SPACING.bottom,
  )
  return notes.map(({ fact, number, target }, i) => {
    const start = { x: x + width, y: positions[i] as number }
    return {
      fact,
      number,
      y: start.y,
      leader: target && [start, { x: start.x + LEADER.bend, y: target.y }, target],
    }
  })
}

/** Returns the point on the left of a fact's only node, or of its lowest key. A leader never crosses the ring. */
function findLeaderTarget(
  { evidence = [], note }: OutcomeRow,
  { viewport, nodes, keys, captions = [] }: ChordRingShapes,
): Point | undefined {
  const key =
    note?.isAboutKeys &&
    greatest(
      keys.filter(({ tone }) => tone === 'unavailable'),
      ({ at }) => at.y,
    )
  const mark = key ? { at: key.at, radius: LEADER.gap } : nodes.find(({ id }) => id === evidence[0])
  if (!mark || evidence.length > 1 || viewport.box || mark.at.x > viewport.layout.centre.x) return undefined
  const { y } = mark.at
  const edge = mark.at.x - mark.radius
  if (nodes.some(({ at, radius }) => at.x < edge && Math.abs(at.y - y) < radius)) return undefined
  const inTheWay = captions.filter(({ rect }) => rect.x < edge && rect.y < y && y < rect.y + rect.height)
  return { x: (least(inTheWay, ({ rect }) => rect.x)?.rect.x ?? edge) - LEADER.gap, y }
}
