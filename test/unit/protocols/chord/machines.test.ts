import { describe, expect, test } from 'vitest'
import { machinesOf } from '../../../../src/protocols/chord/machines.ts'
import { idOfName } from '../../../../src/protocols/dht/naming.ts'
import { chordResult, chordScenario, publicScenario } from '../../../support/scenarios.ts'

describe('virtual nodes (Stoica et al. 2003, section VI-A): the machine of each identifier', () => {
  test('hashed: those of machine 2 come from the names of machine 2', () => {
    const scenario = publicScenario('chord-virtual-nodes')
    const machines = machinesOf(scenario)
    expect([...machines.values()].filter((machine) => machine === 2)).toHaveLength(4)
    expect(machines.get(idOfName('node 2', 10))).toBe(2)
    expect(machines.get(idOfName('node 2/3', 10))).toBe(2)
  })

  test.each(['hash', 'even', 'random'])('placed by %s: every node of the ring has its machine', (placement) => {
    const scenario = chordScenario([], {
      seed: 9,
      config: { bits: 12, nodes: { count: 6, placement }, virtualNodes: 5 },
    })
    const machines = machinesOf(scenario)
    const ids = chordResult(scenario).nodes.map(({ id }) => id)
    expect([...machines.keys()].sort((a, b) => a - b)).toEqual(ids)
    for (let machine = 0; machine < 6; machine++) {
      expect([...machines.values()].filter((one) => one === machine)).toHaveLength(5)
    }
  })

  test('where each machine has one identifier there is nothing to tell apart', () => {
    expect(machinesOf(chordScenario([])).size).toBe(0)
  })
})
