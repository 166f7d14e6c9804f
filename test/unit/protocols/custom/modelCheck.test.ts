import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { propertySuiteOf } from '../../../../src/engine/run/protocol.ts'
import { ScenarioRun } from '../../../../src/engine/run/run.ts'
import { CounterexampleSearch } from '../../../../src/features/model-check/counterexampleSearch.ts'
import { modelCheckScenario } from '../../../../src/library/modelCheckScenario.ts'
import { getLoadedProtocol } from '../../../../src/narration/registry.ts'
import { CUSTOM_PROTOCOL_LIMITS } from '../../../../src/protocols/custom/runtime/limits.ts'
import { BranchTree } from '../../../../src/store/session/branchTree.ts'
import { read } from '../../../support/scenarios.ts'

const protocol = getLoadedProtocol('custom')

const scenarioOfSource = (source, more = {}) =>
  read({ schema: 'clusterscope/1', lab: 'custom', title: 'a test', config: { source }, actions: [], ...more })

/** Builds a protocol of the nodes A and B. Its invariant `Good` is false if a node has set `bad`. */
const scenarioOf = (members, more = {}) =>
  scenarioOfSource(
    `export default { nodes: ['A', 'B'], init: () => ({ bad: false, log: '' }),
      ${members},
      invariants: { Good: (all) => all.every((state) => !state.bad) } }`,
    more,
  )

const check = (scenario, limits = {}, { plain = false, settle = false } = {}) =>
  modelCheckScenario(scenario, { property: undefined, limits, settle, plain, limitPrefix: '--' })

function isViolatedAfter(scenario, steps = Number.POSITIVE_INFINITY) {
  const run = new ScenarioRun(protocol, scenario)
  run.toEnd(steps)
  return !propertySuiteOf(protocol, scenario).checkProperty(run.kernel, 'Good').holds
}

/** Expects a violation, and replays its counterexample as a file and as a branch on the page. */
function expectViolation(scenario, bounds = {}) {
  for (const plain of [true, false]) {
    const { outcome, counterexample } = check(scenario, bounds, { plain })
    expect(outcome).toBe('violated')
    expect(isViolatedAfter(read(JSON.parse(JSON.stringify(counterexample))))).toBe(true)
  }
  const search = new CounterexampleSearch(protocol, { scenario, step: 0, property: 'Good', bounds })
  const { origin, steps } = search.runFor(Number.POSITIVE_INFINITY).counterexample
  const branch = BranchTree.of(protocol, scenario)
    .addBranch({ parent: 0, ...origin })
    .branch(1)
  expect(isViolatedAfter(branch.scenario, steps.at(-1).step)).toBe(true)
}

function expectHolds(scenario, bounds = {}) {
  for (const plain of [true, false]) expect(check(scenario, bounds, { plain }).outcome).toBe('holds')
}

const FIFO = { network: { fifo: true } }

// https://github.com/tlaplus/Examples/blob/master/specifications/transaction_commit/TwoPhase.tla
// The same counts are asserted in examples/2pc.rs of https://github.com/stateright/stateright.
test.for([
  [3, 288],
  [5, 8832],
])('TwoPhase.tla with %i participants has the published %i states', { tags: ['slow'] }, ([participants, states]) => {
  const source = readFileSync(new URL('../../../../public/protocols/two-phase-tla.js', import.meta.url), 'utf8')
  const scenario = scenarioOfSource(source.replace('PARTICIPANTS = 3', `PARTICIPANTS = ${participants}`))
  expect(check(scenario, {}, { plain: true })).toMatchObject({ outcome: 'holds', states })
})

describe('timers', () => {
  test('a timer fires while a message is in flight', () => {
    const scenario = scenarioOf(`
      onStart(state, ctx) { if (ctx.self === 'A') ctx.send('B', 'hi'); else ctx.setTimer('give up', 5000) },
      onTimer(state) { state.log = 'late' },
      onMessage(state, message, from, ctx) { ctx.clearTimer('give up'); state.bad = state.log === 'late' }`)
    expect(isViolatedAfter(scenario)).toBe(false)
    expectViolation(scenario)
    expectHolds(scenario, { timeouts: 0 })
  })

  test('two timers fire by default, and the summary says so', () => {
    const scenario = scenarioOf(`
      onStart(state, ctx) { ctx.setTimer('tick', 10) },
      onTimer(state, name, ctx) { state.log += 'x'; state.bad = state.log === 'xxx'; ctx.setTimer('tick', 10) }`)
    expect(check(scenario)).toMatchObject({ outcome: 'holds', summary: expect.stringContaining('at most 2 timeouts') })
    expectViolation(scenario, { timeouts: 3 })
  })

  test('the result says whether the bound kept a timer from firing', () => {
    const scenario = scenarioOf(`onStart(state, ctx) { ctx.setTimer('once', 10) }`)
    const results = [0, 1, 2].map((timeouts) => check(scenario, { timeouts }))
    expect(results.map(({ reachedTimeoutLimit }) => reachedTimeoutLimit)).toEqual([true, true, undefined])
    expect(results.map(({ summary }) => summary.includes('not checked'))).toEqual([true, true, false])
  })
})

