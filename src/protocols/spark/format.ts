import * as v from 'valibot'
import type { ScenarioFormat } from '../../engine/scenario/parse.ts'
import {
  commonActionSchemas,
  defineActionSchema,
  integerSchema,
  scenarioSchema,
  textSchema,
} from '../../engine/scenario/schema.ts'
import {
  isObject,
  optionalField,
  shapeBasedUnionSchema,
  strictObjectSchema,
  withDescription,
} from '../../engine/scenario/schemaHelpers.ts'
import { UserCodeError } from '../../engine/scenario/userCodeError.ts'
import { type ValidationError, validationError } from '../../engine/scenario/validationError.ts'
import { actionsAcceptedBySchema, validateUnique } from '../formatChecks.ts'
import { createTextInputSchemas } from '../textInput.ts'
import { validatePartitionGroups } from '../validatePartitionGroups.ts'
import { type SparkConfig, sparkExecutorNames } from './config.ts'
import { SPARK_PROGRAM_LIMITS } from './program/limits.ts'
import { describePausedSparkProgram } from './program/resultCache.ts'
import { finishesQuickly } from './program/workBudget.ts'
import { sparkProperties } from './properties.ts'
import { sparkProgramOf } from './settings.ts'
import { SPARK_DRIVER } from './state.ts'

export const MAX_SPARK_EXECUTORS = 8
export const SPARK_INPUT_LIMITS = {
  bytes: 2_000_000,
  files: SPARK_PROGRAM_LIMITS.partitionsPerRdd,
  nameCharacters: 255,
} as const

const nameSchema = v.pipe(
  v.string('a name'),
  v.regex(
    /^[A-Za-z][\w.-]{0,23}$/,
    'a name that starts with a letter and has at most 24 letters, digits, periods, underscores or hyphens',
  ),
)

const fileNameSchema = v.pipe(
  textSchema(SPARK_INPUT_LIMITS.nameCharacters),
  v.regex(/^[^\r\n]*[^\r\n/]$/, 'a file name, such as users.txt or logs/day 1.txt'),
)

const executorsSchema = shapeBasedUnionSchema(
  [
    withDescription('The number of executors. They are named E1, E2, …', integerSchema(1, MAX_SPARK_EXECUTORS)),
    withDescription(
      'The names of the executors.',
      v.pipe(
        v.array(
          v.pipe(
            nameSchema,
            v.check((name) => name !== SPARK_DRIVER && !(name in {}), 'a different name (this name is reserved)'),
          ),
        ),
        v.minLength(1, 'at least one executor'),
        v.maxLength(MAX_SPARK_EXECUTORS, `at most ${MAX_SPARK_EXECUTORS} executors`),
      ),
    ),
  ],
  'a number of executors or a list of names',
  (value) => (typeof value === 'number' ? 0 : Array.isArray(value) ? 1 : undefined),
)

const inputSchema = shapeBasedUnionSchema(
  createTextInputSchemas(
    withDescription('The name by which sc.textFile reads the file. It may include folders.', fileNameSchema),
    SPARK_INPUT_LIMITS,
  ),
  '{"text"}, {"file"} or {"files"}',
  (value) => {
    const index = ['text', 'file', 'files'].findIndex((field) => isObject(value) && Object.hasOwn(value, field))
    return index < 0 ? undefined : index
  },
)

const configSchema = strictObjectSchema({
  executors: optionalField('The executors. Each runs one task at a time.', executorsSchema, 3),
  input: optionalField('The text that sc.textFile reads.', inputSchema),
  program: withDescription(
    'The driver’s program: JavaScript with the Spark context sc in scope.',
    textSchema(SPARK_PROGRAM_LIMITS.sourceCharacters),
  ),
})

const actionSchema = v.variant('do', [
  defineActionSchema('submit', 'The driver runs the program as a new application, with an empty cache.', {}),
  ...commonActionSchemas(nameSchema),
])

export const sparkScenarioFormat: ScenarioFormat = {
  schema: scenarioSchema('spark', configSchema, actionSchema),
  properties: sparkProperties.properties.map(({ name }) => name),
  files({ config }) {
    const { input } = config as unknown as SparkConfig
    return input !== undefined && 'file' in input ? [input.file] : []
  },
  check(document, isValidAt) {
    const parsed = v.safeParse(configSchema, document.config)
    if (!parsed.success) return []
    const nodes = [SPARK_DRIVER, ...sparkExecutorNames(parsed.output)]
    const { input } = parsed.output
    const fileNames = input !== undefined && 'files' in input ? input.files.map(({ name }) => name) : []
    const expected = (node: unknown) => (nodes.includes(node as string) ? undefined : `one of ${nodes.join(', ')}`)
    const actions = actionsAcceptedBySchema(document, isValidAt, ['actions', 'may', 'solution'])
    return [
      ...validateUnique(nodes.slice(1), (i) => ['config', 'executors', i], 'a name that is not already used'),
      ...validateUnique(fileNames, (i) => ['config', 'input', 'files', i, 'name'], 'a name that is not already used'),
      ...validateProgram(parsed.output),
      ...actions.flatMap(({ action: { groups, node }, path }) => {
        if (groups !== undefined)
          return validatePartitionGroups(groups as string[][], [...path, 'groups'], expected, nodes)
        const expectation = node === undefined ? undefined : expected(node)
        return expectation === undefined ? [] : validationError([...path, 'node'], expectation, node, nodes)
      }),
    ]
  },
}

/** Finds the errors before the first action. Only a run finds later errors, and those of a slow program. */
function validateProgram(config: SparkConfig): ValidationError[] {
  try {
    finishesQuickly(() => describePausedSparkProgram(sparkProgramOf(config), []))
    return []
  } catch (error) {
    if (error instanceof UserCodeError) return [{ path: 'config.program', text: error.message }]
    throw error
  }
}
