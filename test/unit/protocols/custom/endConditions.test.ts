import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { check, explain, run } from '../../../../src/index.ts'
import { customDocument } from '../../../support/customProtocol.ts'
import { publicText } from '../../../support/scenarios.ts'

const readCase = (name) => readFileSync(`test/cases/protocols/${name}.js`, 'utf8')
const outcomeOf = async (members, options = {}, fields = {}) =>
  (await check(customDocument(members, fields), options)).outcome

const DONE = "eventually: { Done: ([, b], crashed) => b.log.length > 0 || crashed.includes('B') },"
const HELLO = `onStart(s, ctx) { if (ctx.self === 'A') ctx.send('B', 'hello') }, onMessage(s) { s.log.push(1) }, durable: ['log'], ${DONE}`

describe('an end condition', () => {
  test('finds a deadlock that no invariant shows, and the counterexample replays', { tags: ['slow'] }, async () => {
    const source = readCase('deadlock')
    expect((await check(source)).outcome).toBe('holds')
    const ended = source.replace(
      '  invariants:',
      "  eventually: { Done: (all) => all.every((s) => s.mode === 'done') },\n$&",
    )
    const { outcome, property, conclusion, counterexample } = await check(ended)
    expect([outcome, property]).toEqual(['violated', 'Done'])
    expect(conclusion).toMatch(/stuck without reaching Done.*A, B and C have mode = 'waiting'/)
    expect((await run(counterexample)).properties).toEqual({ Mutex: 'holds', Done: 'violated' })
    expect((await explain(counterexample)).conclusion).toBe(conclusion)
  })

  test('may be false until the end', async () => {
    expect(await check(customDocument(HELLO))).toMatchObject({ outcome: 'holds' })
    expect((await check(customDocument(HELLO))).warnings).toBeUndefined()
  })

  test('fails if its message is lost, or arrives while the receiver is down', async () => {
    expect(await outcomeOf(HELLO, { losses: 1 })).toBe('violated')
    const { counterexample } = await check(customDocument(HELLO), { crashes: 1 })
    expect(counterexample.actions.map((action) => action.do)).toEqual(['crash', 'deliver', 'recover'])
  })

  test('lets a crashed node stay down, and names it in the second argument', async () => {
    const members = (condition) => `onMessage() {}, eventually: { Up: (all, crashed) => ${condition} },`
    expect(await outcomeOf(members('crashed.length === 0'), { crashes: 1 })).toBe('violated')
    expect(await outcomeOf(members("crashed.every((id) => 'AB'.includes(id))"), { crashes: 2 })).toBe('holds')
  })

  test('is not violated where only the bound on timeouts ends a run', async () => {
    const slow = `onStart(s, ctx) { if (ctx.self === 'B') ctx.setTimer('t', 5) }, onTimer(s) { s.log.push(1) }, ${DONE}`
    expect(await check(customDocument(slow), { timeouts: 0 })).toMatchObject({
      outcome: 'bounded',
      limit: 'unchecked',
      reachedTimeoutLimit: true,
      warnings: expect.arrayContaining([expect.stringContaining('no final state')]),
    })
    expect((await run(customDocument(slow, { until_ms: 1 }))).properties.Done).toBe('undecided')
  })

  test('is undecided in a protocol that gossips forever', { tags: ['slow'] }, async () => {
    expect(await check(readCase('endless-gossip'))).toMatchObject({
      outcome: 'bounded',
      limit: 'unchecked',
      undecided: { properties: ['DeadNodeIsForgotten'] },
      summary: expect.stringMatching(/^DeadNodeIsForgotten is undecided, because no run ends within the bound on time/),
    })
  })

  test('is undecided if messages never stop, while an invariant still gets its verdict', async () => {
    const echo = `onStart(s, ctx) { ctx.broadcast('hi') }, onMessage(s, m, from, ctx) { ctx.send(from, m) },
      invariants: { Empty: ([a]) => a.log.length === 0 }, ${DONE}`
    const { summary } = await check(customDocument(echo))
    expect(summary).toMatch(/^Done is undecided, because no run ever ends .*No invariant is violated/)
    expect(await outcomeOf(echo, { property: 'Empty' })).toBe('holds')
  })

  test('is violated if a timer only ever sets itself again', async () => {
    const idle = `onStart(s, ctx) { ctx.setTimer('t', 5) }, onTimer(s, name, ctx) { ctx.setTimer('t', 5) }, ${DONE}`
    const { conclusion, counterexample } = await check(customDocument(idle))
    expect(conclusion).toMatch(/stuck without reaching Done.*timers only set themselves again/)
    expect((await run(counterexample)).properties.Done).toBe('violated')
  })

  test('finds a wake-up that is lost because it arrives too early', async () => {
    const members = `onStart(s, ctx) { if (ctx.self === 'A') { ctx.send('B', 'sleep'); ctx.send('B', 'wake') } },
      onMessage(s, m) { if (m === 'sleep') s.isAsleep = true; else if (s.isAsleep) s.log.push(1) }, ${DONE}`
    expect(await outcomeOf(members)).toBe('violated')
    expect(await outcomeOf(members, {}, { network: { fifo: true } })).toBe('holds')
  })

  test('warns of a loss in the scenario that the search does not try', async () => {
    const { warnings } = await check(customDocument(HELLO, { network: { loss: 0.5 } }))
    expect(warnings).toEqual([expect.stringContaining('loses more messages')])
  })

  test('is the subject of its own counterexample', async () => {
    const members = 'invariants: { Inv: () => false }, eventually: { First: () => false, Second: () => false },'
    expect((await check(customDocument(members), { property: 'Second' })).conclusion).toMatch(/reaching Second/)
  })

  test('waits for the remaining commands', async () => {
    expect(await outcomeOf(`commands: { add(s) { s.log.push(1) } }, ${DONE}`)).toBe('holds')
  })

  test('cannot have the name of an invariant', async () => {
    await expect(check(customDocument(`invariants: { Done: () => true }, ${DONE}`))).rejects.toThrow(
      /"Done" appears twice/,
    )
  })

  test('shows that two-phase commit blocks with one crash and three timeouts', { tags: ['slow'] }, async () => {
    const source = readFileSync('public/protocols/two-phase-commit.js', 'utf8')
    const { property, conclusion } = await check(source, { crashes: 1, timeouts: 3 })
    expect(property).toBe('SomeNodeDecides')
    expect(conclusion).toMatch(/P1, P2 and P3 are blocked, because C crashed/)
    expect((await check(source, { timeouts: 4 })).outcome).toBe('holds')
  })
})

