import { describe, expect, test } from 'vitest'
import { simulate } from '../../../src/engine/run/simulation.ts'
import { TraceHash } from '../../../src/engine/run/traceHash.ts'
import type { Scenario, ScenarioAction } from '../../../src/engine/scenario/scenario.ts'
import { testKernel } from '../../support/kernel.ts'
import { relay, relayScenario } from '../../support/relay.ts'

const actions: ScenarioAction[] = [
  { do: 'say', node: 'A', to: 'B', word: 'one', hops: 6 },
  { do: 'ask', node: 'B', to: 'C' },
  { do: 'work', node: 'C', ticks: 2 },
]
const uniform = { latency_ms: { kind: 'uniform', min: 1, max: 9 }, loss: 0, duplication: 0 } as const

const hashOf = (scenario: Scenario) => simulate(relay, scenario).hash

describe('the hash of a run', () => {
  test('the same scenario and seed give the same hash of 64 hexadecimal digits', () => {
    const scenario = relayScenario(actions, { network: uniform })
    expect(hashOf(scenario)).toBe(hashOf(scenario))
    expect(hashOf(scenario)).toMatch(/^[0-9a-f]{64}$/)
  })

  test('is pinned, so it is the same in every version of Node.js and in the browser', () => {
    expect(hashOf(relayScenario(actions, { network: uniform }))).toMatchInlineSnapshot(
      `"093935eca9ff5aa854310bc7d71c01ec5263ecac60b8bc0b419fa211a6c0258d"`,
    )
  })

  test('depends on the seed, the delays, the actions and the nodes', () => {
    const hashes = [
      relayScenario(actions, { network: uniform }),
      relayScenario(actions, { network: uniform, seed: 2 }),
      relayScenario(actions),
      relayScenario(actions.slice(1), { network: uniform }),
      relayScenario(actions, { network: uniform, nodes: ['A', 'B', 'C', 'D'] }),
    ].map(hashOf)
    expect(new Set(hashes).size).toBe(hashes.length)
  })

  test('does not depend on the title, summary, marks or expectations', () => {
    const reworded = relayScenario(
      actions.map((action) => ({ ...action, mark: 'here' })),
      { title: 'other', summary: 'other', expect: [{ property: 'EvenlyHeard', outcome: 'holds' }] },
    )
    expect(hashOf(reworded)).toBe(hashOf(relayScenario(actions)))
  })

  test('depends on each step’s time, kind, node, sender and input, and on the final states', () => {
    const event = {
      kind: 'message',
      node: 1,
      from: 2,
      input: { a: 1 },
      messageId: 1,
      timerSeq: null,
    } as const
    const { kernel } = testKernel(['A'])
    const ended = (time: number, more: object) => {
      const hash = new TraceHash()
      hash.add(time, { ...event, ...more })
      return hash.end(kernel)
    }
    const variants = [{}, { kind: 'lost' }, { node: 3 }, { from: 3 }, { input: { a: 2 } }] as const
    const hashes = [...variants.map((more) => ended(5, more)), ended(6, {})]
    expect(new Set(hashes).size).toBe(hashes.length)
    expect(ended(5, { messageId: 9 })).toBe(hashes[0])
    kernel.state('A')?.log.push('changed')
    expect(hashes).not.toContain(ended(5, {}))
  })
})

describe('the result of a run', () => {
  test('contains the steps, the time, the protocol’s own fields, properties and expectations', () => {
    const result = simulate(
      relay,
      relayScenario([{ do: 'say', node: 'A', to: 'B', word: 'one', hops: 0 }], {
        expect: [
          { property: 'EvenlyHeard', outcome: 'violated' },
          { property: 'EvenlyHeard', outcome: 'holds' },
        ],
      }),
    )
    expect(result).toMatchObject({
      lab: 'relay',
      steps: 2,
      time_us: 10_000,
      heard: { A: [], B: ['one'], C: [] },
      properties: { EvenlyHeard: 'violated' },
      expect: [
        { property: 'EvenlyHeard', outcome: 'violated', actual: 'violated', met: true },
        { property: 'EvenlyHeard', outcome: 'holds', actual: 'violated', met: false },
      ],
    })
  })

  test('an expectation about an unknown property is never met', () => {
    const scenario = relayScenario([], { expect: [{ property: 'Nonsense', outcome: 'holds' }] })
    expect(simulate(relay, scenario).expect).toEqual([
      { property: 'Nonsense', outcome: 'holds', actual: 'unknown', met: false },
    ])
  })
})
