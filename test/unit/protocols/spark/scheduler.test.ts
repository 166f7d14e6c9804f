import { describe, expect, test } from 'vitest'
import { runModelCheck } from '../../../../src/engine/checker/runModelCheck.ts'
import { resultOfRecorder } from '../../../../src/engine/record/recordedResult.ts'
import { Recorder } from '../../../../src/engine/record/recorder.ts'
import { sentenceToText } from '../../../../src/engine/record/stepNote.ts'
import { ScenarioRun } from '../../../../src/engine/run/run.ts'
import { simulate } from '../../../../src/engine/run/simulation.ts'
import { UserCodeError } from '../../../../src/engine/scenario/userCodeError.ts'
import { getLoadedProtocol } from '../../../../src/narration/registry.ts'
import { narrateStepAsText } from '../../../../src/narration/stepSentence.ts'
import { sizeOfPairInPartitionFile } from '../../../../src/protocols/mapreduce/data/pairs.ts'
import { sparkRecordsSizeInBytes } from '../../../../src/protocols/spark/executor/computeTask.ts'
import { partitionAndShuffleFileStatusesOf } from '../../../../src/protocols/spark/partitionStatus.ts'
import { read, validationErrors } from '../../../support/scenarios.ts'
import { sparkScenarioWithWrongResult } from '../../../support/sparkScenarios.ts'
import { forgetInSparkDriver, simulateWithBug } from '../invariants/support.ts'

const SLOW = { tags: ['slow'] }
const protocol = getLoadedProtocol('spark')
const SUBMIT = { do: 'submit' }
const crash = (node, at_ms) => ({ do: 'crash', node, at_ms })
const recover = (node, at_ms) => ({ do: 'recover', node, at_ms })

const TEXT = 'a b\nb c\nc a\n'
/** Job 0 ends at about 1.8 s, and job 1 at about 2.3 s. */
const CACHED_COUNTS = `const pairs = sc.textFile('words.txt', 3).flatMap((line) => line.split(' ')).map((word) => [word, 1])
const counts = pairs.reduceByKey((a, b) => a + b).cache()
counts.count()
counts.collect()`
const COUNTS = [
  3,
  [
    ['c', 2],
    ['a', 2],
    ['b', 2],
  ],
]

const documentOf = (program, actions = [SUBMIT], { config, ...more } = {}) => ({
  schema: 'clusterscope/1',
  lab: 'spark',
  title: 'A Spark program',
  config: { input: { text: TEXT }, program, ...config },
  actions,
  ...more,
})

/** Runs a program with both drivers, and checks that they agree and that no invariant is violated. */
function run(...arguments_) {
  const scenario = read(documentOf(...arguments_))
  const recorder = new Recorder(protocol, scenario)
  recorder.advance(Number.POSITIVE_INFINITY)
  const result = simulate(protocol, scenario)
  expect(resultOfRecorder(recorder)).toEqual(result)
  expect(Object.values(result.properties)).not.toContain('violated')
  const { recording } = recorder
  const end = recording.frame(recording.length)
  return { ...result, recording, end, stuck: protocol.progress.stuck(end, scenario) }
}

const placements = (tasks) => tasks.map(({ stage, partition, executor }) => `${stage}.${partition} ${executor}`)
const recomputedIn = (tasks) =>
  tasks.flatMap(({ computed }) =>
    computed.flatMap(({ rdd, partition, recomputed }) => (recomputed ? `${rdd}.${partition} ${recomputed}` : [])),
  )

