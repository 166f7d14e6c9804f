/** @module-tag slow */
import { expect, it } from 'vitest'
import { changeExerciseField, solveTypedProblem } from '../../../src/problems/definition.ts'
import { gradeProblemAnswers } from '../../../src/problems/marking.ts'
import { expectPercentage } from '../../../src/problems/problem.ts'
import { expectStepsInRun } from './support.ts'
import { enter, loadExercise, solveTyped } from './typedValues.ts'

const CHORD = { m: '6', nodes: 'N1, N8, N14, N21, N32, N38, N42, N48, N51, N56', firstFinger: '1' }
const SHUFFLE = { reducers: '2', combiner: 'off', partitioner: 'firstLetter' }
const HDFS = { block: '128 MB', replication: '3', racks: '3 x 2', writer: 'client' }
const HASHING = { size: '100', servers: 'A: 10, 55; B: 25', keys: '5, 31, 20' }
const PAXOS = { acceptors: 'A: 5 X; B: promised 2; C: none', ballot: '6', value: 'Z' }
const WORD_COUNT =
  "sc.textFile('in.txt', 4).flatMap((l) => l.split(' ')).map((w) => [w, 1]).reduceByKey((a, b) => a + b, 2)"

// The Chord ring is Figure 3 of the Chord paper, and the first DRF case is the example of the DRF paper.
it.each([
  ['chord-owner', { ...CHORD, keys: '10, 24, 54, 57, 8' }, [14, 32, 56, 1, 8]],
  ['chord-owner', { m: '3', nodes: '5', keys: '0 5' }, [5, 5]],
  ['chord-fingers', { ...CHORD, node: '8' }, [14, 14, 14, 21, 32, 42]],
  ['chord-fingers', { m: '3', nodes: '0, 1', node: '0', firstFinger: '0' }, [1, 0, 0]],
  ['chord-lookup', { ...CHORD, from: '8', key: '54', rule: 'beforeKey' }, [42, 56, [8, 42, 51, 56]]],
  ['chord-lookup', { ...CHORD, from: '8', key: '42', rule: 'atMostKey' }, [42, 42, [8, 42]]],
  ['chord-lookup', { ...CHORD, from: '8', key: '5', rule: 'beforeKey' }, [8, 8, [8]]],
  ['chord-fingers', { m: '3', nodes: '0, 1', node: '0, 1', firstFinger: '0' }, [1, 0, 0, 0, 0, 0]],
  ['chord-owner', { ...CHORD, keys: 'alpha = 7, beta = 7' }, [8, 8]],
  ['chord-join', { ...CHORD, keys: '24, 30', joins: '26' }, [32, 21, [24], [8, 14, 21, 56]]],
  ['chord-join', { m: '16', nodes: '9', keys: '', joins: '10', firstFinger: '0' }, [9, 9, [], [9]]],
  ['quorum-pairs', { n: '8', w: '4', r: '5', rule: 'both' }, [5, 26, 'No']],
  ['quorum-pairs', { n: '8', w: '4', r: '5', rule: 'readWrite' }, [1, 36, 'Yes']],
  ['quorum-pairs', { n: '5', votes: '3, 1, 1, 1, 1', w: '4', r: '3' }, [4, 22, 'No']],
  ['quorum-overlap', { n: '3', w: '1', r: '1' }, [0, 3, 2, 'No']],
  ['quorum-overlap', { n: '3', w: '3', r: '1' }, [1, 1, 0, 'Yes']],
  ['quorum-overlap', { n: '1', w: '1', r: '1' }, [1, 1, 0, 'Yes']],
  ['quorum-overlap', { n: '25', w: '13', r: '25' }, [13, 13, 12, 'Yes']],
  [
    'quorum-stale-read',
    {
      n: '5',
      w: '3',
      r: '2',
      requests:
        'put a ALL; partition {N1, N2} {N3, N4, N5}; put b via N3; get; get R=3; get via N4; heal; put c to N1; get ALL',
    },
    ['Succeeds', 'Succeeds', 'Returns a', 'Unavailable', 'Returns b', 'Unavailable', 'Returns c'],
  ],
  [
    'mesos-drf',
    { cpus: '9', mem_gb: '18', frameworks: 'A: <1 CPU, 4 GB>\nB: <3 CPUs, 1 GB>' },
    ['memory', 'CPU', 3, 2],
  ],
  ['mesos-drf', { cpus: '4', mem_gb: '2 GB', frameworks: 'A, 1, 512 MB\nB, 9, 1' }, ['CPU and memory', 'CPU', 4, 0]],
  [
    'mesos-drf',
    { cpus: '16', mem_gb: '64', gpus: '4', frameworks: 'A: 1 CPU, 4 GB, 2 GPU\nB: 4 CPU, 4 GB, 0 GPU' },
    ['GPU', 'CPU', 2, 3],
  ],
  [
    'quorum-stale-read',
    { n: '3', votes: '3 1 1', w: '3', r: '3', requests: 'crash N2 N3; put a; recover N2 N3; crash N1; get' },
    ['Succeeds', 'Unavailable'],
  ],
  // Gifford's example 2 (SOSP 1979), whose reads block with probability 2.0e-4 and writes with 1.0e-2.
  ['quorum-availability', { n: '3', votes: '2, 1, 1', w: '3', r: '2', p: '1%' }, [2, 1, 0.0199, 0, 1.01]],
  ['quorum-availability', { n: '5', w: '5', r: '1' }, [1, 4, 0]],
  ['consistent-hashing', HASHING, ['A', 'B', 'A']],
  ['consistent-hashing', { ...HASHING, added: 'C: 7, 40' }, ['C', 'B', 'C', 67, 66.7]],
  ['consistent-hashing', { ...HASHING, removed: 'b' }, ['A', 'A', 'A', 15, 50]],
  ['paxos-value', { ...PAXOS, late: '3 Y', reached: 'B, C' }, [2, 2, 3, 'Y']],
  ['paxos-value', { ...PAXOS, late: '(1, Y)' }, [1, 3, 5, 'X']],
  ['paxos-value', { ...PAXOS, acceptors: 'A: 5; B: 5 X; C: 4', late: '3 Y' }, [0, 3, 5, 'X']],
  ['hdfs-placement', { ...HDFS, file: '2 TB' }, [16_384, 128, 3 * 2 ** 21, 2]],
  ['hdfs-placement', { ...HDFS, file: '1,000 MB, 1 GB and 5 MB' }, [17, 104, 6087, 2]],
  [
    'mapreduce-shuffle',
    { ...SHUFFLE, maps: 'Deer Bear River\nCar Car River\nDeer Car Bear', key: 'Car' },
    [0, [1, 1, 1], 3, 7],
  ],
  [
    'mapreduce-shuffle',
    { ...SHUFFLE, maps: '(zoo, 4) (zoo, 2)', key: 'zoo', reducers: '6', combiner: 'on' },
    [5, [6], 6, 1],
  ],
  ['spark-stages', { partitions: '2', program: `${WORD_COUNT}.collect()` }, [[4], 2, 6]],
  ['spark-stages', { partitions: '2', program: `const c = ${WORD_COUNT}\nc.count()\nc.join(c).count()` }, [[4], 3, 8]],
  ['spark-stages', { partitions: '3', program: 'sc.parallelize([1, 2, 3]).count()' }, [[], 1, 3]],
])('%s solves %j', async (type, texts, expected) => {
  const { problem, error } = await enter(type, texts)
  expect(error ?? problem.parts.map((part) => part.expected)).toEqual(expected)
  // A check in the scenario of a part may require that a node does not exist yet.
  expect(JSON.stringify([problem.draw(), problem.draw(expected), problem.parts])).not.toMatch(
    /NaN|undefined|(?<!"equals":)null/,
  )
  expectStepsInRun(problem, type)
})

