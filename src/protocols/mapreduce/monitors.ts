import type { World } from '../../engine/kernel/world.ts'
import type { InvariantMonitors } from '../../engine/run/invariantMonitor.ts'
import { isViolation } from '../../engine/run/violations.ts'
import { checkAppendedAtLeastOnce, findFilesReadIncorrectly } from '../hdfs/checks/invariants.ts'
import { mapReduceClusterOf } from './cluster.ts'
import type { MapReduceMessage, MapReduceOperation } from './messages.ts'
import { attemptIdsWithDuplicateFetch } from './properties.ts'
import { fileDataBytesInMessage } from './settings.ts'
import { type MapReduceState, NAMENODE } from './state.ts'

/**
 * Incremental invariant checks. The full property suite inspects every worker and every message in flight, which is too
 * slow to do after each step.
 */
export function mapReduceMonitors(world: World<MapReduceState>): InvariantMonitors {
  let hasAppends = false
  const isRecordMissing = () => hasAppends && isViolation(checkAppendedAtLeastOnce(world, mapReduceClusterOf(world)))
  return {
    EachSplitCountedOnce: {
      afterStep(node) {
        const state = world.state(node)
        return (
          state?.role === 'worker' &&
          Object.values(state.reduces).some((item) => attemptIdsWithDuplicateFetch(item).length > 0)
        )
      },
    },
    NoDataThroughNamenode: {
      onSend: (message, from, to) =>
        (from === NAMENODE || to === NAMENODE) && fileDataBytesInMessage(message as MapReduceMessage) > 0,
    },
    ReadsReturnWhatWasWritten: {
      afterReturn: ({ description }) =>
        (description as MapReduceOperation).do === 'read' &&
        findFilesReadIncorrectly(world, mapReduceClusterOf(world)).length > 0,
    },
    AppendedAtLeastOnce: {
      afterStep: isRecordMissing,
      afterReturn({ description }) {
        hasAppends ||= (description as MapReduceOperation).do === 'append'
        return isRecordMissing()
      },
    },
  }
}
