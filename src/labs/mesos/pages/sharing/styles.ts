import { index } from 'd3-array'
import type { AgentUsageCategory } from '../../../../page-models/mesos/sharing/history.ts'
import { SPARK_NOTEBOOK_NAMES } from '../../../../page-models/mesos/sharing/workload.ts'
import {
  type FrameworkStylesByName,
  getFillOfExampleFramework,
  getStyleOfExampleFramework,
} from '../../model/frameworkStyle.ts'

/** The color and pattern of each framework. Each Spark notebook is a separate framework, but all look the same. */
export const SHARED_CLUSTER_FRAMEWORK_STYLES: FrameworkStylesByName = index(
  [
    ...['Hadoop', 'MPI'].map(getStyleOfExampleFramework),
    ...SPARK_NOTEBOOK_NAMES.map((name) => ({ ...getStyleOfExampleFramework('Spark'), name, letters: name })),
  ],
  ({ name }) => name,
)

/** Returns the fill of a category in the area chart and in the legend. */
export const getAgentUsageFill = (use: AgentUsageCategory): string =>
  use === 'offered' ? 'var(--msg-tint)' : getFillOfExampleFramework(use)
