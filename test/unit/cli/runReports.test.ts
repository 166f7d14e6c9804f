import { spawnSync } from 'node:child_process'
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, inject, onTestFinished, test } from 'vitest'
import { type CliProgressReporter, withNodeCreationProgress } from '../../../src/cli/progress.ts'
import { ScenarioRun } from '../../../src/engine/run/run.ts'
import { record, run } from '../../../src/index.ts'
import { getLoadedProtocol } from '../../../src/narration/registry.ts'
import { chordDocument, read } from '../../support/scenarios.ts'

function cli(args, document) {
  const input = JSON.stringify(document)
  const { status, stdout, stderr } = spawnSync(process.execPath, [inject('cli'), ...args, '-'], {
    input,
    encoding: 'utf8',
  })
  return {
    status,
    result: JSON.parse(stdout.trimEnd().split('\n').at(-1)),
    warnings: stderr.split('\n').slice(0, -1),
  }
}

const ringOf = (count) => chordDocument([], { config: { bits: 14, nodes: { count, placement: 'even' } } })

describe.each(['run', 'trace'])('%s', { timeout: 0, tags: ['slow'] }, (verb) => {
  test('checks a large ring only with --violations', () => {
    expect(cli([verb], ringOf(1001)).result.violations).toBeNull()
    expect(cli([verb, '--violations'], ringOf(1001)).result.violations).toEqual([])
  })

  test('prints the warnings of a Spark program with their lines', () => {
    const config = { program: "const words = sc.parallelize(['1', '2'], 1)\nwords.reduce((a, b) => a + b)" }
    const document = { schema: 'clusterscope/1', lab: 'spark', title: 'Test', config, actions: [{ do: 'submit' }] }
    const { result, warnings } = cli([verb], document)
    expect(result.warnings).toMatchObject([{ code: 'textAddition' }])
    expect(warnings).toEqual([`Warning: Line 2: ${result.warnings[0].text}`])
  })

  test('reports migrated and skipped actions on standard error', () => {
    const file = new URL('../../released/scenarios/mesos-answer-yourself.json', import.meta.url)
    const actions = [
      { do: 'accept', framework: 'Hadoop', launches: [{ task: 'task 1', agent: 'S1' }], at_step: 18 },
      { do: 'drop', message: 9999, at_step: 20 },
    ]
    const { status, warnings } = cli([verb], { ...JSON.parse(readFileSync(file, 'utf8')), actions })
    expect(status).toBe(0)
    expect(warnings).toEqual([expect.stringMatching(/^\S+ 1 \(/), expect.stringContaining('9999')])
  })
})

test('the library checks a large ring only on request', async () => {
  expect((await run(ringOf(1001))).violations).toBeNull()
  expect((await run(ringOf(1001), { violations: true })).violations).toEqual([])
  expect((await record(ringOf(1001), { violations: true })).result.violations).toEqual([])
})

test('building a large ring reports progress before the first step', () => {
  const lines: string[] = []
  const progress = { report: (format) => void lines.push(format()) } as CliProgressReporter
  const { kernel } = new ScenarioRun(withNodeCreationProgress(getLoadedProtocol('chord'), progress), read(ringOf(9000)))
  expect(kernel.addresses).toHaveLength(9000)
  expect(lines).toEqual([expect.stringContaining('4,096'), expect.stringContaining('8,192')])
})

test('the watchdog prints a line while the main thread is blocked', { timeout: 0, tags: ['slow'] }, () => {
  // The main thread blocks until the watchdog has written to standard error, which is a file.
  const program = `
    import { fstatSync } from 'node:fs'
    import { startProgressWatchdog } from ${JSON.stringify(new URL('../../../src/cli/progressWatchdog.ts', import.meta.url).href)}
    startProgressWatchdog({ first_ms: 0, silence_ms: 60000, poll_ms: 20 })
    for (let i = 0; i < 3000 && fstatSync(2).size === 0; i++) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 20)`
  const folder = mkdtempSync(join(tmpdir(), 'watchdog-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const log = join(folder, 'stderr')
  const file = openSync(log, 'w')
  const { status } = spawnSync(process.execPath, ['--input-type=module', '-e', program], {
    stdio: ['ignore', 'ignore', file],
  })
  closeSync(file)
  expect(status).toBe(0)
  expect(readFileSync(log, 'utf8')).toMatch(/^.* \d+ .*\n$/)
})
