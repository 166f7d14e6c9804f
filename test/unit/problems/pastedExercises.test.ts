/** @module-tag slow */
import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { changeExerciseField } from '../../../src/problems/definition.ts'
import { formatFileSizeList, parseFileSizeList } from '../../../src/problems/hdfs/typedSizes.ts'
import { expectStepsInRun } from '../../property/problems/support.ts'
import { enter, loadExercise, solveTyped } from '../../property/problems/typedValues.ts'

const RAFT_LOGS = readFileSync(new URL('../../cases/raft-logs.tsv', import.meta.url), 'utf8')
const HDFS = { file: '1 GB', block: '64 MB', replication: '3', racks: '3 x 2', writer: 'client' }
const SHUFFLE = { maps: 'a j k\nKiwi zoo a', key: 'a', reducers: '2', combiner: 'off', partitioner: 'firstLetter' }
const PAXOS = { ballot: '6', value: 'Z' }
const QUORUM = { n: '3', w: '2', r: '2' }

const answersOf = async (type: string, texts: Record<string, string>) =>
  (await solveTyped(type, texts)).parts.map(({ expected }) => expected)

const join = (rows: string[][], cell: string, line = '\n') => rows.map((cells) => cells.join(cell)).join(line)

/** Each function writes a table, whose first row has the titles, as one program copies it. */
const SOURCES: Record<string, (rows: string[][]) => string> = {
  'a spreadsheet': (rows) => `${join(rows, '\t', '\r\n')}\r\n`,
  'a spreadsheet without titles': (rows) => `\ufeff${join(rows.slice(1), '\t')}`,
  Markdown: (rows) =>
    `| ${join(
      rows.toSpliced(
        1,
        0,
        rows[0].map(() => ':---'),
      ),
      ' | ',
      ' |\n| ',
    )} |`,
  'a PDF': (rows) => join(rows, '\u00a0'),
  'a PDF without titles': (rows) => join(rows.slice(1), '   '),
}

// biome-ignore format: one table on each line
const TABLES: [type: string, others: object, field: string, typed: string, table: string, isOneLine?: boolean][] = [
  ['raft-election', {}, 'logs', 'S1: 1 1 2; S2: 1 1; S3: 1', 'Server/1/2/3; S1/1/1/2; S2/1/1/; S3/1//'],
  ['raft-election', {}, 'logs', 'S1: 1 2; S2: 1', 'Server/Log; Server 1/1, 2; Server 2/1'],
  ['paxos-value', PAXOS, 'acceptors', 'A: 5 3 red; B: 4; C: 2', 'Acceptor/Promised/Accepted ballot/Accepted value; A/5/3/red; B/4/–/–; C/2/0/none'],
  ['two-phase-commit-outcome', { crash: 'votes', asks: 'all' }, 'votes', 'A: yes, B: no', 'Participant/Vote; A/Yes; B/No', true],
  ['clocks-vectors', {}, 'vectors', 'a: 2 0; b: 2 3', 'Event/P1/P2; a/2/0; b/2/3'],
  ['clocks-timestamps', { messages: 'a -> d' }, 'events', 'P1: a b; P2: c d', 'Process/Events/; P1/a/b; P2/c/d'],
  ['clocks-timestamps', { events: 'P1: a b; P2: c d' }, 'messages', 'a -> c, d -> b', 'From/To; a/c; d/b', true],
  ['mesos-drf', { cpus: '9', mem_gb: '18' }, 'frameworks', 'A: 1, 4\nB: 3, 1', 'Name/CPU/RAM (GB); A/1/4; B/3/1'],
  ['quorum-availability', QUORUM, 'votes', '2, 1, 1', 'Replica/Votes; N1/2; N2/1; N3/1', true],
  ['quorum-stale-read', QUORUM, 'requests', 'put a; partition N1 | N2; get', 'Step/Operation; 1/put a; 2/partition N1 | N2; 3/get'],
  ['consistent-hashing', { size: '100', keys: '5' }, 'servers', 'A: 10; B: 25', 'Name/Position; A/10; B/25', true],
  ['chord-owner', { m: '6', keys: '9' }, 'nodes', '8, 14', 'Identifier; 8; 14', true],
  ['hdfs-placement', HDFS, 'file', '70 MB, 2 GB', 'File/Size; a.txt/70 MB; b.txt/2 GB', true],
  ['hdfs-placement', HDFS, 'racks', 'w1, w2; w3, w4', 'Rack/Datanodes; Rack 1/w1, w2; Rack 2/w3, w4', true],
  ['hdfs-placement', HDFS, 'racks', 'w1, w2; w3, w4', 'Datanode/Rack; w1/r1; w3/r2; w2/r1; w4/r2', true],
]

describe.each(Object.entries(SOURCES))('a table from %s', (_, copy) => {
  test.each(TABLES)(
    'in %s, with %j, fills the field %s like %j',
    async (type, others, field, typed, table, isOneLine) => {
      const copied = copy(table.split('; ').map((row) => row.split('/')))
      // A one-line field replaces line breaks with semicolons.
      const pasted = isOneLine ? copied.trim().replace(/\s*[\r\n]\s*/g, '; ') : copied
      const { given, answer } = await solveTyped(type, { ...others, [field]: pasted })
      const expected = await solveTyped(type, { ...others, [field]: typed })
      // The quorum exercise keeps its requests as text, so its answers are compared too.
      expect({ ...given, requests: '', answer }).toEqual({ ...expected.given, requests: '', answer: expected.answer })
    },
  )
})

