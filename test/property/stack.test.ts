import * as fc from 'fast-check'
import { beforeAll, describe, expect, test } from 'vitest'
import { propertyOutcomesByName } from '../../src/engine/run/resultSnapshot.ts'
import { ScenarioRun } from '../../src/engine/run/run.ts'
import { simulate } from '../../src/engine/run/simulation.ts'
import { NARRATED_PROTOCOLS_BY_LAYER } from '../../src/narration/stack/layers.ts'
import { narratedCombinedSystemsProtocol } from '../../src/narration/stack/protocol.ts'
import { ringIdOfMachineOrWord, scenarioForSubprotocol } from '../../src/protocols/stack/parts.ts'
import { publicScenario, publicText, read, validationErrors } from '../support/scenarios.ts'

const faultFreeScenario = publicScenario('stack-word-count')
let whole: ReturnType<typeof simulate>
let pairs: [string, number][]
beforeAll(() => {
  whole = simulate(narratedCombinedSystemsProtocol, faultFreeScenario)
  pairs = whole.parts.mapreduce.output.flatMap((file) => file.pairs)
})

const edited = (change) => {
  const document = JSON.parse(publicText('stack-word-count'))
  change(document, document.config.parts)
  return document
}

function expectCorrectAndRecovered(scenario) {
  const run = new ScenarioRun(narratedCombinedSystemsProtocol, scenario)
  expect(run.toEnd(50_000)).toBe(true)
  const broken = Object.entries(
    propertyOutcomesByName(
      narratedCombinedSystemsProtocol.suite,
      narratedCombinedSystemsProtocol.suite.check(run.kernel),
    ),
  ).filter(([, outcome]) => outcome !== 'holds')
  expect(broken).toEqual([])
  const { gets, parts, machines } = narratedCombinedSystemsProtocol.result(run.kernel)
  expect(gets).toMatchObject([{ key: 'rose', count: 4 }])
  expect(parts.mapreduce.output).toEqual(whole.parts.mapreduce.output)
  // A finished job holds no resources.
  const agents = Object.values(run.kernel.state('Mesos').agents)
  expect(agents.flatMap(({ tasks }) => tasks)).toEqual([])
  return machines.flatMap(({ name, alive }) => (alive ? [] : name))
}

const runs = (few) => ({ numRuns: process.env.FUZZ_SEED ? 10 * few : few, endOnFailure: true })
const steps = () => fc.noBias(fc.nat(whole.steps))

async function expectSurvivesAnyCrash(count: number) {
  const law = fc.property(fc.integer({ min: 1, max: 6 }), steps(), (machine, at_step) => {
    const dead = expectCorrectAndRecovered({
      ...faultFreeScenario,
      actions: [...faultFreeScenario.actions, { do: 'crash', node: `w${machine}`, at_step }],
    })
    expect(dead).toEqual([`w${machine}`])
  })
  await fc.assert(law, runs(count))
}

describe('if any one machine crashes at any step, the count is correct and every layer recovers', () => {
  test('3 crashes', { tags: ['slow'] }, () => expectSurvivesAnyCrash(3))
  test('40 crashes', { tags: ['slow'] }, () => expectSurvivesAnyCrash(40))
})

test('a crash is also survived with 4 to 8 machines and varying delays, whether or not the machine recovers', {
  tags: ['slow'],
}, async () => {
  const law = fc.property(
    fc.integer({ min: 4, max: 8 }),
    fc.nat(),
    steps(),
    fc.option(fc.nat(900), { freq: 3 }),
    (count, seed, at_step, away) => {
      const node = `w${(seed % count) + 1}`
      const document = edited((one) => {
        Object.assign(one, { seed, network: { latency_ms: { kind: 'uniform', min: 5, max: 15 } } })
        one.config.machines.count = count
        one.actions.push(
          { do: 'crash', node, at_step },
          ...(away === null ? [] : [{ do: 'recover', node, at_step: at_step + 4 + away }]),
        )
      })
      expectCorrectAndRecovered(read(document))
    },
  )
  await fc.assert(law, runs(20))
})

