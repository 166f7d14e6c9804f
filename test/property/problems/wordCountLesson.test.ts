/** @module-tag slow */
import { expect, it } from 'vitest'
import { findStepNumbersOfKeySteps } from '../../../src/engine/record/keySteps.ts'
import { simulate } from '../../../src/engine/run/simulation.ts'
import { createArray } from '../../../src/engine/text/collections.ts'
import { narratedMapReduceProtocol } from '../../../src/narration/mapreduce/protocol.ts'
import { fillFields, readForm } from '../../../src/problems/definition.ts'
import { observeReducers } from '../../../src/problems/mapreduce/observedReducers.ts'
import { createProblemRandomGenerator } from '../../../src/problems/problemRandom.ts'
import { loadSystemLessonForm, SYSTEM_LESSONS } from '../../../src/problems/systemLessons.ts'
import { mapReduceClusterOf } from '../../../src/protocols/mapreduce/cluster.ts'
import { read, recorded } from '../../support/scenarios.ts'
import { untrueKeySteps } from '../../support/untrueKeySteps.ts'

const form = await loadSystemLessonForm(SYSTEM_LESSONS['mapreduce-word-count'])
const WORDS = ['ant', 'bee', 'koi', 'owl', 'yak', 'constructor', 'über', 'responsibilities']
const sum = (values: readonly number[]) => values.reduce((a, b) => a + b, 0)

it.for(createArray(40, (i) => i + 1))('every number in the lesson is true of the run of system %i', (seed) => {
  const random = createProblemRandomGenerator('word-count-lesson', seed)
  const hasPairs = seed % 4 === 0
  const words = WORDS.filter((word) => !hasPairs || word !== 'über')
  const splits = createArray(random.integer(2, 8), () =>
    createArray(random.integer(1, 8), () => [random.pick(words), hasPairs ? random.integer(0, 1e6) : 1] as const),
  )
  const reducers = random.integer(1, 6)
  const texts = fillFields(form, {
    maps: splits
      .map((pairs) => pairs.map(([key, value]) => (hasPairs ? `(${key}, ${value})` : key)).join(' '))
      .join('\n'),
    reducers: String(reducers),
    combiner: random.pick(['off', 'on']),
    partitioner: random.pick(['firstLetter', 'hash', 'text']),
    boundaries: seed % 3 === 0 ? ['b', 'd', 'k', 'p', 'y'].slice(0, reducers - 1).join(', ') : '',
  })
  const { value, error } = readForm(form, texts)
  const valuesByTask = (key: string) =>
    splits.map((pairs) => pairs.filter(([other]) => other === key).map(([, n]) => n))
  const countTasks = (key: string) => valuesByTask(key).filter(({ length }) => length > 0).length
  expect(error === undefined, error).toBe(words.some((word) => countTasks(word) > 1))
  if (value === undefined) return

  const { key } = texts
  const scenario = read(value)
  expect(untrueKeySteps(narratedMapReduceProtocol, scenario)).toEqual([])
  const recording = recorded(narratedMapReduceProtocol, scenario)
  const steps = findStepNumbersOfKeySteps(recording, scenario.beats, true)
  expect(steps).toEqual([...new Set(steps)].sort((a, b) => a - b))
  const { output, grouped, counters } = simulate(narratedMapReduceProtocol, scenario)
  const { reducer, pairs } = output.find((file) => file.pairs.some(([other]) => other === key))
  const listed = grouped[key].length > 6 ? [...grouped[key].slice(0, 2), grouped[key].length] : grouped[key]
  for (const [i, { label, claim }] of scenario.beats.entries()) {
    const numbers = claim.match(/\d+/g).map(Number)
    const own = valuesByTask(key)[numbers[0]] ?? []
    const cluster = mapReduceClusterOf(recording.frame(steps[i]))
    const expected = {
      Input: [splits.length],
      Map: [numbers[0], own.length],
      Combine: [numbers[0], own.length, sum(own)],
      Reducers: [counters.MAP_OUTPUT_RECORDS, ...(texts.combiner === 'on' ? [counters.REDUCE_INPUT_RECORDS] : [])],
      Shuffle: [reducer, countTasks(key)],
      Barrier: [reducer, ...listed],
      Reduce: [reducer, ...listed, new Map(pairs).get(key)],
      Output: [counters.REDUCE_OUTPUT_RECORDS, output.length],
    }[label]
    expect(numbers, claim).toEqual(expected)
    if (label === 'Map' || label === 'Combine') {
      const attempts = cluster.workers.flatMap(({ state }) => Object.values(state.maps))
      expect(attempts.find(({ task }) => task === numbers[0]).phase).toBe(label === 'Map' ? 'writing' : 'done')
    }
    if (label === 'Barrier') {
      const { fetched } = observeReducers(cluster).find((seen) => seen.reducer === reducer)
      expect(fetched.flat().filter(([other]) => other === key)).toHaveLength(grouped[key].length)
    }
  }
})

it.for<[Record<string, string>, string, RegExp]>([
  [{ maps: 'a a b' }, 'maps', /at least 2 lines/],
  [{ maps: 'a a\nb' }, 'maps', /same short word in 2 lines/],
  [{ maps: 'a\n...\na' }, 'maps', /Line 2 has no word/],
  [{ maps: 'a b\na', key: 'b' }, 'key', /Only one split has “b”.*such as “a”/],
])('the lesson refuses %j', ([typed, field, reason]) => {
  expect(readForm(form, fillFields(form, typed))).toEqual({ field, error: expect.stringMatching(reason) })
})
