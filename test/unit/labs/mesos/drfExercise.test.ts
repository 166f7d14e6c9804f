import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { findStepNumbersOfKeySteps } from '../../../../src/engine/record/keySteps.ts'
import { withAgentCapacity } from '../../../../src/labs/mesos/parameters/resizeCluster.ts'
import { narratedMesosProtocol } from '../../../../src/narration/mesos/protocol.ts'
import { stripHeadlineMarkup } from '../../../../src/narration/story/keyStepClaims.ts'
import { fillFields, readForm } from '../../../../src/problems/definition.ts'
import { parseFrameworks } from '../../../../src/problems/mesos/cluster.ts'
import { dominantResourcesOf, MAX_DRF_ROUNDS, solveDrfExercise } from '../../../../src/problems/mesos/drfRounds.ts'
import { createDrfScenario } from '../../../../src/problems/mesos/drfScenario.ts'
import { explainChoiceInDrfRound } from '../../../../src/problems/mesos/drfText.ts'
import { parseAmount } from '../../../../src/problems/mesos/typedAmounts.ts'
import { computeOwnValuesResults, loadOwnValuesForm } from '../../../../src/problems/ownValuesForm.ts'
import { findOwnValuesPage } from '../../../../src/problems/ownValuesPages.ts'
import { read, recorded } from '../../../support/scenarios.ts'
import { mesosScenario, run } from '../../protocols/mesos/support.ts'

const form = await loadOwnValuesForm(findOwnValuesPage('mesos/exercise'))
const { definition } = form.questionOf('drf')
const exerciseAt = (url: string) => readForm(definition, fillFields(definition, form.codec.read(url).typed)).value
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
      fc.property(input, ({ frameworks: rows, ...capacity }) => {
        const resourcesOf = ({ cpus, mem_gb, gpus }) => ({ cpus, mem_gb, ...(capacity.gpus > 0 && { gpus }) })
        expectRunToMatch({
          capacity: resourcesOf(capacity),
          frameworks: rows.map((item) => ({ name: item.name, demand: resourcesOf(item), weight: item.weight })),
        })
      }),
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
    expect(parseAmount('mem_gb', ' 4.5 GB')).toEqual({ ok: true, value: 4.5 })
    expect(parseAmount('mem_gb', '512 MB')).toEqual({ ok: true, value: 0.5 })
  })

  it.each(['cpus', 'mem_gb'])('explain why %s cannot be 0, and name an accepted amount', (field) => {
    const { error } = parseAmount(field, '0')
    expect(error).toMatchSnapshot()
    expect(parseAmount(field, /\d+\.\d+/.exec(error)[0]).ok).toBe(true)
  })

  it.each(['', '.', '0', '-1', '1e9', '0.1234', '512 CPUs', '100001'])('reject “%s” as memory', (text) => {
    expect(parseAmount('mem_gb', text).ok).toBe(false)
  })

  it.each(['A', '', 'master', 'S1', 'constructor', 'a.b', '*b*'])('reject “%s” as the name after A', (name) => {
    expect(parseFrameworks(`A\t1\t1\n${name}\t1\t1`, false, 6).ok).toBe(false)
  })

  it('survive a round trip through the URL', () => {
    const url = 'gpus=4&frameworks=User 1,1.5,2,3,1'
    expect(exerciseAt(url).frameworks).toEqual([
      { name: 'User 1', demand: { cpus: 1.5, mem_gb: 2, gpus: 1 }, weight: 3 },
    ])
    const written = form.codec.format(form.codec.read(url))
    expect([exerciseAt(written), form.codec.parse(written).errors]).toEqual([exerciseAt(url), []])
  })

  it('let one line have a weight or GPUs that the other lines omit', () => {
    expect(parseFrameworks('A: 1 CPU, 4 GB, 2x\nB: 3 CPUs, 1 GB, 1 GPU', true, 6).value).toEqual([
      { name: 'A', demand: { cpus: 1, mem_gb: 4, gpus: 0 }, weight: 2 },
      { name: 'B', demand: { cpus: 3, mem_gb: 1, gpus: 1 }, weight: 1 },
    ])
  })

  it('refuse a demand for GPUs if the cluster has none', () => {
    expect(parseFrameworks('A: 1 CPU, 4 GB, 1 GPU', false, 6).error).toMatch(/cluster has none/)
  })
})

