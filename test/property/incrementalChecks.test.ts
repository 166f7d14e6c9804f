/** @module-tag slow */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import {
  outcomeOfVerdict,
  type PropertyVerdict,
  VERDICT_SKIPPED_DURING_MULTI_NODE_CRASH,
} from '../../src/engine/checker/property.ts'
import { Recorder } from '../../src/engine/record/recorder.ts'
import type { Scenario } from '../../src/engine/scenario/scenario.ts'
import { getLoadedProtocol } from '../../src/narration/registry.ts'
import type { DhtId } from '../../src/protocols/dht/identifiers.ts'
import { inputCount } from '../support/inputCount.ts'
import { chordScenarios, ringsWithFailedNodes } from './arbitraries.ts'
import { faultyClusters, mesosScenarios } from './mesosArbitraries.ts'

/** Checks each step of a run from scratch, and compares the result with the incremental checker. */
function expectSameVerdicts(scenario: Scenario): void {
  const { suite } = getLoadedProtocol(scenario.lab)
  const statusesOf = (verdicts: readonly PropertyVerdict[]) =>
    Object.fromEntries(
      suite.properties.map(({ name }, i) => [name, [outcomeOfVerdict(verdicts[i]), verdicts[i].outside]]),
    )
  const recorder = new Recorder(getLoadedProtocol(scenario.lab), scenario)
  recorder.advance(600)
  const { recording } = recorder
  for (const { index, before, after, statusAfter, lost, verdicts } of recording.steps) {
    const isChecked = before !== after || statusAfter !== undefined || lost !== undefined
    if (!isChecked || verdicts[0] === VERDICT_SKIPPED_DURING_MULTI_NODE_CRASH) continue
    const whole = suite.check(recording.frame(index))
    expect([index, statusesOf(verdicts)]).toEqual([index, statusesOf(whole)])
    expect(recording.frame(index).verdicts).toEqual(whole)
  }
}

/** Rings with arbitrary initial pointers, which may form several rings, skip nodes or be missing. */
const ringsWithRandomPointers = fc
  .tuple(chordScenarios, fc.array(fc.array(fc.nat({ max: 99 }), { minLength: 2, maxLength: 4 })))
  .map(([scenario, pointers]): Scenario => {
    const config = scenario.config as { nodes: readonly DhtId[]; successors: number }
    const { nodes } = config
    const chosen = pointers.map((choices) => choices.map((n) => nodes[n % nodes.length] as DhtId))
    const state = Object.fromEntries(
      chosen.map(([id, ...successors]) => [id, { successors, predecessor: successors[0] ?? null }]),
    )
    return { ...scenario, config: { ...config, state } }
  })

test.each([
  ['with arbitrary actions', chordScenarios],
  ['with arbitrary pointers', ringsWithRandomPointers],
  ['after many nodes have crashed', ringsWithFailedNodes],
  ['agents, frameworks and masters fail', faultyClusters],
  ['offers are answered manually', mesosScenarios],
] as const)('the incremental checker agrees with a full check after every step: %s', async (_, runs) => {
  await fc.assert(fc.property(runs, expectSameVerdicts), { seed: 11, numRuns: inputCount(40) })
})
