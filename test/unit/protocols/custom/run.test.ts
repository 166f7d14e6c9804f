import { describe, expect, test } from 'vitest'
import { formatTraceAsJsonLines } from '../../../../src/app/export/trace.ts'
import { CauseAnalyzer } from '../../../../src/engine/causes/causeAnalyzer.ts'
import { resultOfRecorder } from '../../../../src/engine/record/recordedResult.ts'
import { Recorder } from '../../../../src/engine/record/recorder.ts'
import { lastPseudocodeLineId } from '../../../../src/engine/record/step.ts'
import { simulate } from '../../../../src/engine/run/simulation.ts'
import { UserCodeError } from '../../../../src/engine/scenario/userCodeError.ts'
import { getLoadedProtocol } from '../../../../src/narration/registry.ts'
import { narrateStepAsText } from '../../../../src/narration/stepSentence.ts'
import { customDocument, customScenario } from '../../../support/customProtocol.ts'
import { recorded, validationErrors } from '../../../support/scenarios.ts'

const SLOW = { tags: ['slow'] }
const protocol = getLoadedProtocol('custom')
const command = (name, node = 'A', more = {}) => ({ do: 'command', node, name, ...more })

/** Runs a module with both drivers, and checks that they agree. */
function run(members, fields) {
  const scenario = customScenario(members, fields)
  const recorder = new Recorder(protocol, scenario)
  recorder.advance(Number.POSITIVE_INFINITY)
  const result = simulate(protocol, scenario)
  expect(resultOfRecorder(recorder)).toEqual(result)
  return { ...result, recording: recorder.recording, scenario }
}

test.each([
  ['a line', 'Math.abs(i - j) === 1', 24],
  ['a 5 by 5 grid', 'Math.abs(i % 5 - j % 5) + Math.abs(Math.floor(i / 5) - Math.floor(j / 5)) === 1', 56],
  ['a complete graph', 'true', 576],
])('flooding 25 nodes on %s', SLOW, (_, areNeighbors, messages) => {
  const flood = `{
    if (state.seen) return
    state.seen = true
    const i = ctx.nodes.indexOf(ctx.self)
    ctx.nodes.forEach((to, j) => { if (j !== i && to !== from && ${areNeighbors}) ctx.send(to, 'news') })
  }`
  const { nodes, recording } = run(
    `nodes: Array.from({ length: 25 }, (_, i) => 'N' + i), init: () => ({ seen: false }),
    commands: { flood(state, ctx, from) ${flood} }, onMessage(state, message, from, ctx) ${flood}`,
    { actions: [command('flood', 'N0')] },
  )
  expect(recording.messages).toHaveLength(messages)
  expect(Object.values(nodes)).toEqual(Array(25).fill({ seen: true }))
})

describe('timers', () => {
  const log = 'onTimer(state, name) { state.log.push(name) }'

  test('setting a timer again replaces it, and clearing cancels it, at this node only', () => {
    const { nodes, time_us } = run(`${log}, onStart(state, ctx) {
      ctx.setTimer('x', 10); ctx.setTimer('y', 20); ctx.setTimer('z', 25)
      if (ctx.self === 'B') { ctx.setTimer('x', 30); ctx.clearTimer('z') }
    }`)
    expect([nodes.A.log, nodes.B.log, time_us]).toEqual([['x', 'y', 'z'], ['y', 'x'], 30_000])
  })

  test('a crash clears the timers, and the action "fire" fires one by its name', () => {
    const actions = [
      { do: 'crash', node: 'A', at_ms: 1 },
      { do: 'recover', node: 'A', at_ms: 2 },
      { do: 'fire', node: 'B', timer: { kind: 'x' }, at_ms: 3 },
    ]
    const { nodes, time_us } = run(`${log}, onStart(state, ctx) { ctx.setTimer('x', 10) }`, { actions })
    expect([nodes.A.log, nodes.B.log, time_us]).toEqual([[], ['x'], 3000])
  })
})