test.each([
  ['raft-election', {}, 'logs', RAFT_LOGS, 'S1: 1 1 2; S2: 1 1; S3: 1'],
  ['raft-election', {}, 'logs', '\t1\t2\nS1\t1\t2\nS2\t1\t', 'S1: 1 2; S2: 1'],
  ['raft-election', {}, 'logs', 'Server,1,2\nS1,1,2\nS2,1,', 'S1: 1 2; S2: 1'],
  ['raft-election', {}, 'logs', 'S1;1;2\r\nS2;1;', 'S1: 1 2; S2: 1'],
  ['raft-election', {}, 'logs', 'Index: 1 2\nS1: 1 2\nS2: 1', 'S1: 1 2; S2: 1'],
  ['raft-election', {}, 'logs', '1\t2\n1', 'S1: 1 2; S2: 1'],
  ['raft-election', {}, 'logs', 'S1: 2 × 3; S2: 3', 'S1: 3 3; S2: 3'],
  ['paxos-value', PAXOS, 'acceptors', 'Name\tValue\tAccepted\tPromised\nA\t7\t3\t5\nB\t\t\t4', 'A: 5 3 7; B: 4'],
  ['paxos-value', PAXOS, 'acceptors', 'A\t5\t(3, red)\nB\t4\t⊥', 'A: 5 3 red; B: 4'],
  ['clocks-timestamps', {}, 'events', 'A B\nC D', 'P1: A B; P2: C D'],
  ['clocks-timestamps', {}, 'events', 'A\ta1\ta2\nB\t\tb1', 'A: a1 a2; B: b1'],
  ['quorum-availability', QUORUM, 'votes', '2, 2 x 1', '2, 1, 1'],
  ['chord-owner', { nodes: '8', keys: '9' }, 'm', 'm = 6', '6'],
  ['hdfs-placement', HDFS, 'racks', '3 racks of 2 datanodes', '3 ✕ 2'],
  ['mapreduce-shuffle', SHUFFLE, 'maps', 'Mapper\tKey\tValue\n1\ta\t4\n1\tb\t2\n2\ta\t3', '(a, 4) (b, 2)\n(a, 3)'],
  ['mapreduce-shuffle', SHUFFLE, 'maps', '| Split | Text |\n|--|--|\n| 1 | a b |\n| 2 | a |', 'a b\na'],
  ['mapreduce-shuffle', SHUFFLE, 'maps', 'M1: 2 × (a, 1)\nM2: (b, 2)', '(a, 1) (a, 1)\n(b, 2)'],
])('%s, with %j, reads %s from %j', async (type, others, field, pasted, typed) => {
  const givenOf = async (text: string) => (await solveTyped(type, { ...others, [field]: text })).given
  expect(await givenOf(pasted)).toEqual(await givenOf(typed))
})

test.each([
  ['raft-election', {}, 'logs', 'Server\tCurrent term\tLog\nS1\t1\t1 2\nS2\t1\t1', 'Current term'],
  ['raft-election', {}, 'logs', 'S1\t1\tx\nS2\t1', 'Row S1: “x”'],
  ['raft-election', {}, 'logs', 'S1\t1\t−2\nS2\t1', 'negative'],
  ['raft-election', {}, 'logs', 'S1\t2\t1\nS2\t1', 'decrease'],
  ['raft-election', {}, 'logs', 'S1\t1\n1\t1', 'Start each row with a name'],
  ['paxos-value', PAXOS, 'acceptors', 'A\t5\t3\t-\nB\t4\t-\t-', 'accepted 3 red'],
  ['quorum-availability', QUORUM, 'votes', 'N2\t2; N1\t1; N3\t1', 'order'],
  ['chord-fingers', { m: '4', node: '7', firstFinger: '0' }, 'nodes', '2, 7, B', 'write 0xB'],
  ['chord-owner', { m: '6', keys: '9' }, 'nodes', 'A\t8; B\t8', 'the same ID'],
  ['hdfs-placement', HDFS, 'file', '0 x 70 MB', 'count'],
  ['hdfs-placement', HDFS, 'file', 'log 2023 70 MB\nlog 2024 1 GB', 'columns are unclear'],
  ['hdfs-placement', HDFS, 'file', '30\t70 MB', 'columns are unclear'],
  ['hdfs-placement', HDFS, 'file', '2000 x 1 TB', 'above the limit'],
  ['mapreduce-shuffle', SHUFFLE, 'boundaries', 'h, p', '3 ranges for 2 reducers'],
  ['mapreduce-shuffle', SHUFFLE, 'boundaries', 'a-h, k-z', 'letter after'],
  ['mapreduce-shuffle', { ...SHUFFLE, reducers: '3' }, 'boundaries', 'p, h', 'alphabetical order'],
])('%s, with %j, names the cause when %s is %j', async (type, others, field, text, cause) => {
  expect(await enter(type, { ...others, [field]: text })).toEqual({ field, error: expect.stringContaining(cause) })
})

