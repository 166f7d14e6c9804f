import type { PseudocodeProcedure } from '../../../engine/run/protocol.ts'
import { UserCodeError } from '../../../engine/scenario/userCodeError.ts'
import { createRecord, distinctItems, namesOfItems } from '../../../engine/text/collections.ts'
import { thrownErrorMessage } from '../../../engine/text/errorMessage.ts'
import { findSpellingCorrections, formatSuggestions } from '../../../engine/text/similarNames.ts'
import { customPseudocodeLineId } from '../listing.ts'
import { CUSTOM_PROTOCOL_LIMITS } from './limits.ts'
import type {
  ProtocolCommand,
  ProtocolInvariant,
  ProtocolModule,
  ProtocolViewDescription,
  SourceLineRange,
} from './types.ts'

/** The structure of a value in the sandbox, as `outline` in setupScript.ts reports it. */
export type SandboxValueOutline =
  | { readonly type: 'function'; readonly lines: SourceLineRange; readonly isPlain: boolean }
  | { readonly type: 'string'; readonly text: string }
  | { readonly type: 'array'; readonly items: readonly SandboxValueOutline[] }
  | { readonly type: 'object'; readonly entries: readonly (readonly [string, SandboxValueOutline])[] }
  | { readonly type: 'other' }

type Outline = SandboxValueOutline | undefined
type Description = Omit<ProtocolModule, 'initialStates' | 'fieldOrders' | 'warnings'>

const HANDLER_NAMES = ['init', 'onStart', 'onMessage', 'onTimer', 'onRecover', 'conclusion'] as const
const PROTOCOL_KEYS = [
  'nodes',
  'durable',
  ...HANDLER_NAMES,
  'commands',
  'invariants',
  'eventually',
  'pseudocode',
  'view',
]
const VIEW_FUNCTIONS = ['node', 'message', 'sets'] as const
const VALUE_COLORS = ['value-red', 'value-blue', 'value-green', 'value-plum', 'value-brown']
const NODE_NAME = new RegExp(`^[A-Za-z0-9][\\w-]{0,${CUSTOM_PROTOCOL_LIMITS.nodeNameCharacters - 1}}$`)

/** A mistake in the object that the user's module exports. The editor marks the error at the property named `key`. */
class DescriptionError extends Error {
  readonly key: string

  constructor(key: string, message: string) {
    super(message)
    this.key = key
  }
}

/** Validates the default export of a module. Throws a `UserCodeError`. */
export function parseProtocolDefaultExport(source: string, outline: SandboxValueOutline): Description {
  try {
    return { source, ...parseDefaultExport(outline) }
  } catch (error) {
    throw error instanceof DescriptionError ? errorAtKey(source, error.key, error.message) : error
  }
}

/**
 * Throws if `durable` lists a field that no initial state has. Without this check, a misspelled name would make a node
 * lose the real field in a crash, with no hint why.
 */
export function assertDurableFieldsExist({ source, durable, fieldOrders }: ProtocolModule): void {
  const fields = distinctItems(fieldOrders.flat())
  const unknown = durable.find((field) => !fields.includes(field))
  if (unknown === undefined) return
  const advice = suggest(unknown, fields) ?? 'Give the field an initial value, such as null.'
  throw errorAtKey(source, 'durable', `durable lists "${unknown}", but init returns no such field. ${advice}`)
}

function parseDefaultExport(outline: SandboxValueOutline): Omit<Description, 'source'> {
  if (outline.type !== 'object')
    throw new DescriptionError(
      'default',
      'The module must export an object, not a class or its instance: export default { nodes, init, … }',
    )
  const fields = parseFields(outline.entries, PROTOCOL_KEYS, 'The protocol')
  const nodes = parseNodes(fields.get('nodes'))
  const defined = HANDLER_NAMES.filter((name) => name === 'init' || fields.has(name))
  return {
    nodes,
    durable: fields.has('durable') ? parseStrings(fields.get('durable'), 'durable', "['term', 'log']") : [],
    handlers: createRecord(defined, (name) => parseFunction(fields.get(name), name, name)),
    commands: parseNamed(fields.get('commands'), 'commands').map(([name, value]) => parseCommand(name, value, nodes)),
    invariants: parseInvariants(fields),
    pseudocode: parsePseudocode(fields.get('pseudocode')),
    view: parseView(fields.get('view')),
  }
}

