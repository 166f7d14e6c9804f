import * as fc from 'fast-check'
import { beforeAll, describe, expect, test } from 'vitest'
import { mapReduceUserCodeRunner } from '../../../../src/protocols/mapreduce/user-functions/precompute.ts'
import {
  loadMapReduceSandbox,
  tryRunWithinSandboxWorkLimit,
} from '../../../../src/protocols/mapreduce/user-functions/sandbox.ts'
import {
  errorPaths,
  failureOf,
  job,
  jobDocument,
  milestoneStep,
  narrationOf,
  outputPairs,
  record,
  resultOf,
} from './support.ts'

beforeAll(() => loadMapReduceSandbox(() => 0))

const SLOW = { tags: ['slow'] }
const SUM = '(key, values) => values.reduce((a, b) => a + b)'
const COUNT_WORDS = { map: '(file, line) => line.split(" ").filter(Boolean).map((word) => [word, 1])', reduce: SUM }
/** Counts how many keys have each value. */
const COUNT_VALUES = { map: '(file, line) => [["n" + line.split("\\t")[1], 1]]', reduce: SUM }
const DOUBLE = { map: '(file, line) => [[line.split("\\t")[0], 2 * line.split("\\t")[1]]]', reduce: SUM }
const THREE_JOBS = { job: [COUNT_WORDS, { ...DOUBLE, name: 'Double' }, COUNT_VALUES], reducers: 2 }
const THREE_JOBS_OUTPUT = [
  ['n2', 2],
  ['n4', 2],
]

const pageRank = (repeat: number) => ({
  input: { text: 'p\t[0.25,["q","r"]]\nq\t[0.25,["r"]]\nr\t[0.25,["p","s"]]\ns\t[0.25,["p","q","r"]]\n' },
  job: {
    map: '(file, line) => { const [page, rest] = line.split("\\t"); const [rank, links] = JSON.parse(rest); return [[page, links], ...links.map((to) => [to, rank / links.length])] }',
    reduce:
      '(page, got) => [0.15 / 4 + 0.85 * got.filter((x) => typeof x === "number").reduce((a, b) => a + b, 0), got.find(Array.isArray)]',
    repeat,
  },
  reducers: 2,
})

/** Returns the step in which a milestone occurs in the fault-free run of three jobs. */
const stepOf = (milestone: string) => milestoneStep(record(job(THREE_JOBS)), milestone).index

