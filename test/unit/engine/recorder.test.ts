import { describe, expect, test } from 'vitest'
import { resultOfRecorder } from '../../../src/engine/record/recordedResult.ts'
import { Recorder } from '../../../src/engine/record/recorder.ts'
import { Recording } from '../../../src/engine/record/recording.ts'
import { lastPseudocodeLineId, type Step, stateChangesOf } from '../../../src/engine/record/step.ts'
import { simulate } from '../../../src/engine/run/simulation.ts'
import type { ScenarioAction } from '../../../src/engine/scenario/scenario.ts'
import { type RelayProtocol, type RelayState, relay, relayScenario } from '../../support/relay.ts'
import { recorded } from '../../support/scenarios.ts'

const sendWord = (from: string, to: string, word: string, more: Partial<ScenarioAction> = {}): ScenarioAction => ({
  do: 'say',
  node: from,
  to,
  word,
  hops: 0,
  ...more,
})
const record = (actions: readonly ScenarioAction[], more: Parameters<typeof relayScenario>[1] = {}) =>
  recorded(relay, relayScenario(actions, more))

const stepOf = (recording: Recording<RelayState>, index: number) => recording.step(index) as Step<RelayState>

describe('steps', () => {
  test('a step records its time, kind, node and input', () => {
    const recording = record([sendWord('A', 'B', 'one')])
    expect(recording.length).toBe(2)
    expect(stepOf(recording, 1)).toMatchObject({
      index: 1,
      time_us: 0,
      kind: 'command',
      node: 'A',
      from: null,
      input: { do: 'say', word: 'one' },
      messageId: null,
      sent: [1],
      causedBy: null,
    })
    expect(stepOf(recording, 2)).toMatchObject({
      index: 2,
      time_us: 10_000,
      kind: 'message',
      node: 'B',
      from: 'A',
      input: { kind: 'word', word: 'one' },
      messageId: 1,
      sent: [],
      causedBy: 1,
    })
    expect(recording.step(0)).toBeUndefined()
    expect(recording.step(3)).toBeUndefined()
  })

  test('notes are kept in order, and the last line that they name is the running line', () => {
    const recording = record([sendWord('A', 'B', 'one')])
    expect(stepOf(recording, 2).notes).toMatchObject([{ line: 'hear.note' }, { milestone: { label: 'B hears one' } }])
    expect(lastPseudocodeLineId(stepOf(recording, 2))).toBe('hear.note')
    expect(lastPseudocodeLineId(stepOf(recording, 1))).toBeUndefined()
    const twoLines = { ...stepOf(recording, 2), notes: [{ line: 'a' }, { line: 'b' }, { value: 'c' }] }
    expect(lastPseudocodeLineId(twoLines)).toBe('b')
  })

  test('changes list only the modified fields, with their old and new values', () => {
    const recording = record([
      sendWord('A', 'B', 'one'),
      sendWord('A', 'B', 'two'),
      { do: 'work', node: 'A', ticks: 0 },
    ])
    expect(stateChangesOf(stepOf(recording, 1))).toEqual([])
    expect(stateChangesOf(stepOf(recording, 4))).toEqual([
      { node: 'B', field: 'heard', before: ['one'], after: ['one', 'two'] },
    ])
    expect(stateChangesOf(stepOf(recording, 5))).toEqual([])
  })

  test('creation, crash, recovery and departure are recorded as status changes', () => {
    const recording = record([
      sendWord('D', 'A', 'new here'),
      { do: 'crash', node: 'D' },
      { do: 'recover', node: 'D' },
      { do: 'quit', node: 'D' },
    ])
    const statuses = recording.steps.flatMap((step) =>
      stateChangesOf(step)
        .filter(({ field }) => field === 'status')
        .map(({ node, before, after }) => [step.index, node, before, after]),
    )
    expect(statuses).toEqual([
      [1, 'D', null, 'up'],
      [3, 'D', 'up', 'crashed'],
      [4, 'D', 'crashed', 'up'],
      [5, 'D', 'up', 'stopped'],
    ])
  })

  test('causedBy points to the step that sent the message or set the timer', () => {
    const recording = record([
      { do: 'wait', node: 'A', ms: 3, kind: 'background' },
      sendWord('A', 'B', 'one'),
      sendWord('B', 'C', 'two', { at_step: 2 }),
      { do: 'delay', message: 2, ms: 1, at_step: 3 },
      { do: 'drop', message: 3, at_step: 4 },
    ])
    expect(recording.steps.map(({ kind, causedBy }) => [kind, causedBy])).toEqual([
      ['command', null],
      ['command', null],
      ['command', null],
      ['delay', 2],
      ['drop', 3],
      ['timer', 1],
      ['message', 2],
    ])
  })

  test('the states before and after a step share their unchanged parts', () => {
    const recording = record([sendWord('A', 'B', 'one')])
    const { before, after } = stepOf(recording, 2)
    expect([before?.heard, after?.heard]).toEqual([[], ['one']])
    expect(after?.peers).toBe(before?.peers)
    expect(recording.frame(2).state('C')).toBe(recording.frame(0).state('C'))
  })
})

