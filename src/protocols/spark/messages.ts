import type { HandlerContext, Role } from '../../engine/kernel/role.ts'
import { formatCount } from '../../engine/text/plural.ts'
import type { SparkFact } from './facts.ts'
import type { SparkRecords } from './program/types.ts'
import type { SparkTask, TaskOutcome } from './state.ts'

export type SparkMessage =
  /** The driver sends it again if the executor stays silent. */
  | { readonly kind: 'launchTask'; readonly task: SparkTask }
  | { readonly kind: 'stillRunning'; readonly task: SparkTask }
  | TaskOutcome
  /** Asks an executor for all of the task's inputs that it holds. */
  | { readonly kind: 'fetchBlocks'; readonly task: SparkTask }
  /** `blocks` is in the order of the sender's entries in `task.inputs`. It is null if the sender has lost them. */
  | { readonly kind: 'blocks'; readonly task: SparkTask; readonly blocks: readonly SparkRecords[] | null }
  | { readonly kind: 'registerExecutor'; readonly incarnation: number }
  /** The driver sends it periodically to an executor that it has marked lost. */
  | { readonly kind: 'restartExecutor'; readonly incarnation: number }

export type SparkTimer =
  | { readonly kind: 'runProgram' | 'probeLostExecutors' | 'taskComputed' | 'fetchTimeout' }
  | { readonly kind: 'taskTimeout'; readonly executor: string }

export type SparkCommand = { readonly do: 'submit' }

export type SparkHandlerContext = HandlerContext<SparkMessage, SparkTimer, SparkFact>
export type SparkRole<S> = Role<S, SparkMessage, SparkTimer, SparkCommand, SparkFact>

export function formatSparkMessageLabel(message: SparkMessage): string {
  switch (message.kind) {
    case 'launchTask':
      return `launch task ${message.task.partition}`
    case 'stillRunning':
      return 'still running'
    case 'taskFinished':
      return `task ${message.report.task.partition} finished`
    case 'fetchFailed':
      return 'fetch failed'
    case 'fetchBlocks':
      return 'fetch'
    case 'blocks': {
      const count = message.blocks?.reduce((sum, records) => sum + records.length, 0)
      return count === undefined ? 'not found' : formatCount(count, 'record')
    }
    case 'registerExecutor':
      return 'register'
    case 'restartExecutor':
      return 'restart'
  }
}
