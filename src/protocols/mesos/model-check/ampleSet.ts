import type { PendingMessage, PendingTimer } from '../../../engine/checker/modelCheckSpec.ts'
import { initialLeadingMasterState } from '../leader.ts'
import { frameworksWantingOffers } from '../master/allocationState.ts'
import type { MesosMessage, MesosTimer } from '../messages.ts'
import { FIRST_MESOS_MASTER_NAME, type MesosMasterState } from '../state.ts'
import { frameworkStateOf } from '../world.ts'
import { doAllNodesAgreeWithMaster, type MesosModelCheckContext } from './steadyCluster.ts'

type Message = PendingMessage<MesosMessage>
type Timer = PendingTimer<MesosTimer>

// Partial-order reduction for runs without faults: if the order of some events cannot matter, the search tries only
// one order. The chosen events are called the ample set.
//
// The reduction never hides a violation, for three reasons:
// - In the chosen order, tasks start earlier and end later. So an overloaded agent is still overloaded.
// - Only allocation rounds hand out resources, and the search still tries every order of these rounds.
// - A liveness property depends only on the states that a run repeats forever, and the search still reaches them.

/** Returns the ample set: the only events that the search tries next. Returns undefined if it must try all events. */
export function chooseMesosAmpleSet(context: MesosModelCheckContext): readonly (Message | Timer)[] | undefined {
  if (context.actions.length > 0) return undefined
  const { messages, timers } = context
  const master = initialLeadingMasterState(context.world)
  const unusedFilter = timers.find(({ timer }) => endsUnusedFilter(timer, master))
  if (unusedFilter !== undefined) return [unusedFilter]
  if (messages.length === 0) return areAllocationsOver(context, master) ? timers.slice(0, 1) : undefined
  const isOrdinary = (pending: Message, i: number) => pending !== messages[i - 1] && isOrdinaryMessage(pending, master)
  if (!messages.every(isOrdinary)) return undefined
  const taskMessage = messages.find(isIndependentTaskMessage)
  if (taskMessage !== undefined) return [taskMessage]
  if (mayAllocateEarly(context)) return undefined
  // All messages arrive before the next allocation round, and their order does not affect the result, so one order is
  // enough. The only exception is two offers to the same framework: it launches its first tasks on whichever offer
  // arrives first.
  const other = messages.find(({ message }) => message.kind !== 'offer')
  return other === undefined ? messages.filter(({ to }) => to === messages[0]?.to) : [other]
}

/**
 * Whether the timer is the expiry of an offer filter that can no longer affect any allocation. This includes all
 * filters of a framework that has suppressed offers, because its request to resume offers will clear them.
 */
function endsUnusedFilter(timer: MesosTimer, master: MesosMasterState): boolean {
  if (timer.kind !== 'filterEnds') return false
  const { suppressed = true, filters = {} } = master.frameworks[timer.framework] ?? {}
  return suppressed || !Object.values(filters).some((list) => list.some(({ id }) => id === timer.filter))
}

/** Whether the master will make no more offers. If so, the order in which the remaining tasks end does not matter. */
function areAllocationsOver(context: MesosModelCheckContext, master: MesosMasterState): boolean {
  const hasRounds = context.faultsLeft.rounds > 0 && frameworksWantingOffers(master).length > 0
  return (
    !hasRounds && !context.timers.some(({ timer }) => timer.kind === 'patience') && doAllNodesAgreeWithMaster(context)
  )
}

/** Whether the message belongs to a normal registration, offer or task, so it cannot lead to a lost task. */
function isOrdinaryMessage({ message }: Message, master: MesosMasterState): boolean {
  const isOpen = (offer: number) => master.offers.some(({ id }) => id === offer)
  switch (message.kind) {
    case 'offer':
      return isOpen(message.offer)
    case 'accept':
    case 'decline':
      return message.offers.every(isOpen)
    case 'statusUpdate':
      return message.update.state === 'finished'
    case 'registerAgent':
      return message.session === 1
    case 'registerFramework':
    case 'runTask':
    case 'suppress':
    case 'revive':
      return true
    default:
      return false
  }
}

/**
 * Whether the search can deliver the message immediately, without also trying an allocation round first.
 *
 * This is safe for a task's launch and for a status update to a framework, because no round depends on them.
 *
 * It is also safe for a status update to the master. Delaying the update has the same effect as letting the task end
 * later, which the search tries anyway. But a task that ended before the search began (`isInitial`) cannot end later,
 * so the search must try to delay its update.
 */
function isIndependentTaskMessage({ message, to, isInitial }: Message): boolean {
  if (message.kind === 'statusUpdate') return to !== FIRST_MESOS_MASTER_NAME || !isInitial
  return message.kind === 'runTask'
}

/** Whether a pending timer or message can cause an extra allocation round or a delayed reply to an offer. */
function mayAllocateEarly({ world, messages, timers }: MesosModelCheckContext): boolean {
  if (timers.some(({ timer }) => timer.kind === 'patience' || timer.kind === 'thought')) return true
  return messages.some(({ message, from, to }) => {
    switch (message.kind) {
      case 'offer': {
        const { policy, queue, thinking } = frameworkStateOf(world, to)
        return thinking !== undefined || (policy === 'delay' && queue.length > 0)
      }
      // The user may have chosen tasks that do not fit. The framework then requeues them and asks for offers.
      case 'accept':
        return frameworkStateOf(world, from).policy === 'manual'
      default:
        return message.kind === 'registerAgent' || message.kind === 'registerFramework' || message.kind === 'revive'
    }
  })
}
