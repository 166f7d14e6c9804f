import { codeVariantOf } from '../../../engine/scenario/codeMutations.ts'
import type { UserCodeRunner } from '../../../engine/scenario/parse.ts'
import type { Scenario } from '../../../engine/scenario/scenario.ts'
import { MAX_WORK_UNITS_ON_MAIN_THREAD } from '../../../sandbox/limits.ts'
import { jobsOf, userJobsOf } from '../chain/jobs.ts'
import { findExceededChainLimit } from '../chain/limits.ts'
import type { MapReduceConfig } from '../config.ts'
import { PREVIEW_LINE_LIMITS } from '../constants.ts'
import { jobInputFiles } from '../data/inputFiles.ts'
import { inputSplitRanges } from '../data/inputSplits.ts'
import { formatOutputFile } from '../data/outputFile.ts'
import { readRecordsOfSplit } from '../data/recordReader.ts'
import { executeMapTask, executeReduceTask, mapEachRecord } from '../data/taskExecution.ts'
import { sequentialJobResult } from '../properties.ts'
import { type MapReduceSettings, settingsOfEachJob } from '../settings.ts'
import { type JobInputFile, type MapOutputPartition, nameOfOutputFile } from '../state.ts'
import { checkMapOutputSize, checkReduceOutputSize } from './outputLimit.ts'
import { cachedFunctionOutcomes, isJobCached, markJobCached, type UserFunctionOutcomes } from './resultCache.ts'
import { catchUserFunctionError, finishesWithinWorkLimit, UserFunctionError } from './sandbox.ts'

/** Small jobs are first tried on the main thread. A job with more input than this always runs in a Web Worker. */
const MAX_QUICK_INPUT_BYTES = 50_000

const configOf = (scenario: Scenario) => scenario.config as MapReduceConfig
const filesOf = (scenario: Scenario) => jobInputFiles(configOf(scenario), scenario.files)
const keyOf = ({ config, without, instead }: Scenario) => JSON.stringify([config, without, instead])

/**
 * Calls the job's functions in advance to fill the result cache. It passes the same inputs that the simulation, the
 * narration and the invariant checks will pass later.
 */
function callFunctions(scenario: Scenario, input: readonly JobInputFile[]): void {
  const config = configOf(scenario)
  const jobs = settingsOfEachJob(config, codeVariantOf(scenario))
  let files: readonly JobInputFile[] | undefined = input
  for (const settings of jobs) files = files && callFunctionsOfJob(settings, files)
  const { shape, chain } = jobs[0] as MapReduceSettings
  const planned = chain && { jobs: jobsOf(config), partitioner: config.partitioner, job: 1 }
  sequentialJobResult({ input, map: shape.map, own: shape.own, chain: planned })
}

/** Returns the job's output files, or undefined if the job fails. */
function callFunctionsOfJob(settings: MapReduceSettings, input: readonly JobInputFile[]): JobInputFile[] | undefined {
  const { shape, splitBytes, chain } = settings
  const sizes = input.map(({ data }) => data.length)
  if (chain && findExceededChainLimit(sizes, { ...settings, ...chain, reducers: shape.reducers })) return undefined
  const outputs = input.flatMap(({ name, data }) =>
    inputSplitRanges(data.length, splitBytes).map((range) => {
      const split = { ...range, fileBytes: data.length }
      const records = readRecordsOfSplit(split, data.slice(range.offset), shape.map)
      const output = catchUserFunctionError(
        () => checkMapOutputSize(executeMapTask(records, shape, name), split, settings).output,
      )
      for (const count of Object.values(PREVIEW_LINE_LIMITS)) {
        if (count < records.length) catchUserFunctionError(() => mapEachRecord(records.slice(0, count), shape, name))
      }
      return output
    }),
  )
  if (!outputs.every((output): output is MapOutputPartition[] => !(output instanceof UserFunctionError)))
    return undefined
  const files = Array.from({ length: shape.reducers }, (_, reducer) => {
    const pieces = outputs.flatMap((output) => output[reducer] ?? [])
    const done = catchUserFunctionError(() =>
      checkReduceOutputSize(executeReduceTask(pieces, pieces.length, shape.own), settings),
    )
    return done instanceof UserFunctionError
      ? []
      : [{ name: nameOfOutputFile(reducer, chain), data: formatOutputFile(done.output) }]
  }).flat()
  return files.length === shape.reducers ? files : undefined
}

/** Precomputes and caches the results of a scenario's map, combine and reduce functions. */
export const mapReduceUserCodeRunner: UserCodeRunner = {
  isReady(scenario) {
    if (userJobsOf(configOf(scenario)).length === 0) return true
    const key = keyOf(scenario)
    if (isJobCached(key)) return true
    const input = filesOf(scenario)
    const isSmall = input.reduce((sum, { data }) => sum + data.length, 0) <= MAX_QUICK_INPUT_BYTES
    const isQuick =
      isSmall && finishesWithinWorkLimit(MAX_WORK_UNITS_ON_MAIN_THREAD, () => callFunctions(scenario, input))
    if (isQuick) markJobCached(key)
    return isQuick
  },
  precompute(scenario) {
    callFunctions(scenario, filesOf(scenario))
    return cachedFunctionOutcomes()
  },
  adopt: (scenario, results) => markJobCached(keyOf(scenario), results as UserFunctionOutcomes | undefined),
}
