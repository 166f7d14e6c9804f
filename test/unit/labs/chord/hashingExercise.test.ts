import { expect, test } from 'vitest'
import { RandomStream } from '../../../../src/engine/kernel/random.ts'
import { narratedChordProtocol } from '../../../../src/narration/chord/protocol.ts'
import { fillFields, readForm } from '../../../../src/problems/definition.ts'
import { consistentHashingExercise as form } from '../../../../src/problems/hashing/hashingProblem.ts'
import { createHashingExerciseScenario } from '../../../../src/problems/hashing/hashingScenario.ts'
import { solveHashingExercise } from '../../../../src/problems/hashing/solveHashing.ts'
import { pickDistinctRandomIntegers } from '../../../../src/protocols/dht/distinctIntegers.ts'
import {
  formatHashRingServers,
  formatKeysWithHashes,
  parseAddedServer,
  parseHashedKeys,
  parseHashRingServers,
} from '../../../../src/protocols/dht/hashRingInput.ts'
import { chordResult, read } from '../../../support/scenarios.ts'
import { untrueKeySteps } from '../../../support/untrueKeySteps.ts'

const enter = (typed: Record<string, string> = {}) => readForm(form, fillFields(form, typed)).value

test.each(['A: 10, 55; B: 25', 'Server A at 10 and 55\nServer B at 25', 'A=10, B=25, A=55'])(
  'reads the servers %j',
  (text) => {
    const value = [
      { name: 'A', positions: [10, 55] },
      { name: 'B', positions: [25] },
    ]
    expect(parseHashRingServers(text, 100)).toEqual({ ok: true, value })
  },
)

test.each(['Value', 'Hash', 'Key', 'ID'])('a server may be named %s', (name) => {
  expect(parseHashRingServers(`A: 10; ${name}: 50`, 100).value.map((server) => server.name)).toEqual(['A', name])
})

test.each(['', 'A: 10; B: 10', 'A: 100', 'A: 10; B', 'A: 4x'])('rejects the servers %j', (text) => {
  expect(parseHashRingServers(text, 100).ok).toBe(false)
})

test.each(['N1 10, N2 50', 'Server 1 at 10, Server 2 at 50', 'Server 1\t10\nServer 2\t50', 'K: 10; N: 50'])(
  'reads no position from the names in %j',
  (text) => expect(parseHashRingServers(text, 100).value.map(({ positions }) => positions)).toEqual([[10], [50]]),
)

test('keys keep their names in a field and in the answer', () => {
  const keys = parseHashedKeys('key1 12000, key2 400', 65_536).value
  const { rows } = solveHashingExercise(enter({ keys: formatKeysWithHashes(keys), size: '65536' }))
  expect(rows).toMatchObject([
    { name: 'key2', key: 400 },
    { name: 'key1', key: 12_000 },
  ])
  expect(['12000 key1, 400 key2', 'ann 5 6', 'ann, bob'].filter((text) => parseHashedKeys(text, 65_536).ok)).toEqual([])
})

test('an added server needs a new name and free positions', () => {
  expect(['A: 1', 'D: 10', 'D: 1; E: 2'].map((text) => parseAddedServer(text, enter()).ok)).toEqual([
    false,
    false,
    false,
  ])
  expect(parseAddedServer('1, 2', enter())).toEqual({ ok: true, value: { name: 'D', positions: [1, 2] } })
})

test('finds the keys that move when a server is added or removed', () => {
  expect(solveHashingExercise(enter())).toMatchObject({
    movedOnRing: [31, 77],
    movedByModulo: [5, 18, 31, 42, 59, 77],
  })
  const { rows, movedOnRing } = solveHashingExercise(enter({ removed: 'A' }))
  expect(movedOnRing).toEqual([5, 97])
  expect(rows.map(({ after }) => after.ringServer).join('')).toBe('BBCCBBCB')
  expect(rows.map(({ after }) => after.moduloServer).join('')).toBe('CBCBCBCC')
})

test('the run stores each key where the answer says, and reaches every key step', { tags: ['slow'] }, () => {
  for (let seed = 0; seed < 90; seed++) {
    const random = new RandomStream(seed, 'workload')
    const size = 12 + random.below(90)
    const free = [...pickDistinctRandomIntegers(12, size, random)]
    const take = (name: string) => ({
      name,
      positions: Array.from({ length: 1 + random.below(3) }, () => free.splice(random.below(free.length), 1)[0]),
    })
    const question = (['owners', 'add', 'remove'] as const)[seed % 3]
    const servers = ['A', 'B', 'C'].slice(0, 1 + random.below(3)).map(take)
    const keys = [...pickDistinctRandomIntegers(8, size, random)]
    const exercise = enter({
      size: String(size),
      servers: formatHashRingServers(servers),
      keys: keys.join(', '),
      added: question === 'add' ? formatHashRingServers([take('D')]) : '',
      removed: question === 'remove' && servers.length > 1 ? 'A' : '',
    })
    expect(exercise).toMatchObject({ size, servers, keys: keys.map((hash) => ({ hash })) })
    const answer = solveHashingExercise(exercise)
    const scenario = read(createHashingExerciseScenario(exercise, answer))
    const stored = chordResult(scenario)
      .nodes.filter(({ alive }) => alive)
      .flatMap(({ id, keys }) => Object.keys(keys).map((key) => [Number(key), id]))
    expect(
      stored.toSorted(([a], [b]) => a - b),
      `seed ${seed}`,
    ).toEqual(answer.rows.map(({ key, after }) => [key, after.position]))
    expect(untrueKeySteps(narratedChordProtocol, scenario), `seed ${seed}`).toEqual([])
  }
})

test('accepts angles, and a ring of ten billion positions', () => {
  const owners = (query: string) =>
    solveHashingExercise(enter(Object.fromEntries(new URLSearchParams(query)))).rows.map(
      ({ before }) => before.ringServer,
    )
  expect(owners('size=360&servers=A: 40.5°; B: 359.5&keys=ann: 40.4, bob: 40.6, eve: 359.9')).toEqual(['A', 'B', 'A'])
  expect(owners('size=10000000000&servers=A: 5; B: 9000000000&keys=8000000000')).toEqual(['B'])
  expect(parseHashedKeys('10,000', 65_536).value).toEqual([{ hash: 10_000 }])
})
