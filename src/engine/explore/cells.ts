import type { Address, Behaviour, Context, OperationId, Role, TimerId } from '../kernel/role.ts'
import type { NodeStatus } from '../kernel/world.ts'
import { nextState } from '../record/draft.ts'
import { canonicalText } from '../text/canonical.ts'
import type { Exploring } from './exploring.ts'
import { Interned } from './interned.ts'
import { BYTES, type MemoryBudget } from './memoryBudget.ts'

/** A message in flight. */
export interface MessageInput<M> {
  readonly kind: 'message'
  /** The index of the sending node. `to` is the index of the receiving node. */
  readonly from: number
  readonly to: number
  readonly message: M
}

/** A pending timer. */
export interface TimerInput<T> {
  readonly kind: 'timer'
  readonly to: number
  readonly timer: T
  readonly isForeground: boolean
  /** The timer's id in the node's state, if the timer was set before the search started. */
  readonly handle?: TimerId
}

/** An event that a node's handler receives. */
export type Input<M, T, C> =
  | MessageInput<M>
  | TimerInput<T>
  | { readonly kind: 'command'; readonly to: number; readonly command: C }
  | { readonly kind: 'recover'; readonly to: number }

/** Everything that belongs to one node in a model checker state: its status, its state and its pending timers. */
export interface Cell<S> {
  readonly status: NodeStatus | 'absent'
  readonly state: S | undefined
  /** The interned ids of the pending timers, in ascending order. */
  readonly timers: readonly number[]
  /** The number of operations that this node has started. */
  readonly begun: number
}

/** A handler's effect on a user operation: starting it or replying to it. */
export type Deed =
  | { readonly do: 'begin'; readonly operation: OperationId; readonly description: unknown }
  | { readonly do: 'reply'; readonly operation: OperationId; readonly result: unknown }

/** The result of one input at one node, for one combination of random choices. */
export interface LocalStep {
  /** A unique id of this transition. */
  readonly number: number
  /** The interned id of the node's snapshot after the transition. */
  readonly snapshot: number
  /** The interned ids of the sent messages, in sending order. */
  readonly sent: readonly number[]
  readonly effects: readonly Deed[]
  /** The outcomes of `choose`, in call order. */
  readonly choices: readonly number[]
}

/** Timers that are set during a search get ids from this number upward. */
const TIMERS = 2 ** 32
/** Operations that start during a search get ids that are greater than every other number in a state. */
const OPERATIONS = 2 ** 40
const OPERATIONS_OF_NODE = 2 ** 20
/**
 * Returns the id of the `count`th operation that a node starts during a search. The id does not depend on events at
 * other nodes.
 */
export const operationName = (place: number, count: number): OperationId =>
  OPERATIONS + place * OPERATIONS_OF_NODE + count

export const isOperationName = (value: unknown): boolean => typeof value === 'number' && value > OPERATIONS

/**
 * If a random choice has more outcomes than this, only the first is tried. Such choices are delays, and the model
 * checker does not model time.
 */
export const MOST_CHOICES = 12
const INPUTS = 2 ** 23

/**
 * Computes and caches the transitions of single nodes. A handler depends only on its node's snapshot and its input, so
 * it runs once for each such pair, and the result is reused in every global state.
 */
export class Cells<S, M, T, C> {
  readonly snapshots: Interned<Cell<S>>
  readonly inputs: Interned<Input<M, T, C>>
  readonly memory: MemoryBudget
  readonly addresses: readonly Address[]
  readonly #nodeIndices: ReadonlyMap<Address, number>
  readonly #behavior: Behaviour<S, M, T, C>
  readonly #spec: Exploring<S, M, T>
  readonly #steps = new Map<number, readonly LocalStep[]>()
  #count = 0

  constructor(
    behaviour: Behaviour<S, M, T, C>,
    addresses: readonly Address[],
    exploring: Exploring<S, M, T>,
    memory: MemoryBudget,
  ) {
    this.snapshots = new Interned(memory)
    this.inputs = new Interned(memory)
    this.memory = memory
    this.#behavior = behaviour
    this.addresses = addresses
    this.#nodeIndices = new Map(addresses.map((address, place) => [address, place]))
    this.#spec = exploring
  }

  /** Returns the node's index in a state vector, or undefined for an unknown address. */
  indexOfNode(address: Address): number | undefined {
    return this.#nodeIndices.get(address)
  }

  numberOf({ status, state, timers, begun }: Cell<S>): number {
    const essence = state && this.#spec.canonicalState?.(state)
    const set = timers.filter((timer) => !this.#neverFires(timer)).sort((a, b) => a - b)
    const cell = { status, state: essence ?? state, timers: set, begun }
    return this.snapshots.numberOf(cell)
  }

  #neverFires(timer: number): boolean {
    const input = this.inputs.get(timer) as TimerInput<T>
    return this.#spec.classifyTimer?.(input.timer) === 'never'
  }

