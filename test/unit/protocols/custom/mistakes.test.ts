/** @module-tag slow */
import { describe, expect, test } from 'vitest'
import { check, record, run } from '../../../../src/index.ts'

const SLOW = { tags: ['slow'] }

/** A lock server that grants every request, so `Mutex` is violated. `top` is in line 1, and `onGrant` in line 7. */
const brokenLock = ({
  top = '',
  onGrant = 'state.held = true',
  request = "ctx.send('S', { type: 'acquire' })",
  parameters = 'state, message, from, ctx',
  invariant = '(all) => all.filter((s) => s.held).length <= 1',
} = {}) => `${top}
export default {
  nodes: ['S', 'A', 'B'], init: (id) => ({ id, held: false, log: [] }),
  onStart(state, ctx) { if (ctx.self !== 'S') ${request} },
  onMessage(${parameters}) {
    if (message.type === 'acquire') return ctx.send(from, { type: 'grant' })
    ${onGrant}
  },
  invariants: { Mutex: ${invariant} },
}`

const errorIn = (line, reason) => new RegExp(`${reason.source}.*\\(line ${line}\\)$`)
const withTop = (top, use) => brokenLock({ top, onGrant: `state.held = true; ${use}` })

describe('state outside the nodes', SLOW, () => {
  test.each([
    ['const next = (() => { let n = 0; return () => ++n })()', 'next()', /variable n /],
    ['const next = ((n) => () => n++)(0)', 'next()', /variable n /],
    ['function make() { return next; function next() { next.n = 1 } } const f = make()', 'f()', /object in next /],
    ['const add = (() => { const log = []; return (x) => log.push(x) })()', 'add(1)', /object in log /],
    ['const add = (() => { const ids = new Set(); return (x) => ids.add(x) })()', 'add(1)', /Set in the variable ids/],
    ['const all = []; for (let i = 0; i < 2; i++) all.push(() => i++)', 'all[0]()', /variable i /],
    ['let next; { let n = 0; next = () => ([n] = [1]) }', 'next()', /variable n /],
    ['class M { #n = 0; enter() { this.#n++ } } const m = new M()', 'm.enter()', /private field #n /],
    ['class M { static #n = 0; static enter() { M.#n++ } }', 'M.enter()', /private field #n /],
    ['class M { #log = []; add() { this.#log.push(1) } } const m = new M()', 'm.add()', /object in #log /],
    ['const { add } = new (class { n = 0; add = () => this.n++ })()', 'add()', /'n' is read-only/],
    ['const add = function () { this.n++ }.bind({ n: 0 })', 'add()', /'n' is read-only/],
    ['function* count() { yield 1 } const ids = count()', 'ids.next()', /iterator in the variable ids/],
    ['const ids = [1, 2].values()', 'const [id] = ids', /iterator in the variable ids/],
    ['const bytes = new Uint8Array(2)', 'bytes[1]++', /Uint8Array in the variable bytes/],
    ['const seen = new WeakSet()', 'seen.add(state)', /WeakSet in the variable seen/],
    ['const key = {}, data = new WeakMap([[key, { n: 0 }]])', 'data.get(key).n++', /'n' is read-only/],
    ['const seen = Object.freeze(new Set())', 'seen.add(1)', /Set in the variable seen/],
    ['const child = Object.create({ log: [] })', 'child.log.push(1)', /object in child /],
    ['function helper() {} helper.calls = 0', 'helper.calls++', /object in helper /],
  ])('%s is an error that names it', async (top, use, name) => {
    await expect(check(withTop(top, use))).rejects.toThrow(name)
  })

  test.each([
    ['const above = ((min) => (n) => n > min)(1)', 'above(2)'],
    ['const TOTAL = ((list) => { let sum = 0; list.forEach((n) => { sum += n }); return sum })([1])', 'ctx.say(TOTAL)'],
    ['const counter = () => { let n = 0; return () => ++n }; counter()()', 'counter()()'],
    ['function* upTo(n) { for (let i = 0; i < n; i++) yield i } const used = upTo(2)', 'state.log = [...upTo(2)]'],
    ['class Tally { #n = 0; add() { this.#n++ } } const unused = new Tally()', 'new Tally().add()'],
    ['const TABLE = new Uint8Array([1]), NAMES = new Map([[1, 2]])', 'state.log = [NAMES.get(TABLE[0])]'],
    ['const pattern = /a/g', "'aa'.replace(pattern, '')"],
    ['const pattern = /a/', "pattern.test('aa')"],
    ['const pattern = /a/g', "pattern.lastIndex = 0; pattern.test('aa')"],
    ['', "const pattern = /a/g; pattern.test('aa')"],
    [
      'const reply = (ctx, to) => { ctx.send(to, {}); return { to, sent: true } }',
      "if (from === 'S') return reply(ctx, 'S')",
    ],
    [
      'const reply = (ctx, to) => { ctx.send(to, {}); return { to, type: 1 } }',
      "if (from === 'S') return reply(ctx, 'S')",
    ],
    ['const skip = (to) => ({ to, sent: false })', 'return skip(from)'],
    ['class Problem extends Error {}', 'try { throw new Problem() } catch {}'],
  ])('%s is harmless', async (top, use) => {
    const { outcome, warnings } = await check(withTop(top, use))
    expect([outcome, warnings]).toEqual(['violated', undefined])
  })
})

describe('updates that do not reach the state', SLOW, () => {
  const top = 'const grant = (s) => ({ ...s, held: true }), assign = (s) => { s = grant(s) }'

  test.each([
    ['state = { ...state, held: true }', 7],
    ['state = { ...state }; state.held = true', 7],
    ['state = grant(state)', 7],
    ['grant(state)', 7],
    ['assign(state)', 1],
    ['return { held: true }', 5],
    ['return { state: grant(state), messages: [] }', 5],
    ['return [grant(state), []]', 5],
    ["state.held = true; return { messages: ['release'] }", 5],
    ["state.held = true; return [{ to: 'S', type: 'release' }]", 5],
  ])('%s is an error', async (onGrant, line) => {
    await expect(check(brokenLock({ top, onGrant }))).rejects.toThrow(errorIn(line, /in place/))
  })

  test.each([
    'Object.assign(state, grant(state))',
    'state = Object.assign(state, { held: true })',
    'const next = (s) => { s = grant(s); return s }; Object.assign(state, next(state))',
    'const next = { ...state }; next.held = true; Object.assign(state, next)',
    'const next = { ...state }; next.held = true; state.held = next.held',
    'const old = { ...state }; state.held = !old.held',
    'state.held = true; return { ok: true }',
    'state.held = true; return message',
    "state.held = true; const last = { type: 'x', held: false }; state.log.push(last); return last",
    'state.held = true; return ctx.peers.map((peer) => ctx.say(peer))',
    "state.held = true; ['a', 'b'].forEach(ctx.clearTimer)",
  ])('%s is harmless', async (onGrant) => {
    const { outcome, warnings } = await check(brokenLock({ top, onGrant }))
    expect([outcome, warnings]).toEqual(['violated', undefined])
  })
})

test.for([
  [{ request: "ctx.send('S', 'acquire', { n: 1 })" }, errorIn(4, /send takes 2 arguments/)],
  [{ request: "ctx.broadcast('acquire', { n: 1 })" }, errorIn(4, /broadcast takes 1 argument/)],
  [{ request: "ctx.setTimer('t', 5, () => {})" }, errorIn(4, /setTimer takes 2 arguments/)],
  [{ onGrant: "state.held = ctx.id !== 'S'" }, errorIn(7, /no member id/)],
  [{ onGrant: 'state.hold++' }, errorIn(7, /no field hold.*Did you mean held\?/)],
  [{ onGrant: 'state.votes = state.votes + 1' }, errorIn(7, /no field votes.*init/)],
  [{ parameters: 'state, from, message, ctx' }, errorIn(6, /onMessage\(state, message, from, ctx\)/)],
  [{ parameters: 'state, message, ctx, from' }, errorIn(6, /onMessage\(state, message, from, ctx\)/)],
  [{ invariant: '(state) => !state.held' }, errorIn(9, /field held .*array/)],
  [{ invariant: '(all) => !(all.A?.held && all.B?.held)' }, errorIn(9, /field A .*array/)],
  [{ invariant: '(all) => { all.length <= 3 }' }, errorIn(9, /missing return/)],
  [{ parameters: 'state, message: Message, from, ctx' }, errorIn(5, /TypeScript/)],
  [{ request: 'ctx.send(‘S’, 1)' }, errorIn(4, /curly quotes/)],
])('%j is an error that names the cause', SLOW, async ([parts, error]) => {
  await expect(check(brokenLock(parts))).rejects.toThrow(error)
})

test('a Markdown fence and module.exports are errors that name the cause', SLOW, async () => {
  await expect(check(`\`\`\`js${brokenLock()}\n\`\`\``)).rejects.toThrow(errorIn(1, /Markdown/))
  const commonJs = brokenLock().replace('export default', 'module.exports =')
  await expect(check(commonJs)).rejects.toThrow(errorIn(2, /export default/))
})

describe('a verdict that may prove nothing', SLOW, () => {
  const onGrant = 'state.log.push(1)'

  test.each([
    [{ onGrant: '' }, /keeps its value/],
    [{ onGrant }, /"Mutex".*never change \(held\)/],
    [{ invariant: '([, a, b]) => !a.held || !b.hled' }, /"Mutex".*hled/],
    [
      { invariant: '(all) => { for (const s in all) if (s.held) return false; return true }' },
      /"Mutex" reads no field/,
    ],
    [{ invariant: '(all) => all.filter((s) => { s.held }).length <= 1' }, /^Line 9 /],
    [{ invariant: '(all) => { all.forEach((s) => { if (s.held) return false }); return true }' }, /^Line 9 .*forEach/],
    [{ onGrant: `${onGrant}; state.held == true` }, /^Line 7 /],
    [{ onGrant: `${onGrant}; let { held } = state; held = true` }, /^Line 7 .*state\.held/],
    [{ onGrant: 'const next = { ...state }; next.held = true' }, /^Line 7 copies state/],
    [{ onGrant: 'const next = Object.assign({}, state); next.held = true' }, /^Line 7 copies state/],
    [{ onGrant: 'const next = JSON.parse(JSON.stringify(state)); next.held = true' }, /^Line 7 copies state/],
    [{ onGrant: "return { type: 'release' }" }, /^Line 7 .*ctx\.send/],
    [{ top: 'const RE = /x/g', onGrant: "state.held = !RE.test('x')" }, /regular expression in line 1/],
    [
      { top: "const all = { x: new RegExp('x', 'y') }", onGrant: "state.held = !all.x.exec('x')" },
      /expression in line 1/,
    ],
  ])('%j has a warning', async (parts, warning) => {
    const { outcome, warnings, summary } = await check(brokenLock(parts))
    expect(outcome).toBe('holds')
    expect(warnings).toContainEqual(expect.stringMatching(warning))
    expect(summary).toContain(warnings[0])
  })

  test.each(['([, a]) => a.log.length <= 1', "([, a]) => JSON.stringify(a).length < 99 && !('S' in a)"])(
    '%s has none',
    async (invariant) => {
      const { outcome, warnings } = await check(brokenLock({ onGrant, invariant }))
      expect([outcome, warnings]).toEqual(['holds', undefined])
    },
  )
})

describe('a message to the sender itself', SLOW, () => {
  const source = `export default { nodes: ['A'], init: () => ({ log: '' }),
    onStart(state, ctx) { ctx.send('A', 'a'); ctx.send('A', 'b') },
    onMessage(state, text) { state.log += text },
    invariants: { InOrder: ([a]) => 'ab'.startsWith(a.log) } }`

  test.each([
    ['duplicate', { duplicates: 1 }],
    ['drop', { losses: 1 }],
  ])('the search can %s it, as a run can', async (verb, bounds) => {
    const actions = [{ do: verb, message: 1, at_step: 1 }]
    const network = { fifo: true }
    const scenario = { schema: 'clusterscope/1', lab: 'custom', title: 'a test', config: { source }, network, actions }
    expect((await run(scenario)).properties).toEqual({ InOrder: 'violated' })
    expect(await check(scenario)).toMatchObject({ outcome: 'holds', warnings: [expect.stringMatching(/bound/)] })
    const { counterexample } = await check(scenario, bounds)
    expect((await run(counterexample)).properties).toEqual({ InOrder: 'violated' })
  })
})

describe('an error that the search reaches', SLOW, () => {
  const protocol = (onUse, invariant = '() => true', onStart = '') => `export default {
    nodes: ['A', 'B'], init: () => ({ table: null, uses: 0 }),
    onStart(state, ctx) { ${onStart}; if (ctx.self === 'A') for (const type of ['setup', 'use']) ctx.send('B', { type }) },
    onMessage(state, { type }, from, ctx) { if (type === 'setup') state.table = []; else { ${onUse} } },
    onRecover(state) { state.missing.field = 1 },
    invariants: { Safe: ${invariant} } }`

  test.each([
    ['a handler', protocol('state.table.push(1)'), {}, 4],
    ['a handler after a choice', protocol('if (ctx.choose([1, 2, 3, 4, 5]) === 4) state.table.push(1)'), {}, 4],
    ['an invariant', protocol('state.uses = ctx.choose([0, 0, 1])', '([, b]) => !b.uses || b.table.length < 2'), {}, 6],
    ['onStart', protocol('', undefined, "if (ctx.choose([1, 2, 3, 4, 5]) === 5 && ctx.self === 'B') null.x"), {}, 3],
    ['onRecover', protocol(''), { crashes: 1 }, 5],
  ])('in %s comes with a run that repeats it', async (_, source, bounds, line) => {
    await run(source)
    const { faults, counterexample } = await check(source, bounds).catch((error) => error)
    expect(faults[0].text).toMatch(errorIn(line, /TypeError/))
    await expect(run(counterexample)).rejects.toThrow(faults[0].text)
  })

  test('on a random run of a large search comes with that run', async () => {
    const source = `export default { nodes: ['A'], init: () => ({ log: '' }),
      onStart(state, ctx) { ctx.send('A', 1) },
      onMessage(state, m, from, ctx) { state.log += ctx.choose(['a', 'b']); if (state.log.length > 30) null.x; ctx.send('A', 1) },
      invariants: { Safe: () => true } }`
    const { counterexample } = await check(source).catch((error) => error)
    expect(counterexample.actions).toHaveLength(31)
    await expect(run(counterexample)).rejects.toThrow(errorIn(3, /TypeError/))
  })

  test('after a violation does not hide the violation', async () => {
    const source = protocol("state.uses++; ctx.send('B', null)", '([, b]) => b.uses === 0')
    expect((await check(source)).outcome).toBe('violated')
  })
})

describe('a protocol that never stops', { ...SLOW, timeout: 0 }, () => {
  const WORK = 'for (let i = 0; i < 100000; i++);'
  const walk = (inHandler, inInvariant) => `export default { nodes: ['W'], init: () => ({ n: 0 }),
    onStart(state, ctx) { ctx.send('W', 'step') },
    onMessage(state, message, from, ctx) { ${inHandler} state.n = (state.n + 1) % 4; ctx.send('W', message) },
    invariants: { Low([w]) { ${inInvariant} return w.n < 3 } } }`

  test.each([
    ['handlers', walk(WORK, '')],
    ['invariants', walk('', WORK)],
  ])('is cut off at the same step in each driver if its %s use up the work, and has a verdict', async (_, source) => {
    const result = await run(source)
    expect(result.steps).toBeLessThan(10_000)
    expect(result.stuck[0].says).toMatch(/limit on computation/)
    expect((await record(source)).result).toEqual(result)
    expect((await run(source, { violations: false })).steps).toBe(result.steps)
    const { outcome, counterexample } = await check(source)
    expect([outcome, counterexample.actions.length]).toEqual(['violated', 3])
  })

  test('is an error at onMessage if its messages multiply', async () => {
    const source = `export default { nodes: Array.from({ length: 50 }, (_, i) => 'n' + i), init: () => ({}),
      onStart(state, ctx) { ctx.broadcast('x') },
      onMessage(state, message, from, ctx) { ctx.broadcast('x') } }`
    await expect(run(source)).rejects.toThrow(errorIn(3, /faster than they receive/))
  })
})
