import { describe, expect, test } from 'vitest'
import { outcomeOfVerdict } from '../../../../src/engine/checker/property.ts'
import type { NodeStatus, World } from '../../../../src/engine/kernel/world.ts'
import { chordProperties } from '../../../../src/protocols/chord/checks/properties.ts'
import { analyzeChordRing, findPrincipalNodes } from '../../../../src/protocols/chord/checks/ringSurvey.ts'
import type { ChordMessage, ChordState } from '../../../../src/protocols/chord/messages.ts'
import { emptyChordState } from '../../../../src/protocols/chord/state.ts'
import { chordResult, chordRun, chordScenario, recordedChord } from '../../../support/scenarios.ts'

/** Builds a ring from each node's successor, predecessor and keys. `down` lists the crashed nodes. */
function world(
  nodes: Readonly<Record<number, readonly [succ: number | null, pred: number | null, keys?: readonly number[]]>>,
  down: readonly number[] = [],
): World<ChordState> {
  const states = new Map<number, ChordState>(
    Object.entries(nodes).map(([id, [successor, predecessor, keys = []]]) => [
      Number(id),
      {
        ...emptyChordState(),
        successor,
        predecessor,
        keys: Object.fromEntries(keys.map((key) => [key, `V${key}`])),
      },
    ]),
  )
  const status = (id: number): NodeStatus => (down.includes(id) ? 'crashed' : 'up')
  return {
    now_us: 0,
    addresses: [...states.keys()],
    state: (id) => states.get(id as number),
    status: (id) => (states.has(id as number) ? status(id as number) : undefined),
    operations: [],
    networkPartition: undefined,
    messagesInFlight: () => [],
  }
}

/** Builds a ring with the given successor lists and correct predecessors. */
function withLists(lists: Readonly<Record<number, readonly number[]>>, down: readonly number[] = []) {
  const ids = Object.keys(lists).map(Number)
  const live = ids.filter((id) => !down.includes(id))
  const pointers = Object.fromEntries(
    ids.map((id) => [id, [lists[id]?.[0] ?? null, live.at(live.indexOf(id) - 1) ?? null] as const]),
  )
  const ring = world(pointers, down)
  for (const id of ids) (ring.state(id) as ChordState).backups = (lists[id] ?? []).slice(1)
  return ring
}

/** Returns each violated property with the nodes or keys that violate it. */
function violated(ring: World<ChordState>): Record<string, readonly (number | string)[]> {
  const verdicts = chordProperties.check(ring)
  return Object.fromEntries(
    chordProperties.properties.flatMap(({ name }, i) => {
      const verdict = verdicts[i]
      return verdict === undefined || outcomeOfVerdict(verdict) !== 'violated' ? [] : [[name, verdict.where ?? []]]
    }),
  )
}

/** Returns the nodes or keys that violate one property, or undefined if it holds. */
const violationSites = (name: string, ring: World<ChordState>) => violated(ring)[name]