describe('each layer gives the same result as when it runs alone', () => {
  const alone = (part, actions, config = {}) => {
    const scenario = scenarioForSubprotocol(faultFreeScenario, part)
    return simulate(
      NARRATED_PROTOCOLS_BY_LAYER[part],
      read({ ...scenario, config: { ...scenario.config, ...config }, actions }),
    )
  }

  test('MapReduce has the same output and counters, and every map task is data-local', () => {
    const { output, counters } = alone('mapreduce', [{ do: 'submit' }])
    expect(whole.parts.mapreduce).toMatchObject({ output, counters })
    expect(counters.DATA_LOCAL_MAPS).toBe(4)
  })

  test('Mesos places the other framework’s tasks on the same agents, and they finish', () => {
    const ofMpi = ({ tasks }) => tasks.filter(({ framework }) => framework === 'MPI')
    expect(ofMpi(whole.parts.mesos)).toEqual(ofMpi(alone('mesos', [])))
    expect(ofMpi(whole.parts.mesos)).toHaveLength(2)
  })

  test('Chord has the same ring, and every lookup has the same path and owner', () => {
    const { nodes, operations } = alone(
      'chord',
      whole.parts.chord.operations.map(({ from, key }) => ({ do: 'lookup', from, key })),
    )
    expect(whole.parts.chord).toEqual({ nodes, operations })
    expect(operations).toHaveLength(pairs.length + 1)
  })

  test('the quorum store has the same replicas, placed on each word’s successors', () => {
    const ring = whole.machines.toSorted((a, b) => a.ringId - b.ringId)
    const homes = (word) =>
      [...ring.filter((item) => item.ringId >= ringIdOfMachineOrWord(word)), ...ring]
        .slice(0, 3)
        .map(({ name }) => name)
    const puts = pairs.map(([key, count]) => ({ do: 'put', client: 'store', key, value: String(count) }))
    const { replicas } = alone('quorum', puts, {
      placement: Object.fromEntries(pairs.map(([word]) => [word, homes(word)])),
    })
    const values = (all) => JSON.parse(JSON.stringify(all, (name, value) => (name === 'version' ? undefined : value)))
    expect(values(whole.parts.quorum.replicas)).toEqual(values(replicas))
  })
})

test('the job waits while another framework holds all resources', { tags: ['slow'] }, () => {
  const full = edited((_, { mesos }) =>
    Object.assign(mesos.frameworks[0], { tasks: [{ cpus: 4, mem_gb: 8, duration_s: 20, count: 6 }] }),
  )
  const at = (until_ms) =>
    simulate(narratedCombinedSystemsProtocol, { ...read(full), until_ms }).parts.mapreduce.counters.MAP_OUTPUT_RECORDS
  expect([at(19_000), at(30_000)]).toEqual([0, 26])
})

test('a run that cannot recover ends, even if a heartbeat is always in flight', {
  tags: ['slow'],
}, () => {
  const busy = edited((one, { chord, mapreduce }) => {
    one.network = { latency_ms: 100 }
    one.config.machines.count = 8
    chord.stabilize_s = 1
    mapreduce.heartbeat_s = 1
    one.actions = ['w2', 'w3', 'w4'].map((node) => ({ do: 'crash', node }))
  })
  expect(new ScenarioRun(narratedCombinedSystemsProtocol, read(busy)).toEnd(50_000)).toBe(true)
})

describe('the count is correct', { tags: ['slow'] }, () => {
  const [submit, get] = faultFreeScenario.actions
  const [crash, recover] = ['crash', 'recover'].map((verb) => (node, more = {}) => ({
    do: verb,
    node,
    ...more,
  }))
  const wait = (seconds) => ({ do: 'advance', seconds })

  test.each([
    [
      'after the recovery of a replica that puts have waited for',
      4,
      { n: 4, w: 4, r: 1 },
      [submit, crash('w3', { at_ms: 2000 }), recover('w3'), wait(15), get],
    ],
    [
      'with N = 1, at an owner that was unavailable',
      6,
      { n: 1, w: 1, r: 1 },
      [crash('w5'), wait(20), submit, recover('w5'), wait(20), get],
    ],
    ['after a crash late in the run', 4, { n: 3, w: 2, r: 2 }, [submit, wait(240), crash('w3'), get]],
  ])('%s', (_, count, quorum, actions) => {
    const document = edited((one, parts) => {
      one.config.machines.count = count
      parts.quorum = quorum
    })
    expectCorrectAndRecovered(read({ ...document, actions }))
  })

  test('for a job that takes minutes', () => {
    const long = edited((_, { mapreduce }) => Object.assign(mapreduce, { input: { text: 'a rose is\n'.repeat(200) } }))
    expect(simulate(narratedCombinedSystemsProtocol, read(long)).gets).toMatchObject([{ count: 200 }])
  })
})

test.each([
  [(one) => Object.assign(one, { network: { latency_ms: 600 } }), 'network.latency_ms', '100'],
  [
    (_, { mapreduce }) => Object.assign(mapreduce, { input: { text: '\ufeffconstructor' } }),
    'config.parts.mapreduce.input',
    'constructor',
  ],
  [(_, { quorum }) => Object.assign(quorum, { n: 7 }), 'config.parts.quorum.n', '7'],
  [
    (_, { mapreduce }) => Object.assign(mapreduce, { input: { text: 'a constructor' } }),
    'config.parts.mapreduce.input',
    'constructor',
  ],
  [
    (_, { mesos }) => Object.assign(mesos.frameworks[0], { name: 'store' }),
    'config.parts.mesos.frameworks[0].name',
    'store',
  ],
  [({ actions }) => actions.push({ do: 'crash', node: 'w7' }), 'actions[2].node', 'w7'],
])('an invalid configuration is rejected with the reason (%#)', (change, path, value) => {
  const lines = validationErrors(edited(change))
  expect(lines.find((line) => line.startsWith(`${path}: `))).toContain(value)
  expect(lines).toMatchSnapshot()
})
