import { isEqualData } from '../../../engine/checker/storage/plainData.ts'
import { UserCodeError } from '../../../engine/scenario/userCodeError.ts'
import { choosePartitionsForNextJob } from '../program/actions.ts'
import { activeDependenciesOf, parentPartitionsOf } from '../program/dependencies.ts'
import type { Rdd, RddAction, SparkProgramState, SparkRecords } from '../program/types.ts'
import { type RecordedPysparkRun, recordedRunOf } from './recording.ts'
import type { PysparkRecording } from './recordingField.ts'

function lineageAt({ rdds, actions, cachedLast }: RecordedPysparkRun, finishedActions: number): Rdd[] {
  const { rddCount = rdds.length, cached = cachedLast } = actions[finishedActions] ?? {}
  const checkpoints = actions.slice(0, finishedActions).filter(({ purpose }) => purpose === 'checkpoint')
  return rdds.slice(0, rddCount).map(({ unpersistCalls = [], ...rdd }, id) => {
    const calls = unpersistCalls.filter((call) => call.actionCount <= finishedActions && call.rddCount <= rddCount)
    const isCheckpointed = checkpoints.some((action) => action.rdd === id)
    return {
      ...rdd,
      id,
      isCached: cached.includes(id),
      ...(isCheckpointed && { isCheckpointed }),
      ...(calls.length > 0 && { unpersistCalls: calls }),
    }
  })
}

function toRddAction(recorded: RecordedPysparkRun['actions'][number]): RddAction {
  const { printedBefore: _text, rddCount: _count, cached: _cached, ...withData } = recorded
  const { partitions: _partitions, taskResults: _taskResults, result: _result, ...action } = withData
  return action
}

/**
 * Returns the state of a recorded Python program after `results`. Instead of calling a function, each method looks up
 * what the function returned, after it has checked that the simulated task has the same input as the recorded task.
 */
export function replayPysparkProgram(recording: PysparkRecording, results: SparkRecords): SparkProgramState {
  const run = recordedRunOf(recording)
  const rdds = lineageAt(run, results.length)
  const recorded = run.actions[results.length]
  const action = recorded === undefined ? null : toRddAction(recorded)
  const actionsSoFar = run.actions.slice(0, results.length + 1)

  function lookUp<T>(output: T | undefined, input?: unknown, recordedInput?: unknown): T {
    if (output !== undefined && isEqualData(input, recordedInput)) return output
    throw new UserCodeError('The recording lacks a result that this run needs. Run the program again.', action ?? {})
  }
  const recordsOf = (rdd: number, partition: number) => {
    const key = `${rdd}_${partition}`
    return lookUp(actionsSoFar.findLast(({ partitions }) => key in partitions)?.partitions[key])
  }

  return {
    rdds,
    action,
    replayWork: 0,
    warnings: run.warnings,
    resultCharacters: 0,
    computePartition(rdd, partition, inputs) {
      const recordedInputs = activeDependenciesOf(rdds[rdd] as Rdd).map((dependency) =>
        parentPartitionsOf(dependency, partition, rdds).flatMap((index) =>
          dependency.kind === 'narrow'
            ? recordsOf(dependency.parent, index)
            : lookUp(run.shuffles[dependency.shuffle]?.[index]?.[partition]),
        ),
      )
      return lookUp(recordsOf(rdd, partition), inputs, recordedInputs)
    },
    // The reading task checks the buckets. A partition with random records differs in each action, so it is not checked.
    writeShuffle: (shuffle, _records, partition) => lookUp(run.shuffles[shuffle]?.[partition]),
    nextJobPartitions: (taskResults) => choosePartitionsForNextJob(action as RddAction, 0, taskResults),
    computeTaskResult(records, partition) {
      const { jobs, rdd, taskResults } = lookUp(recorded)
      return lookUp(taskResults[jobs.flat().indexOf(partition)], records, recordsOf(rdd, partition))
    },
    mergeTaskResults: (taskResults) => lookUp(recorded?.result, taskResults, recorded?.taskResults),
  }
}
