import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { resultOfRecorder } from '../../src/engine/record/recordedResult.ts'
import { Recorder } from '../../src/engine/record/recorder.ts'
import { simulate } from '../../src/engine/run/simulation.ts'
import { narratedWebTiersProtocol } from '../../src/narration/tiers/protocol.ts'
import { tiersScenario } from '../support/tiers.ts'
import { type Law, law } from './laws.ts'

const between = (min, max) => fc.integer({ min, max })
const configs = fc.record({
  shards: between(3, 5),
  replicas: between(1, 3),
  fanOut: between(1, 3),
  cacheSize: between(0, 3),
  warm: fc.boolean(),
  slow: fc.constantFrom(0, 0.3),
  hedge_ms: fc.constantFrom(0, 10, 40),
})
const normalActions = fc.oneof(
  { weight: 4, arbitrary: fc.record({ do: fc.constantFrom('request', 'update'), key: between(1, 3) }) },
  fc.record({ do: fc.constantFrom('stall', 'clear'), node: fc.constantFrom('1a', '3a') }),
  fc.constant({ do: 'rebuild' }),
)
const failures = fc.record({
  do: fc.constantFrom('crash', 'recover'),
  node: fc.constantFrom('1a', 'w2', 'index', 'db', 'jobs'),
})
const randomCases = (actions) => fc.tuple(configs, fc.array(actions, { minLength: 4, maxLength: 12 }), between(0, 1000))

export const tiersLaws: readonly Law[] = [
  law(
    'tiers: with sequential requests, every page is complete and its version equals its number of updates',
    40,
    randomCases(normalActions),
    ([config, actions, seed]) => {
      const updates = [0, 0, 0, 0]
      for (const one of simulate(narratedWebTiersProtocol, tiersScenario(config, actions, { seed })).operations) {
        if (one.do === 'update') updates[one.key]++
        assert.deepEqual([one.version, one.missing], [updates[one.key], 0])
      }
    },
  ),
  law(
    'tiers: despite message loss, duplication and crashes, the run ends, no cache overflows, and the recording matches the simulation',
    20,
    randomCases(fc.oneof(normalActions, normalActions, failures)),
    ([config, actions, seed]) => {
      const scenario = tiersScenario(
        config,
        actions.map((one, i) => ({ ...one, at_ms: 7 * i })),
        { seed, network: { latency_ms: 1, loss: 0.1, duplication: 0.1 } },
      )
      const recorder = new Recorder(narratedWebTiersProtocol, scenario)
      assert.ok(recorder.advance(50_000))
      const result = simulate(narratedWebTiersProtocol, scenario)
      assert.deepEqual(resultOfRecorder(recorder), result)
      assert.ok(result.copies.every(({ cached }) => cached <= config.cacheSize))
    },
  ),
]
