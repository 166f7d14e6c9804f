import { describe, expect, test } from 'vitest'
import { buildHdfsViewModel } from '../../../../src/labs/hdfs/model/hdfsViewModel.ts'
import { generateSampleFileText } from '../../../../src/protocols/hdfs/client/userOperations.ts'
import { type Document, read } from '../../../support/scenarios.ts'
import { advanceSeconds, write } from './hdfsSupport.ts'
import { finalState, messagesOf, milestoneStep, narrationOf, record, resultOf, stepOnLine } from './support.ts'

const WORKERS = ['d1', 'd2', 'd3', 'd4'].map((name, i) => ({ name, rack: i < 2 ? 'east' : 'west' }))

/** A block has 50 bytes and takes about 1.5 s to pass through its pipeline. */
const cluster = (actions: readonly Document[], config: Document = {}, more: Document = {}) =>
  read({
    schema: 'clusterscope/1',
    lab: 'mapreduce',
    title: 'Leases',
    network: { latency_ms: 10 },
    config: { block_bytes: 50, workers: WORKERS, timeout_s: 9, costs: { net_mb_s: 0.0001 }, ...config },
    actions,
    ...more,
  })

const at = (at_ms: number, action: Document) => ({ ...action, at_ms })
const START = at(0, write('diary', 400))
const crashAt = (at_ms: number) => at(at_ms, { do: 'crash', node: 'client' })
const READ = { do: 'read', client: 'd2', file: 'diary', length: 400 }
const APPEND = { do: 'append', client: 'd2', file: 'diary', bytes: 10 }
const outcomesOf = ({ writes }) => writes.map(({ outcome, stored_bytes }) => [outcome, stored_bytes])

describe.each([
  ['alone', {}],
  ['alongside a job', { input: { text: 'a b\n' } }],
])('HDFS %s', (_, config) => {
  test('the file of a dead writer is closed with its stored blocks and can be read', () => {
    const result = resultOf(cluster([START, crashAt(5000), advanceSeconds(200), READ], config))
    expect(result.writes).toEqual([
      { do: 'write', client: 'client', file: 'diary', bytes: 400, outcome: 'recovered', stored_bytes: 200 },
    ])
    expect(result.blocks.map(({ replicas }) => replicas.length)).toEqual([3, 3, 3, 3])
    expect(result.reads[0]?.text).toBe(generateSampleFileText('diary', 200))
    expect(result.properties).toMatchObject({ BlocksReplicated: 'holds', ReadsReturnWhatWasWritten: 'holds' })
  })

  test('a run waits for the lease of a dead writer to expire', () => {
    const result = resultOf(cluster([START, crashAt(5000)], config))
    expect(outcomesOf(result)).toEqual([['recovered', 200]])
    expect(result.time_us).toBeGreaterThan(60e6)
  })

  test('a second writer is refused before it sends any data', () => {
    const scenario = cluster([at(0, write('diary', 400, 'd1')), at(2500, write('diary', 30, 'd3'))], config)
    const result = resultOf(scenario)
    expect(outcomesOf(result)).toEqual([
      ['written', 400],
      ['refused', 0],
    ])
    expect(result.blocks.map(({ bytes }) => bytes)).toEqual(Array(8).fill(50))
    const messages = messagesOf(record(scenario)).filter(({ message }) => Object(message).writer === 'write 2')
    expect(messages.map(({ message }) => message.kind)).toEqual(['allocate', 'refused'])
    expect(messages[1]?.message).toMatchObject({ why: { kind: 'fileLeased', node: 'd1' } })
  })
})

