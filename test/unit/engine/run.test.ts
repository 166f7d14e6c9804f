import { describe, expect, test } from 'vitest'
import { ScenarioRun } from '../../../src/engine/run/run.ts'
import { simulate } from '../../../src/engine/run/simulation.ts'
import type { Scenario, ScenarioAction } from '../../../src/engine/scenario/scenario.ts'
import { type RelayMessage, relay, relayScenario } from '../../support/relay.ts'
import { recorded } from '../../support/scenarios.ts'

const sendWord = (node: string, to: string, word: string, more: Partial<ScenarioAction> = {}): ScenarioAction => ({
  do: 'say',
  node,
  to,
  word,
  hops: 0,
  ...more,
})
const wait = (
  node: string,
  ms: number,
  kind: 'foreground' | 'background',
  more: Partial<ScenarioAction> = {},
): ScenarioAction => ({
  do: 'wait',
  node,
  ms,
  kind,
  ...more,
})

/** Returns each step of a run as `milliseconds kind node input`. */
function stepLog(scenario: Scenario): string[] {
  return recorded(relay, scenario).steps.map((step) => {
    const input =
      step.messageId !== null
        ? relay.label(step.input as RelayMessage)
        : step.kind === 'command'
          ? (step.input as { do: string }).do
          : step.kind === 'timer'
            ? String(step.input)
            : ''
    return [step.time_us / 1000, step.kind, step.node, input].filter((part) => part !== '' && part !== null).join(' ')
  })
}

const marks = (scenario: Scenario) =>
  recorded(relay, scenario)
    .steps.filter(
      ({ milestone }) => milestone !== undefined && milestone.id !== 'even again' && !milestone.id.includes('hears'),
    )
    .map((step) => `${step.index} ${step.kind} ${step.milestone?.label}`)

describe('an action without a time starts when the previous action has settled', () => {
  test('the first action starts immediately, and each later action starts when no message is in flight', () => {
    expect(stepLog(relayScenario([sendWord('A', 'B', 'one'), sendWord('B', 'C', 'two')]))).toEqual([
      '0 command A say',
      '10 message B one',
      '10 command B say',
      '20 message C two',
    ])
  })

  test('the next action waits for a foreground timer but not for a background timer', () => {
    expect(
      stepLog(relayScenario([wait('A', 7, 'foreground'), wait('A', 9, 'background'), sendWord('A', 'B', 'x')])),
    ).toEqual([
      '0 command A wait',
      '7 timer A alarm',
      '7 command A wait',
      '7 command A say',
      '16 timer A alarm',
      '17 message B x',
    ])
  })

  test('the run ends when it has settled, even if background timers are set', () => {
    expect(stepLog(relayScenario([wait('A', 9, 'background')]))).toEqual(['0 command A wait'])
  })

  test('an action for "all" runs on one node at a time, each after the previous one has settled', () => {
    expect(stepLog(relayScenario([sendWord('all', 'B', 'hi')]))).toEqual([
      '0 command A say',
      '10 message B hi',
      '10 command B say',
      '10 message B hi',
      '10 command C say',
      '20 message B hi',
    ])
  })

  test('"all" means the live nodes at the time of the action', () => {
    expect(
      stepLog(relayScenario([{ do: 'crash', node: 'B' }, { do: 'quit', node: 'C' }, wait('all', 1, 'background')])),
    ).toEqual(['0 crash B', '0 command C quit', '0 command A wait'])
  })

  test('an action without a valid target is not a step and does not delay later actions', () => {
    expect(
      stepLog(relayScenario([{ do: 'recover', node: 'A' }, { do: 'drop', message: 5 }, sendWord('A', 'B', 'one')])),
    ).toEqual(['0 command A say', '10 message B one'])
  })
})

describe('actions with at_ms', () => {
  test('the action happens at that time, even if messages are in flight', () => {
    expect(stepLog(relayScenario([sendWord('A', 'B', 'slow'), sendWord('C', 'B', 'fast', { at_ms: 4 })]))).toEqual([
      '0 command A say',
      '4 command C say',
      '10 message B slow',
      '14 message B fast',
    ])
  })

  test('events that are due at the same time happen first', () => {
    expect(stepLog(relayScenario([sendWord('A', 'B', 'one'), { do: 'crash', node: 'B', at_ms: 10 }]))).toEqual([
      '0 command A say',
      '10 message B one',
      '10 crash B',
    ])
  })

  test("the clock jumps to the action's time if nothing happens earlier", () => {
    expect(stepLog(relayScenario([sendWord('A', 'B', 'x', { at_ms: 500 })]))).toEqual([
      '500 command A say',
      '510 message B x',
    ])
  })

  test('an action for "all" happens on all nodes at once', () => {
    expect(stepLog(relayScenario([sendWord('all', 'B', 'hi', { at_ms: 3 })]))).toEqual([
      '3 command A say',
      '3 command B say',
      '3 command C say',
      '3 message B hi',
      '13 message B hi',
      '13 message B hi',
    ])
  })

  test('an action whose time has passed happens as soon as it is next in the script', () => {
    expect(
      stepLog(
        relayScenario([wait('A', 50, 'foreground'), sendWord('A', 'B', 'a'), sendWord('A', 'B', 'b', { at_ms: 20 })]),
      ),
    ).toEqual([
      '0 command A wait',
      '50 timer A alarm',
      '50 command A say',
      '50 command A say',
      '60 message B a',
      '60 message B b',
    ])
  })

  test('an untimed action after a timed action waits until the run has settled', () => {
    expect(stepLog(relayScenario([sendWord('A', 'B', 'x', { at_ms: 5 }), sendWord('B', 'A', 'y')]))).toEqual([
      '5 command A say',
      '15 message B x',
      '15 command B say',
      '25 message A y',
    ])
  })
})

