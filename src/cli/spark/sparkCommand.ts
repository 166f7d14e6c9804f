import { readFileSync, statSync } from 'node:fs'
import { basename, isAbsolute, relative, resolve, sep } from 'node:path'
import { gunzipSync } from 'node:zlib'
import * as v from 'valibot'
import { escapeDataFile } from '../../engine/input/dataFile.ts'
import { formatErrorLines, type ValidationError } from '../../engine/scenario/createExpectedGotError.ts'
import { validateScenario } from '../../engine/scenario/parse.ts'
import { catchUserCodeError, UserCodeError } from '../../engine/scenario/userCodeError.ts'
import { InputError, throwIfInputIsInvalid } from '../../library/inputError.ts'
import { readBundledTextFile } from '../../library/packageFiles.ts'
import { sumOverItems } from '../../protocols/collections.ts'
import { type SparkConfig, sparkExecutorNames } from '../../protocols/spark/config.ts'
import {
  MAX_SPARK_EXECUTORS,
  SPARK_INPUT_LIMITS,
  sparkConfigSchema,
  sparkScenarioFormat,
} from '../../protocols/spark/format.ts'
import { explainPysparkError } from '../../protocols/spark/python/explainPysparkError.ts'
import {
  convertNotebookToProgram,
  findNotebookPosition,
  formatProgramPosition,
  isNotebookFileName,
  isNotebookProgram,
  MAX_NOTEBOOK_BYTES,
} from '../../protocols/spark/python/notebook.ts'
import type { NotebookJobSettings } from '../../protocols/spark/python/notebookJobs.ts'
import { detectSparkProgramLanguage } from '../../protocols/spark/python/programLanguage.ts'
import { createPysparkRecording, hasNoRdd, type PysparkReply } from '../../protocols/spark/python/pythonRequest.ts'
import { recordedRunOf } from '../../protocols/spark/python/recording.ts'
import { DEFAULT_INPUT_FILE_NAME, type TextInput } from '../../protocols/textInput.ts'
import { parseCliArguments, parseIntegerOption, validateCliOptions } from '../arguments.ts'
import { readInputText } from '../input.ts'
import { cliCommandPrefix, getUserWorkingDirectory, resolveInputPath } from '../installation.ts'
import { mrjobPackageFolder } from '../mrjob/describeProgram.ts'
import { writeOutputFile, writeStdout } from '../output.ts'
import { checkScenarioPathIsWritable } from '../streaming/saveScenario.ts'
import { runWithLocalPython } from './localPython.ts'

const EXIT_PROGRAM_FAILED = 1
const OPTIONS = ['scenario', 'executors']
const HELP = `Usage: ${cliCommandPrefix} spark FILE [ARGUMENT ...] [--option value ...]
Runs a PySpark program that uses RDDs with this computer's Python 3. Spark and Java are not needed.
FILE is a .py file, a notebook (.ipynb), or a scenario (.json) with a Python program.
The program can use all your files, like any script.
  --scenario FILE          save the run, to step through it in the app
  --executors 3            the number of executors, which is also the default number of partitions
  --                       pass all later arguments to the program
`

interface ProgramFile {
  readonly config: SparkConfig
  /** The scenario that holds the program. Undefined for a .py file or a notebook. */
  readonly document?: object
}

/** Separates this verb's options from the file and the program's own arguments, which may also be options. */
function splitArguments(args: readonly string[]) {
  const own: string[] = []
  const others: string[] = []
  for (const rest = [...args]; rest.length > 0;) {
    const argument = rest.shift() as string
    if (argument === '--') others.push(...rest.splice(0))
    else if (OPTIONS.some((name) => argument.startsWith(`--${name}=`))) own.push(argument)
    else if (OPTIONS.some((name) => argument === `--${name}`)) own.push(argument, ...rest.splice(0, 1))
    else (others.length === 0 && argument.startsWith('-') ? own : others).push(argument)
  }
  return { options: parseCliArguments(own, ['help']).options, others }
}

async function readProgramFile(path: string): Promise<ProgramFile> {
  if (isNotebookFileName(path))
    return {
      config: { executors: 3, program: convertNotebookToProgram(path, await readInputText(path, MAX_NOTEBOOK_BYTES)) },
    }
  const text = await readInputText(path)
  if (!/\.json$/i.test(resolveInputPath(path))) return { config: { executors: 3, program: text } }
  try {
    const document = JSON.parse(text)
    return { config: v.parse(sparkConfigSchema, document.config), document }
  } catch {
    throw new InputError([{ path, text: 'this is not a valid Spark scenario. The verb run lists its errors.' }])
  }
}

async function listScenarioFiles(input: TextInput | undefined) {
  if (input === undefined || 'files' in input) return input?.files ?? []
  if ('text' in input) return [{ name: DEFAULT_INPUT_FILE_NAME, text: input.text }]
  return [{ name: basename(input.file), text: await readBundledTextFile(input.file) }]
}

const INPUT_TOO_LARGE = `The input is larger than ${SPARK_INPUT_LIMITS.bytes / 1e6} MB. Use a sample of it.`

/** A scenario holds the decompressed text of a .gz file. */
function readInputFile(path: string): string {
  if (!path.endsWith('.gz')) return escapeDataFile(readFileSync(path))
  try {
    return escapeDataFile(gunzipSync(readFileSync(path), { maxOutputLength: SPARK_INPUT_LIMITS.bytes }))
  } catch (error) {
    throw new UserCodeError(error instanceof RangeError ? INPUT_TOO_LARGE : `${basename(path)} is damaged.`)
  }
}

