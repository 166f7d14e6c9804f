import { index } from 'd3-array'
import type { AgentUsageCategory } from '../../../../page-models/mesos/sharing/history.ts'
import { SPARK_NOTEBOOK_NAMES } from '../../../../page-models/mesos/sharing/workload.ts'
import { type FrameworkStylesByName, getFrameworkFill } from '../../model/frameworkStyle.ts'

const STYLE_INDICES = { Hadoop: 0, MPI: 1, Spark: 2 } as const

/** The color and pattern of each framework. Each Spark notebook is a separate framework, but all look the same. */
export const SHARED_CLUSTER_FRAMEWORK_STYLES: FrameworkStylesByName = index(
  [
    { name: 'Hadoop', look: STYLE_INDICES.Hadoop, letters: 'H' },
    { name: 'MPI', look: STYLE_INDICES.MPI, letters: 'M' },
    ...SPARK_NOTEBOOK_NAMES.map((name) => ({ name, look: STYLE_INDICES.Spark, letters: name })),
  ],
  ({ name }) => name,
)

/** Returns the fill of a category in the area chart and in the legend. */
export const getAgentUsageFill = (use: AgentUsageCategory): string =>
  use === 'offered' ? 'var(--msg-tint)' : getFrameworkFill({ look: STYLE_INDICES[use] })
