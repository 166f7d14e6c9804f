import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { createModelCheckQuery } from '../../../src/engine/checker/createQuery.ts'
import { runModelCheck } from '../../../src/engine/checker/runModelCheck.ts'
import { sentenceToText } from '../../../src/engine/record/stepNote.ts'
import { ScenarioRun } from '../../../src/engine/run/run.ts'
import { simulate } from '../../../src/engine/run/simulation.ts'
import interleavingsExperiment from '../../../src/experiments/threads/interleavings.ts'
import { narrateStepAsText } from '../../../src/narration/stepSentence.ts'
import { describeThreadsOutcomeFromCode } from '../../../src/narration/threads/outcomeText.ts'
import { narratedThreadsProtocol } from '../../../src/narration/threads/protocol.ts'
import { THREAD_PROGRAMS } from '../../../src/protocols/threads/code.ts'
import { threadInterleavingsOf } from '../../../src/protocols/threads/interleavings.ts'
import {
  decodeNonNumericThreadsOutcome,
  encodeThreadsOutcome,
  THREADS_OUTCOME_CODES,
} from '../../../src/protocols/threads/releasedCodes.ts'
import { publicScenario, read, recorded, validationErrors } from '../../support/scenarios.ts'

const documentOf = (config, more = {}) => ({
  schema: 'clusterscope/1',
  lab: 'threads',
  title: 'T',
  config,
  actions: [],
  ...more,
})
const scenarioOf = (config, more) => read(documentOf(config, more))
const running = (order) => ({ actions: [...order].map((node) => ({ do: 'run', node })) })
const modelCheck = (scenario, property) =>
  runModelCheck(createModelCheckQuery(narratedThreadsProtocol, scenario, 0, { property }))
function allInterleavings(config) {
  const search = threadInterleavingsOf(scenarioOf(config))
  search.search()
  return search.all(24)
}
/** The number of interleavings for each outcome code. The codes are released names, not wording. */
const countsOf = (config) =>
  Object.fromEntries(allInterleavings(config).results.map(({ words, count }) => [words, Number(count)]))

/** Enumerates every interleaving of read, add and write directly, without the engine. */
function directCounts(count, rounds) {
  const counts = {}
  const go = (positions, registers, counter) => {
    if (positions.every((position) => position === 3 * rounds))
      counts[`counter is ${counter}`] = (counts[`counter is ${counter}`] ?? 0) + 1
    positions.forEach((position, i) => {
      if (position === 3 * rounds) return
      const r = [counter, registers[i] + 1, registers[i]][position % 3]
      go(positions.with(i, position + 1), registers.with(i, r), position % 3 === 2 ? r : counter)
    })
  }
  go(Array(count).fill(0), Array(count).fill(0), 0)
  return counts
}

describe('K8: a shared counter', () => {
  test('2 of the 20 interleavings give 2 and 18 give 1, but with the lock the result is always 2', () => {
    expect(countsOf({ program: 'counter' })).toEqual({ 'counter is 2': 2, 'counter is 1': 18 })
    expect(countsOf({ program: 'counter', variant: 'lock' })).toEqual({ 'counter is 2': 10 })
  })

  test.each([
    [3, 1],
    [2, 3],
  ])('with %i threads and %i rounds, the counts match a direct enumeration', { tags: ['slow'] }, (count, rounds) => {
    expect(countsOf({ program: 'counter', threads: count, rounds })).toEqual(directCounts(count, rounds))
  })

  test('running each listed interleaving gives its listed outcome', { tags: ['slow'] }, () => {
    const listed = allInterleavings({ program: 'counter' }).results.flatMap((result) =>
      result.orders.map((order) => [order.join(''), result.words]),
    )
    expect(new Map(listed).size).toBe(20)
    for (const [order, words] of listed)
      expect(simulate(narratedThreadsProtocol, scenarioOf({ program: 'counter' }, running(order))).outcome).toBe(words)
  })

  test('a random scheduler loses an update as often as predicted, 3 times in 4', { tags: ['slow'] }, async () => {
    const { summary } = await interleavingsExperiment.run(
      { program: 'counter-plain', threads: 0, rounds: 1 },
      { progress() {}, cancelled: () => false },
    )
    expect(summary).toMatchObject({ orders: 20, wrongOrders: 18, wrongByChance: 0.75 })
    const scenario = scenarioOf({ program: 'counter' })
    const lost = Array.from(
      { length: 600 },
      (_, seed) => simulate(narratedThreadsProtocol, { ...scenario, seed }).outcome,
    ).filter((item) => item === 'counter is 1')
    expect(lost.length / 600).toBeCloseTo(0.75, 1)
  })
})

