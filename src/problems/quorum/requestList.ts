import { distinctItems, withoutItems } from '../../engine/text/collections.ts'
import { invalidInputResult, type ParsedInput, quoteUserInput } from '../../engine/text/parsedInput.ts'
import { isTitleRow, parsePastedInteger, splitPastedList } from '../../engine/text/pastedList.ts'
import { normalizePastedText } from '../../engine/text/pastedNumber.ts'
import { QUORUM_SCRIPT_CLIENTS, type QuorumScriptStep } from '../../experiments/quorum/requestRun.ts'
import { QUORUM_LEVEL_NAMES, type QuorumLevel } from '../../protocols/quorum/votes.ts'

export const MAX_QUORUM_REQUEST_LINES = 20
const MAX_QUORUM_REQUEST_CHARACTERS = 2000

interface ListLimits {
  readonly nodes: readonly string[]
  readonly totalVotes: number
}

/** The faults that earlier lines have caused. */
interface NetworkStatus {
  readonly down: Set<string>
  /** The groups of the current partition. Without a partition, one group has all replicas. */
  groups: readonly (readonly string[])[]
}

export const QUORUM_REQUEST_SYNTAX =
  'Write one line for each step: “put v1 QUORUM”, “put v2 to N1, N2”, “get R=2 from N1, N2”, “crash N3”, “recover N3”, “partition N1 N2 | N3” or “heal”. During a partition, a request uses the first group, or another group with “get via N3”.'

const ROW_NUMBER_AND_MARGINS = /^[\s|]*(?:\d+[.)]?[\s|,]+)?|[\s|]+$/g
const VERBS = ['put', 'write', 'get', 'read', 'crash', 'recover'] as const

/** Parses lines such as "crash N3", "put 1 ALL" and "get R=2 from N1, N2". A semicolon also ends a line. */
export function parseQuorumRequestList(text: string, limits: ListLimits): ParsedInput<QuorumScriptStep[]> {
  if (text.length > MAX_QUORUM_REQUEST_CHARACTERS)
    return invalidInputResult(`Enter at most ${MAX_QUORUM_REQUEST_CHARACTERS} characters.`)
  const entries: QuorumScriptStep[] = []
  const status: NetworkStatus = { down: new Set(), groups: [limits.nodes] }
  let lineCount = 0
  for (const [i, line] of normalizePastedText(text)
    .split(/\r\n?|[\n;]/)
    .entries()) {
    const step = line.replace(ROW_NUMBER_AND_MARGINS, '')
    // A bar separates the groups of a partition. In any other line, it separates the cells of a Markdown table.
    const groupSeparator = /^\W*partition/i.test(step) ? /(?<!partition\s*)\||\/|}[\s,]*{/gi : /\//g
    const words = splitPastedList(step.replace(groupSeparator, ' / ').replace(/\s*=\s*/g, '='))
    if (words.length === 0 || (lineCount === 0 && isTitleRow(step))) continue
    const entry = parseLine(words, limits, status)
    if (!entry.ok) return invalidInputResult(`Line ${i + 1}: ${entry.error}`)
    entries.push(...entry.value)
    lineCount++
  }
  if (lineCount > MAX_QUORUM_REQUEST_LINES)
    return invalidInputResult(`Enter at most ${MAX_QUORUM_REQUEST_LINES} lines.`)
  return entries.some((entry) => entry.do === 'put' || entry.do === 'get')
    ? { ok: true, value: entries }
    : invalidInputResult('Enter at least one put or get.')
}

const toNetworkStep = (groups: NetworkStatus['groups']): QuorumScriptStep =>
  groups.length > 1 ? { do: 'partition', groups } : { do: 'heal' }

/** Parses a line, and places the client of a request in the partition. This function updates `status`. */
function parseLine(words: string[], limits: ListLimits, status: NetworkStatus): ParsedInput<QuorumScriptStep[]> {
  if (/^(?:partition|heal)$/i.test(words[0] ?? '')) {
    const groups = /^h/i.test(words[0] ?? '')
      ? { ok: true as const, value: [limits.nodes] }
      : parseGroups(words.slice(1), limits)
    if (!groups.ok) return groups
    status.groups = groups.value
    return { ok: true, value: [toNetworkStep(status.groups)] }
  }
  // The first word after “put” is its value, even if that word is “to”.
  const split = words.findIndex(
    (word, i) => /^(?:to|via)$/i.test(word) && (i > 1 || /^(?:get|read)$/i.test(words[0] ?? '')),
  )
  const entry = parseEntry(split < 0 ? words : words.slice(0, split), limits, status.down)
  if (!entry.ok) return entry
  const step = entry.value
  if ((step.do !== 'put' && step.do !== 'get') || (split < 0 && status.groups.length === 1))
    return { ok: true, value: [step] }
  const named = split < 0 ? undefined : parseReplicas(words.slice(split + 1), limits)
  if (named?.ok === false) return named
  const [entrance] = named?.value ?? (step.do === 'get' ? step.from : undefined) ?? []
  const group = status.groups.find((members) => entrance === undefined || members.includes(entrance)) ?? []
  const reached = /^to$/i.test(words[split] ?? '') ? group.filter((node) => named?.value.includes(node)) : group
  // Groups may overlap, so the client gets a group of its own with the replicas that it reaches.
  const withClient = [...status.groups, [QUORUM_SCRIPT_CLIENTS[step.do], ...reached]]
  return { ok: true, value: [toNetworkStep(withClient), step, toNetworkStep(status.groups)] }
}

/** Parses groups such as "N1 N2 / N3". The replicas that no group names form the last group. */
function parseGroups(words: string[], limits: ListLimits): ParsedInput<string[][]> {
  const groups: string[][] = []
  for (const text of words.join(' ').split('/')) {
    const group = parseReplicas(splitPastedList(text), limits)
    if (!group.ok) return group
    const repeated = group.value.find((node) => groups.flat().includes(node))
    if (repeated) return invalidInputResult(`${repeated} is in two groups.`)
    groups.push(group.value)
  }
  const rest = withoutItems(limits.nodes, groups.flat())
  if (rest.length > 0) groups.push(rest)
  return groups.length > 1
    ? { ok: true, value: groups }
    : invalidInputResult('a partition needs two groups, as in “partition N1 | N2”.')
}

/** @param down The replicas that have crashed in earlier lines. This function updates the set. */
function parseEntry(
  [first = '', ...words]: string[],
  limits: ListLimits,
  down: Set<string>,
): ParsedInput<QuorumScriptStep> {
  const verb = VERBS.find((name) => name === first.toLowerCase())
  if (verb === undefined)
    return invalidInputResult(`${quoteUserInput(first)} is not put, get, crash, recover, partition or heal.`)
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

export function parseReplicas(words: string[], { nodes }: ListLimits): ParsedInput<string[]> {
  const names = words.map((word) => `N${word.replace(/^n/i, '')}`)
  const unknown = words.find((_, i) => !nodes.includes(names[i] as string))
  const range = `from N1 to N${nodes.length}`
  if (unknown !== undefined) return invalidInputResult(`${quoteUserInput(unknown)} is not a replica ${range}.`)
  return names.length === 0 ? invalidInputResult(`name a replica ${range}.`) : { ok: true, value: distinctItems(names) }
}
