import { UserCodeError } from '../engine/scenario/userCodeError.ts'
import type { ProtocolOptions } from '../libraryTypes.ts'
import { decodeText } from '../loading/decodeText.ts'
import { InputError } from './inputError.ts'
import { isProtocolSource, rejectProtocolOnlyOptions, wrapProtocolInScenarioJson } from './protocolScenario.ts'
import { ADVICE_TO_PASS_PROTOCOL_AS_TEXT, formatProtocolAsSource, isProtocolDefinition } from './protocolSource.ts'

/**
 * Converts the argument of a library function to the JSON of a scenario, and passes the JSON to `task`. An error in the
 * user's protocol becomes an InputError.
 */
export async function convertToScenarioJsonThenCall<Result>(
  input: string | object,
  options: ProtocolOptions,
  task: (text: string) => Promise<Result>,
): Promise<Result> {
  try {
    return await task(await toScenarioText(typeof input === 'string' ? decodeText(input) : input, options))
  } catch (error) {
    if (!(error instanceof UserCodeError)) throw error
    // A protocol object runs as generated source code, whose line numbers do not match the user's file. So its error
    // gets a different message.
    const text = isProtocolDefinition(input) ? explainErrorInCopy(error.reason) : error.message
    throw new InputError([{ path: isProtocol(input) ? 'protocol' : 'config.source', text }], { cause: error })
  }
}

const isProtocol = (input: string | object) =>
  typeof input === 'string' ? isProtocolSource(input) : isProtocolDefinition(input)

async function toScenarioText(input: string | object, options: ProtocolOptions): Promise<string> {
  if (isProtocol(input)) {
    return wrapProtocolInScenarioJson(typeof input === 'string' ? input : formatProtocolAsSource(input), options)
  }
  if (typeof input === 'string' && /^[^\n{]*\.(?:m?js|json)$/.test(input)) {
    throw new InputError([{ path: input, text: 'expected the text of a file, but got its name' }])
  }
  rejectProtocolOnlyOptions(options, '')
  return typeof input === 'string' ? input : (JSON.stringify(input) ?? 'null')
}

function explainErrorInCopy(reason: string): string {
  if (!reason.includes('is not defined')) return reason
  return `${reason.replace(/\.$/, '')}. The functions of a protocol object are copied into a sandbox, without the variables and functions around them. ${ADVICE_TO_PASS_PROTOCOL_AS_TEXT}`
}