describe('K8: dining philosophers', () => {
  test('five philosophers who all take the left fork first reach a circular wait, and the narration reports it', {
    tags: ['slow'],
  }, () => {
    const found = modelCheck(publicScenario('threads-philosophers'), 'NoDeadlock')
    expect(found).toMatchObject({ outcome: 'violated', depth: 10 })
    const counterexampleScenario = read(found.counterexample)
    expect(simulate(narratedThreadsProtocol, counterexampleScenario).threads.map(({ waitsFor }) => waitsFor)).toEqual([
      ['P2'],
      ['P3'],
      ['P4'],
      ['P5'],
      ['P1'],
    ])
    const last = recorded(narratedThreadsProtocol, counterexampleScenario).steps.at(-1)
    expect(last.input.closesRing).toBe(true)
    expect(narrateStepAsText(last, narratedThreadsProtocol)).toMatchInlineSnapshot(
      `"Thread P5 requests fork 1 and blocks, because P1 holds it. Deadlock: each thread waits for another’s fork."`,
    )
  })

  test('no interleaving deadlocks if one philosopher takes the right fork first', { tags: ['slow'] }, () => {
    expect(Object.keys(countsOf({ program: 'philosophers', variant: 'oneRight' }))).toEqual(['all have eaten'])
  })

  test('polite philosophers, who put their fork back, have infinitely many interleavings', () => {
    expect(allInterleavings({ program: 'philosophers', variant: 'polite', threads: 2 })).toMatchObject({
      count: undefined,
      results: [{ words: 'all have eaten' }],
    })
  })
})

const PAIRS = [
  ['counter', 'plain', 'NoRace', 'lock'],
  ['semaphore', 'variable', 'AtMostTwoInside', 'semaphore'],
  ['condition', 'if', 'TakesWhatIsThere', 'while'],
  ['barrier', 'none', 'SameRound', 'barrier'],
  ['philosophers', 'polite', 'NoLivelock', 'oneRight', 3],
  ['barber', 'bell', 'NoDeadlock', 'semaphores', 2],
  ['smokers', 'oneByOne', 'NoDeadlock', 'both'],
  ['buffer', 'lockFirst', 'NoDeadlock', 'downFirst'],
  ['master', 'arrival', 'ResultsInPlace', 'sender'],
  ['queue', 'plain', 'EachJobOnce', 'lock'],
]

test.each(PAIRS)(
  'K8, %s: the variant %s violates %s, and the variant %s is correct in every interleaving',
  { tags: ['slow'] },
  (...[program, wrong, property, right, count]) => {
    const { counterexample } = modelCheck(scenarioOf({ program, variant: wrong, threads: count }), property)
    expect(simulate(narratedThreadsProtocol, read(counterexample)).properties[property]).toBe('violated')
    expect(modelCheck(scenarioOf({ program, variant: right, threads: count })).outcome).toBe('holds')
  },
)

test('the correct variants satisfy every property, for any size and any seed', { tags: ['slow'] }, async () => {
  const invariant = fc.property(
    fc.constantFrom(...PAIRS),
    fc.nat(6),
    fc.integer({ min: 1, max: 5 }),
    fc.nat(),
    ([program, , , variant], more, rounds, seed) => {
      const { min, max } = THREAD_PROGRAMS[program].threads
      const { properties } = simulate(
        narratedThreadsProtocol,
        scenarioOf({ program, variant, rounds, threads: Math.min(max, min + more) }, { seed }),
      )
      expect(new Set(Object.values(properties))).toEqual(new Set(['holds']))
    },
  )
  await fc.assert(invariant, { seed: 17, numRuns: 60 })
})