describe('advance', () => {
  test('lets time pass and runs the events due in that time before the next action', () => {
    expect(
      stepLog(relayScenario([wait('A', 9, 'background'), { do: 'advance', seconds: 0.02 }, sendWord('A', 'B', 'x')])),
    ).toEqual(['0 command A wait', '9 timer A alarm', '20 advance', '20 command A say', '30 message B x'])
  })

  test('includes events that are due exactly at its end', () => {
    expect(stepLog(relayScenario([wait('A', 20, 'background'), { do: 'advance', seconds: 0.02 }]))).toEqual([
      '0 command A wait',
      '20 timer A alarm',
      '20 advance',
    ])
  })

  test('starts when the previous action has settled', () => {
    expect(stepLog(relayScenario([sendWord('A', 'B', 'x'), { do: 'advance', seconds: 1 }]))).toEqual([
      '0 command A say',
      '10 message B x',
      '1010 advance',
    ])
  })

  test('advancing by 0 is a step that does not change the time', () => {
    expect(stepLog(relayScenario([{ do: 'advance', seconds: 0 }]))).toEqual(['0 advance'])
  })
})

describe('the end of a run', () => {
  test('pending work that only background timers drive is finished before the run ends', () => {
    expect(stepLog(relayScenario([{ do: 'work', node: 'A', ticks: 2 }]))).toEqual([
      '0 command A work',
      '3 timer A work',
      '6 timer A work',
    ])
  })

  test('background timers keep firing up to until_ms, but not later', () => {
    const scenario = relayScenario([wait('all', 30, 'background')], { until_ms: 30 })
    expect(stepLog(scenario).slice(3)).toEqual(['30 timer A alarm', '30 timer B alarm', '30 timer C alarm'])
    expect(stepLog({ ...scenario, until_ms: 29 })).toHaveLength(3)
  })

  test('until_ms cuts off messages in flight, pending work and later actions', () => {
    expect(
      stepLog(
        relayScenario(
          [{ do: 'work', node: 'A', ticks: 9 }, sendWord('A', 'B', 'x'), sendWord('A', 'B', 'y', { at_ms: 8 })],
          {
            until_ms: 7,
          },
        ),
      ),
    ).toEqual(['0 command A work', '0 command A say', '3 timer A work', '6 timer A work'])
  })

  test('an advance that ends after until_ms does not happen', () => {
    expect(stepLog(relayScenario([{ do: 'advance', seconds: 1 }, sendWord('A', 'B', 'x')], { until_ms: 999 }))).toEqual(
      [],
    )
    expect(stepLog(relayScenario([{ do: 'advance', seconds: 1 }], { until_ms: 1000 }))).toEqual(['1000 advance'])
  })

  test('a scenario without actions has no step', () => {
    expect(simulate(relay, relayScenario([]))).toMatchObject({ steps: 0, time_us: 0 })
  })
})

