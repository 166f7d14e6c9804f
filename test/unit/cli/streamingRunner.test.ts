import { existsSync, readdirSync, statSync } from 'node:fs'
import { join, relative } from 'node:path'
import { gzipSync } from 'node:zlib'
import { beforeEach, describe, expect, test } from 'vitest'
import { withForwardSlashes } from '../../../src/cli/platform.ts'
import { listStreamingInputFiles } from '../../../src/cli/streaming/run/inputPaths.ts'
import { LineSplitter } from '../../../src/cli/streaming/run/lineSplitter.ts'
import { runStreamingJob } from '../../../src/cli/streaming/runStreamingJob.ts'
import { InputError } from '../../../src/library/inputError.ts'
import type { StreamingJob } from '../../../src/protocols/mapreduce/streaming/streamingJob.ts'
import type { StreamingRunOptions } from '../../../src/protocols/mapreduce/streaming/streamingResult.ts'
import { requirePosix } from '../../support/platform.ts'
import {
  commandOf,
  createJobFolder,
  readJobOutput,
  shellCommand,
  streamingJobWith,
} from '../../support/streamingRunner.ts'

const WORD_MAPPER = commandOf('awk', '{ for (i = 1; i <= NF; i++) print $i "\t1" }')
const SUM_REDUCER = commandOf(
  'awk',
  'NR > 1 && $1 != k { print k "\t" n; n = 0 } { k = $1; n += $2 } END { if (NR) print k "\t" n }',
)

async function run(files: Record<string, string>, changes: Partial<StreamingJob>, options: StreamingRunOptions = {}) {
  const folder = createJobFolder(files)
  const result = await runStreamingJob(streamingJobWith(changes), { folder, ...options })
  return { ...result, folder, output: readJobOutput(folder) }
}

test('lines are the same wherever a chunk ends', () => {
  const text = Buffer.from('a\r\nb\r\rc\n\r\nd')
  for (let end = 0; end <= text.length; end++) {
    const lines: string[] = []
    const splitter = new LineSplitter((bytes, from, to) => lines.push(bytes.toString('latin1', from, to)))
    splitter.push(text.subarray(0, end))
    splitter.push(text.subarray(end))
    splitter.end()
    expect(lines).toEqual(['a', 'b', '', 'c', '', 'd'])
  }
})

describe('input paths', () => {
  const list = (patterns: string[], isRecursive = false) => {
    const names = [
      'in/b.txt',
      'in/a.txt',
      'in/c.csv',
      'in/_SUCCESS',
      'in/.crc',
      'in/_logs/x',
      'deep/x/1',
      'a[1]',
      'z.bz2',
    ]
    const folder = createJobFolder(Object.fromEntries(names.map((name) => [name, ''])))
    return listStreamingInputFiles(patterns, folder, isRecursive).map(({ path }) =>
      withForwardSlashes(relative(folder, path)),
    )
  }

  test.each([
    [['in'], ['in/a.txt', 'in/b.txt', 'in/c.csv']],
    [['in/*'], ['in/a.txt', 'in/b.txt', 'in/c.csv']],
    [['*/?.txt'], ['in/a.txt', 'in/b.txt']],
    [['in/[^a].{txt,csv}'], ['in/b.txt', 'in/c.csv']],
    [['deep/*'], ['deep/x/1']],
    [
      ['in/b.txt', 'a[1]', 'in/b.txt'],
      ['in/b.txt', 'a[1]', 'in/b.txt'],
    ],
  ])('%j names %j', (patterns, files) => expect(list(patterns)).toEqual(files))

  test.each(['missing', 'in/*.json', 'in/[z-a]', 'in/_SUCCESS', 'in/a.txt/x', 'deep', 'z.bz2'])(
    '%s is refused',
    (pattern) => expect(() => list([pattern])).toThrow(InputError),
  )

  test('subfolders are read on request', () => expect(list(['deep'], true)).toEqual(['deep/x/1']))
})