function parseInvariants(fields: ReadonlyMap<string, SandboxValueOutline>): ProtocolInvariant[] {
  const all = (['invariants', 'eventually'] as const).flatMap((key) =>
    parseNamed(fields.get(key), key).map(([name, value]) => ({
      name,
      lines: parseFunction(value, name, `The invariant "${name}"`),
      ...(key === 'eventually' && { isEndCondition: true as const }),
    })),
  )
  assertNoRepeatedName(namesOfItems(all), 'eventually', 'invariants and eventually')
  return all
}

function assertNoRepeatedName(names: readonly string[], key: string, place: string): void {
  const repeated = names.find((name, i) => names.indexOf(name) < i)
  if (repeated !== undefined) throw new DescriptionError(key, `The name "${repeated}" appears twice in ${place}.`)
}

function parseEntries(outline: Outline, key: string, example: string) {
  if (outline === undefined || outline.type === 'object') return outline?.entries ?? []
  throw new DescriptionError(key, `${key} must be an object, such as ${example}.`)
}

function parsePseudocode(outline: Outline): PseudocodeProcedure[] {
  const example = "{ 'on request': { reply: 'send the reply' } }"
  const procedures = parseEntries(outline, 'pseudocode', example).map(([name, body]) => ({
    name,
    signature: name,
    lines: parseEntries(body, 'pseudocode', example).map(([line, value]) => {
      if (value.type !== 'string' || value.text.length > CUSTOM_PROTOCOL_LIMITS.nameCharacters)
        throw new DescriptionError(
          line,
          `A line of pseudocode must be a string of at most ${CUSTOM_PROTOCOL_LIMITS.nameCharacters} characters.`,
        )
      const indent = Math.min(3, 1 + Math.ceil(Math.max(0, value.text.search(/\S/)) / 2))
      return { id: customPseudocodeLineId(line), indent, text: value.text.trim() }
    }),
  }))
  const ids = procedures.flatMap(({ lines }) => lines.map(({ id }) => id.slice(customPseudocodeLineId('').length)))
  assertNoRepeatedName(ids, 'pseudocode', 'pseudocode')
  return procedures
}

function parseView(outline: Outline): ProtocolViewDescription {
  try {
    const entries = parseEntries(outline, 'view', '{ node: (state, id) => … }')
    const fields = parseFields(entries, ['colors', ...VIEW_FUNCTIONS], 'The view')
    const colors = parseEntries(fields.get('colors'), 'view.colors', "{ red: 'value-red' }").map(([word, color]) => {
      if (word !== '' && color.type === 'string' && VALUE_COLORS.includes(color.text))
        return [word, color.text] as const
      throw new DescriptionError('colors', `In view.colors, "${word}" needs one of ${VALUE_COLORS.join(', ')}.`)
    })
    const defined = VIEW_FUNCTIONS.filter((name) => fields.has(name))
    return {
      colors: new Map(colors),
      ...createRecord(defined, (name) => parseFunction(fields.get(name), name, `view.${name}`)),
    }
  } catch (error) {
    return { error: thrownErrorMessage(error) }
  }
}

function parseFields(
  entries: readonly (readonly [string, SandboxValueOutline])[],
  known: readonly string[],
  owner: string,
): ReadonlyMap<string, SandboxValueOutline> {
  const unknown = entries.find(([key]) => !known.includes(key))?.[0].slice(0, CUSTOM_PROTOCOL_LIMITS.nameCharacters)
  if (unknown === undefined) return new Map(entries)
  const advice = suggest(unknown, known) ?? `The keys are ${known.join(', ')}.`
  throw new DescriptionError(unknown, `${owner} has an unknown key "${unknown}". ${advice}`)
}

