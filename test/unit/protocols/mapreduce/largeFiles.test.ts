import { describe, expect, it } from 'vitest'
import { ScenarioRun } from '../../../../src/engine/run/run.ts'
import { validateScenario } from '../../../../src/engine/scenario/parse.ts'
import { narratedMapReduceProtocol } from '../../../../src/narration/mapreduce/protocol.ts'
import { findFilesReadIncorrectly } from '../../../../src/protocols/hdfs/checks/invariants.ts'
import { mapReduceClusterOf } from '../../../../src/protocols/mapreduce/cluster.ts'
import { advanceSeconds, hdfs, WORKERS, write } from './hdfsSupport.ts'

const MB = 2 ** 20
const TB = 2 ** 40
const REAL = { block_bytes: 128 * MB, costs: {} }

function run(actions, config = {}) {
  const simulation = new ScenarioRun(narratedMapReduceProtocol, hdfs(actions, { ...REAL, ...config }))
  expect(simulation.toEnd(2_000_000)).toBe(true)
  const world = simulation.kernel
  const cluster = mapReduceClusterOf(world)
  const bytesOn = ({ state }) => Object.values(state.blocks).reduce((sum, { data }) => sum + data.length, 0)
  const disks = cluster.workers.filter(({ isUp }) => isUp).map(bytesOn)
  return { world, cluster, disks, stored: disks.reduce((a, b) => a + b), ...narratedMapReduceProtocol.result(world) }
}

function errorPaths(actions, config = {}) {
  const document = {
    schema: 'clusterscope/1',
    lab: 'mapreduce',
    title: 'HDFS',
    config: { workers: 6, ...config },
    actions,
  }
  const checked = validateScenario(document, { mapreduce: narratedMapReduceProtocol.format })
  return checked.ok ? [] : checked.errors.map(({ path }) => path)
}

describe('a file without contents', () => {
  it('stores 300 MB as blocks of 128, 128 and 44 MB, three times', () => {
    const { blocks, stored } = run([write('film', 300 * MB)], { workers: 5 })
    expect(blocks.map(({ bytes }) => bytes / MB)).toEqual([128, 128, 44])
    expect(stored).toBe(900 * MB)
  })

  it('is read across blocks, up to its end, and returns no text', () => {
    const read = { do: 'read', file: 'film', offset: 100 * MB, length: 250 * MB }
    const { reads, world, cluster } = run([write('film', 300 * MB), read])
    expect(reads).toEqual([{ ...read, bytes: 200 * MB }])
    expect(findFilesReadIncorrectly(world, cluster)).toEqual([])
    const operations = world.operations.map((old) => ({ ...old, result: { bytes: old.result.bytes - 1 } }))
    expect(findFilesReadIncorrectly({ operations }, cluster)).toEqual(['film'])
  })

  it.each([
    [300 * MB, 300 * MB],
    [256 * MB, 256 * MB],
    [256 * MB - 10, 256 * MB],
  ])('of %d bytes gets an appended record at offset %d', (bytes, offset) => {
    const { appends, reads, stored, world, cluster } = run([
      write('film', bytes),
      { do: 'append', file: 'film', bytes: 100 },
      { do: 'read', file: 'film', length: TB },
      { do: 'read', file: 'film', offset, length: 100 },
    ])
    expect(appends[0].offset).toBe(offset)
    expect(reads.map((read) => read.bytes)).toEqual([offset + 100, 100])
    expect(stored).toBe(3 * (offset + 100))
    expect(findFilesReadIncorrectly(world, cluster)).toEqual([])
  })

  it('is re-replicated after a crash', () => {
    expect(run([write('film', 300 * MB), { do: 'crash', node: 'd0' }]).stored).toBe(900 * MB)
  })

  it('is deleted although block reports are rare', { tags: ['slow'] }, () => {
    expect(run([write('film', 150 * 128 * MB), { do: 'delete', file: 'film' }]).stored).toBe(0)
  })

  it('is rebalanced although a move takes longer than the timeout', { tags: ['slow'] }, () => {
    const workers = WORKERS.map((worker) => ({ ...worker, disk_mb: 2000 }))
    const { rebalances, disks } = run([write('film', 1024 * MB, 'd0'), { do: 'rebalance' }], {
      workers,
      replication: 1,
    })
    expect(rebalances[0].moves.length).toBeGreaterThan(3)
    expect(Math.max(...disks)).toBeLessThanOrEqual(384 * MB)
  })

  it('of 128 GB is rebalanced onto empty datanodes, which report at every heartbeat', { tags: ['slow'] }, () => {
    const bytes = TB / 8
    const workers = WORKERS.map((worker) => ({ ...worker, disk_mb: 160_000 }))
    const { stored, disks } = run([write('film', bytes, 'd0'), { do: 'rebalance' }], { workers, replication: 1 })
    expect(stored).toBe(bytes)
    expect(Math.max(...disks)).toBeLessThan(bytes / 3)
  })

  it('does not overfill a disk while it is written', () => {
    const workers = WORKERS.map((worker) => ({ ...worker, disk_mb: 300 }))
    const { writes, disks } = run([write('film', 1024 * MB)], { workers })
    expect(writes[0].stored_bytes).toBeLessThan(1024 * MB)
    expect(Math.max(...disks)).toBeLessThanOrEqual(300e6)
  })

  it('of 1 TB fits on a disk without a limit, also after a crash', { tags: ['slow'] }, () => {
    const actions = [write('film', TB, 'd0'), { do: 'crash', node: 'd1' }, advanceSeconds(30), write('more', 300 * MB)]
    const config = { workers: WORKERS.slice(0, 3), replication: 2, costs: { net_mb_s: 1000 } }
    expect(run(actions, config).disks).toEqual([TB + 300 * MB, TB + 300 * MB])
  })
})

describe('the limits of large files', () => {
  it('allow 1 TB in blocks of 64 MB, and no more', () => {
    expect(errorPaths([write('film', TB)])).toEqual([])
    expect(errorPaths([write('film', TB + 1)])).toEqual(['actions[0].bytes'])
    expect(errorPaths([write('film', TB)], { block_bytes: 32 * MB })).toEqual(['config.block_bytes'])
    expect(errorPaths([write('film', TB)], { costs: { net_mb_s: 1 } })).toEqual(['config.heartbeat_s'])
  })

  it('refuse a large file as the input of a job', () => {
    const config = { input: { text: 'a rose' } }
    expect(errorPaths([write('input', 300 * MB), { do: 'submit' }], config)).toEqual(['actions[0].bytes'])
    expect(errorPaths([write('film', 300 * MB), { do: 'submit' }], config)).toEqual([])
  })

  it('allow 2,000 blocks in the page', () => {
    const reasonFor = (blocks) =>
      narratedMapReduceProtocol.describeTooLargeForPage(hdfs([write('film', blocks * 128 * MB)], REAL))
    expect(reasonFor(2000)).toBeUndefined()
    expect(reasonFor(2001)).toContain('2,001')
    const { world } = run([write('film', 300 * MB)])
    const errorsFor = (blocks) =>
      narratedMapReduceProtocol.script.checkPreconditions(write('more', blocks * 128 * MB), world)
    expect([errorsFor(1997).length, errorsFor(1998).length]).toEqual([0, 1])
  })
})
