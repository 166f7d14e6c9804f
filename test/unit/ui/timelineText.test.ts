import { describe, expect, test } from 'vitest'
import type { MessageRecord, Step } from '../../../src/engine/record/step.ts'
import { formatWithSeparators } from '../../../src/engine/text/plural.ts'
import { describeUserAction } from '../../../src/ui/timeline/actionText.ts'
import {
  describeMessageTiming,
  describeStepEvent,
  formatInFlightCount,
  formatSimulatedTime,
} from '../../../src/ui/timeline/timelineText.ts'

const names = { label: (message: unknown) => String(message) }
const numbersIn = (text: string) => text.match(/\d+/g)?.map(Number) ?? []

test('large numbers have thousands separators', () => {
  expect(formatWithSeparators(200_000)).toBe('200,000')
})

test('virtual time is shown in the most readable unit', () => {
  expect([0, 350, 90_000, 999_999, 1_250_000].map(formatSimulatedTime)).toEqual([
    '0 ms',
    '0.35 ms',
    '90 ms',
    '999.999 ms',
    '1.25 s',
  ])
})

test('the number of messages in flight is described in a phrase', () => {
  expect(numbersIn(formatInFlightCount(2))).toEqual([2])
  expect([0, 1, 2].map(formatInFlightCount)).toMatchInlineSnapshot(`
    [
      "Nothing in flight",
      "1 message in flight",
      "2 messages in flight",
    ]
  `)
})

describe('the description of a user action', () => {
  const recording = { message: () => ({ message: 'notify(50)' }), frame: () => undefined } as unknown as Parameters<
    typeof describeUserAction
  >[2]

  test.each([
    [{ do: 'drop', message: 9 }, [50]],
    [{ do: 'delay', message: 9, ms: 20 }, [50, 20]],
    [{ do: 'crash', node: 58 }, [58]],
    [{ do: 'join', node: 50, via: 15 }, [50, 15]],
    [{ do: 'lookup', from: 8, key: 37 }, [37, 8]],
    [{ do: 'put', from: 8, key: 37, value: 'V' }, [37, 8]],
    [{ do: 'fixFingers', node: 8 }, [8]],
    [{ do: 'advance', seconds: 3 }, [3]],
  ])('%j', (action, numbers) => {
    const text = describeUserAction(action, names, recording)
    expect(numbersIn(text)).toEqual(numbers)
    expect(text).toMatchSnapshot()
  })

  test('names a message by its id if the recording is not available', () => {
    expect(numbersIn(describeUserAction({ do: 'drop', message: 9 }, names, undefined))).toEqual([9])
    expect(describeUserAction({ do: 'drop', message: 9 }, names, undefined)).toMatchInlineSnapshot(`"drop message 9"`)
  })
})

describe('the description of an event', () => {
  const step = (fields: Partial<Step<unknown>>) => ({ node: 80, from: 45, ...fields }) as Step<unknown>

  test.each([
    [{ kind: 'command', input: { do: 'lookup', key: 42 } }, [80, 42]],
    [{ kind: 'command', input: { do: 'join', via: 20 } }, [80, 20]],
    [{ kind: 'command', input: { do: 'fixFingers' } }, [80]],
    [{ kind: 'message', input: 'at 45' }, [80, 45]],
  ] as const)('%j', (fields, numbers) => {
    const text = describeStepEvent(step(fields), names)
    expect(numbersIn(text)).toEqual(numbers)
    expect(text).toMatchSnapshot()
  })
})

describe('the description of a message', () => {
  const record: MessageRecord = {
    id: 9,
    from: 50,
    to: 58,
    message: 'notify(50)',
    sentStep: 10,
    sentAt_us: 80_000,
    dueAt_us: 90_000,
    endStep: 11,
    lost: undefined,
    copyOf: undefined,
  }
  const never = () => undefined

  test('gives the send time and the arrival time', () => {
    expect(numbersIn(describeMessageTiming(record, never))).toEqual([10, 80, 11, 90])
    expect(describeMessageTiming(record, never)).toMatchInlineSnapshot(
      `"sent in step 10 (80 ms), arrives in step 11 (90 ms)"`,
    )
  })

  test('gives the due time of a message that is still in flight', () => {
    expect(numbersIn(describeMessageTiming({ ...record, endStep: Infinity }, never))).toEqual([10, 80, 90])
    expect(describeMessageTiming({ ...record, endStep: Infinity }, never)).toMatchInlineSnapshot(
      `"sent in step 10 (80 ms), still in flight, due at 90 ms"`,
    )
  })

  test('says whether the message was lost immediately or later', () => {
    const lost = { ...record, endStep: 10, lost: 'network' as const }
    expect(numbersIn(describeMessageTiming(lost, never))).toEqual([10, 80])
    expect(describeMessageTiming(lost, never)).toMatchInlineSnapshot(`"sent in step 10 (80 ms): lost in the network"`)
    expect(numbersIn(describeMessageTiming({ ...lost, endStep: 13, lost: 'dropped' }, never))).toEqual([10, 80, 13])
    expect(describeMessageTiming({ ...lost, endStep: 13, lost: 'dropped' }, never)).toMatchInlineSnapshot(
      `"sent in step 10 (80 ms), lost in step 13: dropped"`,
    )
  })
})
