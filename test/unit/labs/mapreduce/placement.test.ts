import { expect, test } from 'vitest'
import { sentenceToText } from '../../../../src/engine/record/stepNote.ts'
import { listMapReduceToggles } from '../../../../src/labs/mapreduce/controls/useMapReduceToggles.ts'
import { findJobFigureBox } from '../../../../src/labs/mapreduce/layout/jobLayout.ts'
import { findOriginsOfPairs } from '../../../../src/labs/mapreduce/layout/pairOrigins.ts'
import {
  bodyOfJobBox,
  layOutTokensInBody,
  tokensOfEmittedPairs,
} from '../../../../src/labs/mapreduce/layout/text/boxText.ts'
import { buildJobScene } from '../../../../src/labs/mapreduce/scene.ts'
import { createScenarioFromText } from '../../../../src/labs/mapreduce/textScenario.ts'
import { narratedMapReduceProtocol } from '../../../../src/narration/mapreduce/protocol.ts'
import { explainRecordedRun } from '../../../../src/narration/story/explainRun.ts'
import { overlapArea } from '../../../../src/scene/graphics/geometry.ts'
import { changeLesson } from '../../../support/changedRuns.ts'
import { publicScenario, publicScenarioNames } from '../../../support/scenarios.ts'
import { AREAS, listSceneInputs } from '../../../support/scenes.ts'
import { jobLayoutAt, jobViewModelAt, milestoneStep, recordJob, runOf } from './support.ts'

const wordCount = publicScenario('mapreduce-word-count')
const ownText = createScenarioFromText(
  'Mine',
  'the quick brown fox jumps\nover the lazy dog and\nthe dog sleeps',
  wordCount,
)

const scenesOf = async (scenario) =>
  listSceneInputs(scenario, listMapReduceToggles(scenario)).map((input) => buildJobScene(input))

test.each([
  ['the built-in text', wordCount, ['0 w1', '1 w2', '2 w3', '3 w4']],
  ['the user’s own text', ownText, ['0 w1', '1 w2', '2 w3']],
])('with %s, the key steps show the worker of every task', async (_, scenario, maps) => {
  const [input, placement, ...later] = (await scenesOf(scenario)).map(({ columns }) => columns)
  const framesOf = ({ workers }, kind) =>
    workers.filter(({ holds }) => holds === kind).map(({ indices, worker }) => `${indices} ${worker}`)
  expect([framesOf(input, 'split'), framesOf(placement, 'local')]).toEqual([maps, maps])
  expect(placement.workers.map(({ note }) => note.at(-1))).toEqual(maps.map((_, i) => `stores split ${i}`))
  const reducers = later.find((columns) => framesOf(columns, 'reduce').length > 0)
  expect(framesOf(reducers, 'reduce')).toEqual(['0 w1', '1 w2', '2 w3'])
  const reasons = reducers.workers.filter(({ holds }) => holds === 'reduce').map(({ note }) => note[1])
  expect(reasons).toEqual(['first idle worker', 'idle; w1 busy', 'idle; w1, w2 busy'])
})

test('only the lessons whose authors ask for another view leave the data flow', { tags: ['slow'] }, async () => {
  const leaving = []
  for (const name of publicScenarioNames.filter((name) => name.startsWith('mapreduce-'))) {
    const scenario = publicScenario(name)
    if (scenario.config.input && scenario.beats && (await scenesOf(scenario)).some(({ columns }) => !columns))
      leaving.push(name)
  }
  expect(leaving.sort()).toEqual(['mapreduce-placement', 'mapreduce-placement-replicas'])
})

test('no generated step and no outcome switches the view after a crash', () => {
  const { run, show } = changeLesson('mapreduce-word-count', { actions: [{ do: 'crash', node: 'w1', at_ms: 2000 }] })
  const keySteps = narratedMapReduceProtocol.story.keySteps(run)
  expect(keySteps.map(({ label }) => label)).toContain('New worker')
  expect([show, ...keySteps.map((keyStep) => keyStep.show)].filter(Boolean)).toEqual([])
})

