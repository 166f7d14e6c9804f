import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import {
  canApplyMembershipChange,
  DIRECTORY_KEY_COUNT_LIMITS,
  DIRECTORY_PAGE_ID_SPACE_SIZE,
  directoryPageUrlCodec,
  LOG2_NODE_COUNT_LIMITS,
  MAX_KEY_PLACEMENT_RANDOM_SEED,
  nodesAfterJoinsAndLeaves,
} from '../../src/page-models/chord/directory/directoryState.ts'
import {
  keysMovedByConsistentHashing,
  keysMovedByModuloHashing,
  ownedKeyRange,
} from '../../src/protocols/chord/keyAssignment.ts'
import { findKeyOwner } from '../../src/protocols/dht/identifiers.ts'

const identifiers = fc.nat({ max: 1023 })
/** At least two nodes, some keys, and the index of the node that joins or leaves. */
const rings = fc.record({
  nodes: fc.uniqueArray(identifiers, { minLength: 2, maxLength: 40 }).map((ids) => ids.sort((a, b) => a - b)),
  keys: fc.uniqueArray(identifiers, { maxLength: 200 }),
  which: fc.nat(),
})

/** Returns whether a key lies in a node's range, by walking around the ring one identifier at a time. */
function isIn(key: number, [first, last]: readonly [number, number]): boolean {
  for (let id = first; ; id = (id + 1) % 1024) {
    if (id === key) return true
    if (id === last) return false
  }
}

test('consistent hashing moves only the keys of the node that joins or leaves', async () => {
  await fc.assert(
    fc.property(rings, ({ nodes, keys, which }) => {
      const id = nodes[which % nodes.length] as number
      const without = nodes.filter((node) => node !== id)
      const range = ownedKeyRange(id, nodes, 1024)
      const expected = keys.filter((key) => isIn(key, range))
      expect(keysMovedByConsistentHashing(keys, without, nodes)).toEqual(expected)
      expect(keysMovedByConsistentHashing(keys, nodes, without)).toEqual(expected)
      for (const key of expected) expect(findKeyOwner(key, nodes)).toBe(id)
    }),
  )
})

test('modulo hashing moves exactly the keys whose remainder changes', async () => {
  await fc.assert(
    fc.property(fc.array(fc.nat()), fc.integer({ min: 1, max: 100 }), (keys, nodes) => {
      const direct = keys.reduce((count, key) => count + Number(key % nodes !== key % (nodes + 1)), 0)
      expect(keysMovedByModuloHashing(keys, nodes, nodes + 1).length).toBe(direct)
      expect(keysMovedByModuloHashing(keys, nodes + 1, nodes).length).toBe(direct)
    }),
  )
})

const changes = fc
  .array(
    fc.record({
      do: fc.constantFrom('add' as const, 'remove' as const),
      id: fc.nat({ max: DIRECTORY_PAGE_ID_SPACE_SIZE - 1 }),
    }),
    {
      maxLength: 60,
    },
  )
  .map((wanted) => {
    const possible: typeof wanted = []
    for (const one of wanted) {
      if (canApplyMembershipChange(nodesAfterJoinsAndLeaves(possible, possible.length), one)) possible.push(one)
    }
    return possible
  })

const urlStates = fc.oneof(
  changes.chain((made) =>
    fc.record({
      part: fc.constant('keys' as const),
      keys: fc.record({
        keys: fc.integer(DIRECTORY_KEY_COUNT_LIMITS),
        seed: fc.nat({ max: MAX_KEY_PLACEMENT_RANDOM_SEED }),
        key: fc.nat({ max: DIRECTORY_PAGE_ID_SPACE_SIZE - 1 }),
        changes: fc.constant(made),
        cursor: fc.nat({ max: made.length }),
      }),
      queries: fc.constant(directoryPageUrlCodec.read('').queries),
    }),
  ),
  fc.record({
    part: fc.constant('queries' as const),
    keys: fc.constant(directoryPageUrlCodec.read('').keys),
    queries: fc.record({
      power: fc.integer(LOG2_NODE_COUNT_LIMITS),
      design: fc.constantFrom('directory' as const, 'successors' as const, 'fingers' as const),
      trouble: fc.constantFrom('none' as const, 'crashed' as const, 'wrecked' as const),
    }),
  }),
)

test('the page’s state survives a round trip through the URL', async () => {
  await fc.assert(
    fc.property(urlStates, (state) => {
      expect(directoryPageUrlCodec.parse(directoryPageUrlCodec.format(state))).toEqual({ state: state, errors: [] })
    }),
  )
})

test('any URL parses to a valid state that survives a round trip', async () => {
  const hostile = fc.oneof(
    fc.string({ maxLength: 60 }),
    fc
      .tuple(fc.constantFrom('keys', 'queries'), fc.array(fc.oneof(fc.string({ maxLength: 8 }), fc.nat().map(String))))
      .map(([part, values]) => [part, ...values].join('/')),
    fc.tuple(changes, fc.string({ maxLength: 5 })).map(([made, more]) => {
      const script = made.map(({ do: verb, id }) => `${verb === 'add' ? '+' : '-'}${id}`).join('')
      return `keys/32/1/14/0/${script}${more}`
    }),
  )
  await fc.assert(
    fc.property(hostile, (rest) => {
      const place = directoryPageUrlCodec.read(rest)
      const { keys } = place
      keys.changes.forEach((change, i) => {
        expect(canApplyMembershipChange(nodesAfterJoinsAndLeaves(keys.changes, i), change)).toBe(true)
      })
      expect(directoryPageUrlCodec.parse(directoryPageUrlCodec.format(place))).toEqual({ state: place, errors: [] })
    }),
  )
})
