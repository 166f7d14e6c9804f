// Reads and writes the servers and keys of a consistent hashing problem.
import { createArray, findByName, namesOfItems } from '../../engine/text/collections.ts'
import { invalidInputResult, type ParsedInput, quoteUserInput } from '../../engine/text/parsedInput.ts'
import { parseNamedIntegerLists } from '../../engine/text/pastedList.ts'
import { formatMachineLabel } from './machineLabel.ts'

export interface HashRingServer {
  readonly name: string
  readonly positions: readonly number[]
}

export interface HashedKey {
  readonly name?: string
  readonly hash: number
}

/** The inputs of the consistent hashing exercise. */
export interface HashingExercise {
  /** Positions range from 0 to `size` - 1. */
  readonly size: number
  readonly servers: readonly HashRingServer[]
  readonly keys: readonly HashedKey[]
  /** At most one of `added` and `removed` is present. */
  readonly added?: HashRingServer
  readonly removed?: string
}

export const HASHING_EXERCISE_LIMITS = { size: 1e15, positions: 32, addedPositions: 8, keys: 30 } as const

const SERVER_NAME = /^[\p{L}\d][\p{L}\d._-]{0,11}$/u
/**
 * Matches the words that must be read as server names in this exercise. Without this pattern, the shared list parser
 * would skip a word such as "key:", and would read "node1" as the number 1.
 */
const ALWAYS_SERVER_NAME = /^(?:[nk]|node_?\d+):?$|^(?:node|key|id|server|position|hash|value|vote|at):$/i

const invalidName = (name: string) =>
  invalidInputResult(`${quoteUserInput(name)} is not a name of up to 12 letters and digits.`)

/**
 * Parses servers such as "A: 10, 55; B: 30". A number that follows no name is a server of its own, and gets the first
 * letter that is not in `takenNames`. "10 servers" gives evenly spaced positions.
 */
export function parseHashRingServers(
  text: string,
  size: number,
  takenNames: readonly string[] = [],
): ParsedInput<HashRingServer[]> {
  const rules = {
    min: 0,
    max: size - 1,
    maxCount: HASHING_EXERCISE_LIMITS.positions,
    isDistinct: true,
    allowsDecimals: true,
  }
  const [, count] = /^\s*(\d\d?) +servers\s*$/i.exec(text) ?? []
  const positions = count ? createArray(Number(count), (i) => Math.floor((i * size) / Number(count))).join(', ') : text
  const parsed = parseNamedIntegerLists(positions.replaceAll('°', ''), rules, ALWAYS_SERVER_NAME)
  if (!parsed.ok) return parsed
  const positionsByName = new Map<string, number[]>()
  const unnamed: number[] = []
  for (const { name, values } of parsed.value) {
    if (name === undefined) unnamed.push(...values)
    else if (SERVER_NAME.test(name)) positionsByName.set(name, [...(positionsByName.get(name) ?? []), ...values])
    else return invalidName(name)
  }
  const named = [...positionsByName].map(([name, positions]) => ({ name, positions }))
  const empty = named.find(({ positions }) => positions.length === 0)
  if (empty) return invalidInputResult(`Server ${quoteUserInput(empty.name)} has no position.`)
  if (parsed.value.length === 0) return invalidInputResult('Enter a server and its positions, such as “A: 1, 5”.')
  const letters = createArray(3 * HASHING_EXERCISE_LIMITS.positions, formatMachineLabel).filter(
    (name) => !positionsByName.has(name) && !takenNames.includes(name),
  )
  const lettered = unnamed.map((position, i) => ({ name: letters[i] as string, positions: [position] }))
  return { ok: true, value: [...lettered, ...named] }
}

export const formatHashRingServers = (servers: readonly HashRingServer[]): string =>
  servers.map(({ name, positions }) => `${name}: ${positions.join(', ')}`).join('; ')

/** Parses the server that is added. Its name and its positions must be new. */
export function parseAddedServer(
  text: string,
  { size, servers }: Pick<HashingExercise, 'size' | 'servers'>,
): ParsedInput<HashRingServer> {
  const names = namesOfItems(servers)
  const parsed = parseHashRingServers(text, size, names)
  if (!parsed.ok) return parsed
  const { name } = parsed.value[0] as HashRingServer
  if (parsed.value.length > 1 && /\p{L}|:/u.test(text)) return invalidInputResult('Enter only one server.')
  if (names.includes(name)) return invalidInputResult(`Server ${quoteUserInput(name)} already exists.`)
  const positions = parsed.value.flatMap((server) => server.positions)
  const { addedPositions } = HASHING_EXERCISE_LIMITS
  if (positions.length > addedPositions) return invalidInputResult(`Enter at most ${addedPositions} positions.`)
  for (const position of positions) {
    const holder = servers.find((server) => server.positions.includes(position))
    if (holder) return invalidInputResult(`Server ${holder.name} already has position ${position}.`)
  }
  return { ok: true, value: { name, positions } }
}

export function parseRemovedServer(text: string, servers: readonly HashRingServer[]): ParsedInput<string> {
  const wanted = text.trim()
  const server = findByName(servers, wanted) ?? servers.find(({ name }) => name.toLowerCase() === wanted.toLowerCase())
  if (server === undefined)
    return invalidInputResult(wanted ? `There is no server ${quoteUserInput(wanted)}.` : 'Enter a name.')
  return servers.length === 1
    ? invalidInputResult('The last server cannot be removed.')
    : { ok: true, value: server.name }
}

/** Parses keys such as "5, 18" or "ann: 12, bob: 40". */
export function parseHashedKeys(text: string, size: number): ParsedInput<HashedKey[]> {
  const rules = {
    min: 0,
    max: size - 1,
    minCount: 1,
    maxCount: HASHING_EXERCISE_LIMITS.keys,
    isDistinct: true,
    allowsDecimals: true,
  }
  const parsed = parseNamedIntegerLists(text.replaceAll('°', ''), rules)
  if (!parsed.ok) return parsed
  const keys: HashedKey[] = []
  for (const { name, values } of parsed.value) {
    if (name !== undefined && !SERVER_NAME.test(name)) return invalidName(name)
    if (name !== undefined && values.length !== 1)
      return invalidInputResult(`Key ${quoteUserInput(name)} needs exactly one hash, as in “${name}: 12”.`)
    keys.push(...values.map((hash) => (name === undefined ? { hash } : { name, hash })))
  }
  return { ok: true, value: keys }
}

export const formatKeysWithHashes = (keys: readonly HashedKey[]): string =>
  keys.map(({ name, hash }) => (name ? `${name}: ${hash}` : hash)).join(', ')
