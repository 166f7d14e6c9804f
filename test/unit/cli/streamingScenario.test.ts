import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeEach, describe, expect, inject, test } from 'vitest'
import { encodeUtf8 } from '../../../src/engine/input/utf8.ts'
import { findStepNumbersOfKeySteps } from '../../../src/engine/record/keySteps.ts'
import { ScenarioRun } from '../../../src/engine/run/run.ts'
import { narratedMapReduceProtocol } from '../../../src/narration/mapreduce/protocol.ts'
import {
  blocksOfOutputFile,
  mapReduceClusterOf,
  readHdfsFileContent,
} from '../../../src/protocols/mapreduce/cluster.ts'
import { checkOutputMatchesPrerecordedJob } from '../../../src/protocols/mapreduce/recorded/recordedOutput.ts'
import {
  formatCommandForDisplay,
  toUniqueHdfsFileNames,
} from '../../../src/protocols/mapreduce/streaming/displayNames.ts'
import { requirePosix } from '../../support/platform.ts'
import { requirePython } from '../../support/python.ts'
import { read } from '../../support/scenarios.ts'
import { STREAMING_COURSE_JOBS } from '../../support/streamingCourseJobs.ts'
import { commandOf, createJobFolder, readJobOutput } from '../../support/streamingRunner.ts'
import { untrueKeySteps } from '../../support/untrueKeySteps.ts'
import { errorPaths, narrationOf, record, resultOf } from '../protocols/mapreduce/support.ts'

const SLOW = { tags: ['slow'] }
const WORDS = { 'in/text.txt': 'a rose is a rose\nis a rose\nto be or not to be\nlet it be\n' }
const MAPPER = ['-mapper', `awk '{ for (i = 1; i <= NF; i++) print $i "\\t1" }'`]
const SUM = `awk '{ sum[$1] += $2 } END { for (key in sum) print key "\\t" sum[key] }'`

const runCli = (folder: string, args: string[]) =>
  spawnSync(process.execPath, [inject('cli'), ...args], { cwd: folder, encoding: 'utf8' })

function runJob(files: Record<string, string>, args: string[], path = 'job.json') {
  const folder = createJobFolder(files)
  const run = runCli(folder, ['streaming', '-input', 'in', '-output', 'out', ...args, '--scenario', path])
  return { ...run, folder, readScenario: () => JSON.parse(readFileSync(join(folder, path), 'utf8')) }
}

function clusterAtEnd(document) {
  const run = new ScenarioRun(narratedMapReduceProtocol, read(document))
  run.toEnd()
  return mapReduceClusterOf(run.kernel)
}

function replayedFiles(document): string[] {
  const { client, namenode, workers } = clusterAtEnd(document)
  return client.recordedOutput.map((_, i) => readHdfsFileContent(blocksOfOutputFile(namenode, i), workers))
}

const partFilesOf = (folder: string) =>
  Object.entries(readJobOutput(folder)).flatMap(([name, content]) => (name.startsWith('part-') ? [content] : []))

