/** @module-tag slow */
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, existsSync, openSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { fileURLToPath } from 'node:url'
import { describe, expect, inject, test } from 'vitest'
import { simulate } from '../../../src/engine/run/simulation.ts'
import { narratedChordProtocol } from '../../../src/narration/chord/protocol.ts'
import { findPseudocodeLine } from '../../../src/narration/stepSentence.ts'
import { chordDocument, publicFile, publicScenario, publicText } from '../../support/scenarios.ts'

const root = fileURLToPath(new URL('../../..', import.meta.url))

/** The arguments that start the command line from its sources, as `npm run cli` does. */
const SOURCES = ['src/cli/main.ts']

function cli(args: readonly string[], input = '', options = {}, program = [inject('cli')]) {
  const { status, stdout, stderr } = spawnSync(process.execPath, [...program, ...args], {
    cwd: root,
    input,
    encoding: 'utf8',
    maxBuffer: 64_000_000,
    ...options,
  })
  return { status, stdout, stderr, lines: (stdout ?? '').split('\n').slice(0, -1) }
}

const join50 = publicFile('chord-join-50')

describe('the command line (docs/command-line.md)', { timeout: 0 }, () => {
  test('run FILE prints one JSON object, the result of the simulation, and exits with 0', () => {
    const { status, stdout, stderr, lines } = cli(['run', join50])
    expect([status, stderr, lines.length]).toEqual([0, '', 1])
    expect(JSON.parse(stdout)).toEqual(
      JSON.parse(JSON.stringify(simulate(narratedChordProtocol, publicScenario('chord-join-50')))),
    )
  })

  test.each([['while (true) {}'], ['fetch("/")']])(
    'a job whose map function runs %s fails, and the result gives the reason',
    (work) => {
      const scenario = publicScenario('mapreduce-word-count')
      const job = { map: `() => { ${work} }`, reduce: '() => 1' }
      const document = { ...scenario, config: { ...(scenario.config as object), job }, expect: [] }
      const { stdout } = cli(['run', '-'], JSON.stringify(document))
      const { status, why } = JSON.parse(stdout)
      expect([status, why]).toEqual(['failed', expect.stringMatching(/\b4\b.*\b1\b/)])
      expect(why).toMatchSnapshot()
    },
  )

  test('check - exits with 1 and prints a counterexample that run can replay, if an order of events violates a property', () => {
    const document = {
      schema: 'clusterscope/1',
      lab: 'quorum',
      title: 'W + R = N',
      config: { nodes: ['N1', 'N2'], n: 2, w: 1, r: 1 },
      actions: [
        { do: 'put', client: 'alice', key: 'k', value: 'new' },
        { do: 'get', client: 'alice', key: 'k' },
      ],
    }
    const found = cli(['check', '-', '--property', 'FreshReads'], JSON.stringify(document))
    expect([found.status, found.stderr, found.lines.length]).toEqual([1, '', 1])
    const { outcome, property, depth, counterexample } = JSON.parse(found.stdout)
    expect([outcome, property, depth]).toEqual(['violated', 'FreshReads', 6])
    const replayed = cli(['run', '-'], JSON.stringify(counterexample))
    expect([replayed.status, JSON.parse(replayed.stdout).properties.FreshReads]).toEqual([0, 'violated'])

    const strict = { ...document, config: { ...document.config, w: 2 } }
    const whole = cli(['check', '-', '--property', 'FreshReads'], JSON.stringify(strict))
    expect([whole.status, JSON.parse(whole.stdout)]).toMatchObject([0, { outcome: 'holds', counterexample: null }])

    const wrong = cli(['check', '-', '--property', 'FreshRead', '--losses', 'many'], JSON.stringify(document))
    expect([wrong.status, wrong.stdout]).toEqual([2, ''])
    expect(wrong.stderr).toMatch(/^FreshRead: .*FreshReads/m)
    expect(wrong.stderr).toMatch(/^--losses: .*\b0\b.*\b255.*many/m)
    expect(wrong.stderr).toMatchInlineSnapshot(`
      "FreshRead: this lab has no such invariant. Did you mean FreshReads?
      --losses: expected an integer from 0 to 255, got many
      "
    `)
  })

  test('trace - reads standard input, prints one line per step, and ends with the same result as run', () => {
    const { status, lines, stderr } = cli(['trace', '-'], publicText('chord-lost-notify'))
    expect([status, stderr]).toEqual([0, ''])
    const objects = lines.map((line) => JSON.parse(line) as Record<string, unknown>)
    const result = objects.pop()
    expect(result).toEqual(
      JSON.parse(JSON.stringify(simulate(narratedChordProtocol, publicScenario('chord-lost-notify')))),
    )
    expect(objects.map(({ index }) => index)).toEqual(Array.from({ length: result?.steps as number }, (_, i) => i + 1))
    for (const step of objects) {
      expect(Object.keys(step)).toEqual([
        'index',
        'time_us',
        'kind',
        'node',
        'from',
        'message',
        'command',
        'listing',
        'line',
        'condition',
        'says',
        'changes',
        'sent',
        'causedBy',
        'mark',
        'mark_id',
      ])
    }
    const lostNotify = publicScenario('chord-lost-notify')
    const lineText = (id: string) => findPseudocodeLine(narratedChordProtocol.listing(lostNotify), id).line.text
    expect(objects[10]).toMatchObject({
      index: 11,
      kind: 'drop',
      node: null,
      from: 50,
      message: { id: 9, label: narratedChordProtocol.label({ kind: 'notify', node: 50 }), kind: 'notify', node: 50 },
      causedBy: 10,
      mark: lostNotify.actions.find((action) => action.do === 'drop').mark,
    })
    expect(objects[14]).toMatchObject({
      kind: 'message',
      node: 58,
      from: 50,
      listing: 'notify',
      line: lineText('notify.adopt'),
      condition: '50 ∈ (44, 58) → true',
      changes: [{ node: 58, field: 'predecessor', before: 44, after: 50 }],
      sent: [],
    })
    expect(objects[0]).toMatchObject({ sent: [{ id: 1, to: 15, arrives_us: 10_000 }] })
    expect([objects[0].sent[0].label, objects[10].says, objects[14].says]).toMatchInlineSnapshot(`
      [
        "join(50)",
        "The message notify(50) from node 50 to node 58 is dropped, so it never arrives.",
        "Node 58 changes its predecessor from 44 to 50, because 50 lies between 44 and 58.",
      ]
    `)
  })

  test('trace streams its output, so the first line appears before the run ends', async () => {
    const endless = chordDocument([{ do: 'maintain', rounds: 10_000 }])
    const child = spawn(process.execPath, [inject('cli'), 'trace', '-'], { cwd: root })
    child.stdin.end(JSON.stringify(endless))
    const [first] = await once(child.stdout, 'data')
    expect(JSON.parse(String(first).split('\n')[0])).toMatchObject({ index: 1 })
    child.stdout.destroy()
    expect(await once(child, 'close')).toEqual([0, null])
  })

  test('Ctrl+C ends a trace after a complete line and prints nothing more', async () => {
    const endless = chordDocument([{ do: 'maintain', rounds: 10_000 }])
    const child = spawn(process.execPath, [inject('cli'), 'trace', '-'], { cwd: root })
    child.stdin.end(JSON.stringify(endless))
    child.stdout.once('data', () => child.kill('SIGINT'))
    const [stdout, [status, signal]] = await Promise.all([text(child.stdout), once(child, 'close')])
    expect([status, signal]).toEqual([null, 'SIGINT'])
    const lines = stdout.split('\n')
    expect(lines.pop()).toBe('')
    expect(JSON.parse(lines.at(-1) ?? '')).toMatchObject({ index: lines.length })
  })

  test('a failed expectation gives status 1, the result on stdout and the reason on stderr', () => {
    const document = chordDocument([{ do: 'join', node: 50, via: 15 }], {
      expect: [
        { property: 'Ideal', outcome: 'holds' },
        { property: 'OrderedRing', outcome: 'holds' },
      ],
    })
    const { status, stdout, stderr } = cli(['run', '-'], JSON.stringify(document))
    expect([status, stderr]).toEqual([1, expect.stringMatching(/^Ideal: .*holds.*violated.*\n$/)])
    expect(stderr).toMatchInlineSnapshot(`
      "Ideal: the scenario expects "holds", but the result is "violated"
      "
    `)
    expect(JSON.parse(stdout)).toMatchObject({ lab: 'chord', expect: [{ met: false }, { met: true }] })
  })

  test('invalid input gives status 2, every validation error on stderr, and nothing on stdout', () => {
    const document = chordDocument([{ do: 'join', node: 99, via: 15 }], {
      config: { bits: 6, nods: [] },
      seed: 'x',
    })
    for (const verb of ['run', 'trace']) {
      const { status, stdout, stderr } = cli([verb, '-'], JSON.stringify(document))
      expect([status, stdout]).toEqual([2, ''])
      expect(stderr.split('\n')).toEqual([
        expect.stringMatching(/^seed: .*\b0\b.*\b9007199254740991.*"x"/),
        expect.stringMatching(/^config\.nods: /),
        expect.stringMatching(/^actions\[0\]\.node: .*\b0\b.*\b63.*99/),
        '',
      ])
      expect(stderr).toMatchSnapshot(verb)
    }
  })

  test('invalid JSON, a missing file and a file that is not a scenario give status 2', () => {
    const notJson = cli(['run', '-'], '{"schema": "clusterscope/1",\n "lab" "chord"}')
    expect(notJson).toMatchObject({
      status: 2,
      stdout: '',
      stderr: expect.stringMatching(/^.*\b2\b.*\b8\b.*\n$/),
    })
    const missing = cli(['trace', 'no/such/file.json'])
    expect(missing).toMatchObject({
      status: 2,
      stdout: '',
      stderr: expect.stringMatching(/^no\/such\/file\.json: .*\n$/),
    })
    const notScenario = cli(['run', 'package.json'])
    expect(notScenario).toMatchObject({ status: 2, stdout: '' })
    expect([notJson.stderr, missing.stderr, notScenario.stderr]).toMatchInlineSnapshot(`
      [
        "invalid JSON: line 2, column 8: expected ":", got "\\""
      ",
        "no/such/file.json: file not found
      ",
        "this JSON file is not a scenario; a scenario has the field "schema": "clusterscope/1"
      ",
      ]
    `)
  })

  test('a misspelled name gives a one-line error with a suggestion', () => {
    const answers = [
      [['run', 'chord-jon-50'], /^chord-jon-50: .*chord-join-50.*\n$/],
      [['rn', join50], /^.*"rn".*\brun\b.*\n$/],
      [
        ['constructor', join50],
        /^.*run, trace, explain, check, shiviz, linearizable, wordcount, streaming, mrjob, spark, experiment, .*page.*\n$/,
      ],
    ].map(([args, names]) => {
      const answer = cli(args)
      expect(answer).toMatchObject({ status: 2, stdout: '', stderr: expect.stringMatching(names) })
      return answer.stderr
    })
    expect(answers).toMatchInlineSnapshot(`
      [
        "chord-jon-50: file not found. Did you mean chord-join-50?
      ",
        "Unknown verb "rn". Did you mean run?
      ",
        "Unknown verb "constructor". The verbs are run, trace, explain, check, shiviz, linearizable, wordcount, streaming, mrjob, spark, experiment, lecture, problem, grade, page.
      ",
      ]
    `)
  })

  test('exits silently when the reader closes the pipe early, as head does', async () => {
    const child = spawn(process.execPath, [inject('cli'), 'trace', join50], {
      cwd: root,
    })
    child.stdout.destroy()
    const [stderr] = await Promise.all([text(child.stderr), once(child, 'close')])
    expect(stderr).toBe('')
  })

  test('a full disk gives status 4 and a message without a stack trace', {
    skip: !existsSync('/dev/full'),
  }, () => {
    const full = openSync('/dev/full', 'w')
    const { status, stderr } = cli(['trace', join50], '', { stdio: ['ignore', full, 'pipe'] })
    closeSync(full)
    expect([status, stderr]).toEqual([4, expect.stringMatching(/^.*ENOSPC.*\n$/)])
    expect(stderr).toMatchInlineSnapshot(`
      "Cannot write to standard output: ENOSPC: no space left on device, write
      "
    `)
  })

  test("a file is searched for in the caller's directory, then the project root, then the built-in files", () => {
    const env = { ...process.env, npm_lifecycle_event: 'cli', INIT_CWD: join(root, 'test/golden') }
    for (const name of ['chord-join-50.txt', 'public/texts/declaration.txt', 'texts/declaration.txt']) {
      const { status, stdout } = cli(['wordcount', '--top=0', name], '', { env }, SOURCES)
      expect([status, JSON.parse(stdout)]).toMatchObject([0, { file: name }])
    }
    expect(JSON.parse(cli(['run', 'chord-join-50']).stdout)).toMatchObject({ lab: 'chord', steps: 16 })
  })

  test('--help and --version print to standard output', () => {
    const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'))
    expect(cli(['--version'])).toMatchObject({ status: 0, stdout: `${version}\n`, stderr: '' })
    expect(cli(['--help']).stdout).toContain('linearizable FILE')
    expect(cli(['wordcount', '--help']).stdout).toContain('--split-bytes 67108864')
    expect(cli(['experiment', 'chord/churn', '--help']).stdout).toContain('--stabilizeMin_s')
  })

  test('a missing verb, a missing file or an extra argument gives status 2 and the usage text', () => {
    for (const args of [[], ['run'], ['run', join50, 'more']]) {
      const { status, stdout, stderr } = cli(args, '', {}, SOURCES)
      expect([status, stdout]).toEqual([2, ''])
      expect(stderr).toMatch(/npm run -s cli -- (VERB|run) FILE\b/m)
    }
  })

  test('experiment NAME prints the result of an experiment, and experiment alone lists all experiments', () => {
    const { status, lines, stderr } = cli(['experiment'])
    expect([status, stderr]).toEqual([0, ''])
    const listed = lines.map((line) => JSON.parse(line) as { name: string; parameters: object })
    expect(listed.map(({ name }) => name)).toContain('chord/path-length')
    expect(Object.keys(listed[0]?.parameters ?? {})).toEqual(['nodes', 'lookups', 'bits', 'seed'])
    const run = cli(['experiment', 'chord/path-length', '--nodes', '16', '--lookups', '50'])
    expect([run.status, run.stderr]).toEqual([0, ''])
    expect(JSON.parse(run.stdout)).toMatchObject({
      name: 'chord/path-length',
      parameters: { nodes: 16, lookups: 50, bits: 32, seed: 1 },
      summary: { theory: 2 },
    })
  })

  test('an unknown experiment or an invalid value gives status 2 and nothing on stdout', () => {
    for (const args of [
      ['chord/none'],
      ['chord/churn', '--nodes', 'x'],
      ['chord/churn', 'nodes'],
      ['chord/churn', '--sweep', '99'],
    ]) {
      const { status, stdout, stderr } = cli(['experiment', ...args])
      expect([status, stdout, stderr.length > 10]).toEqual([2, '', true])
    }
  })
})
