import { describe, expect, test } from 'vitest'
import { findStepNumbersOfKeySteps } from '../../../../src/engine/record/keySteps.ts'
import { buildHdfsViewModel } from '../../../../src/labs/hdfs/model/hdfsViewModel.ts'
import { findJobFigureBox } from '../../../../src/labs/mapreduce/layout/jobLayout.ts'
import { layOutReducerRows } from '../../../../src/labs/mapreduce/layout/keyRows.ts'
import {
  bodyOfJobBox,
  layOutTokensInBody,
  tokensOfEmittedPairs,
} from '../../../../src/labs/mapreduce/layout/text/boxText.ts'
import { currentJobPhase } from '../../../../src/labs/mapreduce/model/jobPhase.ts'
import { countMapTasksBeforeBarrier } from '../../../../src/labs/mapreduce/model/mapTasks.ts'
import { buildPhaseDetails } from '../../../../src/labs/mapreduce/model/phaseDetails.ts'
import { valuesInReduceOrder } from '../../../../src/labs/mapreduce/model/reduceTasks.ts'
import { findSubjectsOfHeadline } from '../../../../src/narration/story/subjectsOfHeadline.ts'
import { jobLayoutAt, jobViewModelAt, type RecordedJob, runOf } from './support.ts'

const wordCount = runOf('mapreduce-word-count')
const keyStepsOf = ({ recording, scenario }: RecordedJob) => findStepNumbersOfKeySteps(recording, scenario.beats, true)
const GROUP_BY_KEY = 5

describe('word count in key steps', () => {
  test('the highlighted heading goes through the phases in order', () => {
    const phases = keyStepsOf(wordCount).map((step) =>
      currentJobPhase(jobViewModelAt(wordCount, step), wordCount.recording.step(step)),
    )
    expect(phases).toEqual(['input', 'map', 'combine', 'combine', 'shuffle', 'shuffle', 'reduce', 'output'])
  })

  test('the open columns follow the phases, and the current phase gets about two thirds of the width', () => {
    const figures = keyStepsOf(wordCount).map((step) =>
      jobLayoutAt(wordCount, step, { width: 1366, height: 552 }, { hasNodes: false }),
    )
    expect(figures.map(({ layout }) => layout.focus)).toEqual([
      'input',
      'map',
      'map',
      'map',
      'shuffle',
      'shuffle',
      'output',
      'output',
    ])
    const { bar } = figures[GROUP_BY_KEY].titles.find(({ tense }) => tense === 'now')
    expect(bar.width / 1302).toBeCloseTo(2 / 3, 1)
  })

  test.each([
    ['1366 x 768', { width: 1366, height: 552 }, 1],
    ['1366 x 768 with a side panel', { width: 998, height: 552 }, 1],
    ['1366 x 768 with the Messages drawer', { width: 998, height: 384 }, 1],
    ['a projector', { width: 1872, height: 740 }, 2.08],
  ])('on %s, every pair and every key with its values is shown whole', (_, size, zoom) => {
    const at = (keyStep: number) =>
      jobLayoutAt(wordCount, keyStepsOf(wordCount)[keyStep], size, { zoom, hasNodes: false })
    const countPairs = (rows) => rows.flatMap(({ tokens }) => tokens).filter(({ pill }) => pill).length
    const [mapped, grouped] = [at(3), at(GROUP_BY_KEY)]
    const emitted = mapped.viewModel.maps.map((map) => {
      const body = bodyOfJobBox(findJobFigureBox(mapped.layout, 'map', map.index), mapped.layout)
      return { tokens: layOutTokensInBody(tokensOfEmittedPairs(map), body) }
    })
    expect([emitted, mapped.partitionRows.flat(), grouped.partitionRows.flat()].map(countPairs)).toEqual([26, 16, 16])
    const groups = grouped.viewModel.reduces.map(({ rows, index }) =>
      layOutReducerRows(rows, findJobFigureBox(grouped.layout, 'reduce', index), grouped.layout).rows.map(
        ({ tokens }) => tokens.map(({ text }) => text).join(' '),
      ),
    )
    expect(groups).toEqual([
      ['a 1 3', 'any 1', 'be 2 2', 'by 1', 'is 2', 'it 2'],
      ['let 2', 'name 1', 'not 1', 'or 1', 'other 1'],
      ['rose 1 3', 'to 2'],
    ])
  })

  test('the sidebar lists the data that the step’s reducer has from each map task', () => {
    const step = keyStepsOf(wordCount)[GROUP_BY_KEY]
    const { rows } = buildPhaseDetails(jobViewModelAt(wordCount, step), 'shuffle', wordCount.recording.step(step))
    expect(rows.slice(0, 3).map(({ text }) => text)).toEqual(['("a", 3) ("is", 2)', '("be", 2)', '("be", 2) ("it", 2)'])
  })

  test('the crash scenario counts the same text, with the same result', () => {
    const [plain, crash] = [wordCount, runOf('mapreduce-worker-crash')].map((recorded) => ({
      input: recorded.config.input,
      outputs: jobViewModelAt(recorded, recorded.recording.length).outputs,
    }))
    expect(crash).toEqual(plain)
  })
})

