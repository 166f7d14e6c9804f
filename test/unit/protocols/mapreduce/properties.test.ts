import { describe, expect, test } from 'vitest'
import { VERDICT_NOT_APPLICABLE } from '../../../../src/engine/checker/property.ts'
import type { Address } from '../../../../src/engine/kernel/role.ts'
import type { World } from '../../../../src/engine/kernel/world.ts'
import type { NamenodeState } from '../../../../src/protocols/hdfs/state.ts'
import { mapReduceProperties } from '../../../../src/protocols/mapreduce/properties.ts'
import type { MapReduceState, MapReduceWorkerState } from '../../../../src/protocols/mapreduce/state.ts'
import { publicJob, record } from './support.ts'

const recording = record(publicJob('word-count'))

/** Returns a copy of the final state of a run, modified by `change`. */
function worldWith(
  change: (state: (address: Address) => MapReduceState) => void,
  down: readonly Address[] = [],
  of = recording,
): World<MapReduceState> {
  const frame = of.frame(of.length)
  const states = new Map(
    frame.addresses.map((address) => [address, structuredClone(frame.state(address)) as MapReduceState]),
  )
  change((address) => states.get(address) as MapReduceState)
  return {
    now_us: frame.now_us,
    addresses: frame.addresses,
    state: (address) => states.get(address),
    status: (address) => (down.includes(address) ? 'crashed' : 'up'),
    operations: frame.operations,
    networkPartition: undefined,
    messagesInFlight: () => [],
  }
}

/** Returns the names of the properties that do not hold. */
function violated(world: World<MapReduceState>): string[] {
  const verdicts = mapReduceProperties.check(world)
  return mapReduceProperties.properties
    .filter((_, i) => !verdicts[i]?.holds && verdicts[i] !== VERDICT_NOT_APPLICABLE)
    .map(({ name }) => name)
}

const worker = (state: (address: Address) => MapReduceState, name: string) => state(name) as MapReduceWorkerState

/** Replaces text in every replica of the output files. */
function rewrite(state: (address: Address) => MapReduceState, from: string, to: string): void {
  for (const name of ['w1', 'w2', 'w3', 'w4', 'w5', 'w6']) {
    const { blocks } = worker(state, name)
    for (const id of Object.keys(blocks)) {
      const block = blocks[id]
      if (block?.file.startsWith('part-')) blocks[id] = { ...block, data: block.data.replace(from, to) }
    }
  }
}

describe('the invariants detect corrupted states', () => {
  test('all invariants hold at the end of the word count', () => {
    expect(violated(worldWith(() => {}))).toEqual([])
  })

  test('a reducer that fetched a map task’s output twice is detected', () => {
    const world = worldWith((state) => worker(state, 'w1').reduces['r0.0']?.copied.push(2))
    expect(violated(world)).toEqual(['EachSplitCountedOnce'])
  })

  test('a count that is too high by one is detected', () => {
    const world = worldWith((state) => rewrite(state, 'rose\t4', 'rose\t5'))
    expect(violated(world)).toEqual(['CountsAddUp', 'OutputIsDirectCount'])
    expect(mapReduceProperties.check(world)[2]).toEqual({ holds: false, where: ['rose'] })
  })

  test('wrong counts are detected even if their total is right', () => {
    const world = worldWith((state) => {
      rewrite(state, 'rose\t4', 'rose\t3')
      rewrite(state, 'to\t2', 'to\t3')
    })
    expect(violated(world)).toEqual(['OutputIsDirectCount'])
  })

  test('a missing word and a duplicated word are detected', () => {
    expect(violated(worldWith((state) => rewrite(state, 'name\t1\n', '')))).toContain('OutputIsDirectCount')
    const twice = worldWith((state) => rewrite(state, 'to\t2\n', 'rose\t4\n'))
    expect(violated(twice)).toContain('OutputIsDirectCount')
  })

  test('a missing output file is detected', () => {
    const world = worldWith((state) => delete (state('namenode') as NamenodeState).files['part-r-00001'])
    expect(violated(world)).toEqual(['CountsAddUp', 'OutputIsDirectCount'])
  })

  test('a crashed datanode violates BlocksReplicated only if it stores a replica', () => {
    const change = () => {}
    expect(violated(worldWith(change, ['w3']))).toEqual(['BlocksReplicated'])
    expect(violated(worldWith(change, ['w6']))).toEqual([])
  })

  const appended = record(publicJob('hdfs-append'))

  test('file data in any message to the namenode is detected', () => {
    const world = worldWith(() => {}, [], appended)
    const replica = { kind: 'replica', file: 'log.txt', index: 0, block: 'blk_1', data: 'text' }
    const between = (...ends: Address[]): World<MapReduceState> => ({
      ...world,
      messagesInFlight: (node) => (node === undefined || ends.includes(node) ? [replica] : []),
    })
    expect(violated(between('w1', 'w2'))).toEqual(violated(world))
    expect(violated(between('w1', 'namenode'))).toContain('NoDataThroughNamenode')
  })

  test('a frame lists the messages in flight from or to a node', () => {
    const sent = appended.messages.find(({ message }) => (message as { kind: string }).kind === 'write')
    const frame = appended.frame(sent?.sentStep ?? 0)
    const kinds = (node: Address) => frame.messagesInFlight(node).map((item) => (item as { kind: string }).kind)
    expect(kinds(sent?.to as Address)).toContain('write')
    expect(kinds(sent?.from as Address)).toContain('write')
    expect(kinds('namenode')).not.toContain('write')
  })

  test('a read that returns different data than was written is detected', () => {
    const world = worldWith(() => {}, [], appended)
    const operations = world.operations.map((operation) =>
      (operation.description as { do: string }).do === 'read'
        ? { ...operation, result: { text: 'something else' } }
        : operation,
    )
    expect(violated(world)).not.toContain('ReadsReturnWhatWasWritten')
    expect(violated({ ...world, operations })).toContain('ReadsReturnWhatWasWritten')
    // A node that recovers from a crash has forgotten its reads.
    const recovered = worldWith(
      (state) => {
        for (const address of world.addresses) Object.assign(state(address), { reads: {} })
      },
      [],
      appended,
    )
    expect(violated({ ...recovered, operations })).toContain('ReadsReturnWhatWasWritten')
  })

  test('a replica that lacks a confirmed append is detected', () => {
    const world = worldWith(
      (state) => {
        const { blocks } = worker(state, 'w1')
        for (const [id, block] of Object.entries(blocks)) blocks[id] = { ...block, parts: [] }
      },
      [],
      appended,
    )
    expect(violated(world)).toContain('AppendedAtLeastOnce')
  })
})
