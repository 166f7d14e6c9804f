import { codeVariantOf } from '../../../engine/scenario/bends.ts'
import type { UserCodeRunner } from '../../../engine/scenario/parse.ts'
import type { Scenario } from '../../../engine/scenario/scenario.ts'
import type { MapReduceConfig } from '../config.ts'
import { PREVIEW_LINES } from '../constants.ts'
import { inputFiles } from '../input.ts'
import { directCount } from '../properties.ts'
import { recordsIn } from '../records.ts'
import { settingsOf } from '../settings.ts'
import { splitRanges } from '../splits.ts'
import type { InputFile, Partition } from '../state.ts'
import { emittedOf, runMap, runReduce } from '../wordCount.ts'
import { QUICK_FUEL } from './limits.ts'
import { checkMapOutput, checkReduceOutput } from './outputLimit.ts'
import { cachedOutcomes, cacheJob, isJobCached, type Outcomes } from './resultCache.ts'
import { FunctionError, finishesWithin, orFailure } from './sandbox.ts'

/** A job with more input always runs in a worker, without a trial on the main thread. */
const MAX_QUICK_INPUT_BYTES = 50_000

const configOf = (scenario: Scenario) => scenario.config as MapReduceConfig
const filesOf = (scenario: Scenario) => inputFiles(configOf(scenario), scenario.files)
const keyOf = ({ config, without, instead }: Scenario) => JSON.stringify([config, without, instead])

/** Calls the job's functions with the inputs that a run, its narration and its invariants will pass to them. */
function callFunctions(scenario: Scenario, input: readonly InputFile[]): void {
  const settings = settingsOf(configOf(scenario), codeVariantOf(scenario))
  const { shape, splitBytes } = settings
  const outputs = input.flatMap(({ name, data }) =>
    splitRanges(data.length, splitBytes).map((range) => {
      const split = { ...range, fileBytes: data.length }
      const records = recordsIn(split, data.slice(range.offset), shape.map)
      const output = orFailure(() => checkMapOutput(runMap(records, shape, name), split, settings).output)
      for (const count of Object.values(PREVIEW_LINES)) {
        if (count < records.length) orFailure(() => emittedOf(records.slice(0, count), shape, name))
      }
      return output
    }),
  )
  if (outputs.every((output): output is Partition[] => !(output instanceof FunctionError))) {
    for (let reducer = 0; reducer < shape.reducers; reducer++) {
      const pieces = outputs.flatMap((output) => output[reducer] ?? [])
      orFailure(() => checkReduceOutput(runReduce(pieces, pieces.length, shape.own), settings))
    }
  }
  directCount({ input, map: shape.map, own: shape.own })
}

/** Precomputes and caches the results of a scenario's map, combine and reduce functions. */
export const jobFunctions: UserCodeRunner = {
  isReady(scenario) {
    if (configOf(scenario).job === 'wordcount') return true
    const key = keyOf(scenario)
    if (isJobCached(key)) return true
    const input = filesOf(scenario)
    const isSmall = input.reduce((sum, { data }) => sum + data.length, 0) <= MAX_QUICK_INPUT_BYTES
    const isQuick = isSmall && finishesWithin(QUICK_FUEL, () => callFunctions(scenario, input))
    if (isQuick) cacheJob(key)
    return isQuick
  },
  precompute(scenario) {
    callFunctions(scenario, filesOf(scenario))
    return cachedOutcomes()
  },
  adopt: (scenario, results) => cacheJob(keyOf(scenario), results as Outcomes | undefined),
}
