import { describe, expect, test } from 'vitest'
import { traceLatestBlockRead } from '../../../../src/labs/hdfs/diagrams/readPath.ts'
import { listWorkerMachines } from '../../../../src/labs/hdfs/diagrams/workerMachines.ts'
import { listMapReduceToggles } from '../../../../src/labs/mapreduce/controls/useMapReduceToggles.ts'
import { findLatestExecutionStep, JOB_EXECUTION_STEPS } from '../../../../src/labs/mapreduce/diagrams/executionSteps.ts'
import { buildShuffleDiagramModel } from '../../../../src/labs/mapreduce/diagrams/shuffleModel.ts'
import { simulateHdfsFileWrite } from '../../../../src/page-models/mapreduce/blocks/storedFile.ts'
import { simulateScaleOut } from '../../../../src/page-models/mapreduce/scale-out/jobTimes.ts'
import { arrivalStep, jobViewModelAt, milestoneStep, recordJob, runOf } from './support.ts'

const lastStepOf = (run) => run.recording.steps.at(-1).index
const shuffleAt = (run, step) =>
  buildShuffleDiagramModel(jobViewModelAt(run, step), jobViewModelAt(run, lastStepOf(run)), run.config)
const listsOf = ({ reducers }) =>
  reducers.map(({ groups }) => groups.map(([key, values]) => `${key}:${values}`).join(' '))

describe('the shuffle diagram', { tags: ['slow'] }, () => {
  test('R1: groups the values by key, with one arrow for each pair, before any output exists', () => {
    const run = runOf('mapreduce-pairs')
    const model = shuffleAt(run, milestoneStep(run, 'shuffleDone()'))
    expect(listsOf(model)).toEqual(['a:1,5', 'b:2,7', 'c:2,3,6,8'])
    expect(model.mappers.flatMap(({ stored }) => stored).filter(({ isFetched }) => isFetched)).toHaveLength(8)
    expect(model.reducers.map(({ output }) => output)).toEqual([undefined, undefined, undefined])
    expect(listsOf(shuffleAt(run, milestoneStep(run, 'mapsDone()')))).toEqual(['', '', ''])
  })

  test('R2: shows the pairs before and after the combiner', () => {
    const run = runOf('mapreduce-pairs-combined')
    const model = shuffleAt(run, lastStepOf(run))
    expect(model.mappers[1].emitted.join(' ')).toBe('c,3 c,6')
    expect(model.mappers[1].stored.map(({ pair }) => pair)).toEqual([['c', 9]])
    expect(listsOf(model)).toEqual(['a:1,5', 'b:2,7', 'c:2,8,9'])
  })

  test('R5: keeps the barrier closed during early fetching, and sorts the keys within each reducer', () => {
    const { scenario, config } = runOf('mapreduce-pairs')
    const pairs = ['da', 'cb', 'ba', 'dc'].map((keys, i) => Array.from(keys, (key) => [key, i]))
    const run = recordJob({
      ...scenario,
      config: { ...config, reducers: 2, slowstart: 0.5, input: { pairs } },
      actions: [{ do: 'slow', node: 'w4', factor: 3 }, ...scenario.actions],
    })
    const early = shuffleAt(run, arrivalStep(run, 'piece'))
    expect([early.barrier, early.phase]).toEqual(['closed', 'shuffle'])
    const end = shuffleAt(run, lastStepOf(run))
    expect([end.barrier, ...listsOf(end)]).toEqual(['open', 'a:0,2 c:1,3', 'b:1,2 d:0,3'])
  })
})

test('R6: a job reaches the six steps in order', { tags: ['slow'] }, () => {
  const run = runOf('mapreduce-overview')
  const steps = run.recording.steps.map(({ index }) => findLatestExecutionStep(jobViewModelAt(run, index)))
  expect(steps.filter((step, i) => step !== steps[i - 1])).toEqual(JOB_EXECUTION_STEPS)
})

test('R7: more machines shorten a job only while there are tasks for them', { tags: ['slow'] }, () => {
  const minutesFor = (tasks) => simulateScaleOut(tasks).map(({ minutes }) => minutes)
  expect(minutesFor(16)).toEqual([17, 9, 5, 3, 2])
  expect(minutesFor(4)).toEqual([5, 3, 2, 2, 2])
})

test('H1: a file has 64 MB blocks with three replicas, and a record never spans two blocks', () => {
  const sizesOf = ({ blocks }) => blocks.map(({ size_mb }) => size_mb)
  expect(sizesOf(simulateHdfsFileWrite({ size_mb: 170, records: 0 }))).toEqual([64, 64, 42])
  const file = simulateHdfsFileWrite({ size_mb: 170, records: 2 })
  expect(sizesOf(file)).toEqual([64, 64, 64, 16])
  expect(file.recordOffsets_mb).toEqual([170, 192])
  expect(file.blocks.map(({ replicas }) => new Set(replicas).size)).toEqual([3, 3, 3, 3])
})

test('H2: the read path gains one message at a time, and follows a retry to another datanode', () => {
  const run = runOf('mapreduce-hdfs-read')
  const pathAt = (step) => traceLatestBlockRead(run.recording.frame(step))
  const inFlight = ['locate', 'located', 'read', 'data'].map((kind) => pathAt(arrivalStep(run, kind) - 1))
  expect(inFlight.map(({ contents }) => contents.length)).toEqual([1, 2, 3, 4])
  expect(inFlight[3]).toMatchObject({ reader: 'client', datanode: 'w1', block: 'blk_1' })
  expect(pathAt(lastStepOf(run))).toMatchObject({ datanode: 'w3', contents: { length: 4 } })
})

test('H4: each map task runs on a machine that stores its block', () => {
  const run = runOf('mapreduce-hdfs-cluster')
  const machines = listWorkerMachines(run.recording.frame(arrivalStep(run, 'located')), run.config.block_bytes)
  expect(machines.flatMap(({ inputBlocks }) => inputBlocks)).toEqual(['blk_1', 'blk_2', 'blk_3'])
  for (const { blocks, inputBlocks } of machines) expect(blocks).toEqual(expect.arrayContaining(inputBlocks))
})

test.each([
  ['mapreduce-pairs', 'shuffle', 'mapreduce-word-count'],
  ['mapreduce-overview', 'overview', 'mapreduce-text-file'],
  ['mapreduce-hdfs-cluster', 'cluster', 'mapreduce-hdfs-read'],
  ['mapreduce-hdfs-read', 'readPath', 'mapreduce-hdfs-silent'],
  ['mapreduce-hdfs-rebalance', 'disks', 'mapreduce-hdfs-read'],
])('%s offers the diagram %s, but %s does not', (suitable, diagram, unsuitable) => {
  const togglesOf = (name) => listMapReduceToggles(runOf(name).scenario).map((toggle) => toggle.name)
  expect(togglesOf(suitable)).toContain(diagram)
  expect(togglesOf(unsuitable)).not.toContain(diagram)
})