describe('without failures', () => {
  test('no task runs without an action', () => {
    const { status, stages, tasks, end, recording } = run("sc.textFile('a').map((line) => line)\n  .distinct()")
    expect([status, stages, tasks, recording.messages.length]).toEqual(['done', [], [], 0])
    expect([1, 2, 3].map((step) => recording.frame(step).state('driver').definedRdds)).toEqual([0, 2, 3])
    expect(partitionAndShuffleFileStatusesOf(end).partitions.size).toBe(0)
  })

  test('a second job skips the stage before a cached RDD and runs where the partitions are cached', () => {
    const { results, stages, tasks, bytes_read, bytes_recomputed } = run(CACHED_COUNTS)
    expect(results).toEqual(COUNTS)
    expect(stages.map(({ status }) => status)).toEqual(['done', 'done', 'skipped', 'done'])
    expect(placements(tasks.slice(6))).toEqual(['3.0 E1', '3.1 E2', '3.2 E3'])
    expect(tasks.slice(6).flatMap(({ computed }) => computed)).toEqual([])
    expect([bytes_read, bytes_recomputed]).toEqual([TEXT.length, 0])
  })

  test('without cache(), a second job reads the shuffle files again', () => {
    const { stages, tasks, bytes_shuffled, bytes_recomputed } = run(CACHED_COUNTS.replace('.cache()', ''))
    expect(stages[2].status).toBe('skipped')
    expect(recomputedIn(tasks)).toEqual(['3.0 notCached', '3.1 notCached', '3.2 notCached'])
    // Task 0 reads two lines and combines the word b. So each job reads 5 pairs of 8 bytes in 9 blocks.
    expect([bytes_shuffled, bytes_recomputed]).toEqual([2 * (5 * 8 + 9 * 6), 3 * 8])
  })

  test('a task fetches a partition that is cached on another executor', () => {
    const { results, tasks, recording } = run(
      `const create = (value) => sc.parallelize([['k', value]], 1).partitionBy(1).cache()
      const [left, right] = [create(1), create(2)]
      left.keys().union(right.keys()).count()
      left.join(right).collect()`,
    )
    expect(results).toEqual([2, [['k', [1, 2]]]])
    expect(recomputedIn(tasks)).toEqual([])
    const fetches = recording.messages.filter(({ message }) => message.kind === 'fetchBlocks')
    expect(fetches.at(-1).message.task.inputs.map(({ id, executor }) => `${id} ${executor}`)).toEqual([
      'rdd_1_0 E1',
      'rdd_3_0 E2',
    ])
  })

  test('two tasks never compute the same cached partition', () => {
    const { results, tasks } = run('const a = sc.parallelize([1], 1).cache()\na.union(a).collect()')
    expect(results).toEqual([[1, 1]])
    expect(tasks.map(({ computed }) => computed.length)).toEqual([2, 1])
  })

  test('take() starts more jobs until it has enough records', () => {
    const { results, stages } = run('sc.parallelize([1, 2, 3, 4], 4).filter((n) => n > 2).take(1)')
    expect(results).toEqual([[3]])
    expect(stages.map(({ partitions }) => partitions)).toEqual([1, 3])
  })

  test('a second submit starts with an empty cache, and is skipped while the program runs', () => {
    const once = run(CACHED_COUNTS)
    const twice = run(CACHED_COUNTS, [SUBMIT, SUBMIT])
    expect([twice.results, twice.tasks, twice.steps]).toEqual([COUNTS, once.tasks, 2 * once.steps])
    expect(run(CACHED_COUNTS, [SUBMIT, { ...SUBMIT, at_ms: 500 }]).steps).toBe(once.steps)
  })

  test.each([[['a', 1]], [['word', 0.5]], [['x'.repeat(200), 'text']]])(
    '%j has the same size as in MapReduce',
    (pair) => {
      expect(sparkRecordsSizeInBytes([pair])).toBe(sizeOfPairInPartitionFile(pair))
    },
  )
})