const CASES: [string, Record<string, string>, string[]][] = [
  ['a combiner', WORDS, [...MAPPER, '-combiner', SUM, '-reducer', SUM, '-numReduceTasks', '3']],
  ['a combiner that changes keys', WORDS, [...MAPPER, '-combiner', 'tr a-z z-za-y', '-numReduceTasks', '3']],
  ['duplicate keys and a reducer that reverses its lines', WORDS, [...MAPPER, '-reducer', 'sort -r']],
  ['no reducers', WORDS, [...MAPPER, '-numReduceTasks', '0']],
  ['no reducers and an empty file', { ...WORDS, 'in/empty': '' }, ['-mapper', 'cat', '-numReduceTasks', '0']],
  ['only an empty file', { 'in/empty': '' }, ['-mapper', 'cat', '-reducer', 'wc -l', '-numReduceTasks', '2']],
  [
    'empty keys and values, tabs in values, and lines without a tab',
    { 'in/odd': '\tno key\nno value\t\n\nplain\nk\t\tv\tw\nk\t007\nk\t0.123456\nr\xc3\xa9\t1\r\n["a"]\t[1]\nlast' },
    ['-mapper', 'cat', '-reducer', 'cat', '-numReduceTasks', '2'],
  ],
  [
    'custom separators, key fields and a comparator',
    { 'in/t': 'b,9,x\na,10,y\nb,10,z\na,9,w\na,9,v\n' },
    [
      '-D',
      'stream.map.output.field.separator=,',
      '-D',
      'stream.num.map.output.key.fields=2',
      '-D',
      'map.output.key.field.separator=,',
      '-D',
      'mapred.textoutputformat.separator=;',
      '-D',
      'mapred.output.key.comparator.class=KeyFieldBasedComparator',
      '-D',
      'mapred.text.key.comparator.options=-k2,2nr',
      '-D',
      'num.key.fields.for.partition=1',
      '-partitioner',
      'KeyFieldBasedPartitioner',
      '-mapper',
      'cat',
      '-reducer',
      'cat',
      '-numReduceTasks',
      '2',
    ],
  ],
  [
    'file names that a scenario does not allow',
    { 'in/2024 sales.csv': 'a\n', 'in/part-r-00000': 'b\n', 'in/constructor': '\xef\xbb\xbfc\n' },
    ['-mapper', 'cat'],
  ],
]

