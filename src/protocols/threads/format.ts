import type { ScenarioFormat } from '../../engine/scenario/parse.ts'
import { scenarioSchema } from '../../engine/scenario/schema.ts'
import { isObject } from '../../engine/scenario/schemaHelpers.ts'
import { type ValidationError, validationError } from '../../engine/scenario/validationError.ts'
import { actionsAcceptedBySchema, validateKnownName } from '../formatChecks.ts'
import { ConfiguredThreadProgram, programSetupOf, THREAD_PROGRAMS } from './code.ts'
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
      ...ConfiguredThreadProgram.of(programSetupOf({ config: { program, variant, rounds: MAX_THREAD_ROUNDS } })).lines,
    ].flatMap(([id, { canDisable }]) => (canDisable ? id : [])),
  ),
)

/** The format of threads scenarios: the schema and the checks that involve several fields. */
export const threadsScenarioFormat: ScenarioFormat = {
  schema: scenarioSchema('threads', threadsConfigSchema, threadsActionSchema),
  mutations: [...new Set(OPTIONAL_LINES)].map((line) => ({ line, canDisable: true })),
  properties: threadsProperties.properties.map(({ name }) => name),
  check({ config, actions, network }, isValidAt) {
    if (!isObject(config) || !isValidAt(['config'])) return []
    const configErrors = validateConfig(config as unknown as ThreadsConfig)
    if (configErrors.length > 0) return configErrors
    const { threads } = ConfiguredThreadProgram.of(programSetupOf({ config }))
    return [
      ...['loss', 'duplication'].flatMap((field) =>
        isObject(network) && isValidAt(['network', field]) && network[field]
          ? validationError(`network.${field}`, '0, because all threads run on one machine', network[field])
          : [],
      ),
      ...actionsAcceptedBySchema({ actions }, isValidAt).flatMap(({ action: { node }, path }) =>
        node === undefined ? [] : validateKnownName([...path, 'node'], node, threads),
      ),
    ]
  },
}

/** Formats the number of threads that a program accepts, for a validation error: `2 to 4 threads`. */
export function formatAllowedThreadCount({ noun, min, max }: ThreadProgram['threads']): string {
  return `${min === max ? min : `${min} to ${max}`} ${noun}`
}

function validateConfig(config: ThreadsConfig): ValidationError[] {
  const { variant, threads } = programSetupOf({ config })
  const { variants, threads: range } = THREAD_PROGRAMS[config.program]
  const errors = validateKnownName('config.variant', variant, Object.keys(variants))
  if (threads < range.min || threads > range.max)
    errors.push(validationError('config.threads', formatAllowedThreadCount(range), threads))
  return errors
}
