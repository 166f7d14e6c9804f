import { expect, test } from 'vitest'
import { simulate } from '../../../src/engine/run/simulation.ts'
import { getLoadedProtocol } from '../../../src/narration/registry.ts'
import { publicScenario, publicScenarioNames, publicText, read, withPublicFiles } from '../../support/scenarios.ts'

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

test.each(publicScenarioNames)('the built-in scenario %s meets its own expectations', { tags: ['slow'] }, (name) => {
  const scenario = withPublicFiles(publicScenario(name))
  expect(simulate(getLoadedProtocol(scenario.lab), scenario).expect.filter(({ met }) => !met)).toEqual([])
})
