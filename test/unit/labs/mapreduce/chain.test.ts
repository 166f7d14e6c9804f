import { beforeAll, describe, expect, test } from 'vitest'
import { filterWordEventsByJob, findEventsOfWord } from '../../../../src/labs/mapreduce/follow-word/wordEvents.ts'
import { listBoxesAtArrival } from '../../../../src/labs/mapreduce/layout/activeBoxes.ts'
import {
  lastStepOfDisplayedJob,
  processingOptionsOfEachJob,
} from '../../../../src/labs/mapreduce/model/displayedJob.ts'
import { loadMapReduceSandbox } from '../../../../src/protocols/mapreduce/user-functions/sandbox.ts'
import { job } from '../../protocols/mapreduce/support.ts'
import { arrivalStep, jobViewModelAt, type RecordedJob, recordJob, stepWhere } from './support.ts'

const SUM = '(key, values) => values.reduce((a, b) => a + b)'
const JOBS = [
  { map: '(file, line) => line.split(" ").map((word) => [word, 1])', reduce: SUM, reducers: 2 },
  { map: '(file, line) => [[line.split("\\t")[0], 10 * line.split("\\t")[1]]]', reduce: SUM },
]

let run: RecordedJob
beforeAll(async () => {
  await loadMapReduceSandbox(() => 0)
  run = recordJob(job({ input: { text: 'a b a\n' }, job: JOBS, workers: 1 }))
})

const milestone = (id: string) => stepWhere(run, (step) => step.milestone?.id === id)
const secondJobAccepted = () => arrivalStep(run, 'submit', ({ chain }) => chain?.job === 2)
const outputAt = (step: number) => jobViewModelAt(run, step).outputs.map(({ pairs }) => pairs)

describe('the page shows one job of a chain at a time', () => {
  test('the first job’s output files become the second job’s input splits', () => {
    expect(outputAt(milestone('chainedJobDone(1)'))).toEqual([[['b', 1]], [['a', 2]]])
    const { splits, reduces, chain } = jobViewModelAt(run, secondJobAccepted())
    expect(splits.map(({ text, hosts }) => [text.trim(), hosts])).toEqual([
      ['b 1', ['w1']],
      ['a 2', ['w1']],
    ])
    expect([reduces.length, chain.map(({ status }) => status)]).toEqual([1, ['done', 'running']])
    expect(outputAt(run.recording.length)).toEqual([
      [
        ['a', 20],
        ['b', 10],
      ],
    ])
  })

  test('a task of the second job does not show the pairs of the first job’s task with the same id', () => {
    const { maps } = jobViewModelAt(run, milestone('chainedJobStarts(2)'))
    expect(maps.map(({ status, partitions }) => [status, partitions])).toEqual([
      ['running', undefined],
      ['running', undefined],
    ])
  })

  test('a delayed message of the first job highlights no task of the second job', () => {
    const viewModel = jobViewModelAt(run, milestone('chainedJobStarts(2)'))
    const boxesOf = (createMessage) => [1, 2].map((i) => listBoxesAtArrival(createMessage(i), viewModel))
    expect(boxesOf((i) => ({ kind: 'assignMap', task: 0, chain: { run: i, job: i } }))).toEqual([[], ['map 0']])
    expect(boxesOf((i) => ({ kind: 'located', reader: `m0.0@${i}` }))).toEqual([[], ['map 0']])
  })

  test('a job is displayed until the master accepts the next job', () => {
    const { recording } = run
    const next = secondJobAccepted()
    const lastSteps = [0, next - 1, next].map((step) => lastStepOfDisplayedJob(recording, recording.length, step))
    expect(lastSteps).toEqual([next - 1, next - 1, recording.length])
  })

  test('a key is followed through each job with that job’s functions', () => {
    const events = findEventsOfWord(run.recording, run.recording.length, 'a', ...processingOptionsOfEachJob(run.config))
    const valuesIn = (position: number) =>
      filterWordEventsByJob(events, position).map(({ kind, values }) => `${kind} ${values.join()}`)
    expect(valuesIn(1)).toEqual(['map 1,1', 'combine 1,1', 'shuffle 1,1', 'reduce 2', 'output 2'])
    expect(valuesIn(2)).toEqual(['map 20', 'combine 20', 'shuffle 20', 'reduce 20', 'output 20'])
  })
})
