/** @module-tag slow */
import { expect, test } from 'vitest'
import { StepStream } from '../../../src/engine/record/stepStream.ts'
import { getLoadedProtocol } from '../../../src/narration/registry.ts'
import { publicScenario, shortScenarioNames } from '../../support/scenarios.ts'

test.each(shortScenarioNames)('the facts of %s are plain data that later steps do not change', (name) => {
  const scenario = publicScenario(name)
  const stream = new StepStream(getLoadedProtocol(scenario.lab), scenario)
  const facts = []
  const copies = []
  for (let next = stream.next(); next !== undefined; next = stream.next()) {
    facts.push(...next.step.facts)
    // `structuredClone` throws for a function, and for a proxy such as the draft of a node's state.
    copies.push(...structuredClone(next.step.facts))
  }
  expect(facts).toEqual(copies)
})
