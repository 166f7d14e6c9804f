import * as v from 'valibot'
import type { ValidationError } from '../../engine/scenario/createExpectedGotError.ts'
import type { ScenarioParsingRules } from '../../engine/scenario/parse.ts'
import {
  commonActionSchemas,
  defineActionSchema,
  integerSchema,
  scenarioSchema,
  textSchema,
} from '../../engine/scenario/schema.ts'
import {
  optionalField,
  strictObjectSchema,
  unionSchemaWithOptionSelector,
  withDescription,
} from '../../engine/scenario/schemaHelpers.ts'
import { catchUserCodeError, UserCodeError } from '../../engine/scenario/userCodeError.ts'
import { namesOfItems } from '../../engine/text/collections.ts'
import { countOrListSchema, createUnionOptionSelector, nodeNameSchema, nonEmptyListSchema } from '../configSchemas.ts'
import { actionsAcceptedBySchema, validateNodesInActionExist, validateUnique } from '../formatChecks.ts'
import { builtInTextPathsOf, createTextInputSchemas } from '../textInput.ts'
import type { SparkScenario } from './config.ts'
import { type SparkConfig, sparkExecutorNames } from './config.ts'
import { SPARK_PROGRAM_LIMITS } from './program/limits.ts'
import { getLineageAndNextAction } from './program/resultCache.ts'
import { runWithinMainThreadWorkBudget } from './program/workBudget.ts'
import { sparkProperties } from './properties.ts'
import { detectSparkProgramLanguage } from './python/programLanguage.ts'
import { findRecordingProblem } from './python/recording.ts'
import { pysparkRecordingSchema } from './python/recordingField.ts'
import { sparkProgramOf } from './settings.ts'
import { SPARK_DRIVER_ADDRESS } from './state.ts'

export const MAX_SPARK_EXECUTORS = 8
export const SPARK_INPUT_LIMITS = {
  bytes: 2_000_000,
  files: SPARK_PROGRAM_LIMITS.partitionsPerRdd,
  nameCharacters: 255,
} as const

const fileNameSchema = v.pipe(
  textSchema(SPARK_INPUT_LIMITS.nameCharacters),
  v.regex(/^[^\r\n]*[^\r\n/]$/, 'a file name, such as users.txt or logs/day 1.txt'),
)

const executorNameSchema = v.pipe(
  nodeNameSchema,
  v.check((name) => name !== SPARK_DRIVER_ADDRESS && !(name in {}), 'a different name (this name is reserved)'),
)

const executorsSchema = countOrListSchema(
  [
    withDescription('The number of executors. They are named E1, E2, …', integerSchema(1, MAX_SPARK_EXECUTORS)),
    nonEmptyListSchema('The names of the executors.', executorNameSchema, 'executor', MAX_SPARK_EXECUTORS),
  ],
  'a number of executors or a list of names',
)

const inputSchema = unionSchemaWithOptionSelector(
  createTextInputSchemas(
    withDescription('The name by which sc.textFile reads the file. It may include folders.', fileNameSchema),
    SPARK_INPUT_LIMITS,
  ),
  '{"text"}, {"file"} or {"files"}',
  createUnionOptionSelector(['text', 'file', 'files']),
)

export const sparkConfigSchema = strictObjectSchema({
  executors: optionalField('The executors. Each runs one task at a time.', executorsSchema, 3),
  input: optionalField('The text that sc.textFile reads.', inputSchema),
  program: withDescription(
    'The driver’s program: JavaScript with the Spark context sc in scope, or Python if there is a recording.',
    textSchema(SPARK_PROGRAM_LIMITS.sourceCharacters),
  ),
  recording: optionalField(
    'The run of a Python program, which the lab replays. The editor and `clusterscope spark` write it.',
    pysparkRecordingSchema,
  ),
})

const actionSchema = v.variant('do', [
  defineActionSchema('submit', 'The driver runs the program as a new application, with an empty cache.', {}),
  ...commonActionSchemas(nodeNameSchema),
])

export const sparkScenarioFormat: ScenarioParsingRules<SparkScenario> = {
  schema: scenarioSchema('spark', sparkConfigSchema, actionSchema),
  properties: namesOfItems(sparkProperties.properties),
  files: builtInTextPathsOf,
  check(document, isValidAt) {
    const parsed = v.safeParse(sparkConfigSchema, document.config)
    if (!parsed.success) return []
    const nodes = [SPARK_DRIVER_ADDRESS, ...sparkExecutorNames(parsed.output)]
    const { input } = parsed.output
    const fileNames = input !== undefined && 'files' in input ? namesOfItems(input.files) : []

    const actions = actionsAcceptedBySchema(document, isValidAt, ['actions', 'may', 'solution'])
    return [
      ...validateUnique(nodes.slice(1), (i) => ['config', 'executors', i], 'a name that is not already used'),
      ...validateUnique(fileNames, (i) => ['config', 'input', 'files', i, 'name'], 'a name that is not already used'),
      ...validateProgram(parsed.output),
      ...actions.flatMap(({ action, path }) => validateNodesInActionExist(action, path, nodes)),
    ]
  },
}

const HOW_TO_RECORD = 'If you trust the program, run it in the editor, or with "clusterscope spark FILE".'

/**
 * Runs the program up to its first action and reports any error. Errors in later code, and errors of a program that is
 * too slow for this quick check, appear only when the scenario runs.
 */
function validateProgram(config: SparkConfig): ValidationError[] {
  const refusePython = (problem: string | undefined) =>
    problem === undefined ? [] : [{ path: 'config.program', text: `${problem} ${HOW_TO_RECORD}` }]
  if (config.recording !== undefined) return refusePython(findRecordingProblem(config, config.recording))
  const outcome = catchUserCodeError(() =>
    runWithinMainThreadWorkBudget(() => getLineageAndNextAction(sparkProgramOf(config), [])),
  )
  if (!(outcome instanceof UserCodeError)) return []
  if (detectSparkProgramLanguage(config.program) === 'python')
    return refusePython('This program is Python, and opening a scenario never runs Python.')
  return [{ path: 'config.program', text: outcome.message }]
}
