import type { Protocol } from '../../engine/run/protocol.ts'
import { ScenarioRun } from '../../engine/run/run.ts'
import type { UserCodeRunner } from '../../engine/scenario/parse.ts'
import { catchUserCodeError } from '../../engine/scenario/userCodeError.ts'
import { formatCount } from '../../engine/text/plural.ts'
import { sumOverItems } from '../collections.ts'
import type { SparkScenario } from './config.ts'
import type { SparkCommand, SparkMessage, SparkTimer } from './messages.ts'
import { memoTableOfSparkProgram, type SparkMemoEntry, storeSparkMemoEntry } from './program/resultCache.ts'
import type { SparkWarning } from './program/types.ts'
import { runWithinMainThreadWorkBudget, subtractFromMainThreadWorkBudget } from './program/workBudget.ts'
import { sparkProperties } from './properties.ts'
import { sparkProgramOf } from './settings.ts'
import { formatSparkWarning, type SparkDriverState, type SparkNodeState, sparkDriverOf } from './state.ts'

/** Simulating one step takes about as long as this many units of work in the sandbox. */
const WORK_PER_STEP = 10_000
/** A program with more input than this always runs in a Web Worker, because even a word count would block the page. */
const MAX_QUICK_INPUT_BYTES = 20_000

const programOf = ({ config, files }: SparkScenario) => sparkProgramOf(config, files)
const runKeyOf = ({ config, seed, network, actions, until_ms, choices }: SparkScenario) =>
  JSON.stringify([config.executors, seed, network, actions, until_ms, choices])

function formatProgress({ activeJob, tasks }: SparkDriverState): string {
  const finished = Object.values(tasks).filter(({ status }) => status === 'done').length
  const job = activeJob === null ? '' : `Job ${activeJob.id} is running. `
  return `${job}${formatCount(finished, 'task')} finished so far.`
}

/**
 * Returns the runner that computes a program's results in advance. It simulates the whole scenario, because the
 * scenario's faults decide which tasks run.
 */
export function createSparkResultPrecomputer(
  getProtocol: () => Protocol<SparkNodeState, SparkMessage, SparkTimer, SparkCommand>,
): UserCodeRunner<SparkScenario> {
  function fillCache(scenario: SparkScenario, onStep?: (driver: SparkDriverState) => void): void {
    // An error in the program is cached too, so the recorded run later stops at the same step.
    catchUserCodeError(() => {
      const run = new ScenarioRun(getProtocol(), scenario)
      while (run.step()) {
        subtractFromMainThreadWorkBudget(WORK_PER_STEP)
        sparkProperties.checkProperty(run.kernel, 'ResultsAreCorrect')
        onStep?.(sparkDriverOf(run.kernel))
      }
    })
  }
  const markComplete = (scenario: SparkScenario) =>
    memoTableOfSparkProgram(programOf(scenario)).completeRuns.add(runKeyOf(scenario))
  return {
    codeName: 'the Spark program',
    isReady(scenario) {
      if (memoTableOfSparkProgram(programOf(scenario)).completeRuns.has(runKeyOf(scenario))) return true
      const inputBytes = sumOverItems(programOf(scenario).files, ({ data }) => data.length)
      const isQuick = inputBytes <= MAX_QUICK_INPUT_BYTES && runWithinMainThreadWorkBudget(() => fillCache(scenario))
      if (isQuick) markComplete(scenario)
      return isQuick
    },
    precompute(scenario, report) {
      // The Web Worker posts each cache entry separately, because receiving all of them at once would block the page.
      const entries: SparkMemoEntry[] = []
      const cache = memoTableOfSparkProgram(programOf(scenario))
      cache.onEntry = (entry) => entries.push(entry)
      fillCache(scenario, (driver) => {
        for (const entry of entries.splice(0)) report({ text: formatProgress(driver), results: [entry] })
      })
      cache.onEntry = undefined
      return entries
    },
    formatWarning: (warning, { config }) => formatSparkWarning(warning as SparkWarning, config.program),
    adopt(scenario, results, isPartial) {
      for (const entry of (results ?? []) as SparkMemoEntry[]) storeSparkMemoEntry(programOf(scenario), entry)
      if (!isPartial) markComplete(scenario)
    },
  }
}
