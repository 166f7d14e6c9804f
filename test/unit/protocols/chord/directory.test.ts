import { describe, expect, test } from 'vitest'
import { Kernel } from '../../../../src/engine/kernel/kernel.ts'
import { DEFAULT_NETWORK } from '../../../../src/engine/network/network.ts'
import {
  CENTRAL_DIRECTORY_ADDRESS,
  centralDirectoryBehavior,
  createCentralDirectoryNodes,
} from '../../../../src/protocols/chord/centralDirectory.ts'
import {
  keysMovedByConsistentHashing,
  keysMovedByModuloHashing,
  nodeByModuloHashing,
  ownedKeyRange,
} from '../../../../src/protocols/chord/keyAssignment.ts'
import { findKeyOwner } from '../../../../src/protocols/dht/identifiers.ts'
import { LECTURE_NODES } from '../../../support/scenarios.ts'

const SIZE = 64
const keys = Array.from({ length: SIZE }, (_, key) => key)

describe('D1 (CS162 slide 8): modulo hashing stores a key on node (key mod M) + 1', () => {
  test('key 14 is on node 7 with 8 nodes, on node 6 with 9 nodes, and on node 1 with 7 nodes', () => {
    expect([8, 9, 7].map((nodes) => nodeByModuloHashing(14, nodes))).toEqual([7, 6, 1])
  })

  test.each([1, 2, 3, 7, 8, 16])(
    'with M = %i, a fraction M / (M + 1) of the keys moves when a node joins or leaves',
    (nodes) => {
      const period = Array.from({ length: nodes * (nodes + 1) }, (_, key) => key)
      const direct = period.filter((key) => key % nodes !== key % (nodes + 1))
      expect(keysMovedByModuloHashing(period, nodes, nodes + 1)).toEqual(direct)
      expect(keysMovedByModuloHashing(period, nodes + 1, nodes)).toEqual(direct)
      expect(direct.length).toBe(nodes * nodes)
    },
  )
})

describe('D2 (CS162 slide 9): consistent hashing stores a key on the first node with identifier ≥ key, wrapping around', () => {
  test.each(keys.filter((id) => !(LECTURE_NODES as readonly number[]).includes(id)))(
    'when node %i joins, only the keys in its range move',
    (id) => {
      const after = [...LECTURE_NODES, id].sort((a, b) => a - b)
      const before = LECTURE_NODES.filter((node) => node < id).at(-1) ?? 58
      const range =
        id > before ? keys.filter((key) => key > before && key <= id) : keys.filter((key) => key > before || key <= id)
      expect(keysMovedByConsistentHashing(keys, LECTURE_NODES, after)).toEqual(range)
    },
  )

  test('keys after the last node wrap around to the first node', () => {
    expect([58, 59, 63, 0, 4, 5].map((key) => findKeyOwner(key, LECTURE_NODES))).toEqual([58, 4, 4, 4, 4, 8])
  })
})

describe('D3 (CS162 slide 10): m = 6, nodes 4, 8, 15, 20, 32, 35, 44, 58', () => {
  test.each([
    [8, [5, 8]],
    [15, [9, 15]],
    [20, [16, 20]],
    [32, [21, 32]],
    [35, [33, 35]],
    [44, [36, 44]],
    [58, [45, 58]],
    [4, [59, 4]],
  ])('node %i owns the range %j', (node, range) => {
    expect(ownedKeyRange(node, LECTURE_NODES, SIZE)).toEqual(range)
  })

  test('node 15 owns key 14', () => {
    expect(findKeyOwner(14, LECTURE_NODES)).toBe(15)
  })

  test('a single node owns every key', () => {
    expect(ownedKeyRange(15, [15], SIZE)).toEqual([16, 15])
  })
})

describe('D4 (CS162 slide 11): a central directory that every query contacts', () => {
  function directory() {
    const kernel = new Kernel(centralDirectoryBehavior, DEFAULT_NETWORK, 1)
    for (const [address, state] of createCentralDirectoryNodes(LECTURE_NODES)) kernel.addNode(address, state)
    const lookup = (from: number, key: number) => {
      const before = kernel.steps
      kernel.execute({ do: 'command', node: from, command: { do: 'lookup', key } })
      while (!kernel.settled) kernel.step()
      return { result: kernel.operations.at(-1)?.result, steps: kernel.steps - before }
    }
    return { kernel, lookup }
  }

  test('it has one entry per node and answers every query correctly in two hops plus the reply', () => {
    const { kernel, lookup } = directory()
    expect(kernel.state(CENTRAL_DIRECTORY_ADDRESS)?.entries).toEqual(LECTURE_NODES)
    for (const from of LECTURE_NODES) {
      for (const key of keys) {
        // The four steps: the command, then the messages to the directory, to the owner, and back to the starting node.
        expect(lookup(from, key)).toEqual({ result: { owner: findKeyOwner(key, LECTURE_NODES) }, steps: 4 })
      }
    }
  })

  test('when it crashes, no query is answered although all nodes are up', () => {
    const { kernel, lookup } = directory()
    kernel.execute({ do: 'crash', node: CENTRAL_DIRECTORY_ADDRESS })
    for (const from of LECTURE_NODES) expect(lookup(from, 14).result).toBeUndefined()
  })
})
