import { expect, test } from 'vitest'
import { buildOutcomeScheduleChart } from '../../../src/labs/mapreduce/diagrams/outcomeScheduleChart.ts'
import { buildMesosRunSchedule } from '../../../src/labs/mesos/layout/runSchedule.ts'
import { createTimeAxis } from '../../../src/ui/diagram/timeAxis.ts'
import { changeLesson, dropInLesson } from '../../support/changedRuns.ts'

const showsSchedule = ({ show }) => show?.schedule === true
const crash = (name, node, at_ms) => changeLesson(name, { actions: [{ do: 'crash', node, at_ms }] })
const barsOf = ({ rows }, title) => rows.find(({ titles }) => titles.includes(title)).bars
const summarize = (bars) => bars.map(({ labels, from_s, to_s }) => [labels[0], Math.round(from_s), Math.round(to_s)])
const mesosChartOf = ({ run }, height = 520) => buildMesosRunSchedule(run, run.end, height)

test('the tasks of a crashed agent end at the crash, and run again only after the master has noticed it', () => {
  const changed = crash('mesos-two-frameworks', 'S1', 2000)
  const chart = mesosChartOf(changed)
  expect(showsSchedule(changed)).toBe(true)
  expect(summarize(barsOf(chart, 'S1'))).toEqual([
    ['H1: lost', 0, 2],
    ['M1: lost', 1, 2],
    ['Crashed while running H1 and M1', 2, 97],
  ])
  expect(summarize(barsOf(chart, 'master'))).toEqual([['Waits for a report from S1', 2, 90]])
  expect(summarize(barsOf(chart, 'S2')).at(-1)).toEqual(['M1: attempt 2', 91, 97])
  expect(chart.marker.label).toBe('Original: 7 s')
  expect(mesosChartOf(changed, 100)).toBeUndefined()
})

test('a lost offer stays open until the next heartbeat', () => {
  const chart = mesosChartOf(dropInLesson('mesos-drf', ({ message, to }) => message.kind === 'offer' && to === 'B'))
  expect(summarize(barsOf(chart, 'Network'))).toEqual([['Message lost: offer(S1)', 1, 1]])
  expect(summarize(barsOf(chart, 'master'))).toEqual([['Resources locked in the offer to B', 1, 15]])
})

test('a framework whose status update is lost does not seem to wait', () => {
  const chart = mesosChartOf(dropInLesson('mesos-blue-file', ({ message }) => message.kind === 'statusUpdate'))
  expect(barsOf(chart, 'MPI')).toEqual([])
})

test('waiting tasks, or a crash after the last task, keep the cluster in view', () => {
  expect(showsSchedule(crash('mesos-two-frameworks', 'MPI', 500))).toBe(false)
  expect(showsSchedule(crash('mesos-two-frameworks', 'S1', 20_000))).toBe(false)
})

test.each(['mesos-drf-contended', 'mesos-drf-priority'])(
  '%s can go on until the master notices a crash',
  { tags: ['slow'] },
  (name) => {
    const actions = [{ do: 'crash', node: 'A', at_ms: 500 }]
    const { suggestion, conclusion } = changeLesson(name, { actions })
    expect(conclusion).toContain('so the offered resources stay locked')
    const longer = changeLesson(name, { actions, edit: (old) => ({ ...old, until_ms: suggestion.until_ms }) })
    expect(longer.reading('started:B')).toMatch(/^[34] of 6/)
    expect(longer.answer(suggestion.measure)).toMatch(/^The agents start \d tasks instead of \d+, because A crashed/)
    expect(longer.run.original.scenario.until_ms).toBe(suggestion.until_ms)
    expect(longer.suggestion?.until_ms).toBeUndefined()
  },
)

test('the schedule of a job with a crashed worker ends at the time in the table', () => {
  const changed = crash('mapreduce-word-count', 'w1', 2000)
  const chart = buildOutcomeScheduleChart(changed.run, 950)
  expect(showsSchedule(changed)).toBe(false)
  expect(chart.now_s).toBeCloseTo(Number.parseFloat(changed.reading('jobTime')), 1)
  expect(barsOf(chart, 'w1')).toMatchObject([
    { look: 'failed', to_s: 2 },
    { from_s: 2, to_s: chart.now_s, labels: ['Crashed', '✕'] },
  ])
  expect(chart.marker.label).toBe('Original: 10.1 s')
})

test('a task that the master assigns to a crashed worker takes no time there', () => {
  const { run } = crash('mapreduce-word-count', 'w1', 480)
  expect(summarize(barsOf(buildOutcomeScheduleChart(run, 950), 'w1'))).toEqual([
    ['Crashed: Map task 0 never started', 0, expect.any(Number)],
  ])
})

test('the axis shortens the wait for a crashed agent, says so, and keeps both attempts on one scale', () => {
  const { axisStep_s, events_s } = mesosChartOf(crash('mesos-two-frameworks', 'S1', 2000))
  const { fractionAt, labels } = createTimeAxis(axisStep_s, events_s)
  expect(labels.map(({ text }) => text)).toEqual(['0 s', '7 s', '90 s', 'not to scale'])
  expect(fractionAt(6)).toBeGreaterThan(0.2)
  expect(fractionAt(97) - fractionAt(91)).toBeCloseTo(fractionAt(6))
  expect(fractionAt(axisStep_s)).toBeCloseTo(1)
})

test('a job with the user’s own code shows its output after a crash', () => {
  const { job } = changeLesson('mapreduce-inverted-index').run.scenario.config
  const changed = changeLesson('mapreduce-word-count', {
    config: { job },
    actions: [{ do: 'crash', node: 'w1', at_ms: 2000 }],
  })
  expect([changed.kind, showsSchedule(changed)]).toEqual(['jobDone', false])
})

test('the schedule of a failover draws one bar for the time in which the standby is the leader', () => {
  const { rows, now_s } = mesosChartOf(changeLesson('mesos-three-masters'))
  const { bars } = rows.find(({ node }) => node === 'master 2')
  expect(bars.map(({ labels }) => labels[0])).toEqual(['Standby', 'Leader'])
  expect(bars[1].to_s).toBe(now_s)
})
