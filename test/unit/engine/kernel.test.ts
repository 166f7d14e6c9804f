import { describe, expect, test } from 'vitest'
import type { OperationId, TimerId } from '../../../src/engine/kernel/role.ts'
import { testKernel } from '../../support/kernel.ts'

describe('steps and time', () => {
  test('messages that are due at the same time arrive in the order in which they were sent', () => {
    const { command, drain, log } = testKernel(['A', 'B'])
    command('A', (ctx) => {
      for (const word of ['one', 'two', 'three']) ctx.send('B', word)
    })
    drain()
    expect(log('B')).toEqual(['one from A @10', 'two from A @10', 'three from A @10'])
  })

  test('each command, arrival and timer is one step, and the clock moves to the time of that step', () => {
    const { kernel, command } = testKernel(['A', 'B'])
    command('A', (ctx) => {
      ctx.send('B', 'hello')
      ctx.setTimer('tick', 4_000, 'background')
    })
    expect([kernel.steps, kernel.now_us, kernel.nextDue_us]).toEqual([1, 0, 4_000])
    kernel.step()
    expect([kernel.steps, kernel.now_us, kernel.nextDue_us]).toEqual([2, 4_000, 10_000])
    kernel.step()
    expect([kernel.steps, kernel.now_us, kernel.nextDue_us]).toEqual([3, 10_000, Number.POSITIVE_INFINITY])
    expect([kernel.step(), kernel.steps]).toEqual([false, 3])
  })

  test('the clock can advance up to the next event, but not past it and never backward', () => {
    const { kernel, command } = testKernel(['A'])
    command('A', (ctx) => void ctx.setTimer('tick', 5_000, 'background'))
    kernel.advanceTo(5_000)
    expect(kernel.now_us).toBe(5_000)
    kernel.advanceTo(3_000)
    expect(kernel.now_us).toBe(5_000)
    expect(() => kernel.advanceTo(5_001)).toThrow(RangeError)
  })

  test('a message to an address that does not exist is lost', () => {
    const { kernel, command, drain } = testKernel(['A'])
    command('A', (ctx) => ctx.send('nobody', 'hello'))
    expect([kernel.settled, kernel.pending]).toEqual([true, 0])
    drain()
    expect(kernel.addresses).toEqual(['A'])
  })

  test('a command to an address that does not exist creates the node', () => {
    const { kernel, command, log } = testKernel(['A'])
    expect(command('B', (ctx, state) => void state.log.push(`I am ${ctx.self}`))).toBe(true)
    expect(kernel.addresses).toEqual(['A', 'B'])
    expect([kernel.status('B'), log('B')]).toEqual(['up', ['spawned', 'I am B']])
    expect([kernel.status('C'), kernel.state('C')]).toEqual([undefined, undefined])
  })

  test('a command to an unknown address is not a step if it creates no node', () => {
    const { kernel, command } = testKernel(['A'], { spawn: () => undefined })
    expect(command('B', (_, state) => void state.log.push('never'))).toBe(false)
    expect([kernel.addresses, kernel.steps, kernel.state('B')]).toEqual([['A'], 0, undefined])
    expect(command('A', () => {})).toBe(true)
  })

  test('a node cannot be added twice', () => {
    const { kernel } = testKernel(['A'])
    expect(() => kernel.addNode('A', { log: [] })).toThrow(/\bA\b/)
  })

  test('random choices are determined by the seed', () => {
    const choices = (seed: number) => {
      const chosen: number[] = []
      const { command } = testKernel(['A'], { seed })
      command('A', (ctx) => {
        for (let i = 0; i < 20; i++) chosen.push(ctx.choose(1000))
      })
      return chosen
    }
    expect(choices(1)).toEqual(choices(1))
    expect(choices(1)).not.toEqual(choices(2))
  })
})

