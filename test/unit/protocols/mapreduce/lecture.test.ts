import { describe, expect, test } from 'vitest'
import { parseKeysWithValues, parsePairs } from '../../../../src/protocols/mapreduce/data/pairs.ts'
import type { MapReduceMessage } from '../../../../src/protocols/mapreduce/messages.ts'
import { fileDataBytesInMessage } from '../../../../src/protocols/mapreduce/settings.ts'
import type { MapAttempt } from '../../../../src/protocols/mapreduce/state.ts'
import { numbersIn } from '../../../support/numbersIn.ts'
import {
  masterAt,
  messagesOf,
  narrationOf,
  outputPairs,
  publicJob,
  record,
  resultOf,
  stepHandling,
  stepOnLine,
  workerAt,
} from './support.ts'

describe('MapReduce as taught in the lecture', () => {
  test('R1: map emits pairs, shuffle and sort bring the values of a key together', () => {
    const { grouped, counters } = resultOf(publicJob('pairs'))
    expect(grouped).toEqual({ a: [1, 5], b: [2, 7], c: [2, 3, 6, 8] })
    expect(outputPairs(resultOf(publicJob('pairs')))).toContainEqual(['c', 19])
    expect(counters.COMBINE_INPUT_RECORDS).toBe(0)
  })

  test('R2: with a combiner after each mapper, (c, 3) and (c, 6) become (c, 9)', () => {
    const scenario = publicJob('pairs-combined')
    expect(resultOf(scenario).grouped).toEqual({ a: [1, 5], b: [2, 7], c: [2, 8, 9] })
    const recording = record(scenario)
    const w2 = workerAt(recording, recording.length, 'w2')
    const emitted = w2.maps['m1.0']?.output.flatMap(({ data }) => parsePairs(data))
    expect(emitted).toEqual([['c', 9]])
  })

  test('R2 and R3: one step emits (w, 1) for each word, and the next step combines, partitions and writes', () => {
    const recording = record(publicJob('word-count'))
    const emits = stepHandling(recording, 'mapped', 'w1')
    expect(narrationOf(emits)).toContain('("a", 1), ("rose", 1), ("is", 1)')
    expect(numbersIn(narrationOf(emits))).toEqual(expect.arrayContaining([8, 5]))
    expect(narrationOf(emits)).toMatchInlineSnapshot(
      `"Map task 0 on worker w1 emits 8 pairs: ("a", 1), ("rose", 1), ("is", 1) and 5 more."`,
    )
    expect(workerAt(recording, emits.index, 'w1').maps['m0.0']).toMatchObject({
      phase: 'writing',
      output: [],
    })
    const writes = recording.step(emits.index + 1)
    expect([writes?.node, writes?.time_us]).toEqual(['w1', emits.time_us])
    const { phase, output } = workerAt(recording, emits.index + 1, 'w1').maps['m0.0'] as MapAttempt
    expect([phase, ...output.map(({ data }) => parsePairs(data))]).toEqual([
      'done',
      [
        ['a', 3],
        ['is', 2],
      ],
      [],
      [['rose', 3]],
    ])
  })

  test('R2 without a combiner: the second step partitions and writes every pair', () => {
    const recording = record(publicJob('pairs'))
    const emits = stepHandling(recording, 'mapped', 'w2')
    const writes = stepOnLine(recording, 'map.write', ({ node }) => node === 'w2')
    expect(writes.index).toBe(emits.index + 1)
    const { output } = workerAt(recording, writes.index, 'w2').maps['m1.0']
    expect(output.flatMap(({ data }) => parsePairs(data))).toEqual([
      ['c', 3],
      ['c', 6],
    ])
    expect([emits, writes].map(narrationOf)).toMatchInlineSnapshot(`
      [
        "Map task 1 on worker w2 emits 2 pairs: ("c", 3), ("c", 6).",
        "Worker w2 partitions 2 pairs by key and writes the partitions to its local disk. It tells the master that map task 1 is done.",
      ]
    `)
  })

  test('R3: the word count of the Hadoop tutorial emits 8 pairs, combines them into 6, and reduces 5 groups', () => {
    const scenario = publicJob('hello-world')
    const result = resultOf(scenario)
    expect(result.output).toEqual([
      {
        reducer: 0,
        pairs: [
          ['Bye', 1],
          ['Goodbye', 1],
          ['Hadoop', 2],
          ['Hello', 2],
          ['World', 2],
        ],
      },
    ])
    expect(result.counters).toMatchObject({
      MAP_INPUT_RECORDS: 2,
      MAP_OUTPUT_RECORDS: 8,
      COMBINE_INPUT_RECORDS: 8,
      COMBINE_OUTPUT_RECORDS: 6,
      REDUCE_INPUT_GROUPS: 5,
      REDUCE_INPUT_RECORDS: 6,
      REDUCE_OUTPUT_RECORDS: 5,
    })
    const recording = record(scenario)
    const combined = ['w1', 'w2'].map((name, task) =>
      workerAt(recording, recording.length, name).maps[`m${task}.0`]?.output.flatMap(({ data }) => parsePairs(data)),
    )
    expect(combined).toEqual([
      [
        ['Bye', 1],
        ['Hello', 1],
        ['World', 2],
      ],
      [
        ['Goodbye', 1],
        ['Hadoop', 2],
        ['Hello', 1],
      ],
    ])
  })

  test.each(['word-count', 'block-boundary', 'text-file', 'worker-fails', 'slow-worker'])(
    'R3: the counts in %s match a direct count of the text',
    (name) => {
      const scenario = publicJob(name)
      const { input } = scenario.config as {
        input: { text?: string; file?: string; files?: { text: string }[] }
      }
      const text = input.text ?? input.files?.map((file) => file.text).join('\n') ?? scenario.files?.[input.file ?? '']
      const counts = new Map<string, number>()
      for (const word of (text ?? '').split(/[ \t\n\r\f]+/)) if (word) counts.set(word, (counts.get(word) ?? 0) + 1)
      expect(counts.size).toBeGreaterThan(5)
      expect(outputPairs(resultOf(scenario))).toEqual([...counts].sort((a, b) => (a[0] < b[0] ? -1 : 1)))
    },
  )

  test('R4: the runtime moves processes to data, so every map task runs where its split is stored', () => {
    const { attempts, blocks, counters } = resultOf(publicJob('word-count'))
    expect(counters.DATA_LOCAL_MAPS).toBe(4)
    for (const { task, node } of attempts.filter(({ locality }) => locality !== null)) {
      expect(blocks[Number(task.slice(1))]?.replicas).toContain(node)
    }
  })

  test('R4: the runtime detects a worker failure and re-executes m2, although it had finished', () => {
    const { attempts, status, counters } = resultOf(publicJob('worker-fails'))
    expect(status).toBe('done')
    const m2 = attempts.filter(({ task }) => task === 'm2')
    expect(m2.map(({ node, state }) => [node, state])).toEqual([
      ['w3', 'lost'],
      ['w4', 'done'],
    ])
    expect(counters).toMatchObject({ NUM_KILLED_MAPS: 1, MAP_OUTPUT_RECORDS: 25, REDUCE_OUTPUT_RECORDS: 10 })
    expect(attempts.filter(({ attempt }) => attempt > 0)).toHaveLength(1)
  })

  test('R5: the barrier keeps every reduce task from starting before the last map task is done', () => {
    const { attempts } = resultOf(publicJob('word-count'))
    const maps = attempts.filter(({ locality }) => locality !== null)
    const reduces = attempts.filter(({ locality }) => locality === null)
    const lastMap = Math.max(...maps.map(({ ended_us }) => ended_us as number))
    expect(Math.min(...reduces.map(({ started_us }) => started_us))).toBe(lastMap)
  })

  test('R5: reducers can copy intermediate data while map tasks run, but none sorts before all map tasks are done', () => {
    const recording = record(publicJob('text-file'))
    const messages = messagesOf(recording)
    const lastMap = Math.max(
      ...messages.flatMap(({ message, sentStep }) => (message.kind === 'mapDone' ? [sentStep] : [])),
    )
    const early = messages.filter(({ message, sentStep }) => message.kind === 'fetch' && sentStep < lastMap)
    const sorts = messages.filter(({ message }) => message.kind === 'copied')
    expect(early.length).toBeGreaterThan(0)
    expect(sorts.every(({ sentStep }) => sentStep > lastMap)).toBe(true)
  })

  test('R5: keys are sorted within a reducer, and there is no order across reducers', () => {
    const { output } = resultOf(publicJob('text-file'))
    const keys = output.map(({ pairs }) => pairs.map(([key]) => key))
    for (const list of keys) expect(list).toEqual([...list].sort((a, b) => (a < b ? -1 : 1)))
    expect(keys.flat()).not.toEqual(keys.flat().sort((a, b) => (a < b ? -1 : 1)))
    const recording = record(publicJob('word-count'))
    const grouped = workerAt(recording, recording.length, 'w1').reduces['r0.0']?.grouped ?? ''
    expect(parseKeysWithValues(grouped)).toEqual([
      ['a', [1, 3]],
      ['any', [1]],
      ['be', [2, 2]],
      ['by', [1]],
      ['is', [2]],
      ['it', [2]],
    ])
  })

  test('R6: the steps follow the execution overview: submit, schedule, read, local write, remote read, write', () => {
    const recording = record(publicJob('word-count'))
    const firstOf = (line: string) => recording.steps.findIndex(({ notes }) => notes.some((note) => note.line === line))
    const phases = [
      'submit.job',
      'schedule.map',
      'map.read',
      'map.write',
      'schedule.reduce',
      'reduce.fetch',
      'reduce.emit',
    ].map(firstOf)
    // Ignore the client, which wrote the input much earlier.
    const written = recording.steps.findIndex(
      ({ node, notes }) => node !== 'client' && notes.some(({ line }) => line === 'write.complete'),
    )
    expect([...phases, written]).toEqual([...phases, written].sort((a, b) => a - b))
    expect(phases.every((step) => step >= 0)).toBe(true)
    const marks = recording.steps.flatMap(({ milestone }) => milestone?.id ?? [])
    expect(marks).toEqual([
      'submit',
      'inputWritten()',
      'mapsDone()',
      'shuffleDone()',
      'reduceDone(2)',
      'reduceDone(1)',
      'jobDone()',
    ])
  })

  test('R6: each reducer writes one output file to HDFS, named part-r-00000 and so on', () => {
    const { blocks } = resultOf(publicJob('word-count'))
    const parts = blocks.filter(({ file }) => file.startsWith('part-'))
    expect(parts.map(({ file }) => file).sort()).toEqual(['part-r-00000', 'part-r-00001', 'part-r-00002'])
    expect(parts.every(({ replicas }) => replicas.length === 2)).toBe(true)
  })

  test('K7: divide and conquer splits the work, and the workers’ partial results are combined', () => {
    const recording = record(publicJob('word-count'))
    const { job } = masterAt(recording, recording.length)
    expect(job?.maps.map(({ report }) => report?.outputRecords)).toEqual([8, 6, 6, 6])
    expect(new Set(job?.maps.map(({ output }) => output?.worker)).size).toBe(4)
    const { counters } = resultOf(publicJob('word-count'))
    expect([counters.SHUFFLED_BYTES, counters.MAP_OUTPUT_BYTES, counters.REDUCE_INPUT_RECORDS]).toEqual([106, 195, 16])
    expect(counters).toMatchObject({
      REDUCE_SHUFFLE_BYTES: 226,
      COMBINE_OUTPUT_RECORDS: 16,
      REDUCE_OUTPUT_RECORDS: 13,
    })
  })
})

