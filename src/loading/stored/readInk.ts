import * as v from 'valibot'

/** A stroke that reaches this length continues as a new stroke. */
export const MAX_POINTS_PER_STROKE = 1000

const MAX_COORDINATE_px = 100_000

const coordinate = v.pipe(v.number(), v.minValue(-MAX_COORDINATE_px), v.maxValue(MAX_COORDINATE_px))
const length = v.pipe(v.number(), v.gtValue(0), v.maxValue(MAX_COORDINATE_px))
const pressure = v.pipe(v.number(), v.minValue(0), v.maxValue(1))

const anchorSchema = v.object({
  /** Names a part of the screen, such as a node or a word. */
  id: v.string(),
  box: v.object({ x: coordinate, y: coordinate, width: length, height: length }),
})

/** All lengths are pixels of the window at the time of drawing. */
const strokeSchema = v.object({
  points: v.pipe(
    v.array(v.tuple([coordinate, coordinate, pressure])),
    v.nonEmpty(),
    v.maxLength(MAX_POINTS_PER_STROKE),
  ),
  window: v.object({ width: length, height: length }),
  /** With two anchors, the stroke stretches between them. With none, it follows the window. */
  anchors: v.pipe(v.array(anchorSchema), v.maxLength(2)),
})

export type InkAnchor = v.InferOutput<typeof anchorSchema>
export type InkStroke = v.InferOutput<typeof strokeSchema>
export type InkPoint = InkStroke['points'][number]

/** Reads the stored strokes of one screen. A damaged stroke is left out. */
export const readInk = (stored: unknown): InkStroke[] =>
  Array.isArray(stored) ? stored.filter((stroke) => v.is(strokeSchema, stroke)) : []

/** Reads the names under which the ink of a lecture's edited key steps is stored. Throws if they are damaged. */
export const readInkNames = (stored: unknown): Record<string, string> =>
  v.parse(v.record(v.string(), v.string()), stored)
