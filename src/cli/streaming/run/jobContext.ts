import type { JobCountersAndWarnings } from '../../../protocols/mapreduce/streaming/jobReport.ts'
import type { StreamingJob } from '../../../protocols/mapreduce/streaming/streamingJob.ts'
import type { SortedRunMergeContext } from './mergeRuns.ts'
import type { StreamingOutputFolder } from './outputFolder.ts'
import type { TaskInputOutputRecorder } from './taskRecorder.ts'
import type { StreamingWorkspace } from './workspace.ts'

/** The objects that all tasks of a running job share. */
export interface StreamingJobContext extends SortedRunMergeContext {
  readonly job: StreamingJob
  /** The folder against which the user's relative paths are resolved. */
  readonly folder: string
  readonly missingFileAdvice?: string
  readonly mapTasks: number
  readonly workspace: StreamingWorkspace
  readonly output: StreamingOutputFolder
  readonly report: JobCountersAndWarnings
  readonly recorder: TaskInputOutputRecorder
  /** Aborted when a task fails. */
  readonly signal: AbortSignal
}
