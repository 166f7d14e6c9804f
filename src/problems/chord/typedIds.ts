// Reads the nodes and keys that a user types, and the way in which they are written.
import { invalidInputResult, type ParsedInput, quoteUserInput } from '../../engine/text/parsedInput.ts'
import { parseNamedIntegerLists, parsePastedIntegers, splitPastedList } from '../../engine/text/pastedList.ts'
import type { DhtId } from '../../protocols/dht/identifiers.ts'
import { type DhtNotation, MAX_NOTATION_NAME_LENGTH } from '../../protocols/dht/notation.ts'
import type { ProblemFieldReader } from '../definition.ts'
import { refuseRepeatedName } from '../namedRows.ts'
import type { PracticeRing } from './ring.ts'

/** A node or key as a textbook gives it: `10`, or `alpha = 10`. */
interface NamedId {
  readonly id: DhtId
  readonly name?: string
}

export const MAX_ID_BITS = 32
export const MAX_TYPED_IDS = 32

/** Only IDs with names may repeat, as two keys with one hash do. */
function parseNamedIds(text: string, bits: number, minCount: number, maxCount: number): ParsedInput<NamedId[]> {
  const rules = { min: 0, max: 2 ** bits - 1, minCount, maxCount }
  const plain = parsePastedIntegers(text, { ...rules, isDistinct: true })
  if (plain.ok) return { ok: true, value: plain.value.map((id) => ({ id })) }
  // Without a sign between a name and its ID, a word is more likely a typing mistake.
  if (!/[=:(\t|]/.test(text)) return plain
  const groups = parseNamedIntegerLists(text, rules)
  if (!groups.ok) return groups
  const ids: NamedId[] = []
  for (const { name, values } of groups.value) {
    if (name === undefined && new Set(values).size < values.length) return plain
    if (name !== undefined && values.length !== 1)
      return invalidInputResult(`Give ${quoteUserInput(name)} exactly one ID. Write IDs without names first.`)
    if (name !== undefined && (name.length > MAX_NOTATION_NAME_LENGTH || !/\p{L}/u.test(name)))
      return invalidInputResult(
        `${quoteUserInput(name)} cannot be a name. Use a word of up to ${MAX_NOTATION_NAME_LENGTH} characters.`,
      )
    ids.push(...values.map((id) => ({ id, name })))
  }
  return { ok: true, value: ids }
}

export function readNamedIds(
  fields: ProblemFieldReader,
  field: string,
  bits: number,
  minCount: number,
  maxCount = MAX_TYPED_IDS,
): NamedId[] {
  const ids = fields.read(field, (text) => {
    const parsed = parseNamedIds(text, bits, minCount, maxCount)
    const withMoreBits = parsed.ok ? undefined : parseNamedIds(text, MAX_ID_BITS, minCount, maxCount)
    if (!withMoreBits?.ok) return parsed
    const largest = Math.max(...withMoreBits.value.map(({ id }) => id))
    return invalidInputResult(`ID ${largest} is too large for m = ${bits}. It needs m = ${largest.toString(2).length}.`)
  })
  refuseRepeatedName(
    fields,
    field,
    ids.flatMap(({ name }) => name ?? []),
  )
  return ids
}

/** Reads one ID, which may have a new name or be a name of the ring. The field's own name, as in "key = 5", is no name. */
export function readNamedId(
  fields: ProblemFieldReader,
  field: string,
  { bits, notation }: PracticeRing,
  kind: 'node' | 'key',
): NamedId {
  const text = (fields.texts[field] ?? '').trim()
  const idsByName = new Map(Object.entries(notation?.[`${kind}Names`] ?? {}))
  const known = idsByName.get(text)
  if (known !== undefined) return { id: known, name: text }
  const [name] = /^\p{L}[^\s=:]*(?=\s*[=:])/u.exec(text) ?? []
  if (name === undefined || name.toLowerCase() === field) return { id: fields.integer(field, 0, 2 ** bits - 1) }
  const named = readNamedIds(fields, field, bits, 1, 1)[0] as NamedId
  const earlier = idsByName.get(name) ?? named.id
  return earlier === named.id ? named : fields.refuse(field, `${quoteUserInput(name)} already has the ID ${earlier}.`)
}

/** Reads nodes of the ring by their IDs or by their names. */
export function readNodesOnRing(
  fields: ProblemFieldReader,
  field: string,
  { bits, nodes, notation }: PracticeRing,
  maxCount: number,
): DhtId[] {
  const idsByName = new Map(Object.entries(notation?.nodeNames ?? {}))
  const ids = fields.read(field, (text) => {
    const withIds = text
      .replace(new RegExp(`^\\s*${field}\\s*=`, 'i'), '')
      .replace(/[^\s,;]+/g, (word) => String(idsByName.get(word) ?? word))
    return parsePastedIntegers(withIds, { min: 0, max: 2 ** bits - 1, minCount: 1, maxCount, isDistinct: true })
  })
  const missing = ids.find((id) => !nodes.includes(id))
  return missing === undefined ? ids : fields.refuse(field, `Node ${missing} is not in the list of nodes.`)
}

const PREFIXES = { node: ['N', 'n'], key: ['K', 'k'] } as const

/** Adds to the ring's notation how a field writes its IDs: with a letter, as in "N80", or with names. */
export function withTypedNotation<Ring extends PracticeRing>(
  ring: Ring,
  kind: 'node' | 'key',
  text: string | undefined,
  ids: readonly NamedId[],
): Ring {
  // In "N1 = 80", the letter is part of a name.
  const words = splitPastedList(text ?? '').filter((word) => ids.every(({ name }) => name !== word))
  const prefix = PREFIXES[kind].find((letter) => words.some((word) => new RegExp(`^${letter}\\d+$`).test(word)))
  const named = ids.flatMap(({ id, name }) => (name === undefined ? [] : [[name, id] as const]))
  if (prefix === undefined && named.length === 0) return ring
  const notation: DhtNotation = {
    ...(prefix && { [`${kind}Prefix`]: prefix }),
    ...ring.notation,
    ...(named.length > 0 && { [`${kind}Names`]: { ...ring.notation?.[`${kind}Names`], ...Object.fromEntries(named) } }),
  }
  return { ...ring, notation }
}

/** The inverse of `readNamedIds`. It writes the IDs without names first. */
export function formatTypedIds(
  ids: readonly DhtId[],
  prefix = '',
  names: Readonly<Record<string, DhtId>> = {},
): string {
  const named = Object.entries(names).filter(([, id]) => ids.includes(id))
  const unnamed = ids.filter((id) => named.every(([, other]) => other !== id))
  return [...unnamed.map((id) => `${prefix}${id}`), ...named.map(([name, id]) => `${name} = ${id}`)].join(', ')
}
