import { formatResourcesWithoutBrackets } from '../../../protocols/mesos/resources.ts'
import type { AgentState } from '../../../protocols/mesos/state.ts'
import { type FrameworkStylesByName, formatMesosTaskLabel, getFrameworkFill } from '../model/frameworkStyle.ts'

/** The process that runs one framework's tasks on an agent. */
export type ExecutorShape = ReturnType<typeof buildExecutorShapes>[number]

/**
 * Returns the shapes of the executors on one agent.
 *
 * @param before the agent's executors before the last step.
 */
export function buildExecutorShapes(
  agent: AgentState,
  before: AgentState['executors'],
  identities: FrameworkStylesByName,
) {
  return Object.keys(agent.executors).map((framework) => {
    const style = identities.get(framework)
    const own = agent.tasks.filter((task) => task.framework === framework)
    const labels = own.map(({ task, job }) => formatMesosTaskLabel(style, task, job)).join(', ')
    const [only] = own.length === 1 ? own : []
    return {
      framework,
      letters: style?.letters ?? framework.slice(0, 1),
      fill: getFrameworkFill(style),
      /**
       * The text in the executor's box: the labels of its tasks, such as "H1, H2". For a single task, the text may also
       * include the task's resources.
       */
      tasks: only?.job === null ? `${labels}: ${formatResourcesWithoutBrackets(only)}` : labels || 'idle',
      /** Whether the last step started this executor. */
      isNew: before[framework] === undefined,
    }
  })
}