describe('a URL state of version 1.1', () => {
  it.each([
    [
      '',
      {
        shares: [
          { name: 'A', tasks: 3, dominant: 0.6666666666666666 },
          { name: 'B', tasks: 2, dominant: 0.6666666666666666 },
        ],
        free: { cpus: 0, mem_gb: 4 },
      },
    ],
    [
      'cpus=12',
      {
        shares: [
          { name: 'A', tasks: 3, dominant: 0.6666666666666666 },
          { name: 'B', tasks: 3, dominant: 0.75 },
        ],
        free: { cpus: 0, mem_gb: 3 },
      },
    ],
    [
      'gpus=4',
      {
        shares: [
          { name: 'A', tasks: 3, dominant: 0.6666666666666666 },
          { name: 'B', tasks: 2, dominant: 0.6666666666666666 },
        ],
        free: { cpus: 0, mem_gb: 4, gpus: 4 },
      },
    ],
    [
      'frameworks=User 1,1.5,2,3,1',
      { shares: [{ name: 'User 1', tasks: 6, dominant: 1 }], free: { cpus: 0, mem_gb: 6 } },
    ],
    [
      'gpus=4&frameworks=A,1,4,1,2;B,3,1,1,0',
      {
        shares: [
          { name: 'A', tasks: 2, dominant: 1 },
          { name: 'B', tasks: 2, dominant: 0.6666666666666666 },
        ],
        free: { cpus: 1, mem_gb: 8, gpus: 0 },
      },
    ],
    [
      'cpus=0.5',
      {
        shares: [
          { name: 'A', tasks: 0, dominant: 0 },
          { name: 'B', tasks: 0, dominant: 0 },
        ],
        free: { cpus: 0.5, mem_gb: 18 },
      },
    ],
    [
      'cpus=1000&mem_gb=2000',
      {
        shares: [
          { name: 'A', tasks: 180, dominant: 0.36 },
          { name: 'B', tasks: 120, dominant: 0.36 },
        ],
        free: { cpus: 460, mem_gb: 1160 },
      },
    ],
    [
      'frameworks=job-1,1,512 MB,2x;Total,2,2,1',
      {
        shares: [
          { name: 'job-1', tasks: 5, dominant: 0.5555555555555556 },
          { name: 'Total', tasks: 2, dominant: 0.4444444444444444 },
        ],
        free: { cpus: 0, mem_gb: 11.5 },
      },
    ],
  ])('“%s” keeps its results', (url, results) => {
    expect(computeOwnValuesResults(form, url)).toEqual(results)
  })

  it.each([
    [
      'cpus=24&mem_gb=36&gpus=0&frameworks=A%2C1%2C4%2C1%2C0%3BB%2C3%2C1%2C2%2C0',
      'DRF gives 6 tasks to A and 6 tasks to B.',
    ],
    ['cpus=0.5', 'No task fits, because each task needs more of a resource than the cluster has.'],
    ['cpus=1000&mem_gb=2000', 'In the first 300 rounds, DRF gives 180 tasks to A and 120 tasks to B.'],
  ])('“%s” keeps its sentence', (url, sentence) => {
    expect(stripHeadlineMarkup(form.solve(form.codec.read(url)).problem.worked.headline)).toBe(sentence)
  })

  it('keeps its values', () => {
    expect(form.codec.read('cpus=24&mem_gb=36&gpus=0&frameworks=A,1,4,1,0;B,3,1,2,0').typed).toEqual({
      cpus: '24',
      mem_gb: '36',
      gpus: '0',
      frameworks: 'A: 1 CPU, 4 GB\nB: 3 CPU, 1 GB, 2x',
    })
  })
})

it('withAgentCapacity changes one agent', () => {
  const { config } = mesosScenario({ agents: { count: 2, cpus: 4, mem_gb: 8 } })
  expect(withAgentCapacity(config, 'S2', 'mem_gb', 1).agents).toEqual([
    { name: 'S1', cpus: 4, mem_gb: 8 },
    { name: 'S2', cpus: 4, mem_gb: 1 },
  ])
})
