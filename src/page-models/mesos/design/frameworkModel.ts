import { ScenarioRun } from '../../../engine/run/run.ts'
import { createMesosExperimentScenario } from '../../../experiments/mesos/runCluster.ts'
import { narratedMesosProtocol } from '../../../narration/mesos/protocol.ts'
import type { AgentState } from '../../../protocols/mesos/state.ts'

const NODES = ['S1', 'S2', 'S3', 'S4']

/** The jobs of CS162 slide 49, with the numbers of their tasks. */
export const EXAMPLE_HADOOP_JOBS = [
  { name: 'Job 1', tasks: [1, 2, 3, 4] },
  { name: 'Job 2', tasks: [5, 6, 7] },
] as const

export interface NodeWithExecutors {
  readonly name: string
  /** The frameworks that have an executor on the node. */
  readonly executors: readonly string[]
  readonly tasks: readonly { readonly name: string; readonly job: string }[]
}

/** Lets Hadoop's scheduler place the example jobs, and returns what then runs on each node. */
export function placeExampleJobs(): NodeWithExecutors[] {
  // Task i of each job prefers node i, which stores its input.
  const tasks = EXAMPLE_HADOOP_JOBS.flatMap(({ name: job, tasks: numbers }) =>
    numbers.map((number, i) => ({ name: `Task ${number}`, job, cpus: 1, mem_gb: 1, prefers: NODES.slice(i, i + 1) })),
  )
  const agents = NODES.map((name) => ({ name, cpus: 2, mem_gb: 2 }))
  const scenario = createMesosExperimentScenario({ agents, frameworks: [{ name: 'Hadoop', tasks }] }, [], 1)
  const run = new ScenarioRun(narratedMesosProtocol, scenario)
  run.toEnd()
  return NODES.map((name) => {
    const agent = run.kernel.state(name) as AgentState
    const running = agent.tasks.map(({ task, job }) => ({ name: task, job: job ?? '' }))
    return { name, executors: Object.keys(agent.executors), tasks: running }
  })
}