describe('HDFS under a MapReduce job', () => {
  const touchesNamenode = ({ from, to }: { from: unknown; to: unknown }) => from === 'namenode' || to === 'namenode'

  test('H2: a reader asks the namenode for a block’s location, then gets the data from a datanode', () => {
    const recording = record(publicJob('block-boundary'))
    const kinds = messagesOf(recording).filter(({ message }) =>
      ['locate', 'located', 'read', 'data'].includes(message.kind),
    )
    const ofMap = kinds.filter(({ message }) => (message as { reader: string }).reader === 'm0.0')
    expect(ofMap.map(({ message, from, to }) => [message.kind, from, to])).toEqual([
      ['locate', 'w1', 'namenode'],
      ['located', 'namenode', 'w1'],
      // The first block is on the worker's own disk, but the end of the split's last line is not.
      ['locate', 'w1', 'namenode'],
      ['located', 'namenode', 'w1'],
      ['read', 'w1', 'w2'],
      ['data', 'w2', 'w1'],
    ])
  })

  test('H2: no message to or from the namenode carries file data', () => {
    for (const name of ['word-count', 'block-boundary', 'worker-fails']) {
      const messages = messagesOf(record(publicJob(name)))
      const bytes = (list: readonly { message: MapReduceMessage }[]) =>
        list.reduce((sum, { message }) => sum + fileDataBytesInMessage(message), 0)
      expect(bytes(messages)).toBeGreaterThan(0)
      expect(bytes(messages.filter(touchesNamenode))).toBe(0)
    }
  })

  test('H4: the namenode and the jobtracker have their own nodes, and each worker is both a tasktracker and a datanode', () => {
    const recording = record(publicJob('word-count'))
    const { addresses } = recording.frame(0)
    expect(addresses).toEqual(['client', 'master', 'namenode', 'w1', 'w2', 'w3', 'w4', 'w5', 'w6'])
    const w2 = workerAt(recording, recording.length, 'w2')
    expect(Object.keys(w2.blocks).length).toBeGreaterThan(0)
    expect(Object.keys(w2.maps)).toEqual(['m1.0'])
    expect(Object.keys(w2.reduces)).toEqual(['r1.0'])
  })

  test('H4: a block passes along a pipeline of datanodes, and the acknowledgment returns along it', () => {
    const messages = messagesOf(record(publicJob('word-count')))
    const first = messages.filter(
      ({ message }) => (message.kind === 'write' || message.kind === 'stored') && message.block === 'blk_1',
    )
    expect(first.map(({ message, from, to }) => [message.kind, from, to])).toEqual([
      ['write', 'client', 'w1'],
      ['write', 'w1', 'w2'],
      ['stored', 'w2', 'w1'],
      ['stored', 'w1', 'client'],
    ])
  })
})
