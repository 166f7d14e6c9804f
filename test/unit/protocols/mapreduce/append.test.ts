import { describe, expect, test } from 'vitest'
import { outcomeOfVerdict, type PropertyVerdict } from '../../../../src/engine/checker/property.ts'
import type { World } from '../../../../src/engine/kernel/world.ts'
import type { Recording } from '../../../../src/engine/record/recording.ts'
import { consistsOfWholeRecords } from '../../../../src/protocols/hdfs/checks/appendedRecords.ts'
import { discardReplicas } from '../../../../src/protocols/hdfs/datanode/datanode.ts'
import { onReplicaReceived } from '../../../../src/protocols/hdfs/namenode/reReplication.ts'
import type { NamenodeState } from '../../../../src/protocols/hdfs/state.ts'
import { mapReduceProperties } from '../../../../src/protocols/mapreduce/properties.ts'
import type { MapReduceContext } from '../../../../src/protocols/mapreduce/settings.ts'
import type { MapReduceState } from '../../../../src/protocols/mapreduce/state.ts'
import { type Document, validationErrors } from '../../../support/scenarios.ts'
import { advanceSeconds, hdfs, write } from './hdfsSupport.ts'
import {
  errorPaths,
  finalState,
  job,
  messagesOf,
  narrationOf,
  publicJob,
  record,
  resultOf,
  stepOnLine,
  stepWhere,
  workerAt,
} from './support.ts'

const append = (bytes: number, client = 'client') => ({ do: 'append', client, file: 'log', bytes })

/** Uses 64-byte blocks and no transfer time. */
const appends = (actions: readonly Document[]) => hdfs([write('log', 40), ...actions], { block_bytes: 64, costs: {} })

/**
 * Returns the appended parts of a block on each datanode that stores it, as `[record, offset]`. The record is null for
 * padding.
 */
const partsOf = (recording: Recording<MapReduceState>, block: string) =>
  Object.fromEntries(
    Object.keys((recording.stateAt('namenode', 0) as NamenodeState).datanodes).flatMap((name) => {
      const stored = workerAt(recording, recording.length, name).blocks[block]
      return stored === undefined ? [] : [[name, stored.parts?.map(({ from, record }) => [record, from])]]
    }),
  )

describe('record append (GFS, SOSP 2003, section 3.3)', () => {
  test('the primary picks the offset, and every replica stores the record there', () => {
    const scenario = appends([append(16), append(8, 'd5')])
    expect(resultOf(scenario).appends).toMatchObject([{ offset: 40 }, { offset: 56 }])
    const parts = Object.values(partsOf(record(scenario), 'blk_1'))
    expect(parts).toHaveLength(3)
    for (const one of parts) {
      expect(one).toEqual([
        [2, 40],
        [3, 56],
      ])
    }
  })

  test('the data is pushed along the datanodes and never reaches the namenode', () => {
    const messages = messagesOf(record(appends([append(16)])))
    const pushes = messages.filter(({ message }) => message.kind === 'push')
    expect(pushes.map(({ from, to }) => [from, to])).toEqual([
      ['client', 'd0'],
      ['d0', 'd2'],
      ['d2', 'd3'],
    ])
    for (const { message } of messages.filter(({ to }) => to === 'namenode')) expect('data' in message).toBe(false)
  })

  test('a record that does not fit pads the block on every replica and goes into the next block', () => {
    const scenario = appends([append(16), append(16)])
    expect(resultOf(scenario).appends).toMatchObject([{ offset: 40 }, { offset: 64 }])
    const replicas = Object.values(partsOf(record(scenario), 'blk_1'))
    expect(replicas).toHaveLength(3)
    for (const parts of replicas) {
      expect(parts).toEqual([
        [2, 40],
        [null, 56],
      ])
    }
    expect(resultOf(scenario).blocks.map(({ bytes }) => bytes)).toEqual([64, 16])
  })

  test('a record is at most a quarter of a block', () => {
    const document = (block_bytes: number, bytes: number) => ({
      schema: 'clusterscope/1',
      lab: 'mapreduce',
      title: 'HDFS',
      config: { workers: 3, block_bytes },
      actions: [write('log', 1), append(bytes)],
    })
    expect(errorPaths(document(64, 17))).toEqual(['actions[1].bytes'])
    expect(validationErrors(document(64, 17))).toMatchInlineSnapshot(`
      [
        "actions[1].bytes: expected a record of at most 16 bytes (a quarter of a block), got 17",
      ]
    `)
    expect(validationErrors(document(64, 16))).toEqual([])
  })

  test('if a replica crashes before it stores the record, the retry leaves a duplicate on the other replicas', () => {
    const recording = record(publicJob('hdfs-append'))
    const parts = Object.values(partsOf(recording, 'blk_2'))
    expect(parts.filter((part) => JSON.stringify(part) === '[[3,0],[4,16],[4,32]]')).toHaveLength(3)
    const retried = stepOnLine(
      recording,
      'append.done',
      ({ index, node }) => recording.stateAt(node, index).appends['append 4']?.tries > 0,
    )
    expect(narrationOf(retried)).toMatchInlineSnapshot(
      `"The client learns that the record was appended at offset 96 of log.txt. Because of the retry, the file may contain it twice."`,
    )
    expect(resultOf(publicJob('hdfs-append')).reads[0]?.text).toBe(
      `rec 2   0000000\n${'\0'.repeat(8)}rec 3   0000000\n${'rec 4   0000000\n'.repeat(2)}`,
    )
  })
})

