import type { Address, HandlerContext, OperationId, ProtocolBehavior, Role, TimerId } from '../kernel/role.ts'
import type { NodeStatus } from '../kernel/world.ts'
import { compareNumbers, createMap } from '../text/collections.ts'
import { ESTIMATED_HEAP_BYTES_PER_ITEM, type MemoryBudget } from './memoryBudget.ts'
import type { ModelCheckSpec } from './modelCheckSpec.ts'
import { modelCheckerOperationId } from './operationIds.ts'
import { ValueInterningTable } from './storage/internTable.ts'
import { IntegerPairInterningTable } from './storage/pairIndex.ts'
import { copyData, isEqualData } from './storage/plainData.ts'

/** A message in flight. */
export interface MessageHandlerInput<M> {
  readonly kind: 'message'
  /** The index of the sending node. `to` is the index of the receiving node. */
  readonly from: number
  readonly to: number
  readonly message: M
}

/** A pending timer. */
export interface TimerHandlerInput<T> {
  readonly kind: 'timer'
  readonly to: number
  readonly timer: T
  readonly isForeground: boolean
  /** The timer's id in the node's state, if the timer was set before the search started. */
  readonly handle?: TimerId
}

/** An event that a node's handler receives. */
export type HandlerInput<M, T, C> =
  | MessageHandlerInput<M>
  | TimerHandlerInput<T>
  | { readonly kind: 'command'; readonly to: number; readonly command: C }
  | { readonly kind: 'recover'; readonly to: number }

/** Everything that belongs to one node in a model checker state: its status, its state and its pending timers. */
export interface NodeSnapshot<S> {
  readonly status: NodeStatus | 'absent'
  readonly state: S | undefined
  /** The interned ids of the pending timers, in ascending order. */
  readonly timers: readonly number[]
  /** The number of operations that this node has started. */
  readonly begun: number
}

/** A handler's effect on a user operation: starting it or replying to it. */
export type OperationStartOrReply =
  | { readonly do: 'begin'; readonly operation: OperationId; readonly description: unknown }
  | { readonly do: 'reply'; readonly operation: OperationId; readonly result: unknown }

/** The result of one input at one node, for one combination of random choices. */
export interface NodeTransition {
  /** A unique id of this transition. */
  readonly number: number
  /** The interned id of the node's snapshot after the transition. */
  readonly snapshot: number
  /** The interned ids of the sent messages, in sending order. */
  readonly sent: readonly number[]
  readonly effects: readonly OperationStartOrReply[]
  /** The outcomes of the handler's random choices (`ctx.choose`), in call order. */
  readonly choices: readonly number[]
}

/** Timers that are set during a search get ids from this number upward. */
const FIRST_TIMER_ID = 2 ** 32

/**
 * If a random choice has more outcomes than this, only the first outcome is tried. In practice, a choice with so many
 * outcomes is a random delay, and delays do not matter because the model checker has no clock. A fully
 * asynchronous search has no such limit.
 */
export const MAX_RANDOM_CHOICE_OUTCOMES = 12

/** A limit is needed because a handler that makes random choices in a loop can have infinitely many outcomes. */
const MAX_CHOICE_COMBINATIONS = 4096

/**
 * Computes and caches the transitions of single nodes. A handler depends only on its node's snapshot and its input, so
 * it runs once for each such pair, and the result is reused in every global state.
 */
export class NodeTransitionCache<S, M, T, C> {
  readonly snapshots: ValueInterningTable<NodeSnapshot<S>>
  readonly inputs: ValueInterningTable<HandlerInput<M, T, C>>
  readonly memory: MemoryBudget
  readonly addresses: readonly Address[]
  readonly #nodeIndices: ReadonlyMap<Address, number>
  readonly #behavior: ProtocolBehavior<S, M, T, C>
  readonly #spec: ModelCheckSpec<S, M, T>
  /** Maps each pair of a node snapshot and an input to the index of its cached transitions in `#steps`. */
  readonly #pairs: IntegerPairInterningTable
  readonly #steps: (readonly NodeTransition[])[] = []
  #count = 0
  /** Whether some handler call had too many combinations of random choices to try them all. */
  hasUntriedChoices = false
  /** The random choices of the latest handler call. If a handler throws, they are needed to repeat the error. */
  latestChoices: readonly number[] = []
  /** The snapshots that each node has had after a transition. They are collected only for `spec.findWarnings`. */
  readonly snapshotsByNode: readonly Set<number>[]

