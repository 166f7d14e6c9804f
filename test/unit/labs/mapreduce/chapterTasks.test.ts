import { max, sum } from 'd3-array'
import { expect, test } from 'vitest'
import { evaluateTaskInRun } from '../../../../src/engine/lecture/task.ts'
import { buildTaskScheduleChart } from '../../../../src/labs/mapreduce/diagrams/taskScheduleChart.ts'
import { getLoadedProtocol } from '../../../../src/narration/registry.ts'
import { checkTaskInRun } from '../../../../src/page-models/checkTask.ts'
import { publicLecture } from '../../../support/lectures.ts'
import { publicScenario } from '../../../support/scenarios.ts'
import { jobViewModelAt, milestoneStep, recordJob } from './support.ts'

const stops = (await publicLecture('chapter-mapreduce')).sections.flatMap(({ stops }) => stops)

function attempt(title: string, config: object, ...actions: object[]) {
  const { scenario: old, beats } = stops.find((stop) => stop.title === title)
  const scenario = { ...old, config: { ...old.config, ...config }, actions: [...old.actions, ...actions] }
  const verdicts = evaluateTaskInRun(beats.at(-1).task.goals, getLoadedProtocol('mapreduce'), scenario, 10_000)
  return { run: recordJob(scenario), verdicts }
}
const chartOf = ({ recording }, cursor = recording.length) =>
  buildTaskScheduleChart({ recording, frame: recording.frame(cursor) }, 1000)

test.each([
  ['word, 1', 'values', 'The value 1'],
  ['file, word', 'values', 'your key is the file'],
  ['word, line', 'values', 'needs the values A and C'],
  ['word, file', 'values.reduce((sum, n) => sum + n, 0)', 'still adds'],
  ['word, file', 'values[0]', 'as one list'],
])('an index that emits (%s) and reduces to %s is told why it is wrong', { tags: ['slow'] }, (pair, result, reason) => {
  const map = `(file, line) => { for (const word of line.split(' ')) emit(${pair}) }`
  const { verdicts } = attempt('Your own job', { job: { map, reduce: `(key, values) => { emit(key, ${result}) }` } })
  expect(verdicts.find(({ met }) => !met).reason).toContain(reason)
})

test('the skew task is solved exactly if no reducer gets more than 4 pairs', { tags: ['slow'] }, () => {
  for (const reducers of [2, 3, 4, 5])
    for (const partitioner of ['firstLetter', 'hash'])
      for (const combiner of [false, true]) {
        const { run, verdicts } = attempt('Even out the load', { reducers, partitioner, combiner })
        const { reduces } = jobViewModelAt(run, run.recording.length)
        expect(verdicts[0].met).toBe(max(reduces, ({ rows }) => sum(rows, ({ values }) => values.length)) <= 4)
      }
})

test.each([
  [5, 'hash', '“the” and “ship”'],
  [5, 'firstLetter', 'nearby letters'],
  [3, 'hash', 'How many reducers'],
])('%i reducers with a combiner and the partitioner %s are told why they fail', (reducers, partitioner, reason) => {
  expect(attempt('Even out the load', { reducers, partitioner, combiner: true }).verdicts[0].reason).toContain(reason)
})

test.each([
  ['[sum / n, 1]', 'average of averages'],
  ['[sum / n, n]', 'Only reduce may divide'],
  ['[sum, 1]', 'Add the counts too'],
  ['values[0]', 'their sum and their count'],
  ['[sum, n]', undefined],
])('a combiner that emits %s gets the feedback %s', (value, reason) => {
  const { job } = stops.find(({ title }) => title === 'Repair the combiner').scenario.config
  const combine = `(city, values) => {
    const [sum, n] = values.reduce(([a, b], [c, d]) => [a + c, b + d])
    emit(city, ${value})
  }`
  const { verdicts } = attempt('Repair the combiner', { job: { ...job, combine } })
  expect(verdicts.find(({ met }) => !met)?.reason).toEqual(reason && expect.stringContaining(reason))
})

test('a job that runs again after a crash of the master has both runs on one time axis', () => {
  const { rows } = chartOf(recordJob(stops.find(({ title }) => title === 'The master crashes').scenario))
  expect(rows[0].bars.map(({ labels }) => labels[0])).toEqual(['Crashes, restarts and aborts the job'])
  const [first, again] = rows[4].bars
  expect(first.from_s).toBe(0)
  expect(again.from_s).toBeGreaterThan(rows[0].bars[0].to_s)
})

test.each(['w1', 'w2', 'w3', 'w4', 'w5', 'w6'])(
  'no result waits for %s if it crashes after the shuffle',
  { tags: ['slow'] },
  (node) => {
    const at_step = milestoneStep(attempt('A crash during reduce', {}).run, 'shuffleDone()')
    const { run, verdicts } = attempt('A crash during reduce', {}, { do: 'crash', node, at_step })
    expect(chartOf(run).rows.flatMap(({ bars }) => bars.flatMap(({ labels }) => labels))).not.toContain('Timeout')
    expect(verdicts[0].met).toBe(node < 'w4')
    if (node >= 'w4') expect(verdicts[0].reason).toContain(node === 'w4' ? 'already fetched' : 'No unfinished task')
  },
)

test('the time axis keeps its length when the straggler crashes', () => {
  const { run } = attempt('A useful crash', {}, { do: 'crash', node: 'w4', at_ms: 26800 })
  const crash = run.recording.steps.findIndex(({ kind }) => kind === 'crash')
  expect([crash - 1, crash + 2, undefined].map((cursor) => chartOf(run, cursor).axisStep_s)).toEqual([36, 36, 36])
})

test.each(['w1', 'w2', 'w3'])(
  'a run that a crash of %s makes slower does not look shorter',
  { tags: ['slow'] },
  (node) => {
    const [before, after] = [[], [{ do: 'crash', node, at_ms: 26800 }]].map((actions) =>
      chartOf(attempt('A useful crash', {}, ...actions).run),
    )
    expect(after.now_s).toBeLessThan(after.axisStep_s)
    expect(after.now_s / after.axisStep_s).toBeGreaterThanOrEqual(before.now_s / before.axisStep_s)
  },
)

test('the only line to a reducer that starts again comes from the map task that ran again', () => {
  const { rows, links } = chartOf(recordJob(stops.find(({ title }) => title === 'A task that runs twice').scenario))
  expect(links).toHaveLength(1)
  const [{ from, to }] = links
  expect(rows[from.row].bars.find(({ to_s }) => to_s === from.time_s).labels[0]).toContain('again')
  expect(rows[to.row].bars.map(({ labels }) => labels[0])).toContain('Fetch')
})

test('a task can have functions only where the panel can edit them', () => {
  const { scenario, beats } = stops.find(({ title }) => title === 'Your own job')
  expect(checkTaskInRun(beats[0].task, scenario, 0)).toBeUndefined()
  for (const other of ['chord-join-50', 'mapreduce-hdfs-write'])
    expect(checkTaskInRun(beats[0].task, publicScenario(other), 0)).toContain('"functions"')
})
