// Public exam, quiz and homework questions, with their published answers. A comment says where a question leaves a
// value open that the form needs, and where the answer is a student's.
//
// No form takes the question in nvidia/Nemotron-CC-Math-v1 on Lamport clocks that start at 10, 0 and 5. Its clocks also
// advance with real time, and its published answer follows no single rule: one receive event adds 1 and one does not.
import { describe, expect, it } from 'vitest'
import { listLegalQuorumSizes } from '../../../src/experiments/quorum/voting.ts'
import { PAGE_RESULTS_CALCULATOR_LOADERS } from '../../../src/page-models/resultCalculators.ts'
import { changeExerciseField, type ProblemFieldTexts } from '../../../src/problems/definition.ts'
import { loadExercise, solveTyped } from '../../property/problems/typedValues.ts'
import { quorumSystemOf } from '../../support/quorumSystem.ts'

/** One click chooses the problem type, and one chooses the user's own values. */
const CLICKS_TO_FORM = 2
const MAX_ACTIONS = 8

interface PublishedQuestion {
  readonly source: string
  readonly type: string
  /** The edits of the example that the form starts with, in order. */
  readonly typed: ProblemFieldTexts
  /** Fields of the problem's answer, or the whole answer. */
  readonly answer?: unknown
  /** The values of parts, by their labels. */
  readonly parts?: Readonly<Record<string, unknown>>
}

const ILLINOIS = 'Illinois CS 425 on Coursera, part 1'
const ILLINOIS_NODES = '1, 12, 123, 234, 345, 456, 501'

const timestampsOf = (kind: string, values: object) =>
  Object.fromEntries(Object.entries(values).map(([event, value]) => [`${kind} timestamp of event ${event}`, value]))

