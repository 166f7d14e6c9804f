/** @module-tag slow */
import { expect, test } from 'vitest'
import { RandomStream } from '../../../src/engine/kernel/random.ts'
import { propertySuiteOf } from '../../../src/engine/run/protocol.ts'
import { ScenarioRun } from '../../../src/engine/run/run.ts'
import { getLoadedProtocol } from '../../../src/narration/registry.ts'
import { read } from '../../support/scenarios.ts'
import { compareSearches } from './compareSearches.ts'

const protocol = getLoadedProtocol('custom')
const NODES = ['A', 'B', 'C']
const PHASES = 4
const INPUTS = ['start', 'x', 'y', 'timer', 'recover']
const FAULTS = [{}, { losses: 1 }, { duplicates: 1 }, { crashes: 1 }, { timeouts: 1 }]

/** Each node is a random state machine. It sends at most two messages, so that the state space is finite. */
function randomScenario(random: RandomStream) {
  const any = (list) => list[random.below(list.length)]
  const reaction = () => ({
    phase: random.below(PHASES),
    send: any([null, [any(NODES), any(['x', 'y'])], [any(NODES), any(['x', 'y'])]]),
    timer: any([null, null, 'set', 'clear']),
  })
  const options = (input) =>
    input !== 'start' && random.below(3) === 0 ? [] : any([[reaction()], [reaction(), reaction()]])
  const keys = NODES.flatMap((node) =>
    INPUTS.flatMap((input) => Array.from({ length: PHASES }, (_, phase) => [node, input, phase])),
  )
  const table = Object.fromEntries(keys.map((key) => [key.join(' '), options(key[1])]))
  const forbidden = NODES.map(() => 1 + random.below(PHASES - 1)).join()
  const source = `const TABLE = ${JSON.stringify(table)}
    function react(state, input, ctx) {
      const options = TABLE[[ctx.self, input, state.phase].join(' ')]
      if (options.length === 0) return
      const { phase, send, timer } = ctx.choose(options)
      state.phase = phase
      if (send && state.sent < 2) { state.sent++; ctx.send(...send) }
      if (timer === 'set' && input !== 'timer') ctx.setTimer('t', 10)
      if (timer === 'clear') ctx.clearTimer('t')
    }
    export default {
      nodes: ${JSON.stringify(NODES)}, init: () => ({ phase: 0, sent: 0 }), durable: ['sent'],
      onStart: (state, ctx) => react(state, 'start', ctx),
      onMessage: (state, message, from, ctx) => react(state, message, ctx),
      onTimer: (state, name, ctx) => react(state, 'timer', ctx),
      onRecover: (state, ctx) => react(state, 'recover', ctx),
      invariants: { Allowed: (all) => all.map(({ phase }) => phase).join() !== '${forbidden}' },
    }`
  const network = { fifo: any([true, false]), latency_ms: { kind: 'uniform', min: 1, max: 20 } }
  const scenario = read({
    schema: 'clusterscope/1',
    lab: 'custom',
    title: 'a test',
    config: { source },
    actions: [],
    network,
  })
  return { scenario, bounds: any(FAULTS) }
}

test('the reduced and the plain search agree on random protocols', { tags: ['slow'] }, () => {
  const random = new RandomStream(37, 'workload')
  const outcomes = Array.from({ length: 60 }, () => {
    const { scenario, bounds } = randomScenario(random)
    const { plain, reduced } = compareSearches(protocol, scenario, { bounds })
    if (plain.outcome === 'violated' && !reduced.mayNotBeShortest) expect(reduced.depth).toBe(plain.depth)
    return plain.outcome
  })
  for (const outcome of ['holds', 'violated'])
    expect(outcomes.filter((other) => other === outcome).length).toBeGreaterThan(10)
})

test('the search finds every violation that a simulated run reaches', { tags: ['slow'] }, () => {
  const random = new RandomStream(38, 'workload')
  let violations = 0
  for (let i = 0; i < 60; i++) {
    const { scenario } = randomScenario(random)
    const isViolatedWithSeed = (seed) => {
      const run = new ScenarioRun(protocol, { ...scenario, seed })
      while (run.step())
        if (!propertySuiteOf(protocol, scenario).checkProperty(run.kernel, 'Allowed').holds) return true
      return false
    }
    if (![1, 2, 3, 4, 5, 6].some(isViolatedWithSeed)) continue
    violations++
    // A timer is set only by the 3 starts and the 6 messages.
    expect(compareSearches(protocol, scenario, { bounds: { timeouts: 9 } }).reduced.outcome).toBe('violated')
  }
  expect(violations).toBeGreaterThan(3)
})
