/** @module-tag slow */
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { quorumResult } from '../unit/protocols/quorum/support.ts'
import { describeFailure } from './laws.ts'
import { hasSimultaneousPuts, quorumLaws } from './quorum.ts'
import {
  calmScenarios,
  comparedScenarios,
  ledScenarios,
  overlappingScenarios,
  periodicScenarios,
  quorumScenarios,
  strictScenarios,
  writeBackScenarios,
} from './quorumArbitraries.ts'

// There is no timeout, so a slow machine tries the same inputs.
describe('laws that hold for every quorum system', { timeout: 0 }, () => {
  for (const law of quorumLaws) {
    test(law.title, async () => {
      const failure = await law.check(law.runs)
      expect(failure && describeFailure(failure)).toBeUndefined()
    })
  }
})

// The laws skip some inputs and accept an undecided verdict, so they would pass on inputs that never test them.
describe('the generated scenarios reach the checks of their laws', () => {
  const decides = (property) => (run) => run.properties[property] !== 'undecided'
  const hasOrderedHistory = (run) => !hasSimultaneousPuts(run.operations) && decides('Linearizable')(run)

  test.each([
    ['overlappingScenarios', overlappingScenarios, decides('FreshReads')],
    ['strictScenarios', strictScenarios, decides('EveryPutOnWReplicas')],
    ['writeBackScenarios', writeBackScenarios, hasOrderedHistory],
    ['calmScenarios', calmScenarios, hasOrderedHistory],
    ['ledScenarios', ledScenarios, decides('FreshReads')],
    ['comparedScenarios', comparedScenarios, decides('ReplicasAgree')],
    ['periodicScenarios', periodicScenarios, decides('ReplicasAgree')],
    [
      'quorumScenarios',
      quorumScenarios,
      (run, { config, until_ms }) => config.scheme !== 'leader' && until_ms === undefined && run.operations.length > 0,
    ],
  ])('%s', async (_, inputs, reachesCheck) => {
    const scenarios = await fc.sample(inputs, { numRuns: 10, seed: 1 })
    const reached = scenarios.filter((scenario) => reachesCheck(quorumResult(scenario), scenario))
    expect(reached.length).toBeGreaterThanOrEqual(3)
  })
})
