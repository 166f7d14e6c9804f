import { expect, test } from 'vitest'
import { fillFields, type ProblemFieldTexts, readForm, solveTypedProblem } from '../../../src/problems/definition.ts'
import { clusterSystem } from '../../../src/problems/mesos/clusterSystem.ts'
import { drfAllocationProblem } from '../../../src/problems/mesos/drfProblem.ts'
import { offerRepliesProblem } from '../../../src/problems/mesos/offerProblem.ts'
import { publicScenario, publicScenarioNames, read } from '../../support/scenarios.ts'
import { mesosScenario } from '../protocols/mesos/support.ts'

const OWN = { agents: 'S1: 4 CPU, 8 GB\nS7: 6 CPU, 12 GB', frameworks: 'X: 1 CPU, 4 GB, 2x\nY: 3 CPU, 1 GB, 1x' }

/** Changes some fields of a scenario's cluster, and validates the result. */
function change(scenario, texts: ProblemFieldTexts) {
  const { value } = readForm(clusterSystem, { ...clusterSystem.readScenario(scenario), ...texts })
  return read({ ...clusterSystem.applyToScenario(scenario, value) })
}

test.each(publicScenarioNames.filter((name) => name.startsWith('mesos-')))(
  '%s stays the same with its own cluster, and takes another cluster',
  (name) => {
    const scenario = publicScenario(name)
    expect(change(scenario, {})).toEqual(scenario)
    expect(clusterSystem.readScenario(change(scenario, OWN))).toEqual(OWN)
  },
)

test('many identical agents take one line', () => {
  const scenario = mesosScenario({ agents: { count: 200, cpus: 4, mem_gb: 8 }, frameworks: [{ name: 'A' }] })
  expect(clusterSystem.readScenario(scenario).agents).toBe('S1 to S200: 4 CPU, 8 GB')
  const { agents } = change(scenario, { agents: 'S1 to S9: 6 CPU, 8 GB' }).config
  expect([agents.length, agents.at(-1)]).toEqual([9, { name: 'S9', cpus: 6, mem_gb: 8 }])
})

test('a changed demand resizes the tasks of only that framework, and keeps their input', () => {
  const old = publicScenario('mesos-two-frameworks')
  const [hadoop, mpi] = change(old, { frameworks: 'Hadoop: 1 CPU, 3 GB\nMPI: 4 CPU, 2 GB' }).config.frameworks
  expect(hadoop.tasks).toMatchObject(['S1', 'S2'].map((agent) => ({ cpus: 1, mem_gb: 3, prefers: [agent] })))
  expect(mpi).toEqual(old.config.frameworks[1])
})

test('the cluster includes the agents and tasks that the user has added', () => {
  const scenario = mesosScenario({ agents: { count: 1, cpus: 4, mem_gb: 8 }, frameworks: [{ name: 'A' }] }, [
    { do: 'addAgent', agent: { name: 'S2', cpus: 2, mem_gb: 2 } },
    { do: 'submit', framework: 'A', task: { cpus: 1, mem_gb: 3 } },
  ])
  expect(clusterSystem.readScenario(scenario)).toEqual({
    agents: 'S1: 4 CPU, 8 GB\nS2: 2 CPU, 2 GB',
    frameworks: 'A: 1 CPU, 3 GB',
  })
  const changed = change(scenario, { agents: 'S1: 4 CPU, 8 GB\nS2: 5 CPU, 2 GB', frameworks: 'A: 2 CPU, 3 GB' })
  expect(changed.actions).toMatchObject([{ agent: { cpus: 5 } }, { task: { cpus: 2 } }])
})

test('agents can be pasted from a spreadsheet', () => {
  const { value } = readForm(clusterSystem, { ...OWN, agents: 'Agent\tRAM (MB)\tCores\nn1\t2048\t4' })
  expect(value.agents).toEqual([{ name: 'n1', cpus: 4, mem_gb: 2 }])
})

test.each([
  ['agents', ''],
  ['agents', 'S1 to S2000: 1 CPU, 1 GB'],
  ['agents', 'S1: 1 CPU, 1 GB\nS1: 2 CPU, 2 GB'],
  ['frameworks', 'S7: 1 CPU, 1 GB'],
])('the field %s refuses %j', (field, text) => {
  expect(readForm(clusterSystem, { ...OWN, [field]: text }).field).toBe(field)
})

test('the problems follow the agents of the cluster', () => {
  expect(fillFields(drfAllocationProblem, OWN)).toEqual({
    cpus: '10',
    mem_gb: '20',
    gpus: '0',
    frameworks: OWN.frameworks,
  })
  const { problem } = solveTypedProblem(offerRepliesProblem, fillFields(offerRepliesProblem, OWN))
  expect(problem.answer).toEqual({ allowed: [true, false, true], nextCpus: 9 })
})
