/** @module-tag slow */

import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeEach, describe, expect, inject, onTestFinished, test } from 'vitest'
import { runStreamingJob } from '../../../src/cli/streaming/runStreamingJob.ts'
import type { StreamingJob } from '../../../src/protocols/mapreduce/streaming/streamingJob.ts'
import { StreamingTaskError } from '../../../src/protocols/mapreduce/streaming/streamingResult.ts'
import { requirePosix } from '../../support/platform.ts'
import {
  commandOf,
  createJobFolder,
  readJobOutput,
  shellCommand,
  streamingJobWith,
} from '../../support/streamingRunner.ts'

const POLL = { timeout: 60_000 }
const LARGE_INPUT = 'a line of input\n'.repeat(100_000)
/** Starts a child process, writes its id to the file `$D/pid`, and waits for it. */
const WAIT_FOR_CHILD = 'sleep 200 & echo $! > "$D/new"; mv "$D/new" "$D/pid"; wait'

/** Runs a job that must fail without leaving output, and returns the message. */
async function failureOf(files: Record<string, string>, changes: Partial<StreamingJob>): Promise<string> {
  const folder = createJobFolder(files)
  const options = { folder, resources: { parallelTasks: 2 } }
  const error = await runStreamingJob(streamingJobWith(changes), options).catch((reason) => reason)
  expect(error).toBeInstanceOf(StreamingTaskError)
  expect(existsSync(join(folder, 'out'))).toBe(false)
  return error.message
}

function isChildRunning(folder: string): boolean {
  const pid = readFileSync(join(folder, 'pid'), 'utf8').trim()
  const { stdout, error } = spawnSync('ps', ['-o', 'stat=', '-p', pid], { encoding: 'utf8' })
  if (error !== undefined) throw error
  // A killed process stays in the state Z until its parent collects the exit status.
  return /^[^Z]/.test(stdout.trim())
}

describe('a failing streaming job', { tags: ['slow'] }, () => {
  beforeEach(requirePosix)

  test.each<[string, Record<string, string>, Partial<StreamingJob>]>([
    ['a reducer that fails', {}, { reducer: shellCommand('cat; seq 30 >&2; exit 3') }],
    ['a combiner that is killed', {}, { combiner: shellCommand('exec 2>&-; kill -INT $$') }],
    ['a missing program', {}, { mapper: commandOf('no-such-program') }],
    ['CRLF in the #! line', { 'm.sh': '#!/bin/sh\r\ncat\r\n' }, { mapper: commandOf('./m.sh') }],
    ['a missing interpreter', { 'm.py': '#!/usr/bin/env no-such-python\n' }, { mapper: commandOf('m.py') }],
    ['a script without a #! line', { 'm.py': 'print(1)\n' }, { mapper: commandOf('m.py') }],
    ['a pipe without a shell', {}, { mapper: commandOf('cat', '|', 'sort') }],
    ['a file that is not shipped', { stop: '', 'm.sh': 'cat stop' }, { mapper: commandOf('sh', 'm.sh') }],
    ['a mapper that leaves much input unread', { in: LARGE_INPUT }, { mapper: commandOf('head', '-1') }],
    ['a line without an end', {}, { mapper: commandOf('cat', '/dev/zero') }],
  ])('explains %s', async (_, files, changes) => {
    const message = await failureOf({ in: 'a\n', ...files }, { ...changes, environment: { LC_ALL: 'C' } })
    // The system's own messages, and a shell's status for a script that cannot start, differ between computers.
    const portable = message.replace(/Standard error:\n( {2}.*\n)+/, '').replace(/status (2|12[67])\./, 'status N.')
    expect(portable).toMatchSnapshot()
  })

  test('accepts a mapper that leaves little input unread, as Hadoop does', async () => {
    const folder = createJobFolder({ in: LARGE_INPUT.slice(0, 100_000) })
    const { counters } = await runStreamingJob(streamingJobWith({ mapper: commandOf('head', '-1') }), { folder })
    expect([readJobOutput(folder)['part-00000'], counters.MAP_INPUT_RECORDS]).toEqual(['a line of input\t\n', 6250])
  })

  test('stops a silent command and its children after the timeout', async () => {
    const D = createJobFolder({})
    const changes = { mapper: shellCommand(WAIT_FOR_CHILD), environment: { D }, taskTimeout_ms: 2000 }
    expect(await failureOf({ in: 'a' }, changes)).toContain('mapreduce.task.timeout')
    await expect.poll(() => isChildRunning(D), POLL).toBe(false)
  })

  test('does not stop a slow command that reports its status', async () => {
    const folder = createJobFolder({ in: 'a' })
    const mapper = shellCommand('for i in $(seq 30); do echo reporter:status:busy >&2; sleep 0.1; done; cat')
    await runStreamingJob(streamingJobWith({ mapper, taskTimeout_ms: 2000 }), { folder })
    expect(readJobOutput(folder)['part-00000']).toBe('a\t\n')
  })

  test('kills the other tasks and their children', async () => {
    const D = createJobFolder({})
    const failLater = 'until [ -e "$D/pid" ]; do sleep 0.05; done; sleep 200 & exit 5'
    const mapper = shellCommand(`if [ $mapreduce_task_partition = 0 ]; then ${WAIT_FOR_CHILD}; else ${failLater}; fi`)
    const startedAt = performance.now()
    expect(await failureOf({ 'in/1': 'a', 'in/2': 'b' }, { mapper, environment: { D } })).toMatch(/in\/2.*status 5/)
    await expect.poll(() => isChildRunning(D), POLL).toBe(false)
    expect(performance.now() - startedAt).toBeLessThan(100_000)
  })

  test.each(['SIGINT', 'SIGTERM'] as const)('leaves no process, output or temporary file after %s', async (signal) => {
    const [D, TMPDIR] = [createJobFolder({}), createJobFolder({})]
    const cwd = createJobFolder({ in: 'a\n', 'reduce.sh': `cat; mktemp; ${WAIT_FOR_CHILD}` })
    const args = ['streaming', '-input', 'in', '-output', 'out', '-mapper', 'cat', '-reducer', 'sh reduce.sh']
    const cli = spawn(process.execPath, [inject('cli'), ...args], { cwd, env: { ...process.env, D, TMPDIR } })
    onTestFinished(() => void cli.kill())
    await expect.poll(() => existsSync(join(D, 'pid')), POLL).toBe(true)
    expect([isChildRunning(D), readdirSync(TMPDIR).length]).toEqual([true, 1])
    cli.kill(signal)
    expect(await once(cli, 'exit')).toEqual([null, signal])
    expect([readdirSync(cwd).sort(), readdirSync(TMPDIR)]).toEqual([['in', 'reduce.sh'], []])
    await expect.poll(() => isChildRunning(D), POLL).toBe(false)
  })
})
