import type { OperationId } from '../../../engine/kernel/role.ts'
import { linearizationPoints } from '../../../engine/linearizability/linearizationPoints.ts'
import { distinctItems, indexItemsBy } from '../../../engine/text/collections.ts'
import { clamp } from '../../../scene/graphics/geometry.ts'
import { type HistoryOperationStatus, type OperationOnKey, operationStatusAt } from './historyOperations.ts'
import { layOutOperationIntervals, type OperationIntervalLayout } from './intervalLayout.ts'
import type { KeyLinearizabilityVerdict } from './keyVerdict.ts'
import { getViolatingOperationIds } from './keyVerdict.ts'

/** The bar and label of one operation in the history figure. */
export type HistoryOperationShape = OperationHistoryShapes['operations'][number]

/** Everything that the history figure draws for one key. `now` is the x coordinate of the current step. */
export type OperationHistoryShapes = ReturnType<typeof buildOperationHistoryShapes>

/** In pixels. `label` and `bar` are the distances from the top of a row to the label's middle and to the bar. */
export const HISTORY_ROW_DIMENSIONS = { height: 38, label: 7.5, bar: 17, barHeight: 17 } as const

/** The figure draws at most `drawn` operations. At most `ahead` of those operations start after the current step. */
const MAX_OPERATIONS = { drawn: 60, ahead: 12 }
/** The minimum width of a pending operation, in pixels. */
const MIN_PENDING_WIDTH = 12

/** Besides the operations of a linearizability violation, at least this many operations are drawn. */
const MIN_CONTEXT_OPERATIONS = 8

/**
 * Selects the operations to draw: in a long history, those nearest to step `cursor`. The operations of a
 * linearizability violation are always included. The total is then limited to about `fit` operations, so that the
 * violation is visible without scrolling. `operations` must be sorted by call time.
 */
export function selectVisibleOperations<Operation extends OperationOnKey>(
  operations: readonly Operation[],
  verdict: KeyLinearizabilityVerdict,
  cursor: number,
  fit = MAX_OPERATIONS.drawn,
): readonly Operation[] {
  const kept = getViolatingOperationIds(verdict)
  const near =
    kept.size > 0 && fit < operations.length ? Math.max(MIN_CONTEXT_OPERATIONS, fit - kept.size) : MAX_OPERATIONS.drawn
  const maxCount = Math.min(MAX_OPERATIONS.drawn, near)
  if (operations.length <= maxCount) return operations
  const called = operations.filter(({ call }) => call <= cursor).length
  const ahead = Math.min(MAX_OPERATIONS.ahead, Math.floor(maxCount / 5))
  const end = Math.min(operations.length, Math.max(maxCount, called + ahead))
  return operations.filter(({ id }, i) => kept.has(id) || (i >= end - maxCount && i < end))
}

/**
 * Lays out the operations of a key. The layout is the same at every step.
 *
 * @param widthOf Returns the width of a label, in pixels.
 */
export function layOutOperationHistory(
  operations: readonly OperationOnKey[],
  available: number,
  widthOf: (text: string) => number,
): OperationIntervalLayout {
  const intervals = operations.map(({ id, client, call, end, label }) => ({
    id,
    lane: client,
    from: call,
    to: end,
    labelWidth: widthOf(label),
  }))
  const clients = distinctItems(operations.map(({ client }) => client))
  return layOutOperationIntervals(intervals, clients, { available, rowHeight: HISTORY_ROW_DIMENSIONS.height })
}

/** Returns the shapes of a history after `cursor` steps. */
export function buildOperationHistoryShapes(
  operations: readonly OperationOnKey[],
  layout: OperationIntervalLayout,
  verdict: KeyLinearizabilityVerdict,
  cursor: number,
  describe: (operation: OperationOnKey, status: HistoryOperationStatus) => string,
) {
  const now = layout.x(cursor)
  const points = layOutLinearizationPoints(operations, layout, verdict)
  const violation = getViolatingOperationIds(verdict)
  const marks = operations.flatMap((operation) => {
    const mark = layout.marks.get(operation.id)
    if (mark === undefined) return []
    const status = operationStatusAt(operation, cursor)
    return {
      ...mark,
      label: status === 'future' || status === 'pending' ? operation.asked : operation.label,
      /** The description for screen readers, including the step numbers. */
      title: describe(operation, status),
      status,
      x2: status === 'pending' ? clamp(mark.x2, mark.x1 + MIN_PENDING_WIDTH, now) : mark.x2,

      /**
       * A put with an unknown outcome may still take effect later. A line after its bar shows this, and `tailTo` is the
       * x coordinate at which the line ends.
       */
      tailTo: status === 'unknown' && operation.verb === 'put' ? now : undefined,
      /**
       * The point at which the operation takes effect. `number` is its position in the order in which the operations
       * take effect.
       */
      point: points.get(operation.id),
      /** Whether the operation is part of a linearizability violation. */
      violates: violation.has(operation.id),
      /** Whether the operation was called or returned in the last step. */
      isNow: cursor > 0 && (operation.call === cursor || operation.end === cursor),
    }
  })
  return { ...layout, operations: marks, now }
}

/** Returns the linearization point of each operation, numbered in linearization order. */
function layOutLinearizationPoints(
  operations: readonly OperationOnKey[],
  layout: OperationIntervalLayout,
  verdict: KeyLinearizabilityVerdict,
): Map<OperationId, { x: number; number: number }> {
  if (verdict.linearizable !== true) return new Map()
  const byId = indexItemsBy(operations, (operation) => operation.id)
  const order = verdict.order.flatMap((id, i) => {
    const one = byId.get(id)
    return one ? { one, number: i + 1 } : []
  })
  const positions = linearizationPoints(
    order.map(({ one }) => ({ call: layout.rankOf(one.call), return: one.ok ? layout.rankOf(one.end) : null })),
  )
  return new Map(order.map(({ one, number }, i) => [one.id, { x: layout.xOfRank(positions[i] as number), number }]))
}
