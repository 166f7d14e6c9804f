import type { ModelCheckBounds, StateSpaceReductionRules } from '../../../engine/checker/modelCheckSpec.ts'
import type { World } from '../../../engine/kernel/world.ts'
import { mapRecordValues } from '../../collections.ts'
import type { MapReduceAction, MapReduceScenario } from '../../mapreduce/config.ts'
import type { MapReduceMessage, MapReduceOperation, MapReduceTimer } from '../../mapreduce/messages.ts'
import type { MapReduceState } from '../../mapreduce/state.ts'
import type { RecordAppendProgress } from '../state.ts'
import { findIndependentPipelineMessage } from './pipelineAmpleSet.ts'

/** These properties read neither the results nor the order of user operations. */
const PROPERTIES_WITHOUT_HISTORY = ['BlocksReplicated', 'NoDataThroughNamenode']

/** These properties check a job, so no step of a scenario without a job can make them false. */
const JOB_PROPERTIES = ['EachSplitCountedOnce', 'CountsAddUp', 'OutputIsDirectCount', 'OutputIsRecordedOutput']

/** Returns the model checker's reduction rules for a scenario without a MapReduce job. */
export function createHdfsStateSpaceReduction(
  scenario: MapReduceScenario,
  property: string | undefined,
  { losses, duplicates, crashes, timeouts }: ModelCheckBounds,
): StateSpaceReductionRules<MapReduceState, MapReduceMessage, MapReduceTimer, MapReduceAction> {
  const isFaultFree = losses + duplicates + crashes + timeouts === 0
  const reads = countActions(scenario, 'read')
  const hasNothingToCheck =
    JOB_PROPERTIES.includes(property ?? '') ||
    (property === 'AppendedAtLeastOnce' && countActions(scenario, 'append') === 0)
  return {
    ...(hasNothingToCheck && { isDecided: () => true }),
    // Each read is checked when it returns, so the verdict cannot change after the last read has returned.
    ...(property === 'ReadsReturnWhatWasWritten' && { isDecided: (world) => countReturnedReads(world) === reads }),
    ...(PROPERTIES_WITHOUT_HISTORY.includes(property ?? '') && {
      relevantResult: () => 'returned',
      isOrderRelevant: () => false,
    }),
    // The model checker does not simulate time, so advancing the clock changes nothing.
    hasNoEffect: (action) => action.do === 'advance',
    canonicalState: withoutFinishedOperations,
    ...(isFaultFree && { ampleSet: findIndependentPipelineMessage }),
  }
}

/** Returns how often an action with this verb can happen in one run. */
function countActions({ actions, may = [] }: MapReduceScenario, verb: string): number {
  const hasVerb = (action: MapReduceAction) => action.do === verb
  return may.some(hasVerb) ? Number.POSITIVE_INFINITY : actions.filter(hasVerb).length
}

const countReturnedReads = ({ operations }: World<MapReduceState>): number =>
  operations.filter(
    ({ description, returned_us }) => (description as MapReduceOperation).do === 'read' && returned_us !== undefined,
  ).length

/**
 * Drops everything but the phase from each finished read, write and append, so that more states count as equal. This is
 * safe because the handlers read only the phase of a finished operation.
 */
function withoutFinishedOperations(state: MapReduceState): MapReduceState {
  if (state.role !== 'client' && state.role !== 'worker') return state
  const { reads, writes, appends } = state
  return {
    ...state,
    ...(reads && { reads: keepOnlyPhaseIfFinished(reads) }),
    ...(writes && { writes: keepOnlyPhaseIfFinished(writes) }),
    ...(appends && { appends: keepOnlyPhaseIfFinished(withSortedAcknowledgments(appends)) }),
  }
}

/**
 * Sorts each append's list of replicas that have acknowledged the record (`pushed`), or empties the list after the push
 * phase. States that differ only in the order of these acknowledgments then count as equal.
 */
const withSortedAcknowledgments = (
  appends: Record<string, RecordAppendProgress>,
): Record<string, RecordAppendProgress> =>
  mapRecordValues(appends, (append) => ({ ...append, pushed: append.phase === 'push' ? append.pushed.toSorted() : [] }))

function keepOnlyPhaseIfFinished<P extends { phase: string }>(operations: Record<string, P>): Record<string, P> {
  return mapRecordValues(operations, (progress) =>
    progress.phase === 'done' || progress.phase === 'failed' ? ({ phase: 'done' } as P) : progress,
  )
}
