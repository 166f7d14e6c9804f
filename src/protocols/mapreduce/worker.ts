import { changeSegment, nodeSegment, type Role, say } from '../../engine/kernel/role.ts'
import type { FailureCode } from './failureCodes.ts'
import { beat, copy, discard, keep, relayFailed, relayStored, serve, store } from './hdfs/datanode.ts'
import {
  append,
  applied,
  apply,
  buffer,
  forgetAppends,
  giveBack,
  leased,
  leaseEnds,
  notApplied,
} from './hdfs/primary.ts'
import { onData, onLocated, onNoRead } from './hdfs/reader.ts'
import type { FileRead, FileWrite } from './hdfs/state.ts'
import { forgetUsers, userAsks, userHears } from './hdfs/user.ts'
import { onAllocated, onCompleted, onNoWrite, onStored } from './hdfs/writer.ts'
import { emitPairs, finishMap, killMap, mapGoesOn, reportMap, startMap } from './mapTask.ts'
import type { JobMessage, MapReduceCommand, MapReduceMessage, MapReduceTimer } from './messages.ts'
import { milestones } from './milestones.ts'
import {
  finishSort,
  hearOfOutputs,
  killReduce,
  noPiece,
  receivePiece,
  reduceGoesOn,
  reportReduce,
  retryStalled,
  serveFetch,
  startReduce,
} from './reduceTask.ts'
import { reportFailure } from './reportFailure.ts'
import type { MapReduceContext, Settings } from './settings.ts'
import { type AttemptId, MASTER, type MapAttempt, NAMENODE, type ReduceAttempt, type WorkerState } from './state.ts'
import { formatTask } from './taskNames.ts'

/** A worker stops trying to register after this many unanswered attempts. */
const MAX_REGISTRATIONS = 10

