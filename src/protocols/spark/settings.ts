import { KernelContext } from '../../engine/kernel/context.ts'
import { RandomStream } from '../../engine/kernel/random.ts'
import { type Microseconds, millisecondsToMicroseconds, secondsToMicroseconds } from '../../engine/kernel/time.ts'
import { createLatencySampler } from '../../engine/network/latency.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import { createArray } from '../../engine/text/collections.ts'
import type { SandboxWorkBudget } from '../../sandbox/failures.ts'
import { textInputFiles } from '../textInput.ts'
import type { SparkScenario } from './config.ts'
import { type SparkConfig, sparkExecutorNames } from './config.ts'
import type { SparkHandlerContext } from './messages.ts'
import type { SparkProgram } from './program/types.ts'
import { createSparkWorkBudget } from './program/workBudget.ts'
import type { SparkTask } from './state.ts'

export interface SparkSettings {
  /** How long a node waits for a reply before it sends its request again. */
  readonly timeout_us: Microseconds
  /** A node gives up after this many requests without a reply. */
  readonly maxRequests: number
  /** The computation that all nodes together may still do, which keeps a run short. Read it with `workBudgetForSparkHandler`. */
  readonly runBudget: SandboxWorkBudget
}

const DELAY_SAMPLES = 100

/**
 * Derives the timeout and the number of retries from the scenario's network, so that a slow or lossy network does not
 * look like a crash.
 */
export function sparkSettingsOf({ network }: SparkScenario): SparkSettings {
  const [sample, random] = [createLatencySampler(network.latency_ms), new RandomStream(1, 'workload')]
  const longestDelay_us = Math.max(...createArray(DELAY_SAMPLES, () => sample(random)))
  return {
    timeout_us: Math.max(secondsToMicroseconds(1), 3 * longestDelay_us),
    maxRequests: network.loss > 0 ? 8 : 2,
    runBudget: createSparkWorkBudget(),
  }
}

/**
 * Returns the budget that a handler's work is subtracted from. Only the simulation uses the shared budget. The
 * narration and the model checker get a fresh one, because they run handlers again and again.
 */
export const workBudgetForSparkHandler = ({ runBudget }: SparkSettings, ctx: SparkHandlerContext): SandboxWorkBudget =>
  ctx instanceof KernelContext ? runBudget : createSparkWorkBudget()

/** Caches the program of each config, because encoding a large input as UTF-8 is slow. */
const programsByConfig = new WeakMap<
  SparkConfig,
  { readonly texts: Scenario['files']; readonly program: SparkProgram }
>()

/** Returns a scenario's program with its input files. `texts` holds the contents of the built-in texts, by path. */
export function sparkProgramOf(config: SparkConfig, texts?: Scenario['files']): SparkProgram {
  const known = programsByConfig.get(config)
  if (known !== undefined && known.texts === texts) return known.program
  const files = config.input === undefined ? [] : textInputFiles(config.input, texts)
  const program = Object.freeze({
    source: config.program,
    files,
    defaultParallelism: sparkExecutorNames(config).length,
    ...(config.recording && { recording: config.recording }),
  })
  programsByConfig.set(config, { texts, program })
  return program
}

/** Returns a task's simulated duration: 400 ms to start, plus 100 ms for each partition that it computes. */
export const sparkTaskDuration = ({ computes }: SparkTask): Microseconds =>
  millisecondsToMicroseconds(400 + 100 * computes.length)