describe('messages', () => {
  const inFlight = (recording: Recording<RelayState>) =>
    Array.from({ length: recording.length + 1 }, (_, cursor) =>
      recording.frame(cursor).inFlight.map((message) => message.id),
    )

  test('a message is in flight from sending to arrival, and messages are listed in sending order', () => {
    const recording = record([
      sendWord('A', 'B', 'one'),
      sendWord('A', 'C', 'two', { at_ms: 4 }),
      sendWord('C', 'A', 'three'),
    ])
    expect(inFlight(recording)).toEqual([[], [1], [1, 2], [2], [], [3], []])
    expect(recording.frame(2).inFlight).toMatchObject([
      { id: 1, from: 'A', to: 'B', sentStep: 1, sentAt_us: 0, dueAt_us: 10_000, endStep: 3, lost: undefined },
      { id: 2, from: 'A', to: 'C', sentStep: 2, sentAt_us: 4_000, dueAt_us: 14_000, endStep: 4 },
    ])
  })

  test('a message that the network loses immediately is never in flight, and is shown at the step that sent it', () => {
    const recording = record([sendWord('A', 'B', 'one')], {
      network: { latency_ms: 10, loss: 1, duplication: 0 },
    })
    expect(inFlight(recording)).toEqual([[], []])
    expect(recording.frame(1).lostNow).toMatchObject([
      { id: 1, dueAt_us: undefined, endStep: 1, sentStep: 1, lost: 'network' },
    ])
    expect(recording.frame(0).lostNow).toEqual([])
  })

  test('lostNow does not include messages that are still in flight', () => {
    const recording = record([sendWord('A', 'B', 'one')])
    expect(recording.frame(1).lostNow).toEqual([])
  })

  test('every loss has a reason: the network, a partition at sending or arrival, a crashed receiver, or a drop', () => {
    const lossReason = (actions: readonly ScenarioAction[], loss = 0) =>
      record(actions, { network: { latency_ms: 10, loss, duplication: 0 } }).message(1)?.lost
    const send = sendWord('A', 'B', 'one')
    const partition = { do: 'partition', groups: [['A'], ['B', 'C']] }
    expect(lossReason([send])).toBeUndefined()
    expect(lossReason([send], 1)).toBe('network')
    expect(lossReason([partition, send])).toBe('partition')
    expect(lossReason([send, { ...partition, at_step: 1 }])).toBe('partition')
    expect(lossReason([send, { do: 'crash', node: 'B', at_step: 1 }])).toBe('receiverDown')
    expect(lossReason([send, { do: 'drop', message: 1, at_step: 1 }])).toBe('dropped')
    expect(lossReason([sendWord('A', 'nobody', 'one')])).toBe('receiverDown')
  })

  test('an arrival at a crashed node is a step of kind lost on that node', () => {
    const recording = record([sendWord('A', 'B', 'one'), { do: 'crash', node: 'B', at_step: 1 }])
    expect(stepOf(recording, 3)).toMatchObject({
      kind: 'lost',
      node: 'B',
      from: 'A',
      messageId: 1,
      causedBy: 1,
    })
    expect(stepOf(recording, 3).after).toBeUndefined()
  })

  test('a duplicate refers to its original, whether the user or the network created it', () => {
    const manual = record([sendWord('A', 'B', 'one'), { do: 'duplicate', message: 1, at_step: 1 }])
    expect(manual.messages).toMatchObject([
      { id: 1, copyOf: undefined },
      { copyOf: 1, sentStep: 2, dueAt_us: 10_000 },
    ])
    expect(stepOf(manual, 2).sent).toEqual([manual.messages[1]?.id])
    const byNetwork = record([sendWord('A', 'B', 'one')], {
      network: { latency_ms: 10, loss: 0, duplication: 1 },
    })
    expect(byNetwork.messages).toMatchObject([
      { id: 1, copyOf: undefined },
      { copyOf: 1, sentStep: 1 },
    ])
  })

  test('a delayed message shows its old due time before the delay and its new due time after it', () => {
    const recording = record([sendWord('A', 'B', 'one'), { do: 'delay', message: 1, ms: 5, at_step: 1 }])
    const due = (cursor: number) => recording.frame(cursor).inFlight.map(({ dueAt_us }) => dueAt_us)
    expect([due(1), due(2)]).toEqual([[10_000], [15_000]])
    expect(recording.prefix(1).frame(1).inFlight).toMatchObject([{ id: 1, dueAt_us: 10_000 }])
    expect(recording.prefix(2).frame(2).inFlight).toMatchObject([{ id: 1, dueAt_us: 15_000 }])
  })

  test('a message must not share objects with its sender’s state', () => {
    const aliasing: RelayProtocol = {
      ...relay,
      behavior: (scenario) => ({
        ...relay.behavior(scenario),
        role: () => ({
          onMessage() {},
          onTimer() {},
          onCommand: (state, _, ctx) => ctx.send('B', { kind: 'answer', operation: 1, heard: state.heard }),
        }),
      }),
    }
    expect(() => recorded(aliasing, relayScenario([sendWord('A', 'B', 'one')]))).toThrow(/"heard"/)
  })
})

