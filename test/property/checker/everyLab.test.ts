/** @module-tag slow */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { RandomStream } from '../../../src/engine/kernel/random.ts'
import { propertySuiteOf } from '../../../src/engine/run/protocol.ts'
import { ScenarioRun } from '../../../src/engine/run/run.ts'
import { actionsBeforeStep } from '../../../src/engine/scenario/scenario.ts'
import { getLoadedProtocol, scenarioFormats } from '../../../src/narration/registry.ts'
import { publicScenario, publicScenarioNames } from '../../support/scenarios.ts'
import { sparkScenarioWithWrongResult } from '../../support/sparkScenarios.ts'
import { chordScenarios } from '../arbitraries.ts'
import { faultFreeJobs, fileSystems } from '../mapreduceArbitraries.ts'
import { faultFreeClusters } from '../mesosArbitraries.ts'
import { quorumScenarios } from '../quorumArbitraries.ts'
import { compareSearches } from './compareSearches.ts'

/** After `MIN_CASES`, the test continues only until it has seen both verdicts. */
const MIN_CASES = 20
const MAX_CASES = 100
const MAX_STATES = 300
const MAX_START_STEP = 300
const FAULTS = [{}, {}, {}, { losses: 1 }, { duplicates: 1 }, { crashes: 1 }, { timeouts: 1 }]
/** The labs in which no small question reaches a violation. Their comparison covers only the verdict `holds`. */
const LABS_WITHOUT_VIOLATION = ['mapreduce', 'stack']
const GENERATORS = {
  chord: chordScenarios,
  quorum: quorumScenarios,
  mesos: faultFreeClusters,
  mapreduce: fc.oneof(faultFreeJobs, fileSystems),
}

/** A lab without a generator uses its built-in scenarios. Raft's optional elections would add too many states. */
async function scenariosOf(lab) {
  if (lab in GENERATORS) return fc.sample(GENERATORS[lab], { seed: 36, numRuns: 20 })
  const builtIn = publicScenarioNames.filter((name) => name.startsWith(lab) && name !== 'tiers-hundred')
  if (lab === 'spark') return [...builtIn.map(publicScenario), sparkScenarioWithWrongResult()]
  return builtIn.map((name) => ({ ...publicScenario(name), ...(lab === 'raft' && { may: [] }) }))
}

/**
 * Derives a small question from a scenario: the search starts in the middle of the run, with at most two more actions
 * and random faults. If the run ends with a false property, the search checks that property, from shortly before the
 * end of its last true period.
 */
function randomQuestion(scenarios, random, disablesLine) {
  const any = (list) => list[random.below(list.length)]
  const original = any(scenarios)
  const protocol = getLoadedProtocol(original.lab)
  const suite = propertySuiteOf(protocol, original)
  const lines = (protocol.format.mutations ?? [])
    .filter(({ canDisable, whyUnavailable }) => canDisable && whyUnavailable?.(original.config) === undefined)
    .map(({ line }) => line)
  const whole = disablesLine && lines.length > 0 ? { ...original, without: [any(lines)] } : original
  const runTo = (step) => {
    const run = new ScenarioRun(protocol, whole)
    run.toEnd(step)
    return run
  }
  const isFalse = ({ kernel }, name) => {
    const { holds, outside } = suite.checkProperty(kernel, name)
    return !holds && outside === undefined
  }
  const end = runTo(MAX_START_STEP)
  const failing = suite.properties.filter(({ name }) => isFalse(end, name))
  const property = any(failing.length > 0 ? failing : suite.properties).name
  let step = random.below(end.kernel.steps + 1)
  if (failing.length > 0) {
    const run = runTo(0)
    while (run.kernel.steps < end.kernel.steps && run.step()) if (!isFalse(run, property)) step = run.kernel.steps
    step = Math.max(0, step - random.below(3))
  }
  const begun = whole.actions.filter(({ at_step }) => at_step === undefined).length - runTo(step).planned.length
  const scenario = { ...whole, actions: actionsBeforeStep(whole, step, begun + random.below(3)) }
  return { protocol, scenario, options: { step, property, bounds: { ...any(FAULTS), states: MAX_STATES } } }
}

test.each(Object.keys(scenarioFormats))(
  '%s: the reduced and the plain search agree',
  { tags: ['slow'] },
  async (lab) => {
    const scenarios = await scenariosOf(lab)
    const verdicts = new Set()
    const expected = LABS_WITHOUT_VIOLATION.includes(lab) ? ['holds'] : ['holds', 'violated']
    for (let seed = 0; seed < (verdicts.size < expected.length ? MAX_CASES : MIN_CASES); seed++) {
      const { protocol, scenario, options } = randomQuestion(
        scenarios,
        new RandomStream(seed, 'workload'),
        seed % 2 === 1,
      )
      const { outcome, states } = compareSearches(protocol, scenario, options).plain
      // A verdict in the initial state says nothing about the reduction.
      if (outcome !== 'bounded' && states > 1) verdicts.add(outcome)
    }
    expect([...verdicts]).toEqual(expect.arrayContaining(expected))
  },
)
