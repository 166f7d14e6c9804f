import { expect, test } from 'vitest'
import { publicScenario } from '../../../support/scenarios.ts'
import { mesosScenario, run } from './support.ts'

const GPU_AGENTS = [
  { name: 'S1', cpus: 8, mem_gb: 16 },
  { name: 'S2', cpus: 8, mem_gb: 16, gpus: 2, net_mbps: 1000 },
]
const task = { cpus: 1, mem_gb: 1, gpus: 1 }

test('DRF (NSDI 2011, section 4.1) with four resource types gives each framework half of its dominant resource', () => {
  const { shares } = run({ ...publicScenario('mesos-gpus'), until_ms: 6000 })
  expect(shares).toEqual({
    Torch: { dominant: 0.5, resource: 'gpus' },
    Spark: { dominant: 0.5, resource: 'mem_gb' },
    Storm: { dominant: 0.5, resource: 'net_mbps' },
  })
})

test('a task that needs a GPU runs only on an agent with a free GPU', () => {
  const tasks = [{ ...task, count: 3 }]
  const { placed, agents } = run(
    mesosScenario({ agents: GPU_AGENTS, frameworks: [{ name: 'A', tasks }] }, [], { until_ms: 3000 }),
  )
  expect(placed).toEqual([
    ['A', 'task 1', 'S2', 'running'],
    ['A', 'task 2', 'S2', 'running'],
    ['A', 'task 3', null, 'waiting'],
  ])
  expect(agents[1]?.free).toMatchObject({ cpus: 6, gpus: 0, net_mbps: 1000 })
  expect(agents[0]?.free).toEqual({ cpus: 8, mem_gb: 16 })
})

test('a quota reserves GPUs for a role that has no framework yet', () => {
  const frameworks = [{ name: 'A', role: 'a', tasks: [{ ...task, count: 2 }] }]
  const config = { agents: GPU_AGENTS, frameworks, quota: [{ role: 'b', gpus: 1 }] }
  const { tasks } = run(mesosScenario(config, [], { until_ms: 3000 }))
  expect(tasks.map(({ state }) => state)).toEqual(['running', 'waiting'])
})

test('a task that the user launches can specify every resource type', () => {
  const launches = [{ task: 'mine', agent: 'S2', ...task, duration_s: 1 }]
  const config = { agents: GPU_AGENTS, frameworks: [{ name: 'A', policy: 'manual' }] }
  const { tasks, utilization } = run(mesosScenario(config, [{ do: 'accept', framework: 'A', launches, at_ms: 1000 }]))
  expect(tasks).toMatchObject([{ task: 'mine', agent: 'S2', gpus: 1, state: 'finished' }])
  expect(utilization).toHaveProperty('gpus')
})
