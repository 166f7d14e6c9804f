import { expect } from 'vitest'
import { createModelCheckQuery } from '../../../../src/engine/checker/createQuery.ts'
import { runModelCheck } from '../../../../src/engine/checker/runModelCheck.ts'
import { narratedRaftProtocol } from '../../../../src/narration/raft/protocol.ts'
import twoAdds from '../../../cases/raft-two-adds.json'
import { raftScenario } from '../../../support/raft.ts'
import { publicScenario, read } from '../../../support/scenarios.ts'
import { type MutationCase, mutate, resultOf, violatedInRun } from './support.ts'

const THREE = ['Oak', 'Elm', 'Ash']
const retry = publicScenario('raft-retry')

/**
 * Searches with the default bounds, as `check FILE` does. Without the mutation, the counterexample must not violate the
 * property.
 */
function findCounterexample(scenario) {
  const { outcome, property, depth, counterexample } = runModelCheck(
    createModelCheckQuery(narratedRaftProtocol, scenario, 0, {}),
  )
  if (counterexample === null) return outcome
  const replay = read(counterexample)
  expect(resultOf(replay).properties[property]).toBe('violated')
  expect(resultOf({ ...replay, without: [] }).properties[property]).toBe('holds')
  return [property, depth]
}

const found = (mutation: string, scenario, property: string, depth: number, isSlow = false): MutationCase => ({
  mutation,
  scenario,
  observe: findCounterexample,
  mutated: [property, depth],
  isSlow,
})

/** In this run, either of the two duplicate checks is enough on its own. */
const redundant = (mutation: string): MutationCase => ({
  mutation,
  scenario: retry,
  observe: (scenario) => resultOf(scenario).properties.Linearizable,
  mutated: 'holds',
})

export const raftCases: readonly MutationCase[] = [
  found('commit.ownTerm', publicScenario('raft-figure-8'), 'LeaderCompleteness', 6, true),
  found('vote.complete', publicScenario('raft-request'), 'LeaderCompleteness', 4),
  found('vote.once', publicScenario('raft-request'), 'ElectionSafety', 2),
  found('append.older', raftScenario({ servers: THREE }), 'LeaderCompleteness', 5),
  found('append.match', raftScenario({ servers: THREE }), 'LogMatching', 4),
  found('restart.vote', raftScenario({ servers: THREE }), 'ElectionSafety', 4),
  violatedInRun('append.match', publicScenario('raft-figure-7'), 'LogMatching'),
  violatedInRun('serve.confirm', publicScenario('raft-read-index'), 'Linearizable'),
  violatedInRun('change.ownTerm', read(twoAdds), 'LeaderCompleteness'),
  redundant('serve.known'),
  redundant('commit.once'),
  violatedInRun('serve.known', mutate(retry, 'commit.once'), 'Linearizable'),
  violatedInRun('commit.once', mutate(retry, 'serve.known'), 'Linearizable'),
]
