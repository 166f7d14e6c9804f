import { formatWithSeparators } from '../../../../engine/text/plural.ts'
import type { AgentUsageCategory, ClusterSharingSnapshot } from '../../../../page-models/mesos/sharing/history.ts'
import {
  type AppliedStarvationRemedy,
  HADOOP_QUOTA_IN_AGENTS,
  REMEDY_OFFER_REFUSAL_DURATION_s,
  SPARK_NOTEBOOK_NAMES,
  type StarvationRemedy,
} from '../../../../page-models/mesos/sharing/workload.ts'

export const AGENT_USAGE_LABELS: Readonly<Record<AgentUsageCategory, string>> = {
  MPI: 'MPI',
  Hadoop: 'Hadoop',
  Spark: `Spark notebooks ${SPARK_NOTEBOOK_NAMES[0]} to ${SPARK_NOTEBOOK_NAMES.at(-1)}`,
  offered: 'Offered but declined',
}

export const STARVATION_REMEDY_LABELS: Readonly<Record<StarvationRemedy, string>> = {
  refuse: `Notebooks block offers for ${REMEDY_OFFER_REFUSAL_DURATION_s} s`,
  suppress: 'Idle notebooks suppress offers',
  quota: `Hadoop has a quota of ${HADOOP_QUOTA_IN_AGENTS} agents`,
}

/** Explains why each remedy helps, and why Hadoop starves without one. */
export const STARVATION_REMEDY_EXPLANATIONS: Readonly<Record<StarvationRemedy | 'nothing', string>> = {
  nothing:
    'Free agents go to the framework with the lowest share, usually an idle notebook. The notebook declines them, but after just 5 s it is offered them again.',
  refuse: `A notebook that declines an agent is not offered it again for ${REMEDY_OFFER_REFUSAL_DURATION_s} s. Once all notebooks have declined, the offers go to Hadoop.`,
  suppress: 'An idle Spark notebook receives no offers until it has tasks to run.',
  quota: `Hadoop gets offers first until it has ${HADOOP_QUOTA_IN_AGENTS} agents. The notebooks keep declining the other agents.`,
}

/**
 * Hadoop counts as starving if it has waiting tasks while, in the same second, other frameworks decline offers for at
 * least this many agents.
 */
const MIN_DECLINED_FOR_STARVATION = 20

/** Describes the cluster at a point in time, in one or two sentences. */
export function narrateClusterSharing(
  { counts, waiting }: ClusterSharingSnapshot,
  applied: readonly AppliedStarvationRemedy[],
  now_s: number,
): string {
  const { Hadoop, MPI, Spark, offered } = counts
  const starves = offered >= MIN_DECLINED_FOR_STARVATION && waiting > 0
  const shares = starves
    ? `Hadoop has ${Hadoop} agents and ${formatWithSeparators(waiting)} waiting tasks.`
    : `Hadoop has ${Hadoop} agents, MPI has ${MPI}, and the Spark notebooks have ${Spark}.`
  const done = applied.findLast(({ at_s }) => at_s <= now_s)
  if (done !== undefined) {
    const when = done.at_s === now_s ? `From ${now_s} s on` : `Since ${done.at_s} s`
    return `${when}: ${STARVATION_REMEDY_LABELS[done.remedy]}. ${shares}`
  }
  return starves ? `${shares} Another ${offered} agents were offered to Spark notebooks, which declined them.` : shares
}
