import { describe, expect, test } from 'vitest'
import { narratedOverlayProtocol } from '../../../../src/narration/overlays/protocol.ts'
import { getBucketRange } from '../../../../src/protocols/overlays/kademlia/buckets.ts'
import { overlayResult, overlayScenario } from '../../../support/overlays.ts'
import { recorded } from '../../../support/scenarios.ts'

const lookup = (from, key) => ({ do: 'lookup', from, key })
const holders = ({ nodes }, key) => nodes.filter(({ alive, keys }) => alive && key in keys).map(({ id }) => id)

describe('CAN (Ratnasamy et al. 2001)', () => {
  const [A, B, C, D, E] = [0, 32, 16, 48, 56]
  const five = { overlay: 'can', bits: 6, nodes: [A, B, C, D, E] }
  const zonesOf = (node) => node.zones.map(({ low, high }) => [low[0], high[0], low[1], high[1]].map((at) => at / 64))

  test('figure 1: five joins create three quarter zones and two eighth zones', () => {
    const { node } = overlayResult(five)
    expect(five.nodes.flatMap((id) => zonesOf(node(id)))).toEqual([
      [0, 0.5, 0, 0.5],
      [0.5, 1, 0, 0.5],
      [0, 0.5, 0.5, 1],
      [0.5, 0.75, 0.5, 1],
      [0.75, 1, 0.5, 1],
    ])
    // C is adjacent because the space wraps around. A touches E only at a corner.
    expect(node(E).neighbours).toEqual([C, B, D])
  })

  test.each([
    [1, 16],
    [2, 16],
    [3, 64],
    [4, 256],
  ])(
    'section 2.1: with equal zones in %i dimensions, a node has 2d neighbors and a lookup takes (d/4)·N^(1/d) hops',
    { tags: ['slow'] },
    (dimensions, count) => {
      const everyZone = Array.from({ length: count }, (_, i) => lookup(0, (i * 256) / count))
      const { nodes, operations } = overlayResult(
        { overlay: 'can', bits: 8, dimensions, nodes: { count, placement: 'even' } },
        everyZone,
      )
      expect(new Set(nodes.map(({ entries }) => entries))).toEqual(new Set([2 * dimensions]))
      expect(operations.reduce((sum, { hops }) => sum + hops, 0) / count).toBeCloseTo(
        (dimensions / 4) * count ** (1 / dimensions),
      )
    },
  )

  test('section 2.3: the neighbor with the smallest zone takes over, and merges the zones if possible', () => {
    const without = (node) =>
      overlayResult(five, [{ do: 'crash', node }, lookup(A, node), { do: 'repair', node: B }, lookup(A, node)])
    expect(zonesOf(without(E).node(D))).toEqual([[0.5, 1, 0.5, 1]])
    expect(without(E).operations.map(({ owner }) => owner)).toEqual([null, D])
    const { node } = overlayResult(five, [
      { do: 'crash', node: B },
      { do: 'repair', node: A },
    ])
    expect(zonesOf(node(D))).toEqual([
      [0.5, 0.75, 0.5, 1],
      [0.5, 1, 0, 0.5],
    ])
  })

  test('a recovered node gets its zone back, with the values written in the meantime', () => {
    const repair = { do: 'maintain', rounds: 2 }
    const result = overlayResult({ ...five, keys: { 57: 'old' } }, [
      { do: 'crash', node: E },
      repair,
      { do: 'put', from: A, key: 57, value: 'new' },
      { do: 'recover', node: E },
      repair,
    ])
    expect(result.nodes).toEqual(overlayResult({ ...five, keys: { 57: 'new' } }).nodes)
  })

  test('computed zones and neighbors equal the ones that joins produce', () => {
    const nodesBy = (tables) =>
      overlayResult({ overlay: 'can', bits: 6, dimensions: 3, nodes: { count: 60 }, tables }).nodes
    expect(nodesBy('computed')).toEqual(nodesBy('joined'))
  })
})

describe('Pastry (Rowstron and Druschel 2001)', () => {
  const ids = (text) => text.split(' ').map((digits) => Number.parseInt(digits, 4))
  const [self] = ids('10233102')
  const leaves = ids('10233120 10233122 10233230 10233232 10233000 10233001 10233021 10233033')
  const rows = ['02212102 22301203 31203203', '11301233 12230203 13021022', '10031203 10132102 10323302'].map(ids)
  const config = { overlay: 'pastry', bits: 16, nodes: [...rows.flat(), ...leaves, self] }

  test('figure 1: node 10233102 gets its leaf set and its first routing table rows by joining', () => {
    const node = overlayResult(config).node(self)
    expect(node.leaves).toEqual(leaves)
    expect(node.table.slice(0, 3).map((row) => row.flat())).toEqual(rows)
  })

  test.each([
    ['route.leaves', '10233222 10233230'],
    ['route.table', '12000000 12230203'],
    ['route.rare', '10210000 10233000'],
  ])('table 1: line %s routes the key to the next node (%s)', (line, text) => {
    const [key, next] = ids(text)
    const { steps, messages } = recorded(narratedOverlayProtocol, overlayScenario(config, [lookup(self, key)]))
    expect(steps[0].notes.map((note) => note.line)).toContain(line)
    expect(messages[0].to).toBe(next)
  })

  test('section 2.2: a lookup needs no repair if fewer than half a leaf set of adjacent nodes are down', () => {
    const { operations } = overlayResult(config, [
      ...leaves.slice(0, 3).map((node) => ({ do: 'crash', node })),
      lookup(self, leaves[2]),
    ])
    expect(operations[0]).toMatchObject({ owner: leaves[3], ok: true, timeouts: 1 })
  })
})

