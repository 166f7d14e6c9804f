/** @module-tag slow */
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { outcomeOfVerdict, type PropertyVerdict } from '../../src/engine/checker/property.ts'
import type { World } from '../../src/engine/kernel/world.ts'
import { ScenarioRun } from '../../src/engine/run/run.ts'
import { simulate } from '../../src/engine/run/simulation.ts'
import type { Scenario } from '../../src/engine/scenario/scenario.ts'
import { narratedMesosProtocol } from '../../src/narration/mesos/protocol.ts'
import { type Resources, resourcesFit, sumResources } from '../../src/protocols/mesos/resources.ts'
import type { MesosConfig, SchedulerArchitecture } from '../../src/protocols/mesos/scenario/config.ts'
import { toAgentSpecs } from '../../src/protocols/mesos/scenario/specs.ts'
import { divideAgentsAmongFrameworks } from '../../src/protocols/mesos/schedulers/staticPartition.ts'
import type { MesosNodeState } from '../../src/protocols/mesos/state.ts'
import { recorded } from '../support/scenarios.ts'
import { demand, demandEqual, describeFailure, law } from './laws.ts'
import { faultFreeClusters, mesosScenarios } from './mesosArbitraries.ts'

/** Far more steps than any of these small clusters can need. */
const MAX_STEPS = 60_000

/** Runs the same scenarios under another scheduler, whose decisions may take time. */
const withScheduler = (scheduler: SchedulerArchitecture, scenarios: fc.Arbitrary<Scenario>) =>
  fc
    .record({
      scenario: scenarios,
      decision_s: fc.constantFrom(0, 0.5, 3),
      per_task_s: fc.constantFrom(0, 0.2),
    })
    .map(({ scenario, ...thinking }) => {
      const config = { ...(scenario.config as MesosConfig), scheduler, ...thinking }
      return { ...scenario, config }
    })

/** Returns the agents that are over capacity, and the frameworks whose queue does not match their waiting tasks. */
function findInconsistencies(world: World<MesosNodeState>): string[] {
  return world.addresses.flatMap((address) => {
    const state = world.state(address)
    if (state?.role === 'agent')
      return resourcesFit(sumResources(state.tasks), state.total) ? [] : [`${address} is over capacity`]
    if (state?.role !== 'framework') return []
    const waiting = Object.keys(state.tasks).filter((task) => state.tasks[task]?.state === 'waiting')
    const isOnce = JSON.stringify([...state.queue].sort()) === JSON.stringify(waiting.sort())
    return isOnce ? [] : [`${address} queues ${state.queue.join()} while ${waiting.join()} wait`]
  })
}

describe.each(['static', 'global', 'sharedState', 'mesos'] as const)('scheduler %s', { timeout: 0 }, (scheduler) => {
  const laws = [
    law(
      'despite message loss, delay, duplication and crashes, no agent is over-allocated, every task has one state, and the run ends',
      40,
      withScheduler(scheduler, mesosScenarios),
      (scenario) => {
        const run = new ScenarioRun(narratedMesosProtocol, scenario)
        while (run.kernel.steps < MAX_STEPS && run.step())
          demandEqual(findInconsistencies(run.kernel), [], `the faults after step ${run.kernel.steps}, and none,`)
        demand(run.kernel.steps < MAX_STEPS, () => 'the run goes on')
      },
    ),
    law(
      'the recording matches the simulation, and no agent is over capacity at any step',
      15,
      withScheduler(scheduler, mesosScenarios),
      (scenario) => {
        for (const { index, verdicts } of recorded(narratedMesosProtocol, scenario).steps) {
          const broken = narratedMesosProtocol.suite.properties.find(
            ({ kind }, i) => kind === 'always' && outcomeOfVerdict(verdicts[i] as PropertyVerdict) === 'violated',
          )
          demand(broken === undefined, () => `${broken?.name} is violated at step ${index}`)
        }
      },
    ),
    law(
      'without faults, every task that fits on an agent that it may use finishes',
      30,
      withScheduler(scheduler, faultFreeClusters),
      (scenario) => {
        const { agents, frameworks } = scenario.config as MesosConfig
        const machines = toAgentSpecs(agents)
        const names = (all: readonly { name: string }[]) => all.map(({ name }) => name)
        const owners = divideAgentsAmongFrameworks(names(machines), names(frameworks))
        const mayUse = (framework: string, agent: string) => scheduler !== 'static' || owners[agent] === framework
        const { tasks } = simulate(narratedMesosProtocol, scenario) as unknown as {
          tasks: readonly ({ framework: string; state: string; ended_us: number | null } & Resources)[]
        }
        if (tasks.some(({ state, ended_us }) => state === 'running' && ended_us === null)) return
        for (const one of tasks) {
          const fitsAnyAgent = machines.some((agent) => resourcesFit(one, agent) && mayUse(one.framework, agent.name))
          demandEqual(
            one.state,
            fitsAnyAgent ? 'finished' : 'waiting',
            `the state of ${JSON.stringify(one)} and the right one`,
          )
        }
      },
    ),
  ]
  for (const { title, check, runs } of laws) {
    test(title, async () => {
      const failure = await check(runs)
      expect(failure && describeFailure(failure)).toBeUndefined()
    })
  }
})
