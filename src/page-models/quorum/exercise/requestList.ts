import { distinctItems } from '../../../engine/text/collections.ts'
import { invalidInputResult, type ParsedInput, quoteUserInput } from '../../../engine/text/parsedInput.ts'
import { parsePastedInteger, splitPastedList } from '../../../engine/text/pastedList.ts'
import type { QuorumScriptStep } from '../../../experiments/quorum/requestRun.ts'
import { QUORUM_LEVEL_NAMES, type QuorumLevel } from '../../../protocols/quorum/votes.ts'

export const MAX_QUORUM_REQUEST_LINES = 20
export const MAX_QUORUM_REQUEST_CHARACTERS = 2000

interface ListLimits {
  readonly nodes: readonly string[]
  readonly totalVotes: number
}

const VERBS = ['put', 'write', 'get', 'read', 'crash', 'recover'] as const

/** Parses lines such as "crash N3", "put 1 ALL" and "get R=2 from N1, N2". A semicolon also ends a line. */
export function parseQuorumRequestList(text: string, limits: ListLimits): ParsedInput<QuorumScriptStep[]> {
  if (text.length > MAX_QUORUM_REQUEST_CHARACTERS)
    return invalidInputResult(`Enter at most ${MAX_QUORUM_REQUEST_CHARACTERS} characters.`)
  const entries: QuorumScriptStep[] = []
  const down = new Set<string>()
  for (const [i, line] of text.split(/[\n;]/).entries()) {
    const words = splitPastedList(line.replace(/^\s*\d+[.)]\s/, '').replace(/\s*=\s*/g, '='))
    if (words.length === 0) continue
    const entry = parseEntry(words, limits, down)
    if (!entry.ok) return invalidInputResult(`Line ${i + 1}: ${entry.error}`)
    entries.push(entry.value)
  }
  if (entries.length > MAX_QUORUM_REQUEST_LINES)
    return invalidInputResult(`Enter at most ${MAX_QUORUM_REQUEST_LINES} lines.`)
  return entries.some((entry) => entry.do === 'put' || entry.do === 'get')
    ? { ok: true, value: entries }
    : invalidInputResult('Enter at least one put or get.')
}

/** @param down The replicas that have crashed in earlier lines. This function updates the set. */
function parseEntry(
  [first = '', ...words]: string[],
  limits: ListLimits,
  down: Set<string>,
): ParsedInput<QuorumScriptStep> {
  const verb = VERBS.find((name) => name === first.toLowerCase())
  if (verb === undefined) return invalidInputResult(`${quoteUserInput(first)} is not put, get, crash or recover.`)
  if (verb === 'put' || verb === 'write') return parsePut(words, limits)
  if (verb === 'get' || verb === 'read') return parseGet(words, limits)
  const nodes = parseReplicas(words, limits)
  if (!nodes.ok) return nodes
  for (const node of nodes.value) {
    if (down.has(node) === (verb === 'crash'))
      return invalidInputResult(`${node} is already ${down.has(node) ? 'down' : 'up'}.`)
    if (!down.delete(node)) down.add(node)
  }
  return { ok: true, value: { do: verb, nodes: nodes.value } }
}

function parsePut([value = '', ...words]: string[], limits: ListLimits): ParsedInput<QuorumScriptStep> {
  // Reject a level such as ALL as the value, because in "put ALL" the user has probably forgotten the value.
  if (!/^[\p{L}\d_.-]{1,12}$/u.test(value) || findLevelName(value) !== undefined)
    return invalidInputResult('a put needs a value of up to 12 letters or digits, as in “put v1 QUORUM”.')
  const level = parseLevel(words, 'W', limits)
  return level.ok ? { ok: true, value: { do: 'put', value, level: level.value } } : level
}

function parseGet(words: string[], limits: ListLimits): ParsedInput<QuorumScriptStep> {
  const split = words.findIndex((word) => word.toLowerCase() === 'from')
  const level = parseLevel(split < 0 ? words : words.slice(0, split), 'R', limits)
  if (!level.ok) return level
  if (split < 0) return { ok: true, value: { do: 'get', level: level.value } }
  const from = parseReplicas(words.slice(split + 1), limits)
  return from.ok ? { ok: true, value: { do: 'get', level: level.value, from: from.value } } : from
}

const findLevelName = (word: string) => QUORUM_LEVEL_NAMES.find((name) => name === word.toUpperCase())

function parseLevel(
  words: string[],
  letter: 'W' | 'R',
  { totalVotes }: ListLimits,
): ParsedInput<QuorumLevel | undefined> {
  if (words.length === 0) return { ok: true, value: undefined }
  const text = words.join(' ').replace(new RegExp(`^(?:(?:at|with) )?(?:${letter}=)?`, 'i'), '')
  const size = parsePastedInteger(text, { min: 1, max: totalVotes })
  const value = findLevelName(text) ?? (size.ok && /^\d/.test(text) ? size.value : undefined)
  return value === undefined
    ? invalidInputResult(
        `${quoteUserInput(words.join(' '))} is not ONE, QUORUM, ALL or a number from 1 to ${totalVotes}.`,
      )
    : { ok: true, value }
}

function parseReplicas(words: string[], { nodes }: ListLimits): ParsedInput<string[]> {
  const names = words.map((word) => `N${word.replace(/^n/i, '')}`)
  const unknown = words.find((_, i) => !nodes.includes(names[i] as string))
  const range = `from N1 to N${nodes.length}`
  if (unknown !== undefined) return invalidInputResult(`${quoteUserInput(unknown)} is not a replica ${range}.`)
  return names.length === 0 ? invalidInputResult(`name a replica ${range}.`) : { ok: true, value: distinctItems(names) }
}