const STORE = `init: (id) => ({ disk: [], memory: [id] }), durable: ['disk'],
  commands: { write(state) { state.disk.push(1); state.memory.push(1); state.added = true } },
  onRecover(state) { state.memory.push('recovered') }`
const CRASH_A = { do: 'crash', node: 'A' }

test('a crash resets every field that is not durable, before onRecover runs', () => {
  const crashed = run(STORE, { actions: [command('write'), CRASH_A] })
  expect([crashed.nodes.A, crashed.crashed]).toEqual([{ disk: [1], memory: ['A'] }, ['A']])
  const { nodes, recording } = run(STORE, { actions: [command('write'), CRASH_A, { do: 'recover', node: 'A' }] })
  expect(nodes.A.memory).toEqual(['A', 'recovered'])
  expect(recording.frame(1).state('A').memory).toEqual(['A', 1])
})

test('a message is a copy of the state at the time of sending', () => {
  const { nodes } = run(
    `commands: { go(state, ctx) { state.log.push(1); ctx.send('B', state.log); state.log.push(2) } },
    onMessage(state, list) { list.push(3); state.log = list }`,
    { actions: [command('go')] },
  )
  expect(nodes).toEqual({ A: { log: [1, 2] }, B: { log: [1, 3] } })
})

test('the field "choices" answers ctx.choose, also when the narration repeats the handler', () => {
  const { nodes, recording } = run("onStart(state, ctx) { state.log = [ctx.choose(['p', 'q', 'r'])] }", {
    choices: [2, 1],
  })
  expect([nodes.A.log, nodes.B.log]).toEqual([['r'], ['q']])
  expect(narrateStepAsText(recording.step(1), protocol)).toContain("'r'")
})

test('the invariants come from the scenario, and a violation counts even if it is over at the end', () => {
  const { properties, violations, recording } = run(
    `commands: { add(state) { state.log.push(1) } },
    invariants: { Equal: ([a, b]) => a.log.length === b.log.length, Empty: ([, b]) => b.log.length === 0 }`,
    { actions: [command('add', 'A'), command('add', 'B')] },
  )
  expect(properties).toEqual({ Equal: 'holds', Empty: 'violated' })
  expect(violations).toEqual([
    { property: 'Equal', step: 1 },
    { property: 'Empty', step: 2 },
  ])
  expect(recording.step(1).milestone.id).toBe('violated(Equal)')
  expect(run('').properties).toEqual({})
})

describe('a run that never ends', () => {
  const TICK = (ms) =>
    `onStart(s, ctx) { ctx.setTimer('t', ${ms}) }, onTimer(s, name, ctx) { ctx.setTimer('t', ${ms}) }`
  const stuckOnPage = ({ recording, scenario }) => protocol.progress.stuck(recording.frame(recording.length), scenario)

  test('stops 5 s after the last action, with a reason', SLOW, () => {
    const result = run(TICK(20))
    expect(result.time_us).toBe(5e6)
    expect(result.stuck).toMatchSnapshot()
    expect(stuckOnPage(result)).toHaveLength(1)
  })

  test('ends at until_ms without a complaint', () => {
    const result = run(TICK(20), { until_ms: 60 })
    expect([result.steps, result.stuck, stuckOnPage(result)]).toEqual([8, [], []])
  })

  test('stops at 10,000 steps if no time passes', { ...SLOW, timeout: 60_000 }, () => {
    const { steps, stuck } = simulate(protocol, customScenario(TICK(0), { until_ms: 60 }))
    expect(steps).toBe(10_000)
    expect(stuck).toMatchSnapshot()
  })

  test('is not assumed just because a timer is slow', () => {
    const { nodes, stuck } = run(`onStart(s, ctx) { ctx.setTimer('t', 60000) },
      onTimer(s, name, ctx) { ctx.broadcast('late') }, onMessage(state, text) { state.log.push(text) }`)
    expect([nodes.A.log, stuck]).toEqual([['late'], []])
  })
})

