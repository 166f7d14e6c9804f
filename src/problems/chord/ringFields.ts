import { idsOfItems } from '../../engine/text/collections.ts'
import { invalidInputResult, type ParsedInput, quoteUserInput } from '../../engine/text/parsedInput.ts'
import { parseNamedIntegerLists, parsePastedIntegers } from '../../engine/text/pastedList.ts'
import { CHORD_EXERCISE_ID_BITS_RANGE } from '../../page-models/chord/ring-exercise/exerciseForm.ts'
import { type DhtId, sortIdsAscending } from '../../protocols/dht/identifiers.ts'
import type { ProblemFieldReader } from '../definition.ts'
import { refuseRepeatedName } from '../namedRows.ts'
import { type NamedId, selectNamedIds } from './idNames.ts'
import type { PracticeRing } from './ring.ts'

/** The fields have the same names as on the Chord lab's exercise page, so that its values can be passed on. */
export const RING_PROBLEM_FIELDS = { m: { label: 'ID bits (m)', width: 84 }, nodes: { label: 'Nodes', width: 300 } }
export const FINGER_NUMBERING_FIELD = { label: 'Fingers are numbered', options: { 0: 'from 0', 1: 'from 1' } }

const MAX_IDS = 32
const MAX_NAME_LENGTH = 20

export const formatRingFields = ({ bits, nodes, firstFinger = 0 }: PracticeRing) => ({ m: bits, nodes, firstFinger })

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
    if (name !== undefined && (name.length > MAX_NAME_LENGTH || !/\p{L}/u.test(name)))
      return invalidInputResult(
        `${quoteUserInput(name)} cannot be a name. Use a word of up to ${MAX_NAME_LENGTH} characters.`,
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
  maxCount = MAX_IDS,
): NamedId[] {
  const ids = fields.read(field, (text) => parseNamedIds(text, bits, minCount, maxCount))
  refuseRepeatedName(
    fields,
    field,
    ids.flatMap(({ name }) => name ?? []),
  )
  return ids
}

/** Reads one ID, which may have a name. The field's own name, as in "key = 5", is no name. */
export function readNamedId(fields: ProblemFieldReader, field: string, bits: number): NamedId {
  const [name] = /^\s*\p{L}[\p{L}\d_]*(?=\s*[=:])/u.exec(fields.texts[field] ?? '') ?? []
  if (name === undefined || name.trim().toLowerCase() === field) return { id: fields.integer(field, 0, 2 ** bits - 1) }
  return readNamedIds(fields, field, bits, 1, 1)[0] as NamedId
}

export function readRingFields(fields: ProblemFieldReader, minNodes = 1): PracticeRing {
  const bits = fields.integer('m', CHORD_EXERCISE_ID_BITS_RANGE.min, CHORD_EXERCISE_ID_BITS_RANGE.max)
  const named = readNamedIds(fields, 'nodes', bits, minNodes)
  const nodes = sortIdsAscending(idsOfItems(named))
  const shared = nodes.find((id, i) => id === nodes[i + 1])
  if (shared !== undefined) fields.refuse('nodes', `Two nodes cannot have the same ID, ${shared}.`)
  if (nodes.length < minNodes) fields.refuse('nodes', `Enter at least ${minNodes} nodes.`)
  return { bits, nodes, firstFinger: Number(fields.texts.firstFinger ?? 0), namedNodes: selectNamedIds(named) }
}

/** Reads nodes of the ring by their IDs or by their names. */
export function readNodesOnRing(
  fields: ProblemFieldReader,
  field: string,
  { bits, nodes, namedNodes = [] }: PracticeRing,
  maxCount: number,
): DhtId[] {
  const findId = (word: string) => namedNodes.find(({ name }) => name === word)?.id
  const ids = fields.read(field, (text) => {
    const withIds = text
      .replace(new RegExp(`^\\s*${field}\\s*=`, 'i'), '')
      .replace(/[^\s,;]+/g, (word) => String(findId(word) ?? word))
    return parsePastedIntegers(withIds, { min: 0, max: 2 ** bits - 1, minCount: 1, maxCount, isDistinct: true })
  })
  const missing = ids.find((id) => !nodes.includes(id))
  return missing === undefined ? ids : fields.refuse(field, `Node ${missing} is not in the list of nodes.`)
}
