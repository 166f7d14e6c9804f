import * as fc from 'fast-check'
import { simulate } from '../../../src/engine/run/simulation.ts'
import type { Scenario } from '../../../src/engine/scenario/scenario.ts'
import { loadProtocol } from '../../../src/narration/registry.ts'
import { loadNarratedSparkProtocol } from '../../../src/narration/spark/protocol.ts'
import { type Document, read, recorded } from '../../support/scenarios.ts'
import { branching } from '../arbitraries.ts'
import { demand, demandEqual, engineLaws, type Law, law } from '../laws.ts'
import { evaluateDirectly, isAllowedResult } from './directEvaluation.ts'
import { randomSparkPrograms } from './randomPrograms.ts'
import { findRepeatedWork } from './recomputation.ts'

// `read` needs the lab's format, and the fuzzer has no setup file that loads it.
await loadProtocol('spark')
const sparkProtocol = await loadNarratedSparkProtocol()

const percentages = fc.noBias(fc.nat({ max: 100 }))

/** The crash time is a percentage of the run's duration without crashes. A null downtime means no recovery. */
const crashes = fc.record({
  executor: fc.nat({ max: 3 }),
  percent: percentages,
  downtime_ms: fc.constantFrom(null, null, 1, 20, 300, 5000),
})

function scenariosWith(networks: fc.Arbitrary<Document>, crashCount: fc.ArrayConstraints): fc.Arbitrary<Scenario> {
  return fc
    .record({
      source: randomSparkPrograms,
      executors: fc.constantFrom(3, 2, 4, 1),
      seed: fc.nat(1000),
      network: networks,
      faults: fc.array(crashes, { ...crashCount, size: 'max' }),
    })
    .map(({ source: { program, text }, executors, seed, network, faults }) => {
      const config = { executors, program, input: { text } }
      const submit = { do: 'submit' }
      const document = { schema: 'clusterscope/1', lab: 'spark', title: 'A random program', seed, network, config }
      const withoutCrashes = read({ ...document, actions: [submit] })
      if (faults.length === 0) return withoutCrashes
      const duration_ms = simulate(sparkProtocol, withoutCrashes).time_us / 1000
      const actions = faults.flatMap(({ executor, percent, downtime_ms }) => {
        const node = `E${1 + (executor % executors)}`
        const crash = { do: 'crash', node, at_ms: Math.round((duration_ms * percent) / 100) }
        // E1 always recovers, so that the program can finish.
        if (downtime_ms === null && node !== 'E1') return [crash]
        return [crash, { do: 'recover', node, at_ms: crash.at_ms + (downtime_ms ?? 1000) }]
      })
      return read({ ...document, actions: [submit, ...actions.sort((a, b) => a.at_ms - b.at_ms)] })
    })
}

const reliableNetworks = fc.constantFrom<Document>({}, { latency_ms: { kind: 'uniform', min: 1, max: 40 } })
const lossyNetworks = fc.constantFrom<Document>({ loss: 0.1 }, { duplication: 0.2 }, { loss: 0.05, duplication: 0.1 })

const faultFreeRuns = scenariosWith(reliableNetworks, { maxLength: 0 })
/** Spark gives up after four failures of one task, so three crashes must never stop a program. */
export const sparkRunsWithCrashes = scenariosWith(reliableNetworks, { minLength: 1, maxLength: 3 })
const runsWithMessageFaults = scenariosWith(lossyNetworks, { maxLength: 2 })

function demandDirectResults(scenario: Scenario, mayFail = false): void {
  const { results, status, properties } = simulate(sparkProtocol, scenario, { violations: true })
  const expected = evaluateDirectly(scenario.config.program, scenario.config.input.text)
  if (!(mayFail && status === 'failed')) {
    demandEqual([status, results.length], ['done', expected.length], 'the actual and expected status and action counts')
  }
  results.forEach((actual, i) => {
    demand(
      isAllowedResult(expected[i], actual),
      () => `action ${i} returns ${JSON.stringify(actual)} instead of ${JSON.stringify(expected[i].value)}`,
    )
  })
  const violated = Object.keys(properties).filter((name) => properties[name] === 'violated')
  if (!mayFail) demandEqual(violated, [], 'the violated invariants')
}

function demandNoNeedlessWork(scenario: Scenario): void {
  const needless = findRepeatedWork(recorded(sparkProtocol, scenario)).filter(({ survivedOn }) => survivedOn)
  demand(needless.length === 0, () => `surviving data is computed again: ${JSON.stringify(needless)}`)
}

const sparkBranchings = branching(sparkRunsWithCrashes, ({ verb, a, b }, { config }) => [
  verb < 50
    ? { do: verb < 35 ? 'crash' : 'recover', node: `E${1 + (a % config.executors)}` }
    : { do: verb < 75 ? 'drop' : 'duplicate', message: 1 + b },
])

export const sparkLaws: readonly Law[] = [
  law('spark: without faults, the results equal a direct evaluation', 500, faultFreeRuns, (scenario) => {
    demandDirectResults(scenario)
    demandNoNeedlessWork(scenario)
  }),

  law('spark: despite crashes, the results equal a direct evaluation', 500, sparkRunsWithCrashes, (scenario) =>
    demandDirectResults(scenario),
  ),

  law(
    'spark: no cached partition or shuffle file that survived the crashes is computed again',
    500,
    sparkRunsWithCrashes,
    demandNoNeedlessWork,
  ),

  law(
    'spark: despite lost and duplicated messages, no action returns a wrong result',
    200,
    runsWithMessageFaults,
    (scenario) => demandDirectResults(scenario, true),
  ),

  ...engineLaws('spark', sparkProtocol, sparkRunsWithCrashes, sparkBranchings, 24),
]