describe('properties of manually built rings (Zave 2017; Liben-Nowell et al. 2002)', () => {
  test('an ideal ring violates no property', () => {
    expect(violated(world({ 4: [20, 32, [2, 33]], 20: [32, 4, [20, 5]], 32: [4, 20] }))).toEqual({})
  })

  test('an empty ring and a one-node ring, with or without a predecessor, violate no property', () => {
    expect(violated(world({ 4: [4, 4, [9]] }))).toEqual({})
    expect(violated(world({ 4: [4, null] }))).toEqual({})
    expect(violated(world({}))).toEqual({})
    expect(violated(world({ 4: [4, 4] }, [4]))).toEqual({})
  })

  test('with two rings, AtMostOneRing reports the nodes of the second ring, and each ring skips the other', () => {
    const two = world({ 4: [32, 32], 32: [4, 4], 20: [58, 58], 58: [20, 20] })
    expect(violationSites('AtMostOneRing', two)).toEqual([20, 58])
    expect(violationSites('ValidSuccessorList', two)).toEqual([4, 20, 32, 58])
    expect(violationSites('AtLeastOneRing', two)).toBeUndefined()
    expect(violationSites('Ideal', two)).toEqual([4, 20, 32, 58])
  })

  test('OrderedRing (Zave 2017) is violated by the interleaved rings 10↔30 and 20↔40, whose pointers skip members', () => {
    const interleaved = world({ 10: [30, 30], 30: [10, 10], 20: [40, 40], 40: [20, 20] })
    expect(violationSites('OrderedRing', interleaved)).toEqual([10, 20, 30, 40])
    // The property is about three distinct nodes, so a one-node ring does not skip any node.
    expect(violationSites('OrderedRing', world({ 10: [10, 10], 20: [20, 20] }))).toBeUndefined()
  })

  test('all properties are undecided without a live node, and EveryKeyFound is undecided without keys', () => {
    const verdictsOf = (ring: World<ChordState>) => chordProperties.check(ring)
    for (const ring of [world({}), world({ 4: [4, 4] }, [4])]) {
      expect(new Set(verdictsOf(ring).map(outcomeOfVerdict))).toEqual(new Set(['undecided']))
      expect([...new Set(verdictsOf(ring).map(({ outside }) => outside))]).toMatchSnapshot()
    }
    const found = chordProperties.properties.findIndex(({ name }) => name === 'EveryKeyFound')
    const withoutKeys = verdictsOf(world({ 4: [4, 4] }))[found]
    expect(withoutKeys?.isUndecided).toBe(true)
    expect(withoutKeys?.outside).toMatchInlineSnapshot(`"no keys stored"`)
    // A key that exists only on crashed nodes counts as lost.
    expect(violationSites('EveryKeyFound', world({ 4: [4, 4, [2]] }, [4]))).toEqual([2])
  })

  test('in a ring that passes zero twice, OrderedRing reports the nodes that point past another node', () => {
    const disordered = world({ 4: [32, 20], 32: [20, 4], 20: [58, 32], 58: [4, 20] })
    expect(violationSites('OrderedRing', disordered)).toEqual([4, 20, 32])
    expect(violationSites('AtMostOneRing', disordered)).toBeUndefined()
    expect(violationSites('ValidSuccessorList', disordered)).toEqual([4, 20, 32])
    expect(violationSites('SuccessorsCorrect', disordered)).toEqual([4, 20, 32])
  })

  test('when a dead successor breaks the only ring, AtLeastOneRing and ConnectedAppendages report the remaining nodes', () => {
    const broken = world({ 4: [20, 32], 20: [32, 4], 32: [4, 20] }, [32])
    expect(violationSites('AtLeastOneRing', broken)).toEqual([4, 20])
    expect(violationSites('ConnectedAppendages', broken)).toEqual([4, 20])
    expect(violationSites('SuccessorsCorrect', broken)).toEqual([20])
    expect(violationSites('PredecessorsCorrect', broken)).toEqual([4])
  })

  test('an appendage that leads to the ring violates no invariant, but the ring is not ideal', () => {
    const joining = world({ 4: [20, 32], 20: [32, 4], 32: [4, 20], 25: [32, null], 22: [25, null] })
    expect(violated(joining)).toEqual({
      SuccessorsCorrect: [20],
      PredecessorsCorrect: [22, 25, 32],
      Ideal: [20, 22, 25, 32],
    })
  })

  test('ConnectedAppendages reports all nodes of an appendage that does not lead to the ring', () => {
    const lost = world({ 4: [20, 20], 20: [4, 4], 25: [30, null], 22: [25, null], 30: [40, null], 40: [4, 20] }, [40])
    expect(violationSites('ConnectedAppendages', lost)).toEqual([22, 25, 30])
    expect(violationSites('AtLeastOneRing', lost)).toBeUndefined()
  })

  test('a joining node without a successor does not count as a disconnected appendage', () => {
    const asking = world({ 4: [20, 20], 20: [4, 4], 25: [null, null] })
    expect(violationSites('ConnectedAppendages', asking)).toBeUndefined()
    expect(violationSites('Ideal', asking)?.toSorted()).toEqual([20, 25, 4])
  })

  test('a successor that does not exist is treated as dead', () => {
    expect(violationSites('AtLeastOneRing', world({ 4: [9, null] }))).toEqual([4])
  })

  test('ValidSuccessorList reports the nodes that skip a member', () => {
    // The pointer 32 → 4 skips node 58, 4 → 58 skips nodes 20 and 32, and 58 → 20 skips node 4.
    const skipping = world({ 4: [58, 58], 58: [20, 20], 20: [32, 4], 32: [4, 20] })
    expect(violationSites('ValidSuccessorList', skipping)).toEqual([4, 32, 58])
  })

  test('EveryKeyFound reports a key that is stored on the wrong node', () => {
    const misplaced = world({ 4: [20, 32, [21]], 20: [32, 4, [15, 40]], 32: [4, 20] })
    expect(violated(misplaced)).toEqual({ EveryKeyFound: [21, 40] })
  })

  test('a key is found if its owner stores it, regardless of other replicas', () => {
    expect(violated(world({ 4: [20, 20, [15]], 20: [4, 4, [15]] }))).toEqual({})
  })

  test('a key on an appendage is found only if its owner in the ring stores it', () => {
    const nodes = { 4: [20, 20], 20: [4, 4] } as const
    expect(violationSites('EveryKeyFound', world({ ...nodes, 15: [20, null, [10]] }))).toEqual([10])
    expect(violationSites('EveryKeyFound', world({ ...nodes, 20: [4, 4, [10]], 15: [20, null] }))).toBeUndefined()
  })

  test('a key that only a dead node stores is not found, but a key with a live replica is', () => {
    const nodes = (keys: readonly number[]) => world({ 4: [20, 20], 20: [4, 4, keys], 15: [20, 4, [10]] }, [15])
    expect(violationSites('EveryKeyFound', nodes([]))).toEqual([10])
    expect(violationSites('EveryKeyFound', nodes([10]))).toBeUndefined()
  })

  test('a wrong predecessor violates only PredecessorsCorrect and Ideal', () => {
    expect(violated(world({ 4: [20, 32], 20: [32, 32], 32: [4, null] }))).toEqual({
      PredecessorsCorrect: [20, 32],
      Ideal: [20, 32],
    })
  })

  test('the survey lists the live nodes, the ring and its cycles in order', () => {
    const { live, ring, cycles } = analyzeChordRing(world({ 32: [4, 4], 4: [32, 32], 20: [32, null], 8: [4, 1] }, [8]))
    expect([live, ring, cycles]).toEqual([[4, 20, 32], [4, 32], [[4, 32]]])
  })

  test('every property can be violated and has a label and a description', () => {
    const broken = [
      world({ 4: [9, null, [7]] }),
      world({ 4: [32, 32], 32: [4, 4], 20: [58, 58], 58: [20, 20] }),
      world({ 4: [32, 20], 32: [20, 4], 20: [58, 32], 58: [4, 20] }),
      withLists({ 25: [60, 25], 60: [25, 60] }),
      { ...world({ 4: [4, 4] }), config: { bits: 6 } },
    ]
    const failed = new Set(broken.flatMap((ring) => Object.keys(violated(ring))))
    expect(chordProperties.properties.map(({ name }) => name).filter((name) => !failed.has(name))).toEqual([])
    for (const { meaning, label } of chordProperties.properties) {
      expect([meaning.endsWith('.'), label.length > 0]).toEqual([true, true])
    }
  })
})