describe('timers', () => {
  test('a timer stays set until it fires, is canceled, or its node crashes', () => {
    const recording = record([
      { do: 'wait', node: 'A', ms: 30, kind: 'background' },
      { do: 'wait', node: 'B', ms: 5, kind: 'background' },
      { do: 'ask', node: 'C', to: 'B' },
      { do: 'crash', node: 'A' },
    ])
    const set = recording.steps.map((step) => [
      step.kind,
      recording.frame(step.index).timers.map(({ node, timer }) => `${node} ${String(timer)}`),
    ])
    expect(set).toEqual([
      ['command', ['A alarm']],
      ['command', ['A alarm', 'B alarm']],
      ['command', ['A alarm', 'B alarm', 'C timeout']],
      ['timer', ['A alarm', 'C timeout']],
      ['message', ['A alarm', 'C timeout']],
      ['message', ['A alarm']],
      ['crash', []],
    ])
    expect(recording.frame(1).timers).toMatchObject([{ setStep: 1, dueAt_us: 30_000 }])
  })
})

describe('the world at a cursor', () => {
  test('states, statuses, addresses and time match the cursor position', () => {
    const recording = record([sendWord('A', 'B', 'one'), sendWord('D', 'B', 'two'), { do: 'crash', node: 'B' }])
    const seen = Array.from({ length: 6 }, (_, cursor) => {
      const frame = recording.frame(cursor)
      return [frame.now_us, frame.addresses.length, frame.state('B')?.heard, frame.status('B'), frame.status('D')]
    })
    expect(seen).toEqual([
      [0, 3, [], 'up', undefined],
      [0, 3, [], 'up', undefined],
      [10_000, 3, ['one'], 'up', undefined],
      [10_000, 4, ['one'], 'up', 'up'],
      [20_000, 4, ['one', 'two'], 'up', 'up'],
      [20_000, 4, ['one', 'two'], 'crashed', 'up'],
    ])
    expect(recording.frame(0).state('D')).toBeUndefined()
    expect(recording.frame(0).state('nobody')).toBeUndefined()
  })

  test('an operation is pending until the step that answers it', () => {
    const recording = record([{ do: 'ask', node: 'A', to: 'B' }])
    const results = [0, 1, 2, 3].map((cursor) =>
      recording.frame(cursor).operations.map(({ result, returned_us, judgement }) => [result, returned_us, judgement]),
    )
    expect(results).toEqual([
      [],
      [[undefined, undefined, undefined]],
      [[undefined, undefined, undefined]],
      [[{ heard: [] }, 20_000, { heardThen: 0 }]],
    ])
  })

  test('the network partition matches the cursor position', () => {
    const recording = record([{ do: 'partition', groups: [['A'], ['B']] }, { do: 'heal' }])
    expect([0, 1, 2].map((cursor) => recording.frame(cursor).networkPartition)).toEqual([
      undefined,
      [['A'], ['B']],
      undefined,
    ])
  })

  test('verdicts match the cursor position, including the initial state', () => {
    const recording = record([
      sendWord('A', 'B', 'one'),
      sendWord('A', 'B', 'two'),
      sendWord('A', 'B', 'x'),
      { do: 'crash', node: 'B' },
    ])
    const verdicts = Array.from({ length: 8 }, (_, cursor) => recording.frame(cursor).verdicts[0])
    expect(verdicts.map((verdict) => verdict?.holds)).toEqual([true, true, false, false, true, true, false, true])
    expect(verdicts[2]?.where).toEqual(['B'])
  })

  test('a cursor outside 0..length is rejected', () => {
    const recording = record([sendWord('A', 'B', 'one')])
    for (const cursor of [-1, 3, 0.5, Number.NaN]) expect(() => recording.frame(cursor)).toThrow(RangeError)
    expect(recording.frame(2).next).toBeUndefined()
    expect(recording.frame(0).last).toBeUndefined()
    expect(recording.frame(1).next).toBe(recording.step(2))
  })
})