function parseNodes(outline: Outline): string[] {
  const nodes = parseStrings(outline, 'nodes', "['A', 'B']")
  const fail = (message: string) => new DescriptionError('nodes', message)
  if (nodes.length === 0 || nodes.length > CUSTOM_PROTOCOL_LIMITS.nodes)
    throw fail(`A protocol needs 1 to ${CUSTOM_PROTOCOL_LIMITS.nodes} nodes, but it has ${nodes.length}.`)
  for (const [index, node] of nodes.entries()) {
    if (!NODE_NAME.test(node))
      throw fail(
        `"${node}" is not a valid node name. Use 1 to ${CUSTOM_PROTOCOL_LIMITS.nodeNameCharacters} letters, digits, "-" and "_", and start with a letter or digit.`,
      )
    if (node in Object.prototype) throw fail(`"${node}" cannot be a node name, because JavaScript reserves it.`)
    if (nodes.indexOf(node) < index) throw fail(`The node "${node}" is listed twice.`)
  }
  return nodes
}

function parseStrings(outline: Outline, key: string, example: string): string[] {
  if (outline?.type === 'array' && outline.items.every((item) => item.type === 'string'))
    return outline.items.map(({ text }) => text)
  throw new DescriptionError(key, `${key} must be an array of strings, such as ${example}.`)
}

function parseFunction(outline: Outline, key: string, subject: string): SourceLineRange {
  if (outline?.type !== 'function') throw new DescriptionError(key, `${subject} must be a function.`)
  if (outline.isPlain) return outline.lines
  const reason = `${subject} cannot be async or a generator, because it runs in one step. Use ctx.setTimer to do something later.`
  throw new UserCodeError(reason, { line: outline.lines.from })
}

function parseNamed(outline: Outline, key: 'commands' | 'invariants' | 'eventually') {
  if (outline === undefined) return []
  if (outline.type !== 'object') throw new DescriptionError(key, `${key} must be an object of named functions.`)
  const noun = key === 'commands' ? key : 'invariants'
  if (outline.entries.length > CUSTOM_PROTOCOL_LIMITS[noun])
    throw new DescriptionError(key, `A protocol can have at most ${CUSTOM_PROTOCOL_LIMITS[noun]} ${noun}.`)
  for (const [name] of outline.entries) {
    if (name === '' || name.length > CUSTOM_PROTOCOL_LIMITS.nameCharacters)
      throw new DescriptionError(
        key,
        `The names of ${key} must have 1 to ${CUSTOM_PROTOCOL_LIMITS.nameCharacters} characters.`,
      )
    if (name in Object.prototype)
      throw new DescriptionError(name, `"${name}" cannot be a name in ${key}, because JavaScript reserves it.`)
  }
  return outline.entries
}

function parseCommand(name: string, outline: SandboxValueOutline, allNodes: readonly string[]): ProtocolCommand {
  const subject = `The command "${name}"`
  if (outline.type !== 'object') return { name, nodes: allNodes, lines: parseFunction(outline, name, subject) }
  const fields = parseFields(outline.entries, ['nodes', 'run'], subject)
  const listed = fields.get('nodes')
  const nodes = listed === undefined ? allNodes : parseStrings(listed, `${name}.nodes`, `['${allNodes[0]}']`)
  const unknown = nodes.find((node) => !allNodes.includes(node))
  if (unknown !== undefined)
    throw new DescriptionError(name, `${subject} lists "${unknown}", but the nodes are ${allNodes.join(', ')}.`)
  return { name, nodes: distinctItems(nodes), lines: parseFunction(fields.get('run'), name, `${name}.run`) }
}

function suggest(given: string, names: readonly string[]): string | undefined {
  const similar = findSpellingCorrections(given, names)
  return similar.length > 0 ? formatSuggestions(similar) : undefined
}

/**
 * Creates an error that points to a property of the exported object. The interpreter cannot report where a property is,
 * so this searches the source text. If the property is not found, the error points to `export default`.
 */
function errorAtKey(source: string, key: string, reason: string): UserCodeError {
  const start = source.search(/\bexport\s+default\b/)
  const word = /^\w+/.exec(key)?.[0] ?? 'default'
  const offset = source.slice(Math.max(0, start)).search(new RegExp(`\\b${word}['"]?\\s*[:(,]`))
  if (start < 0 && offset < 0) return new UserCodeError(reason)
  const lines = source.slice(0, Math.max(0, start) + Math.max(0, offset)).split('\n')
  return new UserCodeError(reason, { line: lines.length, column: (lines.at(-1)?.length ?? 0) + 1 })
}