describe('explanations', () => {
  const VOTING = `init: () => ({ votes: {}, log: [], ready: false }),
    commands: { prepare(state) { state.ready = true }, ask(state, ctx) {
      ctx.setTimer('retry', 50)
      ctx.broadcast({ type: 'ask' })
    } },
    onMessage(state, { type }, from, ctx) {
      if (type === 'ask' && state.ready) ctx.send(from, { vote: ctx.choose(['yes']) })
      if (type !== 'ask') { state.votes[from] = 'yes'; state.log.push(from) }
    },
    onTimer(state, name, ctx) { ctx.say('A has waited long enough.') }`
  const actions = [command('prepare', 'B'), command('ask'), command('ask', 'B'), CRASH_A, { do: 'recover', node: 'A' }]
  const record = () => recorded(protocol, customScenario(VOTING, { actions }))

  test('the narration is the text of ctx.say, or a generated sentence', () => {
    expect(record().steps.map((step) => narrateStepAsText(step, protocol))).toMatchSnapshot()
  })

  test('a step marks the line of its last ctx call, or the first line of its handler', SLOW, () => {
    const [{ lines }] = protocol.listing(customScenario(VOTING))
    const textAt = (step) => lines.find(({ id }) => id === lastPseudocodeLineId(record().step(step))).text
    expect(textAt(2)).toBe("ctx.broadcast({ type: 'ask' })")
    expect(textAt(4)).toMatch(/^onMessage/)
  })

  test('"Why?" finds the earlier step that changed the outcome', () => {
    const recording = record()
    const analyzer = new CauseAnalyzer(recording, protocol, customScenario(VOTING))
    expect(analyzer.writers(recording.step(3)).map(({ step, paths }) => [step.index, paths])).toEqual([
      [1, [['ready']]],
    ])
  })
})

test('a recording keeps the steps before an error, and never continues past it', () => {
  const scenario = customScenario(
    "onStart(s, ctx) { ctx.broadcast('hi') },\nonMessage(s, m, from) { if (from === 'A') s.no.field = 1 }",
  )
  const recorder = new Recorder(protocol, scenario)
  expect(() => recorder.advance(10)).toThrow(expect.objectContaining({ line: 3 }))
  expect(() => recorder.advance(10)).toThrow(UserCodeError)
  expect(recorder.recording.length).toBe(2)
})

test('validation checks the names of nodes, commands and invariants against the module', () => {
  const document = customDocument("commands: { write: { nodes: ['A'], run() {} } }, invariants: { Safe: () => true }", {
    actions: [command('write'), command('write', 'B'), command('wirte'), { do: 'crash', node: 'all' }],
    may: [{ do: 'partition', groups: [['A'], ['C']] }],
    expect: [{ property: 'Save', outcome: 'holds' }],
  })
  expect(validationErrors(document).map((line) => line.split(':')[0])).toEqual([
    'actions[1].node',
    'actions[2].name',
    'actions[3].node',
    'may[0].groups[1][0]',
    'expect[0].property',
  ])
})

test('validation refuses an invariant that throws for the initial states', () => {
  const errors = validationErrors(customDocument('invariants: { Safe: (all) => all[5].log }'))
  expect(errors).toEqual([expect.stringMatching(/^config\.source: .*line 2/)])
})

test('a button click waits until every node has run onStart', () => {
  const members = `
    onStart(state) { state.log.push('start') }, commands: { click(state) { state.log.push('click') } }`
  const { nodes } = run(members, { actions: [command('click', 'B', { at_step: 0 })] })
  expect(nodes.B.log).toEqual(['start', 'click'])
})

test('a trace prints Infinity as the result does', async () => {
  const { scenario, nodes } = run(
    `nodes: ['A'], init: () => ({ distance: Infinity }), onMessage() {},
    commands: { lower(state) { state.distance = -Infinity } }`,
    { actions: [command('lower')] },
  )
  const [text] = await formatTraceAsJsonLines(protocol, scenario, 1, { report: async () => {} })
  expect(JSON.stringify(nodes)).toContain('"distance":"-Infinity"')
  expect(text).toContain('"before":"Infinity","after":"-Infinity"')
})