describe('a streaming job', { tags: ['slow'] }, () => {
  beforeEach(requirePosix)

  test('counts words with a combiner, and reports Hadoop’s counters', async () => {
    const { output, counters, warnings } = await run(
      { 'in/1': 'to be or not to be\n', 'in/2': 'to do' },
      { mapper: WORD_MAPPER, combiner: SUM_REDUCER, reducer: SUM_REDUCER },
    )
    expect(output).toEqual({ _SUCCESS: '', 'part-00000': 'be\t2\ndo\t1\nnot\t1\nor\t1\nto\t3\n' })
    expect(warnings).toEqual([])
    expect(counters).toEqual({
      MAP_INPUT_RECORDS: 2,
      MAP_OUTPUT_RECORDS: 8,
      MAP_OUTPUT_BYTES: 17 + 8 * 3,
      COMBINE_INPUT_RECORDS: 8,
      COMBINE_OUTPUT_RECORDS: 6,
      REDUCE_INPUT_GROUPS: 5,
      REDUCE_INPUT_RECORDS: 6,
      REDUCE_OUTPUT_RECORDS: 5,
      REDUCE_SHUFFLE_BYTES: 13 + 6 * 5 + 2 * 6,
    })
  })

  test('with 0 reducers, writes each mapper’s lines unsorted, with a tab after a key without a value', async () => {
    const { output } = await run({ 'in/1': 'b\na\tx\n', 'in/2': '' }, { mapper: commandOf('cat'), reducers: 0 })
    expect(output).toEqual({ _SUCCESS: '', 'part-00000': 'b\t\na\tx\n', 'part-00001': '' })
  })

  test('reads a gzip file as one split', async () => {
    const files = { 'in/1.gz': gzipSync('b\r\na').toString('latin1') }
    const { output, mapTasks } = await run(files, { splits: { maps: 4, minBytes: 1, blockBytes: 8 } })
    expect([mapTasks, output['part-00000']]).toEqual([1, 'a\t\nb\t\n'])
  })

  test('passes the input file, the properties and -cmdenv as variables', async () => {
    const mapper = shellCommand('echo $mapreduce_map_input_file $map_input_file $mapreduce_task_partition $my_limit $A')
    const changes = { mapper, reducers: 0, properties: { 'my.limit': '7' }, environment: { A: 'b' } }
    const { output, folder } = await run({ 'in/1': 'x', 'in/2': 'y' }, changes)
    expect(output['part-00001']).toBe(`file:${folder}/in/2 file:${folder}/in/2 1 7 b\t\n`)
  })

  test('adds up counter lines, and shows other lines of standard error', async () => {
    const lines = ['reporter:counter:G,n,2', 'reporter:status:busy', 'reporter:counter:G,n,1.5', 'debugging']
    const mapper = shellCommand(`cat /dev/stdin; printf '%s\\n' ${lines.join(' ')} > /dev/stderr`)
    const { output, userCounters, warnings } = await run({ 'in/1': 'x', 'in/2': 'y' }, { mapper })
    expect(output['part-00000']).toBe('x\t\ny\t\n')
    expect(userCounters).toEqual({ G: { n: 4 } })
    expect(warnings).toEqual([expect.stringContaining('G,n,1.5'), expect.stringMatching(/:\n {2}debugging$/)])
  })

  test('runs a shipped script that is not executable, without changing the original', async () => {
    const files = { in: 'a\nb\n', 'src/map.sh': '#!/bin/sh\ngrep -v -f lists/stop', 'data/stop': 'a\n' }
    const shipped = [
      { path: 'src/map.sh', name: 'map.sh' },
      { path: 'data', name: 'lists' },
    ]
    const { output, folder, unshippedFiles } = await run(files, { mapper: commandOf('map.sh'), files: shipped })
    expect([output['part-00000'], unshippedFiles]).toEqual(['b\t\n', []])
    expect(statSync(join(folder, 'src/map.sh')).mode & 0o111).toBe(0)
  })

  test.each([
    [['./m.sh'], 'm.sh'],
    [['m.sh'], 'm.sh'],
    [['sh', 'src/m.sh'], 'src/m.sh'],
    [['sh', '../up.sh'], '../up.sh'],
    [['sh', '-c', 'sh m.sh|cat'], 'm.sh'],
  ])('runs %j without -file, and names the file', async ([program, ...args], unshipped) => {
    const script = '#!/bin/sh\ntr a b'
    const files = { 'job/in': 'a', 'job/m.sh': script, 'job/src/m.sh': script, 'up.sh': script, 'job/cat': 'data' }
    const folder = join(createJobFolder(files), 'job')
    const { unshippedFiles } = await runStreamingJob(streamingJobWith({ mapper: commandOf(program, ...args) }), {
      folder,
    })
    expect([readJobOutput(folder)['part-00000'], unshippedFiles]).toEqual(['b\t\n', [unshipped]])
  })

  test('discards the output of a reducer without input, as Hadoop does', async () => {
    const { output, warnings } = await run({ in: '' }, { reducer: commandOf('wc', '-l') })
    expect([output['part-00000'], warnings.length]).toEqual(['', 1])
  })

  test('does not sort the combiner’s output again, and warns if it is out of order', async () => {
    const { output, warnings } = await run({ in: 'a\nb\n' }, { combiner: commandOf('sort', '-r') })
    expect([output['part-00000'], warnings.length]).toEqual(['b\t\na\t\n', 1])
  })

  test('runs tasks at the same time', async () => {
    // Each task waits until the other task has started.
    const mapper = shellCommand(
      'touch "$D/$mapreduce_task_partition"; until [ -e "$D/0" -a -e "$D/1" ]; do sleep 0.05; done',
    )
    const changes = { mapper, environment: { D: createJobFolder({}) }, taskTimeout_ms: 20_000 }
    const progress: unknown[] = []
    await run({ 'in/1': 'a', 'in/2': 'b' }, changes, {
      resources: { parallelTasks: 2 },
      onProgress: (now) => progress.push(now),
    })
    expect(progress.at(-1)).toEqual({ map: 1, reduce: 1 })
  })

  test('records the combined partitions, and still finishes if the recording is too large', async () => {
    const job = { mapper: WORD_MAPPER, combiner: SUM_REDUCER, reducer: SUM_REDUCER }
    const recorded = await run({ in: 'b a b\n' }, job, { record: { maxBytes: 1000 } })
    const combined = [
      ['a', '1'],
      ['b', '2'],
    ]
    expect(recorded.recording).toMatchObject({
      files: [{ name: 'in', content: 'b a b\n' }],
      maps: [{ input: ['b a b'], partitions: [combined] }],
      reduces: [{ input: combined, output: combined }],
    })
    const tooLarge = await run({ in: 'b a b\n' }, job, { record: { maxBytes: 20 } })
    expect([tooLarge.recording, tooLarge.output]).toEqual(['tooLarge', recorded.output])
  })
})

test('an existing output folder is refused and left as it is', async () => {
  const folder = createJobFolder({ in: 'a', 'out/mine': 'keep' })
  await expect(runStreamingJob(streamingJobWith({}), { folder })).rejects.toThrow(InputError)
  expect(readJobOutput(folder)).toEqual({ mine: 'keep' })
})

test('a missing -file is refused, and only the folders that the job created are removed', async () => {
  const folder = createJobFolder({ in: 'a', 'results/mine': 'keep' })
  const job = streamingJobWith({ output: 'results/new/out', files: [{ path: 'missing.py', name: 'missing.py' }] })
  await expect(runStreamingJob(job, { folder })).rejects.toThrow(InputError)
  expect([existsSync(join(folder, 'in')), readdirSync(join(folder, 'results'))]).toEqual([true, ['mine']])
})
