import { beforeAll, describe, expect, test } from 'vitest'
import { UserCodeError } from '../../../../src/engine/scenario/userCodeError.ts'
import {
  checkProtocolInvariants,
  loadProtocolModule,
  loadProtocolSandbox,
  runProtocolHandler,
} from '../../../../src/protocols/custom/runtime/protocolSandbox.ts'

beforeAll(loadProtocolSandbox)

/** `top` is on line 1 and `fields` start on line 3. */
const sourceWith = (fields, top = '') =>
  `${top}\nexport default { nodes: ['A', 'B', 'C'], init: () => ({ count: 0 }),\n${fields}\n}`
/** `body` starts on line 4. */
const withOnStart = (body, top) => loadProtocolModule(sourceWith(`onStart(state, ctx) {\n${body}\n}`, top))
const call = (module, more = {}) =>
  runProtocolHandler(module, { node: 'A', state: {}, input: { handler: 'onStart' }, choose: () => 0, ...more })
const start = (body, top) => call(withOnStart(body, top))

function errorOf(work) {
  try {
    work()
  } catch (error) {
    if (error instanceof UserCodeError) return error
    throw error
  }
  throw new Error('Expected a UserCodeError')
}

describe('loading', { tags: ['slow'] }, () => {
  test('describes the nodes, the initial states and the lines of each function', () => {
    const source = `import { defineProtocol } from 'clusterscope'
      const NODES = ['A', 'B']
      export default defineProtocol({
        nodes: NODES,
        init: (id) => ({ name: id, count: 0 }),
        durable: ['count'],
        onTimer(state) {
          state.count++
        },
        commands: { increment, reset: { nodes: ['B'], run(state) { state.count = 0 } } },
        invariants: { Small: (all) =>
          all[0].count < 3 },
      })
      function increment(state) {
        state.count++
      }`
    expect(loadProtocolModule(source)).toEqual({
      source,
      nodes: ['A', 'B'],
      initialStates: [
        { name: 'A', count: 0 },
        { name: 'B', count: 0 },
      ],
      fieldOrders: [
        ['name', 'count'],
        ['name', 'count'],
      ],
      durable: ['count'],
      handlers: { init: { from: 5, to: 5 }, onTimer: { from: 7, to: 9 } },
      commands: [
        { name: 'increment', nodes: ['A', 'B'], lines: { from: 14, to: 16 } },
        { name: 'reset', nodes: ['B'], lines: { from: 10, to: 10 } },
      ],
      invariants: [{ name: 'Small', lines: { from: 11, to: 12 } }],
      pseudocode: [],
      view: { colors: new Map() },
      warnings: [],
    })
  })

  test.each([
    ['onMesage() {}', /unknown key "onMesage".*onMessage\?/, 3],
    ['onStart: 3', /onStart must be a function/, 3],
    ['async onStart() {}', /onStart cannot be async/, 3],
    ['*onStart() {}', /generator/, 3],
    ["nodes: ['A', 'A']", /"A" is listed twice/, 2],
    ["nodes: ['A B']", /"A B" is not a valid node name/, 2],
    ["nodes: ['constructor']", /reserves/, 2],
    ['nodes: [1, 2]', /array of strings/, 2],
    ['nodes: []', /1 to 50 nodes/, 2],
    ["nodes: Array.from({ length: 51 }, (_, i) => 'N' + i)", /has 51/, 2],
    ['init: undefined', /init must be a function/, 2],
    ['init() {}', /must be an object, at node A in init/, 3],
    ['init: () => []', /must be an object/, 3],
    ["init: (id) => ({ seen: id === 'B' ? new Set() : [] })", /^Set .*state\.seen, at node B in init/, 3],
    ["durable: ['cuont']", /"cuont".*count\?/, 3],
    ["commands: { put: { nodes: ['Z'], run() {} } }", /"put" lists "Z"/, 3],
    ['commands: { put: { node: [], run() {} } }', /"node".*nodes\?/, 3],
    ['invariants: [() => true]', /object of named functions/, 3],
    ['invariants: { Safe: true }', /"Safe" must be a function/, 3],
    ['onStart() {', /^SyntaxError/, 4],
  ])('refuses %s', (fields, reason, line) => {
    expect(errorOf(() => loadProtocolModule(sourceWith(fields)))).toMatchObject({
      reason: expect.stringMatching(reason),
      line,
    })
  })

  test.each([
    ['', /must export an object/],
    ['export default () => {}', /must export an object/],
    [sourceWith('', "import fs from 'node:fs'"), /only possible import/],
    [sourceWith('', 'await 1'), /cannot use await/],
    [sourceWith('', 'try { Math.random() } catch {}'), /Math\.random/],
    [sourceWith('', `//${'x'.repeat(50_000)}`), /longer than/],
  ])('refuses invalid module %#', (source, reason) => {
    expect(errorOf(() => loadProtocolModule(source)).reason).toMatch(reason)
  })

  test('an error has the line and column of its cause', () => {
    expect(errorOf(() => start('  let a = ;'))).toMatchObject({ line: 4, column: 11 })
    expect(errorOf(() => start('\nstate.a.b'))).toMatchObject({ line: 5, column: 8 })
    expect(errorOf(() => start('state.a.b; const f = () => f'))).toMatchObject({ line: 4, column: 8 })
  })

  test('a module still runs after other modules have replaced it in the cache', () => {
    const modules = Array.from({ length: 10 }, (_, i) => withOnStart('state.n = N', `const N = ${i}`))
    expect(modules.map((module) => call(module).state.n)).toEqual([0, 1, 2, 3, 4, 5, 6, 7, 8, 9])
  })
})