/** A worker node (a "slave" on the slide of H4). It is both a tasktracker, which runs tasks, and a datanode. */
export function worker(settings: Settings): Role<WorkerState, MapReduceMessage, MapReduceTimer, MapReduceCommand> {
  return {
    onMessage(w, message, from, ctx) {
      if (userHears(w, message, w.blocks, settings, ctx)) return
      switch (message.kind) {
        case 'write':
          return store(w, message, settings, ctx)
        case 'read':
          return serve(w, message, from, ctx)
        case 'stored':
          if (message.at > 0) return relayStored(w, message, ctx)
          return writing(w, message.writer, ctx, (write) => onStored(write, message, settings, ctx))
        case 'allocated':
          return writing(w, message.writer, ctx, (write) => onAllocated(write, message, settings, ctx))
        case 'completed':
          return writing(w, message.writer, ctx, (write) => onCompleted(write, message, ctx))
        case 'located':
          return reading(w, message.reader, settings, ctx, (read) => onLocated(read, message, w.blocks, settings, ctx))
        case 'data':
          return reading(w, message.reader, settings, ctx, (read) => onData(read, message, settings, ctx))
        case 'copy':
          return copy(w, message, ctx)
        case 'replica':
          return keep(w, message, ctx)
        case 'discard':
          return discard(w, message, ctx)
        case 'push':
          return buffer(w, message, ctx)
        case 'append':
          return append(w, message, from, settings, ctx)
        case 'lease':
          return leased(w, message, settings, ctx)
        case 'revoke':
          return giveBack(w, message, ctx)
        case 'apply':
          return apply(w, message, from, settings, ctx)
        case 'applied':
          return applied(w, message, from as string, ctx)
        case 'assignMap':
          return startMap(w, message, settings, ctx)
        case 'assignReduce':
          return startReduce(w, message, settings, ctx)
        case 'outputs':
          return reducing(w, message.attempt, (a) => hearOfOutputs(w, a, message, settings, ctx))
        case 'fetch':
          return serveFetch(w, message, from as string, ctx)
        case 'piece':
          return reducing(w, message.reducer, (a) => receivePiece(w, a, message, settings, ctx))
        case 'kill':
          return kill(w, message.attempt, ctx)
        case 'ping':
          return answerPing(w, message, settings, ctx)
        case 'registered':
          return registered(w, message, ctx)
      }
    },

    onTimer(w, timer, ctx) {
      if (userHears(w, timer, w.blocks, settings, ctx)) return
      switch (timer.kind) {
        case 'mapped':
          return emitPairs(w.maps[timer.attempt] as MapAttempt, settings, ctx)
        case 'worked':
          return worked(w, timer.attempt, settings, ctx)
        case 'noRead':
          return reading(w, timer.reader, settings, ctx, (read) => onNoRead(read, settings, ctx))
        case 'noWrite':
          return writing(w, timer.writer, ctx, (write) => onNoWrite(write, settings, ctx))
        case 'noPiece':
          return reducing(w, timer.attempt, (a) => noPiece(w, a, settings, ctx))
        case 'noRelay':
          return relayFailed(w, timer.block, settings, ctx)
        case 'noApply':
          return notApplied(w, timer.writer, ctx)
        case 'leaseEnds':
          return leaseEnds(w, timer.block, ctx)
        case 'beat':
          return beat(w, false, settings, ctx)
        case 'silence':
          w.watchdog = null
          ctx.explain?.({
            says: say`Worker ${nodeSegment(ctx.self)} times out waiting for a ping from the ${nodeSegment(MASTER)}`,
          })
          return register(w, settings, ctx)
      }
    },

    onCommand(w, command, ctx) {
      if (command.do === 'beat') {
        if (!settings.keepsBlocks) w.reportsBlocks = true
        return beat(w, false, settings, ctx)
      }
      if ('file' in command) return userAsks(w, command, settings, ctx)
      if (command.do !== 'slow') return
      const before = w.slow
      w.slow = command.factor
      ctx.announce?.({
        says:
          w.slow === 1
            ? say`Worker ${nodeSegment(ctx.self)} ${changeSegment('runs at normal speed')} from now on`
            : say`Worker ${nodeSegment(ctx.self)} changes speed: any work that it starts from now on ${changeSegment(`takes ${w.slow} times as long`)} as normal`,
        milestone: w.slow > before ? milestones.slowDown(String(ctx.self)) : milestones.speedUp(String(ctx.self)),
      })
    },

    onRecover(w, ctx) {
      w.epoch++
      w.relays = {}
      forgetAppends(w)
      w.watchdog = null
      w.registrations = 0
      forgetTasks(w)
      ctx.explain?.({
        says: settings.isHdfsOnly
          ? say`Datanode ${nodeSegment(ctx.self)} ${changeSegment('recovers')}, and its blocks are still on its disk`
          : say`Worker ${nodeSegment(ctx.self)} recovers with its HDFS blocks, but ${changeSegment('has lost its tasks and map output')}`,
      })
      forgetUsers(w, ctx)
      if (settings.keepsBlocks || w.reportsBlocks) beat(w, true, settings, ctx)
      else ctx.send(NAMENODE, { kind: 'heartbeat' })
      if (!settings.isHdfsOnly) register(w, settings, ctx)
    },
  }
}

/**
 * Discards all map outputs and unfinished reduce attempts. Finished reduce attempts are kept, because their output is
 * in HDFS.
 */
function forgetTasks(w: WorkerState): void {
  w.maps = {}
  for (const id of Object.keys(w.reduces)) if (w.reduces[id]?.phase !== 'done') delete w.reduces[id]
}

function register(w: WorkerState, settings: Settings, ctx: MapReduceContext): void {
  if (w.registrations >= MAX_REGISTRATIONS) return
  w.registrations++
  watch(w, settings, ctx)
  ctx.send(MASTER, { kind: 'register', epoch: w.epoch })
  ctx.explain?.({ line: 'ping.register', sends: say`registers with the ${nodeSegment(MASTER)}` })
}

/** Restarts the timer that waits for the master's next message. */
function watch(w: WorkerState, settings: Settings, ctx: MapReduceContext): void {
  if (w.watchdog !== null) ctx.cancelTimer(w.watchdog)
  const silence_us = settings.replyTimeout(0) + 2 * settings.heartbeat_us
  w.watchdog = ctx.setTimer({ kind: 'silence' }, silence_us, 'background')
}