test('a run terminates, whichever line is disabled', { tags: ['slow'] }, () => {
  for (const [program, { variants }] of Object.entries(THREAD_PROGRAMS))
    for (const variant of Object.keys(variants)) {
      const scenario = scenarioOf({ program, variant, threads: THREAD_PROGRAMS[program].threads.min })
      const lines = narratedThreadsProtocol
        .listing(scenario)
        .flatMap((procedure) => procedure.lines.map(({ id }) => id))
      for (const { line } of narratedThreadsProtocol.format.mutations.filter((mutation) =>
        lines.includes(mutation.line),
      ))
        expect(new ScenarioRun(narratedThreadsProtocol, { ...scenario, without: [line] }).toEnd(20_000), line).toBe(
          true,
        )
    }
})

test('a manual choice overrides the scripted schedule, and the run pauses until random scheduling resumes', () => {
  const scenario = publicScenario('threads-counter')
  const chosen = [...scenario.actions, { do: 'run', node: 'B', at_step: 2 }]
  expect(simulate(narratedThreadsProtocol, { ...scenario, actions: chosen }).threads.map(({ line }) => line)).toEqual([
    'add.read',
    'add.add',
  ])
  expect(
    simulate(narratedThreadsProtocol, { ...scenario, actions: [...chosen, { do: 'chance', at_step: 6 }] }).properties
      .AllFinish,
  ).toBe('holds')
})

test('a killed thread keeps its lock, which blocks the others but is not a deadlock', () => {
  const scenario = scenarioOf(
    { program: 'counter', variant: 'lock' },
    {
      actions: [
        { do: 'run', node: 'A' },
        { do: 'crash', node: 'A' },
      ],
    },
  )
  const run = new ScenarioRun(narratedThreadsProtocol, scenario)
  run.toEnd()
  expect(simulate(narratedThreadsProtocol, scenario)).toMatchObject({
    deadlocked: [],
    blockedByKilled: ['B'],
    outcome: THREADS_OUTCOME_CODES.threadKilled,
    properties: { NoDeadlock: 'holds', AllFinish: 'violated' },
    threads: [
      { phase: 'killed', holds: ['m'] },
      { waitsAt: 'm', waitsFor: ['A'] },
    ],
  })
  expect(sentenceToText(narratedThreadsProtocol.progress?.stuck(run.kernel, scenario)[0].says)).toMatchInlineSnapshot(
    `"Thread A was killed, and no other thread can continue: B waits for m (held by A)"`,
  )
})

test.each(['counter-lock', 'philosophers-right', 'buffer'])(
  'in threads-%s, which cannot deadlock, killing any thread at any step reports no deadlock',
  { tags: ['slow'] },
  (name) => {
    const scenario = publicScenario(`threads-${name}`)
    const { steps, threads } = simulate(narratedThreadsProtocol, scenario)
    const results = threads.flatMap(({ name: node }) =>
      Array.from({ length: steps }, (_, at_step) =>
        simulate(narratedThreadsProtocol, {
          ...scenario,
          actions: [...scenario.actions, { do: 'crash', node, at_step }],
        }),
      ),
    )
    expect(results.filter(({ properties }) => properties.NoDeadlock !== 'holds')).toEqual([])
    expect(results.some(({ blockedByKilled }) => blockedByKilled?.length > 0)).toBe(true)
  },
)

test('the end of a run names every killed thread', () => {
  const actions = [{ do: 'run', node: 'A' }, ...['A', 'B'].map((node) => ({ do: 'crash', node }))]
  const { stuck } = simulate(
    narratedThreadsProtocol,
    scenarioOf({ program: 'counter', variant: 'lock', threads: 3 }, { actions }),
  )
  expect(stuck[0].says).toMatchInlineSnapshot(
    `"Threads A and B were killed, and no other thread can continue: C waits for m (held by A)"`,
  )
})

