import { describe, expect, test } from 'vitest'
import { mapVirtualNodesToMachines } from '../../../../src/protocols/chord/virtualNodes.ts'
import { hashNameToId } from '../../../../src/protocols/dht/nameHashing.ts'
import { chordResult, chordScenario, publicScenario } from '../../../support/scenarios.ts'

describe('virtual nodes (Stoica et al. 2003, section VI-A): the machine of each identifier', () => {
  test('with hashed placement, the identifiers of machine 2 are hashes of its names', () => {
    const scenario = publicScenario('chord-virtual-nodes')
    const machines = mapVirtualNodesToMachines(scenario)
    expect([...machines.values()].filter((machine) => machine === 2)).toHaveLength(4)
    expect(machines.get(hashNameToId('node 2', 10))).toBe(2)
    expect(machines.get(hashNameToId('node 2/3', 10))).toBe(2)
  })

  test.each(['hash', 'even', 'random'])(
    'with %s placement, every node in the ring belongs to a machine',
    (placement) => {
      const scenario = chordScenario([], {
        seed: 9,
        config: { bits: 12, nodes: { count: 6, placement }, virtualNodes: 5 },
      })
      const machines = mapVirtualNodesToMachines(scenario)
      const ids = chordResult(scenario).nodes.map(({ id }) => id)
      expect([...machines.keys()].sort((a, b) => a - b)).toEqual(ids)
      for (let machine = 0; machine < 6; machine++) {
        expect([...machines.values()].filter((item) => item === machine)).toHaveLength(5)
      }
    },
  )

  test('the mapping is empty if each machine has only one identifier', () => {
    expect(mapVirtualNodesToMachines(chordScenario([])).size).toBe(0)
  })
})