it.each([
  ['chord-owner', { ...CHORD, keys: '64' }, 'keys'],
  ['chord-fingers', { ...CHORD, node: '9' }, 'node'],
  ['chord-lookup', { ...CHORD, from: '8', key: '64', rule: 'beforeKey' }, 'key'],
  ['chord-lookup', { ...CHORD, from: '8', key: '9', rule: 'other' }, 'rule'],
  ['chord-join', { ...CHORD, keys: '', joins: '8' }, 'joins'],
  ['quorum-availability', { n: '3', votes: '2, 1', w: '1', r: '1' }, 'votes'],
  ['consistent-hashing', { ...HASHING, added: 'C: 7', removed: 'A' }, 'removed'],
  ['clocks-vectors', { vectors: 'a: 1 2; b: 1 2 3' }, 'vectors'],
  ['clocks-vectors', { vectors: 'a: 1 2; b: 1 2' }, 'vectors'],
  ['clocks-vectors', { vectors: 'a: 1 2; b: 2 1', receiver: '3' }, 'receiver'],
  ['paxos-value', { ...PAXOS, late: '6 Y' }, 'late'],
  ['paxos-value', { ...PAXOS, late: '5 Y' }, 'late'],
  ['spark-stages', { partitions: '2', program: 'while (true) {}' }, undefined],
  ['quorum-overlap', { n: '3', votes: '2, 1, 1', w: '2', r: '2' }, 'votes'],
  ['quorum-overlap', { n: '3', w: '4', r: '1' }, 'w'],
  ['quorum-stale-read', { n: '3', w: '2', r: '2', requests: 'partition N1 | N1; get' }, 'requests'],
  ['mesos-drf', { cpus: '9', mem_gb: '18', frameworks: 'A' }, 'frameworks'],
  ['hdfs-placement', { ...HDFS, file: '1 GB', writer: 'w7' }, 'writer'],
  [
    'hdfs-repair',
    { racks: '2 x 3', blockCount: '4', failed: 'w4, w5', timeout_s: '15', copy_s: '15', next: 'w2', delay_s: '30' },
    'delay_s',
  ],
  ['mapreduce-shuffle', { ...SHUFFLE, maps: '(a, 1), (b, 1.5)', key: 'a' }, 'maps'],
  ['spark-stages', { partitions: '2', program: 'sc.parallelize([1])' }, undefined],
  ['spark-stages', { partitions: '2', program: 'val x = sc.parallelize(List(1))' }, undefined],
  ['spark-stages', { partitions: '2', program: 'sc.parallelize([1]).map((x) => x.a.b).count()' }, undefined],
])('%s refuses %j', async (type, texts, field) => {
  const result = await enter(type, texts)
  expect([result.problem, result.field]).toEqual([undefined, field])
})