describe('the initial ring', () => {
  test('nodes may be given in any order', () => {
    expect(chordResult(chordScenario([], { config: { nodes: [58, 4, 20] } })).properties).toMatchObject({
      Ideal: 'holds',
    })
  })

  test.each(['even', 'random'] as const)(
    '{count, placement: "%s"} creates an ideal ring with that many nodes',
    (placement) => {
      for (const count of [0, 1, 2, 7, 64]) {
        const { nodes, properties } = chordResult(chordScenario([], { config: { nodes: { count, placement } } }))
        expect([nodes.length, new Set(nodes.map(({ id }) => id)).size]).toEqual([count, count])
        expect(nodes.every(({ id }) => id >= 0 && id < 64)).toBe(true)
        expect(properties.Ideal).toBe(count === 0 ? 'undecided' : 'holds')
      }
    },
  )

  test('even placement spaces the nodes equally, and random placement depends on the seed', () => {
    const ids = (nodes: object, seed = 1) =>
      chordResult(chordScenario([], { seed, config: { nodes } })).nodes.map(({ id }) => id)
    expect(ids({ count: 4, placement: 'even' })).toEqual([0, 16, 32, 48])
    expect(ids({ count: 10 })).toEqual(ids({ count: 10 }))
    expect(ids({ count: 10 }, 2)).not.toEqual(ids({ count: 10 }))
  })

  test('a key count creates that many keys, each on its owner', () => {
    const { nodes, properties } = chordResult(chordScenario([], { config: { keys: { count: 40 } } }))
    expect(nodes.flatMap(({ keys }) => Object.keys(keys))).toHaveLength(40)
    expect(properties.EveryKeyFound).toBe('holds')
  })

  test('the generated nodes and keys do not depend on the network settings', () => {
    const config = { nodes: { count: 10 }, keys: { count: 10 } }
    const start = (network: object) => {
      const { kernel } = chordRun(chordScenario([], { network, config }))
      return kernel.addresses.map((id) => [id, kernel.state(id)])
    }
    expect(start({ loss: 0.5, latency_ms: { kind: 'exponential', mean: 5 } })).toEqual(start({}))
  })
})

