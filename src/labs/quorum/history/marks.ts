import { linearizationPoints } from '../../../engine/check/linearizationPoints.ts'
import type { OperationId } from '../../../engine/kernel/role.ts'
import type { QuorumNodeName } from '../../../protocols/quorum/messages.ts'
import { type IntervalLayout, layOutIntervals } from '../../../scene/intervals.ts'
import { type HistoryOperation, type Standing, standingOf } from './operations.ts'
import type { KeyVerdict } from './verdict.ts'

/** An operation in the history figure. */
export interface OperationMark {
  readonly id: OperationId
  readonly client: QuorumNodeName
  readonly label: string
  /** The description for screen readers, including the step numbers. */
  readonly title: string
  readonly status: Standing
  readonly x1: number
  readonly x2: number
  /** The x coordinate at which the label starts. */
  readonly labelX: number
  readonly y: number
  /**
   * For a put with an unknown outcome: the x coordinate of the end of the line that shows when it may still take
   * effect.
   */
  readonly tailTo: number | undefined
  /** The linearization point, and the operation's position in the linearization. */
  readonly point: { readonly x: number; readonly number: number } | undefined
  /** Whether the operation is part of a linearizability violation. */
  readonly violates: boolean
  /** Whether the operation was called or returned in the last step. */
  readonly isNow: boolean
}

/** The shapes for the history of one key. */
export interface HistoryMarks extends Pick<IntervalLayout, 'width' | 'height' | 'lanes'> {
  readonly operations: readonly OperationMark[]
  /** The x coordinate of the cursor. */
  readonly now: number
}

/** The height of a row, and the vertical offsets of its label and its bar. */
export const ROW = { height: 38, words: 12, bar: 17, barHeight: 17 } as const

/** The maximum number of operations that are drawn, and how many of them may be in the future. */
const MOST = { drawn: 60, ahead: 12 } as const
/** The minimum width of a pending operation, in pixels. */
const SHORTEST = 12

/** At least this many other operations are drawn, to give a violation some context. */
const LEAST = 8

/**
 * Selects the operations to draw: all of them, or those nearest to the cursor and those in a violation. If there is a
 * violation, the total is limited to about `fit` operations, so that the violation stays in view. `operations` must be
 * sorted by call time.
 */
export function drawnOperations(
  operations: readonly HistoryOperation[],
  verdict: KeyVerdict,
  cursor: number,
  fit: number = MOST.drawn,
): readonly HistoryOperation[] {
  const kept = new Set(verdict.linearizable === false ? verdict.violation : [])
  const near = kept.size > 0 && fit < operations.length ? Math.max(LEAST, fit - kept.size) : MOST.drawn
  const most = Math.min(MOST.drawn, near)
  if (operations.length <= most) return operations
  const called = operations.filter(({ call }) => call <= cursor).length
  const ahead = Math.min(MOST.ahead, Math.floor(most / 5))
  const end = Math.min(operations.length, Math.max(most, called + ahead))
  return operations.filter(({ id }, i) => kept.has(id) || (i >= end - most && i < end))
}

/**
 * Lays out the operations of a key. The layout is the same at every step.
 *
 * @param widthOf Returns the width of a label, in pixels.
 */
export function historyLayout(
  operations: readonly HistoryOperation[],
  available: number,
  roomOf: (words: string) => number,
): IntervalLayout {
  const intervals = operations.map(({ id, client, call, end, label }) => ({
    id,
    lane: client,
    from: call,
    to: end,
    labelWidth: roomOf(label),
  }))
  const clients = [...new Set(operations.map(({ client }) => client))]
  return layOutIntervals(intervals, clients, { available, rowHeight: ROW.height })
}

/** Returns the shapes of a history after `cursor` steps. */
export function historyMarks(
  operations: readonly HistoryOperation[],
  layout: IntervalLayout,
  verdict: KeyVerdict,
  cursor: number,
  describe: (one: HistoryOperation, standing: Standing) => string,
): HistoryMarks {
  const now = layout.x(cursor)
  const points = pointsOf(operations, layout, verdict)
  const violation = new Set(verdict.linearizable === false ? verdict.violation : [])
  const marks = operations.flatMap((one): OperationMark[] => {
    const mark = layout.marks.get(one.id)
    if (mark === undefined) return []
    const standing = standingOf(one, cursor)
    return [
      {
        id: one.id,
        client: one.client,
        label: standing === 'future' || standing === 'pending' ? one.asked : one.label,
        title: describe(one, standing),
        status: standing,
        x1: mark.x1,
        x2: standing === 'pending' ? Math.max(mark.x1 + SHORTEST, Math.min(now, mark.x2)) : mark.x2,
        labelX: mark.labelX,
        y: mark.y,
        tailTo: standing === 'unknown' && one.verb === 'put' ? now : undefined,
        point: points.get(one.id),
        violates: violation.has(one.id),
        isNow: cursor > 0 && (one.call === cursor || one.end === cursor),
      },
    ]
  })
  const { width, height, lanes } = layout
  return { width, height, lanes, operations: marks, now }
}

/** Returns the linearization point of each operation, numbered in linearization order. */
function pointsOf(
  operations: readonly HistoryOperation[],
  layout: IntervalLayout,
  verdict: KeyVerdict,
): Map<OperationId, { x: number; number: number }> {
  if (verdict.linearizable !== true) return new Map()
  const byId = new Map(operations.map((one) => [one.id, one]))
  const order = verdict.order.flatMap((id, i) => {
    const one = byId.get(id)
    return one === undefined ? [] : [{ one, number: i + 1 }]
  })
  const places = linearizationPoints(
    order.map(({ one }) => ({
      call: layout.rankOf(one.call),
      return: one.ok ? layout.rankOf(one.end) : null,
    })),
  )
  return new Map(order.map(({ one, number }, i) => [one.id, { x: layout.xOfRank(places[i] as number), number }]))
}