describe('the search', { tags: ['slow'] }, () => {
  test('finds a Paxos bug beyond its state limit with a random run, which replays', async () => {
    const found = await check(readCase('paxos-three-ballots'))
    expect(found).toMatchObject({
      outcome: 'violated',
      foundByRandomRun: true,
      summary: expect.stringContaining('A random run'),
    })
    expect(found.conclusion).toMatch(/set decided to '[xy]'.*, while .* decided = '[xy]'/)
    expect((await run(found.counterexample)).properties.Agreement).toBe('violated')
  })

  test('never says holds after random runs', async () => {
    const correct = readCase('paxos-three-ballots').replace("BUG = 'np'", "BUG = 'none'")
    const { outcome, randomRuns } = await check(correct, { states: 5000 })
    expect(outcome).toBe('bounded')
    expect(randomRuns).toBeGreaterThan(100)
  })

  test('repeats commands up to its bound', async () => {
    expect((await check(readCase('second-request'), { timeouts: 3 })).outcome).toBe('holds')
    expect((await check(readCase('second-request'), { timeouts: 3, repeats: 2 })).outcome).toBe('violated')
  })
})

test('a liveness property of a lab is undecided if no run can check it', { tags: ['slow'] }, async () => {
  const { beats: _beats, ...job } = JSON.parse(publicText('mapreduce-word-count'))
  expect(await check({ ...job, actions: [], expect: [] }, { property: 'OutputIsDirectCount' })).toMatchObject({
    outcome: 'bounded',
    summary: expect.stringMatching(/^OutputIsDirectCount is undecided, because .*no job yet/),
  })
})

test('only a protocol of one’s own has the bound on repeats', async () => {
  await expect(check(publicText('chord-join-50'), { repeats: 2 })).rejects.toThrow(/needs your own protocol/)
})

test.each(['console-log', 'structured-clone', 'infinity'])('%s runs, and its broken lock is found', async (name) => {
  expect((await check(readCase(name))).outcome).toBe('violated')
})

test('Infinity survives in states and messages, and results spell it out', async () => {
  const members = `init: () => ({ best: Infinity }), onStart(s, ctx) { ctx.broadcast({ low: -Infinity }) },
    onMessage(s, m) { s.log = [s.best === Infinity, m.low === -Infinity, m.low] },`
  expect((await run(customDocument(members))).nodes.A).toEqual({ best: 'Infinity', log: [true, true, '-Infinity'] })
})

test('a counterexample tells Infinity from null', async () => {
  const members = `onStart(s, ctx) { if (ctx.self === 'A') for (const d of [null, Infinity]) ctx.send('B', { type: 'm', d }) },
    onMessage(s, { d }) { s.log.push(d) }, invariants: { Ordered: ([, b]) => b.log[0] !== Infinity },`
  const { counterexample } = await check(customDocument(members))
  expect((await run(counterexample)).properties.Ordered).toBe('violated')
})

test('a handler may log more lines than it may have effects', async () => {
  const members = 'onStart(s) { for (let i = 0; i < 1500; i++) console.table(new Set([i])); s.log.push(1) }'
  expect((await run(customDocument(members))).nodes.A.log).toEqual([1])
})
