/** @module-tag slow */
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { ScenarioRun } from '../../src/engine/run/run.ts'
import { simulate } from '../../src/engine/run/simulation.ts'
import { getLoadedProtocol } from '../../src/narration/registry.ts'
import { publicScenario } from '../support/scenarios.ts'
import { pick, targetInFlightMessages, twoGroups } from './arbitraries.ts'
import { runWithRemedies } from './runWithRemedies.ts'

/**
 * For each lab: its test scenarios, the faults that the page offers for a node besides a crash, and whether a result
 * has unfinished work.
 */
const LABS = {
  chord: {
    scenarios: ['chord-join-50', 'chord-lookup-54', 'chord-replicas-15'],
    faults: (node) => [{ do: 'leave', node }],
    isUndone: ({ properties, operations }) =>
      properties.Ideal === 'violated' ||
      operations.some(
        ({ owner, key }, i) =>
          owner === null && !operations.slice(i).some((later) => later.key === key && later.owner !== null),
      ),
  },
  quorum: {
    scenarios: ['quorum-put-k14', 'quorum-sloppy', 'quorum-write-back', 'quorum-leader-kept', 'quorum-order-lost'],
    faults: (node) =>
      /^N\d$/.test(node)
        ? [
            { do: 'refuse', node, count: 1 },
            { do: 'wipe', node },
          ]
        : [],
    isUndone: ({ operations }) => operations.at(-1).status !== 'ok',
  },
  mesos: {
    scenarios: [
      'mesos-two-frameworks',
      'mesos-remainder',
      'mesos-blue-file',
      'mesos-answer-yourself',
      'mesos-three-masters',
    ],
    faults: () => [],
    isUndone: ({ tasks }) =>
      tasks.some(
        ({ state, ended_us }) =>
          state === 'waiting' || state === 'staging' || (state === 'running' && ended_us !== null),
      ),
  },
  mapreduce: {
    scenarios: ['mapreduce-hello-world', 'mapreduce-pairs', 'mapreduce-block-boundary'],
    faults: (node) => (node.startsWith('w') ? [{ do: 'slow', node, factor: 4 }] : []),
    isUndone: ({ status }) => status !== 'done',
  },
}

const bases = new Map()
/** Returns the number of steps and the nodes of a scenario without added faults. */
function baseOf(name) {
  if (!bases.has(name)) {
    const scenario = publicScenario(name)
    const { kernel } = runToEnd(new ScenarioRun(getLoadedProtocol(scenario.lab), scenario))
    bases.set(name, { steps: kernel.steps, addresses: [...kernel.addresses] })
  }
  return bases.get(name)
}

function runToEnd(run) {
  run.toEnd()
  return run
}

/** Generates scenarios with one or two of the crashes, losses and partitions that the page offers, at any step. */
const scenariosWithFaults = (lab) =>
  fc
    .record({
      name: fc.constantFrom(...LABS[lab].scenarios),
      faults: fc.array(fc.record({ verb: fc.nat({ max: 9 }), a: fc.nat({ max: 99 }), at: fc.nat({ max: 999 }) }), {
        minLength: 1,
        maxLength: 2,
      }),
    })
    .map(({ name, faults }) => {
      const scenario = publicScenario(name)
      const protocol = getLoadedProtocol(lab)
      const { steps, addresses } = baseOf(name)
      const actions = faults.map(({ verb, a, at }) => {
        const at_step = at % steps
        const node = pick(addresses, a)
        if (verb < 4) return { do: 'drop', message: a, at_step }
        if (verb < 6) return { do: 'partition', groups: twoGroups(addresses, a + 1), at_step }
        return { ...pick([{ do: 'crash', node }, ...LABS[lab].faults(node)], at), at_step }
      })
      return targetInFlightMessages(protocol, { ...scenario, expect: [], actions: [...scenario.actions, ...actions] })
    })

describe.each(Object.keys(LABS))('%s: with any crash, lost message or partition', { timeout: 0 }, (lab) => {
  const { isUndone } = LABS[lab]

  test('a run with unfinished work reports it, and the remedies finish the work', async () => {
    let unfinishedRuns = 0
    await fc.assert(
      fc.property(scenariosWithFaults(lab), (scenario) => {
        const protocol = getLoadedProtocol(lab)
        const result = simulate(protocol, scenario)
        if (!isUndone(result)) return
        unfinishedRuns++
        expect(result.stuck).not.toEqual([])
        const last = runWithRemedies(protocol, scenario, 8)
        // If no remedy helps, the run must still report that it is stuck.
        expect(isUndone(last) && last.stuck.length === 0).toBe(false)
      }),
      { seed: 3, numRuns: 60 },
    )
    // Otherwise the test would pass without checking anything.
    expect(unfinishedRuns).toBeGreaterThan(5)
  })
})
