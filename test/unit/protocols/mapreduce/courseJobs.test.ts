import { describe, expect, test } from 'vitest'
import { COURSE_ASSIGNMENT_JOBS } from '../../../../src/protocols/mapreduce/user-functions/courseJobs.ts'
import { job, publicJob, resultOf } from './support.ts'

const configOf = (id: string) => COURSE_ASSIGNMENT_JOBS.find((courseJob) => courseJob.id === id).config
const linesOf = (id: string) => configOf(id).input.files.map(({ text }) => text.trim().split('\n'))
const tablesOf = (id: string) => linesOf(id).map((lines) => lines.map((line) => line.split(',')))

/** Runs a job with changed settings, and returns the rows of each output file. */
const filesOf = (id: string, change = {}) =>
  resultOf(job({ ...configOf(id), ...change })).output.map(({ pairs }) => pairs)

test.each(COURSE_ASSIGNMENT_JOBS)(
  'the scenario of $id has the code and input that the editor offers',
  ({ id, config }) => {
    const scenario = publicJob(id).config
    expect(Object.fromEntries(Object.keys(config).map((field) => [field, scenario[field]]))).toEqual(config)
  },
)

const byText = (a: unknown, b: unknown) => String(a).localeCompare(String(b), 'en')

describe('the output equals a direct computation', { tags: ['slow'] }, () => {
  test.each([2, 3])('join with %i reducers', (reducers) => {
    const [users, orders] = tablesOf('join')
    const joined = users.flatMap(([id, name]) => orders.filter(([user]) => user === id).map(([, item]) => [name, item]))
    expect(joined).toHaveLength(3)
    expect(filesOf('join', { reducers }).flat().sort(byText)).toEqual(joined.sort(byText))
  })

  test.each([true, false])('top bigrams with combiner: %s', (combiner) => {
    const counts = new Map<string, number>()
    for (const line of linesOf('top-bigrams').flat()) {
      for (const [, bigram] of line.matchAll(/\b(?=(\w+ \w+))/g)) counts.set(bigram, (counts.get(bigram) ?? 0) + 1)
    }
    expect(filesOf('top-bigrams', { combiner })).toEqual([[...counts].sort((a, b) => b[1] - a[1]).slice(0, 2)])
  })

  test('secondary sort, which needs its partition function', () => {
    const readings = tablesOf('secondary-sort').flat()
    const rowsOf = (wanted: string) =>
      readings
        .filter(([city]) => city === wanted)
        .sort((a, b) => Number(b[2]) - Number(a[2]))
        .map(([city, day, degrees]) => [city, JSON.stringify([Number(degrees), day])])
    expect(filesOf('secondary-sort')).toEqual([rowsOf('Rome'), rowsOf('Oslo')])

    const { map, compare, reduce } = configOf('secondary-sort').job
    const scattered = filesOf('secondary-sort', { job: { map, compare, reduce } })
    expect(scattered.map((rows) => rows.some(([city]) => city === 'Oslo'))).toEqual([true, true])
  })

  test('matrix multiplication', () => {
    const [a, b] = tablesOf('matrix')
    const entry = (matrix, i, j) => Number(matrix.find(([row, column]) => +row === i && +column === j)?.[2] ?? 0)
    const product = [1, 2].flatMap((i) =>
      [1, 2].map((k) => [`[${i},${k}]`, entry(a, i, 1) * entry(b, 1, k) + entry(a, i, 2) * entry(b, 2, k)]),
    )
    expect(filesOf('matrix').flat().sort(byText)).toEqual(product)
  })

  const ranksAfter = (repeat: number) =>
    filesOf('pagerank', { job: { ...(configOf('pagerank').job as object), repeat } })
      .flat()
      .sort(byText)
      .map(([, value]) => JSON.parse(String(value))[0])
  const starRanks = (center: number, leaf: number) => [center, leaf, leaf, leaf].map((rank) => expect.closeTo(rank, 12))

  test.each([1, 2, 3])('PageRank after %i rounds', (rounds) => {
    let [center, leaf] = [1, 1]
    for (let round = 0; round < rounds; round++) [center, leaf] = [0.15 + 0.85 * 3 * leaf, 0.15 + (0.85 * center) / 3]
    expect(ranksAfter(rounds)).toEqual(starRanks(center, leaf))
  })

  test('ten rounds of PageRank give the published ranks of Spark’s example SparkPageRank', () => {
    expect(ranksAfter(10)).toEqual(starRanks(1.7380073041193354, 0.7539975652935547))
  })
})
