import { secondsToMicroseconds } from '../../../engine/kernel/time.ts'
import { namesOfItems, withoutItems } from '../../../engine/text/collections.ts'
import { cancelTimerIfSet, type MesosHandlerContext, type MesosRole } from '../facts.ts'
import type { MesosCommandOf, MesosMessageOf } from '../messages.ts'
import type { MesosMutationFlags } from '../mutations.ts'
import { createFrameworkTask, type MesosTaskSpec } from '../scenario/specs.ts'
import {
  copyFrameworkInfo,
  type FrameworkState,
  type FrameworkTask,
  isTaskActive,
  MAX_MESOS_SEND_ATTEMPTS,
} from '../state.ts'
import { discardOffers } from './decisionTime.ts'
import { onLocalityWaitExpired } from './delayScheduling.ts'
import { onMasterHeartbeat } from './heartbeat.ts'
import { acceptOffersManually, declineOffersManually, discardPreparedAnswer } from './manualReplies.ts'
import { onOfferDecisionTimeElapsed, onResourceOffer } from './offers.ts'
import {
  requeueTask,
  reviveOffers,
  reviveOffersIfSuppressed,
  shouldSuppressOffers,
  submitToGlobalScheduler,
  suppressOffers,
} from './queue.ts'
import { onStatusUpdateAtFramework } from './statusUpdates.ts'

const REGISTRATION_RETRY_us = secondsToMicroseconds(1)

/**
 * Creates the role of a framework's scheduler, which answers the master's offers with tasks (CS162 slides 57 to 61). In
 * two-level scheduling, the frameworks decide which task runs on which agent.
 */
export const createFrameworkRole = ({ requeuesLostTasks }: MesosMutationFlags): MesosRole<FrameworkState> => ({
  onCommand(f, command, ctx) {
    if (command.do === 'followLeader') return followNewLeader(f, command.master, command.epoch, ctx)
    f.instructed = command.do !== 'start'
    switch (command.do) {
      case 'start':
        return register(f, false, ctx)
      case 'submit':
        return submit(f, command.tasks, ctx)
      case 'accept':
        return acceptOffersManually(f, command, ctx)
      case 'decline':
        return declineOffersManually(f, command, ctx)
      case 'revive':
        if (!f.registered) return registerAgain(f, ctx)
        ctx.note?.({ kind: 'offersToggledByUser', wantsOffers: true })
        return reviveOffers(f, ctx)
      case 'suppress':
        suppressOffers(f, ctx)
        return ctx.note?.({ kind: 'offersToggledByUser', wantsOffers: false })
      case 'configure':
        return configure(f, command, ctx)
    }
  },

  onMessage(f, message, from, ctx) {
    if (message.kind === 'newMaster') return followNewLeader(f, String(from), message.epoch, ctx)
    if (message.kind === 'teardown' && message.epoch >= f.epoch) return teardown(f, String(from), ctx)
    if (from !== f.master) return ctx.note?.({ kind: 'otherMasterIgnored', role: 'framework', leader: f.master })
    switch (message.kind) {
      case 'frameworkRegistered':
        return onRegistered(f, message.scheduler, ctx)
      case 'heartbeat':
        return onMasterHeartbeat(f, message, ctx)
      case 'offer':
        return onResourceOffer(f, message, ctx)
      case 'rescind':
        return onOfferRescinded(f, message.offer, ctx)
      case 'conflict':
        return onSharedStateConflict(f, message, ctx)
      case 'statusUpdate':
        return onStatusUpdateAtFramework(f, message, requeuesLostTasks, ctx)
    }
  },

  onTimer(f, timer, ctx) {
    if (timer.kind === 'register') register(f, false, ctx)
    if (timer.kind === 'patience') onLocalityWaitExpired(f, timer.job, ctx)
    if (timer.kind === 'thought') onOfferDecisionTimeElapsed(f, timer.offer, ctx)
  },

  /**
   * After a scheduler restart, its tasks are still running (Mesos keeps them for failover), but its offers are invalid.
   */
  onRecover(f, ctx) {
    f.offers = []
    discardPreparedAnswer(f)
    f.answers = []
    f.registered = false
    f.tries = 0
    f.waits = {}
    register(f, true, ctx)
  },
})

function register(f: FrameworkState, failover: boolean, ctx: MesosHandlerContext): void {
  f.tries++
  const info = copyFrameworkInfo(f)
  ctx.send(f.master, { kind: 'registerFramework', info, suppressed: f.suppressed, wishes: f.wishes, failover })
  f.retry =
    f.tries < MAX_MESOS_SEND_ATTEMPTS ? ctx.setTimer({ kind: 'register' }, REGISTRATION_RETRY_us, 'background') : null
  ctx.note?.({ kind: 'frameworkRegistering', taskCount: f.queue.length })
}

