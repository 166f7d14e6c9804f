import { describe, expect, test } from 'vitest'
import { ModelChecker } from '../../../../src/engine/checker/modelChecker.ts'
import { runModelCheck } from '../../../../src/engine/checker/runModelCheck.ts'
import { ScenarioRun } from '../../../../src/engine/run/run.ts'
import { simulate } from '../../../../src/engine/run/simulation.ts'
import { relay, relayScenario } from '../../../support/relay.ts'

const namesOf = (count) => Array.from({ length: count }, (_, i) => `N${i}`)

/** Any single message to a node other than B, which is the only node that the property reads. */
const ampleSet = ({ messages }) => messages.filter(({ to }) => to !== 'B').slice(0, 1)

/** Node A has sent one word to each of `others`, and `words` to node B. The property fails once B has heard `limit`. */
function queryOf({ others, words = [], limit = Number.POSITIVE_INFINITY, reduction = {}, role, ...more }) {
  const say = (to, word) => ({ do: 'say', node: 'A', to, word, hops: 0, at_ms: 0 })
  const actions = [...others.map((to) => say(to, to)), ...words.map((word) => say('B', word))]
  const scenario = relayScenario(actions, { nodes: ['A', 'B', ...others] })
  const checkProperty = (world) => ({ holds: world.state('B').heard.length < limit })
  const properties = [{ ...relay.suite.properties[0], kind: 'always' }]
  const behavior = relay.behavior(scenario)
  const protocol = {
    ...relay,
    behavior: () => ({ ...behavior, role: (node) => ({ ...behavior.role(node), ...(node !== 'B' && role) }) }),
    suite: { properties, checkProperty, check: (world) => [checkProperty(world)] },
    checking: { modelCheckSpec: () => ({ reduction }) },
  }
  const run = new ScenarioRun(protocol, scenario)
  run.toEnd(actions.length)
  return { protocol, scenario, run, property: 'EvenlyHeard', ...more }
}

describe('ample sets', () => {
  const five = { others: namesOf(5), reduction: { ampleSet } }

  test('a chain of single transitions stores only its ends, and the plain search ignores the reduction', () => {
    expect(runModelCheck(queryOf(five))).toMatchObject({ outcome: 'holds', states: 2 })
    expect(runModelCheck(queryOf({ ...five, isPlain: true }))).toMatchObject({ outcome: 'holds', states: 2 ** 5 })
  })

  test('the rules name the method, unless the search is plain', () => {
    const methodOf = (options) => /(\w+) sets\)/.exec(runModelCheck(queryOf(options)).rules.join())?.[1]
    expect([five, { ...five, reduction: {} }, { ...five, isPlain: true }].map(methodOf)).toEqual([
      'ample',
      'sleep',
      undefined,
    ])
  })

  test('a message that bounces forever does not hide a violation', () => {
    const role = { onMessage: (_state, message, from, ctx) => ctx.send(from, message) }
    const query = queryOf({ others: ['C'], words: ['x'], limit: 1, reduction: { ampleSet }, role })
    expect(runModelCheck(query)).toMatchObject({ outcome: 'violated', depth: 1 })
  })

  test('the counterexample omits the events that the ample sets put first', () => {
    const found = runModelCheck(queryOf({ ...five, words: ['x', 'y'], limit: 2 }))
    expect(found).toMatchObject({ outcome: 'violated', depth: 2 })
    expect(found.mayNotBeShortest).toBeUndefined()
  })

  test('the search for a shortest counterexample reuses the handler results of the first search', () => {
    const receivers: string[] = []
    const role = { onMessage: (_state, _message, _from, ctx) => void receivers.push(ctx.self) }
    const result = new ModelChecker(queryOf({ ...five, words: ['x', 'y'], limit: 2, role })).search()
    expect(result).toMatchObject({ outcome: 'violated', depth: 2 })
    expect(receivers.toSorted()).toEqual(five.others)
  })

  test('if the search for a shortest counterexample is too large, the result says so', { tags: ['slow'] }, () => {
    const query = queryOf({ others: namesOf(30), words: 'uvwxyz'.split(''), limit: 6, reduction: { ampleSet } })
    const { depth, mayNotBeShortest, summary, counterexample } = runModelCheck(query)
    expect({ depth, mayNotBeShortest }).toEqual({ depth: 6, mayNotBeShortest: true })
    expect([summary, counterexample.summary]).toMatchSnapshot()
    expect(simulate(query.protocol, counterexample).properties.EvenlyHeard).toBe('violated')
  })

  test('a search that pauses after every transition gives the same result', () => {
    const options = { ...five, words: ['x', 'y'], limit: 2 }
    const checker = new ModelChecker(queryOf(options))
    while (checker.search(() => true).outcome === 'unfinished');
    expect(checker.search()).toEqual(new ModelChecker(queryOf(options)).search())
  })
})

test('sleep sets reach each of the 2^n states of n independent messages by one transition', () => {
  const countTransitions = (isPlain) => {
    let calls = 0
    const { states } = new ModelChecker(queryOf({ others: namesOf(5), isPlain })).search(() => ++calls < 0)
    // The search also offers to pause once at the end of each state's expansion.
    return { states, transitions: calls - states }
  }
  expect(countTransitions(false)).toEqual({ states: 32, transitions: 31 })
  expect(countTransitions(true)).toEqual({ states: 32, transitions: 80 })
})

test('the search stops at a state in which the property is decided', () => {
  expect(runModelCheck(queryOf({ others: namesOf(2), reduction: { isDecided: () => true } })).states).toBe(1)
})