describe('handlers', () => {
  test('return their effects in order, each with its line', () => {
    const body = "ctx.broadcast('hi')\nctx.setTimer('t', 5)\nctx.clearTimer('t')\nctx.say(ctx.self)\nreply(ctx)"
    expect(start(body, "const reply = (ctx) => ctx.send('A', ctx.peers)").effects).toEqual([
      { kind: 'send', to: 'B', message: 'hi', line: 4 },
      { kind: 'send', to: 'C', message: 'hi', line: 4 },
      { kind: 'setTimer', name: 't', ms: 5, line: 5 },
      { kind: 'clearTimer', name: 't', line: 6 },
      { kind: 'say', text: 'A', line: 7 },
      { kind: 'send', to: 'A', message: ['B', 'C'], line: 1 },
    ])
  })

  test('receive their arguments, and a missing handler changes nothing', () => {
    const module = loadProtocolModule(
      sourceWith(`onMessage(state, message, from) { state.got = [message, from] },
        onTimer(state, name) { state.got = name },
        commands: { a(state) { state.got = 'a' }, b: { run(state, ctx) { state.got = ctx.nodes } } }`),
    )
    const got = (input) => call(module, { input }).state.got
    expect(got({ handler: 'onMessage', message: { x: 1 }, from: 'B' })).toEqual([{ x: 1 }, 'B'])
    expect(got({ handler: 'onTimer', name: 't' })).toBe('t')
    expect(got({ handler: 'command', name: 'a' })).toBe('a')
    expect(got({ handler: 'command', name: 'b' })).toEqual(['A', 'B', 'C'])
    expect(call(module, { state: { x: 1 } })).toMatchObject({ state: { x: 1 }, effects: [] })
  })

  test('a message is copied when it is sent', () => {
    const { state, effects } = start("state.log = [1]; ctx.send('B', state.log); state.log.push(2)")
    expect([state.log, effects[0].message]).toEqual([[1, 2], [1]])
  })

  test('ctx.choose asks the driver once for each choice, even inside try', () => {
    const asked = []
    const module = withOnStart(
      "ctx.say('once'); try { state.a = ctx.choose([1, 2]) } catch {}; state.b = ctx.choose([0, state.a * 10])",
    )
    const { state, effects } = call(module, { choose: (options) => asked.push(options) && 1 })
    expect(asked).toEqual([
      [1, 2],
      [0, 20],
    ])
    expect(state).toEqual({ a: 2, b: 20 })
    expect(effects.map(({ kind }) => kind)).toEqual(['say', 'choose', 'choose'])
  })

  test.each([
    ["ctx.send('Z', 1)", /"Z", which is not a node, at node A in onStart/],
    ["try { ctx.send('Z', 1) } catch {}", /not a node/],
    ["ctx.send({ type: 'x' })", /an object, which is not a node/],
    ["ctx.send('B', { at: [new Map()] })", /^Map is not JSON: message\.at\[0\], at node A in onStart/],
    ["ctx.send('B')", /^undefined is not JSON: message/],
    ['ctx.setTimer(100)', /name of a timer cannot be 100/],
    ["ctx.setTimer('t')", /delay undefined/],
    ["ctx.setTimer('t', -1)", /delay -1/],
    ['ctx.choose([])', /needs an array/],
    ['Math.random()', /^Math\.random .*ctx\.choose/],
    ['state.at = new Date()', /^Date .*ctx\.choose/],
    ['fetch', /no access to the network/],
    ["throw new Error('boom')", /^Error: boom, at node A in onStart/],
    ["ctx.send('B', 'x'.repeat(10_000))", /message is larger/],
  ])('%s is an error with its line', (body, reason) => {
    expect(errorOf(() => start(body))).toMatchObject({ reason: expect.stringMatching(reason), line: 4 })
  })

  test('returning a new state is an error, but returning an assigned value is not', () => {
    expect(errorOf(() => start('state.n = 0; return { ...state, n: 1 }')).reason).toMatch(/return a new state.*node A/)
    for (const result of ['state', 'state.old = { ...state, old: null }', 'state.list = []'])
      expect(start(`state.n = 0; return ${result}`).state.n).toBe(0)
  })
})

