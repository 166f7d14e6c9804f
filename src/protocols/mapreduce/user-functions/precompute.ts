import { pseudocodeMutationsOf } from '../../../engine/scenario/codeMutations.ts'
import type { UserCodeRunner } from '../../../engine/scenario/parse.ts'
import type { Scenario } from '../../../engine/scenario/scenario.ts'
import { MAX_WORK_UNITS_ON_MAIN_THREAD } from '../../../sandbox/limits.ts'
import { sumOverItems } from '../../collections.ts'
import { plannedJobsOf, userDefinedJobsOf } from '../chain/jobs.ts'
import type { MapReduceConfig } from '../config.ts'
import { MAP_PREVIEW_LINE_LIMITS } from '../constants.ts'
import { jobInputFiles } from '../data/inputFiles.ts'
import { mapEachRecord } from '../data/taskExecution.ts'
import { sequentialJobResult } from '../properties.ts'
import { type MapReduceSettings, settingsOfEachJob } from '../settings.ts'
import type { JobInputFile } from '../state.ts'
import {
  areJobFunctionResultsCached,
  cachedFunctionOutcomes,
  markJobFunctionResultsCached,
  type UserFunctionOutcomes,
} from './resultCache.ts'
import { runTasksWithoutSimulation } from './runTasks.ts'
import { catchUserFunctionError, tryRunWithinSandboxWorkLimit } from './sandbox.ts'
import { computeEffectOfParsingTextValues } from './textValues.ts'

/** Small jobs are first tried on the main thread. A job with more input than this always runs in a Web Worker. */
const MAX_QUICK_INPUT_BYTES = 50_000

const configOf = (scenario: Scenario) => scenario.config as MapReduceConfig
const filesOf = (scenario: Scenario) => jobInputFiles(configOf(scenario), scenario.files)
const keyOf = ({ config, without, instead }: Scenario) => JSON.stringify([config, without, instead])

interface PrecomputedJob {
  readonly outcomes: UserFunctionOutcomes
  readonly textValueDifference: string | undefined
}

/**
 * The recent results of `computeEffectOfParsingTextValues`, by job, so that the page does not repeat the Web Worker's work.
 */
const differences = new Map<string, string | undefined>()
const MAX_STORED_DIFFERENCES = 10

function storeDifference(key: string, difference: string | undefined): void {
  if (differences.size >= MAX_STORED_DIFFERENCES) differences.clear()
  differences.set(key, difference)
}

/** Says how the setting `parseTextValues` would change the job's output, if at all. The result is cached. */
export function cachedEffectOfParsingTextValues(scenario: Scenario): string | undefined {
  if (userDefinedJobsOf(configOf(scenario)).length === 0) return undefined
  const key = keyOf(scenario)
  if (!differences.has(key)) storeDifference(key, computeEffectOfParsingTextValues(scenario))
  return differences.get(key)
}

/**
 * Calls the job's functions in advance to fill the result cache. It passes the same inputs that the simulation, the
 * narration and the invariant checks will pass later.
 */
function callFunctions(scenario: Scenario, input: readonly JobInputFile[]): void {
  const config = configOf(scenario)
  const jobs = settingsOfEachJob(config, pseudocodeMutationsOf(scenario))
  for (const { split, settings } of runTasksWithoutSimulation(jobs, input)) {
    if (split === undefined) continue
    const { records, file } = split
    for (const count of Object.values(MAP_PREVIEW_LINE_LIMITS)) {
      if (count < records.length)
        catchUserFunctionError(() => mapEachRecord(records.slice(0, count), settings.shape, file.name))
    }
  }
  const { shape, chain } = jobs[0] as MapReduceSettings
  const planned = chain && { jobs: plannedJobsOf(config), partitioner: config.partitioner, job: 1 }
  sequentialJobResult({ input, map: shape.map, own: shape.own, chain: planned })
  cachedEffectOfParsingTextValues(scenario)
}

/** Precomputes and caches the results of a scenario's functions. */
export const mapReduceUserCodeRunner: UserCodeRunner = {
  codeName: 'the job’s functions',
  isReady(scenario) {
    if (userDefinedJobsOf(configOf(scenario)).length === 0) return true
    const key = keyOf(scenario)
    if (areJobFunctionResultsCached(key)) return true
    const input = filesOf(scenario)
    const isSmall = sumOverItems(input, ({ data }) => data.length) <= MAX_QUICK_INPUT_BYTES
    const isQuick =
      isSmall && tryRunWithinSandboxWorkLimit(MAX_WORK_UNITS_ON_MAIN_THREAD, () => callFunctions(scenario, input))
    if (isQuick) markJobFunctionResultsCached(key)
    return isQuick
  },
  precompute(scenario): PrecomputedJob {
    callFunctions(scenario, filesOf(scenario))
    return { outcomes: cachedFunctionOutcomes(), textValueDifference: cachedEffectOfParsingTextValues(scenario) }
  },
  adopt(scenario, results) {
    const job = results as PrecomputedJob | undefined
    const key = keyOf(scenario)
    markJobFunctionResultsCached(key, job?.outcomes)
    if (job !== undefined) storeDifference(key, job.textValueDifference)
  },
  warningsAfterRun(scenario) {
    const difference = computeEffectOfParsingTextValues(scenario)
    const advice = 'Add "parseTextValues": true to the job to convert the values, or false to keep them as text.'
    return difference === undefined ? [] : [`${difference} ${advice}`]
  },
}
