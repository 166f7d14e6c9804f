import * as v from 'valibot'
import { textSchema } from '../../engine/scenario/schema.ts'
import { optionalField, strictObjectSchema } from '../../engine/scenario/schemaHelpers.ts'
import type { DhtId } from './identifiers.ts'
import { numericIdSchema } from './schema.ts'

export const MAX_NOTATION_NAME_LENGTH = 40

const names = v.record(textSchema(MAX_NOTATION_NAME_LENGTH), numericIdSchema)

export const dhtNotationSchema = optionalField(
  'How figures and sentences write the nodes and keys. It does not change the run or its result.',
  strictObjectSchema({
    nodePrefix: optionalField('The letter before the identifier of a node, as in N80.', v.picklist(['N', 'n'])),
    keyPrefix: optionalField('The letter before the identifier of a key, as in K42.', v.picklist(['K', 'k'])),
    nodeNames: optionalField('Maps the name of a node to its identifier.', names),
    keyNames: optionalField('Maps the name of a key to its identifier.', names),
  }),
)

export type DhtNotation = NonNullable<v.InferOutput<typeof dhtNotationSchema>>

export const formatNodeId = (id: DhtId, notation: DhtNotation | undefined): string =>
  `${notation?.nodePrefix ?? ''}${id}`

export const formatKeyId = (id: DhtId, notation: DhtNotation | undefined): string => `${notation?.keyPrefix ?? ''}${id}`

/** A whole number that is not a count or a share, as in "and 3 more" or "50%". */
const NUMBER = String.raw`\d+(?![\d%]|[.,]\d| more)`
const ID = String.raw`\[?${NUMBER}\]?`
const LIST = `${NUMBER}(?:, ${NUMBER})*`
/** In "node 2 = 80", the words before the equals sign are a name. */
const afterNoun = (noun: string) =>
  String.raw`\b${noun} ${ID}(?! = )|\b${noun}s ${ID}(?:, ${ID})*(?:,? (?:and|or) ${ID})*`

/** Every number in a match is of that kind. Identifiers and the ends of intervals are positions, so they stay plain. */
const PHRASES = {
  node: [
    afterNoun('node'),
    // A chip, a path and a successor list
    String.raw`(?<![\w\]])\[\d+\]|\b\d+(?: → \d+)+`,
    String.raw`\[${LIST}(?: …)?\](?= from its successor list)|(?<=successor list\b[^.]*)\[${LIST}(?: …)?\]`,
    // A pointer
    String.raw`(?<=(?:successor|predecessor) )from (?:\d+|nil) to (?:\d+|nil)`,
    String.raw`(?<=because )\d+ lies between \d+ and \d+|\b\d+(?=’s predecessor|\.succ\b|\.pred\b)`,
    // A message
    String.raw`\b(?:join|notify|leave)\(\d+\)|\b(?:succ|pred|next|owner) = \d+`,
    `(?<=, list |(?:^|“|message )successors )${LIST}`,
    // A milestone
    String.raw`(?<=node \w+ (?:points to|marks) |key \w+ (?:stored on|read from) )\d+`,
    // An action, such as "join 50 through 15"
    String.raw`(?<=\b(?:join|create|leave|crash|recover|stabilize|reconcile|update|fingers|check predecessor) )\d+(?=$|,| and [a-z]| through|”)`,
    String.raw`(?<=join (?:\w+ )?through |(?:lookup|get|put) \w+ (?:= \S+ )?from )\d+`,
  ],
  key: [
    String.raw`\bkeys ${NUMBER} to ${NUMBER}`,
    afterNoun('key'),
    String.raw`\b(?:lookup|get|put|next)\(\d+\)|\b(?:replicate|release|no route to) ${LIST}`,
    String.raw`(?<=\b(?:lookup|get|put) )\d+(?=$| from | = )`,
  ],
}
const PATTERNS = { node: new RegExp(PHRASES.node.join('|'), 'gi'), key: new RegExp(PHRASES.key.join('|'), 'gi') }

/** The text that the notation puts before a number, by the position of that number. */
export type NotationPrefixes = ReadonlyMap<number, string>

/** Finds the nodes and keys of a text by the words around them. With `hasNames`, a first mention gets its name. */
export function findNotationPrefixes(text: string, notation: DhtNotation, hasNames = false): NotationPrefixes {
  const prefixes = new Map<number, string>()
  for (const kind of ['node', 'key'] as const) {
    const letter = notation[`${kind}Prefix`] ?? ''
    const names = Object.entries((hasNames && notation[`${kind}Names`]) || {})
    const unmentioned = Map.groupBy(
      names.filter(([name]) => !text.includes(`${name} = `)),
      ([, id]) => id,
    )
    for (const phrase of text.matchAll(PATTERNS[kind])) {
      const isAfterNoun = phrase[0].toLowerCase().startsWith(`${kind} `)
      for (const { 0: digits, index } of phrase[0].matchAll(/\d+/g)) {
        const named = (isAfterNoun && unmentioned.get(Number(digits))) || []
        if (isAfterNoun) unmentioned.delete(Number(digits))
        prefixes.set(phrase.index + index, named.map(([name]) => `${name} = `).join('') + letter)
      }
    }
  }
  return prefixes
}

/** @param start the position of `text` in the text in which the prefixes were found. */
export const insertNotationPrefixes = (text: string, prefixes: NotationPrefixes, start = 0): string =>
  text.replace(/\d+/g, (digits, index: number) => `${prefixes.get(start + index) ?? ''}${digits}`)

/** Writes the nodes and keys of a text in the notation, without their names. */
export const writeInNotation = (text: string, notation?: DhtNotation): string =>
  notation ? insertNotationPrefixes(text, findNotationPrefixes(text, notation)) : text

/** Reads a node or a key that the user has typed with its letter, or as one of the notation's names. */
export function parseIdInNotation(text: string, kind: 'node' | 'key', notation: DhtNotation = {}): DhtId | undefined {
  const named = new Map(Object.entries(notation[`${kind}Names`] ?? {})).get(text)
  const letter = notation[`${kind}Prefix`]
  return named ?? (letter && new RegExp(String.raw`^${letter}\d+$`, 'i').test(text) ? Number(text.slice(1)) : undefined)
}