describe('with failures', () => {
  test.each([
    ['stays down', [crash('E2', 1900)]],
    ['recovers at once', [crash('E2', 1900), recover('E2', 1901)]],
    ['is separated from the driver', [{ do: 'partition', groups: [['driver', 'E1', 'E3'], ['E2']], at_ms: 1900 }]],
  ])('only the partitions of an executor that %s are recomputed', (_, faults) => {
    const { results, stages, tasks } = run(CACHED_COUNTS, [SUBMIT, ...faults])
    expect(results).toEqual(COUNTS)
    expect(stages[2]).toMatchObject({ status: 'done', tasks: 1 })
    expect(recomputedIn(tasks)).toEqual(['0.1 lost', '1.1 lost', '2.1 lost', '3.1 lost'])
  })

  test('a cached partition is shown as lost from the crash until it is recomputed', () => {
    const { recording, end } = run(CACHED_COUNTS, [SUBMIT, crash('E2', 1900)])
    const statusAt = (step) =>
      partitionAndShuffleFileStatusesOf(recording.frame(step)).partitions.get('rdd_3_1')?.status
    const statuses = Array.from({ length: recording.length + 1 }, (_, step) => statusAt(step))
    expect(statuses.filter((status, i) => status !== statuses[i - 1])).toEqual([
      'computing',
      'cached',
      'lost',
      'computing',
      'cached',
    ])
    expect(partitionAndShuffleFileStatusesOf(end).partitions.get('rdd_3_1')).toMatchObject({
      lostOn: 'E2',
      recomputed: 'lost',
      records: { sample: [['a', 2]] },
    })
  })

  test('a failed fetch tells the driver that an idle executor has crashed', () => {
    const { results, stages, tasks } = run(
      'sc.parallelize([1, 1], 2).map((n) => [0, n]).reduceByKey((a, b) => a + b, 1).collect()',
      [SUBMIT, crash('E2', 815)],
    )
    expect(results).toEqual([[[0, 2]]])
    expect(tasks.map(({ status }) => status)).toEqual(['done', 'done', 'fetchFailed', 'done', 'done'])
    expect(stages.map(({ attempts }) => attempts)).toEqual([2, 2])
  })

  const groups = (...lists) => ({ do: 'partition', groups: lists, at_ms: 500 })
  test.each([
    ['the driver crashes', [crash('driver', 500)], 'The program failed, because the driver crashed'],
    ['every executor crashes', ['E1', 'E2', 'E3'].map((node) => crash(node, 500)), 'has lost every executor'],
    ['the driver is isolated', [groups(['driver'], ['E1', 'E2', 'E3'])], 'has lost every executor'],
  ])('if %s, the run ends with a reason and a remedy that works', (_, faults, reason) => {
    const { results, stuck } = run(CACHED_COUNTS, [SUBMIT, ...faults])
    expect(results).toEqual([])
    expect(sentenceToText(stuck[0].says)).toContain(reason)
    expect(run(CACHED_COUNTS, [SUBMIT, ...faults, ...stuck[0].remedy.actions])).toMatchObject({
      results: COUNTS,
      stuck: [],
    })
  })

  test('the job is aborted when one task has failed 4 times', () => {
    const restarts = [500, 600, 700, 800].flatMap((at_ms) => [crash('E1', at_ms), recover('E1', at_ms)])
    expect(run('sc.parallelize([1]).count()', [SUBMIT, ...restarts], { config: { executors: 1 } })).toMatchObject({
      status: 'failed',
      failure: 'task 0 of stage 0 failed 4 times',
    })
  })

  test('the run ends if the network loses every message', () => {
    expect(run(CACHED_COUNTS, [SUBMIT], { network: { loss: 1 } }).stuck).toHaveLength(1)
  })

  test(
    'lost, duplicated and reordered messages do not change a floating-point sum, and every step is narrated',
    SLOW,
    () => {
      const program = `const sums = sc.parallelize([0.1, 0.2, 0.3, 1e16, -1e16, 0.7], 6).map((n) => [0, n]).reduceByKey((a, b) => a + b, 2).cache()
      sums.collect()
      sums.values().reduce((a, b) => a + b)`
      const { results } = run(program)
      for (let seed = 1; seed <= 30; seed++) {
        const network = { loss: 0.2, duplication: 0.2, latency_ms: { kind: 'exponential', mean: 100 } }
        const faulty = run(program, [SUBMIT, crash('E2', 200 * seed), recover('E2', 300 * seed)], { network, seed })
        expect(faulty.results).toEqual(results)
        for (let step = 1; step <= faulty.steps; step++)
          expect(narrateStepAsText(faulty.recording.step(step), protocol)).not.toMatch(
            /undefined|A timer fires|receives the message/,
          )
      }
    },
  )
})