describe('a chain of jobs', () => {
  test('two rounds of PageRank give the ranks of a direct computation', SLOW, () => {
    const result = resultOf(job(pageRank(2)))
    const ranks = outputPairs(result).map(([page, value]) => `${page} ${JSON.parse(value)[0].toFixed(6)}`)
    expect(ranks).toEqual(['p 0.259740', 'q 0.169427', 'r 0.351823', 's 0.219010'])
    expect([result.status, result.violations, result.stuck]).toEqual(['done', [], []])
    // No output value is a number, so there is no total to check.
    expect(result.properties).toMatchObject({ OutputIsDirectCount: 'holds', CountsAddUp: 'undecided' })
  })

  test('ten rounds run without a timeout, and each round reads the bytes that the previous round wrote', SLOW, () => {
    const scenario = job(pageRank(10))
    const { jobs, blocks, makespan_us } = resultOf(scenario)
    const sizeOf = (files) =>
      blocks.filter(({ file }) => files.includes(file)).reduce((sum, { bytes }) => sum + bytes, 0)
    expect(jobs.map(({ round, status }) => [round, status])).toEqual(
      Array.from({ length: 10 }, (_, i) => [i + 1, 'done']),
    )
    for (const [i, round] of jobs.entries()) {
      expect(round.input_files).toEqual(jobs[i - 1]?.output_files ?? ['input'])
      expect([round.hdfs_read_bytes, round.hdfs_written_bytes]).toEqual([
        sizeOf(round.input_files),
        sizeOf(round.output_files),
      ])
    }
    expect(makespan_us).toBeGreaterThan(jobs.reduce((sum, round) => sum + round.makespan_us, 0))
    const kinds = record(scenario).steps.map(({ input }) => Object(input).kind)
    expect(kinds.filter((kind) => kind === 'silence' || kind === 'noAnswer')).toEqual([])
    // One series of pings continues through all jobs, every 3 s.
    expect(kinds.filter((kind) => kind === 'tick').length).toBeLessThanOrEqual(makespan_us / 3e6)
  })

  test('an empty output file gets a map task, and a job’s own number of reducers applies', () => {
    const result = resultOf(job({ input: { text: 'a a\n' }, job: [{ ...COUNT_WORDS, reducers: 3 }, DOUBLE] }))
    expect(result.jobs[1].attempts.map(({ id }) => id)).toEqual(['m0.0', 'm1.0', 'm2.0', 'r0.0'])
    expect(result.output).toEqual([{ reducer: 0, pairs: [['a', 4]] }])
  })

  test('only the first job receives pairs, and later jobs receive a file name and a line', () => {
    const echo = { map: '(a, b) => [[a, b]]', reduce: '(key, values) => values[0]' }
    const { output } = resultOf(
      job({ input: { pairs: [[['k', 7]]] }, job: [echo, { ...echo, map: '(a, b) => [[a, b.split("\\t")]]' }] }),
    )
    expect(output[0].pairs).toEqual([['job1/part-r-00000', '["k","7"]']])
  })

  test('a list of one job runs exactly like that job', () => {
    const result = resultOf(job({ job: [COUNT_WORDS] }))
    expect([result.hash, result.jobs]).toEqual([resultOf(job({ job: COUNT_WORDS })).hash, undefined])
  })

  test('between two jobs, the chain is running and has no output', () => {
    const until_ms = milestoneStep(record(job(THREE_JOBS)), 'chainedJobDone(1)').time_us / 1000 + 1
    const { status, output, makespan_us, jobs } = resultOf(job(THREE_JOBS, [], { until_ms: Math.floor(until_ms) }))
    expect([status, output, makespan_us]).toEqual(['running', [], null])
    expect(jobs.map((item) => item.status)).toEqual(['done', 'waiting', 'waiting'])
  })

  test('the narration says why the data goes through HDFS', { tags: ['slow'] }, () => {
    const { steps } = record(job(THREE_JOBS))
    const from = steps.findIndex(({ notes }) => notes.some(({ line }) => line === 'reduce.emit'))
    const between = steps.slice(stepOf('chainedJobDone(1)') - 1, stepOf('chainedJobStarts(2)'))
    expect([steps[from], ...between].map(narrationOf)).toMatchSnapshot()
  })

  test('after precompute, no job of the chain needs the interpreter', { tags: ['slow'] }, () => {
    const scenario = job({ ...THREE_JOBS, input: { text: 'x y z\ny z\nz\n' }, split_bytes: 5, combiner: true })
    const run = () => [record(scenario), resultOf(scenario)]
    mapReduceUserCodeRunner.precompute(scenario)
    expect(tryRunWithinSandboxWorkLimit(0, run)).toBe(true)
  })
})

