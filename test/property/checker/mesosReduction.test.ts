/** @module-tag slow */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import type { World } from '../../../src/engine/kernel/world.ts'
import { ScenarioRun } from '../../../src/engine/run/run.ts'
import { narratedMesosProtocol } from '../../../src/narration/mesos/protocol.ts'
import type { MesosNodeState } from '../../../src/protocols/mesos/state.ts'
import { mesosScenario } from '../../unit/protocols/mesos/support.ts'
import { compareSearches } from './compareSearches.ts'

const SLOW = { tags: ['slow'] }
const PROPERTIES = narratedMesosProtocol.suite.properties.map(({ name }) => name)

const taskArbitrary = fc.record(
  {
    cpus: fc.integer({ min: 1, max: 3 }),
    mem_gb: fc.constant(1),
    duration_s: fc.constant(1),
    prefers: fc.constant(['S1']),
  },
  { requiredKeys: ['cpus', 'mem_gb'] },
)

const frameworkArbitrary = (name: string, maxLength: number) =>
  fc.record(
    {
      name: fc.constant(name),
      tasks: fc.array(taskArbitrary, { minLength: 1, maxLength }),
      policy: fc.constantFrom('greedy', 'greedy', 'delay', 'manual'),
      tasksPerOffer: fc.constant(1),
      refuse_s: fc.constant(0),
    },
    { requiredKeys: ['name', 'tasks'] },
  )

const caseArbitrary = fc.record({
  agents: fc.constantFrom(1, 1, 2).map((count) => ({ count, cpus: 3, mem_gb: 4 })),
  frameworks: fc.tuple(frameworkArbitrary('A', 2), frameworkArbitrary('B', 1)),
  actions: fc.constantFrom([], [], [{ do: 'submit', framework: 'B', at_ms: 1500, task: { cpus: 1, mem_gb: 1 } }]),
  mutation: fc.oneof(
    fc.constant({}),
    fc.constantFrom(...['accept.book', 'decline.back', 'status.free'].map((line) => ({ without: [line] })), {
      instead: { 'decline.filter': 'forever' },
    }),
  ),
  property: fc.constantFrom(...PROPERTIES),
  rounds: fc.integer({ min: 0, max: 1 }),
  step: fc.integer({ min: 4, max: 24 }),
})

/** Describes where the endless tasks run and which tasks still wait, which depends on the order of all offers. */
function describeTerminalState(world: World<MesosNodeState>): string {
  const nodes = world.addresses.map((address) => {
    const node = world.state(address) as MesosNodeState
    if (node.role === 'agent') return node.tasks.map(({ framework, cpus }) => `${framework} ${cpus}`).sort()
    return node.role === 'framework' ? [node.queue, node.offers.map(({ parts }) => parts)] : []
  })
  return JSON.stringify(nodes)
}

test('Mesos: the reduced search agrees with the plain search on small clusters', SLOW, async () => {
  const outcomes = new Set<string>()
  await fc.assert(
    fc.property(caseArbitrary, ({ agents, frameworks, actions, mutation, property, rounds, step }) => {
      const scenario = mesosScenario({ agents, frameworks }, actions, mutation)
      const options = { property, step, bounds: { rounds, states: 3000 }, describeTerminalState }
      outcomes.add(compareSearches(narratedMesosProtocol, scenario, options).plain.outcome)
    }),
    { numRuns: 60, seed: 36 },
  )
  expect([...outcomes]).toEqual(expect.arrayContaining(['holds', 'violated']))
})

test('Mesos: a status update that is in flight when the search begins can still arrive late', SLOW, () => {
  const task = { cpus: 3, mem_gb: 1 }
  const frameworks = [{ name: 'A', tasks: [{ ...task, duration_s: 1 }] }]
  // B registers while the master has not yet learned that A's task has ended.
  const actions = [{ do: 'addFramework', at_ms: 1042, framework: { name: 'B', tasks: [task] } }]
  const config = { agents: { count: 1, cpus: 3, mem_gb: 4 }, frameworks }
  const scenario = mesosScenario(config, actions, { network: { latency_ms: 10 } })
  for (let step = 10; step <= 20; step++) {
    const options = { property: 'OneOfferAtATime', step, describeTerminalState }
    expect(compareSearches(narratedMesosProtocol, scenario, options).plain.outcome).toBe('holds')
  }
})

test('Mesos: a violation that depends on a large lead in offers is reported as unknown', SLOW, () => {
  const declining = (name: string) => ({ name, refuse_s: 0, tasks: [{ cpus: 4, mem_gb: 1 }] })
  const config = { agents: { count: 1, cpus: 3, mem_gb: 4 }, frameworks: [declining('A')] }
  const checkAfterRun = (actions: object[]) => {
    const scenario = mesosScenario(config, actions)
    const run = new ScenarioRun(narratedMesosProtocol, scenario)
    while (run.planned.length > 0) run.step()
    return compareSearches(narratedMesosProtocol, scenario, { property: 'EveryTaskRuns', step: run.kernel.steps })
  }
  expect(checkAfterRun([]).reduced.outcome).toBe('violated')
  // A has declined many offers when B registers, so B wins every tie until it has caught up.
  const { plain, reduced } = checkAfterRun([{ do: 'addFramework', at_ms: 9500, framework: declining('B') }])
  expect([plain.limit, reduced.limit]).toEqual(['approximation', 'approximation'])
})