describe('invariants', () => {
  const verdictsWith = (frame, node, change) => {
    const world = {
      state: (address) => (address === node ? { ...frame.state(node), ...change } : frame.state(address)),
    }
    return protocol.suite.check(world).map(({ holds }) => holds)
  }

  test('detect a wrong result and a needless recomputation', () => {
    const { end } = run(CACHED_COUNTS)
    const { task } = end.state('driver').tasks['1.0.0']
    expect(verdictsWith(end, 'driver', {})).toEqual([true, true])
    expect(verdictsWith(end, 'driver', { results: [4] })).toEqual([false, true])
    expect(verdictsWith(end, 'E2', { running: { task } })).toEqual([true, false])
  })

  test('ResultsAreCorrect fails if a lost partition is recomputed with a changed variable', () => {
    const scenario = sparkScenarioWithWrongResult()
    expect(simulate(protocol, scenario)).toMatchObject({
      results: [2, [1, 20]],
      violations: [{ property: 'ResultsAreCorrect' }],
    })
    expect(simulate(protocol, { ...scenario, actions: [SUBMIT] })).toMatchObject({
      results: [2, [1, 2]],
      violations: [],
    })
  })

  test.each(['cacheLocations', 'mapOutputs'])(
    'OnlyLostDataIsRecomputed fails if the driver forgets its %s',
    (field) => {
      const program = field === 'mapOutputs' ? CACHED_COUNTS.replace('.cache()', '') : CACHED_COUNTS
      expect(simulateWithBug(read(documentOf(program)), forgetInSparkDriver(field))).toMatchObject({
        results: COUNTS,
        violations: [{ property: 'OnlyLostDataIsRecomputed' }],
      })
    },
  )

  test('hold if a variable changes between two actions, which only an uncached RDD notices', { tags: ['slow'] }, () => {
    const program = `let n = 1
      const create = () => sc.parallelize([1], 1).map(() => n)
      const both = create().union(create().cache())
      both.collect()
      n = 2
      both.collect()`
    expect(run(program).results).toEqual([
      [1, 1],
      [2, 1],
    ])
  })

  test.each(['crashes', 'losses', 'duplicates', 'timeouts'])(
    'hold in every order of events with 1 of %s',
    SLOW,
    (bound) => {
      const scenario = read(documentOf(CACHED_COUNTS.replace(', 3)', ', 2)'), [SUBMIT], { config: { executors: 2 } }))
      const report = runModelCheck({
        protocol,
        scenario,
        run: new ScenarioRun(protocol, scenario),
        bounds: { [bound]: 1 },
      })
      expect(report.outcome).toBe('holds')
      expect(report.states).toBeGreaterThan(200)
    },
  )
})

describe('bad input', () => {
  test('an error before the first action is a validation error with its line', () => {
    expect(validationErrors(documentOf("\nsc.textFile('a').cartesian()"))).toEqual([
      expect.stringMatching(/^config.program: .*cartesian.*line 2/),
    ])
  })

  test('an error in a task stops the run with its line', () => {
    const failing = () => run("const lines = sc.textFile('a')\nlines.map((line) => line.x.y)\n  .count()")
    expect(failing).toThrow(UserCodeError)
    expect(failing).toThrow(/line 2/)
  })

  const BUSY_LOOP = 'for (let i = 0; i < 1e5; i++);'
  test.for([
    [
      'the tasks of all executors',
      `sc.parallelize(Array(8).fill(1), 8).filter(() => { ${BUSY_LOOP} return false }).count()`,
    ],
    ['the replays of the driver', `${BUSY_LOOP.repeat(5)} sc.parallelize([], 1).count()`],
    ['tasks without records', 'sc.parallelize([], 64).count()'],
  ])('%s count toward one work limit for the run', SLOW, ([, program]) => {
    const scenario = read(documentOf(program, Array(100).fill(SUBMIT), { config: { executors: 8 } }))
    expect(() => simulate(protocol, scenario)).toThrow(UserCodeError)
    expect(simulate(protocol, { ...scenario, actions: [SUBMIT] }).status).toBe('done')
  })

  test.each([
    [{ input: { files: ['x', 'y'].map((text) => ({ name: 'a', text })) } }, SUBMIT, 'config.input.files[1].name'],
    [{ executors: ['A', 'A'] }, SUBMIT, 'config.executors[1]'],
    [{ executors: ['driver'] }, SUBMIT, 'config.executors[0]'],
    [{ executors: 2 }, crash('E3', 0), 'actions[0].node'],
  ])('%j with %j is refused', (config, action, path) => {
    expect(validationErrors(documentOf('', [action], { config }))).toEqual([expect.stringContaining(path)])
  })
})
