import type { RunningWorld } from '../../kernel/world.ts'
import type { ScenarioAction } from '../../scenario/scenario.ts'
import type { EnabledTransitionFinder } from '../enabledTransitions.ts'
import type { AmpleSetContext, FaultBounds, PendingMessage, PendingTimer } from '../modelCheckSpec.ts'
import type { TimerHandlerInput } from '../nodeTransitions.ts'
import type { StateSpace } from '../stateSpace.ts'
import { FIRST_ACTION_COUNT_SLOT, type StateVector } from '../stateVector.ts'

/**
 * The data that every `LazyAmpleSetContext` of one search shares. `messages` and `timers` cache decoded events by their
 * id.
 */
export interface AmpleSetSearchData<S, M, T, C> {
  readonly space: StateSpace<S, M, T, C>
  readonly enabled: EnabledTransitionFinder<S, M, T, C>
  readonly messages: PendingMessage<M>[]
  readonly timers: PendingTimer<T>[]
}

/** Decodes the parts of a state that a lab reads to choose an ample set. */
export class LazyAmpleSetContext<S, M, T, C> implements AmpleSetContext<S, M, T> {
  readonly #source: AmpleSetSearchData<S, M, T, C>
  readonly #row: StateVector
  #world: RunningWorld<S> | undefined
  #messages: PendingMessage<M>[] | undefined
  #timers: PendingTimer<T>[] | undefined

  constructor(source: AmpleSetSearchData<S, M, T, C>, row: StateVector) {
    this.#source = source
    this.#row = row
  }

  get world(): RunningWorld<S> {
    this.#world ??= this.#source.space.stateCodec.worldOf(this.#row)
    return this.#world
  }

  get messages(): readonly PendingMessage<M>[] {
    if (this.#messages !== undefined) return this.#messages
    const { space, messages } = this.#source
    const { stateCodec } = space
    this.#messages = []
    for (let at = stateCodec.messagesAt; at < this.#row.length; at++) {
      const id = this.#row[at] as number
      if (messages[id] === undefined) {
        const { from, to, message } = stateCodec.message(id)
        const isInitial = stateCodec.start.includes(id, stateCodec.messagesAt)
        messages[id] = { id, from: stateCodec.address(from), to: stateCodec.address(to), message, isInitial }
      }
      this.#messages.push(messages[id])
    }
    return this.#messages
  }

  get timers(): readonly PendingTimer<T>[] {
    this.#timers ??= this.#source.space.stateCodec.timersOf(this.#row).work.map((id) => this.#decodeTimer(id))
    return this.#timers
  }

  get otherTimers(): readonly PendingTimer<T>[] {
    const { timeout, periodic, watch } = this.#source.space.stateCodec.timersOf(this.#row)
    return [...timeout, ...periodic, ...watch].map((id) => this.#decodeTimer(id))
  }

  get actions(): readonly ScenarioAction[] {
    const { parts, may } = this.#source.space.script
    const left = [...may]
    for (const [part, { actions }] of parts.entries())
      for (let i = this.#row[FIRST_ACTION_COUNT_SLOT + part] as number; i < actions.length; i++)
        left.push(actions[i] as ScenarioAction)
    return left
  }

  get faultsLeft(): FaultBounds {
    const { enabled } = this.#source
    return {
      losses: enabled.budgetLeft(this.#row, 'losses'),
      duplicates: enabled.budgetLeft(this.#row, 'duplicates'),
      crashes: enabled.budgetLeft(this.#row, 'crashes'),
      rounds: enabled.budgetLeft(this.#row, 'rounds'),
      timeouts: enabled.budgetLeft(this.#row, 'timeouts'),
    }
  }

  #decodeTimer(id: number): PendingTimer<T> {
    const { space, timers } = this.#source
    const { stateCodec } = space
    if (timers[id] === undefined) {
      const { to, timer } = stateCodec.nodeTransitions.inputs.get(id) as TimerHandlerInput<T>
      timers[id] = { id, node: stateCodec.address(to), timer, category: stateCodec.timingOf(id) }
    }
    return timers[id]
  }
}
