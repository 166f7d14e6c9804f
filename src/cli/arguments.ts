import { parseArgs } from 'node:util'
import type { Fault } from '../engine/scenario/fault.ts'
import { alike, formatSuggestions } from '../engine/text/alike.ts'

/** What follows a verb. */
export interface Arguments {
  /** What is no option, in order: files, names. */
  readonly operands: readonly string[]
  readonly options: Options
}

/** What the help says of an option. */
export interface Option {
  readonly default?: string
  readonly means: string
}

/** Values by the names of their options, without the dashes; undefined where the value is missing. */
export type Options = Readonly<Record<string, string | undefined>>

/**
 * Reads options wherever they stand, as `--name value` or `--name=value`; a switch has no value. Whether the verb has
 * them is for `optionFaults` to say.
 */
export function argumentsOf(args: readonly string[], switches: readonly string[]): Arguments {
  const named = args.flatMap((arg) => /^--([^=]+)/.exec(arg)?.[1] ?? [])
  const { tokens } = parseArgs({
    args: [...args],
    strict: false,
    tokens: true,
    options: Object.fromEntries(named.map((name) => [name, { type: switches.includes(name) ? 'boolean' : 'string' }])),
  })
  const operands: string[] = []
  const options: Record<string, string | undefined> = Object.create(null)
  for (const token of tokens) {
    if (token.kind === 'positional') operands.push(token.value)
    if (token.kind !== 'option') continue
    const isNextOption = !token.inlineValue && token.value?.startsWith('--')
    const name = token.rawName.startsWith('--') ? token.name : token.rawName
    options[name] = isNextOption ? undefined : token.value
  }
  return { operands, options }
}

/** What is wrong with options: a name that is unknown, with the one that was probably meant; a missing value. */
export function optionFaults(options: Options, known: readonly string[], switches: readonly string[] = []): Fault[] {
  return Object.entries(options).flatMap(([name, value]): Fault[] => {
    const path = name.startsWith('-') ? name : `--${name}`
    if (switches.includes(name)) return value === undefined ? [] : [{ path, text: 'this option does not take a value' }]
    if (known.includes(name)) return value === undefined ? [{ path, text: 'this option needs a value' }] : []
    const all = [...known, ...switches]
    const others = all.length === 0 ? 'This command has no options.' : `The options are ${dashed(all)}.`
    return [{ path, text: `unknown option. ${meant(name, all, '--') ?? others}` }]
  })
}

const dashed = (names: readonly string[]) => names.map((name) => `--${name}`).join(', ')

/** Asks whether a misspelt name means one of those that are most like it; undefined where none is. */
export function meant(given: string, names: readonly string[], before: string = ''): string | undefined {
  const found = alike(given, names).map((name) => `${before}${name}`)
  return found.length === 0 ? undefined : formatSuggestions(found)
}
