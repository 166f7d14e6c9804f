/** @module-tag slow */
import { spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, inject, test } from 'vitest'

let folder: string

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'clusterscope-streaming-test-'))
  mkdirSync(join(folder, 'in'))
  writeFileSync(join(folder, 'in/a.txt'), 'to be or not to be\nthat is the question\nto sleep\nto dream\n')
  writeFileSync(join(folder, 'in/b.txt'), 'be quick\nor not')
  writeFileSync(join(folder, 'in/_skip'), 'hidden\n')
})

afterEach(() => rmSync(folder, { recursive: true }))

const streaming = (...args: string[]) =>
  spawnSync(process.execPath, [inject('cli'), 'streaming', ...args], { cwd: folder, encoding: 'utf8' })

const PATHS = ['-input', 'in', '-output', 'out']

describe.skipIf(process.platform === 'win32')('the verb streaming', { tags: ['slow'] }, () => {
  // The expected values come from the local job runner of Hadoop 3.4.2. It ran the same word count, written in Java
  // for the older API that Streaming uses, with Text keys and values, a combiner, 24-byte blocks and 2 reducers.
  test('a word count has the splits, part files and counters of Hadoop', () => {
    writeFileSync(
      join(folder, 'map.awk'),
      `BEGIN { print "reporter:counter:splits," ENVIRON["map_input_start"] "+" ENVIRON["map_input_length"] ",1" | "cat >&2" }
       { for (i = 1; i <= NF; i++) print $i "\\t1" }`,
    )
    const sum = `awk '$1 != word && NR > 1 { print word "\\t" n; n = 0 } { word = $1; n += $2 } END { if (NR) print word "\\t" n }'`
    const commands = ['-mapper', 'awk -f map.awk', '-combiner', sum, '-reducer', sum]
    const { status, stdout, stderr } = streaming(...PATHS, ...commands, '-Ddfs.blocksize=24', '-numReduceTasks', '2')
    expect(status, stderr).toBe(0)
    expect(JSON.parse(stdout)).toMatchObject({
      status: 'succeeded',
      files: ['out/part-00000', 'out/part-00001'],
      mapTasks: 4,
      userCounters: { splits: { '0+24': 1, '24+24': 1, '48+10': 1, '0+15': 1 } },
      counters: {
        MAP_INPUT_RECORDS: 6,
        MAP_OUTPUT_RECORDS: 18,
        MAP_OUTPUT_BYTES: 110,
        COMBINE_INPUT_RECORDS: 18,
        COMBINE_OUTPUT_RECORDS: 16,
        REDUCE_INPUT_GROUPS: 11,
        REDUCE_SHUFFLE_BYTES: 180,
        REDUCE_INPUT_RECORDS: 16,
        REDUCE_OUTPUT_RECORDS: 11,
      },
      hadoopCommand: expect.stringContaining(' -files map.awk -input in '),
    })
    const names = readdirSync(join(folder, 'out'))
    expect(Object.fromEntries(names.map((name) => [name, readFileSync(join(folder, 'out', name), 'utf8')]))).toEqual({
      _SUCCESS: '',
      'part-00000': 'be\t3\ndream\t1\nnot\t2\nor\t2\nquick\t1\nsleep\t1\nthat\t1\nthe\t1\nto\t4\n',
      'part-00001': 'is\t1\nquestion\t1\n',
    })
  })

  test('a cluster setting is named in a warning and stays in the printed command', () => {
    const { status, stderr } = streaming(...PATHS, '-D', 'mapreduce.map.memory.mb=2048')
    expect(status).toBe(0)
    expect(stderr).toContain('-D mapreduce.map.memory.mb: ')
    expect(stderr).toContain('Warning: The job has no mapper')
    expect(stderr).toContain('\n  -D mapreduce.map.memory.mb=2048 \\\n')
  })

  test('a failed job exits with status 1 and reports the command’s standard error', () => {
    const { status, stdout, stderr } = streaming(...PATHS, '-reducer', "sh -c 'cat; echo $((6 * 7)) >&2; exit 3'")
    expect(status).toBe(1)
    expect(JSON.parse(stdout)).toEqual({ status: 'failed', error: stderr.trimEnd() })
    expect(stderr).toContain('\n  42')
    expect(existsSync(join(folder, 'out'))).toBe(false)
  })

  test.each([
    ['-archives', 'a.zip'],
    ['-input', 'missing.txt'],
    ['--scenario', 'in/a.txt'],
  ])('%s %s exits with status 2 and leaves no output', (flag, value) => {
    const { status, stdout, stderr } = streaming(...PATHS, flag, value)
    expect([status, stdout, existsSync(join(folder, 'out'))]).toEqual([2, '', false])
    expect(stderr).toContain(flag)
  })

  test('the manual names every option and property that --help lists', () => {
    const { status, stdout } = streaming('--help')
    const manual = readFileSync(new URL('../../../docs/streaming.md', import.meta.url), 'utf8')
    const names = stdout.match(/(?<=^ {2})-[\w-]+|(?<=^ {2}|\()\w+(\.\w+)+/gm) ?? []
    expect(status).toBe(0)
    expect(names).toEqual(expect.arrayContaining(['-numReduceTasks', '--open', 'mapred.reduce.tasks']))
    expect(names.filter((name) => !manual.includes(`\`${name}`))).toEqual([])
  })
})
