import { describe, expect, test } from 'vitest'
import { createModelCheckQuery } from '../../../../src/engine/checker/createQuery.ts'
import { MemoryLimitError } from '../../../../src/engine/checker/memoryBudget.ts'
import { ModelChecker } from '../../../../src/engine/checker/modelChecker.ts'
import { runModelCheck } from '../../../../src/engine/checker/runModelCheck.ts'
import { CounterexampleSearch } from '../../../../src/features/model-check/counterexampleSearch.ts'
import { getLoadedProtocol } from '../../../../src/narration/registry.ts'
import { raftScenario } from '../../../support/raft.ts'
import { chordScenario, publicScenario } from '../../../support/scenarios.ts'

const questionOf = (scenario, options = {}, step = 0) =>
  createModelCheckQuery(getLoadedProtocol(scenario.lab), scenario, step, options)
const writeBack = publicScenario('quorum-write-back')
const twoServers = raftScenario({ servers: ['S1', 'S2'] })

test('a search with the scenario’s own crashes states the rule that limits them', () => {
  const ring = chordScenario([])
  const rulesOf = (scenario, bounds = {}) =>
    runModelCheck(questionOf(scenario, { bounds: { states: 5, ...bounds } })).rules
  const [rule] = rulesOf(ring, { crashes: 1 }).filter((rule) => /crashes a node/.test(rule))
  expect(rulesOf(ring)).not.toContain(rule)
  expect(rulesOf({ ...ring, may: [{ do: 'crash', node: 20 }] })).toContain(rule)
})

describe('a search that stops early', () => {
  test.each([
    ['states', { states: 50 }],
    ['depth', { depth: 3 }],
    ['memory', { memory: 0.2 }],
  ])('is bounded by its limit on %s', (limit, bounds) => {
    const checked = runModelCheck(questionOf(writeBack, { bounds }))
    expect(checked).toMatchObject({ outcome: 'bounded', limit, bounds, counterexample: null })
    expect(checked.states).toBeGreaterThan(1)
  })

  test('is bounded if not even the first state fits in memory', () => {
    const checked = runModelCheck(questionOf(writeBack, { bounds: { memory: 0 } }))
    expect(checked).toMatchObject({ outcome: 'bounded', limit: 'memory', states: 0 })
  })

  test('is bounded if the caller finds that the heap is full', () => {
    const checked = runModelCheck(questionOf(writeBack), ({ states }) => {
      if (states >= 20) throw new MemoryLimitError()
    })
    expect(checked).toMatchObject({ outcome: 'bounded', limit: 'memory', states: 20 })
  })

  test('cannot be continued on the page once its memory is used up', () => {
    const options = { scenario: writeBack, step: 0, property: 'Linearizable', bounds: { memory: 0.2 } }
    const search = new CounterexampleSearch(getLoadedProtocol('quorum'), options)
    const { states } = search.runFor(Number.POSITIVE_INFINITY)
    search.raiseBounds()
    expect(search.runFor(Number.POSITIVE_INFINITY)).toMatchObject({
      outcome: 'bounded',
      limit: 'memory',
      states,
    })
  })
})

test('a search can pause between the transitions of one state, and reaches the same result', () => {
  const question = () => questionOf(chordScenario([]))
  const checker = new ModelChecker(question())
  let pauses = 0
  while (checker.search(() => true).outcome === 'unfinished') pauses++
  expect(checker.search()).toEqual(new ModelChecker(question()).search())
  // The only state has a transition for each of the 8 nodes.
  expect(checker.progress.states).toBe(1)
  expect(pauses).toBeGreaterThanOrEqual(8)
})

test('a finished search of Raft holds within its bound on terms, and more rounds raise that bound', () => {
  const checked = (rounds) => runModelCheck(questionOf(twoServers, { property: 'ElectionSafety', bounds: { rounds } }))
  expect(checked(0)).toMatchObject({ outcome: 'holds', bounds: { terms: 3, crashes: 0 } })
  expect(checked(0)).not.toHaveProperty('limit')
  expect(checked(1).bounds.terms).toBe(4)
  expect(checked(1).states).toBeGreaterThan(checked(0).states)
})

test('every summary states the outcome and the bounds', () => {
  const join = publicScenario('chord-join-50')
  const summaries = [
    questionOf(twoServers, { property: 'ElectionSafety' }),
    questionOf(twoServers, { property: 'HasLeader' }),
    questionOf(raftScenario({ servers: ['S1', 'S2', 'S3'] }, [], { without: ['restart.vote', 'vote.once'] })),
    questionOf(join, { property: 'EveryKeyFound' }, 10),
    questionOf(writeBack, { bounds: { states: 50, losses: 1, crashes: 2, rounds: 1 } }),
    questionOf(writeBack, { bounds: { memory: 0 } }),
  ].map((question) => runModelCheck(question).summary)
  expect(summaries).toMatchInlineSnapshot(`
    [
      "No violation in the 67 reachable states. The search assumes at most 3 new terms, no crashes, no lost or duplicated messages, one move at a time, no client reads or writes.",
      "The invariant can become false, and it is not known whether it always becomes true again: the search reached its limit on periodic timer events (161 states checked). The search assumes at most 4 new terms, no crashes, no lost or duplicated messages, one move at a time, no client reads or writes.",
      "ElectionSafety is violated after 2 transitions. The exhaustive search found it. The search assumes at most 3 new terms, any number of crashes, no lost or duplicated messages, one move at a time, no client reads or writes.",
      "The invariant can be temporarily false, but it cannot stay false (3 reachable states). The search assumes no crashes, no lost or duplicated messages, no periodic timer events, one operation at a time.",
      "The result is unknown: the search reached its state limit (50 states checked). The search assumes at most 2 crashes, at most 1 lost message, no duplicated messages, at most 1 periodic timer event.",
      "The result is unknown: the search reached its memory limit (0 states checked). The search assumes no crashes, no lost or duplicated messages, no periodic timer events.",
    ]
  `)
})
