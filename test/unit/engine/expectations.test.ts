import { describe, expect, test } from 'vitest'
import { simulate } from '../../../src/engine/run/simulation.ts'
import { getLoadedProtocol } from '../../../src/narration/registry.ts'
import { publicScenario, publicScenarioNames, publicText, read } from '../../support/scenarios.ts'

function expectation(name, property, outcome, change = {}) {
  const scenario = read({ ...JSON.parse(publicText(name)), ...change, expect: [{ property, outcome }] })
  return simulate(getLoadedProtocol(scenario.lab), scenario).expect[0]
}

test.each([
  [
    'chord-lookup-54',
    'EveryKeyFound',
    { config: { bits: 6, nodes: [4, 8, 15] }, actions: [{ do: 'lookup', from: 4, key: 37 }] },
  ],
  ['chord-lookup-54', 'AtLeastOneRing', { actions: [{ do: 'crash', node: 'all' }] }],
  ['quorum-new', 'FreshReads', {}],
  ['quorum-new', 'Linearizable', {}],
  ['quorum-new', 'EveryPutOnWReplicas', {}],
  ['quorum-new', 'ReplicasAgree', {}],
  ['mesos-new', 'EveryTaskRuns', {}],
  ['mapreduce-hello-world', 'EachSplitCountedOnce', { actions: [] }],
  ['mapreduce-hello-world', 'BlocksReplicated', { actions: [] }],
  ['overlays-new', 'NoKeyLost', {}],
])(
  'in %s, %s with nothing to check meets the expectations holds and undecided, but not violated',
  (name, property, change) => {
    const results = ['holds', 'undecided', 'violated'].map((outcome) => expectation(name, property, outcome, change))
    expect(results.map(({ actual }) => actual)).toEqual(['undecided', 'undecided', 'undecided'])
    expect(results.map(({ met }) => met)).toEqual([true, true, false])
  },
)

test('a job that never ran does not meet the expectation that its output is correct', () => {
  expect(expectation('mapreduce-hello-world', 'OutputIsDirectCount', 'holds', { actions: [] })).toMatchObject({
    actual: 'undecided',
    met: false,
  })
})

test('a property that holds does not meet the expectation undecided', () => {
  expect(expectation('chord-lookup-54', 'OrderedRing', 'undecided')).toMatchObject({
    actual: 'holds',
    met: false,
  })
})

const QUICK_SCENARIOS = [
  'chord-join-50',
  'quorum-stale-read',
  'raft-election',
  'mesos-two-frameworks',
  'mapreduce-hello-world',
  'mapreduce-hdfs-write',
]

describe('the built-in scenarios', () => {
  // A scenario without expectations could not fail here. Its golden file records the outcome of each property.
  const cases = publicScenarioNames
    .map((name) => ({ name, expectations: JSON.parse(publicText(name)).expect ?? [] }))
    .filter(({ expectations }) => expectations.length > 0)
  const isQuick = ({ name }) => QUICK_SCENARIOS.includes(name)

  function expectOwnExpectations({ name, expectations }) {
    const scenario = publicScenario(name)
    const results = simulate(getLoadedProtocol(scenario.lab), scenario).expect
    expect(results).not.toHaveLength(0)
    expect(results).toMatchObject(expectations.map((expected) => ({ ...expected, met: true })))
  }

  test.each(cases.filter(isQuick))('$name meets its own expectations', expectOwnExpectations)
  test.each(cases.filter((one) => !isQuick(one)))(
    '$name meets its own expectations',
    { tags: ['slow'] },
    expectOwnExpectations,
  )
})