function registered(
  w: WorkerState,
  { epoch, forget, pings }: Extract<JobMessage, { kind: 'registered' }>,
  ctx: MapReduceContext,
): void {
  if (epoch !== w.epoch) return
  if (!pings && w.watchdog !== null) {
    ctx.cancelTimer(w.watchdog)
    w.watchdog = null
  }
  if (forget) {
    for (const a of Object.values(w.maps)) killMap(a, ctx)
    for (const a of Object.values(w.reduces)) killReduce(a, ctx)
    forgetTasks(w)
  }
  ctx.explain?.({
    says: forget
      ? say`Worker ${nodeSegment(ctx.self)} learns that the master had marked it dead, so it ${changeSegment('discards its tasks')}`
      : say`Worker ${nodeSegment(ctx.self)} learns that it is registered with the ${nodeSegment(MASTER)} again`,
  })
}

/** Answers a ping: reports the status of the attempts to the master, and sends the namenode a heartbeat. */
function answerPing(
  w: WorkerState,
  { attempts }: Extract<JobMessage, { kind: 'ping' }>,
  settings: Settings,
  ctx: MapReduceContext,
): void {
  w.registrations = 0
  watch(w, settings, ctx)
  ctx.announce?.({
    line: 'ping.answer',
    routine: true,
    says: say`Worker ${nodeSegment(ctx.self)} answers the master’s ping with a heartbeat`,
  })
  const unknown: AttemptId[] = []
  const versions: { attempt: AttemptId; version: number; copied: boolean }[] = []
  for (const id of attempts) {
    const map = mapOf(w, id)
    const reduce = reduceOf(w, id)
    const phase = map?.phase ?? reduce?.phase
    if (phase === undefined) unknown.push(id)
    if (phase === 'failed') reportFailure(id, (map?.why ?? reduce?.why) as FailureCode, ctx)
    if (map?.phase === 'done') reportMap(map, ctx)
    if (reduce?.phase === 'done') reportReduce(reduce, ctx)
    else if (reduce !== undefined && phase !== 'failed') {
      versions.push({ attempt: id, version: reduce.version, copied: reduce.phase !== 'copying' })
      retryStalled(w, reduce, settings, ctx)
    }
  }
  ctx.send(MASTER, { kind: 'pong', epoch: w.epoch, unknown, versions })
  ctx.send(NAMENODE, { kind: 'heartbeat' })
}

function kill(w: WorkerState, id: AttemptId, ctx: MapReduceContext): void {
  const map = mapOf(w, id)
  const reduce = reduceOf(w, id)
  if (map !== undefined) killMap(map, ctx)
  if (reduce !== undefined) killReduce(reduce, ctx)
  ctx.explain?.({
    says: say`Worker ${nodeSegment(ctx.self)} ${changeSegment(`stops running ${formatTask(id)}`)}, because the master no longer needs this attempt`,
  })
}

function worked(w: WorkerState, id: AttemptId, settings: Settings, ctx: MapReduceContext): void {
  const map = mapOf(w, id)
  if (map !== undefined) return finishMap(map, settings, ctx)
  reducing(w, id, (a) => {
    finishSort(a, settings, ctx)
    reduceGoesOn(a, ctx)
  })
}

/** Passes an event to the read of a map attempt, then continues the attempt. */
function reading(
  w: WorkerState,
  reader: AttemptId,
  settings: Settings,
  ctx: MapReduceContext,
  hear: (read: FileRead) => void,
): void {
  const a = mapOf(w, reader)
  if (a === undefined || a.phase !== 'reading') return
  hear(a.read)
  mapGoesOn(w, a, settings, ctx)
}

/** Passes an event to the write of a reduce attempt, then continues the attempt. */
function writing(w: WorkerState, writer: AttemptId, ctx: MapReduceContext, hear: (write: FileWrite) => void): void {
  reducing(w, writer, (a) => {
    if (a.write === null) return
    hear(a.write)
    reduceGoesOn(a, ctx)
  })
}

function reducing(w: WorkerState, id: AttemptId, act: (a: ReduceAttempt) => void): void {
  const a = reduceOf(w, id)
  if (a !== undefined) act(a)
}

function mapOf(w: WorkerState, id: AttemptId): MapAttempt | undefined {
  return Object.hasOwn(w.maps, id) ? w.maps[id] : undefined
}

function reduceOf(w: WorkerState, id: AttemptId): ReduceAttempt | undefined {
  return Object.hasOwn(w.reduces, id) ? w.reduces[id] : undefined
}