const QUESTIONS: readonly PublishedQuestion[] = [
  {
    source: `${ILLINOIS}, quiz 3, question 10`,
    type: 'chord-owner',
    typed: { m: '9', nodes: ILLINOIS_NODES, keys: '120' },
    answer: [123],
  },
  {
    source: `${ILLINOIS}, quiz 3, question 12`,
    type: 'chord-fingers',
    typed: { m: '8', nodes: '45, 32, 132, 234, 99, 199', node: '45' },
    answer: [99, 99, 99, 99, 99, 99, 132, 199],
  },
  {
    // The answer is a student's.
    source: 'DAT110 exam, question 2.3, in github.com/571730/DAT110-Exam-DistSys',
    type: 'chord-lookup',
    typed: { m: '5', nodes: '4, 13, 21, 26', from: '26', key: '10' },
    answer: [26, 4, 13],
  },
  {
    // The question names no keys, so these are all keys of node 20.
    source: 'IIIT Hyderabad Virtual Labs, github.com/virtual-labs/exp-chord-system-iiith, posttest, question 5',
    type: 'chord-join',
    typed: { m: '6', nodes: '10 and 20', keys: '11 12 13 14 15 16 17 18 19 20', joins: '15' },
    answer: { movedKeys: [11, 12, 13, 14, 15] },
  },
  {
    // This is a reader's question about a textbook example.
    source: 'geek-questions.imtqy.com/articles/1653784',
    type: 'mesos-drf',
    typed: { cpus: '100', mem_gb: '10000 GB', frameworks: 'A: 2 CPUs, 300 GB\nB: 6 CPUs, 100 GB' },
    answer: { A: { tasks: 20 }, B: { tasks: 10 } },
  },
  {
    source: 'leyaa.ai, Hadoop block storage and replication, challenge 2',
    type: 'hdfs-placement',
    typed: { file: '450 MB', block: '128 MB' },
    parts: { 'Number of blocks': 4 },
  },
  {
    // The form follows one key, so this is the only group with several values.
    source: 'Distributed Programming in Java on Coursera, module 1 quiz, question 4',
    type: 'mapreduce-shuffle',
    typed: { maps: '(the, 1), (dog, 1), (chased, 1), (the, 1), and (cat, 1)', key: 'the', combiner: 'off' },
    answer: { values: [1, 1] },
  },
  {
    // The answer is a student's. The Scala program ends with foreachPartition, which the JavaScript API lacks.
    source: 'github.com/pseudocoder123/scala-sandbox, day 15, exercise 1, job 1',
    type: 'spark-stages',
    typed: { program: "sc.textFile('input.txt', 3).repartition(4).foreach(() => {})" },
    answer: { stages: 2, tasks: 3 + 4 },
  },
  {
    source: 'CMU 15-440, midterm 2012, question 6, cs.cmu.edu/~dga/15-440/F12/midterm2012-solve.pdf',
    type: 'clocks-timestamps',
    typed: {
      events: [
        'A: send(M1) send(M2) recv(M4) send(M5) recv(M6)',
        'B: recv(M1) send(M3) recv(M5) send(M6)',
        'C: recv(M3) recv(M2) send(M4)',
      ].join('\n'),
    },
    parts: {
      ...timestampsOf('Lamport', { 'send(M1)': 1, 'send(M2)': 2, 'send(M3)': 3, 'send(M4)': 6 }),
      ...timestampsOf('Lamport', { 'recv(M6)': 11, 'send(M6)': 10 }),
      ...timestampsOf('Vector', { 'send(M1)': [1, 0, 0], 'send(M2)': [2, 0, 0] }),
      ...timestampsOf('Vector', { 'send(M3)': [1, 2, 0], 'send(M4)': [2, 2, 3] }),
    },
  },
  {
    source: 'CMU 15-440, midterm 2011, question 6 (a, b), cs.cmu.edu/~dga/15-440/F12/midterm2011_solve.pdf',
    type: 'clocks-timestamps',
    typed: {
      events: [
        'A: send(M1) recv(M3) send(M4) recv(M5)',
        'B: recv(M1) send(M2) recv(M4) send(M5)',
        'C: recv(M2) send(M3)',
      ].join('\n'),
    },
    parts: timestampsOf('Lamport', { 'send(M1)': 1, 'send(M2)': 3, 'send(M3)': 5, 'recv(M5)': 10, 'send(M5)': 9 }),
  },
  {
    // Clocks start at 0 in the form, so local events bring them to the given values 5 and 3.
    source: 'openknowledgegraph.com, "Logical clocks", question 1',
    type: 'clocks-timestamps',
    typed: { events: 'A: a b c d send(m)\nB: e f g recv(m) h' },
    parts: timestampsOf('Lamport', { h: 7 }),
  },
  {
    source: 'openknowledgegraph.com, "Vector clocks", question 1',
    type: 'clocks-vectors',
    typed: { vectors: 'A: [3, 1, 2]\nB: [1, 3, 2]' },
    parts: { 'Order of events A and B': 'concurrent' },
  },
  {
    source: 'openknowledgegraph.com, "Vector clocks", question 2',
    type: 'clocks-vectors',
    typed: { vectors: 'P: [1, 3, 0]\nm: [4, 2, 1]', receiver: '1' },
    answer: [[5, 3, 1]],
  },
  {
    // The question does not say which server fails.
    source: 'github.com/0xairhead/automatic-memory, lesson 10, question 1',
    type: 'consistent-hashing',
    typed: { servers: '10 servers', removed: 'D' },
    parts: { 'Share of all keys that move on the ring (%)': 10, 'Share of all keys that move with mod N (%)': 90 },
  },
  {
    // The question asks whether any server can still accept Y, and leaves its ballot open. The answer is a student's:
    // yes, servers 4 and 5 can accept (3.4, Y).
    source: 'Ongaro’s dissertation, Paxos quiz, question 2',
    type: 'paxos-value',
    typed: { acceptors: 'S1: 5.1 X; S2: 5.1 X; S3: 5.1 X; S4: none; S5: none', late: '3.4 Y' },
    parts: { 'Acceptors that accept the late accept(3.4, Y)': 2 },
  },
  {
    // The question gives only the two replies, which are a majority of three acceptors.
    source: 'openknowledgegraph.com, "Paxos", question 1',
    type: 'paxos-value',
    typed: { acceptors: "A1: accepted 3 'blue'\nA2: none\nA3: none", ballot: '5', value: 'red', reached: 'A1, A2' },
    answer: { value: 'blue' },
  },
  {
    source: 'openknowledgegraph.com, "Two-phase commit", question 2',
    type: 'two-phase-commit-outcome',
    typed: { votes: 'P1: yes, P2: yes, P3: yes', crash: 'decision', reached: 'P1, P2', down: '' },
    answer: { decision: 'commit' },
  },
  {
    // The question names only the participant that crashes.
    source: 'qoschin.com/qa/zIOyU23YH3aj, part (a)',
    type: 'two-phase-commit-outcome',
    typed: { votes: 'P1: crash, P2: yes', crash: 'never', down: '' },
    answer: { decision: 'abort' },
  },
  {
    // The answer is a student's. Other students publish different answers, because they miscount the votes.
    source: 'MIT 6.824, homework question on Figure 7 of the Raft paper',
    type: 'raft-election',
    typed: {
      logs: [
        'top: 1 1 1 4 4 5 5 6 6 6',
        '(a): 1 1 1 4 4 5 5 6 6',
        '(b): 1 1 1 4',
        '(c): 1 1 1 4 4 5 5 6 6 6 6',
        '(d): 1 1 1 4 4 5 5 6 6 6 7 7',
        '(e): 1 1 1 4 4 4 4',
        '(f): 1 1 1 2 2 2 3 3 3 3 3',
      ].join('\n'),
      down: 'top',
    },
    parts: { 'Can a win?': 'Yes', 'Can d win?': 'Yes', 'Can f win?': 'No' },
  },
]