  constructor(
    behavior: ProtocolBehavior<S, M, T, C>,
    addresses: readonly Address[],
    spec: ModelCheckSpec<S, M, T>,
    memory: MemoryBudget,
  ) {
    this.snapshots = new ValueInterningTable(memory)
    this.inputs = new ValueInterningTable(memory)
    this.#pairs = new IntegerPairInterningTable(memory)
    this.memory = memory
    this.#behavior = behavior
    this.addresses = addresses
    this.#nodeIndices = createMap(addresses, (_, index) => index)
    this.#spec = spec
    this.snapshotsByNode = spec.findWarnings === undefined ? [] : addresses.map(() => new Set())
  }

  /** Returns the node's index in a state vector, or undefined for an unknown address. */
  indexOfNode(address: Address): number | undefined {
    return this.#nodeIndices.get(address)
  }

  /** Returns the id of a snapshot. `earlier` is the snapshot that it was derived from, if any. */
  numberOf({ status, state, timers, begun }: NodeSnapshot<S>, earlier?: NodeSnapshot<S>): number {
    const canonical = state && this.#spec.canonicalState?.(state, status)
    const set = timers.filter((timer) => !this.#neverFires(timer)).sort(compareNumbers)
    const snapshot = { status, state: canonical ?? state, timers: set, begun }
    return this.snapshots.numberOf(snapshot, snapshot, earlier)
  }

  /** Returns the id of the snapshot that a node has after a crash. */
  numberAfterCrash(snapshot: NodeSnapshot<S>, index: number): number {
    const self = this.addresses[index] as Address
    const role = this.#behavior.role(self)
    const state = role.onCrash === undefined ? snapshot.state : copyData(snapshot.state)
    role.onCrash?.(state as S, { self })
    const crashed = this.numberOf({ ...snapshot, state, status: 'crashed', timers: [] })
    this.snapshotsByNode[index]?.add(crashed)
    return crashed
  }

  #neverFires(timer: number): boolean {
    const input = this.inputs.get(timer) as TimerHandlerInput<T>
    return this.#spec.classifyTimer?.(input.timer) === 'never'
  }

  /**
   * Returns every possible transition of a node for this input. The list is empty if the node cannot receive the input.
   */
  steps(snapshot: number, input: number): readonly NodeTransition[] {
    const key = this.#pairs.add(snapshot, input)
    let steps = this.#steps[key]
    if (steps === undefined) {
      steps = this.#tryAll(this.snapshots.get(snapshot), this.inputs.get(input), input)
      this.#steps[key] = steps
      this.memory.allocate(
        steps.reduce<number>(
          (sum, { sent }) => sum + ESTIMATED_HEAP_BYTES_PER_ITEM.localStep(sent.length),
          ESTIMATED_HEAP_BYTES_PER_ITEM.cacheEntry,
        ),
      )
    }
    return steps
  }

