/** @module-tag slow */
import { range } from 'd3-array'
import { expect, test } from 'vitest'
import { sentenceToText } from '../../../../src/engine/record/stepNote.ts'
import { describeLiveChange } from '../../../../src/page-models/live/describeLiveChange.ts'
import { liveMesosLargeTaskTopic } from '../../../../src/page-models/live/topics/mesos.ts'
import { changeLiveSettings, startLive, watchLive } from '../../../support/liveSystems.ts'

test('the replay of a long wait leaves out a crashed agent, and the other agents keep their names', async () => {
  const session = await startLive('mesos')
  session.changeNode('down', 'S1')
  const { config, beats } = watchLive('mesos', session, 400).at(-1).incident.scenario
  expect(config.agents.map(({ name }) => name)).toEqual(['S2', 'S3', 'S4', 'S5', 'S6'])
  expect(beats[0].claim).toContain('the crashed agent S1')
})

test('settings that meet the goals cause no incident', async () => {
  const session = await startLive('mesos', 'load=75&task=30')
  expect(watchLive('mesos', session, 120).at(-1).incident).toBeUndefined()
})

test('the figure lists accepted and declined offers', async () => {
  const offers = watchLive('mesos', await startLive('mesos'), 120).flatMap(({ figure }) => figure.offers)
  expect(new Set(offers.map(({ isAccepted }) => isAccepted))).toEqual(new Set([true, false]))
})

test('a change of the settings drops the incident of the old settings', async () => {
  const session = await startLive('mesos')
  expect(watchLive('mesos', session, 120).at(-1).incident).toBeDefined()
  changeLiveSettings(session, { task: 30 })
  expect(session.snapshot().incident).toBeUndefined()
})

test.each([
  [4, ['met', 'missed']],
  [15, ['met', 'met']],
  [60, ['missed', 'met']],
])('at full load, tasks of %i s give the measured goals %j', async (task, expected) => {
  const { goals } = watchLive('mesos', await startLive('mesos', `task=${task}`), 12).at(-1)
  expect(goals.map((status) => (status === 'met' ? status : 'missed'))).toEqual(expected)
})

test('a large task of Pregel fills three CPUs of one agent in the figure', async () => {
  const snapshots = watchLive('mesos-large', await startLive('mesos-large', 'rule=1&minimum=3&task=15'), 30)
  const counts = snapshots.map(
    ({ figure }) => figure.tasks.filter(({ agent, framework }) => agent === 'S1' && framework === 'Pregel').length,
  )
  expect(new Set(counts)).toEqual(new Set([0, 3]))
  for (const { figure } of snapshots)
    expect(new Set(figure.tasks.map(({ agent, cpu }) => `${agent} ${cpu % figure.cpusPerAgent}`)).size).toBe(
      figure.tasks.length,
    )
})

test('a task that a crash returns to the queue waits from then on, not from the arrival of its job', async () => {
  const session = await startLive('mesos-large', 'rule=2&minimum=3&task=15')
  const isRunningAll = ({ figure }) =>
    figure.waitingTasks.Pregel === 0 && figure.tasks.some(({ framework }) => framework === 'Pregel')
  while (!isRunningAll(session.snapshot())) session.advance(1)
  session.advance(10)
  for (const { id } of session.snapshot().nodes) session.changeNode('down', id)
  while (session.snapshot().figure.waitingTasks.Pregel === 0) session.advance(1)
  session.advance(100)
  expect(session.snapshot().series.wait.at(-1)).toBeGreaterThanOrEqual(89)
  expect(session.snapshot().series.wait.at(-1)).toBeLessThanOrEqual(101)
})

test('the sentence does not report a shorter wait while the gauge shows a longer one', () => {
  const measured = { before: { wait: 40 }, after: { wait: 20 }, noise: {}, isFinal: false }
  const change = { setting: 'minimum', from: 3, to: 4 }
  const textAt = (wait) =>
    sentenceToText(describeLiveChange(liveMesosLargeTaskTopic, change, { ...measured, shown: { wait } }))
  expect(textAt(25)).toContain('start sooner')
  expect(textAt(52)).not.toContain('start sooner')
})

test('the sentence explains a wait that still rises after a good change', () => {
  const change = { setting: 'task', from: 30, to: 15 }
  const textAt = (wait, isFinal) =>
    sentenceToText(
      describeLiveChange(liveMesosLargeTaskTopic, change, {
        before: { wait: 59 },
        after: { wait },
        noise: {},
        isFinal,
      }),
    )
  expect(textAt(111, false)).toContain('already waiting')
  expect(textAt(111, true)).not.toContain('already waiting')
  expect(textAt(30, false)).not.toContain('already waiting')
})

