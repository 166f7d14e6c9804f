import { linearizationPoints } from '../../../engine/check/linearizationPoints.ts'
import type { OperationId } from '../../../engine/kernel/role.ts'
import type { Name } from '../../../protocols/quorum/messages.ts'
import { type IntervalLayout, layOutIntervals } from '../../../scene/intervals.ts'
import { type HistoryOperation, type Standing, standingOf } from './operations.ts'
import type { KeyVerdict } from './verdict.ts'

/** An operation as the history draws it. */
export interface OperationMark {
  readonly id: OperationId
  readonly client: Name
  readonly label: string
  /** The same for those who do not see it, with its steps. */
  readonly title: string
  readonly standing: Standing
  readonly x1: number
  readonly x2: number
  /** Where its words begin. */
  readonly words: number
  readonly y: number
  /** Where the line ends on which an outcome that nobody knows may still come about. */
  readonly tailTo: number | undefined
  /** The instant at which it takes effect, and which one in the order it is. */
  readonly point: { readonly x: number; readonly number: number } | undefined
  /** It is one of those that no order explains. */
  readonly violates: boolean
  /** The last step called it, or returned it. */
  readonly isNow: boolean
}

/** The history of one key. */
export interface HistoryMarks extends Pick<IntervalLayout, 'width' | 'height' | 'lanes'> {
  readonly operations: readonly OperationMark[]
  /** Where the cursor is. */
  readonly now: number
}

/** The height of a row, and what is in it: words, and the bar under them. */
export const ROW = { height: 38, words: 12, bar: 17, barHeight: 17 } as const

/** More operations than these are not drawn at a time, and so many of them are to come. */
const MOST = { drawn: 60, ahead: 12 } as const
/** A pending operation is at least this long, in pixels. */
const SHORTEST = 12

/** Fewer operations than these say nothing of what was around those that no order explains. */
const LEAST = 8

/**
 * The operations that are drawn: all, or those nearest to the cursor and those that no order explains. Where there are such,
 * they are what the pane is about: only so many others are drawn that these stay in sight, `fit` of them. `operations`
 * are in the order of their calls.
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
 * Where the operations of a key lie: the same at every step.
 *
 * @param roomOf width of words, in pixels.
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
    room: roomOf(label),
  }))
  const clients = [...new Set(operations.map(({ client }) => client))]
  return layOutIntervals(intervals, clients, { available, rowHeight: ROW.height })
}

/** What is drawn of a history after `cursor` steps. */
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
        standing,
        x1: mark.x1,
        x2: standing === 'pending' ? Math.max(mark.x1 + SHORTEST, Math.min(now, mark.x2)) : mark.x2,
        words: mark.words,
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

/** The instants of an order that explains the history, each within its interval, and numbered as in the order. */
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
      call: layout.placeOf(one.call),
      return: one.ok ? layout.placeOf(one.end) : null,
    })),
  )
  return new Map(order.map(({ one, number }, i) => [one.id, { x: layout.xOfPlace(places[i] as number), number }]))
}
