import { DEFAULT_NETWORK } from '../../engine/network/network.ts'
import { createExpectedGotError, type ValidationError } from '../../engine/scenario/createExpectedGotError.ts'
import type { ScenarioParsingRules } from '../../engine/scenario/parse.ts'
import { scenarioSchema } from '../../engine/scenario/schema.ts'
import { isObject } from '../../engine/scenario/schemaHelpers.ts'
import { distinctItems, namesOfItems } from '../../engine/text/collections.ts'
import { actionsAcceptedBySchema, validateNameIsKnown } from '../formatChecks.ts'
import { ConfiguredThreadProgram, THREAD_PROGRAMS, threadProgramSetupOf } from './code.ts'
import type { ThreadsScenario } from './config.ts'
import {
  MAX_THREAD_ROUNDS,
  THREAD_PROGRAM_NAMES,
  type ThreadsConfig,
  threadsActionSchema,
  threadsConfigSchema,
} from './config.ts'
import type { ThreadProgram } from './program.ts'
import { threadsProperties } from './properties.ts'

const OPTIONAL_LINES = THREAD_PROGRAM_NAMES.flatMap((program) =>
  Object.keys(THREAD_PROGRAMS[program].variants).flatMap((variant) =>
    [
      ...ConfiguredThreadProgram.of(threadProgramSetupOf({ config: { program, variant, rounds: MAX_THREAD_ROUNDS } }))
        .lines,
    ].flatMap(([id, { canDisable }]) => (canDisable ? id : [])),
  ),
)

/** The format of threads scenarios: the schema and the checks that involve several fields. */
export const threadsScenarioFormat: ScenarioParsingRules<ThreadsScenario> = {
  schema: scenarioSchema('threads', threadsConfigSchema, threadsActionSchema),
  mutations: distinctItems(OPTIONAL_LINES).map((line) => ({ line, canDisable: true })),
  properties: namesOfItems(threadsProperties.properties),
  warnings: ({ network }) =>
    network.latency_ms === DEFAULT_NETWORK.latency_ms
      ? []
      : [
          {
            code: 'ignoredField',
            path: 'network.latency_ms',
            text: 'The field network.latency_ms has no effect, because all threads run on one machine.',
          },
        ],
  check({ config: given, actions, network }, isValidAt) {
    if (!isValidAt(['config']) || !isObject(given)) return []
    const config = given as ThreadsConfig
    const configErrors = validateConfig(config)
    if (configErrors.length > 0) return configErrors
    const { threads } = ConfiguredThreadProgram.of(threadProgramSetupOf({ config }))
    return [
      ...['loss', 'duplication'].flatMap((field) =>
        isObject(network) && isValidAt(['network', field]) && network[field]
          ? createExpectedGotError(`network.${field}`, '0, because all threads run on one machine', network[field])
          : [],
      ),
      ...actionsAcceptedBySchema({ actions }, isValidAt).flatMap(({ action: { node }, path }) =>
        node === undefined ? [] : validateNameIsKnown([...path, 'node'], node, threads),
      ),
    ]
  },
}

/** Formats the number of threads that a program accepts, for a validation error: `2 to 4 threads`. */
export function formatAllowedThreadCount({ noun, min, max }: ThreadProgram['threads']): string {
  return `${min === max ? min : `${min} to ${max}`} ${noun}`
}

function validateConfig(config: ThreadsConfig): ValidationError[] {
  const { variant, threads } = threadProgramSetupOf({ config })
  const { variants, threads: range } = THREAD_PROGRAMS[config.program]
  const errors = validateNameIsKnown('config.variant', variant, Object.keys(variants))
  if (threads < range.min || threads > range.max)
    errors.push(createExpectedGotError('config.threads', formatAllowedThreadCount(range), threads))
  return errors
}