describe('a recorded job', () => {
  beforeEach(requirePosix)

  test.for(CASES)('with %s replays the real part files, also after faults', SLOW, ([, files, args]) => {
    const { folder, stdout, readScenario } = runJob(files, args)
    const document = readScenario()
    const scenario = read(document)
    expect(replayedFiles(document)).toEqual(partFilesOf(folder))
    expect(untrueKeySteps(narratedMapReduceProtocol, scenario)).toEqual([])
    expect(record(scenario).steps.map(narrationOf).join('\n')).not.toMatch(/undefined|NaN|\[object/)
    const result = resultOf(scenario)
    const { counters } = JSON.parse(stdout)
    for (const name of ['MAP_INPUT_RECORDS', 'MAP_OUTPUT_RECORDS', 'REDUCE_INPUT_RECORDS', 'REDUCE_OUTPUT_RECORDS'])
      expect([name, result.counters[name]]).toEqual([name, counters[name] ?? 0])
    expect(result.properties).toMatchObject({ OutputIsRecordedOutput: 'holds' })
    expect(result.properties).not.toHaveProperty('OutputIsDirectCount')

    const [{ node, started_us }] = result.attempts
    const at_ms = Math.ceil(started_us / 1000) + 500
    const crashed = { ...document, actions: [...document.actions, { do: 'crash', node, at_ms }] }
    expect(resultOf(read(crashed)).counters.NUM_KILLED_MAPS).toBeGreaterThan(0)
    expect(replayedFiles(crashed)).toEqual(partFilesOf(folder))
  })

  test.for(['0', '2'])('with %s reducers gets a backup task for a straggler', SLOW, (reducers) => {
    const { folder, readScenario } = runJob(WORDS, [...MAPPER, '-numReduceTasks', reducers])
    const document = readScenario()
    const [{ node }] = resultOf(read(document)).attempts
    document.config.speculative = true
    document.actions.unshift({ do: 'slow', node, factor: 20 })
    expect(resultOf(read(document)).attempts).toContainEqual(expect.objectContaining({ backup: true, state: 'done' }))
    expect(replayedFiles(document)).toEqual(partFilesOf(folder))
  })

  test('fails its invariant if an output file differs from the recording', SLOW, () => {
    const cluster = clusterAtEnd(runJob(WORDS, MAPPER).readScenario())
    const client = { ...cluster.client, recordedOutput: ['other\t1\n'] }
    expect(
      checkOutputMatchesPrerecordedJob({ ...cluster, client, namenode: structuredClone(cluster.namenode) }).holds,
    ).toBe(false)
  })

  test('never runs the commands in its file', SLOW, () => {
    const { folder, readScenario } = runJob(WORDS, [...MAPPER, '-combiner', SUM, '-reducer', SUM])
    const document = readScenario()
    const command = `touch ${join(folder, 'marker')}`
    Object.assign(document.config.job.recorded, { mapper: command, combiner: command, reducer: command })
    writeFileSync(join(folder, 'edited.json'), JSON.stringify(document))
    expect(JSON.parse(runCli(folder, ['run', 'edited.json']).stdout).status).toBe('done')
    expect(runCli(folder, ['trace', 'edited.json']).status).toBe(0)
    expect(runCli(folder, ['streaming', '--scenario', 'edited.json']).status).toBe(2)
    expect(existsSync(join(folder, 'marker'))).toBe(false)
  })

  test('is rejected after an edit that the commands would have noticed', SLOW, () => {
    const original = runJob(WORDS, [...MAPPER, '-reducer', SUM, '-numReduceTasks', '2']).readScenario()
    const pathsAfter = (edit) => {
      const document = structuredClone(original)
      edit(document.config, document.config.job.recorded, document)
      return errorPaths(document)
    }
    const set = (fields) => pathsAfter((config) => Object.assign(config, fields))
    const RECORDED = 'config.job.recorded'
    expect(set({ workers: 3, slowstart: 0, replication: 1 })).toEqual([])
    expect(set({ reducers: 3 })).toEqual(['config.reducers'])
    expect(set({ combiner: true })).toEqual(['config.combiner'])
    expect(set({ split_bytes: 5 })).toEqual(['config.input'])
    expect(set({ input: { text: 'a' } })).toEqual(['config.input'])
    expect(set({ input: { files: [{ name: 'a', text: WORDS['in/text.txt'].replace('let', 'get') }] } })).toEqual([
      'config.input.files[0].text',
    ])
    expect(pathsAfter((_, job) => job.maps[1].output.pop())).toEqual([`${RECORDED}.maps[1]`])
    expect(pathsAfter((_, job) => job.reduces[0].output.push('x\t1'))).toEqual([`${RECORDED}.reduces[0]`])
    expect(pathsAfter((_, job) => job.reduces.reverse())).toContain(`${RECORDED}.reduces[0].input`)
    expect(pathsAfter((_, job) => Object.assign(job, { comparator: { options: '-r', separator: '\t' } }))).toContain(
      `${RECORDED}.reduces[0].input`,
    )
    expect(pathsAfter((_c, _j, file) => Object.assign(file, { without: ['reduce.sort'] }))).toEqual(['without[0]'])
    expect(pathsAfter((_c, _j, file) => Object.assign(file, { without: ['tick.rerun'] }))).toEqual([])
  })
})

describe('--scenario', () => {
  beforeEach(requirePosix)

  test('stores no variables and no absolute paths', SLOW, () => {
    const folder = createJobFolder({ ...WORDS, 'map.awk': '{ print $1 }' })
    const paths = ['-input', join(folder, 'in'), '-output', join(folder, 'out')]
    const commands = ['-mapper', `awk -f ${join(folder, 'map.awk')}`, '-cmdenv', 'SETTING=private-value']
    runCli(folder, ['streaming', ...paths, ...commands, '--scenario', 'job.json'])
    const text = readFileSync(join(folder, 'job.json'), 'utf8')
    expect(text).toContain('"mapper": "awk -f map.awk"')
    expect(text).toContain('["a", ""]')
    expect(text).not.toMatch(/streaming-test-|private-value/)
  })

  test.for([
    ['input that is too large', { 'in/big': 'some words\n'.repeat(400_000) }, 'cat'],
    ['too many pairs', { 'in/many': 'a\n'.repeat(100_000) }, 'cat'],
    ['input that is not UTF-8', { 'in/latin': 'caf\xe9\n' }, 'cat'],
    ['output that is not UTF-8', { 'in/text': '\xc3\xa9\n' }, 'head -c 1'],
  ] as const)('processes %s, and says why there is no scenario', SLOW, ([, files, mapper]) => {
    const { folder, status, stdout, stderr } = runJob(files, ['-mapper', mapper])
    expect([status, JSON.parse(stdout).scenario, existsSync(join(folder, 'job.json'))]).toEqual([0, null, false])
    expect(partFilesOf(folder)[0]).not.toBe('')
    expect(stderr.trim().split('\n').at(-1)).toMatchSnapshot()
  })

  test.for(['missing/job.json', 'in', 'in/text.txt', 'out'])(
    'refuses the path %s before the job runs',
    SLOW,
    (path) => {
      const { folder, status } = runJob(WORDS, MAPPER, path)
      expect([status, existsSync(join(folder, 'out'))]).toEqual([2, false])
      expect(readFileSync(join(folder, 'in/text.txt'), 'utf8')).toBe(WORDS['in/text.txt'])
    },
  )

  test('replaces an earlier recording', SLOW, () => {
    const { folder, readScenario } = runJob(WORDS, MAPPER)
    runCli(folder, ['streaming', '-input', 'in', '-output', 'out2', '-mapper', 'cat', '--scenario', 'job.json'])
    expect(readScenario().config.job.recorded.mapper).toBe('cat')
  })
})

test('commands lose their folders, but awk patterns stay', () => {
  const shown = (...argv: [string, ...string[]]) => formatCommandForDisplay(commandOf(...argv))
  expect(shown('/usr/bin/python3', '/home/ada/my jobs/map.py', '--table=/data/t.csv')).toBe(
    'python3 map.py --table=t.csv',
  )
  expect(shown('sh', '-c', 'cat /home/ada/stop.txt | sort')).toBe("sh -c 'cat stop.txt | sort'")
  expect(shown('awk', '/rose/ { print $1 / 2 }')).toBe("awk '/rose/ { print $1 / 2 }'")
  expect(shown('awk', '/rose/')).toBe('awk /rose/')
  expect(shown('sed', 's/a/b/')).toBe('sed s/a/b/')
})

test('input files get distinct names that a scenario allows', () => {
  const long = 'x'.repeat(30)
  expect(toUniqueHdfsFileNames(['a/data.txt', 'b/data.txt', '1 é.txt', 'part-00000', long, long])).toEqual([
    'data.txt',
    'data.txt-2',
    'in-1_.txt',
    'in-part-00000',
    'x'.repeat(24),
    `${'x'.repeat(22)}-2`,
  ])
})

test('the saved key steps name no worker, and all occur as milestones of the run', SLOW, (context) => {
  requirePosix(context)
  const document = runJob(WORDS, [...MAPPER, '-reducer', SUM, '-numReduceTasks', '2']).readScenario()
  expect(document.beats.filter(({ at }) => /w\d/.test(at))).toEqual([])
  expect(findStepNumbersOfKeySteps(record(read(document)), document.beats.slice(1), false)).not.toContain(undefined)
})

describe('course jobs', SLOW, () => {
  for (const { name, language, input, scripts, args, expected, mapperCommand } of STREAMING_COURSE_JOBS)
    test(`${name} equals a direct computation, and its scenario replays the part files`, (context) => {
      requirePosix(context)
      if (language === 'python') requirePython(context)
      const inputFiles = Object.entries(input).map(([file, text]) => [`in/${file}`, encodeUtf8(text)])
      const folder = createJobFolder({ ...Object.fromEntries(inputFiles), ...scripts })
      const { status, stderr } = runCli(folder, ['streaming', ...args, '--scenario', 'job.json'])
      expect(status, stderr).toBe(0)
      const files = partFilesOf(folder)
      expect(files.flatMap((file) => file.split('\n').slice(0, -1)).sort()).toEqual(expected.map(encodeUtf8).sort())
      const scenarioText = readFileSync(join(folder, 'job.json'), 'utf8')
      expect(scenarioText).toContain(mapperCommand)
      expect(replayedFiles(JSON.parse(scenarioText))).toEqual(files)
    })
})
