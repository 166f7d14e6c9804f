import { expect, test } from 'vitest'
import { sentenceToText } from '../../../../src/engine/record/stepNote.ts'
import { listMapReduceToggles } from '../../../../src/labs/mapreduce/controls/useMapReduceToggles.ts'
import { buildJobScene } from '../../../../src/labs/mapreduce/scene.ts'
import { createScenarioFromText } from '../../../../src/labs/mapreduce/textScenario.ts'
import { narratedMapReduceProtocol } from '../../../../src/narration/mapreduce/protocol.ts'
import { explainRecordedRun } from '../../../../src/narration/story/explainRun.ts'
import { changeLesson } from '../../../support/changedRuns.ts'
import { publicScenario, publicScenarioNames } from '../../../support/scenarios.ts'
import { listSceneInputs } from '../../../support/scenes.ts'
import { recordJob, runOf } from './support.ts'

const wordCount = publicScenario('mapreduce-word-count')
const ownText = createScenarioFromText(
  'Mine',
  'the quick brown fox jumps\nover the lazy dog and\nthe dog sleeps',
  wordCount,
)

const scenesOf = async (scenario) =>
  (await listSceneInputs(scenario, listMapReduceToggles(scenario))).map((input) => buildJobScene(input))

test.each([
  ['the built-in text', wordCount, ['m0.0 w1', 'm1.0 w2', 'm2.0 w3', 'm3.0 w4']],
  ['the user’s own text', ownText, ['m0.0 w1', 'm1.0 w2', 'm2.0 w3']],
])('with %s, the key steps show the worker of every task', async (_, scenario, maps) => {
  const shown = (await scenesOf(scenario)).flatMap(({ machines }) => machines ?? [])
  expect(
    shown.map(({ cards }) => cards.flatMap(({ tasks }) => tasks.map(({ task }) => `${task.id} ${task.worker}`))),
  ).toEqual([maps, ['r0.0 w1', 'r1.0 w2', 'r2.0 w3']])
  expect(shown[0].messages.filter(({ secondLine, small }) => secondLine && !small)).toHaveLength(maps.length)
})

test('every lesson with a job has a key step on the machines, except the one about HDFS', {
  tags: ['slow'],
}, async () => {
  const without = []
  for (const name of publicScenarioNames.filter((name) => name.startsWith('mapreduce-'))) {
    const scenario = publicScenario(name)
    if (scenario.config.input && scenario.beats && !(await scenesOf(scenario)).some(({ machines }) => machines))
      without.push(name)
  }
  expect(without).toEqual(['mapreduce-hdfs-cluster'])
})

test('with the user’s own text, cut lines are drawn and explained only after map', async () => {
  const { keySteps } = explainRecordedRun(narratedMapReduceProtocol, ownText, recordJob(ownText).recording)
  const firstCut = (await scenesOf(ownText)).findIndex(({ columns }) =>
    columns?.viewModel.splits.some(({ skipped }) => skipped),
  )
  expect(keySteps.slice(0, firstCut + 1).map(({ label }) => label)).toEqual([
    'Input',
    'Placement',
    'Map',
    'Combine',
    'Cut lines',
  ])
})

test.each([
  ['placement', {}, 3],
  ['placement', { slots: 2 }, 4],
  ['placement-replicas', {}, 3],
  ['placement-replicas', { replication: 2 }, 4],
])('the lesson %s with %j ends with %i local reads in its figure', async (name, config, local) => {
  const scenario = publicScenario(`mapreduce-${name}`)
  const [last] = (await listSceneInputs({ ...scenario, config: { ...scenario.config, ...config } }, [])).slice(-1)
  const { reads } = buildJobScene({ ...last, toggles: { workers: true } }).machines
  expect(reads.map(({ isLocal }) => isLocal).sort()).toEqual([0, 1, 2, 3].map((i) => i >= 4 - local))
})

test('the sentences about placement', () => {
  const { recording } = runOf('mapreduce-word-count')
  const { keySteps } = explainRecordedRun(narratedMapReduceProtocol, wordCount, recording)
  const { describeView } = narratedMapReduceProtocol.story
  const inViews = keySteps.flatMap(({ step, label }) =>
    [{}, { workers: true }, { schedule: true }].flatMap((view) => {
      const says = describeView(recording.frame(step), view, /Placement|Reducers/.test(label) ? { workers: true } : {})
      return says ? `${label}, ${Object.keys(view)[0] ?? 'data flow'}: ${sentenceToText(says)}` : []
    }),
  )
  const conclusions = [
    changeLesson('mapreduce-placement', { config: { slots: 2 } }),
    changeLesson('mapreduce-placement-replicas', { config: { replication: 2 } }),
  ].map(({ conclusion }) => conclusion)
  expect([...inViews, ...conclusions]).toMatchSnapshot()
})