describe('timers', () => {
  test('a timer fires after its delay, on the node that set it', () => {
    const { command, drain, log } = testKernel(['A', 'B'])
    command('A', (ctx) => void ctx.setTimer('tick', 3_000, 'foreground'))
    drain()
    expect([log('A'), log('B')]).toEqual([['tick @3'], []])
  })

  test('a canceled timer does not fire, and canceling it again or after it fired does nothing', () => {
    const { kernel, command, drain, log } = testKernel(['A'])
    let cancelled: TimerId = 0
    let gone: TimerId = 0
    command('A', (ctx) => {
      cancelled = ctx.setTimer('cancelled', 3_000, 'foreground')
      gone = ctx.setTimer('goes off', 1_000, 'foreground')
      ctx.cancelTimer(cancelled)
      ctx.cancelTimer(cancelled)
    })
    drain()
    command('A', (ctx) => ctx.cancelTimer(gone))
    expect(log('A')).toEqual(['goes off @1'])
    expect([kernel.settled, kernel.pending]).toEqual([true, 0])
  })

  test('a run is settled when no message is in flight and no foreground timer is set', () => {
    const { kernel, command } = testKernel(['A', 'B'])
    const states: boolean[] = [kernel.settled]
    command('A', (ctx) => void ctx.setTimer('background', 90_000, 'background'))
    states.push(kernel.settled)
    command('A', (ctx) => void ctx.setTimer('foreground', 5_000, 'foreground'))
    states.push(kernel.settled)
    kernel.step()
    states.push(kernel.settled)
    command('A', (ctx) => ctx.send('B', 'hello'))
    states.push(kernel.settled)
    kernel.step()
    states.push(kernel.settled)
    expect(states).toEqual([true, true, false, true, false, true])
    expect(kernel.pending).toBe(1)
  })

  test('canceling the last foreground timer settles the run, and canceling a background timer does not', () => {
    const { kernel, command } = testKernel(['A'])
    const timers: TimerId[] = []
    command('A', (ctx) => {
      timers.push(ctx.setTimer('a', 1_000, 'foreground'), ctx.setTimer('b', 1_000, 'background'))
    })
    command('A', (ctx) => ctx.cancelTimer(timers[1] as TimerId))
    expect([kernel.settled, kernel.pending]).toEqual([false, 1])
    command('A', (ctx) => ctx.cancelTimer(timers[0] as TimerId))
    expect([kernel.settled, kernel.pending]).toEqual([true, 0])
  })
})

