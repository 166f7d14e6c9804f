import { clearTimer } from '../../mapreduce/requestTimers.ts'
import type { MapReduceContext } from '../../mapreduce/settings.ts'
import type { HdfsFailure } from '../failures.ts'
import type { HdfsOperationProgress } from '../state.ts'

/** Ends a read, a write or an append, and cancels its timeout. Blocks that are already stored stay on the datanodes. */
export function endFileOperation(
  operation: HdfsOperationProgress,
  phase: 'done' | 'failed',
  ctx: MapReduceContext,
): void {
  clearTimer(operation, ctx)
  operation.phase = phase
}

export function failFileOperation(operation: HdfsOperationProgress, why: HdfsFailure, ctx: MapReduceContext): void {
  endFileOperation(operation, 'failed', ctx)
  operation.why = why
}
