import { describe, expect, test } from 'vitest'
import { findStepNumbersOfKeySteps } from '../../../../src/engine/record/keySteps.ts'
import { buildHdfsViewModel } from '../../../../src/labs/hdfs/model/hdfsViewModel.ts'
import { layOutJobFigure } from '../../../../src/labs/mapreduce/layout/jobLayout.ts'
import { layOutReducerRows } from '../../../../src/labs/mapreduce/layout/keyRows.ts'
import { layOutPartitionPairs, layOutPartitionRows } from '../../../../src/labs/mapreduce/layout/partitionRows.ts'
import { layOutEmittedPairs } from '../../../../src/labs/mapreduce/layout/text/boxText.ts'
import { textWidthInCharacters } from '../../../../src/labs/mapreduce/layout/text/flowTokens.ts'
import { formatReducerRows } from '../../../../src/labs/mapreduce/layout/text/keyGroups.ts'
import { currentJobPhase } from '../../../../src/labs/mapreduce/model/jobPhase.ts'
import { buildPhaseDetails } from '../../../../src/labs/mapreduce/model/phaseDetails.ts'
import { valuesInReduceOrder } from '../../../../src/labs/mapreduce/model/reduceTasks.ts'
import { buildTaskTimelineBars, listMapReduceTimelineLanes } from '../../../../src/labs/mapreduce/timeline/taskBars.ts'
import { jobViewModelAt, type RecordedJob, runOf } from './support.ts'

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

  test.each([
    ['1280 x 720', { width: 880, height: 392 }, 1, false],
    ['1366 x 768', { width: 966, height: 444 }, 1, false],
    ['a projector', { width: 1872, height: 740 }, 2.08, true],
  ])('on %s, every pair and every key → [values] is shown whole', (_, size, zoom, presenting) => {
    const { maps, reduces } = jobViewModelAt(wordCount, keyStepsOf(wordCount)[GROUP_BY_KEY])
    const shape = { maps: 4, reducers: 3, keys: [6, 5, 2], hasBackups: false }
    const layout = layOutJobFigure(size, zoom, shape, 'map', { presenting, hasNodes: false })
    const combined = maps.flatMap((map) =>
      layOutPartitionRows(map, layout).flatMap((row) => layOutPartitionPairs(row, layout)),
    )
    expect(maps.flatMap((map) => layOutEmittedPairs(map, layout)).filter(({ pair }) => pair)).toHaveLength(26)
    expect(combined.filter(({ pair }) => pair)).toHaveLength(16)
    const groups = reduces.map((reduce) => {
      const { rows } = layOutReducerRows(reduce, layout, undefined)
      const wide = rows[0].width / (layout.fontSizes.mono * 0.6)
      return formatReducerRows(
        rows.map(({ row }) => row),
        wide,
      ).texts.map(({ key, values }) => `${key} ${values}`)
    })
    expect(groups).toEqual([
      ['"a" → [1, 3]', '"any" → [1]', '"be" → [2, 2]', '"by" → [1]', '"is" → [2]', '"it" → [2]'],
      ['"let" → [2]', '"name" → [1]', '"not" → [1]', '"or" → [1]', '"other" → [1]'],
      ['"rose" → [1, 3]', '"to" → [2]'],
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
      [...claim.matchAll(/"(\w+)" → \[(.*?)\]/g)].map(([, key, values]) => ({ step: steps[i], key, values })),
    )
    expect(quoted).not.toEqual([])
    for (const { step, key, values } of quoted) {
      const rows = jobViewModelAt(recorded, step).reduces.flatMap((reduce) => reduce.rows)
      expect(valuesInReduceOrder(rows.find(({ word }) => word === key)).join(', ')).toBe(values)
    }
  },
)

test('a long key and a long list are truncated to the width of the box', () => {
  const row = { word: 'a rose by any other name', values: Array(20).fill(12), fresh: [], sum: 240 }
  const { texts, valuesAt } = formatReducerRows([row], 20)
  expect(texts).toEqual([{ key: '"a ros…"', values: '→ [12, 12 …]' }])
  expect(valuesAt + textWidthInCharacters(texts[0].values)).toBeLessThanOrEqual(20)
})

describe('HDFS', () => {
  const atEnd = ({ recording, config }: RecordedJob) => buildHdfsViewModel(recording.frame(recording.length), config)

  test('its timeline shows messages, with lanes for the client and the namenode', () => {
    const { recording } = runOf('mapreduce-hdfs-write')
    expect(buildTaskTimelineBars(recording, recording.length)).toBeUndefined()
    expect(listMapReduceTimelineLanes(recording).slice(0, 3)).toEqual(['client', 'namenode', 'w1'])
  })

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