describe('failures in a chain', () => {
  test('a failing function names its job, and the later jobs do not run', () => {
    const scenario = job({ job: [COUNT_WORDS, { ...DOUBLE, map: '() => { throw new Error("no") }' }, DOUBLE] })
    const { why, jobs, stuck } = resultOf(scenario)
    expect(why).toMatchInlineSnapshot(`"in job 2 of 3, map task 0 failed 4 times: map, line 1: no"`)
    expect(jobs.map(({ status }) => status)).toEqual(['done', 'failed', 'waiting'])
    expect(stuck[0].remedy ?? []).toEqual([])
  })

  test('after a crash of the master, resubmit continues with the failed job', SLOW, () => {
    const at_step = stepOf('chainedJobStarts(2)') + 3
    const crash = [
      { do: 'crash', node: 'master', at_step },
      { do: 'recover', node: 'master', at_ms: 20_000 },
    ]
    expect(failureOf(job(THREE_JOBS, crash))).toMatchObject({ job: 2, jobCount: 3, cause: { kind: 'crashed' } })
    const result = resultOf(job(THREE_JOBS, [...crash, { do: 'resubmit', at_ms: 30_000 }]))
    expect(outputPairs(result)).toEqual(THREE_JOBS_OUTPUT)
    expect(result.jobs.map(({ attempts }) => attempts.some(({ attempt }) => attempt > 0))).toEqual([false, true, false])
  })

  test('a job fails if the previous output was deleted, and resubmit starts the chain again', SLOW, () => {
    const remove = { do: 'delete', file: 'job1/part-r-00000', at_step: stepOf('chainedJobDone(1)') }
    expect(failureOf(job(THREE_JOBS, [remove]))).toMatchObject({ job: 2, cause: { kind: 'inputMissing' } })
    const result = resultOf(job(THREE_JOBS, [remove, { do: 'resubmit', at_ms: 30_000 }]))
    expect([result.status, outputPairs(result)]).toEqual(['done', THREE_JOBS_OUTPUT])
  })

  test('only one job waits for a crashed worker', SLOW, () => {
    const { jobs } = resultOf(job(THREE_JOBS, [{ do: 'crash', node: 'w1', at_step: stepOf('chainedJobStarts(2)') }]))
    const statesOnW1 = jobs.map(({ attempts }) =>
      attempts.filter(({ node }) => node === 'w1').map(({ state }) => state),
    )
    expect([statesOnW1[1], statesOnW1[2], jobs[2].status]).toEqual([['lost'], [], 'done'])
  })

  test('a straggler in a later job gets a backup task', SLOW, () => {
    const slow = { do: 'slow', node: 'w1', factor: 100, at_step: stepOf('chainedJobDone(1)') }
    const result = resultOf(job({ ...THREE_JOBS, speculative: true }, [slow]))
    expect(result.jobs[1].attempts.some(({ backup, state }) => backup && state === 'done')).toBe(true)
    expect(outputPairs(result)).toEqual(THREE_JOBS_OUTPUT)
  })

  test('with crashes and delayed messages, the output equals a direct computation', SLOW, async () => {
    const words = fc.array(fc.constantFrom('a', 'b', 'c', 'd', 'e\n'), { maxLength: 25 })
    const crash = fc.record({
      node: fc.constantFrom('w1', 'w2', 'w3', 'w4', 'master', 'client'),
      at_ms: fc.integer({ min: 0, max: 12_000 }),
      down_ms: fc.integer({ min: 1, max: 20_000 }),
    })
    const run = fc.record({
      words,
      crashes: fc.uniqueArray(crash, { maxLength: 3, selector: ({ node }) => node }),
      reducers: fc.tuple(...[0, 1, 2].map(() => fc.integer({ min: 1, max: 3 }))),
      repeat: fc.integer({ min: 1, max: 3 }),
      speculative: fc.boolean(),
      combiner: fc.boolean(),
      seed: fc.nat(1000),
    })
    const check = ({ words, crashes, reducers, repeat, seed, ...config }) => {
      const jobs = [COUNT_WORDS, { ...DOUBLE, repeat }, COUNT_VALUES].map((item, i) => ({
        ...item,
        reducers: reducers[i],
      }))
      const faults = crashes
        .flatMap(({ node, at_ms, down_ms }) => [
          { do: 'crash', node, at_ms },
          { do: 'recover', node, at_ms: at_ms + down_ms },
        ])
        .sort((a, b) => a.at_ms - b.at_ms)
      const input = { text: `${words.join(' ')}\n` }
      // A few messages take longer than a whole job, so they arrive during a later job.
      const latency_ms = { kind: 'pareto', xm: 10, alpha: 0.8 }
      const result = resultOf(
        job(
          { ...config, input, job: jobs, workers: 4, split_bytes: 16, block_bytes: 16, heartbeat_s: 1, timeout_s: 3 },
          [...faults, ...[200_000, 400_000].map((at_ms) => ({ do: 'resubmit', at_ms }))],
          { seed, network: { latency_ms } },
        ),
      )
      const counts = [...new Set(words)]
        .map((word) => words.filter((other) => other === word))
        .map(({ length }) => `n${length * 2 ** repeat}`)
      const expected = [...new Set(counts)].sort().map((key) => [key, counts.filter((count) => count === key).length])
      expect([result.status, result.violations, outputPairs(result)]).toEqual(['done', [], expected])
      expect(result.properties).toMatchObject({ OutputIsDirectCount: 'holds' })
    }
    await fc.assert(fc.property(run, check), { seed: 35, numRuns: 60 })
  })
})

describe('the limits of a chain', () => {
  test.each([
    ['more than 30 jobs', { job: [COUNT_WORDS, { ...DOUBLE, repeat: 30 }] }],
    ['too many splits', { job: { ...DOUBLE, repeat: 30 }, input: { text: 'x'.repeat(67) }, split_bytes: 1 }],
    ['too many bytes', { job: { ...DOUBLE, repeat: 30 }, input: { text: 'x'.repeat(266_667) } }],
    ['too many fetches in a later job', { job: { ...DOUBLE, repeat: 3 }, reducers: 100 }],
  ])('a chain with %s is refused', (_, config) => {
    expect(errorPaths(jobDocument(config))).toEqual(['config.job'])
  })

  test('a job fails at once if the previous job wrote too much', SLOW, () => {
    const grow = {
      map: '(file, line) => [["k", line.slice(2).repeat(10)]]',
      reduce: '(key, values) => values[0]',
      repeat: 30,
    }
    const scenario = job({ job: grow, input: { text: 'k\tx\n' } })
    expect(mapReduceUserCodeRunner.precompute(scenario).size).toBeGreaterThan(0)
    expect(failureOf(scenario)).toMatchObject({ job: 7, cause: { kind: 'chainLimit', unit: 'bytes', limit: 266_666 } })
    expect(resultOf(scenario).why).toMatchInlineSnapshot(
      `"in job 7 of 30, the input is too large to simulate. Each job of this chain may have at most 266666 input bytes, but this job has 1000003"`,
    )
  })
})