describe('the 60 s lease of a primary (GFS, SOSP 2003, section 3.1)', () => {
  const leases = (recording: Recording<MapReduceState>) =>
    messagesOf(recording).flatMap(({ message, to, sentStep }) =>
      message.kind === 'lease' ? [{ to, stamp: message.stamp, sentStep }] : [],
    )

  test('a primary keeps its lease for 60 s, and needs a new lease after that', () => {
    expect(leases(record(appends([append(8), advanceSeconds(50), append(8)])))).toHaveLength(1)
    const later = leases(record(appends([append(8), advanceSeconds(61), append(8)])))
    expect(later.map(({ to, stamp }) => [to, stamp])).toEqual([
      ['d0', 1],
      ['d0', 2],
    ])
  })

  test('if the primary crashes, no other replica gets the lease before it expires', () => {
    const ordered = stepWhere(record(appends([append(8), append(8)])), ({ notes }) =>
      notes.some(({ line, value }) => line === 'order.offset' && value === '48'),
    )
    const at_ms = Math.ceil(ordered.time_us / 1000)
    const scenario = appends([append(8), append(8), { do: 'crash', node: 'd0', at_ms: at_ms - 1 }])
    const recording = record(scenario)
    const [first, second] = leases(recording)
    expect([first?.to, second?.to]).toEqual(['d0', 'd2'])
    const time = (lease: typeof first) => recording.steps[(lease?.sentStep ?? 1) - 1]?.time_us ?? 0
    expect(time(second) - time(first)).toBeGreaterThan(60e6)
    expect(narrationOf(stepOnLine(recording, 'findPrimary.wait'))).toMatchInlineSnapshot(
      `"The namenode must wait until the lease on blk_1, held by d0, expires. It tells the client to retry in 33 s."`,
    )
    const { properties, appends: done } = resultOf(scenario)
    expect(done).toMatchObject([{ offset: 40 }, { offset: 48 }])
    expect(properties).toMatchObject({ AppendedAtLeastOnce: 'holds', BlocksReplicated: 'holds' })
  })

  test('a replica that missed an append while its datanode was down is deleted as stale after recovery', () => {
    const actions = [append(8), { do: 'crash', node: 'd3' }, append(8), { do: 'recover', node: 'd3' }]
    const recording = record(appends(actions))
    const reported = stepOnLine(recording, 'report.stale')
    expect(reported.from).toBe('d3')
    expect(narrationOf(reported)).toMatchInlineSnapshot(
      `"The namenode marks datanode d3 alive again. The namenode finds that d3 has an outdated replica of blk_1. It tells d3 to delete that replica."`,
    )
    const { files } = recording.frame(recording.length).state('namenode') as NamenodeState
    expect(files.log[0].replicas).toHaveLength(3)
    for (const name of files.log[0].replicas) {
      expect(workerAt(recording, recording.length, name).blocks.blk_1?.data).toHaveLength(56)
    }
  })

  test('the namenode counts a new replica only if it has the current generation stamp', () => {
    const recording = record(appends([append(8), { do: 'crash', node: 'd3' }, append(8)]))
    const isCounted = (age: number) => {
      const state = structuredClone(recording.frame(recording.length).state('namenode')) as NamenodeState
      const report = { kind: 'received', block: 'blk_1', stamp: state.files.log[0].stamp - age } as const
      const spare = Object.keys(state.datanodes).find((name) => !state.files.log[0].replicas.includes(name))
      state.files.log[0].replicas.pop()
      onReplicaReceived(state, report, spare, { replication: 3 }, { send() {}, setTimer() {} })
      return state.files.log[0].replicas.includes(spare)
    }
    expect([isCounted(0), isCounted(1)]).toEqual([true, false])
  })

  test('a command to delete an older replica does not delete a newer replica', () => {
    const discard = (stamp: number) => {
      const disk = { blocks: { blk_1: { file: 'log', index: 0, data: 'a', stamp: 2 } }, relays: {} }
      discardReplicas(disk, { kind: 'discard', blocks: ['blk_1'], stamps: { blk_1: stamp } }, {} as MapReduceContext)
      return Object.keys(disk.blocks)
    }
    expect([discard(1), discard(2)]).toEqual([['blk_1'], []])
  })

  test('a block is re-replicated only after its primary returns the lease, so that the new replica misses no append', () => {
    const recording = record(appends([append(8), { do: 'crash', node: 'd3' }]))
    const ended = stepOnLine(recording, 'lease.back')
    expect(stepOnLine(recording, 'repair.copy').index).toBeGreaterThan(ended.index)
    expect(resultOf(appends([append(8), { do: 'crash', node: 'd3' }])).properties.BlocksReplicated).toBe('holds')
  })
})

