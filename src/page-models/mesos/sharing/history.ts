import { range, sum } from 'd3-array'
import { ScenarioRun } from '../../../engine/run/run.ts'
import { inclusiveIntegerRange } from '../../../engine/text/collections.ts'
import { narratedMesosProtocol } from '../../../narration/mesos/protocol.ts'
import { getMesosOperationsAbout } from '../../../protocols/mesos/result.ts'
import {
  type AppliedStarvationRemedy,
  CLUSTER_SHARING_DURATION_s,
  createClusterSharingScenario,
  HADOOP_TASK_COUNT,
  SHARED_CLUSTER_AGENT_COUNT,
  SHARED_CLUSTER_HADOOP_FRAMEWORK_NAME,
  SPARK_NOTEBOOK_NAMES,
} from './workload.ts'

/** The categories of agent use, from the bottom of the chart to the top. */
export const AGENT_USAGE_CATEGORIES = ['Hadoop', 'MPI', 'Spark', 'offered'] as const
export type AgentUsageCategory = (typeof AGENT_USAGE_CATEGORIES)[number]

/** How one agent of the shared cluster is used during one second. */
export interface AgentUsageInOneSecond {
  readonly name: string
  /** The framework that runs a task on the agent. */
  readonly framework: string | undefined
  /** The Spark notebook that was offered the agent and declined it. Each notebook is a separate framework. */
  readonly offeredNotebook: string | undefined
}

/** The state of the cluster during one second. */
export interface ClusterSharingSnapshot {
  readonly agents: readonly AgentUsageInOneSecond[]
  /** The number of agents in each category. The remaining agents are free. */
  readonly counts: Readonly<Record<AgentUsageCategory, number>>
  /** The number of Hadoop tasks that have not started. */
  readonly waiting: number
}

/** One snapshot for every second from 0 to the end. */
export type ClusterSharingHistory = readonly ClusterSharingSnapshot[]

/** The number of steps to simulate before yielding to the event loop, so that the page stays responsive. */
const STEPS_PER_SLICE = 400

/** Simulates the cluster with the given remedies. Returns undefined if `shouldContinue` cancels the simulation. */
export async function simulateClusterSharing(
  applied: readonly AppliedStarvationRemedy[],
  shouldContinue: () => Promise<boolean>,
): Promise<ClusterSharingHistory | undefined> {
  const run = new ScenarioRun(narratedMesosProtocol, createClusterSharingScenario(applied))
  while (!run.toEnd(run.kernel.steps + STEPS_PER_SLICE)) if (!(await shouldContinue())) return undefined
  const rows = range(CLUSTER_SHARING_DURATION_s + 1).map((): Row => ({ tasks: new Map(), offers: new Map() }))
  const starts: number[] = []
  for (const { description, invoked_us, returned_us } of getMesosOperationsAbout(run.kernel, 'task')) {
    const { agent, framework } = description
    const first_s = Math.floor(invoked_us / 1e6)
    const end_s = Math.ceil((returned_us ?? Number.POSITIVE_INFINITY) / 1e6)
    for (const row of rows.slice(first_s, end_s)) row.tasks.set(agent, framework)
    if (framework === SHARED_CLUSTER_HADOOP_FRAMEWORK_NAME) starts.push(first_s)
  }
  for (const { description, invoked_us } of getMesosOperationsAbout(run.kernel, 'offer')) {
    const { framework, resources } = description
    if (!SPARK_NOTEBOOK_NAMES.includes(framework)) continue
    // The master makes offers every second, but sometimes skips a second when all frameworks have declined. Count
    // each offer for two seconds, so that the chart has no gaps.
    const first_s = Math.floor(invoked_us / 1e6)
    for (const agent of Object.keys(resources))
      for (const row of rows.slice(first_s, first_s + 2)) row.offers.set(agent, framework)
  }
  return rows.map((row, at_s) => toSnapshot(row, HADOOP_TASK_COUNT - starts.filter((start) => start <= at_s).length))
}

interface Row {
  /** Maps each agent to the framework that ran a task on it in this second. */
  readonly tasks: Map<string, string>
  /** Maps each agent to the notebook that it was offered to. If no task ran there, the notebook declined it. */
  readonly offers: Map<string, string>
}

const NAMES = inclusiveIntegerRange(1, SHARED_CLUSTER_AGENT_COUNT).map((number) => `S${number}`)

function toSnapshot({ tasks, offers }: Row, waiting: number): ClusterSharingSnapshot {
  const counts = { MPI: 0, Hadoop: 0, Spark: 0, offered: 0 }
  const agents = NAMES.map((name): AgentUsageInOneSecond => {
    const framework = tasks.get(name)
    const offeredNotebook = framework === undefined ? offers.get(name) : undefined
    if (framework !== undefined) counts[groupOf(framework)]++
    else if (offeredNotebook !== undefined) counts.offered++
    return { name, framework, offeredNotebook }
  })
  return { agents, counts, waiting }
}

const groupOf = (framework: string): Exclude<AgentUsageCategory, 'offered'> =>
  SPARK_NOTEBOOK_NAMES.includes(framework) ? 'Spark' : (framework as 'MPI' | 'Hadoop')

/** Returns Hadoop's average number of agents in the minute after `now_s`. */
export function meanHadoopAgentCountInNextMinute(history: ClusterSharingHistory, now_s: number): number {
  const minute = history.slice(now_s + 1, now_s + 61)
  return Math.round(sum(minute, ({ counts }) => counts.Hadoop) / Math.max(1, minute.length))
}