describe('an open file', () => {
  test('returns its acknowledged blocks to a reader', () => {
    const { reads, properties } = resultOf(cluster([START, crashAt(5000), READ]))
    expect(reads).toMatchObject([{ text: generateSampleFileText('diary', 150), being_written: true }])
    expect(properties.ReadsReturnWhatWasWritten).toBe('holds')
  })

  test('is listed as open if the run ends first', () => {
    expect(outcomesOf(resultOf(cluster([START], {}, { until_ms: 5000 })))).toEqual([['open', 150]])
  })

  test('refuses an append', () => {
    const { why } = finalState(cluster([START, at(2000, APPEND)]), 'd2').appends['append 2']
    expect(why).toEqual({ kind: 'fileLeased', file: 'diary', node: 'client' })
  })

  test('can be deleted, which makes its write fail and frees its name', () => {
    const remove = at(2000, { do: 'delete', client: 'd2', file: 'diary' })
    const result = resultOf(cluster([START, remove, at(2100, write('diary', 30, 'd3'))]))
    expect(outcomesOf(result)).toEqual([
      ['failed', 0],
      ['written', 30],
    ])
    expect(result.blocks.map(({ bytes }) => bytes)).toEqual([30])
  })
})

test('a file can be deleted while its pipeline waits for a dead datanode', () => {
  const remove = at(1000, { do: 'delete', client: 'd2', file: 'diary' })
  const result = resultOf(cluster([START, at(100, { do: 'crash', node: 'd3' }), remove]))
  expect(outcomesOf(result)).toEqual([['failed', 0]])
  expect(result.blocks).toEqual([])
})

test.each([
  ['stays down', []],
  ['recovers', [advanceSeconds(5), { do: 'recover', node: 'client' }]],
])('a write counts as written if its writer crashes after the file is closed and %s', (_, later) => {
  const reply = record(cluster([START])).messages.find(({ message }) => Object(message).kind === 'completed')
  const crash = { do: 'crash', node: 'client', at_step: reply?.sentStep }
  const result = resultOf(cluster([START, crash, ...later, READ]))
  expect(result.reads[0]?.text).toBe(generateSampleFileText('diary', 400))
  expect(outcomesOf(result)).toEqual([['written', 400]])
})

describe('lease recovery', () => {
  test('a file without a stored block is closed empty and accepts an append', () => {
    const result = resultOf(cluster([START, crashAt(15), advanceSeconds(200), APPEND, READ]))
    expect(outcomesOf(result)).toEqual([['recovered', 0]])
    expect(result.reads[0]?.text).toBe(generateSampleFileText('rec 2', 10))
    expect(result.properties).toMatchObject({
      AppendedAtLeastOnce: 'holds',
      ReadsReturnWhatWasWritten: 'holds',
    })
  })

  test('a block request that arrives after the recovery does not reopen the file', () => {
    const request = record(cluster([START])).messages.find(({ message }) => Object(message).index === 1)
    const delay = { do: 'delay', message: request?.id, ms: 200_000, at_step: request?.sentStep }
    const scenario = cluster([START, crashAt(5000), delay])
    const refusals = messagesOf(record(scenario)).filter(({ message }) => message.kind === 'refused')
    expect(refusals).toMatchObject([{ message: { why: { kind: 'leaseExpired' } } }])
    expect(outcomesOf(resultOf(scenario))).toEqual([['recovered', 50]])
  })

  test('the figure and the narration name the lease holder', () => {
    const scenario = cluster([START, at(2500, write('diary', 30, 'd3')), crashAt(5000)])
    const recording = record(scenario)
    const steps = [
      stepOnLine(recording, 'allocate.lease'),
      stepOnLine(recording, 'allocate.refuse'),
      milestoneStep(recording, 'leaseRecovered(diary)'),
    ]
    const files = steps.map(({ index }) => buildHdfsViewModel(recording.frame(index), scenario.config).files)
    expect(files.map(([file]) => [file?.isOpen, file?.leaseHolder])).toEqual([
      [true, 'client'],
      [true, 'client'],
      [false, undefined],
    ])
    expect(steps.map(narrationOf)).toMatchInlineSnapshot(`
      [
        "The namenode creates diary and grants the writer a lease. It places blk_1 on d1 (round robin), d3 (different rack) and d4 (same rack as d3).",
        "The namenode refuses the write, because client holds the lease on diary. It returns an error to the client on d3.",
        "The lease of the client on diary has expired, so the namenode closes the file with its 4 stored blocks (200 bytes).",
      ]
    `)
  })
})