  #tryAll(snapshot: NodeSnapshot<S>, input: HandlerInput<M, T, C>, number: number): readonly NodeTransition[] {
    const steps: NodeTransition[] = []
    let choices: number[] | undefined = []
    for (let combinations = 0; choices !== undefined; combinations++) {
      if (combinations === MAX_CHOICE_COMBINATIONS) {
        this.hasUntriedChoices = true
        break
      }
      const tried = this.#run(snapshot, input, number, choices)
      if (tried === undefined) return []
      const { step, counts } = tried
      this.snapshotsByNode[input.to]?.add(step.snapshot)
      if (!steps.some((known) => hasSameOutcome(known, step))) steps.push(step)
      choices = nextChoices(step.choices, counts)
    }
    return steps
  }

  #run(snapshot: NodeSnapshot<S>, input: HandlerInput<M, T, C>, number: number, given: readonly number[]) {
    const { to } = input
    const self = this.addresses[to] as Address
    let { status, state, timers, begun } = snapshot
    if (input.kind === 'command' && (status === 'absent' || status === 'stopped')) {
      state = this.#behavior.spawn(self, input.command)
      status = 'up'
    } else if (input.kind === 'recover' && status === 'crashed') status = 'up'
    else if (status !== 'up' || input.kind === 'recover') return undefined
    if (state === undefined) return undefined
    const pendingTimers = [...timers]
    if (input.kind === 'timer') pendingTimers.splice(pendingTimers.indexOf(number), 1)
    const sent: number[] = []
    const effects: OperationStartOrReply[] = []
    const { ignoresOperations, isFullyAsynchronous } = this.#spec
    const choices: number[] = []
    this.latestChoices = choices
    const counts: number[] = []
    let stops = false
    const context: HandlerContext<M, T> = {
      self,
      send: (address, message) => {
        const receiver = this.#nodeIndices.get(address)
        if (receiver !== undefined)
          sent.push(this.inputs.numberOf({ kind: 'message', from: to, to: receiver, message }))
      },
      setTimer: (timer, _delay, kind) => {
        const set = this.inputs.numberOf({ kind: 'timer', to, timer, isForeground: kind === 'foreground' })
        pendingTimers.push(set)
        return FIRST_TIMER_ID + set
      },
      cancelTimer: (handle) => {
        const index = pendingTimers.findIndex(
          (timer) => timer + FIRST_TIMER_ID === handle || this.#handleOf(timer) === handle,
        )
        if (index >= 0) pendingTimers.splice(index, 1)
      },
      replaceTimer: (timer, delay_us) => {
        const index = pendingTimers.findIndex((id) =>
          isEqualData((this.inputs.get(id) as TimerHandlerInput<T>).timer, timer),
        )
        if (index >= 0) pendingTimers.splice(index, 1)
        if (delay_us !== undefined) context.setTimer(timer, delay_us, 'foreground')
      },
      choose: (count) => {
        const choice = given[choices.length] ?? 0
        choices.push(choice)
        counts.push(count > MAX_RANDOM_CHOICE_OUTCOMES && !isFullyAsynchronous ? 1 : count)
        return choice
      },
      begin: (description) => {
        if (ignoresOperations) return modelCheckerOperationId(to, 0)
        begun++
        const operation = modelCheckerOperationId(to, begun)
        effects.push({ do: 'begin', operation, description })
        return operation
      },
      reply: (operation, result) => {
        if (!ignoresOperations) effects.push({ do: 'reply', operation, result })
      },
      stop: () => {
        stops = true
      },
    }
    // Handlers run much faster on a plain copy than on copy-on-write proxies.
    const after = copyData(state)
    handle(this.#behavior.role(self), after, input, this.addresses, context)
    const next = {
      status: stops ? ('stopped' as const) : status,
      state: after,
      timers: stops ? [] : pendingTimers,
      begun,
    }
    return { step: { number: this.#count++, snapshot: this.numberOf(next, snapshot), sent, effects, choices }, counts }
  }

  #handleOf(timer: number): TimerId | undefined {
    const input = this.inputs.get(timer)
    return input.kind === 'timer' ? input.handle : undefined
  }
}

const hasSameOutcome = (a: NodeTransition, b: NodeTransition): boolean =>
  a.snapshot === b.snapshot && isEqualData(a.sent, b.sent) && isEqualData(a.effects, b.effects)

function handle<S, M, T, C>(
  role: Role<S, M, T, C>,
  state: S,
  input: HandlerInput<M, T, C>,
  addresses: readonly Address[],
  context: HandlerContext<M, T>,
): void {
  switch (input.kind) {
    case 'message':
      return role.onMessage(state, input.message, addresses[input.from] as Address, context)
    case 'timer':
      return role.onTimer(state, input.timer, context)
    case 'command':
      return role.onCommand(state, input.command, context)
    case 'recover':
      return role.onRecover?.(state, context)
  }
}

/** Returns the next combination of choices, counting like an odometer, or undefined after the last combination. */
function nextChoices(choices: readonly number[], counts: readonly number[]): number[] | undefined {
  const last = choices.findLastIndex((choice, i) => choice + 1 < (counts[i] as number))
  return last < 0 ? undefined : [...choices.slice(0, last), (choices[last] as number) + 1]
}
