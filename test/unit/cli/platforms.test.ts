// On Linux and macOS, `stubPlatform('win32')` selects Clusterscope's code for Windows, but the system stays the same.

import { chmodSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest'
import { findPython } from '../../../src/cli/findPython.ts'
import { runWithLocalPython } from '../../../src/cli/spark/localPython.ts'
import { formatHadoopCommandParts } from '../../../src/cli/streaming/hadoopCommand.ts'
import { parseStreamingJob } from '../../../src/cli/streaming/parseStreamingJob.ts'
import { planTaskLaunch } from '../../../src/cli/streaming/run/taskLaunch.ts'
import { runStreamingJob } from '../../../src/cli/streaming/runStreamingJob.ts'
import { encodeUtf8 } from '../../../src/engine/input/utf8.ts'
import { parseStreamingFlags } from '../../../src/protocols/mapreduce/streaming/streamingFlags.ts'
import { requirePosix, stubPlatform } from '../../support/platform.ts'
import { requirePython } from '../../support/python.ts'
import { createJobFolder, readJobOutput } from '../../support/streamingRunner.ts'

const PYTHON_3 = '#!/bin/sh\necho Python 3.12.1'
const PYTHON_2 = '#!/bin/sh\necho Python 2.7.18 >&2'
const STORE_PLACEHOLDER = '#!/bin/sh\necho Python was not found >&2; exit 49'
const LAUNCHER = '#!/bin/sh\n[ "$1" = -3 ] && echo Python 3.12.1'

function createProgramFolder(programs: Record<string, string>): string {
  const folder = createJobFolder(programs)
  for (const name of Object.keys(programs)) chmodSync(join(folder, name), 0o755)
  return folder
}

const parseJob = (...args: string[]) => parseStreamingJob(parseStreamingFlags(args).flags).job

describe('the search for Python', () => {
  beforeEach(requirePosix)

  test.each<[NodeJS.Platform, Record<string, string>, string[] | undefined]>([
    ['linux', { python3: PYTHON_3, python: PYTHON_3 }, ['python3']],
    ['linux', { python: PYTHON_3 }, ['python']],
    ['darwin', { python: PYTHON_2 }, undefined],
    ['win32', { python3: PYTHON_3, python: PYTHON_3, py: LAUNCHER }, ['python']],
    ['win32', { python3: STORE_PLACEHOLDER, python: STORE_PLACEHOLDER, py: LAUNCHER }, ['py', '-3']],
    ['win32', { python: PYTHON_2, py: LAUNCHER }, ['py', '-3']],
    ['win32', { python3: STORE_PLACEHOLDER }, undefined],
  ])('on %s, case %#', (platform, programs, command) => {
    stubPlatform(platform)
    expect(findPython(createProgramFolder(programs))).toEqual(command)
  })

  test('the verb spark passes -3 to py, and says what to install if Python is missing', () => {
    onTestFinished(() => void vi.unstubAllEnvs())
    const run = () =>
      runWithLocalPython({ source: '', path: 'a.py', arguments: [], parallelism: 1, hasTerminal: false })
    vi.stubEnv('PYSPARK_PYTHON', '')
    const folder = createProgramFolder({
      py: '#!/bin/sh\n[ $2 = --version ] && echo Python 3.9.0 || echo $1 $2 > $0.log',
    })
    vi.stubEnv('PATH', folder)
    expect(run).toThrow()
    expect(readFileSync(join(folder, 'py.log'), 'utf8')).toBe('-3 -B\n')
    vi.stubEnv('PATH', createProgramFolder({ python3: STORE_PLACEHOLDER }))
    expect(run).toThrow(/PYSPARK_PYTHON/)
  })
})

describe('the process of a streaming task on Windows', () => {
  beforeEach(requirePosix)

  function plan(command: string, files: Record<string, string>, programs: Record<string, string> = { py: LAUNCHER }) {
    stubPlatform('win32')
    const folder = createProgramFolder({ python3: STORE_PLACEHOLDER, 'awk.exe': '', ...programs, ...files })
    const [name = '', ...args] = command.split(' ')
    const launch = planTaskLaunch([name, ...args], folder, folder)
    return 'argv' in launch ? { ...launch, argv: launch.argv.join(' ').replaceAll(`${folder}/`, '') } : launch
  }

  test.each([
    ['m.py 5', { 'm.py': '#!/usr/bin/env python3\n' }, 'py -3 m.py 5'],
    ['./m', { m: '#! /usr/bin/python3.11 -u\n' }, 'py -3 -u m'],
    ['m', { m: '#!/usr/bin/env -S A=1 python -u\n' }, 'py -3 -u m'],
    ['python3 m.py', { 'm.py': '' }, 'py -3 m.py'],
    ['/usr/bin/python m.py', { 'm.py': '' }, 'py -3 m.py'],
    ['venv/python m.py', { 'venv/python.exe': '' }, 'venv/python.exe m.py'],
    ['m.awk', { 'm.awk': '#!/usr/bin/awk -f\n' }, 'awk.exe -f m.awk'],
    ['awk 1', {}, 'awk.exe 1'],
  ])('%s with %j', (command, files, argv) => expect(plan(command, files)).toEqual({ argv }))

  test.each([
    ['import sys\n', '#!/usr/bin/env python3'],
    ['#!/usr/bin/env python3\r\n', 'CRLF'],
    [encodeUtf8('\ufeff#!/usr/bin/env python3\n'), 'BOM'],
  ])('runs the script %j, and warns that a cluster would not', (source, word) => {
    expect(plan('m.py', { 'm.py': source })).toEqual({ argv: 'py -3 m.py', warning: expect.stringContaining(word) })
  })

  test.each([
    ['m.py', { 'm.py': '' }, 'python3'],
    ['m.sh', { 'm.sh': '#!/bin/sh\n' }, '"sh"'],
    ['m.rb', { 'm.rb': 'puts 1' }, '#!'],
    ['missing', {}, '"missing"'],
  ])('explains why %s cannot start', (command, files, word) => {
    expect(plan(command, files, {})).toMatchObject({ problem: expect.stringContaining(word) })
  })
})

describe('a streaming job on Windows', () => {
  test('runs Python scripts without #! lines, in UTF-8 and with CRLF in their output', async (context) => {
    requirePython(context)
    stubPlatform('win32')
    const folder = createJobFolder({
      'in/a.txt': encodeUtf8('łódź\r\né\r\nłódź\r\n'),
      'mapper.py': `import os, sys\r
assert sys.flags.utf8_mode\r
sys.stdout.reconfigure(newline="\\r\\n")\r
for line in sys.stdin: print(line.strip().upper(), os.environ["map_input_file"].split("/")[-1], sep="\\t")\r\n`,
      'reducer.py': 'import sys\nfor line in sorted(set(sys.stdin)): print(line, end="")\n',
    })
    const options = ['-input', 'in', '-output', 'out', '-files', 'mapper.py,reducer.py', '-Dmapreduce.job.maps=1']
    const job = parseJob(...options, '-mapper', 'mapper.py', '-reducer', 'python3 reducer.py')
    const { warnings } = await runStreamingJob(job, { folder })
    expect(readJobOutput(folder)['part-00000']).toBe(encodeUtf8('É\ta.txt\nŁÓDŹ\ta.txt\n'))
    expect(warnings).toEqual([expect.stringContaining('mapper.py')])
  })

  const PATHS = ['-input', 'data\\a.txt', 'file:///C:/b.txt', '-output', 'runs\\1', '-file', 'src\\m.py']

  test('gets a hadoop command with forward slashes', () => {
    stubPlatform('win32')
    expect(formatHadoopCommandParts(parseJob(...PATHS, '-mapper', 'src/m.py'), 'a.jar', [])).toEqual(
      expect.arrayContaining(['-files src/m.py', '-input data/a.txt', '-input C:/b.txt', '-output runs/1']),
    )
  })

  test('differs from a job on Linux, where a backslash belongs to the file name', () => {
    stubPlatform('linux')
    expect(parseJob(...PATHS.slice(0, 5))).toMatchObject({ inputs: ['data\\a.txt', '/C:/b.txt'], output: 'runs\\1' })
  })
})
