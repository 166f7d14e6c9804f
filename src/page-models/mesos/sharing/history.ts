import { ScenarioRun } from '../../../engine/run/run.ts'
import { narratedMesosProtocol } from '../../../narration/mesos/protocol.ts'
import type { MesosOperationDescription } from '../../../protocols/mesos/result.ts'
import {
  type AppliedRemedy,
  CLUSTER_SHARING_DURATION_s,
  createClusterSharingScenario,
  HADOOP_NAME_IN_SHARED_CLUSTER,
  HADOOP_TASK_COUNT,
  SHARED_CLUSTER_AGENT_COUNT,
  SPARK_NOTEBOOKS,
} from './workload.ts'

/** The categories of agent use, from the bottom of the chart to the top. */
export const AGENT_USAGE_CATEGORIES = ['Hadoop', 'MPI', 'Spark', 'offered'] as const
export type AgentUsageCategory = (typeof AGENT_USAGE_CATEGORIES)[number]

/** The use of one agent during one second. */
export interface SharedAgentUse {
  readonly name: string
  /** The framework that runs a task on the agent. */
  readonly framework: string | undefined
  /** The notebook that was offered the agent and declined it. */
  readonly offeredNotebook: string | undefined
}

/** The state of the cluster during one second. */
export interface ClusterSharingSnapshot {
  readonly agents: readonly SharedAgentUse[]
  /** The number of agents in each category. The remaining agents are free. */
  readonly counts: Readonly<Record<AgentUsageCategory, number>>
  /** The number of Hadoop tasks that have not started. */
  readonly waiting: number
}

/** One snapshot for every second from 0 to the end. */
export type ClusterSharingHistory = readonly ClusterSharingSnapshot[]

/** The number of steps to simulate before yielding to the page. */
const STEPS_PER_SLICE = 400

/** Simulates the cluster with the given remedies. Returns undefined if `shouldContinue` cancels the simulation. */
export async function simulateClusterSharing(
  applied: readonly AppliedRemedy[],
  shouldContinue: () => Promise<boolean>,
): Promise<ClusterSharingHistory | undefined> {
  const run = new ScenarioRun(narratedMesosProtocol, createClusterSharingScenario(applied))
  while (!run.toEnd(run.kernel.steps + STEPS_PER_SLICE)) if (!(await shouldContinue())) return undefined
  const rows = emptyRows()
  const starts: number[] = []
  for (const { description, invoked_us, returned_us } of run.kernel.operations) {
    const info = description as MesosOperationDescription
    const first_s = Math.floor(invoked_us / 1e6)
    if (info.of === 'task') {
      const end_s = Math.min(CLUSTER_SHARING_DURATION_s + 1, Math.ceil((returned_us ?? Number.POSITIVE_INFINITY) / 1e6))
      for (let at_s = first_s; at_s < end_s; at_s++) rows[at_s]?.tasks.set(info.agent, info.framework)
      if (info.framework === HADOOP_NAME_IN_SHARED_CLUSTER) starts.push(first_s)
    } else if (info.of === 'offer' && SPARK_NOTEBOOKS.includes(info.framework)) {
      // The master makes offers every second, but sometimes skips a second when all frameworks have declined. Count
      // each offer for two seconds, so that the chart has no gaps.
      for (const agent of Object.keys(info.resources))
        for (const at_s of [first_s, first_s + 1]) rows[at_s]?.offers.set(agent, info.framework)
    }
  }
  return rows.map((row, at_s) => toSnapshot(row, HADOOP_TASK_COUNT - starts.filter((start) => start <= at_s).length))
}

interface Row {
  /** Maps each agent to the framework that ran a task on it in this second. */
  readonly tasks: Map<string, string>
  /** Maps each agent to the notebook that it was offered to. If no task ran there, the notebook declined it. */
  readonly offers: Map<string, string>
}

const emptyRows = (): Row[] =>
  Array.from({ length: CLUSTER_SHARING_DURATION_s + 1 }, () => ({ tasks: new Map(), offers: new Map() }))

const NAMES = Array.from({ length: SHARED_CLUSTER_AGENT_COUNT }, (_, i) => `S${i + 1}`)

function toSnapshot({ tasks, offers }: Row, waiting: number): ClusterSharingSnapshot {
  const counts = { MPI: 0, Hadoop: 0, Spark: 0, offered: 0 }
  const agents = NAMES.map((name): SharedAgentUse => {
    const framework = tasks.get(name)
    const offeredNotebook = framework === undefined ? offers.get(name) : undefined
    if (framework !== undefined) counts[groupOf(framework)]++
    else if (offeredNotebook !== undefined) counts.offered++
    return { name, framework, offeredNotebook }
  })
  return { agents, counts, waiting }
}

const groupOf = (framework: string): Exclude<AgentUsageCategory, 'offered'> =>
  SPARK_NOTEBOOKS.includes(framework) ? 'Spark' : (framework as 'MPI' | 'Hadoop')

/** Returns Hadoop's average number of agents in the minute after `now_s`. */
export function meanHadoopAgentsInNextMinute(history: ClusterSharingHistory, now_s: number): number {
  const minute = history.slice(now_s + 1, now_s + 61)
  return Math.round(minute.reduce((sum, { counts }) => sum + counts.Hadoop, 0) / Math.max(1, minute.length))
}
