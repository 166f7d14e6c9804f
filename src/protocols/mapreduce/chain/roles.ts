// In a chain of jobs, the master and the workers run each job like a single job. The roles in this file select the
// current job's settings, and ignore delayed messages of earlier jobs. Such messages could otherwise be confused with
// current ones, because task numbers start at 0 in every job.

import { isJobRunning } from '../cluster.ts'
import type { JobMessage, MapReduceMessage } from '../messages.ts'
import { clearTimer } from '../requestTimers.ts'
import { endJob } from '../roles/jobLifecycle.ts'
import { mapReduceMasterRole } from '../roles/master.ts'
import { killAllAttempts, mapReduceWorkerRole } from '../roles/workerRole.ts'
import type { MapReduceContext, MapReduceRole, MapReduceSettings } from '../settings.ts'
import {
  type ChainedJobSubmissionId,
  MAPREDUCE_CLIENT,
  type MapReduceMasterState,
  type MapReduceWorkerState,
} from '../state.ts'

/** The messages that refer to the tasks of one job. */
const TASK_MESSAGES: ReadonlySet<MapReduceMessage['kind']> = new Set([
  'assignMap',
  'assignReduce',
  'outputs',
  'kill',
  'ping',
  'pong',
  'mapDone',
  'reduceDone',
  'attemptFailed',
  'fetch',
  'piece',
  'fetchFailed',
  'copied',
  'jobEnded',
])

const tagOf = (message: MapReduceMessage): ChainedJobSubmissionId | undefined => (message as JobMessage).chain

/**
 * Returns a context whose `send` adds `tag` to every message about tasks, so that the receiver can tell the message's
 * job.
 */
function taggingContext(ctx: MapReduceContext, tag: ChainedJobSubmissionId | undefined): MapReduceContext {
  if (tag === undefined) return ctx
  return {
    self: ctx.self,
    setTimer: ctx.setTimer.bind(ctx),
    replaceTimer: ctx.replaceTimer.bind(ctx),
    cancelTimer: ctx.cancelTimer.bind(ctx),
    choose: ctx.choose.bind(ctx),
    begin: ctx.begin.bind(ctx),
    reply: ctx.reply.bind(ctx),
    stop: ctx.stop.bind(ctx),
    note: ctx.note?.bind(ctx),
    noteDetail: ctx.noteDetail?.bind(ctx),
    send: (to, message) =>
      ctx.send(to, TASK_MESSAGES.has(message.kind) ? { ...(message as JobMessage), chain: { ...tag } } : message),
  }
}

/** Returns a role that passes each event to the role of the node's current job. */
function roleOfCurrentJob<S>(
  roles: readonly MapReduceRole<S>[],
  currentTag: (state: S) => ChainedJobSubmissionId | undefined,
): Required<Omit<MapReduceRole<S>, 'onCrash'>> {
  const role = (state: S) => roles[(currentTag(state)?.job ?? 1) - 1] as MapReduceRole<S>
  const tagging = (state: S, ctx: MapReduceContext) => taggingContext(ctx, currentTag(state))
  return {
    onMessage: (state, message, from, ctx) => role(state).onMessage(state, message, from, tagging(state, ctx)),
    onTimer: (state, timer, ctx) => role(state).onTimer(state, timer, tagging(state, ctx)),
    onCommand: (state, command, ctx) => role(state).onCommand(state, command, tagging(state, ctx)),
    onRecover: (state, ctx) => role(state).onRecover?.(state, tagging(state, ctx)),
  }
}

/** A worker in a chain. It discards the tasks of one job when the first message of the next job arrives. */
export function createJobChainWorkerRole(jobs: readonly MapReduceSettings[]): MapReduceRole<MapReduceWorkerState> {
  const current = roleOfCurrentJob(jobs.map(mapReduceWorkerRole), (w) => w.chain)
  return {
    ...current,
    onMessage(w, message, from, ctx) {
      const tag = tagOf(message)
      const run = w.chain?.run ?? 0
      if (tag !== undefined && tag.run < run) return ctx.note?.({ kind: 'earlierJobMessageIgnored' })
      if (tag !== undefined && tag.run > run) {
        killAllAttempts(w, ctx)
        w.maps = {}
        w.reduces = {}
        w.chain = { ...tag }
      }
      current.onMessage(w, message, from, ctx)
    },
  }
}

const tagOfMaster = ({ job }: MapReduceMasterState): ChainedJobSubmissionId | undefined =>
  job?.chain && { run: job.run, job: job.chain.job }

/** The master in a chain. It runs one job at a time, and keeps the records of the finished jobs. */
export function createJobChainMasterRole(jobs: readonly MapReduceSettings[]): MapReduceRole<MapReduceMasterState> {
  const roles = jobs.map(mapReduceMasterRole)
  const current = roleOfCurrentJob(roles, tagOfMaster)
  return {
    ...current,
    onMessage(m, message, from, ctx) {
      const tag = tagOf(message)
      if (message.kind === 'submit' && tag !== undefined && tag.run > (m.job?.run ?? 0)) {
        closePreviousJob(m, tag.job, jobs, ctx)
        return roles[tag.job - 1]?.onMessage(m, message, from, ctx)
      }
      const isOfEarlierJob =
        message.kind === 'blocks'
          ? message.files !== null && message.files[0]?.file !== m.job?.files[0]
          : tag !== undefined && tag.run !== m.job?.run
      if (isOfEarlierJob) return ctx.note?.({ kind: 'earlierJobMessageIgnored' })
      current.onMessage(m, message, from, ctx)
    },
    onTimer(m, timer, ctx) {
      current.onTimer(m, timer, ctx)
      if (timer.kind === 'tick' && m.job?.phase !== 'running') m.isPinging = false
    },
    onRecover(m, ctx) {
      m.isPinging = false
      current.onRecover(m, ctx)
    },
  }
}

/** Prepares the master for job number `next`, which the client has just submitted. */
function closePreviousJob(
  m: MapReduceMasterState,
  next: number,
  jobs: readonly MapReduceSettings[],
  ctx: MapReduceContext,
): void {
  const previous = m.job
  if (previous?.chain === undefined) return
  const { job } = previous.chain
  // If the previous job is still running, the client has timed out and submitted again, so that job is aborted.
  if (isJobRunning({ master: m })) {
    const failure = { kind: 'noAnswer', node: MAPREDUCE_CLIENT } as const
    endJob(m, previous, failure, jobs[job - 1] as MapReduceSettings, taggingContext(ctx, tagOfMaster(m)))
  }
  clearTimer(previous, ctx)
  // After a failed job, give the workers that were marked dead another chance. After a successful job they stay marked
  // dead, so that the next job does not wait for them to time out again.
  if (previous.phase === 'failed') for (const worker of Object.values(m.workers)) worker.alive = true
  if (next === job) return
  m.finishedJobs = next > job ? [...(m.finishedJobs ?? []), previous] : []
  m.job = null
}