test.each([
  ['30 x 70 MB', 60],
  ['100 x 100 MB', 200],
  ['30×70MB + 1 GB', 76],
  ['File 1: 70 MB\nFile 2: 300 MB\nFile 3: 1 GB', 23],
  ['File 1 70 MB; File 2 300 MB', 7],
  ['70 MB * 30', 60],
  ['30 files of 70 MB each', 60],
  ['1,000,000 × 1 KB', 1e6],
  ['70 MB 70 MB\t70 MB', 6],
  ['0x40', 1],
  ['Size (GB)\tCount; 1\t2; 2\t1', 64],
])('the files %j have %d blocks of 64 MB, and a link keeps them', async (file, blocks) => {
  expect((await answersOf('hdfs-placement', { ...HDFS, file }))[0]).toBe(blocks)
  const sizes = parseFileSizeList(file).value
  expect(parseFileSizeList(formatFileSizeList(sizes)).value).toEqual(sizes)
})

test('pasted votes clear the fields that name the participants of the example', async () => {
  const exercise = await loadExercise('two-phase-commit-outcome')
  const texts = changeExerciseField(exercise, exercise.example, 'votes', 'A\tyes; B\tno')
  expect(texts).toMatchObject({ reached: '', down: '' })
})

const LAST_ID = 2 ** 32 - 1
const WIDE_RING = { m: '32', nodes: `5, ${2 ** 31 + 9}, ${LAST_ID}`, firstFinger: '0' }

test.each([
  ['chord-fingers', { m: '4', nodes: '2, 7, 0xB', node: '7', firstFinger: '0' }, [11, 11, 11, 2]],
  ['chord-fingers', { m: '20', nodes: '5, 600000', node: '5', firstFinger: '0' }, Array(20).fill(600_000)],
  ['chord-fingers', { ...WIDE_RING, node: `${LAST_ID}` }, [5, 5, 5, ...Array(29).fill(2 ** 31 + 9)]],
  ['chord-owner', { ...WIDE_RING, keys: '0, 2^31, 4000000000' }, [5, 2 ** 31 + 9, LAST_ID]],
  [
    'chord-lookup',
    { ...WIDE_RING, from: '5', key: '4000000000', rule: 'beforeKey' },
    [2 ** 31 + 9, LAST_ID, [5, 2 ** 31 + 9, LAST_ID]],
  ],
  [
    'chord-join',
    { ...WIDE_RING, keys: '3000000000', joins: '4000000000' },
    [LAST_ID, 2 ** 31 + 9, [3e9], [2 ** 31 + 9]],
  ],
  // Hadoop's Text hash of "a" is 31 + 97, and Java's String hash is 97.
  ['mapreduce-shuffle', { ...SHUFFLE, maps: 'a', partitioner: 'text' }, [0, [1], 1, 1]],
  ['mapreduce-shuffle', { ...SHUFFLE, maps: 'a', partitioner: 'hash', boundaries: 'k' }, [1, [1], 1, 1]],
  ['mapreduce-shuffle', { ...SHUFFLE, key: 'k' }, [0, [1], 1, 5]],
  ['mapreduce-shuffle', { ...SHUFFLE, key: 'k', boundaries: 'k' }, [1, [1], 1, 3]],
  ['mapreduce-shuffle', { ...SHUFFLE, boundaries: 'A–J, K to Z' }, [0, [1, 1], 2, 3]],
  [
    'mapreduce-shuffle',
    { ...SHUFFLE, maps: '(Zoo, 4) (Zoo, 2) (10, 1)', key: 'Zoo', combiner: 'on', reducers: '3', boundaries: 'h, p' },
    [2, [6], 6, 1],
  ],
])('%s solves %j', async (type, texts, expected) => {
  const problem = await solveTyped(type, texts)
  expect(problem.parts.map((part) => part.expected)).toEqual(expected)
  expect(JSON.stringify([problem.draw(), problem.draw(expected), problem.parts])).not.toMatch(/NaN|undefined|null/)
  expectStepsInRun(problem, type)
})

test.each([
  ['hash', 'String.hashCode()'],
  ['text', 'Text.hashCode()'],
])('the rules of the shuffle name the function of the partitioner %s', async (partitioner, name) => {
  expect((await solveTyped('mapreduce-shuffle', { ...SHUFFLE, partitioner })).rules).toContain(name)
})

test.each(['lookup', 'join', 'fail'] as const)('the Chord page runs a %s with 32 bits', async (question) => {
  const nodes = [5, 2 ** 31 + 9, LAST_ID].join(', ')
  const texts = { m: '32', nodes, from: '5', key: `${4e9}`, joins: `${4e9}`, fails: `${LAST_ID}` }
  const { worked, scenario } = await solveTyped(`chord-${question}`, texts)
  expect(worked.tables.rows[0].fingers).toHaveLength(32)
  expect(scenario).toMatchObject({ config: { bits: 32 } })
})
