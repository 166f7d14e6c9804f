import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { simulate } from '../../../src/engine/run/simulation.ts'
import { narratedMapReduceProtocol } from '../../../src/narration/mapreduce/protocol.ts'
import { stripHeadlineMarkup } from '../../../src/narration/story/keyStepClaims.ts'
import { explainWhyPageStateIsNotOffered } from '../../../src/page-models/fixedPageFields.ts'
import { fillFields, readForm } from '../../../src/problems/definition.ts'
import { jobSystem } from '../../../src/problems/mapreduce/jobSystem.ts'
import type { WordCountAnswer } from '../../../src/problems/mapreduce/wordCountRun.ts'
import { computeOwnValuesResults, loadOwnValuesForm } from '../../../src/problems/ownValuesForm.ts'
import { findOwnValuesPage } from '../../../src/problems/ownValuesPages.ts'
import { publicScenario, read } from '../../support/scenarios.ts'
import { untrueKeySteps } from '../../support/untrueKeySteps.ts'

const form = await loadOwnValuesForm(findOwnValuesPage('mapreduce/exercise'))
const solve = (typed: Record<string, string>, question = 'wordCount') =>
  form.solve({ question, typed, isTrying: false })
const tablesOf = (typed: Record<string, string>) => solve(typed).problem.worked.tables as WordCountAnswer

test('the combiner shortens the grouped lists but does not change the output', () => {
  const [on, off] = ['on', 'off'].map((combiner) => tablesOf({ combiner }))
  expect(on.totals).toEqual({ emitted: 17, shuffled: 12, output: 7 })
  expect(on.reduces[0].groups[0]).toEqual(['be', [1, 2, 2]])
  expect(off.reduces[0].groups[0]).toEqual(['be', [1, 1, 1, 1, 1]])
  expect(off.reduces.map(({ output }) => output)).toEqual(on.reduces.map(({ output }) => output))
})

test('rejects no text, too many splits and a split that is too long', () => {
  for (const maps of [' \n', 'a\n'.repeat(9), 'a'.repeat(301)]) expect(solve({ maps }).field).toBe('maps')
})

test.for<Record<string, string>>([
  {},
  { maps: 'a', reducers: '1' },
  { maps: '...', reducers: '3' },
  { maps: 'Über, über 7 *x*\nconstructor A a.', combiner: 'off', partitioner: 'hash', words: 'asTheyStand' },
  { maps: 'a cat, a dog\nÜber cat', boundaries: 'd' },
  {
    maps: Array.from({ length: 8 }, (_, i) => `w${i} a zoo `.repeat(30).trim()).join('\n'),
    reducers: '6',
    combiner: 'off',
  },
])('the run gives the same answer and reaches every key step: case %#', { tags: ['slow'] }, (typed) => {
  const { problem } = solve(typed)
  const answer = problem.worked.tables as WordCountAnswer
  const scenario = read(problem.scenario)
  const { output, grouped, counters } = simulate(narratedMapReduceProtocol, scenario)
  expect(output).toEqual(answer.reduces.map(({ output: pairs }, reducer) => ({ reducer, pairs })))
  expect(new Set(Object.entries(grouped))).toEqual(new Set(answer.reduces.flatMap(({ groups }) => groups)))
  for (const { emitted, partitions } of answer.maps)
    expect(partitions.flat().reduce((total, [, count]) => total + count, 0)).toBe(emitted.length)
  expect(counters).toMatchObject({
    MAP_OUTPUT_RECORDS: answer.totals.emitted,
    REDUCE_INPUT_RECORDS: answer.totals.shuffled,
  })
  expect(untrueKeySteps(narratedMapReduceProtocol, scenario)).toEqual([])
})

test('typed pairs are read as pairs', () => {
  expect(tablesOf({ maps: '(a, 4) (a, 2)\n(a, 1)' }).reduces[0].output).toEqual([['a', 7]])
})

test.for(['hash', 'text'])('the shuffle problem gives the %s of a key that is not ASCII', (partitioner) => {
  const { parts } = solve({ maps: 'Über 東京\nüber', partitioner, reducers: '5' }, 'shuffle').problem
  const hash = Number.parseInt(parts[0].working, 10)
  expect(parts.map(({ expected }) => expected).slice(0, 3)).toEqual([hash % 5, [1, 1], 2])
})