/** Starts a new series of registration attempts, because the master has not answered the earlier ones. */
function registerAgain(f: FrameworkState, ctx: MesosHandlerContext): void {
  cancelTimerIfSet(f.retry, ctx)
  f.tries = 0
  f.suppressed = false
  f.wishes++
  register(f, false, ctx)
}

/** Registers with a new leader. Offers and replies are discarded, because the new leader has no record of them. */
function followNewLeader(f: FrameworkState, master: string, epoch: number, ctx: MesosHandlerContext): void {
  if (epoch < f.epoch || (epoch === f.epoch && f.registered)) return
  f.master = master
  f.epoch = epoch
  f.registered = false
  discardOffers(f, () => true, ctx)
  discardPreparedAnswer(f)
  f.answers = []
  f.tries = 0
  cancelTimerIfSet(f.retry, ctx)
  register(f, false, ctx)
}

function onRegistered(f: FrameworkState, scheduler: FrameworkState['scheduler'], ctx: MesosHandlerContext): void {
  f.registered = true
  f.scheduler = scheduler
  if (f.queue.length > 0) submitToGlobalScheduler(f, ctx)
  cancelTimerIfSet(f.retry, ctx)
  f.retry = null
  ctx.note?.({ kind: 'registrationConfirmed', role: 'framework' })
}

/** Changes how the framework answers future offers. Existing filters keep their original duration. */
function configure(
  f: FrameworkState,
  { refuse_us, suppresses }: MesosCommandOf<'configure'>,
  ctx: MesosHandlerContext,
): void {
  f.refuse_us = refuse_us ?? f.refuse_us
  f.suppresses = suppresses ?? f.suppresses
  ctx.note?.({ kind: 'configured', refuse_us: f.refuse_us, suppresses: f.suppresses })
  if (shouldSuppressOffers(f)) suppressOffers(f, ctx)
}

function submit(f: FrameworkState, tasks: readonly MesosTaskSpec[], ctx: MesosHandlerContext): void {
  const added = tasks.filter(({ name }) => f.tasks[name] === undefined)
  for (const task of added) {
    f.tasks[task.name] = createFrameworkTask(task)
    f.queue.push(task.name)
  }
  ctx.note?.({ kind: 'tasksSubmitted', tasks: namesOfItems(added) })
  if (added.length > 0) reviveOffersIfSuppressed(f, ctx)
}

/**
 * Discards an offer that the master has withdrawn. Tasks that were launched on this offer but have not started go back
 * into the queue.
 */
function onOfferRescinded(f: FrameworkState, offer: number, ctx: MesosHandlerContext): void {
  discardOffers(f, ({ id }) => id === offer, ctx)
  const launched = Object.keys(f.tasks).filter((name) => isStagingFrom(f.tasks[name], offer))
  const requeued = [...launched].reverse().filter((name) => requeueTask(f, name))
  const abandoned = withoutItems(launched, requeued)
  ctx.note?.({ kind: 'offerDiscarded', requeued, abandoned })
  if (requeued.length > 0 || f.scheduler === 'global') reviveOffersIfSuppressed(f, ctx)
}

/** Returns whether the task was launched on the given offer and has not started yet. */
const isStagingFrom = (task: FrameworkTask | undefined, offer: number) =>
  task?.state === 'staging' && task.offer === offer

function teardown(f: FrameworkState, master: string, ctx: MesosHandlerContext): void {
  for (const task of Object.values(f.tasks)) {
    if (task.state === 'waiting' || isTaskActive(task)) task.state = 'killed'
  }
  f.queue = []
  f.offers = []
  ctx.send(master, { kind: 'stopped' })
  ctx.note?.({ kind: 'schedulerStopped' })
  ctx.stop()
}

/**
 * In the shared-state architecture, requeues the tasks whose resources another framework took first. These tasks never
 * ran, so the launch does not count toward their limit of attempts.
 */
function onSharedStateConflict(
  f: FrameworkState,
  { offer, tasks }: MesosMessageOf<'conflict'>,
  ctx: MesosHandlerContext,
): void {
  const requeued = tasks.filter((name) => isStagingFrom(f.tasks[name], offer))
  for (const name of requeued) {
    const task = f.tasks[name] as FrameworkTask
    task.state = 'waiting'
    task.attempt--
  }
  f.queue.unshift(...requeued)
  ctx.note?.({ kind: 'conflictReceived', requeued })
  if (requeued.length > 0) reviveOffers(f, ctx)
}
