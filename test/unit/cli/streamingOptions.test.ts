import { execFileSync } from 'node:child_process'
import { describe, expect, test } from 'vitest'
import { formatHadoopCommandParts } from '../../../src/cli/streaming/hadoopCommand.ts'
import { parseStreamingJob } from '../../../src/cli/streaming/parseStreamingJob.ts'
import { InputError } from '../../../src/library/inputError.ts'
import { parseStreamingFlags } from '../../../src/protocols/mapreduce/streaming/streamingFlags.ts'

/** Splits a command line at spaces. Double quotes keep words together. */
const words = (line: string) => (line.match(/(?:"[^"]*"|\S)+/g) ?? []).map((word) => word.replaceAll('"', ''))

function parseArguments(args: readonly string[]) {
  const { flags, errors } = parseStreamingFlags(args)
  if (errors.length > 0) throw new InputError(errors)
  return parseStreamingJob(flags)
}

const parse = (line: string) => parseArguments(words(`-input in -output out ${line}`))

function errorPaths(line: string): string[] {
  try {
    parse(line)
    return []
  } catch (error) {
    if (error instanceof InputError) return error.faults.map(({ path }) => path)
    throw error
  }
}

describe('the options of streaming', () => {
  test('a job without further options has Hadoop’s defaults', () => {
    expect(parse('')).toEqual({
      warnings: [],
      job: {
        inputs: ['in'],
        output: 'out',
        reducers: 1,
        files: [],
        environment: {},
        properties: {},
        mapOutput: { separator: '\t', keyFields: 1 },
        reduceInputSeparator: '\t',
        reduceOutput: { separator: '\t', keyFields: 1 },
        outputSeparator: '\t',
        splits: { maps: 2, minBytes: 1, blockBytes: 134_217_728 },
        taskTimeout_ms: 600_000,
      },
    })
  })

  test('a pasted command may start with the jar', () => {
    const parsed = parseStreamingFlags(words('hadoop jar /opt/hadoop-streaming.jar --input a --scenario=s.json --open'))
    expect(parsed).toMatchObject({ jar: '/opt/hadoop-streaming.jar', errors: [] })
    expect(Object.fromEntries(parsed.flags)).toEqual({ '-input': ['a'], '--scenario': ['s.json'], '--open': [] })
  })

  test.each([
    ['-input a b -input c,{d,e}.txt file:///f', { inputs: ['in', 'a', 'b', 'c', '{d,e}.txt', '/f'] }],
    [
      '-files file:///x/a.py,b.txt#stop -file y/c.py',
      {
        files: [
          { path: '/x/a.py', name: 'a.py' },
          { path: 'b.txt', name: 'stop' },
          { path: 'y/c.py', name: 'c.py' },
        ],
      },
    ],
    [`-mapper "awk -F, '{ print $1 }'"`, { mapper: { argv: ['awk', '-F,', '{ print $1 }'] } }],
    ['-reducer org.apache.hadoop.mapred.lib.IdentityReducer', { reducer: undefined, reducers: 1 }],
    ['-numReduceTasks 3 -reducer NONE', { reducer: undefined, reducers: 0 }],
    ['-numReduceTasks 3 -D mapreduce.job.reduces=5', { reducers: 3 }],
    ['-Dmapreduce.job.reduces=5 -jobconf mapred.reduce.tasks=0', { reducers: 0 }],
    ['-combiner cat -D stream.map.output.field.separator=. -D stream.num.map.output.key.fields=2', { reducers: 1 }],
    ['-cmdenv A=b=c -cmdenv B=', { environment: { A: 'b=c', B: '' } }],
    ['-D mapred.task.timeout=0', { taskTimeout_ms: 0 }],
    ['-D stream.map.output.field.separator=§', { mapOutput: { separator: '\xc2\xa7' } }],
    [
      '-partitioner KeyFieldBasedPartitioner -D num.key.fields.for.partition=2 -D map.output.key.field.separator=.',
      { partitioner: { options: '-k1,2', separator: '.' } },
    ],
  ])('%s', (line, expected) => {
    expect(parse(line)).toMatchObject({ job: expected, warnings: [] })
  })

  test('the block size applies, with a warning that a cluster differs', () => {
    expect(parse('-D dfs.blocksize=2k')).toMatchObject({
      job: { splits: { blockBytes: 2048 } },
      warnings: [{ path: '-D dfs.blocksize' }],
    })
  })

  test('old and new names give the same job', () => {
    const older = parse(`-partitioner org.apache.hadoop.mapred.lib.KeyFieldBasedPartitioner
      -D mapred.output.key.comparator.class=org.apache.hadoop.mapred.lib.KeyFieldBasedComparator
      -D mapred.text.key.comparator.options="-k1,1 -k2nr" -D mapred.text.key.partitioner.options=-k1,1`)
    const newer = parse(`-partitioner org.apache.hadoop.mapreduce.lib.partition.KeyFieldBasedPartitioner
      -D mapreduce.job.output.key.comparator.class=org.apache.hadoop.mapreduce.lib.partition.KeyFieldBasedComparator
      -D mapreduce.partition.keycomparator.options="-k1,1 -k2nr" -D mapreduce.partition.keypartitioner.options=-k1,1`)
    for (const { job } of [older, newer])
      expect(job).toMatchObject({ partitioner: { options: '-k1,1' }, comparator: { options: '-k1,1 -k2nr' } })
  })

  test.each([
    ['-archives a.zip -maper cat –reducer cat', ['-archives', '-maper', '–reducer']],
    ['-mapper python3 mapper.py', ['-mapper']],
    ['-mapper -reducer cat -output again', ['-mapper', '-output']],
    [
      '-numReduceTasks -1 -D stream.num.map.output.key.fields=two',
      ['-numReduceTasks', '-D stream.num.map.output.key.fields'],
    ],
    [
      '-D mapreduce.job.reduce=2 -D mapred.output.compress=true',
      ['-D mapreduce.job.reduce', '-D mapred.output.compress'],
    ],
    [
      '-D textinputformat.record.delimiter=, -D stream.map.input.ignoreKey=false -D mapred.mapper.class=M',
      ['-D textinputformat.record.delimiter', '-D stream.map.input.ignoreKey', '-D mapred.mapper.class'],
    ],
    ['-D novalue -D stream.map.output.field.separator=', ['-D novalue', '-D stream.map.output.field.separator']],
    [
      '-inputformat NLineInputFormat -partitioner Mine -reducer aggregate',
      ['-inputformat', '-partitioner', '-reducer'],
    ],
    [
      '-partitioner KeyFieldBasedPartitioner -D mapred.text.key.partitioner.options=k1',
      ['-D mapred.text.key.partitioner.options'],
    ],
    ['-input hdfs:///data -files a#../b,x/c,y/c', ['hdfs:///data', 'a#../b', 'y/c']],
  ])('%s is refused, and each mistake is named', (line, paths) => {
    expect(errorPaths(line)).toEqual(paths)
  })

  test.each([
    ['-D mapreduce.map.memory.mb=2048', '-D mapreduce.map.memory.mb'],
    ['-D mapreduce.framework.name=local', '-D mapreduce.framework.name'],
    ['-mapdebug debug.sh', '-mapdebug'],
    ['-combiner cat -D stream.num.reduce.output.key.fields=2', '-combiner'],
    ['-combiner cat -D stream.reduce.output.field.separator=,', '-combiner'],
    ['-D my.threshold=5', '-D my.threshold'],
    ['-D mapred.text.key.comparator.options=-n', '-D mapred.text.key.comparator.options'],
    ['-D mapred.text.key.partitioner.options=-k1,1', '-D mapred.text.key.partitioner.options'],
    ['-D stream.map.output.field.separator=\\t', '-D stream.map.output.field.separator'],
    ['-mapper "cat | sort"', '-mapper'],
    ['-reducer cat -numReduceTasks 0', '-reducer'],
  ])('%s gets a warning', (line, path) => {
    const { job, warnings } = parse(line)
    expect(warnings.map((warning) => warning.path)).toEqual([path])
    expect([job.comparator, job.partitioner]).toEqual([undefined, undefined])
  })
})

describe('the printed hadoop command', () => {
  const { job } = parse(`-mapper "awk '{ print $1 }'" -reducer "sh -c 'uniq -c'" -input "logs/*" -file a.py -files b#c
    -cmdenv N=1 -partitioner KeyFieldBasedPartitioner -D mapred.reduce.tasks=2 -D mapreduce.map.memory.mb=2048
    -D mapred.output.key.comparator.class=KeyFieldBasedComparator -D mapred.text.key.comparator.options="-k1,1 -k2n"`)
  const parts = formatHadoopCommandParts(job, 'streaming.jar', [])

  test('has the generic options first, current property names and full class names', () => {
    expect(parts).toEqual([
      'hadoop jar streaming.jar',
      '-D mapreduce.map.memory.mb=2048',
      '-D mapreduce.job.output.key.comparator.class=org.apache.hadoop.mapreduce.lib.partition.KeyFieldBasedComparator',
      "-D 'mapreduce.partition.keycomparator.options=-k1,1 -k2n'",
      "-files 'b#c,a.py'",
      '-input in',
      "-input 'logs/*'",
      '-output out',
      "-mapper 'awk '\\''{ print $1 }'\\'''",
      `-reducer "sh -c 'uniq -c'"`,
      '-partitioner org.apache.hadoop.mapred.lib.KeyFieldBasedPartitioner',
      '-numReduceTasks 2',
      '-cmdenv N=1',
    ])
  })

  test('ships the files that the job used, and refers to them by their names in the working directory', () => {
    const { job } = parse('-file /home/a/job.py -mapper /home/a/job.py -reducer "python3 src/job.py ../stop.txt"')
    expect(formatHadoopCommandParts(job, undefined, ['src/job.py', '../stop.txt'])).toEqual(
      expect.arrayContaining([
        "-files '/home/a/job.py,src/job.py#src_job.py,../stop.txt'",
        '-mapper ./job.py',
        "-reducer 'python3 ./src_job.py ./stop.txt'",
      ]),
    )
  })

  test.skipIf(process.platform === 'win32')('gives the same job after a shell has read it', () => {
    const printed = execFileSync('sh', ['-c', `printf '%s\\n' ${parts.join(' \\\n')}`], { encoding: 'utf8' })
    expect({ ...parseArguments(printed.trimEnd().split('\n')).job, properties: {} }).toEqual({ ...job, properties: {} })
  })
})
