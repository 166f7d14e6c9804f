/** @module-tag slow */
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { ScenarioRun } from '../../src/engine/run/run.ts'
import { simulate } from '../../src/engine/run/simulation.ts'
import { narratedMesosProtocol } from '../../src/narration/mesos/protocol.ts'
import { diagnoseStuckMesosTasks } from '../../src/narration/mesos/stuck.ts'
import { describeFailure } from './laws.ts'
import { mesosLaws } from './mesos.ts'
import { faultFreeClusters, faultyClusters, repairedClusters } from './mesosArbitraries.ts'

async function expectToHold({ check }, runs: number) {
  const failure = await check(runs)
  expect(failure && describeFailure(failure)).toBeUndefined()
}

// There is no timeout, so a slow machine tries the same inputs.
describe('laws that hold for every Mesos cluster', { timeout: 0 }, () => {
  for (const law of mesosLaws) test(law.title, () => expectToHold(law, law.runs))
})

// Some laws apply only to certain runs. If the generators stopped producing those runs, the laws would pass unnoticed.
describe('the generated clusters meet the conditions of the laws', () => {
  const finishedRuns = async (scenarios) =>
    (await fc.sample(scenarios, { numRuns: 12, seed: 1 })).map((scenario) => {
      const run = new ScenarioRun(narratedMesosProtocol, scenario)
      run.toEnd()
      return run.kernel
    })

  test('most fault-free clusters have no endless task', async () => {
    const results = (await fc.sample(faultFreeClusters, { numRuns: 12, seed: 1 })).map((scenario) =>
      simulate(narratedMesosProtocol, scenario),
    )
    const finite = results.filter(({ tasks }) => tasks.length > 0 && tasks.every(({ state }) => state !== 'running'))
    expect(finite.length).toBeGreaterThanOrEqual(6)
  })

  test('most repaired clusters end without a crashed node or a partition', async () => {
    const whole = (await finishedRuns(repairedClusters)).filter(
      (world) =>
        world.networkPartition === undefined && world.addresses.every((address) => world.status(address) !== 'crashed'),
    )
    expect(whole.length).toBeGreaterThanOrEqual(6)
  })

  test('some faulty clusters end with a claim about a task', async () => {
    const claims = (await finishedRuns(faultyClusters)).flatMap((world) =>
      diagnoseStuckMesosTasks(world).flatMap(({ claim }) => claim ?? []),
    )
    expect(claims.length).toBeGreaterThanOrEqual(2)
  })
})
