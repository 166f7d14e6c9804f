import { group } from 'd3-array'
import type { Frame } from '../../../engine/record/frame.ts'
import type { Recording } from '../../../engine/record/recording.ts'
import {
  findAttempt,
  findWorkerServingSplit,
  listTaskPlacements,
  type TaskPlacement,
} from '../../../narration/mapreduce/placement/taskPlacements.ts'
import { mapReduceClusterOf } from '../../../protocols/mapreduce/cluster.ts'
import type { MapReduceState, MapReduceTaskKind, TrackedTaskAttempt } from '../../../protocols/mapreduce/state.ts'
import type { JobViewModel } from '../model/jobViewModel.ts'

type JobRecording = Recording<MapReduceState>

export interface PlacedTask extends TaskPlacement {
  readonly state: TrackedTaskAttempt['state']
  /** Whether the assignment has reached the worker. */
  readonly hasArrived: boolean
  /** Whether the step on screen is about this placement. */
  readonly isCurrent: boolean
}

/** A file on a worker's disk: an input split, or the output of a map task. */
export interface DiskFile {
  readonly worker: string
  readonly kind: 'split' | 'output'
  readonly index: number
  readonly text: string
}

export interface Machine {
  readonly name: string
  readonly rack: string
  readonly status: 'up' | 'crashed' | 'markedDead'
  readonly slots: number
  readonly tasks: readonly PlacedTask[]
  readonly files: readonly DiskFile[]
}

/** A running task reads `file` from the disk of worker `source`. */
export interface FileRead {
  readonly task: PlacedTask
  readonly source: string
  readonly file: DiskFile
}

export type MachinesModel = ReturnType<typeof buildMachinesModel>

/**
 * Describes where the tasks and their data are. It shows one phase at a time: that of the current placement, or else
 * the earliest that is running. A finished job shows where its map tasks ran.
 *
 * @param keyStep if an assignment arrives in this step, the later assignments are left in the queue.
 */
export function buildMachinesModel(frame: Frame<MapReduceState>, { job, splits }: JobViewModel, keyStep = -1) {
  const { cursor } = frame
  const recording = frame.recording as JobRecording
  const known = listTaskPlacements(recording).filter(
    ({ run, assignment }) => run === job?.run && assignment.sentStep <= cursor,
  )
  const subject = known.find(({ assignment }) => assignment.endStep === keyStep)
  const placements = known.flatMap((placement): PlacedTask | [] => {
    const { id, sentStep, endStep, lost } = placement.assignment
    const attempt = job && findAttempt(job, placement.id)
    if (!attempt || (subject && id > subject.assignment.id && endStep > cursor)) return []
    const worker = frame.state(placement.worker)
    // The master sends a lost assignment again, so the worker's state has the last word.
    const isKnown = worker?.role === 'worker' && (placement.id in worker.maps || placement.id in worker.reduces)
    const isCurrent = subject ? placement === subject : sentStep === cursor || endStep === cursor
    return { ...placement, state: attempt.state, hasArrived: endStep <= cursor && (!lost || isKnown), isCurrent }
  })
  const isDone = job?.phase === 'done'
  const shown = placements.filter(({ state, kind }) =>
    isDone ? state === 'done' && kind === 'map' : state === 'running',
  )
  const leader = shown.find(({ isCurrent }) => isCurrent) ?? shown.find(({ kind }) => kind === 'map') ?? shown[0]
  const kind: MapReduceTaskKind = (leader ?? placements.at(-1))?.kind ?? 'map'
  const replicas = (kind === 'map' ? splits : []).flatMap(({ hosts, lostHosts, index, text }) =>
    [...hosts, ...lostHosts].map((worker): DiskFile => ({ worker, kind: 'split', index, text })),
  )
  const outputs = (job?.reduces.length && !isDone ? job.maps : []).flatMap(({ output }, index): DiskFile | [] =>
    output ? { worker: output.worker, kind: 'output', index, text: '' } : [],
  )
  const files = group([...replicas, ...outputs], ({ worker }) => worker)
  const tasks = group(shown, ({ worker }) => worker)
  const { master, workers } = mapReduceClusterOf(frame)
  const machines = workers.map(
    ({ name, isUp, state }): Machine => ({
      name,
      rack: state.rack,
      status: !isUp ? 'crashed' : master.workers[name]?.alive === false ? 'markedDead' : 'up',
      slots: master.workers[name]?.slots ?? 0,
      tasks: tasks.get(name) ?? [],
      files: files.get(name) ?? [],
    }),
  )
  const latest = new Map(
    placements.flatMap((one) => (one.kind === kind && one.state !== 'killed' ? [[one.task, one]] : [])),
  )
  const queue = (kind === 'map' ? splits : (job?.reduces ?? [])).map((_, index) => ({
    index,
    latest: latest.get(index),
  }))
  return { job, kind, placements, machines, queue }
}

/** Lists the reads of the running map tasks, or the fetches of one reducer, because those of all would hide each other. */
export function listFileReads({ job, kind, machines }: MachinesModel, recording: JobRecording): FileRead[] {
  const live = machines.filter(({ status }) => status !== 'crashed')
  const tasks = live.flatMap((machine) => machine.tasks).filter((task) => task.kind === kind)
  const copies = live.flatMap(({ name, files }) => files.map((file) => ({ source: name, file })))
  if (kind === 'reduce') {
    const fetching = tasks.filter(({ id }) => job && !findAttempt(job, id)?.copied)
    const task = fetching.find(({ isCurrent }) => isCurrent) ?? fetching[0]
    // A reducer does not fetch an empty partition.
    const hasPairs = ({ index }: DiskFile) => task && job?.maps[index]?.report?.partitions[task.task]?.records
    return task ? copies.filter(({ file }) => hasPairs(file)).map((copy) => ({ ...copy, task })) : []
  }
  return tasks.flatMap((task) => {
    const replicas = copies.filter(({ file }) => file.kind === 'split' && file.index === task.task)
    // HDFS may have copied the split to the task's worker after the read.
    const server = findWorkerServingSplit(recording, task)
    const replica = replicas.find(({ source }) => source === server)
    return replica ? { ...replica, task } : []
  })
}
