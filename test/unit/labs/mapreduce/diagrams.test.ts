import { describe, expect, test } from 'vitest'

import { listWorkerMachines } from '../../../../src/labs/hdfs/diagrams/workerMachines.ts'
import { listMapReduceToggles } from '../../../../src/labs/mapreduce/controls/useMapReduceToggles.ts'
import { findLatestExecutionStep, JOB_EXECUTION_STEPS } from '../../../../src/labs/mapreduce/diagrams/executionSteps.ts'
import { listKeysReceivedByReducer } from '../../../../src/labs/mapreduce/model/reduceTasks.ts'
import { simulateHdfsFileWrite } from '../../../../src/page-models/mapreduce/blocks/storedFile.ts'
import { simulateScaleOut } from '../../../../src/page-models/mapreduce/scale-out/jobTimes.ts'
import { arrivalStep, jobLayoutAt, jobViewModelAt, milestoneStep, recordJob, runOf } from './support.ts'

const lastStepOf = (run) => run.recording.steps.at(-1).index
const listsAt = (run, step) =>
  jobViewModelAt(run, step).reduces.map(({ rows }) =>
    listKeysReceivedByReducer(rows)
      .map(([key, values]) => `${key}:${values.map(String).join()}`)
      .join(' '),
  )

describe('the job figure for a list of pairs', { tags: ['slow'] }, () => {
  test('R1: groups the values by key, with a lane for every pair, before any output exists', () => {
    const run = runOf('mapreduce-pairs')
    const step = milestoneStep(run, 'shuffleDone()')
    const { viewModel, layout, shuffle, partitionRows } = jobLayoutAt(run, step)
    expect(listsAt(run, step)).toEqual(['c:2,3,6,8', 'a:1,5', 'b:2,7'])
    expect(layout.focus).toBe('shuffle')
    expect(partitionRows.flat().flatMap(({ tokens }) => tokens)).toHaveLength(8)
    expect(shuffle.map(({ status }) => status)).toEqual(Array(7).fill('here'))
    expect(viewModel.outputs.map(({ status }) => status)).toEqual(['none', 'none', 'none'])
    expect(listsAt(run, milestoneStep(run, 'mapsDone()'))).toEqual(['', '', ''])
  })

  test('R2: shows the pairs before and after the combiner', () => {
    const run = runOf('mapreduce-pairs-combined')
    const { viewModel, partitionRows } = jobLayoutAt(run, milestoneStep(run, 'mapsDone()'))
    expect(viewModel.maps[1].emission.lines.flat().join(' ')).toBe('c,3 c,6')
    expect(partitionRows[1].flatMap(({ tokens }) => tokens.map(({ text }) => text))).toEqual(['c, 9'])
    expect(listsAt(run, lastStepOf(run))).toEqual(['c:2,8,9', 'a:1,5', 'b:2,7'])
  })

  test('R5: opens the shuffle while a map task still runs, and sorts the keys within each reducer', () => {
    const { scenario, config } = runOf('mapreduce-pairs')
    const pairs = ['da', 'cb', 'ba', 'dc'].map((keys, i) => Array.from(keys, (key) => [key, i]))
    const run = recordJob({
      ...scenario,
      config: { ...config, reducers: 2, slowstart: 0.5, input: { pairs } },
      actions: [{ do: 'slow', node: 'w4', factor: 3 }, ...scenario.actions],
    })
    const early = jobLayoutAt(run, arrivalStep(run, 'piece'))
    expect([early.layout.focus, early.viewModel.maps[3].status]).toEqual(['shuffle', 'running'])
    expect(listsAt(run, lastStepOf(run)).sort()).toEqual(['a:0,2 c:1,3', 'b:1,2 d:0,3'])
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

test('H4: each map task runs on a machine that stores its block', () => {
  const run = runOf('mapreduce-hdfs-cluster')
  const machines = listWorkerMachines(run.recording.frame(arrivalStep(run, 'located')), run.config.block_bytes)
  expect(machines.flatMap(({ inputBlocks }) => inputBlocks)).toEqual(['blk_1', 'blk_2', 'blk_3'])
  for (const { blocks, inputBlocks } of machines) expect(blocks).toEqual(expect.arrayContaining(inputBlocks))
})

test.each([
  ['mapreduce-overview', 'overview', 'mapreduce-text-file'],
  ['mapreduce-hdfs-cluster', 'cluster', 'mapreduce-hdfs-read'],
])('%s offers the diagram %s, but %s does not', (suitable, diagram, unsuitable) => {
  const togglesOf = (name) => listMapReduceToggles(runOf(name).scenario).map((toggle) => toggle.name)
  expect(togglesOf(suitable)).toContain(diagram)
  expect(togglesOf(unsuitable)).not.toContain(diagram)
})
