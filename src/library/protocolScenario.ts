import { createExpectedGotError, withSpellingSuggestions } from '../engine/scenario/createExpectedGotError.ts'
import { SCENARIO_SCHEMA_VERSION } from '../engine/scenario/scenario.ts'
import type { ProtocolOptions } from '../libraryTypes.ts'
import type { ProtocolModule } from '../protocols/custom/runtime/types.ts'
import { InputError, throwIfInputIsInvalid } from './inputError.ts'

/** Whether a text is a JavaScript module, as opposed to the JSON of a scenario. */
export const isProtocolSource = (text: string): boolean => !/^\s*[{[]/.test(text) && /\bexports?\b/.test(text)

/**
 * Returns the JSON of a scenario that runs a protocol. The source is evaluated only in the sandbox. Throws a
 * UserCodeError if the source is invalid, and an InputError if a command is unknown.
 *
 * @param optionPrefix the text before the name of an option in an error message, such as `--`.
 */
export async function wrapProtocolInScenarioJson(
  text: string,
  { commands = [], fifo, seed }: ProtocolOptions,
  { title = 'Protocol', optionPrefix = '' } = {},
): Promise<string> {
  // Convert CRLF to LF, so that a file saved on Windows gives the same result.
  const source = text.replaceAll('\r\n', '\n')
  const sandbox = await import('../protocols/custom/runtime/protocolSandbox.ts')
  await sandbox.loadProtocolSandbox()
  const module = sandbox.loadProtocolModule(source)
  // Validate the invariants now. The scenario's validation would find the same errors later, but could not report their
  // line numbers.
  sandbox.validateProtocolInvariants(module)
  return JSON.stringify({
    schema: SCENARIO_SCHEMA_VERSION,
    lab: 'custom',
    title: title.slice(-60),
    seed,
    network: { fifo },
    config: { source },
    actions: toCommandActions(commands, module, `${optionPrefix}commands`),
  })
}

function toCommandActions(commands: readonly string[], module: ProtocolModule, path: string): object[] {
  const actions = new Map(
    module.commands.flatMap(({ name, nodes }) =>
      nodes.map((node) => [`${node}:${name}`, { do: 'command', node, name }] as const),
    ),
  )
  const known = [...actions.keys()]
  if (!Array.isArray(commands)) throw new InputError([createExpectedGotError(path, 'a list of commands', commands)])
  const unknown = commands.filter((command) => !actions.has(command))
  if (unknown.length === 0) return commands.map((command) => actions.get(command) as object)
  if (known.length === 0) throw new InputError([{ path, text: 'this protocol has no commands' }])
  const expected = `a node and one of its commands, such as ${known[0]}`
  throw new InputError(
    withSpellingSuggestions(unknown.map((command) => createExpectedGotError(path, expected, command, known))),
  )
}

const SCENARIO_FIELDS = { commands: 'actions', fifo: 'network.fifo', seed: 'seed' } as const

/**
 * Throws an InputError if the user passed a scenario together with an option that applies only to a protocol file. A
 * scenario has its own fields for these settings.
 */
export function rejectProtocolOnlyOptions(options: ProtocolOptions, optionPrefix: string): void {
  const errors = Object.entries(SCENARIO_FIELDS)
    .filter(([name]) => options[name as keyof ProtocolOptions] !== undefined)
    .map(([name, field]) => ({
      path: `${optionPrefix}${name}`,
      text: `this option is only for a protocol in JavaScript. In a scenario, set the field "${field}".`,
    }))
  throwIfInputIsInvalid(errors)
}
