import { type ValidationError, validationError } from '../../engine/scenario/fault.ts'
import type { ScenarioFormat } from '../../engine/scenario/parse.ts'
import type { ScenarioAction } from '../../engine/scenario/scenario.ts'
import { scenarioSchema } from '../../engine/scenario/schema.ts'
import { isObject } from '../../engine/scenario/shapes.ts'
import { Code, PROGRAMS, setupOf } from './code.ts'
import { MOST_ROUNDS, PROGRAM_NAMES, type ThreadsConfig, threadsActionSchema, threadsConfigSchema } from './config.ts'
import type { Program } from './program.ts'
import { threadsProperties } from './properties.ts'

const OPTIONAL_LINES = PROGRAM_NAMES.flatMap((program) =>
  Object.keys(PROGRAMS[program].variants).flatMap((variant) =>
    [...Code.of(setupOf({ config: { program, variant, rounds: MOST_ROUNDS } })).lines].flatMap(
      ([id, { canDisable: canGo }]) => (canGo ? id : []),
    ),
  ),
)

/** The format of threads scenarios: the schema and the checks that involve several fields. */
export const threadsFormat: ScenarioFormat = {
  schema: scenarioSchema('threads', threadsConfigSchema, threadsActionSchema),
  mutations: [...new Set(OPTIONAL_LINES)].map((line) => ({ line, canDisable: true })),
  properties: threadsProperties.properties.map(({ name }) => name),
  check({ config, actions, network }, sound) {
    if (!isObject(config) || !sound(['config'])) return []
    const ofConfig = configFaults(config as unknown as ThreadsConfig)
    if (ofConfig.length > 0) return ofConfig
    const { threads } = Code.of(setupOf({ config }))
    return [
      ...['loss', 'duplication'].flatMap((field) =>
        isObject(network) && sound(['network', field]) && network[field]
          ? validationError(`network.${field}`, '0, because all threads run on one machine', network[field])
          : [],
      ),
      ...(Array.isArray(actions) ? (actions as ScenarioAction[]) : []).flatMap((one, i) =>
        sound(['actions', i]) && one.node !== undefined && !threads.includes(one.node as string)
          ? validationError(`actions[${i}].node`, `one of ${threads.join(', ')}`, one.node, threads)
          : [],
      ),
    ]
  },
}

/** Formats the number of threads that a program accepts, for a validation error: `2 to 4 threads`. */
export function formatThreadRange({ noun, min, max }: Program['threads']): string {
  return `${min === max ? min : `${min} to ${max}`} ${noun}`
}

function configFaults(config: ThreadsConfig): ValidationError[] {
  const { variant, threads } = setupOf({ config })
  const { variants, threads: range } = PROGRAMS[config.program]
  return [
    ...(Object.hasOwn(variants, variant)
      ? []
      : [
          validationError(
            'config.variant',
            `one of ${Object.keys(variants).join(', ')}`,
            variant,
            Object.keys(variants),
          ),
        ]),
    ...(threads >= range.min && threads <= range.max
      ? []
      : [validationError('config.threads', formatThreadRange(range), threads)]),
  ]
}
