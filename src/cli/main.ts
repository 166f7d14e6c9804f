#!/usr/bin/env node
import { PendingEventLimitError } from '../engine/kernel/runLimit.ts'
import { formatErrorLines } from '../engine/scenario/fault.ts'
import { argumentsOf, meant, optionFaults } from './arguments.ts'
import { helpOf, USAGE } from './help.ts'
import { InputError } from './input.ts'
import { OutputError, write } from './output.ts'
import { isPackage, version } from './place.ts'
import { startProgressWatchdog } from './progressWatchdog.ts'
import { type Verb, verbs } from './verbs.ts'

/** Exit statuses for errors. A verb itself returns 0, or 1 if an expectation of the scenario fails. */
const BAD_INPUT = 2
const OWN_ERROR = 3
const OUTPUT_FAILED = 4

/** Nobody reads a longer list of errors. */
const MAX_FAULTS = 20

async function main(args: readonly string[]): Promise<number> {
  const [first] = args
  // Without a verb, the installed command serves the page. `npm run cli` may have no build to serve, so it prints the
  // usage.
  const isPage = isPackage && (first === undefined || (first.startsWith('--') && !isAsked(first)))
  const [name, ...rest] = isPage ? ['page', ...args] : args
  if (name === '--version' || name === '-v') return say(`${version()}\n`)
  if (name === '--help' || name === '-h' || name === 'help') return say(`${USAGE}\n`)
  if (name === undefined) return refuse(USAGE)
  const verb = Object.hasOwn(verbs, name) ? verbs[name] : undefined
  if (verb !== undefined) return call(name, verb, rest)
  const names = Object.keys(verbs)
  return refuse(`Unknown verb "${name}". ${meant(name, names) ?? `The verbs are ${names.join(', ')}.`}`)
}

const isAsked = (option: string) => option === '--help' || option === '--version'

async function call(name: string, verb: Verb, args: readonly string[]): Promise<number> {
  const switches = Object.keys(verb.switches ?? {})
  const { operands, options } = argumentsOf(args, ['help', ...switches])
  const [operand, ...more] = operands
  const known = (await verb.options?.(operand)) ?? {}
  if ('help' in options || '-h' in options) return say(`${helpOf(name, verb, operand, known)}\n`)
  const faults = optionFaults(options, Object.keys(known), switches)
  if (faults.length > 0) throw new InputError(faults)
  const fits = more.length === 0 && (operand === undefined ? !verb.needsOperand : verb.operand !== '')
  if (fits) {
    startProgressWatchdog()
    return verb.run(operand ?? '', options)
  }
  const taken = verb.operand === '' ? 'no file argument' : `exactly one ${verb.operand} argument`
  return refuse(`The verb ${name} takes ${taken}.\n${helpOf(name, verb, operand, known)}`)
}

async function say(text: string): Promise<number> {
  await write(text)
  return 0
}

function refuse(text: string): number {
  console.error(text)
  return BAD_INPUT
}

/** Describes an error on standard error and returns the matching exit status. */
function answerTo(error: unknown): number {
  if (error instanceof InputError) {
    const lines = formatErrorLines(error.faults)
    const more = lines.length - MAX_FAULTS
    return refuse([...lines.slice(0, MAX_FAULTS), ...(more > 0 ? [`… and ${more} more`] : [])].join('\n'))
  }
  if (error instanceof PendingEventLimitError) return refuse(error.message)
  if (error instanceof OutputError) {
    // The reading process, such as `head`, closed the pipe. This is not an error.
    if (error.code === 'EPIPE') return 0
    console.error(`Cannot write to standard output: ${error.message}`)
    return OUTPUT_FAILED
  }
  console.error(error)
  return OWN_ERROR
}

// A failed write already rejects its promise. An unhandled `error` event would also crash the program with a stack
// trace.
process.stdout.on('error', () => {})
process.exitCode = await main(process.argv.slice(2)).catch(answerTo)
