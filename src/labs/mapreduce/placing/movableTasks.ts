import type { JobViewModel } from '../model/jobViewModel.ts'

/** A lesson offers only the tasks that have not had a worker yet. A job that the user builds runs again for any task. */
export type MovableMapTasks = 'waiting' | 'all'

/** The name of a map task as a drag handle and as a selection. No node's name has a space. */
export const idOfMapTask = (task: number): string => `Map task ${task}`

export function listMovableMapTasks({ job, maps }: JobViewModel, which: MovableMapTasks | undefined): number[] {
  // The setting applies only to the first job, and a failed job starts no further task.
  if (which === undefined || (job?.chain?.job ?? 1) > 1 || (which === 'waiting' && job?.phase === 'failed')) return []
  return maps.map(({ index }) => index).filter((task) => which === 'all' || !job?.maps[task]?.attempts.length)
}

/** The gestures for which a view of the job draws controls. */
export interface OfferedJobGestures {
  readonly canAddWorker?: boolean | undefined
  readonly movableTasks?: readonly number[]
}
