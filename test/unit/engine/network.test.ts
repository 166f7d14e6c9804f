import { describe, expect, test } from 'vitest'
import { RandomStreams } from '../../../src/engine/kernel/random.ts'
import { DEFAULT_NETWORK, type NetworkConfig, SimulatedNetwork } from '../../../src/engine/network/network.ts'
import { testKernel } from '../../support/kernel.ts'

const network = (config: Partial<NetworkConfig> = {}) =>
  new SimulatedNetwork({ ...DEFAULT_NETWORK, ...config }, new RandomStreams(1))

const share = (count: number, toss: () => boolean) => Array.from({ length: count }, toss).filter(Boolean).length / count

describe('the network', () => {
  test('loses and duplicates messages with the given probabilities', () => {
    const lossy = network({ loss: 0.2, duplication: 0.05 })
    expect(share(50_000, () => lossy.loses())).toBeCloseTo(0.2, 1)
    expect(Math.abs(share(50_000, () => lossy.loses()) - 0.2)).toBeLessThan(0.01)
    expect(Math.abs(share(50_000, () => lossy.duplicates()) - 0.05)).toBeLessThan(0.005)
  })

  test('loss and duplication never occur with probability 0, and always occur with probability 1', () => {
    expect(share(1000, () => network().loses())).toBe(0)
    expect(share(1000, () => network().duplicates())).toBe(0)
    expect(share(1000, () => network({ loss: 1 }).loses())).toBe(1)
    expect(share(1000, () => network({ duplication: 1 }).duplicates())).toBe(1)
  })

  test('a partition separates groups in both directions, and isolates a node that is in no group', () => {
    const net = network()
    net.partition([
      [1, 2],
      [3, 'N4'],
    ])
    const separated = ([a, b]: readonly [number | string, number | string]) => net.separates(a, b)
    expect(
      (
        [
          [1, 2],
          [2, 1],
          [3, 'N4'],
          [5, 5],
        ] as const
      ).map(separated),
    ).toEqual([false, false, false, false])
    expect(
      (
        [
          [1, 3],
          [3, 1],
          ['N4', 2],
          [1, 5],
          [5, 1],
          [5, 6],
        ] as const
      ).map(separated),
    ).toEqual([true, true, true, true, true, true])
  })

  test('a second partition replaces the first, and healing ends it', () => {
    const net = network()
    net.partition([[1], [2, 3]])
    net.partition([[1, 2], [3]])
    expect([net.separates(1, 2), net.separates(2, 3)]).toEqual([false, true])
    expect(net.networkPartition).toEqual([[1, 2], [3]])
    net.heal()
    expect([net.separates(2, 3), net.networkPartition]).toEqual([false, undefined])
  })
})

describe('messages in the network', () => {
  test('a message arrives once, after the delay', () => {
    const { command, drain, log } = testKernel(['A', 'B'], { network: { latency_ms: 7 } })
    command('A', (ctx) => ctx.send('B', 'hello'))
    drain()
    expect(log('B')).toEqual(['hello from A @7'])
  })

  test('with loss 1 nothing arrives, and nothing stays in flight', () => {
    const { kernel, command, drain, log } = testKernel(['A', 'B'], { network: { loss: 1 } })
    command('A', (ctx) => ctx.send('B', 'hello'))
    expect([kernel.settled, kernel.pending]).toEqual([true, 0])
    drain()
    expect(log('B')).toEqual([])
  })

  test('with duplication 1 every message arrives twice, with independent delays', () => {
    const { command, drain, log } = testKernel(['A', 'B'], {
      network: { duplication: 1, latency_ms: { kind: 'uniform', min: 1, max: 100 } },
    })
    command('A', (ctx) => ctx.send('B', 'hello'))
    drain()
    const times = (log('B') as string[]).map((line) => line.replace('hello from A @', ''))
    expect(times).toHaveLength(2)
    expect(new Set(times).size).toBe(2)
  })

  test('a message from a node to itself arrives immediately and is never lost or duplicated', () => {
    const { command, drain, log } = testKernel(['A'], { network: { loss: 1, duplication: 1 } })
    command('A', (ctx) => ctx.send('A', 'note'))
    drain()
    expect(log('A')).toEqual(['note from A @0'])
  })

  test('a message sent across a partition is lost', () => {
    const { execute, command, drain, log, kernel } = testKernel(['A', 'B', 'C'])
    execute({ do: 'partition', groups: [['A', 'B'], ['C']] })
    command('A', (ctx) => {
      ctx.send('B', 'near')
      ctx.send('C', 'far')
    })
    expect(kernel.pending).toBe(1)
    drain()
    expect([log('B'), log('C')]).toEqual([['near from A @10'], []])
  })

  test('a message that is in flight when a partition starts is lost at its arrival time', () => {
    const { execute, command, drain, log, kernel } = testKernel(['A', 'C'])
    command('A', (ctx) => ctx.send('C', 'late'))
    execute({ do: 'partition', groups: [['A'], ['C']] })
    expect(kernel.pending).toBe(1)
    drain()
    expect(log('C')).toEqual([])
    expect([kernel.steps, kernel.now_us]).toEqual([3, 10_000])
  })

  test('a node that is in no group is isolated until a command assigns it to a side', () => {
    const { kernel, command, execute, drain, log } = testKernel(['A', 'B'])
    execute({ do: 'partition', groups: [['A'], ['B']] })
    command('C', (ctx) => ctx.send('B', 'alone'))
    execute({ do: 'command', node: 'C', command: (ctx) => ctx.send('B', 'beside'), beside: 'B' })
    // The node stays on the side to which it was first assigned.
    execute({ do: 'command', node: 'C', command: (ctx) => ctx.send('A', 'moved'), beside: 'A' })
    drain()
    expect([log('A'), log('B')]).toEqual([[], ['beside from C @10']])
    expect(kernel.networkPartition).toEqual([['A'], ['B', 'C']])
  })

  test('a partition that heals before the arrival loses no message', () => {
    const { execute, command, drain, log } = testKernel(['A', 'C'])
    command('A', (ctx) => ctx.send('C', 'late'))
    execute({ do: 'partition', groups: [['A'], ['C']] })
    execute({ do: 'heal' })
    drain()
    expect(log('C')).toEqual(['late from A @10'])
  })

  test('loss and duplication do not change the delays of other messages, because they use separate random streams', () => {
    const arrivals = (faults: object) => {
      const { command, drain, log } = testKernel(['A', 'B'], {
        network: { ...faults, latency_ms: { kind: 'uniform', min: 1, max: 100 } },
      })
      for (let i = 0; i < 40; i++) command('A', (ctx) => ctx.send('B', `m${i}`))
      drain()
      return log('B') as string[]
    }
    const all = arrivals({})
    const some = arrivals({ loss: 0.5 })
    expect([all.length, some.length < 30, some.length > 10]).toEqual([40, true, true])
    expect(all).toEqual(expect.arrayContaining(some))
    const more = arrivals({ duplication: 0.5 })
    expect(more.length).toBeGreaterThan(50)
    expect(more).toEqual(expect.arrayContaining(all))
  })
})
