import type { PendingMessage, PendingTimer } from '../../../engine/checker/modelCheckSpec.ts'
import { frameworksWantingOffers } from '../master/allocationState.ts'
import type { MesosMessage, MesosTimer } from '../messages.ts'
import { FIRST_MESOS_MASTER, type FrameworkState, type MesosMasterState } from '../state.ts'
import { isClusterSteady, type MesosSearchContext, soleMasterState } from './steadyCluster.ts'

type Message = PendingMessage<MesosMessage>
type Timer = PendingTimer<MesosTimer>

// These rules apply only without faults. Some of the events that they choose change an invariant's value, but the new
// order never hides a violation. An agent's load only gets higher, because tasks start earlier and end later. The
// master's totals only grow in allocation rounds, which keep their order. A liveness invariant has one value in the
// states that a run repeats forever, because no task starts or ends there, and the search still reaches those states.

/** Returns the events that the search tries instead of all events, or undefined if their order matters. */
export function chooseMesosAmpleSet(context: MesosSearchContext): readonly (Message | Timer)[] | undefined {
  if (context.actions.length > 0) return undefined
  const { messages, timers } = context
  const master = soleMasterState(context.world)
  const unusedFilter = timers.find(({ timer }) => endsUnusedFilter(timer, master))
  if (unusedFilter !== undefined) return [unusedFilter]
  if (messages.length === 0) return areAllocationsOver(context, master) ? timers.slice(0, 1) : undefined
  const isOrdinary = (pending: Message, i: number) => pending !== messages[i - 1] && isOrdinaryMessage(pending, master)
  if (!messages.every(isOrdinary)) return undefined
  const taskMessage = messages.find(isIndependentTaskMessage)
  if (taskMessage !== undefined) return [taskMessage]
  if (mayAllocateEarly(context)) return undefined
  // The next allocation round waits until all messages have arrived, and they commute. The only exception is two offers
  // to one framework, because the first offer gets the first tasks.
  const other = messages.find(({ message }) => message.kind !== 'offer')
  return other === undefined ? messages.filter(({ to }) => to === messages[0]?.to) : [other]
}

/**
 * Whether the timer ends a filter that no allocation round will read. A framework that has stopped its offers gets new
 * offers only after a revive request, which clears its filters.
 */
function endsUnusedFilter(timer: MesosTimer, master: MesosMasterState): boolean {
  if (timer.kind !== 'filterEnds') return false
  const { suppressed = true, filters = {} } = master.frameworks[timer.framework] ?? {}
  return suppressed || !Object.values(filters).some((list) => list.some(({ id }) => id === timer.filter))
}

/** Whether the master will make no more offers. The remaining task ends then commute, so one order is enough. */
function areAllocationsOver(context: MesosSearchContext, master: MesosMasterState): boolean {
  const hasRounds = context.faultsLeft.rounds > 0 && frameworksWantingOffers(master).length > 0
  return !hasRounds && !context.timers.some(({ timer }) => timer.kind === 'patience') && isClusterSteady(context)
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
 * Whether the message may arrive at once, even if an allocation round could come first. No round reads the start of a
 * task, or the framework's record of a finished task. A round does read whether the master knows of a task's end. But a
 * late status update has the same effect as a task that ends later, which the search tries too, unless the task had
 * ended before the search began.
 */
function isIndependentTaskMessage({ message, to, isInitial }: Message): boolean {
  if (message.kind === 'statusUpdate') return to !== FIRST_MESOS_MASTER || !isInitial
  return message.kind === 'runTask'
}

/** Whether an allocation round may start, or a framework may answer an offer, at a time that a timer or message picks. */
function mayAllocateEarly({ world, messages, timers }: MesosSearchContext): boolean {
  if (timers.some(({ timer }) => timer.kind === 'patience' || timer.kind === 'thought')) return true
  return messages.some(({ message, from, to }) => {
    switch (message.kind) {
      case 'offer': {
        const { policy, queue, thinking } = world.state(to) as FrameworkState
        return thinking !== undefined || (policy === 'delay' && queue.length > 0)
      }
      // The user may have chosen tasks that do not fit. The framework then requeues them and asks for offers.
      case 'accept':
        return (world.state(from) as FrameworkState).policy === 'manual'
      default:
        return message.kind === 'registerAgent' || message.kind === 'registerFramework' || message.kind === 'revive'
    }
  })
}
