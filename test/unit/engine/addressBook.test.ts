import { describe, expect, test } from 'vitest'
import { NodeAddressIndex } from '../../../src/engine/kernel/addressIndex.ts'
import { Kernel } from '../../../src/engine/kernel/kernel.ts'

describe('address lookup', () => {
  test('finds small integers, hashed identifiers, unusual numbers and names, and no absent address', () => {
    const index = new NodeAddressIndex()
    const hashed = Array.from({ length: 5000 }, (_, i) => Math.imul(i + 1, 0x9e3779b1) >>> 0)
    const addresses = [0, 1, 2, 50, ...hashed, -7, 0.5, 2 ** 40, 'S1', '1']
    addresses.forEach((address, i) => {
      index.add(address, i)
    })
    expect(addresses.map((address) => index.find(address))).toEqual(addresses.map((_, i) => i))
    for (const absent of [3, 49, 2 ** 31, -1, 2 ** 40 + 1, Number.NaN, 'S2', '0']) {
      expect(index.find(absent)).toBeUndefined()
    }
  })
})

describe('forgotten operations', () => {
  test('are removed, late replies to them are ignored, and their IDs are not reused', () => {
    const kernel = new Kernel<object, number, never, 'ask'>(
      {
        role: () => ({
          onMessage: (_, operation, _from, ctx) => ctx.reply(operation, 'yes'),
          onTimer: () => {},
          onCommand: (_, _command, ctx) => ctx.send('B', ctx.begin('?')),
        }),
        spawn: () => undefined,
      },
      { latency_ms: 10, loss: 0, duplication: 0 },
      1,
    )
    for (const name of ['A', 'B']) kernel.addNode(name, {})
    const ask = () => kernel.execute({ do: 'command', node: 'A', command: 'ask' })
    ask()
    kernel.forgetOperations()
    ask()
    kernel.step()
    expect(kernel.operations.map(({ id, result }) => [id, result])).toEqual([[2, undefined]])
    kernel.step()
    expect(kernel.operations.map(({ id, result }) => [id, result])).toEqual([[2, 'yes']])
  })
})

describe('background messages', () => {
  test('do not keep a run from settling, unlike other messages', () => {
    const kernel = new Kernel<object, string, never, string>(
      {
        role: () => ({
          onMessage: () => {},
          onTimer: () => {},
          onCommand: (_, message, ctx) => ctx.send('B', message),
        }),
        spawn: () => undefined,
        isBackground: (message) => message === 'gossip',
      },
      { latency_ms: 10, loss: 0, duplication: 0 },
      1,
    )
    for (const name of ['A', 'B']) kernel.addNode(name, {})
    const send = (command: string) => kernel.execute({ do: 'command', node: 'A', command })
    send('gossip')
    expect([kernel.settled, kernel.pending]).toEqual([true, 1])
    send('question')
    expect([kernel.settled, kernel.pending]).toEqual([false, 2])
    kernel.step()
    kernel.step()
    expect([kernel.settled, kernel.pending]).toEqual([true, 0])
  })

  test('still do not keep a run from settling after they are dropped, duplicated or delivered manually', () => {
    const kernel = new Kernel<object, string, never, string>(
      {
        role: () => ({
          onMessage: () => {},
          onTimer: () => {},
          onCommand: (_, message, ctx) => ctx.send('B', message),
        }),
        spawn: () => undefined,
        isBackground: () => true,
      },
      { latency_ms: 10, loss: 0, duplication: 0 },
      1,
    )
    for (const name of ['A', 'B']) kernel.addNode(name, {})
    kernel.execute({ do: 'command', node: 'A', command: 'gossip' })
    kernel.execute({ do: 'duplicate', message: 1 })
    kernel.execute({ do: 'drop', message: 1 })
    expect([kernel.settled, kernel.pending]).toEqual([true, 1])
    kernel.execute({ do: 'deliver', message: 2 })
    expect([kernel.settled, kernel.pending]).toEqual([true, 0])
  })
})