describe('faults', () => {
  test('a recovered node keeps only its durable fields', { tags: ['slow'] }, () => {
    const members = `onStart(state) { state.log = 'saved' }, onRecover(state) { state.bad = state.log !== 'saved' }`
    expectHolds(scenarioOf(members))
    expectViolation(scenarioOf(members), { crashes: 1 })
    expectHolds(scenarioOf(`durable: ['log'], ${members}`), { crashes: 1 })
  })

  test.for([{}, FIFO])('a message outlasts a crash of its receiver, with %j', (network) => {
    const members = `
      onStart(state, ctx) { ctx.broadcast('hi') },
      onRecover(state) { state.log = 'recovered' },
      onMessage(state) { state.bad = state.log === 'recovered' }`
    expectViolation(scenarioOf(members, network), { crashes: 1 })
  })

  test('a message that is sent during a partition never arrives', () => {
    const members = `commands: { send(state, ctx) { ctx.broadcast('hi') } }, onMessage(state) { state.bad = true }`
    const partition = { do: 'partition', groups: [['A'], ['B']] }
    const actions = [partition, { do: 'command', node: 'A', name: 'send' }, { do: 'heal' }]
    const request = { scenario: scenarioOf(members, { actions }), property: 'Good', bounds: {} }
    const outcomeFrom = (step) =>
      new CounterexampleSearch(protocol, { ...request, step }).runFor(Number.POSITIVE_INFINITY).outcome
    // Step 1 is the partition, and step 2 is the command.
    expect([outcomeFrom(1), outcomeFrom(2)]).toEqual(['violated', 'holds'])
  })
})

describe('FIFO channels', () => {
  const sendsThree = (badLog) => `
    onStart(state, ctx) { if (ctx.self === 'A') for (const text of 'aba') ctx.send('B', text) },
    onMessage(state, text) { state.log += text; state.bad ||= state.log === '${badLog}' }`

  test('a message overtakes an earlier message only without FIFO', { tags: ['slow'] }, () => {
    expectViolation(scenarioOf(sendsThree('aa')))
    expectHolds(scenarioOf(sendsThree('aa'), FIFO))
    expectViolation(scenarioOf(sendsThree('aba'), FIFO))
  })

  test.for([{ losses: 1 }, { duplicates: 1 }, { crashes: 1 }])(
    '%j changes the sequence that arrives',
    { tags: ['slow'] },
    (bounds) => {
      expectViolation(scenarioOf(`durable: ['log'], ${sendsThree('aa')}`, FIFO), bounds)
    },
  )
})

describe('random choices', () => {
  const hundredOptions = 'ctx.choose(Array.from({ length: 100 }, (_, i) => i))'

  test('the last of 100 different outcomes is found and replayed', { tags: ['slow'] }, () => {
    expectViolation(
      scenarioOf(`
        onStart(state, ctx) { if (ctx.self === 'A') ctx.send('B', 'hi') },
        onMessage(state, message, from, ctx) { state.log = ${hundredOptions}; state.bad = state.log === 99 }`),
    )
  })

  test('the choices of onStart are searched', { tags: ['slow'] }, () => {
    expectViolation(scenarioOf(`onStart(state, ctx) { state.bad = ctx.self === 'A' && ${hundredOptions} === 77 }`))
  })

  test('too many combinations give no verdict', { tags: ['slow'] }, () => {
    const scenario = scenarioOf(`
      onStart(state, ctx) { if (ctx.self === 'A') state.bad = ${hundredOptions} + ${hundredOptions} === 198 }`)
    expect(check(scenario)).toMatchObject({ outcome: 'bounded', limit: 'choices' })
  })
})