test('with DRF alone, the sentence says why Pregel still starves', async () => {
  const session = await startLive('mesos-large', '')
  session.changeSettings({ ...session.snapshot().settings, rule: 1 })
  const texts = watchLive('mesos-large', session, 12).map(({ sentence }) => sentenceToText(sentence))
  expect(texts.at(-1)).toContain('too small')
  expect(texts.join()).not.toContain('at first')
})

test.each([
  ['rule=1&minimum=3&task=15', undefined],
  ['rule=1&minimum=4&task=15', 'needs only 3 CPUs'],
  ['rule=1&minimum=2&task=15', 'saves up CPUs?'],
  ['rule=0&minimum=3&task=15', 'Hadoop gets every offer'],
  ['rule=1&minimum=3&task=30', undefined],
  ['rule=1&minimum=3&task=60', undefined],
  ['rule=1&minimum=3&task=120', 'end sooner'],
  ['rule=2&minimum=3&task=15', 'protects Hadoop'],
])('the settings %s have a hint only if they do not keep the goals met', async (url, expected) => {
  const sessions = await Promise.all([1, 2, 3].map((seed) => startLive('mesos-large', `${url}&seed=${seed}`)))
  const hint = liveMesosLargeTaskTopic.findHint(sessions[0].snapshot().settings)
  expect(hint).toEqual(expected && expect.stringContaining(expected))
  // The first missed goal decides the result, so the rest of the run is not simulated.
  const keepsGoalsMet = (session) =>
    range(400).every(() => watchLive('mesos-large', session, 1)[0].goals.every((status) => status === 'met'))
  expect(sessions.every(keepsGoalsMet)).toBe(expected === undefined)
})

test.each([
  ['rule=1&minimum=3&task=120', ['missed', 'met', 'met'], /longest wait reached (9|1\d)\d s/],
  ['rule=2&minimum=3&task=30', ['met', 'missed', 'met'], /lowest use reached 0 CPUs/],
])('the settings %s miss only one goal, even while its gauge is within the limit', async (url, expected, text) => {
  for (const { goals, failedTests, series } of watchLive('mesos-large', await startLive('mesos-large', url), 30)) {
    expect(goals).toEqual(expected)
    const i = expected.indexOf('missed')
    const { gaugeLabel, worst, age_s } = failedTests[i]
    expect(`${gaugeLabel} reached ${worst}`).toMatch(text)
    const points = series[liveMesosLargeTaskTopic.gauges[i].name]
    expect(Math.ceil(points.at(-1 - age_s / liveMesosLargeTaskTopic.sample_s))).toBe(Number.parseInt(worst, 10))
  }
})

test('a failed test of earlier settings does not count against new settings', async () => {
  const session = await startLive('mesos-large', 'rule=1&minimum=3&task=120')
  session.changeSettings({ ...session.snapshot().settings, minimum: 4 })
  expect(session.snapshot().failedTests.filter(Boolean)).toEqual([])
})

test('the figure shows declined offers when the sentence says that Pregel declines', async () => {
  const session = await startLive('mesos-large', '')
  session.changeSettings({ ...session.snapshot().settings, rule: 1 })
  const snapshots = watchLive('mesos-large', session, 12)
  const { figure } = snapshots.find(({ sentence }) => sentenceToText(sentence).includes('declines'))
  expect(figure.offers).toContainEqual({ framework: 'Pregel', isAccepted: false })
})

test.each([35, 45])('%i samples after the starvation ends, a doubled wait is not called chance', async (samples) => {
  const session = await startLive('mesos-large')
  changeLiveSettings(session, { rule: 1, minimum: 3, task: 15 })
  watchLive('mesos-large', session, samples)
  changeLiveSettings(session, { task: 120 })
  const doubled = watchLive('mesos-large', session, 60).filter(
    ({ series, before }) => series.wait.at(-1) > 2 * before.wait,
  )
  expect(doubled.length).toBeGreaterThan(0)
  expect(doubled.map(({ sentence }) => sentenceToText(sentence)).join()).not.toContain('possibly by chance')
})

test.each([
  [15, ['met', 'met', 'met']],
  [120, ['missed', 'met', 'pending']],
])('tasks of %i s get the verdicts %j after at most 2 s of fast-forwarding', async (task, goals) => {
  const session = await startLive('mesos-large')
  expect(session.snapshot().isFastForwarding).toBe(false)
  changeLiveSettings(session, { rule: 1, minimum: 3, task })
  expect(session.snapshot().isFastForwarding).toBe(true)
  session.advance(2 * liveMesosLargeTaskTopic.fastForwardSpeed)
  expect(session.snapshot()).toMatchObject({ isFastForwarding: false, goals })
})
