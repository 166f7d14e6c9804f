/** @module-tag slow */
import { expect, test } from 'vitest'
import { runModelCheck } from '../../../../src/engine/checker/runModelCheck.ts'
import { propertySuiteOf } from '../../../../src/engine/run/protocol.ts'
import { ScenarioRun } from '../../../../src/engine/run/run.ts'
import { simulate } from '../../../../src/engine/run/simulation.ts'
import { getLoadedProtocol } from '../../../../src/narration/registry.ts'
import { publicScenario, shortScenarioNames } from '../../../support/scenarios.ts'

const BOUNDS = { states: 30, losses: 1, duplicates: 1, crashes: 1, rounds: 1 }

/**
 * The invariants for which the model checker finds a violation within `BOUNDS`. In all other scenarios, it must find
 * none.
 */
const VIOLATIONS = {
  // With successor lists of two, a crash of one of three nodes leaves too few principals.
  'chord-build': ['SufficientPrincipals', 'SufficientPrincipals'],
  'chord-broken-no-ring': ['AtLeastOneRing'],
  'chord-broken-no-ring-corrected': ['AtLeastOneRing'],
  'chord-challenge-no-ring': ['AtLeastOneRing'],
  'custom-bigtable-broken': ['WritesAreDurable'],
  'custom-mpi-broken': ['NoDeadlock'],
  'custom-new': ['NoExtraPongs'],
  'custom-pregel-broken': ['MessagesOnTime'],
  'mapreduce-hello-world': ['CountsAddUp'],
  'raft-figure-8': ['HasLeader', 'HasLeader'],
  'raft-figure-8-kept': ['HasLeader', 'HasLeader'],
  'raft-figure-8-lost': ['HasLeader', 'HasLeader'],
  'threads-barber': ['NoRace'],
  'threads-buffer': ['AllFinish', 'AllFinish'],
  'threads-counter': ['NoRace'],
  'threads-new': ['NoRace'],
  'threads-queue': ['NoRace'],
}

/** Checks the safety properties, then the first liveness property by single events and by whole operations. */
function findViolations(name: string) {
  const scenario = publicScenario(name)
  const protocol = getLoadedProtocol(scenario.lab)
  const liveness = propertySuiteOf(protocol, scenario).properties.find(({ kind }) => kind === 'eventually')?.name
  const livenessQuestions = [false, true].map((settles) => ({ property: liveness, settles }))
  // A user's protocol has no liveness properties, and cannot be searched by whole operations.
  return [{ settles: false }, ...(scenario.lab === 'custom' ? [] : livenessQuestions)]
    .map((question) =>
      runModelCheck({ protocol, scenario, run: new ScenarioRun(protocol, scenario), bounds: BOUNDS, ...question }),
    )
    .filter(({ outcome }) => outcome === 'violated')
}

test.each(Object.entries(VIOLATIONS))('the counterexamples of %s replay on the engine', (name, expected) => {
  const violations = findViolations(name)
  expect(violations.map(({ property }) => property)).toEqual(expected)
  for (const { property, counterexample } of violations) {
    expect(simulate(getLoadedProtocol(counterexample.lab), counterexample).properties[property]).toBe('violated')
  }
})

const others = shortScenarioNames.filter(
  (name) => !(name in VIOLATIONS) && (publicScenario(name).config.nodes?.count ?? 0) <= 100,
)

test.each(others)('a short search of %s finds no violation', (name) => {
  expect(findViolations(name)).toEqual([])
})
