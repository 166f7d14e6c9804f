import { describe, expect, test } from 'vitest'
import type { Protocol } from '../../../src/engine/run/protocol.ts'
import type { ScenarioAction } from '../../../src/engine/scenario/scenario.ts'
import { type RelayProtocol, relay, relayScenario } from '../../support/relay.ts'
import { recorded } from '../../support/scenarios.ts'

/** The relay protocol, changed so that receiving the word "tick" is a routine step. */
const withRoutine: RelayProtocol = {
  ...relay,
  behavior(scenario) {
    const { role, spawn } = relay.behavior(scenario)
    return {
      spawn,
      role: (address) => ({
        ...role(address),
        onMessage(state, message, from, ctx) {
          if (message.kind === 'word' && message.word === 'tick') ctx.note?.({ kind: 'ticked' })
          else role(address).onMessage(state, message, from, ctx)
        },
      }),
    }
  },
}

const say = (word: string, more: Partial<ScenarioAction> = {}): ScenarioAction => ({
  do: 'say',
  node: 'A',
  to: 'B',
  word,
  hops: 0,
  ...more,
})

/** Steps 1 and 2 send and receive "tick", steps 3 and 4 "tock", and steps 5 and 6 "tick" again. */
const recording = recorded(withRoutine, relayScenario([say('tick'), say('tock'), say('tick')]))

describe('routine steps', () => {
  test('are skipped when stepping forward and backward', () => {
    expect([0, 1, 2, 3, 4, 5].map((cursor) => recording.stopAfter(cursor))).toEqual([1, 3, 3, 4, 5, 5])
    expect([6, 5, 4, 3, 2, 1].map((cursor) => recording.stopBefore(cursor))).toEqual([5, 4, 3, 1, 1, 0])
  })

  test('are also skipped at the end, so stepping ends at the last step that is not routine', () => {
    expect(recording.stopAfter(5)).toBe(5)
    expect(recording.stopAfter(6)).toBe(6)
    expect(recording.frame(5).next).toBeUndefined()
  })

  test('are positioned between the stops, which are one unit apart', () => {
    expect([0, 1, 2, 3, 4, 5, 6].map((step) => recording.timelinePositionOf(step))).toEqual([0, 1, 1.5, 2, 3, 4, 5])
    // Fractional steps are interpolated, and steps beyond the end are extrapolated.
    expect([recording.timelinePositionOf(4.5), recording.timelinePositionOf(7)]).toEqual([3.5, 6])
    expect([0, 1, 2, 3, 4, 5].map((number) => recording.stopAt(number))).toEqual([0, 1, 3, 4, 5, 6])
  })

  test('keep their positions in a prefix of the recording', () => {
    expect(recording.prefix(5).timelinePositionOf(5)).toBe(4)
    expect(recording.prefix(2).stopAfter(1)).toBe(1)
  })

  test('are never the next step of a frame', () => {
    expect(recording.frame(1).next?.index).toBe(3)
    expect(recording.frame(3).next?.index).toBe(4)
  })

  test('are stops if the scenario marks them', () => {
    // The mark of an action goes on its first step, which here is the send and not the routine arrival.
    const marked = recorded(withRoutine, relayScenario([say('tick', { mark: 'first' })]))
    expect(marked.stopAfter(0)).toBe(1)
    expect(marked.step(1)?.milestone?.label).toBe('first')
  })
})

test('a protocol can set the transit time of each message', () => {
  const slowWord: Protocol<never, never, never, never> = {
    ...(relay as unknown as Protocol<never, never, never, never>),
    behavior: (scenario) => ({
      ...(relay as unknown as Protocol<never, never, never, never>).behavior(scenario),
      transit: (message, network) => ((message as { word?: string }).word === 'slow' ? 70_000 : network.delay() * 2),
    }),
  }
  const run = recorded(slowWord, relayScenario([say('slow'), say('usual')]))
  expect(run.steps.map(({ time_us }) => time_us)).toEqual([0, 70_000, 70_000, 90_000])
})
