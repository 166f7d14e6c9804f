import { formatResourceAmounts } from '../../../protocols/mesos/resources.ts'
import type { AgentState } from '../../../protocols/mesos/state.ts'
import { fillOf, type Identity, taskLabel } from '../identity.ts'

/** The process that runs one framework's tasks on an agent. */
export interface ExecutorMark {
  readonly framework: string
  readonly letters: string
  readonly fill: string
  /** The tasks that it runs, or the resources of its only task. */
  readonly tasks: string
  /** Whether the last step started this executor. */
  readonly isNew: boolean
}

/** @param before the agent's executors before the last step. */
export function executorMarks(
  agent: AgentState,
  before: AgentState['executors'],
  identities: ReadonlyMap<string, Identity>,
): ExecutorMark[] {
  return Object.keys(agent.executors).map((framework) => {
    const identity = identities.get(framework)
    const own = agent.tasks.filter((task) => task.framework === framework)
    const labels = own.map(({ task, job }) => taskLabel(identity, task, job)).join(', ')
    const [only] = own.length === 1 ? own : []
    return {
      framework,
      letters: identity?.letters ?? framework.slice(0, 1),
      fill: identity === undefined ? 'var(--band-b)' : fillOf(identity),
      tasks: only?.job === null ? `${labels}: ${formatResourceAmounts(only)}` : labels || 'idle',
      isNew: before[framework] === undefined,
    }
  })
}
