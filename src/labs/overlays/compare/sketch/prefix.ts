import type { DhtId } from '../../../../protocols/dht/identifiers.ts'
import { getIdDigitCount } from '../../../../protocols/overlays/prefix/digits.ts'
import type { PixelRect, Point } from '../../../../scene/geometry.ts'
import { boxPath, diamondPath } from '../../drawing/curves.ts'
import { digitBoxes } from '../../drawing/digitBoxes.ts'
import { centreOf } from '../../drawing/torus.ts'
import { choiceOf } from '../choices.ts'
import { type Leg, reachedBy, type Trip } from '../race.ts'
import { circlePath, crossPath, nameOf, pillOf, widthOf } from './nodes.ts'
import type { Shape, Sketch, Sketcher, Word } from './sketch.ts'

const CELL = 22
const TOP = 44
const PITCH = { least: 44, most: 100 }

/**
 * Lays out Pastry or Tapestry. Each node on the path has one line, with its digits below the key's digits and the
 * routing table row from which it chooses the next hop.
 */
export const prefixSketch: Sketcher = (trip, step, { width, height }) => {
  const way = reachedBy(trip, trip.end)
  const room = height - TOP - 16
  const lines = Math.min(way.length, Math.max(2, 1 + Math.floor(room / PITCH.least)))
  const reached = reachedBy(trip, step).length
  const first = Math.max(0, Math.min(reached + 1, way.length) - lines)
  const pitch = Math.min(PITCH.most, room / Math.max(1, lines - 1))
  const digits = Math.max(0.27 * width, 10.5 * getIdDigitCount(trip.workload))
  const pill = widthOf(2 ** trip.workload.bits) + 18
  const x = 1 + digits + pill / 2
  const parts: Partial<Sketch>[] = [
    {
      words: digitsOf(trip, trip.key, 12, digits).words,
      shapes: [{ kind: 'key', path: diamondPath({ x, y: 12 }, 6) }],
    },
  ]
  if (first > 0)
    parts.push({
      words: [{ kind: 'plain', text: `+${first} earlier`, at: { x: width - 1, y: 8 }, anchor: 'end' }],
    })
  for (const [line, id] of way.slice(first, first + lines).entries()) {
    const at = { x, y: TOP + line * pitch }
    parts.push(
      digitsOf(trip, id, at.y, digits),
      first + line < reached ? { pills: [pillOf(id, at)] } : { words: [nameOf(trip, id, at)] },
    )
    const tries = trip.queries.filter((leg) => reachedBy(trip, leg.step - 1).length === first + line + 1)
    const leg = tries.find((one) => one.step === step) ?? tries.at(-1)
    const row = { x: x + pill / 2, y: at.y - CELL / 2, width: width - x - pill / 2 - 1, height: CELL }
    const next = line + 1 < lines ? { x: x + 7, y: at.y + pitch - 14 } : undefined
    if (leg !== undefined && (next !== undefined || leg.isUnanswered)) parts.push(rowOf(trip, leg, row, next))
  }
  return {
    shapes: parts.flatMap(({ shapes = [] }) => shapes),
    arrows: parts.flatMap(({ arrows = [] }) => arrows),
    words: parts.flatMap(({ words = [] }) => words),
    pills: parts.flatMap(({ pills = [] }) => pills),
  }
}

function digitsOf({ key, workload }: Trip, id: DhtId, y: number, width: number): Pick<Sketch, 'shapes' | 'words'> {
  const boxes = digitBoxes(id, key, workload, workload.bits)
  const each = width / boxes.length
  const around = (count: number) =>
    count === 0 ? '' : boxPath({ x: 1, y: y - CELL / 2, width: count * each, height: CELL })
  return {
    shapes: [
      { kind: 'line', path: around(boxes.length) },
      { kind: 'owned', path: around(boxes.filter(({ isPrefix }) => isPrefix).length) },
    ],
    words: boxes.map(({ digit, isPrefix }, i) => ({
      kind: isPrefix ? 'keyDigit' : 'digit',
      text: digit,
      at: { x: 1 + (i + 0.5) * each, y },
    })),
  }
}

/** Lays out a routing table row. An entry that is too narrow for its node ID is drawn as a dot. */
function rowOf(trip: Trip, leg: Leg, row: PixelRect, next: Point | undefined): Partial<Sketch> {
  const { title, cells } = choiceOf(trip, leg)
  const width = row.width / cells.length
  const boxAt = (i: number): PixelRect => ({ ...row, x: row.x + i * width, width })
  const chosen = boxAt(cells.indexOf(leg.to))
  const shapes: Shape[] = [
    { kind: 'cell', path: boxPath(row) },
    { kind: leg.isUnanswered ? 'cross' : 'chosen', path: boxPath(chosen) },
  ]
  const words: Word[] = [{ kind: 'plain', text: title, at: { x: row.x + row.width, y: row.y - 8 }, anchor: 'end' }]
  for (const [i, id] of cells.entries()) {
    const at = centreOf(boxAt(i))
    if (id === undefined) words.push({ kind: 'plain', text: '–', at })
    else if (width >= widthOf(2 ** trip.workload.bits) + 2) words.push(nameOf(trip, id, at))
    else
      shapes.push(
        trip.testbed.failed.has(id) ? { kind: 'cross', path: crossPath(at) } : { kind: 'dot', path: circlePath(at, 2) },
      )
  }
  if (next === undefined || leg.isUnanswered) return { shapes, words }
  const from = { x: centreOf(chosen).x, y: row.y + CELL }
  const y = from.y + (next.y - from.y) / 3
  return {
    shapes,
    words,
    arrows: [
      {
        leg,
        curves: [{ from, control: { x: from.x, y }, control2: { x: next.x + 16, y: from.y + 2 }, to: next }],
      },
    ],
  }
}