test('a remote read keeps the split in the frame of the worker that stores it', () => {
  const run = runOf('mapreduce-placement')
  const { hosts, workers } = jobLayoutAt(run, milestoneStep(run, 'mapsDone()'))
  const remote = hosts.findIndex(({ read }) => read === 'remote')
  const [split, task] = workers.filter(({ holds, indices }) => holds !== 'reduce' && indices.includes(remote))
  expect([split.holds, split.note[0], task.holds]).toEqual(['split', 'had no free slot', 'map'])
  expect(jobViewModelAt(run, run.recording.length).splits[remote].hosts).toContain(split.worker)
  expect(split.box.x + split.box.width).toBeLessThan(task.box.x)
})

test('every worker is a frame or a chip, and no two frames overlap, also with more splits than workers', () => {
  const run = recordJob({ ...wordCount, config: { ...wordCount.config, workers: 3, split_bytes: 14 } })
  for (const { step } of run.recording.milestones)
    for (const size of [AREAS.desktop.box, AREAS.phone.box]) {
      const { workers, chips } = jobLayoutAt(run, step, size, { hasNodes: false })
      const names = new Set([...workers.map(({ worker }) => worker), ...chips.map(({ address }) => address)])
      expect([...names].sort()).toEqual(['master', 'w1', 'w2', 'w3'])
      expect(workers.filter((a) => workers.some((b) => a !== b && overlapArea(a.box, b.box) > 0.01))).toEqual([])
    }
})

test('the barrier lies behind the reducers, which fetch while it is closed', () => {
  const run = runOf('mapreduce-text-file')
  const { barrier, layout, viewModel } = jobLayoutAt(run, milestoneStep(run, 'mapsDone()') - 5)
  expect(viewModel.reduces.every(({ pieces }) => pieces.includes('here'))).toBe(true)
  expect(barrier.gates.map(({ isOpen }) => isOpen)).not.toContain(true)
  expect(barrier.x).toBeGreaterThan(layout.columns.reduce.x + layout.columns.reduce.width)
  expect(jobLayoutAt(run, milestoneStep(run, 'shuffleDone()')).barrier.isOpen).toBe(true)
})

test('each pair starts at its own occurrence of its word', async () => {
  const { columns } = (await scenesOf(wordCount))[2]
  const { layout, viewModel } = columns
  const body = bodyOfJobBox(findJobFigureBox(layout, 'map', 1), layout)
  const pairs = findOriginsOfPairs(
    layOutTokensInBody(tokensOfEmittedPairs(viewModel.maps[1]), body),
    { split: viewModel.splits[1], shape: viewModel.shape },
    columns.layout,
  )
  expect(pairs.map(({ origin }) => origin.text)).toEqual(['to', 'be', 'or', 'not', 'to', 'be'])
  expect(new Set(pairs.map(({ origin }) => origin)).size).toBe(6)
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
  const [last] = listSceneInputs({ ...scenario, config: { ...scenario.config, ...config } }, []).slice(-1)
  const { reads } = buildJobScene({ ...last, toggles: { workers: true } }).machines
  expect(reads.map(({ isLocal }) => isLocal).sort()).toEqual([0, 1, 2, 3].map((i) => i >= 4 - local))
})

test('the sentences about placement', () => {
  const { recording } = runOf('mapreduce-word-count')
  const { keySteps } = explainRecordedRun(narratedMapReduceProtocol, wordCount, recording)
  const { describeView } = narratedMapReduceProtocol.story
  const inViews = keySteps.flatMap(({ step, label }) =>
    [{}, { workers: true }, { schedule: true }].flatMap((view) => {
      const says = describeView(recording.frame(step), view, {})
      return says ? `${label}, ${Object.keys(view)[0] ?? 'data flow'}: ${sentenceToText(says)}` : []
    }),
  )
  const conclusions = [
    changeLesson('mapreduce-placement', { config: { slots: 2 } }),
    changeLesson('mapreduce-placement-replicas', { config: { replication: 2 } }),
  ].map(({ conclusion }) => conclusion)
  expect([...inViews, ...conclusions]).toMatchSnapshot()
})
