/** @module-tag slow */
import { describe, expect, test } from 'vitest'
import { findEventsOfWord } from '../../../../src/labs/mapreduce/follow-word/wordEvents.ts'
import { job } from '../../protocols/mapreduce/support.ts'
import { arrivalStep, jobLayoutAt, jobViewModelAt, type RecordedJob, recordJob } from './support.ts'

const DESCENDING = '([a, x], [b, y]) => a.localeCompare(b) || y - x'
const BY_NAME = '([a], [b]) => a.localeCompare(b)'

const runWith = (compare: string) =>
  recordJob(
    job({
      input: { text: 'x 9 p\nx 10 q\ny 1 r\nx 9 s\n' },
      reducers: 2,
      job: {
        map: "(file, line) => { const [name, n, tag] = line.split(' '); emit([name, +n], tag) }",
        partition: "([name]) => (name === 'x' ? 1 : 0)",
        compare,
        reduce: "([name], tags) => { if (name === 'x') for (const tag of tags) emit(name, tag) }",
      },
    }),
  )

const endOf = (run: RecordedJob) => jobViewModelAt(run, run.recording.length)
const eventsOf = (run: RecordedJob, word: string) =>
  findEventsOfWord(run.recording, run.recording.length, word, endOf(run).shape)

describe('a job with tuples, partition, compare and several rows per key', { tags: ['slow'] }, () => {
  test('the reducer lists its keys in the order of compare, before and after reduce', () => {
    const run = runWith(DESCENDING)
    for (const { reduces } of [jobViewModelAt(run, arrivalStep(run, 'mapDone')), endOf(run)])
      expect(reduces.map(({ rows }) => rows.map(({ word }) => word))).toEqual([['["y",1]'], ['["x",10]', '["x",9]']])
    expect(endOf(run).reduces.map(({ rows }) => rows.map(({ outputLines }) => outputLines))).toEqual([[0], [1, 2]])
  })

  test('following a tuple leads through its reducer to the rows that its group wrote', () => {
    const run = runWith(DESCENDING)
    const events = eventsOf(run, '["x",9]')
    expect(events.map(({ kind }) => kind)).toEqual(['map', 'combine', 'shuffle', 'reduce', 'output'])
    expect(events.at(-1).reduced.output).toEqual([
      ['x', 'p'],
      ['x', 's'],
    ])
    const { shuffle } = jobLayoutAt(run, run.recording.length, undefined, { markedKey: '["x",9]' })
    expect(shuffle.filter(({ hasMarkedKey }) => hasMarkedKey).map(({ reducer }) => reducer)).toEqual([1])
  })

  test('a key for which reduce emits nothing does not reach the output', () => {
    expect(eventsOf(runWith(DESCENDING), '["y",1]').at(-1)).toMatchObject({ kind: 'reduce', values: [] })
  })

  test('following a key that only reduce emits names the groups that it came from', () => {
    const events = eventsOf(runWith(DESCENDING), 'x')
    expect(events.map(({ kind }) => kind)).toEqual(['reduce', 'output'])
    expect(events[0].reduced.inputKeys).toEqual(['["x",10]', '["x",9]'])
  })

  test('keys that compare equal share one row, and each of them can be followed', () => {
    const run = runWith(BY_NAME)
    expect(endOf(run).reduces[1].rows).toMatchObject([
      { word: '["x",9]', equalWords: ['["x",10]'], values: ['p', 's', 'q'] },
    ])
    expect(eventsOf(run, '["x",10]').at(-1).values).toEqual(['p', 's', 'q'])
  })
})
