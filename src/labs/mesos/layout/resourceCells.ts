import { max, pairs, range } from 'd3-array'
import { maxOverItems } from '../../../engine/text/collections.ts'
import {
  nonzeroResourceKinds,
  type ResourceKind,
  type Resources,
  resourceAmount,
  sumResources,
} from '../../../protocols/mesos/resources.ts'
import { clamp } from '../../../scene/graphics/geometry.ts'
import type { FrameworkStyle } from '../model/frameworkStyle.ts'

/** How resources are drawn: one row for each kind, in which one cell is 1 CPU or 1 GB. */
export interface ResourceCellScale {
  /** `unit` is the width of one cell, including the gap to the next cell. */
  readonly rows: readonly { readonly kind: ResourceKind; readonly unit: number }[]
  /** The distance from one row to the next. */
  readonly pitch: number
}

/** Consecutive cells that have the same use. `planned` cells are reserved for a task that has not arrived yet. */
export interface ResourceCellGroup {
  readonly id: string
  readonly use: 'task' | 'planned' | 'offered' | 'free'
  readonly amount: Resources
  readonly identity?: FrameworkStyle | undefined
  /** The label of the task that uses the cells. */
  readonly label?: string
  /** Whether the sentence talks about these offered cells. */
  readonly isHighlighted?: boolean
}

/** Narrower cells could not be counted, so they are merged into a bar. */
export const MIN_RESOURCE_CELL_WIDTH = 6

/**
 * Returns the scale with the largest cells at which each of `capacities` fits into `width`. All rows have the same cell
 * size, except rows with too many cells to draw, which fill the width.
 */
export function fitResourceCells(
  capacities: readonly Resources[],
  width: number,
  minPitch: number,
  maxPitch: number,
): ResourceCellScale {
  const rows = nonzeroResourceKinds(sumResources(capacities)).map((kind) => ({
    kind,
    unit: width / (max(capacities, (capacity) => resourceAmount(capacity, kind)) ?? 1),
  }))
  const units = rows.map(({ unit }) => unit).filter((unit) => unit >= MIN_RESOURCE_CELL_WIDTH)
  const common = Math.min(maxPitch, ...units)
  return {
    rows: rows.map(({ kind, unit }) => ({ kind, unit: Math.min(unit, common) })),
    pitch: clamp(common, minPitch, maxPitch),
  }
}

export const widthOfResourceCells = ({ rows }: ResourceCellScale, amount: Resources): number =>
  maxOverItems(rows, ({ kind, unit }) => unit * resourceAmount(amount, kind), 0)

export const heightOfResourceCells = ({ rows, pitch }: ResourceCellScale): number => rows.length * pitch

/** Splits a range of amounts at each whole number, unless the cells would be too narrow. */
export function splitIntoResourceCells(from: number, to: number, unit: number): [from: number, to: number][] {
  const cuts = unit < MIN_RESOURCE_CELL_WIDTH ? [] : range(Math.floor(from + 1e-6) + 1, to - 1e-6)
  return to - from < 1e-6 ? [] : pairs([from, ...cuts, to])
}
