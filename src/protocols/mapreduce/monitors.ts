import type { World } from '../../engine/kernel/world.ts'
import type { InvariantMonitors } from '../../engine/run/invariantMonitor.ts'
import { isViolation } from '../../engine/run/violations.ts'
import { misread, notAppended } from './hdfs/verdicts.ts'
import type { Described, MapReduceMessage } from './messages.ts'
import { copiedTwice } from './properties.ts'
import { dataIn } from './settings.ts'
import { type MapReduceState, NAMENODE } from './state.ts'
import { clusterOf } from './world.ts'

/**
 * Incremental invariant checks. The full property suite inspects every worker and every message in flight, which is too
 * slow to do after each step.
 */
export function monitors(world: World<MapReduceState>): InvariantMonitors {
  let hasAppends = false
  const isRecordMissing = () => hasAppends && isViolation(notAppended(world, clusterOf(world)))
  return {
    EachSplitCountedOnce: {
      afterStep(node) {
        const state = world.state(node)
        return state?.role === 'worker' && Object.values(state.reduces).some((one) => copiedTwice(one).length > 0)
      },
    },
    NoDataThroughNamenode: {
      onSend: (message, from, to) => (from === NAMENODE || to === NAMENODE) && dataIn(message as MapReduceMessage) > 0,
    },
    ReadsReturnWhatWasWritten: {
      afterReturn: ({ description }) =>
        (description as Described).do === 'read' && misread(world, clusterOf(world)).length > 0,
    },
    AppendedAtLeastOnce: {
      afterStep: isRecordMissing,
      afterReturn({ description }) {
        hasAppends ||= (description as Described).do === 'append'
        return isRecordMissing()
      },
    },
  }
}
