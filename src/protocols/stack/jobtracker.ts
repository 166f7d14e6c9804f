import { withoutItem } from '../../engine/text/collections.ts'
import { assignTask } from '../mapreduce/roles/assignTasks.ts'
import { mapReduceMasterRole } from '../mapreduce/roles/master.ts'
import { canStartReducers } from '../mapreduce/roles/scheduler.ts'
import { handleWorkerFailure } from '../mapreduce/roles/taskReports.ts'
import type { MapReduceSettings } from '../mapreduce/settings.ts'
import {
  type MapReduceJob,
  type MapReduceMasterState,
  type MapReduceTask,
  type MapTask,
  parseAttemptId,
} from '../mapreduce/state.ts'
import { HADOOP_FRAMEWORK_NAME, MESOS_SUBPROTOCOL } from './addresses.ts'
import { type LayerHandlerContext, type UntypedNodeRole, wrapRoleAsLayer } from './layerRequests.ts'

interface StackJobtrackerState extends MapReduceMasterState {
  /**
   * The slots: Mesos tasks that reserve resources for MapReduce tasks. The first slot for map task 0 is named `m0`, the
   * second `m0.1`, and so on. The value is the slot's machine, or null until Mesos has launched it.
   */
  slots: Record<string, string | null>
  /** The number of slots (Mesos tasks that reserve resources) requested so far for each MapReduce task. */
  slotsAsked: Record<string, number>
}

const TASK_RESOURCES = { cpus: 2, mem_gb: 4 } as const

function taskIn(job: MapReduceJob, slot: string): MapReduceTask {
  const { kind, task } = parseAttemptId(slot)
  return (kind === 'map' ? job.maps : job.reduces)[task] as MapReduceTask
}

/**
 * Creates the MapReduce master that runs on Mesos (NSDI 2011, section 5.1). It does not place tasks itself, but runs
 * each task where Mesos has allocated resources.
 */
export function createJobtrackerOnMesos(settings: MapReduceSettings): UntypedNodeRole {
  return wrapRoleAsLayer<StackJobtrackerState>(
    mapReduceMasterRole(settings),
    (m, { kind, request, runOriginal }, ctx) => {
      if (request?.do === 'launched') onSlotLaunched(m, request.slot, request.machine, ctx)
      else if (request?.do === 'lost') onSlotLost(m, request.slot, request.machine, settings, ctx)
      else if (kind === 'timer' && (m.job?.phase === 'done' || m.job?.phase === 'failed'))
        ctx.note?.({ kind: 'workerPingsStopped' })
      else runOriginal(ctx)
      if (m.job === null) return
      releaseUnusedSlots(m, m.job, ctx)
      if (m.job.phase === 'running') requestSlots(m, m.job, settings, ctx)
    },
  )
}

function onSlotLaunched(m: StackJobtrackerState, slot: string, worker: string, ctx: LayerHandlerContext): void {
  const job = m.job as MapReduceJob
  const { id, state } = taskIn(job, slot)
  m.slots[slot] = worker
  const isUseful = job.phase === 'running' && state === 'waiting' && m.workers[worker]?.alive === true
  if (!isUseful) return ctx.note?.({ kind: 'slotUnusable', task: id, machine: worker })
  const { kind, task } = parseAttemptId(slot)
  const isLocal = kind === 'map' && (job.maps[task] as MapTask).split.hosts.includes(worker)
  if (kind === 'map') {
    job.waitingMaps = withoutItem(job.waitingMaps, task)
    assignTask(m, job, { kind: 'map', task, worker, locality: isLocal ? 'node' : 'rack', backup: false }, ctx)
  } else {
    job.waitingReduces = withoutItem(job.waitingReduces, task)
    assignTask(m, job, { kind: 'reduce', task, worker, locality: null, backup: false }, ctx)
  }
  ctx.note?.({ kind: 'slotUsed', task: id, machine: worker, isInputLocal: kind === 'map' ? isLocal : undefined })
}

/**
 * Handles the loss of a slot (a Mesos task that reserves resources). Hadoop's scheduler requests the slot again
 * automatically, so the jobtracker only marks it as not launched.
 */
function onSlotLost(
  m: StackJobtrackerState,
  slot: string,
  machine: string,
  settings: MapReduceSettings,
  ctx: LayerHandlerContext,
): void {
  const hasRun = m.slots[slot] === machine
  if (slot in m.slots) m.slots[slot] = null
  ctx.note?.({ kind: 'slotLost', slot })
  if (!hasRun) return
  ctx.note?.({ kind: 'machineLostWithSlot', machine })
  handleWorkerFailure(m, m.job as MapReduceJob, machine, settings, ctx)
  // The other slots on that machine are also lost, and the scheduler requeues them too.
  for (const [other, on] of Object.entries(m.slots)) if (on === machine) m.slots[other] = null
}

function releaseUnusedSlots(m: StackJobtrackerState, job: MapReduceJob, ctx: LayerHandlerContext): void {
  for (const [slot, machine] of Object.entries(m.slots)) {
    if (machine === null) continue
    const { id, attempts } = taskIn(job, slot)
    const isUsed = attempts.some(({ worker, state }) => worker === machine && state === 'running')
    if (isUsed) continue
    delete m.slots[slot]
    ctx.handOver(MESOS_SUBPROTOCOL, machine, { do: 'finish', framework: HADOOP_FRAMEWORK_NAME, task: slot })
    if (m.workers[machine]?.alive) ctx.note?.({ kind: 'slotReleased', task: id })
  }
}

function requestSlots(
  m: StackJobtrackerState,
  job: MapReduceJob,
  settings: MapReduceSettings,
  ctx: LayerHandlerContext,
): void {
  const waiting = [
    ...job.waitingMaps.map((i) => `m${i}`),
    ...(canStartReducers(job, settings) ? job.waitingReduces.map((i) => `r${i}`) : []),
  ]
  const unplaced = waiting.filter((id) => !Object.keys(m.slots).some((slot) => taskIn(job, slot).id === id))
  if (unplaced.length === 0) return
  const tasks = unplaced.map((id) => {
    const count = m.slotsAsked[id] ?? 0
    const name = count === 0 ? id : `${id}.${count}`
    const hosts = (taskIn(job, id) as Partial<MapTask>).split?.hosts ?? []
    m.slotsAsked[id] = count + 1
    m.slots[name] = null
    return {
      name,
      job: null,
      ...TASK_RESOURCES,
      duration_us: null,
      prefers: hosts.filter((host) => m.workers[host]?.alive),
    }
  })
  ctx.handOver(MESOS_SUBPROTOCOL, HADOOP_FRAMEWORK_NAME, { do: 'submit', tasks })
  ctx.note?.({ kind: 'slotsRequested', tasks: unplaced })
}