/** Returns the files that the program has read. Their names do not reveal the folders above the working directory. */
function readInputFiles(paths: readonly string[]): Pick<SparkConfig, 'input'> {
  const existing = paths.filter((path) => statSync(path, { throwIfNoEntry: false })?.isFile())
  if (sumOverItems(existing, (path) => statSync(path).size) > SPARK_INPUT_LIMITS.bytes)
    throw new UserCodeError(INPUT_TOO_LARGE)
  let characters = 0
  const files = existing.map((path) => {
    const relativePath = relative(getUserWorkingDirectory(), path)
    const parts = relativePath.split(sep)
    // On Windows, the path to a file on another drive stays absolute.
    const isOutside = parts[0] === '..' || isAbsolute(relativePath)
    const text = readInputFile(path)
    characters += text.length
    if (characters > SPARK_INPUT_LIMITS.bytes) throw new UserCodeError(INPUT_TOO_LARGE)
    return { name: parts.slice(isOutside ? -2 : 0).join('/'), text }
  })
  return files.length === 0 ? {} : { input: { files } }
}

function formatScenario(title: string, { config, document }: ProgramFile, args: string[], reply: PysparkReply): string {
  const recorded = document ? config : { ...config, ...readInputFiles(reply.filesRead) }
  const scenario = {
    ...(document ?? { schema: 'clusterscope/1', lab: 'spark', title, actions: [{ do: 'submit' }] }),
    config: { ...recorded, recording: createPysparkRecording(recorded, args, reply) },
  }
  const checked = validateScenario(scenario, { spark: sparkScenarioFormat })
  if (!checked.ok) throw new UserCodeError(formatErrorLines(checked.errors).join(' '))
  return `${JSON.stringify(scenario)}\n`
}

/** A program for the pyspark shell prints nothing, because the shell shows the value of each action. */
function printActionResults(program: string, reply: PysparkReply): void {
  if (reply.run === undefined || reply.output !== '') return
  for (const { operation, line, result, returnsNothing, sortPreparation, purpose } of recordedRunOf({ run: reply.run })
    .actions)
    if (!returnsNothing && !sortPreparation && !purpose)
      console.error(
        `${operation}() in ${formatProgramPosition(program, line)}: ${JSON.stringify(result).slice(0, 1000)}`,
      )
}

/** Each job saves its own run, so the scenario holds the last job, unless a Spark run replaces it. */
function createNotebookJobSettings(scenarioPath: string | undefined): NotebookJobSettings {
  const options = scenarioPath === undefined ? [] : ['--scenario', scenarioPath]
  return {
    packageFolder: mrjobPackageFolder,
    command: [process.execPath, process.argv[1] as string, 'mrjob', ...options],
  }
}

/** Runs the verb `spark` and returns its exit status. */
export async function runSparkCommand(allArguments: readonly string[]): Promise<number> {
  const { options, others } = splitArguments(allArguments)
  const [file, ...given] = others
  if ('help' in options || '-h' in options) return writeStdout(HELP).then(() => 0)
  const errors: ValidationError[] = validateCliOptions(options, OPTIONS)
  const count = options.executors && parseIntegerOption('executors', options.executors, 1, MAX_SPARK_EXECUTORS, errors)
  throwIfInputIsInvalid(errors)
  if (file === undefined) throw new UserCodeError(HELP)
  const scenarioPath = options.scenario && resolve(getUserWorkingDirectory(), options.scenario)
  if (scenarioPath !== undefined) checkScenarioPathIsWritable(scenarioPath)

  if (isNotebookFileName(file) && given.length > 0)
    console.error(
      `Warning: The notebook gets ${given.join(' ')} only in sys.argv. Its jobs use the arguments in its cells.`,
    )

  const read = await readProgramFile(file)
  if (read.document && detectSparkProgramLanguage(read.config.program) === 'javascript')
    throw new InputError([{ path: file, text: 'the program of this scenario is JavaScript. Use the verb run.' }])
  const config = { ...read.config, executors: count || read.config.executors }
  const args = given.length > 0 ? given : (config.recording?.arguments ?? [])
  const request = {
    source: config.program,
    path: read.document ? 'program.py' : file,
    arguments: args,
    parallelism: sparkExecutorNames(config).length,
    files: read.document && (await listScenarioFiles(config.input)),
    hasTerminal: true,
    notebookJobs: isNotebookProgram(config.program) ? createNotebookJobSettings(scenarioPath) : undefined,
  }
  const reply = runWithLocalPython(request)
  const placeOf = (line: number | null) => {
    if (line === null) return file
    return findNotebookPosition(config.program, line)
      ? `${file}, ${formatProgramPosition(config.program, line)}`
      : `${file}:${line}`
  }
  for (const { line, text } of reply.warnings) console.error(`${placeOf(line)}: Warning: ${text}`)
  if (reply.error !== undefined) {
    const { line, reason } = explainPysparkError(reply.error, request.path, request)
    console.error(`${placeOf(line)}: ${reason}`)
    return EXIT_PROGRAM_FAILED
  }
  printActionResults(config.program, reply)
  if (scenarioPath === undefined || (reply.jobCount > 0 && hasNoRdd(reply))) return 0
  const text = catchUserCodeError(() => formatScenario(basename(file), { ...read, config }, args, reply))
  if (text instanceof UserCodeError)
    throw new UserCodeError(
      `The program ran, but its steps were not recorded, so no scenario was saved. ${text.message}`,
    )
  writeOutputFile(scenarioPath, text)
  console.error(`Saved the run. To step through it, drop ${options.scenario} on the app.`)
  return 0
}
