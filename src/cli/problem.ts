import type { ValidationError } from '../engine/scenario/createExpectedGotError.ts'
import { idsOfItems, isEmptyRecord } from '../engine/text/collections.ts'
import { formatDidYouMean } from '../engine/text/didYouMean.ts'
import { InputError, throwIfInputIsInvalid } from '../library/inputError.ts'
import { QUIZ_FORMATS, type QuizFormatName } from '../problems/export/quizFormats.ts'
import {
  chooseSecretSeed,
  generateProblemVariants,
  MAX_PROBLEM_EXPORT_SEED,
  maxVariantsPerProblemType,
  type ProblemVariants,
  type ProblemVariantsRequest,
  TooFewVariantsError,
} from '../problems/export/variants.ts'
import { PROBLEM_TYPES } from '../problems/problemTypes.ts'
import { type CliOptionSpec, type CliOptionValues, parseIntegerOption } from './arguments.ts'
import { writeJsonLine, writeOutputFile, writeStdout } from './output.ts'
import { CliProgressReporter } from './progress.ts'

const ALL_TYPES = 'all'

export const problemCliOptions = {
  seed: {
    default: '1',
    description: `seed of the first problem, from 0 to ${MAX_PROBLEM_EXPORT_SEED}; moodle and qti use a random seed by default`,
  },
  count: {
    default: '1',
    description: `number of different problems of each type: at most ${maxVariantsPerProblemType(1)}, or ${maxVariantsPerProblemType(PROBLEM_TYPES.length)} with the type all`,
  },
  format: {
    default: 'json',
    description:
      'json (one line for each problem), moodle (Moodle XML), qti (a QTI 1.2 zip), worksheet, answer-key or html (both in one file)',
  },
  output: { default: '-', description: 'file to write or overwrite; - is standard output' },
} satisfies Record<string, CliOptionSpec>

interface ProblemRequest extends ProblemVariantsRequest {
  readonly format: QuizFormatName | 'json'
  readonly output: string
}

/** `problem [TYPE]`: lists the problem types, or prints or exports problems. */
export async function runProblemCommand(typeId: string, options: CliOptionValues): Promise<number> {
  if (typeId === '' && isEmptyRecord(options)) {
    for (const { id, topic, title } of PROBLEM_TYPES) await writeJsonLine({ type: id, topic, title })
    return 0
  }
  const { format, output, ...request } = parseProblemRequest(typeId, options, process.stdout.isTTY === true)
  const groups = await generateWithProgress(request)
  const content = format === 'json' ? formatJsonLines(groups) : QUIZ_FORMATS[format].write(groups)
  if (output === '-') await writeStdout(content)
  else writeOutputFile(output, content)
  return 0
}

async function generateWithProgress(request: ProblemVariantsRequest): Promise<ProblemVariants[]> {
  const progress = new CliProgressReporter()
  try {
    return await generateProblemVariants(request, (fraction) => progress.reportFraction(fraction))
  } catch (error) {
    throw error instanceof TooFewVariantsError ? new InputError([{ path: '--count', text: error.message }]) : error
  } finally {
    progress.end()
  }
}

const formatJsonLines = (groups: readonly ProblemVariants[]): string =>
  groups
    .flatMap(({ problems }) => problems)
    .map(({ type, seed, prompt, given, answer, scenario }) => ({ type, seed, prompt, given, answer, scenario }))
    .map((fields) => `${JSON.stringify(fields)}\n`)
    .join('')

/** Throws an InputError that lists every invalid argument. */
export function parseProblemRequest(typeId: string, options: CliOptionValues, isTerminal: boolean): ProblemRequest {
  const errors: ValidationError[] = []
  const given = (name: keyof typeof problemCliOptions) => options[name] ?? problemCliOptions[name].default
  const checkName = (path: string, name: string, names: readonly string[]) => {
    if (names.includes(name)) return
    const suggestion = (name !== '' && formatDidYouMean(name, names)) || `Choose one of ${names.join(', ')}.`
    errors.push({ path, text: `${name === '' ? 'missing' : `unknown value "${name}"`}. ${suggestion}` })
  }
  checkName('TYPE', typeId, [...idsOfItems(PROBLEM_TYPES), ALL_TYPES])
  const types = PROBLEM_TYPES.filter(({ id }) => typeId === ALL_TYPES || id === typeId)
  // Students could guess a fixed seed, and look up the answers of a graded quiz.
  const needsSecretSeed = options.seed === undefined && ['moodle', 'qti'].includes(given('format'))
  const firstSeed = needsSecretSeed
    ? chooseSecretSeed()
    : parseIntegerOption('seed', given('seed'), 0, MAX_PROBLEM_EXPORT_SEED, errors)
  const count = parseIntegerOption(
    'count',
    given('count'),
    1,
    maxVariantsPerProblemType(Math.max(1, types.length)),
    errors,
  )
  const [format, output] = [given('format'), given('output')]
  checkName('--format', format, ['json', ...Object.keys(QUIZ_FORMATS)])
  if (format === 'qti' && output === '-' && isTerminal) {
    errors.push({ path: '--format', text: 'a terminal cannot show a zip file. Add --output quiz.zip.' })
  }
  throwIfInputIsInvalid(errors)
  return { types, count, firstSeed, format: format as ProblemRequest['format'], output }
}
