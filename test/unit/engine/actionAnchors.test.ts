import { describe, expect, test } from 'vitest'
import { remapUserActionsByEventName, withEventNames } from '../../../src/engine/run/realignActions.ts'
import { runAndTraceEvents } from '../../../src/engine/run/runTrace.ts'
import {
  stableNameOfMessage,
  stableNameOfStep,
  stableNamesOfMessages,
  stableNamesOfSteps,
} from '../../../src/engine/run/stableNamesOfSteps.ts'
import { getLoadedProtocol } from '../../../src/narration/registry.ts'
import { chordScenario, publicScenario } from '../../support/scenarios.ts'

const chord = getLoadedProtocol('chord')

describe('event names', () => {
  test('are unique, and are the same whether computed one at a time or all together', () => {
    const run = runAndTraceEvents(chord, publicScenario('chord-join-50'), 1000)
    expect(stableNamesOfSteps(run)).toContain('notify 50>58')
    expect(stableNamesOfSteps(run)).toEqual(run.steps.map((_, i) => stableNameOfStep(run, i + 1)))
    expect(stableNamesOfMessages(run)).toEqual(run.messages.map(({ id }) => stableNameOfMessage(run, id)))
    expect(new Set(stableNamesOfSteps(run)).size).toBe(run.steps.length)
  })
})

describe('an action that is anchored to an event', () => {
  const lookup = { do: 'lookup', from: 4, key: 37 }
  const run = runAndTraceEvents(chord, chordScenario([lookup]), 1000)
  const inFlight = run.messages[2]
  const drop = withEventNames({ do: 'drop', message: inFlight?.id, at_step: inFlight?.sentStep }, run)

  test('keeps its step if the run is unchanged', () => {
    const scenario = chordScenario([lookup, drop])
    expect(remapUserActionsByEventName(chord, scenario)).toEqual({ scenario, strays: [] })
  })

  test('moves with its event and its message if earlier steps are inserted', () => {
    const { scenario, strays } = remapUserActionsByEventName(
      chord,
      chordScenario([{ do: 'lookup', from: 44, key: 50 }, lookup, drop]),
    )
    const moved = scenario.actions.at(-1)
    expect(strays).toEqual([])
    expect(moved).toMatchObject({ at_event: drop.at_event, message_name: drop.message_name })
    expect(moved?.at_step).toBeGreaterThan(drop.at_step as number)
    expect(moved?.message).toBeGreaterThan(drop.message as number)
  })

  test('is reported if it has left its event and there are too many actions to move', () => {
    const heal = withEventNames({ do: 'heal', at_step: 2 }, run)
    const heals = Array.from({ length: 201 }, () => heal)
    expect(remapUserActionsByEventName(chord, chordScenario([lookup, ...heals])).firstMisplaced).toBeUndefined()
    const edited = chordScenario([{ do: 'lookup', from: 44, key: 50 }, lookup, ...heals])
    expect(remapUserActionsByEventName(chord, edited)).toEqual({ scenario: edited, strays: [], firstMisplaced: heal })
  })

  test('keeps its step number, and is reported, if the event no longer occurs', () => {
    const crash = { do: 'crash', node: 58, at_step: 2, at_event: 'notify 1>2' }
    const { scenario, strays } = remapUserActionsByEventName(chord, chordScenario([lookup, crash]))
    expect(scenario.actions.at(-1)).toMatchObject({ do: 'crash', at_step: 2 })
    expect(strays).toHaveLength(1)
  })
})