describe('the allowed results of reading appended records', () => {
  const records = [
    { text: 'aaaa', at: 0 },
    { text: 'bb', at: null },
  ]

  test.each([
    ['whole records', 'aaaabb', 0, true],
    ['duplicates and padding', 'aaaa\0\0bbbb', 0, true],
    ['a record that is truncated by the range', 'aabb', 2, true],
    ['less data than was confirmed', 'aaa', 0, false],
    ['no data', '', 0, false],
    ['a torn record', 'aaaabab', 0, false],
    ['unrelated data', 'aaaax', 0, false],
  ])('%s', (_, text, from, isRight) => {
    expect(consistsOfWholeRecords(text, from, 100, records)).toBe(isRight)
  })
})

describe('write leases (the soft lease limit of HDFS is 60 s)', () => {
  test('a slow writer that is still alive keeps its lease and finishes its file', { tags: ['slow'] }, () => {
    const { blocks, properties } = resultOf(hdfs([write('log', 2e6, 'd0')], { costs: { net_mb_s: 0.02 } }))
    expect(blocks).toHaveLength(2)
    expect(properties.BlocksReplicated).toBe('holds')
  })
})

describe('a block without a live replica', () => {
  test('is reported together with a datanode to recover', () => {
    const crashes = ['d0', 'd2', 'd3'].map((node) => ({ do: 'crash', node }))
    const { stuck, properties } = resultOf(hdfs([write('log', 10), ...crashes]))
    expect(properties.BlocksReplicated).toBe('violated')
    expect(stuck.map(({ remedy }) => remedy)).toEqual([[{ do: 'recover', node: 'd0' }]])
    expect(stuck[0].says.match(/\bd\d/g)).toEqual(['d0', 'd2', 'd3'])
    expect(stuck[0].says).toMatchInlineSnapshot(
      `"The 1st block of log is unavailable: it is stored only on d0, d2 and d3, which are down"`,
    )
    const { stuck: left, properties: after } = resultOf(
      hdfs([write('log', 10), ...crashes, advanceSeconds(30), { do: 'recover', node: 'd0' }]),
    )
    expect([left, after.BlocksReplicated]).toEqual([[], 'holds'])
  })
})

describe('properties of HDFS', () => {
  const outcomes = (recording: Recording<MapReduceState>, cursor: number, text?: string) => {
    const frame = recording.frame(cursor)
    const operations = frame.operations.map((operation) => ({
      ...operation,
      result: text === undefined || operation.result === undefined ? operation.result : { ...operation.result, text },
    }))
    const world: World<MapReduceState> = {
      now_us: frame.now_us,
      addresses: frame.addresses,
      state: (address) => frame.state(address),
      status: (address) => frame.status(address),
      operations,
      networkPartition: undefined,
      messagesInFlight: () => [],
    }
    const verdicts = mapReduceProperties.check(world)
    return Object.fromEntries(
      mapReduceProperties.properties.map(({ name }, i) => [name, outcomeOfVerdict(verdicts[i] as PropertyVerdict)]),
    )
  }

  test('a read that returns too few bytes violates ReadsReturnWhatWasWritten', () => {
    const recording = record(hdfs([write('log', 100), { do: 'read', file: 'log', length: 32 }]))
    const reads = (text?: string) => outcomes(recording, recording.length, text).ReadsReturnWhatWasWritten
    const text = 'log     0000000\nlog     0000016\n'
    expect([reads(), reads(text), reads(text.slice(0, 31)), reads('')]).toEqual([
      'holds',
      'holds',
      'violated',
      'violated',
    ])
  })

  test('BlocksReplicated is undecided during re-replication', () => {
    const recording = record(hdfs([write('log', 1000), { do: 'crash', node: 'd0' }]))
    const crashed = stepWhere(recording, ({ kind }) => kind === 'crash').index
    const copied = (cursor: number) => outcomes(recording, cursor).BlocksReplicated
    expect([copied(crashed - 1), copied(crashed), copied(recording.length)]).toEqual(['holds', 'undecided', 'holds'])
  })

  test('reading a file that does not exist returns an error and violates nothing', () => {
    const read = { do: 'read', file: 'input', length: 9 }
    const scenario = job({}, [], { actions: [read, { do: 'submit' }] })
    const { reads, properties } = resultOf(scenario)
    expect(finalState(scenario, 'client').reads['read 1'].why).toEqual({ kind: 'noSuchFile', file: 'input' })
    expect(properties.ReadsReturnWhatWasWritten).toBe('holds')
    expect(reads[0].why).toMatchInlineSnapshot(`"input does not exist"`)
  })
})