test('a link of version 1.1 keeps its values and its sentence', () => {
  const { state, errors } = form.codec.parse(
    'splits=elm+oak+elm%0Aash+oak+fir&reducers=2&combiner=off&partitioner=hash&words=plain',
  )
  expect(errors).toEqual([])
  expect(state.typed).toMatchObject({ maps: 'elm oak elm\nash oak fir', reducers: '2', partitioner: 'hash' })
  expect(stripHeadlineMarkup(form.solve(state).problem.worked.headline as string)).toBe(
    'Map emits 6 pairs. Without a combiner, the shuffle moves 6 pairs, and reduce writes the counts of 4 distinct words.',
  )
})

// Version 1.1 computed these results.
test.for<[string, number, number, string]>([
  ['', 17, 12, 'be=5 is=1 it=3 let=2 not=2 or=1 to=3'],
  ['reducers=3', 17, 12, 'be=5 is=1 it=3 let=2 not=2 or=1 to=3'],
  ['combiner=off&partitioner=text', 17, 17, 'be=5 it=3 let=2 not=2 or=1 to=3 is=1'],
  ['splits=my+cat+my+dog+my+car', 6, 4, 'car=1 cat=1 dog=1 my=3'],
  ['splits=my+cat%0Amy+dog%0Amy+car', 6, 6, 'car=1 cat=1 dog=1 my=3'],
  ['splits=%C3%9Cber%2C+%C3%BCber+A+a.&words=asTheyStand', 4, 4, 'A=1 a.=1 Über,=1 über=1'],
  ['splits=(a%2C+4)+(a%2C+2)%0Anote%3A+3', 6, 5, '2=1 3=1 4=1 a=2 note=1'],
  ['splits=incomprehensibilities+%E2%80%9Cx%E2%80%9D', 2, 2, 'incomprehensibilities=1 x=1'],
  ['splits=...', 0, 0, ''],
])('the state "%s" of version 1.1 keeps its results', ([urlState, emitted, shuffled, counts]) => {
  const words = Array.from(counts.matchAll(/(\S+)=(\d)/g), ([, name, count]) => ({ name, count: Number(count) }))
  const results = {
    pairs: { emitted, shuffled, output: words.length },
    words,
    combiner: urlState.includes('off') ? 'off' : 'on',
    savedPairs: emitted - shuffled,
    highestCount: Math.max(0, ...words.map(({ count }) => count)),
  }
  expect(computeOwnValuesResults(form, urlState)).toEqual(results)
  expect(computeOwnValuesResults(form, form.codec.format(form.codec.read(urlState)))).toEqual(results)
})

test('the task "Your own text" accepts an answer in the old and in the new format', async () => {
  const { sections } = JSON.parse(readFileSync('public/lectures/chapter-mapreduce.json', 'utf8'))
  const screen = sections.flatMap(({ stops }) => stops).find(({ id }) => id === 'your-own-text').beats[1]
  const old = 'splits=a%0Aa%0Aa&reducers=3&combiner=on&partitioner=hash&words=plain'
  for (const at of [old, form.codec.format(form.codec.read(old))])
    expect(await explainWhyPageStateIsNotOffered('mapreduce/exercise', screen, at)).toBeUndefined()
})

test('the system of a scenario has one line for each map task, and is absent for other functions', () => {
  expect(jobSystem.readScenario(publicScenario('mapreduce-build')).maps).toBe(
    'count these words and count them again\nthese words are few\nso count them well',
  )
  for (const name of ['mapreduce-grep', 'mapreduce-hdfs-blocks'])
    expect(jobSystem.readScenario(publicScenario(name)), name).toBeUndefined()
})

test.for<Record<string, string>>([{}, { maps: '(a, 4), (z, 2)\n(a, 1)', boundaries: 'k' }])(
  'a scenario keeps the system %j',
  (typed) => {
    const texts = fillFields(jobSystem, typed)
    const scenario = jobSystem.applyToScenario(publicScenario('mapreduce-build'), readForm(jobSystem, texts).value)
    expect(jobSystem.readScenario(read(scenario))).toEqual(texts)
  },
)

test('the word count lesson uses letter ranges, and says that real systems hash the key', () => {
  const { beats } = JSON.parse(readFileSync('public/scenarios/mapreduce-word-count.json', 'utf8'))
  expect(beats.find(({ label }) => label === 'Shuffle').claim).toMatch(/first letter.*Real systems hash the key/)
})
