import type { ParsedInput } from '../../engine/text/parsedInput.ts'
import {
  formatHashRingServers,
  formatKeysWithHashes,
  HASHING_EXERCISE_LIMITS,
  parseAddedServer,
  parseHashedKeys,
  parseHashRingServers,
  parseRemovedServer,
} from '../../protocols/dht/hashRingInput.ts'

const OLD_QUESTIONS = ['owners', 'add', 'remove']
const OLD_DEFAULTS = {
  servers: 'A: 10, 55; B: 25, 70; C: 45, 90',
  keys: '5, 18, 31, 42, 59, 62, 77, 97',
  added: 'D: 35, 80',
}
const OLD_DEFAULT_SIZE = 100

/** In version 1.1, `question` chose between `added` and `removed`, and the ring size could be omitted. */
export function upgradeHashingQuery(query: URLSearchParams): void {
  const question = query.get('question') ?? 'add'
  if (query.size === 0 || !OLD_QUESTIONS.includes(question)) return
  /** An invalid text stays in the query, so that the form shows its error. */
  function rewrite<Value>(
    name: keyof typeof OLD_DEFAULTS,
    parse: (text: string, size: number) => ParsedInput<Value>,
    format: (value: Value) => string,
  ): Value | undefined {
    const text = query.get(name) ?? OLD_DEFAULTS[name]
    // A comma always separated entries, so `21,500` was two numbers.
    const parsed = parse(text.replaceAll(',', ', '), HASHING_EXERCISE_LIMITS.size)
    query.set(name, parsed.ok ? format(parsed.value) : text)
    return parsed.ok ? parsed.value : undefined
  }
  const servers = rewrite('servers', parseHashRingServers, formatHashRingServers) ?? []
  const keys = rewrite('keys', parseHashedKeys, formatKeysWithHashes) ?? []
  const added = rewrite(
    'added',
    (text, size) => parseAddedServer(text, { size, servers: [] }),
    (server) => formatHashRingServers([server]),
  )
  const used = [...keys.map(({ hash }) => hash), ...servers.flatMap(({ positions }) => positions)]
  const size = query.get('size') ?? String(Math.max(OLD_DEFAULT_SIZE, Math.floor(Math.max(...used)) + 1))
  const removed = query.get('removed') ?? 'A'
  // If the change did not fit the ring, the page showed only the owners.
  const hasConflict = added && !parseAddedServer(formatHashRingServers([added]), { size: Number(size), servers }).ok
  if (question !== 'add' || hasConflict) query.set('added', '')
  query.set('removed', question === 'remove' && parseRemovedServer(removed, servers).ok ? removed : '')
  query.set('size', size)
  query.set('question', 'hashing')
}
