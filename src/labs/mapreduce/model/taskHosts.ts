import type { Frame } from '../../../engine/record/frame.ts'
import type { Recording } from '../../../engine/record/recording.ts'
import {
  findWorkerServingSplit,
  isRemoteRead,
  listTaskPlacements,
  type TaskPlacement,
} from '../../../narration/mapreduce/placement/taskPlacements.ts'
import type { MapReduceJob, MapReduceState, MapReduceTaskKind } from '../../../protocols/mapreduce/state.ts'
import type { JobViewModel } from './jobViewModel.ts'

type JobRecording = Recording<MapReduceState>

/** The workers of one split and its map task. */
export interface MapTaskHosts {
  /** The worker whose replica the figure draws. Undefined if no live worker stores the split. */
  readonly splitWorker: string | undefined
  readonly taskWorker: string | undefined
  /** Undefined while the task has no worker. */
  readonly read: 'local' | 'remote' | undefined
  readonly placement: TaskPlacement | undefined
}

/** Returns for each split the worker whose replica its first attempt reads, or will probably read. */
export function listHomesOfSplits(recording: JobRecording, job: MapReduceJob): (string | undefined)[] {
  const placements = listTaskPlacements(recording).filter(({ run, kind }) => run === job.run && kind === 'map')
  return job.maps.map(({ split }, index) => {
    const first = placements.find(({ task }) => task === index)
    return (first && findWorkerServingSplit(recording, first)) ?? split.hosts[0]
  })
}

/** Returns the decision that sent a task to the worker on which the figure draws it. */
export function findPlacementOfTask(
  { recording, cursor }: Frame<MapReduceState>,
  job: MapReduceJob | null,
  kind: MapReduceTaskKind,
  { index, worker }: { readonly index: number; readonly worker: string | undefined },
): TaskPlacement | undefined {
  return listTaskPlacements(recording as JobRecording).findLast(
    (one) =>
      one.run === job?.run &&
      one.kind === kind &&
      one.task === index &&
      one.worker === worker &&
      one.assignment.sentStep <= cursor,
  )
}

/** @param homes the replica to prefer for each split, so that a split stays with one worker when its task is placed. */
export function listHostsOfMapTasks(
  frame: Frame<MapReduceState>,
  { job, maps, splits }: JobViewModel,
  homes: readonly (string | undefined)[],
): MapTaskHosts[] {
  return maps.map((map) => {
    const { index, worker } = map
    const { hosts = [], lostHosts = [] } = splits[index] ?? {}
    const placement = findPlacementOfTask(frame, job, 'map', map)
    const replicas = [...hosts, ...lostHosts]
    if (worker !== undefined && (placement ? !isRemoteRead(placement) : replicas.includes(worker)))
      return { splitWorker: worker, taskWorker: worker, read: 'local', placement }
    const source = placement && findWorkerServingSplit(frame.recording as JobRecording, placement)
    const splitWorker = source ?? hosts.find((host) => host === homes[index]) ?? replicas[0]
    // A split can start in a block that HDFS has copied to the task's worker in the meantime.
    const read = worker === undefined ? undefined : splitWorker === worker ? 'local' : 'remote'
    return { splitWorker, taskWorker: worker, read, placement }
  })
}
