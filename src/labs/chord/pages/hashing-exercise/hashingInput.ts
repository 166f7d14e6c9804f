import {
  invalidInput,
  type ParsedInput,
  parsePastedInteger,
  parsePastedIntegers,
  quoteEntry,
  splitPastedList,
  urlFieldFromParser,
} from '../../../../engine/text/pastedList.ts'
import { createUrlCodecFromFields, urlChoiceField } from '../../../../engine/text/urlCodec.ts'
import { formatMachineLabel } from '../../layout/virtualNodeMachines.ts'

export interface HashRingServer {
  readonly name: string
  readonly positions: readonly number[]
}

/** The inputs of the consistent hashing exercise. */
export interface HashingExercise {
  /** Positions range from 0 to `size` - 1. */
  readonly size: number
  readonly servers: readonly HashRingServer[]
  readonly keys: readonly number[]
  readonly question: 'owners' | 'add' | 'remove'
  readonly added: HashRingServer
  readonly removed: string
}

export const HASHING_EXERCISE_LIMITS = { size: 2 ** 32, positions: 32, addedPositions: 8, keys: 30 } as const

const SERVER_NAME = /^[\p{L}\d][\p{L}\d._-]{0,11}$/u
const FILLER_WORD = /^(servers?|nodes?|at|positions?)$/i

/**
 * Parses servers such as "A: 10, 55; B: 30". A word, or anything before a colon or an equals sign, is a name. A number
 * that follows no name is a server of its own, and gets the first letter that is not in `takenNames`.
 */
function parseServerList(text: string, size: number, takenNames: readonly string[]): ParsedInput<HashRingServer[]> {
  const positionsByName = new Map<string, number[]>()
  const unnamed: number[] = []
  const taken = new Set<number>()
  let current = unnamed
  for (const entry of splitPastedList(text.replace(/\s*(?:[:=→@]|->)/g, ': '))) {
    const word = entry.replace(/:$/, '')
    if (word === '' || FILLER_WORD.test(word)) continue
    if (entry.endsWith(':') || /^(?![nk]\d+$)\p{L}/iu.test(entry)) {
      if (!SERVER_NAME.test(word))
        return invalidInput(`${quoteEntry(word)} is not a name of up to 12 letters and digits.`)
      current = positionsByName.get(word) ?? []
      positionsByName.set(word, current)
      continue
    }
    const position = parsePastedInteger(entry, { min: 0, max: size - 1 })
    if (!position.ok) return position
    if (taken.has(position.value)) return invalidInput(`Position ${position.value} appears twice.`)
    if (taken.size === HASHING_EXERCISE_LIMITS.positions) return invalidInput(`Enter at most ${taken.size} positions.`)
    taken.add(position.value)
    current.push(position.value)
  }
  const named = [...positionsByName].map(([name, positions]) => ({ name, positions }))
  const empty = named.find(({ positions }) => positions.length === 0)
  if (empty) return invalidInput(`Server ${quoteEntry(empty.name)} has no position.`)
  if (taken.size === 0) return invalidInput('Enter a server and its positions, such as “A: 1, 5”.')
  const letters = Array.from({ length: 3 * HASHING_EXERCISE_LIMITS.positions }, (_, i) => formatMachineLabel(i)).filter(
    (name) => !positionsByName.has(name) && !takenNames.includes(name),
  )
  const lettered = unnamed.map((position, i) => ({ name: letters[i] as string, positions: [position] }))
  return { ok: true, value: [...lettered, ...named] }
}

export const parseHashRingServers = (text: string, size: number) => parseServerList(text, size, [])

export const formatHashRingServers = (servers: readonly HashRingServer[]): string =>
  servers.map(({ name, positions }) => `${name}: ${positions.join(', ')}`).join('; ')

export const formatAddedServer = (server: HashRingServer): string => formatHashRingServers([server])

