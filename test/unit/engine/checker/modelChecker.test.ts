import { describe, expect, test } from 'vitest'
import { ModelChecker } from '../../../../src/engine/checker/modelChecker.ts'
import { runModelCheck } from '../../../../src/engine/checker/runModelCheck.ts'
import { propertySuiteOf } from '../../../../src/engine/run/protocol.ts'
import { ScenarioRun } from '../../../../src/engine/run/run.ts'
import { simulate } from '../../../../src/engine/run/simulation.ts'
import { relay, relayScenario } from '../../../support/relay.ts'

/** Returns a model-checking query that starts in the state in which all actions have begun. */
function afterActions(actions, { nodes, protocol = relay, ...more } = {}) {
  const scenario = relayScenario(actions, { nodes })
  const run = new ScenarioRun(protocol, scenario)
  run.toEnd(actions.length)
  return { protocol, scenario, run, property: 'EvenlyHeard', ...more }
}
const word = (to, text = to, hops = 0) => ({ do: 'say', node: 'A', to, word: text, hops, at_ms: 0 })
/** A protocol whose property always holds, so the search visits every state. */
const alwaysHolds = { ...relay, suite: { ...propertySuiteOf(relay, {}), checkProperty: () => ({ holds: true }) } }
const search = (question) => new ModelChecker(question).search()

describe('known state counts', () => {
  const nodes = ['A', 'B', 'C', 'D', 'E', 'F']
  const toAll = (count) => nodes.slice(1, count + 1).map((to) => word(to))

  test('n messages to n nodes give 2^n states', () => {
    const question = afterActions(toAll(5), { nodes, protocol: alwaysHolds })
    expect(search(question)).toMatchObject({ outcome: 'holds', states: 2 ** 5, depth: 5 })
  })

  test('n messages to one node that records their order give the sum of n!/(n − i)! states', () => {
    const words = ['a', 'b', 'c', 'd'].map((text) => word('B', text))
    expect(search(afterActions(words, { protocol: alwaysHolds })).states).toBe(1 + 4 + 12 + 24 + 24)
  })

  test('three messages of which one may be lost give 2^3 + 3 · 2^2 states', () => {
    const question = afterActions(toAll(3), { nodes, protocol: alwaysHolds, bounds: { losses: 1 } })
    expect(search(question).states).toBe(2 ** 3 + 3 * 2 ** 2)
  })

  test('a limit on states or depth ends the search with the outcome bounded', () => {
    const question = afterActions(toAll(5), { nodes, protocol: alwaysHolds })
    expect(search({ ...question, bounds: { depth: 2 } })).toMatchObject({
      outcome: 'bounded',
      states: 1 + 5 + 10,
      depth: 2,
    })
    expect(search({ ...question, bounds: { states: 7 } }).outcome).toBe('bounded')
  })
})

describe('counterexamples replay on the engine', () => {
  /** Runs the model checker, then simulates its counterexample on the engine. */
  function checkAndReplay(question) {
    const found = runModelCheck(question)
    const { counterexample } = found
    const result = counterexample && simulate(question.protocol, counterexample)
    return { ...found, result }
  }

  test('the shortest counterexample includes the random choices of the node to which a word is forwarded', () => {
    // Node B receives the word and forwards it to A, B or C. The property is violated only if the word returns to B.
    const properties = [{ ...relay.suite.properties[0], kind: 'always' }]
    const protocol = {
      ...relay,
      suite: {
        ...propertySuiteOf(relay, {}),
        properties,
        checkProperty: (world) => ({ holds: world.state('B').heard.length < 2 }),
      },
    }
    const found = checkAndReplay(afterActions([word('B', 'hello', 2)], { protocol }))
    expect([found.outcome, found.depth, found.counterexample.choices]).toEqual(['violated', 2, [1, 0]])
    expect(found.result.heard.B).toEqual(['hello', 'hello'])
  })

  test('a counterexample can drop a message and fire a timer, so that the request times out', () => {
    const properties = [{ ...relay.suite.properties[0], kind: 'always' }]
    const hasTimedOut = ({ operations }) => operations.some(({ result }) => result === 'timeout')
    const protocol = {
      ...relay,
      suite: { ...propertySuiteOf(relay, {}), properties, checkProperty: (world) => ({ holds: !hasTimedOut(world) }) },
    }
    const question = afterActions([{ do: 'ask', node: 'A', to: 'B', at_ms: 0 }], { protocol })
    expect(runModelCheck(question).outcome).toBe('holds')
    const found = checkAndReplay({ ...question, bounds: { losses: 1 } })
    expect(found.counterexample.actions.slice(1)).toEqual([
      { do: 'drop', message: 2, at_step: 1 },
      { do: 'fire', node: 'A', timer: 'timeout', at_step: 2 },
    ])
    expect(found.result.answers).toMatchObject([{ result: 'timeout', returned_us: 0 }])
  })
})
