/** @module-tag slow */
import { spawnSync } from 'node:child_process'
import { describe, expect, inject, test } from 'vitest'
import { customDocument } from '../../support/customProtocol.ts'

function cli(verb, members, fields) {
  const input = JSON.stringify(customDocument(members, fields))
  return spawnSync(process.execPath, [inject('cli'), verb, '-'], { input, encoding: 'utf8' })
}

const START = "onStart(state, ctx) { ctx.broadcast('hi') },"

describe('an error in a user’s protocol is invalid input', { timeout: 0, tags: ['slow'] }, () => {
  test.each([
    ['a syntax error', 'onStart(state { }', /line 2/],
    ['a Set in the initial state', 'init: () => ({ seen: new Set() })', /Set.*seen.*A.*init.*line 2/],
    [
      'a Map that a handler stores',
      `${START}\nonMessage(s) { s.votes = new Map() }`,
      /Map.*votes.*B.*onMessage.*line 3/,
    ],
    ['a function in a message', "onStart(s, ctx) { ctx.send('B', { reply() {} }) }", /function.*reply.*line 2/i],
    ['a timer without a name', 'onStart(s, ctx) { ctx.setTimer({}, 10) }', /timer.*line 2/],
    ['a message to an unknown node', "onStart(s, ctx) {\nctx.send('Z', 'hi') }", /Z.*line 3/],
    ['a global variable', 'onStart() { globalThis.count = 1 }', /line 2/],
    ['an infinite loop', 'onStart() { for (;;); }', /line 2/],
    ['a network request', "onStart() { fetch('/') }", /fetch.*line 2/],
    ['an invariant that throws', 'invariants: { Safe: (all) => all[5].log }', /Safe.*line 2/],
  ])('%s', (_, members, message) => {
    const { status, stdout, stderr } = cli('run', members)
    expect([status, stdout]).toEqual([2, ''])
    expect(stderr).toMatch(message)
    expect(stderr.trimEnd().split('\n')).toHaveLength(1)
  })

  test.each(['trace', 'check'])('%s reports an error in the middle of a run', (verb) => {
    const { status, stderr } = cli(verb, `${START}\nonMessage(s) { s.no.field = 1 }, invariants: { Safe: () => true }`)
    expect([status, stderr]).toEqual([2, expect.stringContaining('line 3')])
  })

  test('check prints the run that leads to an error', () => {
    const members = `${START}\nonMessage(s) { s.no.field = 1 }, invariants: { Safe: () => true }`
    const { stdout, stderr } = cli('check', members)
    const [error, ...lines] = stderr.trimEnd().split('\n')
    const replay = spawnSync(process.execPath, [inject('cli'), 'run', '-'], { input: lines.pop(), encoding: 'utf8' })
    expect([stdout, replay.stderr.trimEnd()]).toEqual(['', error])
    expect(lines).toMatchSnapshot()
  })

  test('an unmet expectation is a failure, not invalid input', () => {
    const fields = { expect: [{ property: 'Safe', outcome: 'holds' }] }
    expect(cli('run', 'invariants: { Safe: () => false }', fields).status).toBe(1)
  })
})
