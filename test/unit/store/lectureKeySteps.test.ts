import { expect, test } from 'vitest'
import { runsSameScenarioAsLectureStop } from '../../../src/store/player/lectureKeySteps.ts'
import { publicScenario } from '../../support/scenarios.ts'

const join = publicScenario('chord-join-50')
const withCrash = (when: object) => ({ ...join, actions: [...join.actions, { do: 'crash', node: 50, ...when }] })
const matches = (scenario, stopScenario) =>
  runsSameScenarioAsLectureStop({ source: { builtIn: undefined }, scenario }, { scenario: stopScenario })

test('two stops with the same action at different steps have different runs', () => {
  expect(matches(withCrash({ at_step: 3 }), withCrash({ at_step: 3 }))).toBe(true)
  expect(matches(withCrash({ at_step: 3 }), withCrash({ at_step: 9 }))).toBe(false)
})

test('a run belongs to its stop after a named event has moved to another step', () => {
  const at_event = 'notify 50>58'
  expect(matches(withCrash({ at_step: 3, at_event }), withCrash({ at_step: 9, at_event }))).toBe(true)
})

test('an edited run does not belong to the stop of its built-in scenario', () => {
  expect(matches({ ...join, basedOn: 'chord-join-50' }, 'chord-join-50')).toBe(false)
})