describe('JSON', { tags: ['slow'] }, () => {
  test.each([
    ['new Set()', 'Set is not JSON: state.x'],
    ["{ 'a b': new Map() }", 'Map is not JSON: state.x["a b"]'],
    ['new (class Vote {})()', 'Vote is not JSON: state.x'],
    ['/a/', 'RegExp is not JSON: state.x'],
    ['() => 1', 'A function is not JSON: state.x'],
    ['{ toJSON: () => 1 }', 'A function is not JSON: state.x.toJSON'],
    ['[1, undefined]', 'undefined is not JSON: state.x[1]'],
    ['new Array(2)', 'undefined is not JSON: state.x[0]'],
    ['Object.assign([], { B: 1 })', 'A named field of an array is not JSON: state.x.B'],
    ['0 / 0', 'NaN is not JSON: state.x'],
    ['Math.max(NaN)', 'NaN is not JSON: state.x'],
    ['1n', 'BigInt is not JSON: state.x'],
    ['Symbol()', 'A symbol is not JSON: state.x'],
    ['[state]', 'A circular reference is not JSON: state.x[0]'],
    ['{ __proto__: { a: 1 } }', 'An object with its own prototype is not JSON: state.x'],
    ["{ ['__proto__']: 1 }", 'The key __proto__ is not allowed: state.x.__proto__'],
    ["'x'.repeat(20_000)", 'The state is larger than 20000 characters of JSON'],
    ["JSON.parse('['.repeat(40) + ']'.repeat(40))", 'The state has more than 32 levels of nesting'],
  ])('refuses %s in a state', (value, problem) => {
    expect(errorOf(() => start(`state.x = ${value}`)).reason.split(', at node A in onStart.')[0]).toBe(problem)
  })

  test('omits undefined fields, turns -0 into 0 and sorts keys', () => {
    const { state } = start('state.z = { b: -0, constructor: 1, a: undefined }; state.a = 1')
    expect(state).toStrictEqual(JSON.parse('{"a":1,"z":{"b":0,"constructor":1}}'))
    expect(Object.keys(state)).toEqual(['a', 'z'])
  })

  test('a handler cannot observe the order in which keys were added', () => {
    const { state } = call(withOnStart('state.keys = Object.keys(state.votes)'), { state: { votes: { B: 1, A: 1 } } })
    expect(state.keys).toEqual(['A', 'B'])
  })
})

