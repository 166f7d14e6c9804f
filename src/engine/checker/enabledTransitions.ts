import { getEarlyTimeoutCount, wouldTimerFirePrematurely } from './earlyTimeouts.ts'
import type { FaultBounds } from './modelCheckSpec.ts'
import type { SuccessorState } from './nodeInputs.ts'
import type { StateSpace } from './stateSpace.ts'
import {
  countInjectedFaults,
  FIRST_ACTION_COUNT_SLOT,
  HISTORY_SLOT,
  MAX_FAULT_BUDGET,
  type StateVector,
  type TransitionKind,
} from './stateVector.ts'

/** For each bound, the kind of transition that counts against it. */
const SPENT_ON = { losses: 'drop', duplicates: 'duplicate', crashes: 'crash', rounds: 'fire' } as const

/** Transition i has the kind `kinds[i]` and acts on `targets[i]`, such as a message or a timer. */
export interface TransitionList {
  readonly kinds: readonly TransitionKind[]
  readonly targets: readonly number[]
}

/** One transition of a path: it leads from the state `row` to `next`. */
export interface TakenTransition {
  readonly row: StateVector
  readonly kind: TransitionKind
  readonly target: number
  readonly next: SuccessorState
}

/**
 * Lists the transitions that may happen in a state: any message in flight arrives; a work timer fires; a scripted
 * action starts, provided that its node is not waiting for a reply. A timeout fires only when no pending message or
 * work could produce the reply. When no timeout is pending either, periodic timers and failure detectors fire. Messages
 * are lost, nodes crash and timers fire early as often as the bounds allow.
 */
export class EnabledTransitionFinder<S, M, T, C> {
  readonly #space: StateSpace<S, M, T, C>
  readonly #bounds: FaultBounds
  readonly #settles: boolean

  constructor(space: StateSpace<S, M, T, C>, bounds: FaultBounds, settles: boolean) {
    this.#space = space
    this.#bounds = bounds
    this.#settles = settles
  }

  all(row: StateVector): TransitionList {
    const kinds: TransitionKind[] = []
    const targets: number[] = []
    this.#forEach(row, (kind, target) => {
      kinds.push(kind)
      targets.push(target)
    })
    return { kinds, targets }
  }

  /** Returns the message that must be delivered before any other event, if there is one. */
  immediateMessage(row: StateVector): number | undefined {
    const { stateCodec } = this.#space
    for (let at = stateCodec.messagesAt; at < row.length; at++)
      if (stateCodec.takesNoTime(row[at] as number)) return row[at]
    return undefined
  }

  /** Returns how many more events of one kind, such as crashes or lost messages, are allowed after this state. */
  budgetLeft(row: StateVector, bound: keyof FaultBounds): number {
    if (bound === 'timeouts') return this.#bounds.timeouts - getEarlyTimeoutCount(row)
    if (bound === 'rounds' && this.#space.spec.hasUnlimitedRounds) return Number.POSITIVE_INFINITY
    return Math.min(this.#bounds[bound], MAX_FAULT_BUDGET) - countInjectedFaults(row, SPENT_ON[bound])
  }

  #forEach(row: StateVector, add: (kind: TransitionKind, target: number) => void): void {
    const { stateCodec, script, spec } = this.#space
    if (stateCodec.startupStepsLeft(row) > 0) return add('start', 0)
    const immediate = this.immediateMessage(row)
    if (immediate !== undefined) return add('deliver', immediate)
    const messages = stateCodec.nextMessages(row)
    for (const message of messages) add('deliver', message)
    if (this.budgetLeft(row, 'losses') > 0 && !spec.reduction?.postponesIgnoredMessages)
      for (const message of this.#onNetwork(messages)) add('drop', message)
    if (this.budgetLeft(row, 'duplicates') > 0)
      for (const message of this.#onNetwork(messages)) add('duplicate', message)
    const timers = stateCodec.timersOf(row)
    for (const timer of timers.work) add('fire', timer)
    script.parts.forEach(({ node, actions }, part) => {
      const isIdle = node === undefined || !stateCodec.histories.isBusy(row[HISTORY_SLOT] as number, node)
      if ((row[FIRST_ACTION_COUNT_SLOT + part] as number) < actions.length && isIdle) add('act', part)
    })
    for (const i of script.may.keys()) add('may', i)
    if (this.budgetLeft(row, 'crashes') > 0) for (const i of script.addresses.keys()) add('crash', i)
    const canFireEarly = this.budgetLeft(row, 'timeouts') > 0
    if (spec.isFullyAsynchronous)
      for (const i of script.addresses.keys()) if (stateCodec.node(row, i).status === 'crashed') add('recover', i)
    if (
      canFireEarly ||
      !(spec.isFullyAsynchronous || wouldTimerFirePrematurely('timeout', messages.length > 0, timers))
    )
      for (const timer of timers.timeout) add('fire', timer)
    if (!canFireEarly && wouldTimerFirePrematurely('periodic', messages.length > 0, timers)) return
    if (timers.watch.length > 0 && !this.#settles) add('watch', 0)
    if (this.budgetLeft(row, 'rounds') > 0) for (const timer of timers.periodic) add('fire', timer)
  }

  /**
   * Returns the messages that may be lost or duplicated. A node's messages to itself are normally excluded, because
   * they do not cross the network. A fully asynchronous search includes them, because the user can drop or duplicate
   * any message.
   */
  #onNetwork(messages: readonly number[]): readonly number[] {
    if (this.#space.spec.isFullyAsynchronous) return messages
    return messages.filter((number) => {
      const { from, to } = this.#space.stateCodec.message(number)
      return from !== to
    })
  }
}