for (const { source, type, typed, ...published } of QUESTIONS)
  it(`gives the published answer of ${source}`, { tags: ['slow'] }, async () => {
    const exercise = await loadExercise(type)
    expect(CLICKS_TO_FORM + Object.keys(typed).length).toBeLessThanOrEqual(MAX_ACTIONS)
    let texts = exercise.example
    for (const [name, text] of Object.entries(typed)) texts = changeExerciseField(exercise, texts, name, text)
    const { answer, parts } = await solveTyped(type, texts)
    const values = Object.fromEntries(parts.map(({ label, expected }) => [label, expected]))
    expect({ answer, parts: values }).toMatchObject(published)
  })

describe('the exercise pages of the labs give the published answer', () => {
  function listLegalPairs(query: string) {
    const sizes = listLegalQuorumSizes(quorumSystemOf(query).totalVotes, 'both')
    return sizes.flatMap(({ w, reads }) => reads.map((r) => `${w},${r}`))
  }

  it(`${ILLINOIS}, quiz 3, question 13`, async () => {
    const query = `m=9&nodes=${encodeURIComponent(ILLINOIS_NODES)}&question=fail&fails=234`
    expect(await (await PAGE_RESULTS_CALCULATOR_LOADERS['chord/exercise']())(query)).toMatchObject({
      changedTables: [1, 12, 123, 456],
    })
  })

  // The answer is a student's.
  it('ECU CSI3344, module 8, workshop question 1, in github.com/martymcflywa/ecu', () => {
    expect(listLegalPairs('n=9').join(' ')).toBe(
      [
        '5,5 5,6 5,7 5,8 5,9',
        '6,4 6,5 6,6 6,7 6,8 6,9',
        '7,3 7,4 7,5 7,6 7,7 7,8 7,9',
        '8,2 8,3 8,4 8,5 8,6 8,7 8,8 8,9',
        '9,1 9,2 9,3 9,4 9,5 9,6 9,7 9,8 9,9',
      ].join(' '),
    )
  })

  // The question gives W and R as formulas of a large even N. These are their values for N = 12.
  it(`${ILLINOIS}, quiz 4, question 3`, () => {
    const legal = listLegalPairs('n=12')
    expect(['9,4', '7,5', '8,5', '11,2'].filter((pair) => !legal.includes(pair))).toEqual(['7,5'])
  })
})