describe('joins, leaves and crashes', () => {
  const maintain = { do: 'maintain', rounds: 3 }
  const keys = { 46: 'V46', 48: 'V48', 55: 'V55' }

  test('sequential joins with maintenance give an ideal ring with every key on its owner', { tags: ['slow'] }, () => {
    const joins = [50, 1, 63, 33, 10].flatMap((node) => [{ do: 'join', node, via: 15 }, maintain])
    const { properties, nodes } = chordResult(chordScenario(joins, { config: { keys } }))
    expect(new Set(Object.values(properties))).toEqual(new Set(['holds']))
    expect(nodes.map(({ id }) => id)).toEqual([1, 4, 8, 10, 15, 20, 32, 33, 35, 44, 50, 58, 63])
  })

  test('a leaving node transfers its keys to its successor, and the ring is ideal immediately', () => {
    const { node, properties } = chordResult(chordScenario([{ do: 'leave', node: 58 }], { config: { keys } }))
    expect(node(4)).toMatchObject({ predecessor: 44, keys })
    expect([node(44).successor, node(58).alive]).toEqual([4, false])
    expect([properties.Ideal, properties.EveryKeyFound]).toEqual(['holds', 'holds'])
  })

  test('no node is alive after "all" nodes leave', () => {
    const { nodes, properties } = chordResult(chordScenario([{ do: 'leave', node: 'all' }]))
    expect(nodes.some(({ alive }) => alive)).toBe(false)
    expect([properties.AtLeastOneRing, properties.Ideal]).toEqual(['undecided', 'undecided'])
  })

  test("a leaving node's keys are not lost if its successor already has a closer predecessor", () => {
    // Node 50 has joined between nodes 44 and 58 and has notified node 58. Node 44 leaves before it learns about node
    // 50.
    const { node } = chordResult(
      chordScenario(
        [
          { do: 'join', node: 50, via: 15 },
          { do: 'stabilize', node: 50 },
          { do: 'leave', node: 44 },
        ],
        { config: { keys: { 40: 'V40', 43: 'V43', ...keys } } },
      ),
    )
    expect(node(50).keys).toMatchObject({ 40: 'V40', 43: 'V43', 46: 'V46', 48: 'V48' })
    expect(node(58).keys).toEqual({ 55: 'V55' })
  })

  test('transferred keys are forwarded if the receiver gets a closer predecessor in the meantime', () => {
    // The transfer from node 58 to node 52 is delayed until node 50 is the predecessor of node 52.
    const actions = [
      { do: 'join', node: 52, via: 15 },
      { do: 'stabilize', node: 52, at_ms: 100 },
      { do: 'join', node: 50, via: 15, at_ms: 200 },
      { do: 'stabilize', node: 50, at_ms: 300 },
      { do: 'maintain', rounds: 2 },
    ]
    const transfer = recordedChord(chordScenario(actions, { config: { keys } })).messages.find(
      ({ message }) => (message as ChordMessage).kind === 'transfer',
    )
    expect(transfer).toMatchObject({ from: 58, to: 52, message: { keys: { 46: 'V46', 48: 'V48' } } })
    const delay = { do: 'delay', message: transfer?.id, ms: 5000, at_step: transfer?.sentStep }
    const { properties, node } = chordResult(chordScenario([...actions, delay], { config: { keys } }))
    expect([node(52).predecessor, node(52).keys, node(50).keys]).toEqual([50, {}, { 46: 'V46', 48: 'V48' }])
    expect(properties.EveryKeyFound).toBe('holds')
  })

  test('create starts a second ring, which violates AtMostOneRing', () => {
    const { properties, node } = chordResult(chordScenario([{ do: 'create', node: 50 }]))
    expect(node(50)).toMatchObject({ successor: 50, predecessor: null })
    expect(properties).toMatchObject({
      AtMostOneRing: 'violated',
      AtLeastOneRing: 'holds',
      OrderedRing: 'violated',
    })
  })

  test('properties are undecided while "all" nodes crash, and the ring is ideal after they recover', () => {
    const all = (...verbs: readonly string[]) => chordScenario(verbs.map((verb) => ({ do: verb, node: 'all' })))
    const recording = recordedChord(all('crash', 'recover'))
    const ideal = chordProperties.properties.findIndex(({ name }) => name === 'SuccessorsCorrect')
    const [during, after] = [7, 8].map((step) => recording.frame(step).verdicts[ideal])
    expect([during?.isUndecided, after?.isUndecided]).toEqual([true, true])
    expect(during?.outside).not.toBe(after?.outside)
    expect(during?.outside).toMatchInlineSnapshot(`"not checked while nodes are crashing"`)
    expect(after?.outside).toMatchInlineSnapshot(`"no live nodes"`)
    expect(chordResult(all('crash', 'recover')).properties.Ideal).toBe('holds')
  })

  test('maintain fills the finger tables with either routing, after node 6 joins the 3-bit ring 0, 1, 3', () => {
    for (const routing of ['successor', 'finger']) {
      const { nodes } = chordResult(
        chordScenario(
          [
            { do: 'join', node: 6, via: 0 },
            { do: 'maintain', rounds: 5 },
          ],
          { config: { bits: 3, nodes: [0, 1, 3], routing } },
        ),
      )
      expect(nodes.map(({ fingers }) => fingers)).toEqual([
        [1, 3, 6],
        [3, 3, 6],
        [6, 6, 0],
        [0, 0, 3],
      ])
    }
  })

  test('create starts a ring from no nodes, and other nodes can join it', () => {
    const { properties, nodes } = chordResult(
      chordScenario(
        [
          { do: 'create', node: 50 },
          { do: 'join', node: 8, via: 50 },
          { do: 'maintain', rounds: 3 },
          { do: 'join', node: 60, via: 8 },
          { do: 'maintain', rounds: 3 },
        ],
        { config: { nodes: [] } },
      ),
    )
    expect([properties.Ideal, nodes.length]).toEqual(['holds', 3])
  })

  test('a lookup that reaches a crashed node is lost and gets no reply', () => {
    const { operations } = chordResult(
      chordScenario([
        { do: 'crash', node: 15 },
        { do: 'lookup', from: 8, key: 14 },
        { do: 'lookup', from: 20, key: 14 },
      ]),
    )
    expect(operations).toHaveLength(2)
    for (const { owner, hops, ok } of operations) expect([owner, hops, ok]).toEqual([null, null, false])
  })

  test('keys are not found while their transfer is in flight, and no longer exist once it is dropped', () => {
    const recording = recordedChord(
      chordScenario(
        [
          { do: 'join', node: 50, via: 15 },
          { do: 'stabilize', node: 50 },
          { do: 'drop', message: 10, at_step: 11 },
        ],
        { config: { keys: { 46: 'V46', 48: 'V48' } } },
      ),
    )
    const found = chordProperties.properties.findIndex(({ name }) => name === 'EveryKeyFound')
    expect(recording.frame(10).verdicts[found]).toEqual({ holds: true })
    expect(recording.frame(11).verdicts[found]).toEqual({ holds: false, where: [46, 48] })
    expect(recording.step(12)?.kind).toBe('drop')
    expect(recording.frame(12).verdicts[found]?.isUndecided).toBe(true)
    expect(recording.frame(12).verdicts[found]?.outside).toMatchInlineSnapshot(`"no keys stored"`)
  })

  test('with placement "hash", identifiers are the leading bits of the SHA-1 of the names (Stoica et al. 2003, IV-B)', () => {
    const scenario = chordScenario([], { config: { bits: 16, nodes: { count: 3, placement: 'hash' } } })
    // The SHA-1 digests of "node 0", "node 1" and "node 2" begin with 32e9, 439d and 2112.
    expect(chordResult(scenario).nodes.map(({ id }) => id)).toEqual([8466, 13033, 17309])
  })

  test('a node that has left can rejoin and gets its keys back from its successor', () => {
    const { node, properties } = chordResult(
      chordScenario(
        [
          { do: 'leave', node: 15 },
          { do: 'join', node: 15, via: 44 },
          { do: 'maintain', rounds: 2 },
        ],
        { config: { keys: { 14: 'V14' } } },
      ),
    )
    expect([node(15).alive, node(15).keys, node(20).keys]).toEqual([true, { 14: 'V14' }, {}])
    expect(properties.Ideal).toBe('holds')
  })

  test('a node that has crashed can rejoin, and maintenance makes the ring ideal', () => {
    const rejoin = [
      { do: 'crash', node: 15 },
      { do: 'join', node: 15, via: 4 },
    ]
    const rounds = { do: 'maintain', rounds: 10 }
    expect(chordResult(chordScenario([...rejoin, rounds])).properties.Ideal).toBe('holds')
  })

  test('a node that recovers keeps the pointers that it had before the crash', () => {
    const { node, properties } = chordResult(
      chordScenario([
        { do: 'crash', node: 15 },
        { do: 'recover', node: 15 },
      ]),
    )
    expect([node(15).successor, node(15).predecessor, properties.Ideal]).toEqual([20, 8, 'holds'])
  })

  test('only join and create add a node', () => {
    const userActions = [
      { do: 'lookup', from: 50, key: 1, at_step: 0 },
      { do: 'stabilize', node: 51, at_step: 0 },
      { do: 'leave', node: 52, at_step: 0 },
      { do: 'recover', node: 53, at_step: 0 },
    ]
    expect(chordResult(chordScenario(userActions))).toMatchObject({ steps: 0, nodes: { length: 8 } })
  })

  test('a get from any node returns the latest put from any other node', () => {
    const { operations } = chordResult(
      chordScenario([
        { do: 'put', from: 20, key: 63, value: 'last' },
        { do: 'put', from: 4, key: 63, value: 'newer' },
        { do: 'get', from: 44, key: 63 },
        { do: 'get', from: 44, key: 62 },
      ]),
    )
    expect(operations.map(({ owner, value }) => [owner, value])).toEqual([
      [4, 'last'],
      [4, 'newer'],
      [4, 'newer'],
      [4, null],
    ])
  })

  test('a lookup result that was correct when it returned is still reported as correct after the ring changes', () => {
    const { operations } = chordResult(
      chordScenario([
        { do: 'lookup', from: 8, key: 14 },
        { do: 'leave', node: 15 },
        { do: 'lookup', from: 8, key: 14 },
      ]),
    )
    expect(operations.map(({ owner, ok }) => [owner, ok])).toEqual([
      [15, true],
      [20, true],
    ])
  })

  test('a lookup returns node 58 instead of node 50 until node 44 has stabilized', () => {
    const { operations } = chordResult(
      chordScenario([
        { do: 'join', node: 50, via: 15 },
        { do: 'stabilize', node: 50 },
        { do: 'lookup', from: 44, key: 48 },
        { do: 'stabilize', node: 44 },
        { do: 'lookup', from: 44, key: 48 },
      ]),
    )
    expect(operations.map(({ owner }) => owner)).toEqual([58, 50])
  })
})

