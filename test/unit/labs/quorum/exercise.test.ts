import { expect, test } from 'vitest'
import { runQuorumScript } from '../../../../src/experiments/quorum/requestRun.ts'
import {
  countReplicaSetsByVotesAndSize,
  countToleratedReplicaFailures,
  findViolatedQuorumCondition,
  listLegalQuorumSizes,
  probabilityOfNoQuorum,
} from '../../../../src/experiments/quorum/voting.ts'
import {
  simulateCrashesUntilNoQuorum,
  simulateWorstCaseQuorumOverlap,
} from '../../../../src/problems/quorum/exerciseRuns.ts'
import {
  formatLiveSetsProbabilityFormula,
  formatProbabilityAsPercent,
  parseFailureProbability,
} from '../../../../src/problems/quorum/probabilityText.ts'
import { parseQuorumRequestList } from '../../../../src/problems/quorum/requestList.ts'
import { withQuorumConfig, withReplicaCount } from '../../../../src/protocols/quorum/scenarioEdits.ts'
import { quorumSystemOf } from '../../../support/quorumSystem.ts'
import { read } from '../../../support/scenarios.ts'
import { put, quorumResult, quorumScenario } from '../../protocols/quorum/support.ts'

test('N = 8 has 36 pairs with R + W > N, and 26 that also have W > N/2', () => {
  const count = (rule) => listLegalQuorumSizes(8, rule).flatMap(({ reads }) => reads).length
  expect([count('readWrite'), count('both')]).toEqual([36, 26])
})

test.each([1, 4, 5])('with N = %i, a pair is illegal exactly if its run shows a conflict', { tags: ['slow'] }, (n) => {
  for (let w = 1; w <= n; w++)
    for (let r = 1; r <= n; r++) {
      const { scenario } = simulateWorstCaseQuorumOverlap(quorumSystemOf(`n=${n}&w=${w}&r=${r}`), 'both')
      const [, , get, secondPut] = quorumResult(read(scenario)).operations
      const conflict = get.outcome === 'stale' ? 'readWrite' : secondPut.status === 'ok' ? 'writeWrite' : undefined
      expect(findViolatedQuorumCondition(n, w, r, 'both')).toBe(conflict)
    }
})

test('the worst case with votes finds quorums that do not overlap', () => {
  const { outcomes } = simulateWorstCaseQuorumOverlap(quorumSystemOf('n=3&votes=3+2+2&w=4&r=3'), 'readWrite')
  expect(outcomes.at(-1)).toMatchObject({ isStale: true, repliedBy: ['N1'] })
})

test('the probability of blocking equals the sum over all sets of crashed replicas in the engine', {
  tags: ['slow'],
}, () => {
  const system = quorumSystemOf('n=4&votes=3+1+1+1&w=4&r=3')
  const blocked = [0, 0]
  for (let bits = 0; bits < 16; bits++) {
    const nodes = system.nodes.filter((_, i) => bits & (1 << i))
    const { outcomes } = runQuorumScript('a test', system, [
      { do: 'crash', nodes },
      { do: 'get' },
      { do: 'put', value: '1' },
    ])
    for (const i of [0, 1]) if (!outcomes[i].isOk) blocked[i] += 0.02 ** nodes.length * 0.98 ** (4 - nodes.length)
  }
  expect(blocked.map((p) => p.toFixed(6))).toEqual(['0.001176', '0.020008'])
  expect(probabilityOfNoQuorum(system.voteCounts, 3, 0.02)).toBeCloseTo(blocked[0], 12)
  expect(probabilityOfNoQuorum(system.voteCounts, 4, 0.02)).toBeCloseTo(blocked[1], 12)
})

test.each(['n=5&w=4&r=2', 'n=4&votes=3+1+1+1&w=4&r=3', 'n=1', 'n=3&votes=1+0+0'])(
  'the run for %s loses each quorum after the tolerated failures',
  (query) => {
    const system = quorumSystemOf(query)
    const { outcomes } = simulateCrashesUntilNoQuorum(system)
    for (const [verb, need] of [
      ['put', system.w],
      ['get', system.r],
    ] as const) {
      const downCounts = (isOk) =>
        outcomes
          .filter((one) => one.request.do === verb && one.isOk === isOk)
          .map(({ replicas }) => replicas.filter(({ isUp }) => !isUp).length)
      const tolerated = countToleratedReplicaFailures(system.voteCounts, need)
      expect([downCounts(true).at(-1), downCounts(false)]).toEqual([tolerated, [tolerated + 1]])
    }
  },
)

test('a list of requests is read in the forms that problem sheets use', () => {
  const system = quorumSystemOf('n=3')
  const { value } = parseQuorumRequestList(
    '1. Crash N3\nwrite(1) at ALL; put 2 W = 2\n\ncrash 2\nget quorum\nread R=1 from n1',
    system,
  )
  const { outcomes } = runQuorumScript('a test', system, value)
  expect(outcomes.map(({ isOk, value }) => isOk && value)).toEqual([false, '2', false, '2'])
})

test('an invalid line is named', () => {
  const lists = [
    '',
    'jump',
    'put ALL',
    'get 4',
    'get\ncrash N4',
    'crash N1; crash N1',
    'recover N1',
    'get from',
    'get;'.repeat(21),
  ]
  expect(lists.map((text) => parseQuorumRequestList(text, quorumSystemOf('n=3')).error)).toMatchSnapshot()
})

test('a probability is a fraction or a percentage', () => {
  expect(['2 %', '0,1', '1e-7', '2', '', '-1'].map((text) => parseFailureProbability(text).value)).toEqual([
    0.02,
    0.1,
    1e-7,
    undefined,
    undefined,
    undefined,
  ])
})

test('editing a scenario keeps the levels of its requests possible', () => {
  const scenario = quorumScenario([put('1', { w: 3 })])
  expect(withReplicaCount(scenario, 2).actions[0].w).toBe(2)
  expect(withQuorumConfig(scenario, { scheme: 'leader' }).actions[0]).not.toHaveProperty('w')
})

test('the formula of a number of live votes has a term for each number of live replicas', () => {
  const formulas = countReplicaSetsByVotesAndSize([3, 1, 1, 1]).map((counts) =>
    formatLiveSetsProbabilityFormula(counts, 0.02).replace(/\s/g, ''),
  )
  expect(formulas.slice(0, 4)).toEqual(['0.02⁴', '3×0.98×0.02³', '3×0.98²×0.02²', '0.98×0.02³+0.98³×0.02'])
})

test('a small probability is a percentage without an exponent', () => {
  expect([1.6e-7, 0].map(formatProbabilityAsPercent)).toEqual(['0.000016%', '0%'])
})
