import { describe, expect, it } from 'vitest'
import { nextWorkerName } from '../../../../src/protocols/mapreduce/addWorker.ts'
import { mapReduceClusterOf } from '../../../../src/protocols/mapreduce/cluster.ts'
import { advanceSeconds, hdfs, write } from './hdfsSupport.ts'
import { errorPaths, job, jobDocument, narrationOf, record, resultOf } from './support.ts'

const ADD = { do: 'addWorker' }

function finalCluster(scenario: Parameters<typeof record>[0]) {
  const recording = record(scenario)
  return mapReduceClusterOf(recording.frame(recording.length))
}

describe('addWorker', () => {
  it('continues the names of the existing workers', () => {
    expect([['w1', 'w2'], ['d0', 'd1', 'd3'], ['w3', 'w4', 'w5'], ['left']].map(nextWorkerName)).toEqual([
      'w3',
      'd4',
      'w6',
      'w2',
    ])
  })

  it('registers a datanode, moves no block, and lets it store new replicas', () => {
    const before = finalCluster(hdfs([write('a', 3e6)]))
    const actions = [write('a', 3e6), { ...ADD, node: 'd6', rack: 'r2' }, advanceSeconds(60)]
    const after = finalCluster(hdfs(actions))
    expect(after.namenode.datanodes.d6).toMatchObject({ rack: 'r2', alive: true })
    expect(after.namenode.files).toEqual(before.namenode.files)
    expect(after.workers.at(-1)?.state.blocks).toEqual({})
    expect(finalCluster(hdfs([...actions, write('b', 1e6, 'd6')])).namenode.files.b?.[0]?.replicas).toContain('d6')
  })

  it('registers later if the namenode was down', () => {
    const [crash, recover] = ['crash', 'recover'].map((verb) => ({ do: verb, node: 'namenode' }))
    const actions = [{ ...crash }, { ...ADD, node: 'd6' }, { ...recover }, advanceSeconds(10)]
    expect(finalCluster(hdfs(actions)).namenode.datanodes.d6?.alive).toBe(true)
  })

  it('gives waiting map tasks to a worker that joins during the job', () => {
    const config = { input: { text: 'a b\nc d\ne f\n' }, split_bytes: 4, workers: 1, slots: 1 }
    const scenario = job(config, [{ ...ADD, at_ms: 500 }])
    const result = resultOf(scenario)
    expect(result.status).toBe('done')
    expect(result.output).toEqual(resultOf(job(config)).output)
    expect(result.attempts.some(({ node }) => node === 'w2')).toBe(true)
    expect(record(scenario).steps.map(narrationOf).join('\n')).toContain('registers the new worker w2')
  })

  it('marks no datanode dead when a worker joins after the job', () => {
    const { namenode, master } = finalCluster(job({}, [ADD, advanceSeconds(60)]))
    expect(Object.values(namenode.datanodes).map(({ alive }) => alive)).toEqual([true, true, true, true])
    expect(Object.keys(master.workers)).toEqual(['w1', 'w2', 'w3', 'w4'])
  })

  it('lets later actions name the new worker', () => {
    expect(errorPaths(jobDocument({}, [ADD, { do: 'crash', node: 'w4' }]))).toEqual([])
    expect(errorPaths(jobDocument({}, [ADD, { do: 'crash', node: 'w5' }]))).toHaveLength(1)
  })
})
