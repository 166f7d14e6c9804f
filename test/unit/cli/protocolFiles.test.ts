/** @module-tag slow */
import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, inject, onTestFinished, test } from 'vitest'
import { check, defineProtocol, record, run } from '../../../src/index.ts'

/** Node A sends the numbers 1 and 2 when it gets the command `send`. They arrive in order only on a FIFO channel. */
const SOURCE = `import { defineProtocol } from 'clusterscope'
export default defineProtocol({
  nodes: ['A', 'B'],
  init: () => ({ received: [] }),
  commands: { send: { nodes: ['A'], run(state, ctx) { for (const n of [1, 2]) ctx.send('B', { n }) } } },
  onMessage(state, message) {
    state.received.push(message.n)
  },
  invariants: { InOrder: ([, b]) => b.received[0] !== 2 },
})
`

function cli(name, content, verb, ...options) {
  const cwd = mkdtempSync(join(tmpdir(), 'clusterscope-'))
  onTestFinished(() => rmSync(cwd, { recursive: true }))
  if (name !== '-') writeFileSync(join(cwd, name), content)
  const args = [inject('cli'), verb, name, ...options]
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd, input: content, encoding: 'utf8' })
  return { status, stdout, stderr, result: () => JSON.parse(stdout.trimEnd().split('\n').at(-1)) }
}

const faultsOf = (promise) => promise.then(() => []).catch((error) => error.faults)

describe('the command line', { tags: ['slow'] }, () => {
  test('runs and traces a protocol file, whatever its encoding and line endings', async () => {
    const expected = await run(SOURCE, { commands: ['A:send'] })
    expect(expected.nodes.B.received).toEqual([1, 2])
    const windowsText = `\uFEFF${SOURCE.replaceAll('\n', '\r\n')}`
    expect(cli('p.js', SOURCE, 'run', '--commands', 'A:send').result()).toEqual(expected)
    expect(cli('p.mjs', windowsText, 'trace', '--commands', 'A:send').result()).toEqual(expected)
    expect(cli('p.js', Buffer.from(windowsText, 'utf16le'), 'run', '--commands=A:send').result()).toEqual(expected)
    expect(await run(windowsText, { commands: ['A:send'] })).toEqual(expected)
    expect(cli('-', SOURCE, 'run', '--commands', 'A:send').result()).toEqual(expected)
  })

  test('finds a counterexample that replays, and none with --fifo', () => {
    const found = cli('p.js', SOURCE, 'check', '--commands', 'A:send')
    expect([found.status, found.result().outcome]).toEqual([1, 'violated'])
    const replayed = cli('bug.json', JSON.stringify(found.result().counterexample), 'run')
    expect(replayed.result().properties).toEqual({ InOrder: 'violated' })
    const ordered = cli('p.js', SOURCE, 'check', '--commands', 'A:send', '--fifo')
    expect([ordered.status, ordered.result().outcome]).toEqual([0, 'holds'])
  })

  test.each([
    ['run', 'state.received.push(', 'state.received.push((', 8],
    ['run', 'state.received.push', 'state.missing.push', 7],
    ['trace', 'state.received.push', 'state.missing.push', 7],
    ['check', 'state.received.push', 'state.missing.push', 7],
    ['shiviz', 'state.received.push', 'state.missing.push', 7],
    ['run', 'state.received.push(message.n)', 'process.exit(0)', 7],
  ])('%s names the file and the line if %s becomes %s', (verb, right, wrong, line) => {
    const { status, stderr } = cli('p.js', SOURCE.replace(right, wrong), verb, '--commands', 'A:send')
    expect([status, stderr.split(' ')[0]]).toEqual([2, `p.js:${line}:`])
  })

  test('rejects an unknown command, an import from Node.js, and protocol options for a scenario', () => {
    const unknown = cli('p.js', SOURCE, 'run', '--commands', 'A:sned')
    expect(unknown).toMatchObject({ status: 2, stdout: '', stderr: expect.stringMatching(/^--commands: .*A:send/) })
    expect(cli('p.js', `import 'node:fs'\n${SOURCE}`, 'run')).toMatchObject({ status: 2, stdout: '' })
    expect(cli('s.json', '{}', 'run', '--fifo')).toMatchObject({ status: 2, stderr: expect.stringMatching(/^--fifo/) })
  })
})

describe('the library', { tags: ['slow'] }, () => {
  const protocol = defineProtocol({
    nodes: ['A', 'B'],
    init: () => ({ received: [] }),
    commands: {
      send: {
        nodes: ['A'],
        run(_state, ctx) {
          for (const n of [1, 2]) ctx.send('B', { n })
        },
      },
    },
    onMessage(state, message) {
      state.received.push(message.n)
    },
    invariants: { InOrder: ([, b]) => b.received[0] !== 2 },
  })
  const commands = ['A:send']

  test('treats a protocol object like its text', async () => {
    expect((await record(protocol, { commands })).result).toEqual(await run(SOURCE, { commands }))
    const { outcome, counterexample } = await check(protocol, { commands })
    expect([outcome, (await run(counterexample)).properties]).toEqual(['violated', { InOrder: 'violated' }])
    expect((await check(protocol, { commands, fifo: true })).outcome).toBe('holds')
    expect((await check(protocol, { commands, fifo: true, states: 1 })).outcome).toBe('bounded')
  })

  test('rejects a function that needs a variable outside itself, instead of giving a verdict', async () => {
    let count = 0
    const handlers = [
      () => count++,
      () => typeof count === 'number',
      () => {
        try {
          count++
        } catch {}
      },
      (() => count++).bind(null),
    ]
    for (const onMessage of handlers) {
      expect(await faultsOf(check({ ...protocol, onMessage }, { commands, fifo: true }))).toEqual([
        { path: expect.stringMatching(/^protocol/), text: expect.stringContaining('readFile') },
      ])
    }
    expect(count).toBe(0)
  })

  test.each([
    [{ crashs: 1 }, 'crashs'],
    [{ crashes: -1 }, 'crashes'],
    [{ property: 'InOrdre' }, 'InOrdre'],
    [{ commands: 'A:send' }, 'commands'],
  ])('check rejects the options %j', async (options, path) => {
    expect(await faultsOf(check(SOURCE, options))).toMatchObject([{ path }])
  })

  test('rejects the name of a file in place of its text', async () => {
    expect(await faultsOf(check('protocol.js'))).toMatchObject([{ path: 'protocol.js' }])
  })
})