describe('successor lists (slide 30; Zave 2012 and 2017)', () => {
  test('an ideal ring with successor lists violates no property', () => {
    expect(violated(withLists({ 4: [20, 32], 20: [32, 50], 32: [50, 4], 50: [4, 20] }))).toEqual({})
  })

  test('the best successor is the first live entry, so a dead first entry does not break the ring', () => {
    const ring = withLists({ 4: [20, 32], 20: [32, 50], 32: [50, 4], 50: [4, 20] }, [20])
    expect(analyzeChordRing(ring).ring).toEqual([4, 32, 50])
    expect(Object.keys(violated(ring))).toEqual(['SuccessorsCorrect', 'Ideal'])
  })

  test('OneLiveSuccessor reports a node whose list has no live entry', () => {
    const ring = withLists({ 4: [20, 32], 20: [32, 50], 32: [50, 4], 50: [4, 20] }, [20, 32])
    expect(violationSites('OneLiveSuccessor', ring)).toEqual([4])
    expect(violationSites('AtLeastOneRing', ring)).toEqual([4, 50])
  })

  test("ValidSuccessorList forbids a list to skip a live node that is in its predecessor's list", () => {
    // The list of node 4 contains nodes 20 and 32, but the list of node 20 skips node 32.
    const skipping = withLists({ 4: [20, 32], 20: [50, 4], 32: [50, 4], 50: [4, 20] })
    expect(violationSites('ValidSuccessorList', skipping)).toEqual([20])
    // Node 32 is joining and is not in the list of node 4 yet, so there is no violation.
    const joining = withLists({ 4: [20, 50], 20: [50, 4], 32: [50, 4], 50: [4, 20] })
    expect(violationSites('ValidSuccessorList', joining)).toBeUndefined()
  })

  test('the principals are the members that no list skips, also across identifier 0', () => {
    expect(
      findPrincipalNodes(analyzeChordRing(withLists({ 4: [20, 50], 20: [50, 4], 32: [50, 4], 50: [4, 20] }))),
    ).toEqual([4, 20, 50])
    expect(
      findPrincipalNodes(analyzeChordRing(withLists({ 2: [20, 50], 20: [50, 60], 50: [60, 20], 60: [20, 50] }))),
    ).toEqual([20, 50, 60])
    expect(findPrincipalNodes(analyzeChordRing(withLists({ 4: [4, 4] })))).toEqual([4])
  })
})