describe('milestones', () => {
  test('a mark in the scenario takes precedence over a restored property, which takes precedence over a protocol milestone', () => {
    const recording = record([sendWord('A', 'B', 'one', { mark: 'start' }), sendWord('A', 'B', 'two')])
    expect(recording.milestones).toMatchObject([
      { step: 1, label: 'start' },
      { step: 2, label: 'B hears one' },
      { step: 4, label: 'even again' },
    ])
  })
})

describe('incremental recording', () => {
  const actions = [sendWord('A', 'B', 'one'), sendWord('B', 'C', 'two'), { do: 'ask', node: 'C', to: 'A' }]

  test('advance records the given number of steps and returns whether the run has ended', () => {
    const recorder = new Recorder(relay, relayScenario(actions))
    expect([recorder.advance(3), recorder.recording.length, recorder.recording.complete]).toEqual([false, 3, false])
    expect([recorder.advance(100), recorder.recording.length, recorder.recording.complete]).toEqual([true, 7, true])
    expect(recorder.advance(1)).toBe(true)
  })

  test('the result equals that of a plain simulation', () => {
    const scenario = relayScenario(actions, { expect: [{ property: 'EvenlyHeard', outcome: 'holds' }] })
    const recorder = new Recorder(relay, scenario)
    recorder.advance(Number.POSITIVE_INFINITY)
    expect(resultOfRecorder(recorder)).toEqual(simulate(relay, scenario))
    expect(resultOfRecorder(recorder).expect).toEqual([
      { property: 'EvenlyHeard', outcome: 'holds', actual: 'violated', met: false },
    ])
  })
})

