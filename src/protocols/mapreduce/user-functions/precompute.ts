import { pseudocodeMutationsOf } from '../../../engine/scenario/codeMutations.ts'
import type { UserCodeRunner } from '../../../engine/scenario/parse.ts'
import { MAX_WORK_UNITS_ON_MAIN_THREAD } from '../../../sandbox/limits.ts'
import { sumOverItems } from '../../collections.ts'
import { plannedJobsOf, userDefinedJobsOf } from '../chain/jobs.ts'
import type { MapReduceScenario } from '../config.ts'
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

/** Small jobs are first tried on the main thread. A job with more input than this always runs in a Web Worker. */
const MAX_QUICK_INPUT_BYTES = 50_000

const filesOf = (scenario: MapReduceScenario) => jobInputFiles(scenario.config, scenario.files)
const keyOf = ({ config, without, instead }: MapReduceScenario) => JSON.stringify([config, without, instead])

/**
 * Calls the job's functions in advance to fill the result cache. It passes the same inputs that the simulation, the
 * narration and the invariant checks will pass later.
 */
function callFunctions(scenario: MapReduceScenario, input: readonly JobInputFile[]): void {
  const config = scenario.config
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
}

/** Precomputes and caches the results of a scenario's functions. */
export const mapReduceUserCodeRunner: UserCodeRunner<MapReduceScenario> = {
  codeName: 'the job’s functions',
  isReady(scenario) {
    if (userDefinedJobsOf(scenario.config).length === 0) return true
    const key = keyOf(scenario)
    if (areJobFunctionResultsCached(key)) return true
    const input = filesOf(scenario)
    const isSmall = sumOverItems(input, ({ data }) => data.length) <= MAX_QUICK_INPUT_BYTES
    const isQuick =
      isSmall && tryRunWithinSandboxWorkLimit(MAX_WORK_UNITS_ON_MAIN_THREAD, () => callFunctions(scenario, input))
    if (isQuick) markJobFunctionResultsCached(key)
    return isQuick
  },
  precompute(scenario): UserFunctionOutcomes {
    callFunctions(scenario, filesOf(scenario))
    return cachedFunctionOutcomes()
  },
  adopt(scenario, results) {
    markJobFunctionResultsCached(keyOf(scenario), results as UserFunctionOutcomes | undefined)
  },
}