describe('crash, recovery and departure', () => {
  test('a crash cancels the timers of the crashed node only', () => {
    const { kernel, command, execute, drain, log } = testKernel(['A', 'B'])
    for (const node of ['A', 'B']) command(node, (ctx) => void ctx.setTimer('tick', 5_000, 'foreground'))
    execute({ do: 'crash', node: 'A' })
    expect([kernel.status('A'), kernel.pending]).toEqual(['crashed', 1])
    drain()
    expect([log('A'), log('B')]).toEqual([[], ['tick @5']])
    expect(kernel.settled).toBe(true)
  })

  test('each crash cancels all pending timers of its node, however many were set since the previous crash', () => {
    const { kernel, command, execute } = testKernel(['A', 'B', 'C'])
    const setBy = (node: string, count: number) =>
      command(node, (ctx) => {
        for (let i = 0; i < count; i++) ctx.setTimer('tick', 5_000 + i, 'foreground')
      })
    const pending = ['A', 'B', 'A', 'C'].map((node) => {
      for (const one of ['A', 'B', 'C']) setBy(one, 600)
      kernel.step()
      execute({ do: 'crash', node })
      const left = kernel.pending
      execute({ do: 'recover', node })
      return left
    })
    // In each round, the earliest timer fires: one of node A, one of node B, then two of node C.
    expect(pending).toEqual([2 * 600, 3 * 600, 4 * 600 - 1, 3 * 600])
  })

  test('messages to a crashed node are lost, but messages that it sent earlier arrive', () => {
    const { kernel, command, execute, drain, log } = testKernel(['A', 'B'])
    command('A', (ctx) => ctx.send('B', 'from A'))
    command('B', (ctx) => ctx.send('A', 'from B'))
    execute({ do: 'crash', node: 'B' })
    drain()
    expect([log('A'), log('B')]).toEqual([['from B from B @10'], []])
    expect(kernel.steps).toBe(5)
  })

  test('a node that recovers in time receives messages in flight, keeps its state, and loses its timers', () => {
    const { command, execute, drain, log, kernel } = testKernel(['A', 'B'])
    command('B', (ctx, state) => {
      state.log.push('before')
      ctx.setTimer('tick', 3_000, 'background')
    })
    command('A', (ctx) => ctx.send('B', 'hello'))
    execute({ do: 'crash', node: 'B' })
    execute({ do: 'recover', node: 'B' })
    expect(kernel.status('B')).toBe('up')
    drain()
    expect(log('B')).toEqual(['before', 'back @0', 'hello from A @10'])
  })

  test('onRecover can set timers and send messages', () => {
    const { execute, drain, log } = testKernel(['A', 'B'], {
      role: {
        onRecover(_, ctx) {
          ctx.send('A', 'I am back')
          ctx.setTimer('tick', 1_000, 'background')
        },
      },
    })
    execute({ do: 'crash', node: 'B' })
    execute({ do: 'recover', node: 'B' })
    drain()
    expect([log('A'), log('B')]).toEqual([['I am back from B @10'], ['back @0', 'tick @1']])
  })

  test('instructions without a valid target do nothing and are not steps', () => {
    const { kernel, command, execute } = testKernel(['A'])
    execute({ do: 'crash', node: 'A' })
    const before = kernel.steps
    const done = [
      execute({ do: 'crash', node: 'A' }),
      execute({ do: 'crash', node: 'nobody' }),
      execute({ do: 'recover', node: 'nobody' }),
      command('A', () => {}),
      execute({ do: 'drop', message: 99 }),
      execute({ do: 'deliver', message: 99 }),
      execute({ do: 'delay', message: 99, by_us: 1 }),
      execute({ do: 'duplicate', message: 99 }),
    ]
    expect(done).toEqual(done.map(() => false))
    expect(kernel.steps).toBe(before)
  })

  test('after stop, a node finishes its handler, loses its timers and incoming messages, and cannot recover', () => {
    const { kernel, command, execute, drain, log } = testKernel(['A', 'B'])
    command('A', (ctx) => ctx.send('B', 'too late'))
    command('B', (ctx) => {
      ctx.stop()
      ctx.setTimer('tick', 1_000, 'foreground')
      ctx.send('A', 'goodbye')
    })
    expect([kernel.status('B'), kernel.pending]).toEqual(['stopped', 2])
    expect(execute({ do: 'recover', node: 'B' })).toBe(false)
    expect(execute({ do: 'crash', node: 'B' })).toBe(false)
    drain()
    expect([log('A'), log('B')]).toEqual([['goodbye from B @10'], []])
    expect(kernel.settled).toBe(true)
  })

  test('a stopped node is recreated by a command that spawns nodes', () => {
    const { kernel, command } = testKernel(['A', 'B'])
    command('B', (ctx) => ctx.stop())
    expect(command('B', () => {})).toBe(true)
    expect(kernel.status('B')).toBe('up')
  })

  test('stopping one node does not stop the next node that runs', () => {
    const { kernel, command, execute } = testKernel(['A', 'B'])
    command('A', (ctx) => ctx.stop())
    execute({ do: 'heal' })
    command('B', () => {})
    expect([kernel.status('A'), kernel.status('B')]).toEqual(['stopped', 'up'])
  })
})

describe('operations', () => {
  test('begin opens an operation, reply completes it, and only the first reply counts', () => {
    const { kernel, command } = testKernel(['A', 'B'])
    let id: OperationId = 0
    command('A', (ctx) => {
      id = ctx.begin({ ask: 'what' })
    })
    expect(kernel.operations).toEqual([
      {
        id: 1,
        node: 'A',
        description: { ask: 'what' },
        invoked_us: 0,
        returned_us: undefined,
        result: undefined,
        judgement: undefined,
      },
    ])
    kernel.advanceTo(2_000)
    command('A', (ctx) => ctx.reply(id, 'this'))
    kernel.advanceTo(3_000)
    command('A', (ctx) => ctx.reply(id, 'that'))
    expect(kernel.operations).toMatchObject([{ id: 1, result: 'this', invoked_us: 0, returned_us: 2_000 }])
  })

  test('a reply to an operation that was never begun does nothing', () => {
    const { kernel, command } = testKernel(['A'])
    command('A', (ctx) => ctx.reply(7, 'what'))
    expect(kernel.operations).toEqual([])
  })

  test('the result of an operation is checked at the moment of the reply', () => {
    const { kernel, command } = testKernel(['A'], {
      judge: (operation, world) => ({ result: operation.result, log: [...(world.state('A')?.log ?? [])] }),
    })
    command('A', (ctx, state) => {
      const id = ctx.begin('question')
      state.log.push('first')
      ctx.reply(id, 42)
      ctx.reply(id, 43)
      state.log.push('second')
    })
    expect(kernel.operations[0]?.judgement).toEqual({ result: 42, log: ['first'] })
  })
})