test('a cycle stays a deadlock if one of its threads is killed', () => {
  const scenario = publicScenario('threads-philosophers')
  const actions = [...scenario.actions, { do: 'crash', node: 'P1' }]
  expect(simulate(narratedThreadsProtocol, { ...scenario, actions })).toMatchObject({
    deadlocked: ['P2', 'P3', 'P4', 'P5'],
    blockedByKilled: [],
  })
})

test.each([
  [{ variant: 'constructor' }, {}, 'config.variant'],
  [{ threads: 7 }, {}, 'config.threads'],
  [{}, running('C'), 'actions[0].node'],
  [{}, { network: { loss: 0.1 } }, 'network.loss'],
])('%j %j is rejected at the right path', (config, more, path) => {
  const lines = validationErrors(documentOf({ program: 'counter', ...config }, more))
  expect(lines.map((line) => line.split(':')[0])).toEqual([path])
  expect(lines[0]).toMatchSnapshot()
})

test('a philosopher who yielded to a neighbor is not in a livelock if that neighbor has eaten since', () => {
  const order = 'P3 P3 P3 P3 P3 P2 P2 P1 P1 P2 P2 P2'.split(' ')
  const config = { program: 'philosophers', variant: 'polite', threads: 3, scheduler: 'hand' }
  expect(simulate(narratedThreadsProtocol, scenarioOf(config, running(order))).properties.NoLivelock).toBe('holds')
})

test('K8: every interleaving that loses an update contains a race', { tags: ['slow'] }, () => {
  const race = narratedThreadsProtocol.suite.properties.findIndex(({ name }) => name === 'NoRace')
  for (const order of allInterleavings({ program: 'counter' }).results[1].orders)
    expect(
      recorded(narratedThreadsProtocol, scenarioOf({ program: 'counter' }, running(order))).steps.some(
        ({ verdicts }) => !verdicts[race].holds,
      ),
    ).toBe(true)
})

test('the line that loses an update is a milestone, and the narration names the violation', () => {
  const { steps } = recorded(narratedThreadsProtocol, scenarioOf({ program: 'counter' }, running('BAAABB')))
  const step = steps.find(({ milestone }) => milestone?.id === 'violation(lostUpdate)')
  expect(step).toMatchObject({ node: 'B', after: { wrong: 'an update is lost' } })
  expect(narrateStepAsText(step, narratedThreadsProtocol)).toMatchInlineSnapshot(
    `"Thread B writes 1 to the shared variable “counter”, which was 1. Error: an update is lost."`,
  )
})

test('every outcome code can be parsed and formatted', () => {
  for (const [kind, code] of Object.entries(THREADS_OUTCOME_CODES))
    expect(decodeNonNumericThreadsOutcome(code)).toBe(kind)
  const counted = [
    encodeThreadsOutcome({ kind: 'counter', count: 12 }),
    encodeThreadsOutcome({ kind: 'haircuts', count: 1 }),
    encodeThreadsOutcome({ kind: 'haircuts', count: 3 }),
  ]
  expect(counted.map(decodeNonNumericThreadsOutcome)).toEqual([undefined, undefined, undefined])
  expect([THREADS_OUTCOME_CODES.deadlock, ...counted].map(describeThreadsOutcomeFromCode)).toMatchInlineSnapshot(`
    [
      "deadlock",
      "counter is 12",
      "1 haircut",
      "3 haircuts",
    ]
  `)
})

test('the experiment refuses a number of threads that the program does not allow', () => {
  const errors = interleavingsExperiment.validate({ program: 'counter-plain', threads: 7, rounds: 1 })
  expect(errors.map(({ path }) => path)).toEqual(['threads'])
  expect(errors[0].text).toMatchInlineSnapshot(`"expected 2 to 4 threads, got 7"`)
})
