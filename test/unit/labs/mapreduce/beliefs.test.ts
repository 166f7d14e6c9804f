import { expect, test } from 'vitest'
import { findStepNumbersOfKeySteps } from '../../../../src/engine/record/keySteps.ts'
import { mapReduceBeliefs } from '../../../../src/labs/mapreduce/builder/jobOrHdfs.ts'
import { listMapReduceToggles } from '../../../../src/labs/mapreduce/controls/useMapReduceToggles.ts'
import { buildJobScene } from '../../../../src/labs/mapreduce/scene.ts'
import { checkBeliefs } from '../../../../src/scene/beliefs.ts'
import { createStillSceneInput } from '../../../../src/scene/sceneInput.ts'
import { changeLesson } from '../../../support/changedRuns.ts'

const build = (...actions) => changeLesson('mapreduce-build', { actions })
const crash = (node: string, at_ms: number) => ({ do: 'crash', node, at_ms })
const rowsAt = ({ recording }, step: number) =>
  checkBeliefs(mapReduceBeliefs, recording.frame(step), 'master').tables.flatMap(({ rows }) => rows)
const wrongAt = (run, step: number) =>
  rowsAt(run, step).flatMap(({ subject, believed, truth, correction }) =>
    truth ? [[subject, believed, truth, correction]] : [],
  )
const stepOfCrash = ({ recording }) => recording.steps.find(({ kind }) => kind === 'crash').index
const stepOfTimeout = ({ recording }, worker: string) =>
  recording.steps.find(({ milestone }) => milestone?.id === `workerFailed(${worker})`)

test('no belief is wrong in a job without faults', () => {
  const run = build({ do: 'advance', seconds: 10 })
  expect(run.recording.steps.flatMap(({ index }) => wrongAt(run, index))).toEqual([])
  expect(rowsAt(run, run.recording.length).map(({ believed }) => believed)).toEqual([
    ...Array(4).fill('alive'),
    ...['w1', 'w2', 'w3', 'w1', 'w2'].map((worker) => `done on ${worker}`),
  ])
})

test('the master is wrong about a crashed worker and its task until the timeout', () => {
  const run = build(crash('w3', 2000))
  const timeout = stepOfTimeout(run, 'w3').index
  for (const step of [stepOfCrash(run), timeout - 1])
    expect(wrongAt(run, step)).toEqual([
      ['w3', 'alive', 'crashed', 'the timeout'],
      ['Map task 2', 'running on w3', 'lost in the crash', 'the timeout of w3'],
    ])
  expect(wrongAt(run, timeout)).toEqual([])
  expect(rowsAt(run, timeout).find(({ subject }) => subject === 'Map task 2').believed).toBe('running again on w4')
})

test('a crash loses a map output only while a reducer needs it', () => {
  const [early, late] = [build(crash('w3', 5000)), build(crash('w3', 9000))]
  expect(wrongAt(early, stepOfCrash(early))[1].slice(0, 3)).toEqual(['Map task 2', 'done on w3', 'output lost'])
  expect(wrongAt(late, stepOfCrash(late)).map(([subject]) => subject)).toEqual(['w3'])
})

test('a partitioned worker is wrongly believed dead', () => {
  const groups = [['w4'], ['w1', 'w2', 'w3', 'master', 'namenode', 'client']]
  const run = build({ do: 'partition', groups, at_ms: 2000 })
  expect(wrongAt(run, stepOfTimeout(run, 'w4').index)[0].slice(0, 3)).toEqual(['w4', 'dead', 'alive, but partitioned'])
})

test.each([500, 2000, 13_000, 14_600, 20_000])(
  'after a crash at %d ms, the bar has the configured 3 s and ends when the master gives up',
  (at_ms) => {
    const run = build(crash('w4', at_ms))
    const { index, time_us } = stepOfTimeout(run, 'w4')
    for (let step = stepOfCrash(run); step < index; step++)
      expect(rowsAt(run, step)[3].timeout).toMatchObject({ start_us: time_us - 3e6, due_us: time_us })
    expect(rowsAt(run, index)[3].timeout).toBeUndefined()
  },
)

function sceneAt({ recording, scenario }, step: number, box, workers: boolean) {
  const toggles = Object.fromEntries(listMapReduceToggles(scenario).map(({ name, on }) => [name, on]))
  const input = createStillSceneInput(recording.frame(step), scenario.config, box, { ...toggles, workers })
  return buildJobScene(input, { hasBeliefCard: true })
}

test('on a phone, each worker keeps a row with the true state of its tasks', () => {
  const run = build(crash('w3', 2000))
  const statesAt = (step: number) =>
    sceneAt(run, step, { width: 390, height: 260 }, true).rows.cards.map(({ attempts }) =>
      attempts.map(({ id, status }) => `${id} ${status}`).join(),
    )
  expect(statesAt(stepOfCrash(run))).toEqual(['m0.0 running', 'm1.0 running', 'm2.0 lost', ''])
  expect(statesAt(run.recording.length)).toEqual([
    'm0.0 done,r0.0 done',
    'm1.0 done,r1.0 done',
    'm2.0 lost',
    'm2.1 done',
  ])
})

test('in Data flow, a crashed worker keeps a row without heartbeats after its task has moved', () => {
  const run = changeLesson('mapreduce-worker-crash')
  const { columns, heartbeats } = sceneAt(run, stepOfTimeout(run, 'w3').index, { width: 924, height: 540 }, false)
  const frames = columns.workers.toSorted((a, b) => a.box.y - b.box.y)
  expect(frames.map(({ worker }) => worker)).toEqual(['w1', 'w2', 'w3', 'w4'])
  for (const [i, { box }] of frames.slice(1).entries())
    expect(box.y).toBeGreaterThanOrEqual(frames[i].box.y + frames[i].box.height)
  expect(heartbeats.map(({ isSilent }) => isSilent)).toEqual([false, false, true, false])
})

test.each([
  ['mapreduce-worker-crash', 'master', 'Timeout'],
  ['mapreduce-hdfs-silent', 'namenode', 'Timeout runs'],
])('%s has a key step at which the bar of the %s is partly filled', (name, node, label) => {
  const { recording, scenario } = changeLesson(name)
  const steps = findStepNumbersOfKeySteps(recording, scenario.beats, true)
  const frame = recording.frame(steps[scenario.beats.findIndex((keyStep) => keyStep.label === label)])
  const { start_us, due_us } = checkBeliefs(mapReduceBeliefs, frame, node).tables[0].rows.find(
    ({ truth }) => truth,
  ).timeout
  const filled = (frame.now_us - start_us) / (due_us - start_us)
  expect(filled).toBeGreaterThan(0.25)
  expect(filled).toBeLessThan(0.9)
})