it('a percentage may have more digits than the right value, but not fewer', async () => {
  const problem = await solveTyped('consistent-hashing', { ...HASHING, added: 'C: 7.5' })
  const isCorrect = (value: number) => gradeProblemAnswers({ parts: problem.parts.slice(-1) }, [value]).isCorrect
  expect([66.7, 66.667, 67, 66.6].map(isCorrect)).toEqual([true, true, false, false])
  expect(problem.scenario).toBeUndefined()
})

it('replacing the example’s events clears its messages, but editing one line keeps them', async () => {
  const exercise = await loadExercise('clocks-timestamps')
  const texts = { ...exercise.example, pairs: 'a and b' }
  const withEvents = (events: string) => changeExerciseField(exercise, texts, 'events', events)
  expect(withEvents('A: a\nB: b')).toMatchObject({ messages: '', timestamps: '', pairs: 'a and b' })
  expect(withEvents(`${exercise.example.events} z`)).toMatchObject({ messages: exercise.example.messages })
})

it('editing the example’s rows one after another keeps the fields that refer to them', async () => {
  const clocks = await loadExercise('clocks-timestamps')
  let texts = clocks.example
  for (const [i, row] of texts.events.split('\n').entries())
    texts = changeExerciseField(clocks, texts, 'events', texts.events.replace(row, `${row} z${i}`))
  expect(texts).toMatchObject({ messages: clocks.example.messages, pairs: clocks.example.pairs })
  const hashing = await loadExercise('consistent-hashing')
  const servers = hashing.example.servers.replace('45', '46')
  expect(changeExerciseField(hashing, hashing.example, 'servers', servers).added).toBe(hashing.example.added)
})

it('the maximum of two given vectors includes the receiver’s own entry', async () => {
  const { parts } = await solveTyped('clocks-vectors', { vectors: 'a: [2, 0, 0]\nb: [2, 3, 1]', receiver: '2' })
  expect(parts[0].expected).toEqual([2, 4, 1])
  expect(parts[0].explanation).toMatch(/2,\s*3,\s*1/)
})

it('a negative entry is refused instead of losing its sign', async () => {
  const exercise = await loadExercise('clocks-vectors')
  expect(solveTypedProblem(exercise, { vectors: 'a: [-1, 0]\nb: [0, 0]' }).field).toBe('vectors')
})

it('a percentage that ends in 5 is rounded up, and its exact value is correct too', () => {
  const parts = [expectPercentage(0.35 ** 2)]
  const isCorrect = (value: number) => gradeProblemAnswers({ parts }, [value]).isCorrect
  expect([12.25, 12.3, 12.2].map(isCorrect)).toEqual([true, true, false])
})

it('the Paxos choices include a value that the late accept overwrites', async () => {
  const acceptors = ['A', 'B', 'C'].map((name) => `${name}: promised 2, accepted 2 red`).join('\n')
  const { parts } = await solveTyped('paxos-value', {
    acceptors,
    late: '3 blue',
    ballot: '5',
    value: 'green',
    reached: '',
  })
  expect(parts.at(-1)).toMatchObject({ expected: 'blue', input: { options: expect.arrayContaining(['red']) } })
})