test.each(['word-count', 'pairs', 'pairs-combined', 'hello-world', 'block-boundary', 'average'])(
  'a key → [values] in a headline of %s is in the figure',
  (name) => {
    const recorded = runOf(`mapreduce-${name}`)
    const steps = keyStepsOf(recorded)
    const quoted = recorded.scenario.beats.flatMap(({ claim }, i) =>
      [...claim.matchAll(/“(\w+)” → \[(.*?)\]/g)].map(([, key, values]) => ({ step: steps[i], key, values })),
    )
    expect(quoted).not.toEqual([])
    for (const { step, key, values } of quoted) {
      const rows = jobViewModelAt(recorded, step).reduces.flatMap((reduce) => reduce.rows)
      expect(valuesInReduceOrder(rows.find(({ word }) => word === key)).join(', ')).toBe(values)
    }
  },
)

test('a headline highlights the key that it quotes and the tasks that it names', () => {
  expect(
    findSubjectsOfHeadline('mapreduce', 'Reducer 0 waits at the barrier for “be” from map tasks 6 and 7.'),
  ).toEqual({
    keys: ['be'],
    parts: ['reduce 0', 'output 0', 'map 6', 'partition 6', 'map 7', 'partition 7', 'barrier'],
  })
})

test.each(['Cell [1,2] is 32.', 'Cell [1, 2] is 32.'])('the headline %j follows the key [1,2]', (headline) => {
  expect(findSubjectsOfHeadline('mapreduce', headline).keys).toEqual(['[1,2]'])
})

test('a backup task starts behind the straggler and overtakes it', () => {
  const slow = runOf('mapreduce-slow-worker')
  const [, , , started, won] = keyStepsOf(slow)
  const [first, last] = [started, won - 3].map((step) => jobViewModelAt(slow, step).maps[3].progress)
  expect(first.map(({ worker }) => worker)).toEqual(['w4', 'w5'])
  expect(first[1].fraction).toBeLessThan(first[0].fraction)
  expect(last[1].fraction).toBeGreaterThan(last[0].fraction)
  expect(jobViewModelAt(slow, won).maps[3]).toMatchObject({ worker: 'w5', killed: 'w4', progress: [] })
})

test('a crashed worker’s map task shows the pairs that are lost', () => {
  const crash = runOf('mapreduce-worker-crash')
  const { lostPairs, partitions } = jobViewModelAt(crash, keyStepsOf(crash)[2]).maps[2]
  expect(lostPairs.map(([key]) => key)).toEqual(['be', 'it', 'let'])
  expect(partitions).toBeUndefined()
})

test('the barrier does not count a lost output as done', () => {
  const crash = runOf('mapreduce-worker-fails')
  const { maps } = jobViewModelAt(crash, keyStepsOf(crash)[2])
  expect(maps.map(({ status }) => status)).toEqual(['running', 'done', 'done', 'done'])
  expect(countMapTasksBeforeBarrier(maps, false)).toBe(2)
})

describe('HDFS', () => {
  const atEnd = ({ recording, config }: RecordedJob) => buildHdfsViewModel(recording.frame(recording.length), config)

  test('the size of a block includes its appended records', () => {
    expect(atEnd(runOf('mapreduce-hdfs-append')).files[0].blocks.map(({ bytes }) => bytes)).toEqual([64, 48])
  })

  test('a finished deletion is the client’s last operation', () => {
    const { lastRequest } = atEnd(runOf('mapreduce-hdfs-silent'))
    expect(lastRequest).toMatchObject({ user: 'client', file: 'log.txt', isOver: true })
    expect(lastRequest.words).toMatchInlineSnapshot(`"has deleted log.txt"`)
  })

  test('a tasktracker shows its task only while the task runs', () => {
    const cluster = runOf('mapreduce-hdfs-cluster')
    const busyAt = (step: number) =>
      buildHdfsViewModel(cluster.recording.frame(step), cluster.config)
        .racks.flatMap(({ datanodes }) => datanodes)
        .flatMap(({ name, tasks }) => (tasks.length > 0 ? name : []))
    expect(busyAt(keyStepsOf(cluster)[2])).toEqual(['w1', 'w2', 'w3'])
    expect(busyAt(cluster.recording.length)).toEqual([])
  })
})

test('a headline that lists several words marks none of them', () => {
  expect(findSubjectsOfHeadline('mapreduce', '“Hadoop” and “Hello” occur twice.').keys).toBeUndefined()
  expect(findSubjectsOfHeadline('mapreduce', 'Two pairs for “be” become (“be”, 2).').keys).toEqual(['be'])
})
