import { basename } from 'node:path'
import { UserCodeError } from '../engine/scenario/userCodeError.ts'
import { InputError } from '../library/inputError.ts'
import { isProtocolSource, rejectProtocolOnlyOptions, wrapProtocolInScenarioJson } from '../library/protocolScenario.ts'
import type { ProtocolOptions } from '../libraryTypes.ts'
import type { CliOptionValues } from './arguments.ts'
import { readInputText } from './input.ts'

/**
 * Reads a scenario file or a protocol file, and runs a verb (a subcommand) on the scenario's JSON. The options for
 * protocol files are not passed to the verb. An error in a protocol file is reported as `protocol.js:12: …`, which
 * editors and terminals turn into a link.
 */
export async function runSubcommandOnScenarioFile(
  file: string,
  { commands, seed, ...otherOptions }: CliOptionValues,
  runVerb: (scenarioText: string, options: CliOptionValues) => Promise<number>,
): Promise<number> {
  const { fifo: _fifo, ...verbOptions } = otherOptions
  const options: ProtocolOptions = {
    commands: commands?.split(',').map((command) => command.trim()),
    seed: seed === undefined ? undefined : parseSeed(seed),
    fifo: 'fifo' in otherOptions || undefined,
  }
  const text = await readInputText(file)
  if (/\.[cm]?ts$/i.test(file)) {
    throw new InputError([{ path: file, text: 'the sandbox runs only JavaScript. Compile this file first.' }])
  }
  if (!/\.[cm]?js$/i.test(file) && !isProtocolSource(text)) {
    rejectProtocolOnlyOptions(options, '--')
    return runVerb(text, verbOptions)
  }
  const name = file === '-' ? 'standard input' : file
  try {
    const scenarioText = await wrapProtocolInScenarioJson(text, options, { title: basename(name), optionPrefix: '--' })
    return await runVerb(scenarioText, verbOptions)
  } catch (error) {
    if (!(error instanceof UserCodeError)) throw error
    throw new InputError([{ path: error.line === null ? name : `${name}:${error.line}`, text: error.reason }], {
      cause: error,
    })
  }
}

function parseSeed(text: string): number {
  if (/^\d{1,15}$/.test(text)) return Number(text)
  throw new InputError([{ path: '--seed', text: `expected a whole number of at most 15 digits, got ${text}` }])
}
