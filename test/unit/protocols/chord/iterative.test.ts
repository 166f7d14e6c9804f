import { describe, expect, test } from 'vitest'
import { simulate } from '../../../../src/engine/run/simulation.ts'
import { ChordTestRing, createKernelWithChordNodes } from '../../../../src/experiments/chord/ChordTestRing.ts'
import { narratedChordProtocol } from '../../../../src/narration/chord/protocol.ts'
import { chordResult, chordRun, chordScenario, type Document, recordedChord } from '../../../support/scenarios.ts'

const lookup = (config: Document, dead: readonly number[] = [20, 32]) =>
  chordScenario([...dead.map((node) => ({ do: 'crash', node })), { do: 'lookup', from: 4, key: 40 }], {
    config: { mode: 'iterative', variant: 'paper', ...config },
  })

describe('an iterative lookup in which one node suggests several dead nodes (Stoica et al. 2003, section IV-E.3)', () => {
  test.each([
    // The list of node 15 holds only the dead nodes 20 and 32. It falls back to its nearest finger, which overshoots
    // the owner.
    ['successor', 2, [4, 8, 15, 58], false],
    ['finger', 2, [4, 15, 58], false],
    ['successor', 3, [4, 8, 15, 35, 44], true],
    ['finger', 3, [4, 15, 35, 44], true],
  ])(
    'with nodes 20 and 32 dead, %s routing and lists of length %i, the path is %j, as in a recursive lookup',
    (routing, successors, path, ok) => {
      for (const mode of ['iterative', 'recursive']) {
        const { operations } = chordResult(lookup({ routing, successors, mode }))
        expect([mode, operations]).toMatchObject([mode, [{ path, owner: path.at(-1), ok }]])
      }
    },
  )

  test('the retries tell node 15 about both dead nodes, and each dead node is contacted only once', () => {
    const { messages } = recordedChord(lookup({ routing: 'successor', successors: 3 }))
    const asked = messages.flatMap(({ to, message }) => {
      const { kind, dead } = message as Document
      return kind === 'ask' ? [[to, dead]] : []
    })
    expect(asked).toEqual([
      [8, []],
      [15, []],
      [20, []],
      [15, [20]],
      [32, [20]],
      [15, [20, 32]],
      [35, [20, 32]],
    ])
  })

  test('if the node that suggested dead nodes crashes too, the lookup restarts and skips all of them', () => {
    const { steps } = recordedChord(lookup({ routing: 'successor', successors: 4 }))
    const retry = steps.findIndex((step) => step.kind === 'timer')
    const scenario = lookup({ routing: 'successor', successors: 4 })
    const crash = { do: 'crash', node: 15, at_step: retry } as const
    const { operations } = chordResult({ ...scenario, actions: [...scenario.actions, crash] })
    expect(operations).toMatchObject([{ owner: 44, ok: true }])
  })

  test.each(['successor', 'finger'])(
    'every lookup terminates when half of 64 nodes are dead (%s routing)',
    async (routing) => {
      for (let seed = 1; seed <= 12; seed++) {
        const nodes = { count: 64, placement: 'random' } as const
        const config = { nodes, successors: 6, mode: 'iterative', routing: routing as 'finger' } as const
        const kernel = await createKernelWithChordNodes(config, seed)
        const ring = new ChordTestRing(kernel, seed)
        await ring.crashRandomNodes(32, async () => {})
        for (let i = 0; i < 8; i++) {
          ring.startLookup(ring.randomNode(), ring.randomIdentifier())
          // Allow a request, a reply, an acknowledgment and a timeout, twice for each node in the ring.
          for (let steps = 0; steps < 8 * 64 && !kernel.settled; steps++) kernel.step()
          expect([seed, i, kernel.settled]).toEqual([seed, i, true])
        }
      }
    },
  )
})

describe('a node on the path that has no live node to suggest', () => {
  // Node 20 has joined after node 8. Its only successor is node 4, which crashes.
  const scenario = chordScenario(
    [
      { do: 'join', node: 20, via: 4 },
      { do: 'stabilize', node: 20 },
      { do: 'stabilize', node: 8 },
      { do: 'crash', node: 4 },
      { do: 'lookup', from: 8, key: 6 },
    ],
    { config: { nodes: [4, 8], mode: 'iterative', variant: 'paper' } },
  )

  test('reports the failure, so the lookup fails immediately and no node keeps waiting', () => {
    const { steps, messages } = recordedChord(scenario)
    const last = messages.at(-1)
    expect(last).toMatchObject({ from: 20, to: 8, message: { kind: 'failed' } })
    expect(steps.at(-1)?.kind).toBe('message')
    const { kernel } = chordRun(scenario)
    expect(kernel.state(8)).toMatchObject({ waiting: [] })
    expect(simulate(narratedChordProtocol, scenario)).toMatchObject({ operations: [{ owner: null, ok: false }] })
  })
})

describe('a path that is truncated after 1,024 nodes', () => {
  test('keeps the correct hop count when nodes are contacted again', { tags: ['slow'] }, () => {
    // Every third node is dead, so the node before each of them is contacted twice.
    const nodes = Array.from({ length: 2000 }, (_, i) => 2 * i)
    const dead = nodes.filter((_, i) => i % 3 === 2)
    const lookupIn = (mode: string) => {
      const config = { bits: 12, nodes, successors: 2, routing: 'successor', variant: 'paper', mode }
      const fail = dead.map((node) => ({ do: 'crash', node, at_ms: 0 }))
      const { operations } = chordResult(
        chordScenario([...fail, { do: 'lookup', from: 0, key: 3991, at_ms: 1 }], { config }),
      )
      return operations[0]
    }
    const iterative = lookupIn('iterative')
    expect([iterative?.owner, iterative?.hops, iterative?.path.length]).toEqual([3992, 1331, 1024 + 1])
    expect(iterative).toEqual(lookupIn('recursive'))
  })
})