describe('branches', () => {
  const actions = [
    sendWord('A', 'B', 'one', { mark: 'start' }),
    { do: 'ask', node: 'C', to: 'B', at_ms: 2 },
    sendWord('D', 'C', 'late', { at_ms: 30 }),
  ]

  test('a prefix is the recording as it was after that many steps', () => {
    const whole = record(actions)
    for (let cursor = 0; cursor <= whole.length; cursor++) {
      const prefix = whole.prefix(cursor)
      expect([prefix.length, prefix.complete]).toEqual([cursor, false])
      const [then, now] = [whole.frame(cursor), prefix.frame(cursor)]
      expect(now.addresses).toEqual(then.addresses)
      for (const address of then.addresses) {
        expect(now.state(address)).toBe(then.state(address))
        expect(now.status(address)).toBe(then.status(address))
      }
      expect(now.operations).toEqual(then.operations)
      expect(now.verdicts).toEqual(then.verdicts)
      expect(now.inFlight.map(({ id, dueAt_us }) => [id, dueAt_us])).toEqual(
        then.inFlight.map(({ id, dueAt_us }) => [id, dueAt_us]),
      )
      expect(now.timers.map(({ seq }) => seq)).toEqual(then.timers.map(({ seq }) => seq))
      expect(prefix.milestones).toEqual(whole.milestones.filter(({ step }) => step <= cursor))
    }
  })

  test('a branch shares earlier steps, diverges, and leaves the original recording unchanged', () => {
    const whole = record(actions)
    const before = JSON.stringify([whole.steps, whole.messages, whole.timers, whole.milestones])
    const branched = relayScenario([...actions, { do: 'drop', message: 1, at_step: 2, mark: 'dropped by hand' }])
    const recorder = new Recorder(relay, branched, { recording: whole, cursor: 2 })
    expect(recorder.recording.length).toBe(2)
    expect(recorder.recording.step(2)).toBe(whole.step(2))
    recorder.advance(Number.POSITIVE_INFINITY)
    expect(recorder.recording.step(3)).toMatchObject({
      kind: 'drop',
      milestone: { id: 'dropped by hand' },
      causedBy: 1,
    })
    expect(recorder.recording.frame(recorder.recording.length).state('B')?.heard).toEqual([])
    expect(whole.frame(whole.length).state('B')?.heard).toEqual(['one'])
    expect(JSON.stringify([whole.steps, whole.messages, whole.timers, whole.milestones])).toBe(before)
    expect(resultOfRecorder(recorder)).toEqual(simulate(relay, branched))
  })

  test('branching from a step beyond the recording or the run is rejected', () => {
    const whole = record(actions)
    const fork = (scenario: typeof actions, cursor: number) => () =>
      new Recorder(relay, relayScenario(scenario), { recording: whole, cursor })
    expect(fork(actions, whole.length + 1)).toThrow(RangeError)
    expect(fork([sendWord('A', 'B', 'one')], 3)).toThrow(RangeError)
  })

  test('a long recording can be branched', { tags: ['slow'] }, () => {
    const recording = new Recording<RelayState>()
    const { steps } = record([sendWord('A', 'B', 'one')])
    const template = steps[0] as Step<RelayState>
    for (let index = 1; index <= 300_000; index++) recording.endStep({ ...template, index, milestone: { id: 'here' } })
    const prefix = recording.prefix(299_999)
    expect([prefix.length, prefix.milestones.length]).toEqual([299_999, 299_999])
    expect(prefix.frame(299_999).inFlight).toEqual([])
  })
})