describe('state outside the nodes', { tags: ['slow'] }, () => {
  test.each([
    ['count++', 'let count = 0', /variable count .*cannot change/],
    ['log.push(1)', 'const log = []', /cannot change/],
    ['config.inner.n++', 'const config = { inner: { n: 0 } }', /cannot change/],
    ['seen.add(1)', 'const seen = new Set()', /Set .*cannot change/],
    ['helper.n = 1', 'function helper() {}', /cannot change/],
    ['this.n = 1', '', /cannot change/],
    ['globalThis.n = 1', '', /cannot change/],
    ['Array.prototype.n = 1', '', /cannot change/],
    ['JSON.stringify = () => 1', '', /cannot change/],
    ['later(state)', 'async function later(state) { await 1; state.n = 1 }', /cannot use await/],
  ])('%s is an error', (body, top, reason) => {
    expect(errorOf(() => start(body, top)).reason).toMatch(reason)
  })

  test('the position of a global regular expression is reset before each call', () => {
    const module = withOnStart('pattern.test("aa"); state.n = pattern.lastIndex', 'const pattern = /a/g')
    expect([call(module).state.n, call(module).state.n]).toEqual([1, 1])
  })
})

describe('invariants', { tags: ['slow'] }, () => {
  const check = (invariants) =>
    checkProtocolInvariants(loadProtocolModule(sourceWith(`invariants: {\n${invariants} }`)), [
      { log: [2, 1] },
      { log: [] },
      { log: [] },
    ]).results

  test('one call checks all invariants', () => {
    expect(check('A: (all) => all[0].log.length === 2, B: (all) => all[1].log.length === 2')).toEqual([true, false])
  })

  test.each([
    ['Sorted: (all) => all[0].log.sort()[0] === 1', /invariant "Sorted".*cannot change/],
    ['Empty: (all) => { all[0].log = []; return true }', /invariant "Empty".*cannot change/],
    ['A: () => true, Filter: (all) => all.filter(() => false)', /it is an array, in the invariant "Filter"/],
    ['Silent: () => {}', /it is undefined/],
  ])('%s is an error', (invariants, reason) => {
    expect(errorOf(() => check(invariants))).toMatchObject({ reason: expect.stringMatching(reason), line: 4 })
  })

  test('an infinite loop is stopped', () => {
    expect(errorOf(() => check('Loop() { for (;;); }')).reason).toMatch(/too much computation, in an invariant/)
  })
})

describe('limits', { tags: ['slow'] }, () => {
  test.each([
    ['for (;;);', /too much computation/],
    ['for (;;) try { for (;;); } catch {}', /too much computation/],
    ["/(a+)+$/.test('a'.repeat(50) + 'b')", /too much computation/],
    ['throw { toJSON() { for (;;); } }', /too much computation/],
    ['let x = [1]; for (let i = 0; i < 30; i++) x = [x, x]; state.x = x', /too much computation/],
    ["'x'.repeat(2 ** 28)", /too much memory/],
    ['new Array(1e9).fill(0)', /too much memory/],
    ['const all = []; for (;;) try { all.push(new ArrayBuffer(1e6)) } catch {}', /too much memory/],
    ['const f = () => f(); f()', /recursion is too deep/],
    ["JSON.parse('['.repeat(1e5))", /recursion is too deep/],
    ["for (;;) ctx.send('B', 1)", /more than 1000 effects/],
    ["for (;;) ctx.send('B', 'x'.repeat(9000))", /messages of one call are larger/],
    ['for (;;) ctx.choose([1])', /more than 50 times/],
  ])('stops %s, and the next call works', (body, reason) => {
    expect(errorOf(() => start(body)).reason).toMatch(reason)
    expect(start('state.ok = true').state).toEqual({ ok: true })
  })

  test('stops an infinite loop at the top level', () => {
    expect(errorOf(() => loadProtocolModule('for (;;);')).reason).toMatch(/too much computation/)
  })

  test('the work of a call does not depend on earlier calls', () => {
    const module = withOnStart('for (let i = 0; i < 1000; i++) state.n = i')
    const { work } = call(module)
    expect(work).toBeGreaterThan(1000)
    errorOf(() => start("'x'.repeat(2 ** 28)"))
    expect(call(module).work).toBe(work)
  })
})
