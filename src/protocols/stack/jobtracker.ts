import { changeSegment, nodeSegment, type StepNote, say } from '../../engine/kernel/role.ts'
import { assignMap, assignReduce } from '../mapreduce/assign.ts'
import { master } from '../mapreduce/master.ts'
import { workerLost } from '../mapreduce/outcomes.ts'
import { mayReduce } from '../mapreduce/schedule.ts'
import type { Settings } from '../mapreduce/settings.ts'
import { type Job, type MapTask, type MasterState, type Task, taskOf } from '../mapreduce/state.ts'
import { shortList } from '../mesos/messages.ts'
import { type AnyRole, around, type StackContext } from './handovers.ts'
import { milestones } from './milestones.ts'
import { HADOOP, MESOS } from './names.ts'

export interface Jobtracker extends MasterState {
  /**
   * The Mesos tasks that reserve resources for the job's tasks, named `m0`, then `m0.1` and so on. The value is the
   * machine, or null until the launch.
   */
  slots: Record<string, string | null>
  /** Number of slots requested so far, by task. */
  slotsAsked: Record<string, number>
}

const NEEDS = { cpus: 2, mem_gb: 4 } as const

function taskIn(job: Job, slot: string): Task {
  const { kind, task } = taskOf(slot)
  return (kind === 'map' ? job.maps : job.reduces)[task] as Task
}

/**
 * Creates the MapReduce master that runs on Mesos (NSDI 2011, section 5.1). It does not place tasks itself, but runs
 * each task where Mesos has allocated resources.
 */
export function jobtracker(settings: Settings): AnyRole {
  return around<Jobtracker>(master(settings), (m, { kind, request, runOriginal }, ctx) => {
    if (request?.do === 'launched') launched(m, request.slot, request.machine, ctx)
    else if (request?.do === 'lost') lost(m, request.slot, request.machine, settings, ctx)
    else if (kind === 'timer' && (m.job?.phase === 'done' || m.job?.phase === 'failed'))
      ctx.announce?.({
        routine: true,
        says: say`The ${nodeSegment(ctx.self)} stops pinging the workers, because the job has ended`,
      })
    else runOriginal(ctx)
    if (m.job === null) return
    giveBack(m, m.job, ctx)
    if (m.job.phase === 'running') askForRoom(m, m.job, settings, ctx)
  })
}

function launched(m: Jobtracker, slot: string, worker: string, ctx: StackContext): void {
  const job = m.job as Job
  const { id, state } = taskIn(job, slot)
  m.slots[slot] = worker
  const isUseful = job.phase === 'running' && state === 'waiting' && m.workers[worker]?.alive === true
  if (!isUseful)
    return ctx.explain?.({
      says: say`The ${nodeSegment(ctx.self)} cannot use the resources that Mesos allocated for task ${id} on ${worker}`,
    })
  const { kind, task } = taskOf(slot)
  const isLocal = kind === 'map' && (job.maps[task] as MapTask).split.hosts.includes(worker)
  if (kind === 'map') {
    job.waitingMaps = job.waitingMaps.filter((one) => one !== task)
    assignMap(m, job, { task, worker, locality: isLocal ? 'node' : 'rack', backup: false }, ctx)
  } else {
    job.waitingReduces = job.waitingReduces.filter((one) => one !== task)
    assignReduce(m, job, { task, worker, locality: null, backup: false }, ctx)
  }
  ctx.explain?.({
    line: 'slots.launched',
    value: `${id} on ${worker}`,
    says: say`The ${nodeSegment(ctx.self)} gets ${changeSegment(`resources on ${worker}`)}${kind === 'map' ? `, which ${isLocal ? 'stores' : 'must fetch'} the input block` : ''}`,
    sends: say`assigns task ${id} to ${nodeSegment(worker)}`,
  })
}

/** Marks a lost slot as pending again, because Hadoop's scheduler requeues a lost task automatically. */
function lost(m: Jobtracker, slot: string, machine: string, settings: Settings, ctx: StackContext): void {
  const hasRun = m.slots[slot] === machine
  if (slot in m.slots) m.slots[slot] = null
  ctx.explain?.({
    line: 'slots.lost',
    says: say`The ${nodeSegment(ctx.self)} learns from Mesos that task ${slot} was lost`,
  })
  // The MapReduce lab's narration says that the worker timed out. Replace it, because here Mesos reported the loss.
  const { announce } = ctx
  const told: StepNote = {
    line: 'slots.lost',
    value: machine,
    says: say`It ${changeSegment(`marks ${machine} dead`)}`,
    milestone: milestones.jobLosesMachine(machine),
  }
  const retold = announce
    ? { ...ctx, announce: (note: StepNote) => announce(note.line === 'tick.lost' ? told : note) }
    : ctx
  if (hasRun) workerLost(m, m.job as Job, machine, settings, retold)
  // The other slots on that machine are also lost, and the scheduler requeues them too.
  if (hasRun) for (const [other, on] of Object.entries(m.slots)) if (on === machine) m.slots[other] = null
}

function giveBack(m: Jobtracker, job: Job, ctx: StackContext): void {
  for (const [slot, machine] of Object.entries(m.slots)) {
    if (machine === null) continue
    const { id, attempts } = taskIn(job, slot)
    const isUsed = attempts.some(({ worker, state }) => worker === machine && state === 'running')
    if (isUsed) continue
    delete m.slots[slot]
    ctx.handOver(MESOS, machine, { do: 'finish', framework: HADOOP, task: slot })
    if (m.workers[machine]?.alive) ctx.explain?.({ sends: say`releases the resources of ${id}` })
  }
}

function askForRoom(m: Jobtracker, job: Job, settings: Settings, ctx: StackContext): void {
  const waiting = [
    ...job.waitingMaps.map((i) => `m${i}`),
    ...(mayReduce(job, settings) ? job.waitingReduces.map((i) => `r${i}`) : []),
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
      ...NEEDS,
      duration_us: null,
      prefers: hosts.filter((host) => m.workers[host]?.alive),
    }
  })
  ctx.handOver(MESOS, HADOOP, { do: 'submit', tasks })
  ctx.explain?.({ line: 'slots.ask', sends: say`requests resources for ${shortList(unplaced)}` })
}