/** Parses the server that is added. Its name and its positions must be new. */
export function parseAddedServer(
  text: string,
  { size, servers }: Pick<HashingExercise, 'size' | 'servers'>,
): ParsedInput<HashRingServer> {
  const names = servers.map(({ name }) => name)
  const parsed = parseServerList(text, size, names)
  if (!parsed.ok) return parsed
  const { name } = parsed.value[0] as HashRingServer
  if (parsed.value.length > 1 && /\p{L}|:/u.test(text)) return invalidInput('Enter only one server.')
  if (names.includes(name)) return invalidInput(`Server ${quoteEntry(name)} already exists.`)
  const positions = parsed.value.flatMap((server) => server.positions)
  const { addedPositions } = HASHING_EXERCISE_LIMITS
  if (positions.length > addedPositions) return invalidInput(`Enter at most ${addedPositions} positions.`)
  for (const position of positions) {
    const holder = servers.find((server) => server.positions.includes(position))
    if (holder) return invalidInput(`Server ${holder.name} already has position ${position}.`)
  }
  return { ok: true, value: { name, positions } }
}

export function parseRemovedServer(text: string, servers: readonly HashRingServer[]): ParsedInput<string> {
  const wanted = text.trim()
  const server =
    servers.find(({ name }) => name === wanted) ??
    servers.find(({ name }) => name.toLowerCase() === wanted.toLowerCase())
  if (server === undefined) return invalidInput(wanted ? `There is no server ${quoteEntry(wanted)}.` : 'Enter a name.')
  return servers.length === 1 ? invalidInput('The last server cannot be removed.') : { ok: true, value: server.name }
}

export const parseHashedKeys = (text: string, size: number) =>
  parsePastedIntegers(text, {
    min: 0,
    max: size - 1,
    minCount: 1,
    maxCount: HASHING_EXERCISE_LIMITS.keys,
    isDistinct: true,
  })

/** Parses the size of the ring, which must be large enough for the given servers and keys. */
export function parseHashRingSize(
  text: string,
  { servers, keys }: Pick<HashingExercise, 'servers' | 'keys'>,
): ParsedInput<number> {
  const size = parsePastedInteger(text, { min: 2, max: HASHING_EXERCISE_LIMITS.size })
  const largest = Math.max(...keys, ...servers.flatMap(({ positions }) => positions))
  return size.ok && size.value <= largest ? invalidInput(`Position ${largest} does not fit in this ring.`) : size
}

const DEFAULT_SIZE = 100
const MAX_SIZE = HASHING_EXERCISE_LIMITS.size
const DEFAULT_SERVERS = [
  { name: 'A', positions: [10, 55] },
  { name: 'B', positions: [25, 70] },
  { name: 'C', positions: [45, 90] },
]

// The size comes last, because it must fit the servers and keys. A link may hold a change that does not fit the
// servers: its field then shows the error, as it did for the user who made the link.
export const hashingExerciseUrlCodec = createUrlCodecFromFields<HashingExercise>({
  servers: urlFieldFromParser<readonly HashRingServer[]>(
    DEFAULT_SERVERS,
    (text) => parseHashRingServers(text, MAX_SIZE),
    formatHashRingServers,
  ),
  keys: urlFieldFromParser<readonly number[]>([5, 18, 31, 42, 59, 62, 77, 97], (text) =>
    parseHashedKeys(text, MAX_SIZE),
  ),
  size: (earlier) =>
    urlFieldFromParser(
      Math.max(
        DEFAULT_SIZE,
        ...[...earlier.keys, ...earlier.servers.flatMap(({ positions }) => positions)].map((at) => at + 1),
      ),
      (text) => parseHashRingSize(text, earlier),
    ),
  question: urlChoiceField(['owners', 'add', 'remove'], 'add'),
  added: urlFieldFromParser(
    { name: 'D', positions: [35, 80] },
    (text) => parseAddedServer(text, { size: MAX_SIZE, servers: [] }),
    formatAddedServer,
  ),
  removed: { default: 'A', parse: (text) => (SERVER_NAME.test(text) ? text : undefined) },
})
