import { describe, expect, test } from 'vitest'
import { ScenarioRun } from '../../../../src/engine/run/run.ts'
import { narratedMapReduceProtocol } from '../../../../src/narration/mapreduce/protocol.ts'
import { advanceSeconds, hdfs, write } from './hdfsSupport.ts'
import { job, messagesOf, milestoneStep, record, resultOf, stepHandling } from './support.ts'

const CONFIG = {
  input: { text: 'red green blue\ngreen blue\nblue\n' },
  workers: 5,
  heartbeat_s: 1,
  timeout_s: 5,
}
const crash = (node: string, at_ms: number) => ({ do: 'crash', node, at_ms })

function liveReplicas({ blocks }, ...down: string[]): number[] {
  return blocks.map(({ replicas }) => replicas.filter((name) => !down.includes(name)).length)
}

describe('re-replication in a scenario with a job', () => {
  test.each([{}, { until_ms: 600_000 }])('replaces the replicas of a datanode that dies after the job: %j', (more) => {
    const result = resultOf(job(CONFIG, [crash('w1', 30_000)], more))
    expect(liveReplicas(result, 'w1')).toEqual([3, 3])
    expect(result.properties).toMatchObject({ BlocksReplicated: 'holds', OutputIsDirectCount: 'holds' })
    expect(result.stuck).toEqual([])
  })

  test('keeps the data when all original replicas die one after another', () => {
    const result = resultOf(job(CONFIG, [crash('w1', 30_000), crash('w2', 60_000), crash('w3', 90_000)]))
    expect(liveReplicas(result, 'w1', 'w2', 'w3')).toEqual([2, 2])
  })

  test('starts after a short job, and during a long job', () => {
    const copiesDuringJob = (task_start_s: number) => {
      const recording = record(job({ ...CONFIG, costs: { task_start_s } }, [crash('w3', 500)]))
      return stepHandling(recording, 'copy').index < milestoneStep(recording, 'jobDone()').index
    }
    expect([1, 20].map(copiesDuringJob)).toEqual([false, true])
  })

  test('uses a recovered datanode again and removes the surplus replicas', () => {
    const actions = [crash('w1', 30_000), { do: 'recover', node: 'w1', at_ms: 60_000 }]
    const recording = record(job(CONFIG, actions, { until_ms: 80_000 }))
    const { files, datanodes } = recording.frame(recording.length).state('namenode')
    expect(datanodes.w1.alive).toBe(true)
    expect(liveReplicas({ blocks: Object.values(files).flat() })).toEqual([3, 3])
  })

  test('names the datanode to recover if all replicas of a block are lost', () => {
    const { stuck, properties } = resultOf(
      job(
        CONFIG,
        ['w1', 'w2', 'w3'].map((node) => crash(node, 30_000)),
      ),
    )
    expect(properties.BlocksReplicated).toBe('violated')
    expect(stuck.map(({ remedy }) => remedy)).toEqual([[{ do: 'recover', node: 'w1' }]])
  })

  test('sends no block reports while nothing is lost', () => {
    const messages = messagesOf(record(job(CONFIG, [], { until_ms: 60_000 })))
    expect(messages.filter(({ message }) => message.kind === 'heartbeat' && message.blocks)).toEqual([])
  })
})

test('a run ends if no live datanode has space for a lost replica', () => {
  const workers = [{ name: 'd0' }, { name: 'd1' }, { name: 'd2', disk_mb: 0.000_001 }]
  const scenario = hdfs([write('log', 100), { do: 'crash', node: 'd0' }], { workers, replication: 2 })
  expect(new ScenarioRun(narratedMapReduceProtocol, scenario).toEnd(5000)).toBe(true)
  expect(resultOf(scenario).properties.BlocksReplicated).toBe('violated')
})

test('a run ends if the only possible transfer needs a link that is down', { tags: ['slow'] }, () => {
  const workers = ['d0', 'd1', 'd2'].map((name) => ({ name }))
  const linkDown = {
    do: 'partition',
    groups: [
      ['namenode', 'd0'],
      ['namenode', 'd2'],
    ],
  }
  const run = new ScenarioRun(
    narratedMapReduceProtocol,
    hdfs([write('log', 100), linkDown, advanceSeconds(30)], { workers, replication: 2 }),
  )
  expect(run.toEnd(50_000)).toBe(true)
  expect(run.kernel.state('namenode').lacking).toMatchObject([{ live: 1, copy: { from: 'd0', to: 'd2' } }])
})
