import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { RandomStream } from '../../../src/engine/kernel/random.ts'
import { resultSnapshotOfFrame } from '../../../src/engine/run/resultSnapshot.ts'
import { toScenarioDocument } from '../../../src/engine/scenario/scenario.ts'
import { formatExactBinarySize } from '../../../src/engine/text/binarySize.ts'
import { narratedMapReduceProtocol as protocol } from '../../../src/narration/mapreduce/protocol.ts'
import { fillFields, readForm, solveTypedProblem } from '../../../src/problems/definition.ts'
import { hdfsSystem } from '../../../src/problems/hdfs/hdfsSystem.ts'
import { hdfsRepairProblem } from '../../../src/problems/hdfs/repairProblem.ts'
import { loadSystemLessonForm, SYSTEM_LESSONS } from '../../../src/problems/systemLessons.ts'
import { inputCount } from '../../support/inputCount.ts'
import { read, recorded } from '../../support/scenarios.ts'
import { untrueKeySteps } from '../../support/untrueKeySteps.ts'

const form = await loadSystemLessonForm(SYSTEM_LESSONS['mapreduce-hdfs-blocks'])
const createLesson = (typed: Record<string, string>) => readForm(form, fillFields(form, typed))

function drawSystem(seed: number, maxRacks: number, maxPerRack: number) {
  const random = new RandomStream(seed, 'workload')
  const racks = Array.from({ length: 2 + random.below(maxRacks - 1) }, (_, rack) =>
    Array.from({ length: (rack === 0 ? 2 : 1) + random.below(maxPerRack - 1) }, (_, i) => `dn${rack}_${i}`),
  )
  return {
    racks: racks.join('; '),
    block: ['64 B', '4 KB', '64 MB', '100 MB', '1 GB'][random.below(5)],
    replication: String(2 + random.below(Math.min(9, racks.flat().length - 2))),
  }
}

/** Returns the datanodes, sizes and other numbers of a sentence, in order. */
const listValues = (text: string) => text.match(/(?<=\[)\w+|\d[\d,.]* [KMG]?B|\d+/g)

test('every number in the lesson on blocks agrees with its run', { tags: ['slow'] }, () => {
  for (let seed = 0; seed < inputCount(60); seed++) {
    const typed = drawSystem(seed, 5, 5)
    const name = JSON.stringify(typed)
    const { value, error } = createLesson(typed)
    expect(error, name).toBeUndefined()
    const scenario = read(value)
    expect(untrueKeySteps(protocol, scenario), name).toEqual([])
    const recording = recorded(protocol, scenario)
    const { blocks, writes, properties } = resultSnapshotOfFrame(protocol, recording.frame(recording.length))
    const [first, second, last] = [blocks[0], blocks[1], blocks.at(-1)]
    const racks = new Set(first.replicas.map((replica) => replica.split('_')[0]))
    const used = [...new Set(blocks.flatMap(({ replicas }) => replicas))]
    const sizes = [writes[0].stored_bytes, first.bytes].map(formatExactBinarySize)
    const texts = [scenario.title, scenario.summary, ...scenario.beats.map(({ claim }) => claim)]
    const expected = [
      sizes,
      [blocks.length, first.replicas.length, used.length],
      sizes,
      [first.replicas.length, 1, ...first.replicas, racks.size],
      first.replicas,
      [first.replicas.at(-1)],
      [...second.replicas, 2],
      [blocks.length, formatExactBinarySize(last.bytes), ...last.replicas],
      [last.replicas.length, used.length],
    ]
    expect(texts.map(listValues), name).toEqual(expected.map((values) => values.map(String)))
    const isWholeOnDatanode = used.some((datanode) => blocks.every(({ replicas }) => replicas.includes(datanode)))
    expect(texts.at(-1).includes('no datanode has the whole file'), name).toBe(!isWholeOnDatanode)
    expect([racks.size > 1, used.length > first.replicas.length], name).toEqual([true, true])
    expect(properties, name).toMatchObject({ BlocksReplicated: 'holds', NoDataThroughNamenode: 'holds' })
  }
})

test('the headlines fit with 10 replicas and the longest names', () => {
  const racks = ['a', 'b', 'c'].map((rack) => [1, 2, 3, 4].map((i) => `dn_${rack}${i}`)).join('; ')
  expect(read(createLesson({ racks, replication: '10', block: '1001 MB' }).value).beats).toHaveLength(7)
})

test.each([
  [{ racks: '1 × 6' }, 'racks', /one rack/],
  [{ replication: '1' }, 'replication', /pipeline/],
  [{ racks: '3 × 1' }, 'replication', /whole file/],
  [{ file: '64 MB' }, 'file', /one block/],
  [{ racks: 'a; b, c, d', file: '100 MB' }, 'file', /same datanodes/],
  [{ file: '1 TB' }, 'file', /limit/],
])('the lesson refuses %j', (typed, field, reason) => {
  expect(createLesson(typed)).toEqual({ field, error: expect.stringMatching(reason) })
})

test('the repair problem proposes failures that fit the system', { tags: ['slow'] }, () => {
  for (let seed = 0; seed < inputCount(20); seed++) {
    const texts = fillFields(hdfsRepairProblem, seed === 0 ? {} : drawSystem(seed, 3, 3))
    const { problem, error } = solveTypedProblem(hdfsRepairProblem, texts)
    expect(error, JSON.stringify(texts)).toBeUndefined()
    expect(untrueKeySteps(protocol, read(problem.scenario)), JSON.stringify(texts)).toEqual([])
  }
})

test.each([
  ['blocks', { replication: '2' }, true],
  ['blocks', { racks: 'a, b; c', block: '128 MB' }, true],
  ['blocks', { block: '16 KB' }, false],
  ['silent', { racks: '2 × 4' }, true],
  ['silent', { racks: 'a, b; c' }, false],
])('Settings changes the lesson "%s" to %j, and keeps its actions if they fit', (name, changes, keepsActions) => {
  const before = read(JSON.parse(readFileSync(`public/scenarios/mapreduce-hdfs-${name}.json`, 'utf8')))
  const texts = { ...hdfsSystem.readScenario(before), ...changes }
  const after = hdfsSystem.applyToScenario(before, readForm(hdfsSystem, texts).value)
  expect(hdfsSystem.readScenario(read(toScenarioDocument(after)))).toEqual(texts)
  expect(after.actions === before.actions).toBe(keepsActions)
})
