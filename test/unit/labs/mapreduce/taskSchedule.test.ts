import { expect, test } from 'vitest'
import { JOB_COLUMNS, listHiddenJobColumns } from '../../../../src/labs/mapreduce/layout/columnWidths.ts'
import { layOutJobFigure } from '../../../../src/labs/mapreduce/layout/jobLayout.ts'
import { buildTaskSchedule, listWorkerEvents } from '../../../../src/labs/mapreduce/model/taskSchedule.ts'
import { mapReduceResult } from '../../../../src/protocols/mapreduce/result.ts'
import { milestoneStep, recordJob, runOf } from './support.ts'

test('the schedule ends at the job time, and shows the backup task that replaced the straggler', () => {
  const { recording } = runOf('mapreduce-slow-worker')
  const end = recording.frame(recording.length)
  const { bars, now_s, isDone } = buildTaskSchedule(end)
  expect([isDone, now_s]).toEqual([true, Number(mapReduceResult(end).makespan_us) / 1e6])
  expect(bars.filter(({ isMap, index }) => isMap && index === 3)).toMatchObject([
    { worker: 'w4', state: 'killed', backup: false },
    { worker: 'w5', state: 'done', backup: true },
  ])
})

test('the schedule shows nothing after the current step', () => {
  const run = runOf('mapreduce-slow-worker')
  const { bars, now_s, isDone } = buildTaskSchedule(run.recording.frame(milestoneStep(run, 'backupTask(m3)')))
  expect(isDone).toBe(false)
  expect(bars.filter(({ state }) => state === 'running').map(({ to_s }) => to_s)).toEqual([now_s, now_s])
  expect(buildTaskSchedule(run.recording.frame(0))).toEqual({ bars: [], now_s: 0, isDone: false })
})

test('the barrier is at the end of the last map task, and appears only then', () => {
  const run = runOf('mapreduce-slow-worker')
  const { bars, barrier_s } = buildTaskSchedule(run.recording.frame(run.recording.length))
  expect(barrier_s).toBe(bars.find(({ backup }) => backup)?.to_s)
  expect(buildTaskSchedule(run.recording.frame(milestoneStep(run, 'backupTask(m3)'))).barrier_s).toBeUndefined()
})

test('the heartbeats of a worker stop at its crash, and the master detects the crash later', () => {
  const { recording } = runOf('mapreduce-worker-crash')
  const events = listWorkerEvents(recording.frame(recording.length), recording)
  const kinds = events.filter(({ worker }) => worker === 'w3').map(({ kind }) => kind)
  expect(kinds).toEqual([...Array(4).fill('heartbeat'), 'crash', 'detected'])
  const crashStep = recording.steps.findIndex(({ kind }) => kind === 'crash') + 1
  const before = listWorkerEvents(recording.frame(crashStep - 1), recording)
  expect(new Set(before.map(({ kind }) => kind))).toEqual(new Set(['heartbeat']))
})

test('tasks that run on one worker at the same time get different slots', () => {
  const { scenario, config } = runOf('mapreduce-word-count')
  const { recording } = recordJob({ ...scenario, config: { ...config, workers: 1, replication: 1 } })
  const { bars } = buildTaskSchedule(recording.frame(recording.length))
  expect(
    bars
      .filter(({ isMap }) => isMap)
      .map(({ slot }) => slot)
      .sort((a, b) => a - b),
  ).toEqual([0, 0, 1, 1])
})

test('the remaining columns fill the width of the hidden columns', () => {
  const job = { maps: 4, reducers: 3, hidden: listHiddenJobColumns(false, false) }
  const { columns, space } = layOutJobFigure({ width: 1366, height: 552 }, 1, job, 'map')
  expect(JOB_COLUMNS.filter((column) => columns[column].width > 0)).toEqual(['split', 'map'])
  expect(columns.map.x + columns.map.width).toBeCloseTo(space.width)
})

test('the pairs of all phases stay open beside the results, except on a phone', () => {
  const job = {
    maps: 3,
    reducers: 2,
    lines: { maps: [3, 3, 2], reducers: [1, 1], measureMap: () => 3, fitsAllPairs: () => true },
    wantsAllPhases: true,
  }
  const openColumns = (width: number) => {
    const { columns } = layOutJobFigure({ width, height: 552 }, 1, job, 'output')
    return JOB_COLUMNS.filter((column) => columns[column].isOpen)
  }
  expect(openColumns(966)).toEqual(['split', 'map', 'partition', 'reduce', 'result'])
  expect(openColumns(390)).toEqual(['reduce', 'result', 'output'])
})