describe('Tapestry (Zhao et al. 2004, section III)', () => {
  const config = {
    overlay: 'tapestry',
    bits: 16,
    digitBits: 4,
    nodes: [0x4228, 0x43fe, 0x4377, 0xaa93, 0xe791],
  }
  const publish = { do: 'put', from: 0xaa93, key: 0x4378, value: 'a book' }

  test('object 4378 stays on its server, and each hop toward its surrogate root 4377 matches one more digit and stores a pointer', () => {
    const result = overlayResult(config, [publish, { do: 'get', from: 0xe791, key: 0x4378 }])
    const [put, get] = result.operations
    expect(put.path).toEqual([0xaa93, 0x4228, 0x43fe, 0x4377])
    expect(holders(result, 0x4378)).toEqual([0xaa93])
    for (const id of put.path.slice(1)) expect(result.node(id).pointers).toEqual({ [publish.key]: [0xaa93] })
    expect(get).toMatchObject({ path: [0xe791, 0x4228, 0xaa93], value: 'a book', ok: true })
  })

  test('a joining node that becomes the root receives the pointer', () => {
    const { node, violated } = overlayResult(config, [publish, { do: 'join', node: 0x437a, via: 0xe791 }])
    expect([node(0x437a).pointers, violated]).toEqual([{ [publish.key]: [0xaa93] }, []])
  })

  test('a false hole in a routing table gives an object two roots', () => {
    const { violated, operations } = overlayResult({ ...config, backups: 0 }, [
      publish,
      { do: 'crash', node: 0x43fe },
      lookup(0x4228, 0x4378),
      lookup(0x4377, 0x4378),
    ])
    expect(operations.slice(1).map(({ owner, ok }) => [owner, ok])).toEqual([
      [0x4228, false],
      [0x4377, true],
    ])
    expect(violated).toEqual(['NoFalseHoles', 'OneRoot', 'NoDeadEntries', 'AnswersRight'])
  })
})

describe('Kademlia (Maymounkov and Mazières 2002)', () => {
  const config = { overlay: 'kademlia', bits: 6, k: 2, nodes: [1, 32, 36, 40, 44, 48, 52, 56] }

  test('figure 1: the buckets of 0011 are the subtrees 1, 01, 000 and 0010', () => {
    expect([3, 2, 1, 0].map((i) => getBucketRange(0b0011, i))).toEqual([
      { low: 8, size: 8 },
      { low: 4, size: 4 },
      { low: 0, size: 2 },
      { low: 2, size: 1 },
    ])
  })

  test('sections 2.2 and 4.1: a full bucket keeps its old contacts until one of them fails to reply', () => {
    // Node 2 keeps bucket 5 out of the nearest subtree of node 1.
    const withNeighbor = { ...config, nodes: [2, ...config.nodes] }
    expect(
      overlayResult(withNeighbor)
        .node(1)
        .buckets[5].toSorted((a, b) => a - b),
    ).toEqual([32, 36])
    expect(overlayResult(withNeighbor, [{ do: 'crash', node: 32 }, lookup(1, 33)]).node(1).buckets[5]).toSatisfy(
      (bucket) => bucket.length === 2 && !bucket.includes(32),
    )
  })

  test.each([1, 2, 3])('section 2.3: a lookup has α = %i requests in flight', (alpha) => {
    const { steps } = recorded(narratedOverlayProtocol, overlayScenario({ ...config, k: 5, alpha }, [lookup(1, 57)]))
    expect(Math.max(...steps.map(({ after }) => after.waiting?.length ?? 0))).toBe(alpha)
  })

  test('sections 2.3 and 2.5: the k nearest nodes store a key, and maintenance restores k replicas after a crash', () => {
    const put = { do: 'put', from: 1, key: 47, value: 'V' }
    expect(holders(overlayResult(config, [put]), 47)).toEqual([40, 44])
    expect(holders(overlayResult(config, [put, { do: 'crash', node: 44 }, { do: 'maintain', rounds: 1 }]), 47)).toEqual(
      [36, 40],
    )
  })

  test('section 2.4: all nodes in one half of the tree learn about the only node in the other half, even if they are more than k', () => {
    const { nodes } = overlayResult({ ...config, nodes: config.nodes.toReversed() })
    for (const { buckets } of nodes.slice(1)) expect(buckets[5]).toEqual([1])
  })

  test('section 4.1: a node that is temporarily partitioned does not empty its buckets', () => {
    const script = [{ do: 'partition', groups: [config.nodes.slice(1)] }, lookup(1, 47), { do: 'heal' }, lookup(1, 47)]
    expect(overlayResult(config, script).operations.map(({ owner }) => owner)).toEqual([1, 44])
  })

  test('initial keys are stored on the same nodes as after a put', () => {
    expect(holders(overlayResult({ ...config, keys: { 47: 'V' } }), 47)).toEqual([40, 44])
  })

  test('BucketsInRange reports a contact in the wrong bucket', () => {
    const start = recorded(narratedOverlayProtocol, overlayScenario(config)).frame(0)
    const state = (id) => ({
      ...start.state(id),
      ...(id === 40 && { buckets: start.state(id).buckets.with(0, [1]) }),
    })
    expect(
      narratedOverlayProtocol.suite.checkProperty(
        { addresses: start.addresses, status: () => 'up', state },
        'BucketsInRange',
      ),
    ).toEqual({
      holds: false,
      where: [40],
    })
  })
})
