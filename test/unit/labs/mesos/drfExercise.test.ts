import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { findStepNumbersOfKeySteps } from '../../../../src/engine/record/keySteps.ts'
import { withAgentCapacity } from '../../../../src/labs/mesos/parameters/resizeCluster.ts'
import { narratedMesosProtocol } from '../../../../src/narration/mesos/protocol.ts'
import {
  drfExerciseUrlCodec,
  parseDrfFrameworkRows,
  parseDrfNumber,
  toDrfExercise,
} from '../../../../src/page-models/mesos/drf-exercise/drfInput.ts'
import {
  dominantResourcesOf,
  MAX_DRF_ROUNDS,
  solveDrfExercise,
} from '../../../../src/page-models/mesos/drf-exercise/drfRounds.ts'
import { createDrfScenario } from '../../../../src/page-models/mesos/drf-exercise/drfScenario.ts'
import { explainChoiceInDrfRound } from '../../../../src/page-models/mesos/drf-exercise/drfText.ts'
import { read, recorded } from '../../../support/scenarios.ts'
import { mesosScenario, run } from '../../protocols/mesos/support.ts'

const exerciseAt = (url: string) => toDrfExercise(drfExerciseUrlCodec.read(url))
const solve = (url: string) => solveDrfExercise(exerciseAt(url))
const picks = (url: string) =>
  solve(url)
    .rounds.map(({ picked }) => picked)
    .join('')
const THREE_WEIGHTED = 'cpus=24&mem_gb=48&frameworks=A,1,6,1;B,3,1,1;C,2,4,2'
const WITH_SKIP = 'cpus=10&mem_gb=100&frameworks=A,1,1,1;B,4,1,1'

/** Checks that the run launches the same tasks in the same order, and that every key step's checks are true. */
function expectRunToMatch(exercise) {
  const solution = solveDrfExercise(exercise)
  const scenario = read(createDrfScenario(exercise, solution, 'a test'))
  const accepted = run(scenario).offers.filter(({ outcome }) => outcome === 'accepted')
  const launched = accepted.map(({ framework }) => framework)
  expect(solution.isComplete ? launched : launched.slice(0, MAX_DRF_ROUNDS)).toEqual(
    solution.rounds.map(({ picked }) => picked),
  )
  const recording = recorded(narratedMesosProtocol, scenario)
  findStepNumbersOfKeySteps(recording, scenario.beats, true).forEach((step, index) => {
    const { shares } = narratedMesosProtocol.result(recording.frame(step), scenario)
    for (const { path, equals } of scenario.beats[index].check) expect(shares[path.split('.')[1]].dominant).toBe(equals)
  })
}

describe('the DRF exercise', () => {
  it('opens with the example of the DRF paper', () => {
    expect(picks('')).toBe('ABABA')
    expect(solve('').final.shares.map(({ dominant }) => dominant)).toEqual([2 / 3, 2 / 3])
  })

  it('divides each share by its weight', () => {
    expect(solve(THREE_WEIGHTED).final.shares.map(({ allocations }) => allocations)).toEqual([3, 3, 6])
  })

  it('names both resources if their shares are equal', () => {
    const { capacity, frameworks } = exerciseAt(THREE_WEIGHTED)
    const dominant = frameworks.map(({ demand }) => dominantResourcesOf(demand, capacity))
    expect(dominant).toEqual([['mem_gb'], ['cpus'], ['cpus', 'mem_gb']])
  })

  it('breaks a tie by the number of tasks, and then by name', () => {
    expect(picks('cpus=6&mem_gb=100&frameworks=B,2,1,1;A,1,1,1')).toBe('ABAB')
  })

  it('skips a framework whose task does not fit', () => {
    expect(picks(WITH_SKIP)).toBe('ABAAAAA')
  })

  it('gives the reason for each choice', () => {
    expect([THREE_WEIGHTED, WITH_SKIP].map((url) => solve(url).rounds.map(explainChoiceInDrfRound))).toMatchSnapshot()
  })

  it('equals the run that it opens', () => {
    expectRunToMatch(exerciseAt(THREE_WEIGHTED))
  })

  it('equals the run for random exercises', { tags: ['slow'] }, async () => {
    const amount = (max: number) => fc.integer({ min: 1, max: max * 10 }).map((tenths) => tenths / 10)
    const row = fc.record({
      cpus: amount(6),
      mem_gb: amount(8),
      gpus: fc.nat(2),
      weight: fc.constantFrom(0.5, 1, 1, 3),
    })
    const frameworks = fc
      .array(row, { minLength: 1, maxLength: 6 })
      .map((rows) => rows.map((values, index) => ({ ...values, name: `Framework ${9 - index}` })))
    const input = fc.record({ cpus: amount(30), mem_gb: amount(40), gpus: fc.nat(4), frameworks })
    await fc.assert(
      fc.property(input, (values) => expectRunToMatch(toDrfExercise(values))),
      { numRuns: 150 },
    )
  })

  it('stops a large exercise early, and still has a valid run', { tags: ['slow'] }, () => {
    const url = `cpus=10000&mem_gb=100000&frameworks=${'ABCDEF'
      .split('')
      .map((name) => `${name},0.05,0.05,1`)
      .join(';')}`
    expect([solve(url).rounds.length, solve(url).isComplete]).toEqual([MAX_DRF_ROUNDS, false])
    expectRunToMatch(exerciseAt(url))
  })
})

describe('the fields of the DRF exercise', () => {
  it('accept an amount with its unit', () => {
    expect(parseDrfNumber('mem_gb', ' 4.5 GB')).toEqual({ ok: true, value: 4.5 })
    expect(parseDrfNumber('mem_gb', '512 MB')).toEqual({ ok: true, value: 0.5 })
  })

  it.each(['cpus', 'mem_gb'])('explain why %s cannot be 0, and name an accepted amount', (field) => {
    const { error } = parseDrfNumber(field, '0')
    expect(error).toMatchSnapshot()
    expect(parseDrfNumber(field, /\d+\.\d+/.exec(error)[0]).ok).toBe(true)
  })

  it.each(['', '.', '0', '-1', '1e9', '0.1234', '512 CPUs', '100001'])('reject “%s” as memory', (text) => {
    expect(parseDrfNumber('mem_gb', text).ok).toBe(false)
  })

  it.each(['A', '', 'master', 'S1', 'constructor', 'a.b', '*b*'])('reject “%s” as the name after A', (name) => {
    expect(parseDrfFrameworkRows([['A'], [name]], []).ok).toBe(false)
  })

  it('survive a round trip through the URL', () => {
    const input = drfExerciseUrlCodec.read('gpus=4&frameworks=User 1,1.5,2,3,1')
    expect(input.frameworks).toEqual([{ name: 'User 1', cpus: 1.5, mem_gb: 2, weight: 3, gpus: 1 }])
    expect(drfExerciseUrlCodec.parse(drfExerciseUrlCodec.format(input))).toEqual({ state: input, errors: [] })
  })
})

it('withAgentCapacity changes one agent or all agents', () => {
  const { config } = mesosScenario({ agents: { count: 2, cpus: 4, mem_gb: 8 } })
  expect(withAgentCapacity(config, undefined, 'cpus', 6).agents).toEqual({ count: 2, cpus: 6, mem_gb: 8 })
  expect(withAgentCapacity(config, 'S2', 'mem_gb', 1).agents).toEqual([
    { name: 'S1', cpus: 4, mem_gb: 8 },
    { name: 'S2', cpus: 4, mem_gb: 1 },
  ])
})