  /**
   * Returns every possible transition of a node for this input. The list is empty if the node cannot receive the input.
   */
  steps(cell: number, input: number): readonly LocalStep[] {
    const key = cell * INPUTS + input
    let steps = this.#steps.get(key)
    if (steps === undefined) {
      steps = this.#tryAll(this.snapshots.get(cell), this.inputs.get(input), input)
      this.#steps.set(key, steps)
      this.memory.allocate(
        steps.reduce<number>((sum, { sent }) => sum + BYTES.localStep(sent.length), BYTES.cacheEntry),
      )
    }
    return steps
  }

  #tryAll(cell: Cell<S>, input: Input<M, T, C>, number: number): readonly LocalStep[] {
    const steps = new Map<string, LocalStep>()
    let choices: number[] | undefined = []
    while (choices !== undefined) {
      const tried = this.#run(cell, input, number, choices)
      if (tried === undefined) return []
      const { step, counts } = tried
      const text = canonicalText([step.snapshot, step.sent, step.effects])
      if (!steps.has(text)) steps.set(text, { ...step, number: this.#count++ })
      choices = nextChoices(step.choices, counts)
    }
    return [...steps.values()]
  }

  #run(cell: Cell<S>, input: Input<M, T, C>, number: number, given: readonly number[]) {
    const { to } = input
    const self = this.addresses[to] as Address
    let { status, state, timers, begun } = cell
    if (input.kind === 'command' && (status === 'absent' || status === 'stopped')) {
      state = this.#behavior.spawn(self, input.command)
      status = 'up'
    } else if (input.kind === 'recover' && status === 'crashed') status = 'up'
    else if (status !== 'up' || input.kind === 'recover') return undefined
    if (state === undefined) return undefined
    const left = [...timers]
    if (input.kind === 'timer') left.splice(left.indexOf(number), 1)
    const sent: number[] = []
    const deeds: Deed[] = []
    const { ignoresOperations } = this.#spec
    const choices: number[] = []
    const counts: number[] = []
    let stops = false
    const context: Context<M, T> = {
      self,
      send: (address, message) => {
        const receiver = this.#nodeIndices.get(address)
        if (receiver !== undefined)
          sent.push(this.inputs.numberOf({ kind: 'message', from: to, to: receiver, message }))
      },
      setTimer: (timer, _delay, kind) => {
        const set = this.inputs.numberOf({ kind: 'timer', to, timer, isForeground: kind === 'foreground' })
        left.push(set)
        return TIMERS + set
      },
      cancelTimer: (handle) => {
        const place = left.findIndex((one) => one + TIMERS === handle || this.#handleOf(one) === handle)
        if (place >= 0) left.splice(place, 1)
      },
      choose: (count) => {
        const choice = given[choices.length] ?? 0
        choices.push(choice)
        counts.push(count > MOST_CHOICES ? 1 : count)
        return choice
      },
      begin: (description) => {
        if (ignoresOperations) return operationName(to, 0)
        begun++
        const operation = operationName(to, begun)
        deeds.push({ do: 'begin', operation, description })
        return operation
      },
      reply: (operation, result) => {
        if (!ignoresOperations) deeds.push({ do: 'reply', operation, result })
      },
      stop: () => {
        stops = true
      },
    }
    const after = nextState(state, (draft) => handle(this.#behavior.role(self), draft, input, this.addresses, context))
    const next = {
      status: stops ? ('stopped' as const) : status,
      state: after,
      timers: stops ? [] : left,
      begun,
    }
    return { step: { snapshot: this.numberOf(next), sent, effects: deeds, choices }, counts }
  }

  #handleOf(timer: number): TimerId | undefined {
    const input = this.inputs.get(timer)
    return input.kind === 'timer' ? input.handle : undefined
  }
}

function handle<S, M, T, C>(
  role: Role<S, M, T, C>,
  draft: S,
  input: Input<M, T, C>,
  addresses: readonly Address[],
  context: Context<M, T>,
): void {
  switch (input.kind) {
    case 'message':
      return role.onMessage(draft, input.message, addresses[input.from] as Address, context)
    case 'timer':
      return role.onTimer(draft, input.timer, context)
    case 'command':
      return role.onCommand(draft, input.command, context)
    case 'recover':
      return role.onRecover?.(draft, context)
  }
}

/** Returns the next combination of choices, counting like an odometer, or undefined after the last combination. */
function nextChoices(choices: readonly number[], counts: readonly number[]): number[] | undefined {
  const last = choices.findLastIndex((choice, i) => choice + 1 < (counts[i] as number))
  return last < 0 ? undefined : [...choices.slice(0, last), (choices[last] as number) + 1]
}
