import { describe, expect, test } from 'vitest'
import { Kernel } from '../../../../src/engine/kernel/kernel.ts'
import { DEFAULT_NETWORK } from '../../../../src/engine/network/network.ts'
import { centralDirectory, DIRECTORY, directoryPopulation } from '../../../../src/protocols/chord/centralDirectory.ts'
import { moduloNode, movedByHashing, movedByModulo, rangeOf } from '../../../../src/protocols/chord/directory.ts'
import { ownerOf } from '../../../../src/protocols/dht/identifiers.ts'
import { LECTURE_NODES } from '../../../support/scenarios.ts'

const SIZE = 64
const keys = Array.from({ length: SIZE }, (_, key) => key)

describe('D1 (CS162 slide 8): (key, value) on node key mod M + 1', () => {
  test('key 14 is on node 7 of 8, on node 6 of 9 and on node 1 of 7', () => {
    expect([8, 9, 7].map((nodes) => moduloNode(14, nodes))).toEqual([7, 6, 1])
  })

  test.each([1, 2, 3, 7, 8, 16])('over whole periods, M = %i: M of M + 1 keys move, both ways', (nodes) => {
    const period = Array.from({ length: nodes * (nodes + 1) }, (_, key) => key)
    const direct = period.filter((key) => key % nodes !== key % (nodes + 1))
    expect(movedByModulo(period, nodes, nodes + 1)).toEqual(direct)
    expect(movedByModulo(period, nodes + 1, nodes)).toEqual(direct)
    expect(direct.length).toBe(nodes * nodes)
  })
})

describe('D2 (CS162 slide 9): (key, value) on the node with the smallest identifier ≥ key, wrapping', () => {
  test.each(keys.filter((id) => !(LECTURE_NODES as readonly number[]).includes(id)))(
    'node %i takes the keys of its range alone',
    (id) => {
      const after = [...LECTURE_NODES, id].sort((a, b) => a - b)
      const before = LECTURE_NODES.filter((node) => node < id).at(-1) ?? 58
      const range =
        id > before ? keys.filter((key) => key > before && key <= id) : keys.filter((key) => key > before || key <= id)
      expect(movedByHashing(keys, LECTURE_NODES, after)).toEqual(range)
    },
  )

  test('beyond the last node the keys wrap to the first', () => {
    expect([58, 59, 63, 0, 4, 5].map((key) => ownerOf(key, LECTURE_NODES))).toEqual([58, 4, 4, 4, 4, 8])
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
  ])('node %i maps %j', (node, range) => {
    expect(rangeOf(node, LECTURE_NODES, SIZE)).toEqual(range)
  })

  test('key 14 lives on node 15', () => {
    expect(ownerOf(14, LECTURE_NODES)).toBe(15)
  })

  test('a node that is alone maps every key', () => {
    expect(rangeOf(15, [15], SIZE)).toEqual([16, 15])
  })
})

describe('D4 (CS162 slide 11): one directory that every query asks', () => {
  function directory() {
    const kernel = new Kernel(centralDirectory, DEFAULT_NETWORK, 1)
    for (const [address, state] of directoryPopulation(LECTURE_NODES)) kernel.addNode(address, state)
    const lookup = (from: number, key: number) => {
      const before = kernel.steps
      kernel.execute({ do: 'command', node: from, command: { do: 'lookup', key } })
      while (!kernel.settled) kernel.step()
      return { result: kernel.operations.at(-1)?.result, steps: kernel.steps - before }
    }
    return { kernel, lookup }
  }

  test('it has one entry a node, and answers every key right in two steps and the answer', () => {
    const { kernel, lookup } = directory()
    expect(kernel.state(DIRECTORY)?.entries).toEqual(LECTURE_NODES)
    for (const from of LECTURE_NODES) {
      for (const key of keys) {
        // The command, at the directory, at the owner, and the answer at the node that was asked.
        expect(lookup(from, key)).toEqual({ result: { owner: ownerOf(key, LECTURE_NODES) }, steps: 4 })
      }
    }
  })

  test('when it crashes nobody is answered, though all nodes are up', () => {
    const { kernel, lookup } = directory()
    kernel.execute({ do: 'crash', node: DIRECTORY })
    for (const from of LECTURE_NODES) expect(lookup(from, 14).result).toBeUndefined()
  })
})
