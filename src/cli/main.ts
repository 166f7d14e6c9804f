#!/usr/bin/env node
import { UserCodeErrorWithCounterexample } from '../engine/checker/codeError.ts'
import { PendingEventLimitError } from '../engine/kernel/runLimit.ts'
import { formatErrorLines } from '../engine/scenario/createExpectedGotError.ts'
import { UserCodeError } from '../engine/scenario/userCodeError.ts'
import { withoutItem } from '../engine/text/collections.ts'
import { formatDidYouMean } from '../engine/text/didYouMean.ts'
import { APP_VERSION } from '../engine/version.ts'
import { InputError, throwIfInputIsInvalid } from '../library/inputError.ts'
import { isInstalledPackage } from '../library/packageFiles.ts'
import { getOwnPropertyValue } from '../protocols/collections.ts'
import type { CliOptionSpec } from './arguments.ts'
import { type CliOptionSpecs, parseCliArguments, validateCliOptions } from './arguments.ts'
import { cliCommandPrefix } from './installation.ts'
import { OutputError, writeStdout } from './output.ts'
import { startProgressWatchdog } from './progressWatchdog.ts'
import { CLI_SUBCOMMANDS, type CliSubcommand } from './verbs.ts'

const INDENT = ' '.repeat(20)

const verbSummaries = Object.entries(CLI_SUBCOMMANDS).map(([name, { operand, needsOperand, description }]) => {
  const call = operand === '' || needsOperand ? `${name} ${operand}` : `${name} [${operand}]`
  return `  ${call.padEnd(INDENT.length - 2)}${description.join(`\n${INDENT}`)}`
})

const CLI_USAGE: string = `Usage: ${cliCommandPrefix} VERB FILE
${verbSummaries.join('\n')}

FILE is a path, - for standard input, or the name of a built-in scenario, such as chord-join-50.
VERB --help lists the options of a verb. experiment NAME --help lists the options of an experiment.${
  isInstalledPackage ? '\nWithout a verb, Clusterscope runs the verb page.' : ''
}
Exit status: 0 success; 1 an expectation, invariant, claim or job failed; 2 invalid input; 3 internal error;
4 the output could not be written.`

/** Returns the output of `VERB --help`, which lists the verb's options for the given operand. */
function formatVerbHelp(
  name: string,
  verb: CliSubcommand,
  operand: string | undefined,
  options: CliOptionSpecs,
): string {
  const lines = [
    ...Object.entries(options).map(([option, about]) => formatOptionHelp(`--${option} ${about.default ?? 'K'}`, about)),
    ...Object.entries(verb.switches ?? {}).map(([option, about]) => formatOptionHelp(`--${option}`, about)),
  ]
  const operands = verb.needsOperand || operand === undefined ? verb.operand : operand
  const usage = [
    cliCommandPrefix,
    name,
    operands,
    verb.moreOperands ?? '',
    ...(lines.length > 0 ? ['[--option value ...]'] : []),
  ]
  return [`Usage: ${withoutItem(usage, '').join(' ')}`, ...verb.description, ...lines].join('\n')
}

const formatOptionHelp = (option: string, { description }: CliOptionSpec) => `  ${option.padEnd(24)} ${description}`

/** The exit statuses for errors start at 2, because 0 means success and 1 means that an expectation or check failed. */
const EXIT_INVALID_INPUT = 2
const EXIT_INTERNAL_ERROR = 3
const EXIT_OUTPUT_FAILED = 4

/** At most this many errors are printed, followed by the number of the remaining errors. */
const MAX_PRINTED_ERRORS = 20