describe('interventions on a message', () => {
  const withMessages = () => {
    const test = testKernel(['A', 'B'])
    test.command('A', (ctx) => {
      ctx.send('B', 'first')
      ctx.send('B', 'second')
    })
    return test
  }

  test('deliver makes the message arrive immediately', () => {
    const { execute, drain, log, kernel } = withMessages()
    expect(execute({ do: 'deliver', message: 2 })).toBe(true)
    expect([log('B'), kernel.now_us]).toEqual([['second from A @0'], 0])
    drain()
    expect(log('B')).toEqual(['second from A @0', 'first from A @10'])
    expect(kernel.settled).toBe(true)
  })

  test('delay postpones the arrival, so later messages can overtake it', () => {
    const { execute, drain, log } = withMessages()
    execute({ do: 'delay', message: 1, by_us: 5_000 })
    drain()
    expect(log('B')).toEqual(['second from A @10', 'first from A @15'])
  })

  test('a delay of 0 keeps the order of messages that are due at the same time', () => {
    const { execute, drain, log } = withMessages()
    execute({ do: 'delay', message: 1, by_us: 0 })
    drain()
    expect(log('B')).toEqual(['first from A @10', 'second from A @10'])
  })

  test('delays add up', () => {
    const { execute, drain, log } = withMessages()
    execute({ do: 'delay', message: 1, by_us: 5_000 })
    execute({ do: 'delay', message: 1, by_us: 7_000 })
    drain()
    expect(log('B')).toEqual(['second from A @10', 'first from A @22'])
  })

  test('a dropped message never arrives, and the run does not wait for it', () => {
    const { execute, drain, log, kernel } = withMessages()
    execute({ do: 'drop', message: 1 })
    execute({ do: 'drop', message: 2 })
    expect([kernel.settled, kernel.pending]).toEqual([true, 0])
    drain()
    expect(log('B')).toEqual([])
    expect(execute({ do: 'deliver', message: 1 })).toBe(false)
  })

  test('a duplicated message arrives twice, with the duplicate after other messages due at the same time', () => {
    const { execute, drain, log, kernel } = withMessages()
    execute({ do: 'duplicate', message: 1 })
    expect(kernel.pending).toBe(3)
    drain()
    expect(log('B')).toEqual(['first from A @10', 'second from A @10', 'first from A @10'])
    expect(kernel.settled).toBe(true)
  })

  test('a message that is delivered to a node that is down is lost', () => {
    const { execute, log, kernel } = withMessages()
    execute({ do: 'crash', node: 'B' })
    expect(execute({ do: 'deliver', message: 1 })).toBe(true)
    expect([log('B'), kernel.pending]).toEqual([[], 1])
  })

  test('a timer cannot be dropped like a message', () => {
    const { command, execute, drain, log } = testKernel(['A'])
    command('A', (ctx) => void ctx.setTimer('tick', 1_000, 'foreground'))
    expect(execute({ do: 'drop', message: 1 })).toBe(false)
    drain()
    expect(log('A')).toEqual(['tick @1'])
  })
})

describe('facts', () => {
  test('a fact is not evaluated without an observer, and is passed to an observer that wants it', () => {
    const heard: unknown[] = []
    let atFullSpeed: unknown = 'unset'
    const plain = testKernel(['A'])
    plain.command('A', (ctx) => {
      atFullSpeed = ctx.note
      ctx.note?.({ kind: heard.push('evaluated').toString() })
    })
    expect([atFullSpeed, heard]).toEqual([undefined, []])
    const watched = testKernel(['A'], { tap: { note: (fact, node) => void heard.push(fact, node) } })
    watched.command('A', (ctx) => ctx.note?.({ kind: 'here' }))
    expect(heard).toEqual([{ kind: 'here' }, 'A'])
  })
})