describe('commands', () => {
  const members = `commands: {
    a(state) { state.log += 'a'; state.bad = state.log === 'ba' },
    b(state) { state.log += 'b' } }`
  const commands = (...names) => ({ actions: names.map((name) => ({ do: 'command', node: 'A', name })) })

  test('the scenario’s commands keep their order', { tags: ['slow'] }, () => {
    expectHolds(scenarioOf(members, commands('a', 'b')))
    expectViolation(scenarioOf(members, commands('b', 'a')))
  })

  const click = (name, at_step) => ({ do: 'command', node: 'A', name, at_step })

  test('a command runs as often as the user clicked its button', { tags: ['slow'] }, () => {
    const counter = `commands: { a(state) { state.log += 'a'; state.bad = state.log === 'aa' } }`
    const twice = scenarioOf(counter, { actions: [click('a', 0), click('a', 1)] })
    expect(isViolatedAfter(twice)).toBe(true)
    expectViolation(twice)
    expectHolds(scenarioOf(counter, { actions: [click('a', 0)] }))
  })

  test('a clicked command can run before a listed command', () => {
    expectViolation(scenarioOf(members, { actions: [...commands('a').actions, click('b', 1)] }))
  })

  test('a crash that the user caused is part of the search', () => {
    const actions = ['crash', 'recover'].map((verb, at_step) => ({ do: verb, node: 'A', at_step }))
    expectViolation(scenarioOf('onRecover(state) { state.bad = true }', { actions }))
  })

  test('a command at a crashed node is skipped, and the next command still runs', () => {
    const needsA = `durable: ['log'], commands: { a(state) { state.log = 'a' }, b(state) { state.bad = state.log === '' } }`
    expectHolds(scenarioOf(needsA, commands('a', 'b')))
    expectViolation(scenarioOf(needsA, commands('a', 'b')), { crashes: 1 })
  })

  test('the summary says that commands outside the scenario were not tried', () => {
    expect(check(scenarioOf(members, commands('a'))).summary).toContain('only the commands that the scenario lists')
  })

  test('if the scenario has no commands, all commands are tried in any order', { tags: ['slow'] }, () => {
    expectViolation(scenarioOf(members))
  })
})

test('a counterexample has the step numbers of the page, which skips an idle onStart', () => {
  const scenario = scenarioOf(`onStart(state, ctx) { if (ctx.self === 'B') ctx.send('A', 'hi') },
    onMessage(state) { state.bad = true }`)
  const search = new CounterexampleSearch(protocol, { scenario, step: 0, property: 'Good', bounds: {} })
  expect(search.runFor(Number.POSITIVE_INFINITY).counterexample.steps).toMatchObject([
    { step: 2, number: '1' },
    { step: 3, number: '2' },
  ])
})

test('an error that only an unusual order reaches is reported with its line', () => {
  const scenario = scenarioOf(`onStart(state, ctx) { ctx.setTimer('late', 5000); ctx.broadcast('hi') },
    onMessage(state, message, from, ctx) { ctx.clearTimer('late') },
    onTimer(state) { state.missing.field = 1 }`)
  expect(isViolatedAfter(scenario)).toBe(false)
  expect(() => check(scenario)).toThrow(expect.objectContaining({ line: 4 }))
})

test('a counterexample is a valid scenario even if the invariant has the longest possible name', () => {
  const name = 'x'.repeat(CUSTOM_PROTOCOL_LIMITS.nameCharacters)
  const scenario = scenarioOfSource(`export default { nodes: ['A'], init: () => ({ ok: true }),
    onStart(state) { state.ok = false }, invariants: { ${name}: ([a]) => a.ok } }`)
  expect(read(check(scenario).counterexample).expect).toEqual([{ property: name, outcome: 'violated' }])
})

test('an endless state space gives no verdict', { tags: ['slow'] }, () => {
  const scenario = scenarioOf(`
    onStart(state, ctx) { ctx.broadcast(0) },
    onMessage(state, count, from, ctx) { ctx.send(from, count + 1) }`)
  expect(check(scenario, { states: 100 })).toMatchObject({ outcome: 'bounded', limit: 'states' })
})

test('a protocol without invariants and the option --settle are refused', () => {
  const refusal = (path) => expect.objectContaining({ faults: [expect.objectContaining({ path })] })
  const withoutInvariants = scenarioOfSource(`export default { nodes: ['A'], init: () => ({}) }`)
  expect(() => check(withoutInvariants)).toThrow(refusal('invariants'))
  expect(() => check(scenarioOf('durable: []'), {}, { settle: true })).toThrow(refusal('--settle'))
})