async function main(args: readonly string[]): Promise<number> {
  const [first] = args
  // Without a verb, the installed command serves the web app. In a source checkout the app may not be built yet, so the
  // command prints the usage instead.
  const isPage = isInstalledPackage && (first === undefined || (first.startsWith('--') && !isHelpOrVersion(first)))
  const [name, ...rest] = isPage ? ['page', ...args] : args
  if (name === '--version' || name === '-v') return printAndSucceed(`${APP_VERSION}\n`)
  if (name === '--help' || name === '-h' || name === 'help') return printAndSucceed(`${CLI_USAGE}\n`)
  if (name === undefined) return reportInvalidInput(CLI_USAGE)
  const verb = getOwnPropertyValue(CLI_SUBCOMMANDS, name)
  if (verb !== undefined) return 'runWithArguments' in verb ? verb.runWithArguments(rest) : runVerb(name, verb, rest)
  const names = Object.keys(CLI_SUBCOMMANDS)
  return reportInvalidInput(
    `Unknown verb "${name}". ${formatDidYouMean(name, names) ?? `The verbs are ${names.join(', ')}.`}`,
  )
}

const isHelpOrVersion = (option: string) => option === '--help' || option === '--version'

async function runVerb(name: string, verb: CliSubcommand, args: readonly string[]): Promise<number> {
  const switches = Object.keys(verb.switches ?? {})
  const { operands, options } = parseCliArguments(args, ['help', ...switches])
  const [operand, ...more] = operands
  const known = (await verb.options?.(operand)) ?? {}
  if ('help' in options || '-h' in options) return printAndSucceed(`${formatVerbHelp(name, verb, operand, known)}\n`)
  const errors = validateCliOptions(options, Object.keys(known), switches)
  throwIfInputIsInvalid(errors)
  const hasValidOperands =
    (more.length === 0 || verb.moreOperands !== undefined) &&
    (operand === undefined ? !verb.needsOperand : verb.operand !== '')
  if (hasValidOperands) {
    startProgressWatchdog()
    return verb.run(operand ?? '', options, more)
  }
  const taken = verb.operand === '' ? 'no file argument' : `exactly one ${verb.operand} argument`
  return reportInvalidInput(`The verb ${name} takes ${taken}.\n${formatVerbHelp(name, verb, operand, known)}`)
}

async function printAndSucceed(text: string): Promise<number> {
  await writeStdout(text)
  return 0
}

function reportInvalidInput(text: string): number {
  console.error(text)
  return EXIT_INVALID_INPUT
}

/**
 * If the model checker found this error in the user's code, returns lines that list the steps leading to the error.
 * Otherwise returns an empty list.
 */
function formatRunToError(error: Error): string[] {
  const found = error.cause ?? error
  if (!(found instanceof UserCodeErrorWithCounterexample)) return []
  return [
    found.steps.length === 0
      ? 'The error happens when the nodes start.'
      : 'After the nodes have started, these steps lead to the error:',
    ...found.steps.map((step, i) => `  ${i + 1}. ${step}`),
    'To replay them, save the next line as a .json file. Pass the file to the verb trace, or drop it on the page.',
    JSON.stringify(found.counterexample),
  ]
}

/** Describes an error on standard error and returns the matching exit status. */
function reportError(error: unknown): number {
  if (error instanceof InputError) {
    const lines = formatErrorLines(error.faults)
    const more = lines.length - MAX_PRINTED_ERRORS
    return reportInvalidInput(
      [
        ...lines.slice(0, MAX_PRINTED_ERRORS),
        ...(more > 0 ? [`… and ${more} more`] : []),
        ...formatRunToError(error),
      ].join('\n'),
    )
  }
  if (error instanceof PendingEventLimitError || error instanceof UserCodeError)
    return reportInvalidInput([error.message, ...formatRunToError(error)].join('\n'))
  if (error instanceof OutputError) {
    // The reading process, such as `head`, closed the pipe. This is not an error.
    if (error.code === 'EPIPE') return 0
    console.error(error.message)
    return EXIT_OUTPUT_FAILED
  }
  console.error(error)
  return EXIT_INTERNAL_ERROR
}

// Ignore `error` events, because `writeStdout` already reports a failed write. Without a listener, the event would
// crash the program with a stack trace.
process.stdout.on('error', () => {})
process.exitCode = await main(process.argv.slice(2)).catch(reportError)