describe('interventions: actions with at_step', () => {
  const base = [sendWord('A', 'B', 'one'), sendWord('B', 'C', 'two')]

  test('an intervention happens right after its step, regardless of messages in flight and its position in the script', () => {
    expect(stepLog(relayScenario([...base, { do: 'crash', node: 'B', at_step: 1 }]))).toEqual([
      '0 command A say',
      '0 crash B',
      '10 lost B one',
    ])
    expect(stepLog(relayScenario([{ do: 'crash', node: 'C', at_step: 3 }, ...base]))).toEqual([
      '0 command A say',
      '10 message B one',
      '10 command B say',
      '10 crash C',
      '20 lost C two',
    ])
  })

  test('at_step can be 0, before all steps, or the number of the last step', () => {
    expect(stepLog(relayScenario([sendWord('A', 'B', 'one'), { do: 'crash', node: 'B', at_step: 0 }]))[0]).toBe(
      '0 crash B',
    )
    expect(stepLog(relayScenario([sendWord('A', 'B', 'one'), sendWord('B', 'A', 'more', { at_step: 2 })]))).toEqual([
      '0 command A say',
      '10 message B one',
      '10 command B say',
      '20 message A more',
    ])
  })

  test('an intervention at a step that the run never reaches does not happen', () => {
    expect(stepLog(relayScenario([sendWord('A', 'B', 'one'), { do: 'heal', at_step: 3 }]))).toHaveLength(2)
  })

  test('interventions at the same step happen in file order, each as its own step', () => {
    const both = [
      { do: 'partition', groups: [['A'], ['B']], at_step: 1 },
      { do: 'heal', at_step: 1 },
      sendWord('C', 'A', 'hi', { at_step: 1 }),
    ]
    expect(stepLog(relayScenario([sendWord('A', 'B', 'one'), ...both]))).toEqual([
      '0 command A say',
      '0 partition',
      '0 heal',
      '0 command C say',
      '10 message B one',
      '10 message A hi',
    ])
  })

  test('an intervention at a later step interrupts the remaining interventions of an earlier step', () => {
    expect(
      stepLog(
        relayScenario([
          sendWord('A', 'B', 'one'),
          { do: 'crash', node: 'C', at_step: 2 },
          { do: 'heal', at_step: 1 },
          sendWord('all', 'A', 'hi', { at_step: 1 }),
        ]),
      ).slice(0, 6),
    ).toEqual(['0 command A say', '0 heal', '0 crash C', '0 command A say', '0 command B say', '0 message A hi'])
  })

  test('interventions refer to messages by ID', () => {
    const send = sendWord('A', 'B', 'one')
    const logWith = (more: Partial<ScenarioAction> & { do: string }) =>
      stepLog(relayScenario([send, { message: 1, at_step: 1, ...more }])).slice(1)
    expect(logWith({ do: 'deliver' })).toEqual(['0 message B one'])
    expect(logWith({ do: 'drop' })).toEqual(['0 drop one'])
    expect(logWith({ do: 'delay', ms: 5 })).toEqual(['0 delay one', '15 message B one'])
    expect(logWith({ do: 'duplicate' })).toEqual(['0 duplicate one', '10 message B one', '10 message B one'])
  })

  test('a manual advance pauses the script, and an advance in the script still completes', () => {
    expect(
      stepLog(
        relayScenario([
          { do: 'advance', seconds: 5 },
          { do: 'advance', seconds: 2, at_step: 0 },
          sendWord('A', 'B', 'x'),
        ]),
      ),
    ).toEqual(['2000 advance', '7000 advance', '7000 command A say', '7010 message B x'])
    expect(
      stepLog(
        relayScenario([
          wait('A', 3_000, 'background'),
          { do: 'advance', seconds: 5, mark: 'long' },
          { do: 'advance', seconds: 1, at_step: 2 },
        ]),
      ),
    ).toEqual(['0 command A wait', '3000 timer A alarm', '4000 advance', '5000 advance'])
  })
})

describe('marks', () => {
  test('an action marks only its first step', () => {
    expect(
      marks(
        relayScenario([sendWord('all', 'B', 'hi', { mark: 'greeting' }), sendWord('A', 'C', 'x', { mark: 'end' })]),
      ),
    ).toEqual(['1 command greeting', '7 command end'])
  })

  test('advance marks the step that ends it', () => {
    expect(marks(relayScenario([wait('A', 1, 'background'), { do: 'advance', seconds: 1, mark: 'later' }]))).toEqual([
      '3 advance later',
    ])
  })

  test('the mark of an action that does nothing does not move to another step', () => {
    expect(
      marks(
        relayScenario([
          { do: 'recover', node: 'A', mark: 'nothing' },
          wait('A', 1, 'foreground'),
          sendWord('A', 'B', 'x'),
        ]),
      ),
    ).toEqual([])
    expect(
      marks(relayScenario([sendWord('all', 'B', 'hi'), { do: 'drop', message: 99, at_step: 2, mark: 'nothing' }])),
    ).toEqual([])
  })

  test('several interventions at the same step keep their own marks', () => {
    expect(
      marks(
        relayScenario([
          sendWord('A', 'B', 'one', { mark: 'start' }),
          { do: 'partition', groups: [['A'], ['B']], at_step: 1, mark: 'cut' },
          { do: 'heal', at_step: 1 },
          { do: 'drop', message: 1, at_step: 1, mark: 'dropped' },
        ]),
      ),
    ).toEqual(['1 command start', '2 partition cut', '4 drop dropped'])
  })
})

describe('limits', () => {
  test('toEnd runs at most the given number of steps and returns whether the run has ended', () => {
    const run = new ScenarioRun(relay, relayScenario([sendWord('A', 'B', 'x'), sendWord('B', 'C', 'y')]))
    expect([run.toEnd(3), run.kernel.steps]).toEqual([false, 3])
    expect([run.toEnd(), run.kernel.steps]).toEqual([true, 4])
    expect([run.step(), run.kernel.steps]).toEqual([false, 4])
  })
})
