import type { KernelInstruction } from '../kernel/instruction.ts'
import type { Address } from '../kernel/role.ts'
import type { Protocol } from '../run/protocol.ts'
import { instructionsForAction } from '../run/run.ts'
import type { Scenario, ScenarioAction } from '../scenario/scenario.ts'
import type { ModelCheckerActions } from './checkerScript.ts'
import { countEarlyTimeout, isTimerEarly } from './earlyTimeouts.ts'
import { ESTIMATED_HEAP_BYTES } from './memoryBudget.ts'
import type { ModelCheckSpec, TimerCategory } from './modelCheckSpec.ts'
import type { NodeTransition, TimerHandlerInput } from './nodeTransitions.ts'
import {
  consumeFaultBudget,
  FIRST_SCRIPT_SLOT,
  HISTORY_SLOT,
  insertIntoSortedSuffix,
  PARTITION_SLOT,
  type StateVector,
  type TransitionKind,
} from './stateVector.ts'
import type { StateVectorCodec } from './stateVectorCodec.ts'

/** One transition of a model checker trace, in decoded form. */
export type ModelCheckTransition<M, T> =
  | { readonly do: 'deliver' | 'drop' | 'duplicate'; readonly from: Address; readonly to: Address; readonly message: M }
  | { readonly do: 'fire'; readonly node: Address; readonly timer: T }
  | { readonly do: 'act'; readonly action: ScenarioAction }

/** A possible next state, with the outcomes of `choose` that lead to it. */
export interface SuccessorState {
  readonly row: StateVector
  readonly choices: readonly number[]
  /** For a transition that consists of several events: the inputs that the nodes handled, in order. */
  readonly inputs?: readonly number[]
}

/** An upper bound on the ids of node transitions, used to build cache keys. */
const MAX_NODE_TRANSITIONS = 2 ** 24

/** An action is abandoned if it has not finished after this many inputs. */
const MAX_INPUTS_PER_ACTION = 5_000

/** Computes the successors of a model checker state. */
export class SuccessorStateGenerator<S, M, T, C> {
  readonly #protocol: Protocol<S, M, T, C>
  readonly #scenario: Scenario
  readonly #spec: ModelCheckSpec<S, M, T>
  readonly #script: ModelCheckerActions
  readonly #stateCodec: StateVectorCodec<S, M, T, C>
  readonly #settles: boolean
  /** Whether an action was abandoned because it did not finish. */
  hasUnfinishedAction = false
  /** Called with each state in the middle of an operation, if only whole operations count as transitions. */
  onIntermediate: ((vector: StateVector) => void) | undefined
  /**
   * Maps a history of operations and a node's transition to the resulting history. A result is not cached if computing
   * it read the node states or the messages in flight.
   */
  readonly #historyCache = new Map<number, number>()
  /** Caches the instructions of actions that do not depend on the state. */
  readonly #instructions = new Map<string, readonly KernelInstruction<C>[]>()

  constructor(
    protocol: Protocol<S, M, T, C>,
    scenario: Scenario,
    spec: ModelCheckSpec<S, M, T>,
    script: ModelCheckerActions,
    stateCodec: StateVectorCodec<S, M, T, C>,
    settles: boolean,
  ) {
    this.#protocol = protocol
    this.#scenario = scenario
    this.#spec = spec
    this.#script = script
    this.#stateCodec = stateCodec
    this.#settles = settles
  }

  /** Decodes a transition into the events that it consists of. */
  describeTransitions(
    vector: StateVector,
    kind: TransitionKind,
    target: number,
    { inputs }: SuccessorState,
  ): readonly ModelCheckTransition<M, T>[] {
    if (kind !== 'watch') return [this.#describeTransition(vector, kind, target)]
    const isTimer = (input: number) => this.#stateCodec.nodeTransitions.inputs.get(input).kind === 'timer'
    return (inputs ?? []).map((input) => this.#describeTransition(vector, isTimer(input) ? 'fire' : 'deliver', input))
  }

  #describeTransition(
    vector: StateVector,
    kind: Exclude<TransitionKind, 'watch'>,
    target: number,
  ): ModelCheckTransition<M, T> {
    switch (kind) {
      case 'act':
      case 'may':
      case 'crash':
        return { do: 'act', action: this.#timed(vector, this.#actionOf(vector, kind, target)) }
      case 'fire': {
        const { to, timer } = this.#stateCodec.nodeTransitions.inputs.get(target) as TimerHandlerInput<T>
        return { do: 'fire', node: this.#stateCodec.address(to), timer }
      }
      default: {
        const { from, to, message } = this.#stateCodec.message(target)
        return { do: kind, from: this.#stateCodec.address(from), to: this.#stateCodec.address(to), message }
      }
    }
  }

  /**
   * Sets `at_ms` on an action that reads the clock, so that the action sees the same time when the trace is replayed.
   * If operations run one at a time, `at_ms` is not needed, because the replay's clock advances between them.
   */
  #timed(vector: StateVector, action: ScenarioAction): ScenarioAction {
    const { at_ms: _scripted, ...now } = action
    if (this.#settles || !this.#stateCodec.timed.has(action)) return now
    return { ...now, at_ms: this.#stateCodec.timeOf(vector) / 1000 }
  }

  #actionOf(vector: StateVector, kind: 'act' | 'may' | 'crash', target: number): ScenarioAction {
    if (kind === 'crash') return { do: 'crash', node: this.#stateCodec.address(target) }
    const { parts, may } = this.#script
    return (
      kind === 'may' ? may[target] : parts[target]?.actions[vector[FIRST_SCRIPT_SLOT + target] as number]
    ) as ScenarioAction
  }

  /** Returns the successor for each outcome of a transition. The list is empty if the transition is not enabled. */
  after(vector: StateVector, kind: TransitionKind, target: number): readonly SuccessorState[] {
    const { messagesAt } = this.#stateCodec
    switch (kind) {
      case 'deliver':
        return this.#applyInput(vector, target, true).flatMap((next) => this.#runUntilSettled(next))
      case 'drop': {
        const without = vector.toSpliced(vector.indexOf(target, messagesAt), 1)
        return [{ row: consumeFaultBudget(without, 'drop'), choices: [] }]
      }
      case 'duplicate': {
        const twice = [...vector]
        insertIntoSortedSuffix(twice, target, messagesAt)
        return [{ row: consumeFaultBudget(twice, 'duplicate'), choices: [] }]
      }
      case 'fire': {
        const category = this.#stateCodec.timingOf(target)
        const fired = this.#applyInput(vector, target).flatMap((next) => this.#runUntilSettled(next))
        const successors = this.#countIfEarly(vector, category, fired)
        if (category !== 'periodic') return successors
        // A periodic timer that changes nothing does not count against the bound.
        return successors.map((next) =>
          isSame(next.row, vector) ? next : { ...next, row: consumeFaultBudget(next.row, 'fire') },
        )
      }
      case 'crash': {
        const allows = this.#spec.allows?.(this.#actionOf(vector, kind, target), this.#stateCodec.worldOf(vector))
        const crashed = allows === false ? undefined : this.#crash(vector, target)
        return crashed === undefined
          ? []
          : this.#runUntilSettled({ row: consumeFaultBudget(crashed, 'crash'), choices: [] })
      }
      case 'watch':
        return this.#countIfEarly(vector, 'watch', this.#watch(vector))
      case 'act':
      case 'may':
        return this.#act(vector, kind, target)
    }
  }

  /** Counts a timer against the bound `timeouts` if it fired early, unless it changed nothing. */
  #countIfEarly(
    vector: StateVector,
    category: TimerCategory,
    successors: readonly SuccessorState[],
  ): readonly SuccessorState[] {
    if (category === 'work') return successors
    const hasMessages = vector.length > this.#stateCodec.messagesAt
    if (!isTimerEarly(category, hasMessages, this.#stateCodec.timersOf(vector))) return successors
    return successors.map((next) => (isSame(next.row, vector) ? next : { ...next, row: countEarlyTimeout(next.row) }))
  }

  /** Fires every failure detector timer once and delivers the heartbeats. Any other messages stay in flight. */
  #watch(vector: StateVector): readonly SuccessorState[] {
    const { messagesAt } = this.#stateCodec
    const done: SuccessorState[] = []
    const open = [{ row: vector, choices: [] as readonly number[], inputs: [] as readonly number[] }]
    const timers = this.#stateCodec.timersOf(vector).watch
    for (let one = open.pop(); one !== undefined; one = open.pop()) {
      const { inputs } = one
      const timer = timers[inputs.length]
      const input = timer ?? one.row.slice(messagesAt).find((message) => this.#stateCodec.isHeartbeat(message))
      if (input === undefined) done.push(one)
      else
        for (const next of prependChoices(one, this.#applyInput(one.row, input, timer === undefined)))
          open.push({ ...next, inputs: [...inputs, input] })
    }
    return done
  }

  #act(vector: StateVector, kind: 'act' | 'may', target: number): readonly SuccessorState[] {
    const instructions = this.#instructionsOf(vector, kind, target)
    if (instructions === undefined) return []
    const begun =
      kind === 'act'
        ? vector.with(FIRST_SCRIPT_SLOT + target, (vector[FIRST_SCRIPT_SLOT + target] as number) + 1)
        : vector
    let successors: readonly SuccessorState[] = [{ row: begun, choices: [] }]
    for (const instruction of instructions)
      successors = successors.flatMap((next) => prependChoices(next, this.#execute(next.row, instruction)))
    return successors.flatMap((next) => this.#runUntilSettled(next))
  }

  /** Returns the instructions of an action in this state, or undefined if the action is not enabled. */
  #instructionsOf(
    vector: StateVector,
    kind: 'act' | 'may',
    target: number,
  ): readonly KernelInstruction<C>[] | undefined {
    const key = `${kind} ${target} ${kind === 'act' ? vector[FIRST_SCRIPT_SLOT + target] : ''} ${this.#stateCodec.timeOf(vector)}`
    const known = this.#instructions.get(key)
    if (known !== undefined) return known
    const action = this.#actionOf(vector, kind, target)
    const world = this.#stateCodec.worldOf(vector)
    // An action waits until its preconditions hold. For example, a node cannot join through a node that does not exist
    // yet.
    if ((this.#protocol.script?.checkPreconditions?.(action, world) ?? []).length > 0) return undefined
    if (kind === 'may' && this.#spec.allows?.(action, world) === false) return undefined
    const found = [...instructionsForAction(action, this.#protocol, this.#scenario, world)]
    if (world.wasClockRead) this.#stateCodec.timed.add(action)
    if (!world.wereNodesRead && !world.wereMessagesRead) this.#instructions.set(key, found)
    return found
  }

  #execute(vector: StateVector, instruction: KernelInstruction<C>): readonly SuccessorState[] {
    const { nodeTransitions, partitions } = this.#stateCodec
    const unchanged = [{ row: vector, choices: [] }]
    const to = 'node' in instruction ? nodeTransitions.indexOfNode(instruction.node) : undefined
    switch (instruction.do) {
      case 'command':
        return to === undefined
          ? []
          : this.#applyInput(
              vector,
              nodeTransitions.inputs.numberOf({ kind: 'command', to, command: instruction.command }),
            )
      case 'crash': {
        const crashed = to === undefined ? undefined : this.#crash(vector, to)
        return crashed === undefined ? unchanged : [{ row: crashed, choices: [] }]
      }
      case 'recover': {
        const successors =
          to === undefined ? [] : this.#applyInput(vector, nodeTransitions.inputs.numberOf({ kind: 'recover', to }))
        return successors.length === 0 ? unchanged : successors
      }
      case 'partition':
      case 'heal': {
        const partition = instruction.do === 'heal' ? undefined : instruction.groups
        return [
          {
            row: this.#stateCodec.withoutIrrelevantMessages(
              vector.with(PARTITION_SLOT, partitions.numberOf(partition)),
            ),
            choices: [],
          },
        ]
      }
      default:
        return unchanged
    }
  }

  /** Crashes a node and discards the messages in flight to it. Returns undefined if the node is not up. */
  #crash(vector: StateVector, index: number): StateVector | undefined {
    const { nodeTransitions, nodesAt } = this.#stateCodec
    const cell = this.#stateCodec.node(vector, index)
    if (cell.status !== 'up') return undefined
    const crashed = nodeTransitions.numberOf({ ...cell, status: 'crashed', timers: [] })
    return this.#stateCodec.withoutIrrelevantMessages(vector.with(nodesAt + index, crashed))
  }

  /**
   * Applies an input to a node and returns a successor for each combination of random choices. If `wasInFlight` is
   * true, the input is removed from the messages in flight.
   */
  #applyInput(vector: StateVector, input: number, wasInFlight = false): readonly SuccessorState[] {
    const { nodeTransitions, nodesAt, messagesAt } = this.#stateCodec
    const at = nodesAt + nodeTransitions.inputs.get(input).to
    return nodeTransitions.steps(vector[at] as number, input).map((step) => {
      const next = vector.slice(0, messagesAt)
      next[at] = step.snapshot
      if (step.effects.length > 0) next[HISTORY_SLOT] = this.#historyAfter(vector, at - nodesAt, step)
      let isTaken = !wasInFlight
      for (let i = messagesAt; i < vector.length; i++) {
        const message = vector[i] as number
        if (!isTaken && message === input) isTaken = true
        else if (this.#stateCodec.matters(message, next)) next.push(message)
      }
      for (const message of step.sent)
        if (this.#stateCodec.matters(message, next)) insertIntoSortedSuffix(next, message, messagesAt)
      return { row: next, choices: step.choices }
    })
  }

  #historyAfter(vector: StateVector, index: number, { effects, number }: NodeTransition): number {
    const before = vector[HISTORY_SLOT] as number
    const known = this.#historyCache.get(before * MAX_NODE_TRANSITIONS + number)
    if (known !== undefined) return known
    const evaluateResult = this.#protocol.checking?.evaluateResult
    let dependsOnNodes = false
    const node = this.#stateCodec.address(index)
    const history = this.#stateCodec.histories.after(before, node, effects, (operation, operations) => {
      const world = this.#stateCodec.worldOf(vector, operations)
      const judgement = evaluateResult?.(operation, world)
      dependsOnNodes ||= world.wereNodesRead || world.wereMessagesRead
      return judgement
    })
    if (dependsOnNodes) return history
    this.#historyCache.set(before * MAX_NODE_TRANSITIONS + number, history)
    this.#stateCodec.nodeTransitions.memory.allocate(ESTIMATED_HEAP_BYTES.cacheEntry)
    return history
  }

  /**
   * If operations run one at a time, continues until no message or timeout is pending. An operation that never finishes
   * has no successors.
   */
  #runUntilSettled(next: SuccessorState): readonly SuccessorState[] {
    if (!this.#settles) return [next]
    const { messagesAt } = this.#stateCodec
    const done: SuccessorState[] = []
    // Messages arrive in the order in which they were sent, as on a network whose delays are all the same.
    const open = [{ next, queue: next.row.slice(messagesAt) }]
    let inputs = 0
    for (let one = open.pop(); one !== undefined; one = open.pop()) {
      if (++inputs > MAX_INPUTS_PER_ACTION) {
        this.hasUnfinishedAction = true
        return []
      }
      const [first, ...left] = one.queue
      const input = first ?? this.#stateCodec.timersOf(one.next.row).timeout[0]
      if (input === undefined) {
        done.push(one.next)
        continue
      }
      this.onIntermediate?.(one.next.row)
      for (const after of prependChoices(one.next, this.#applyInput(one.next.row, input, first !== undefined)))
        open.push({ next: after, queue: keepSendOrder(left, after.row.slice(messagesAt)) })
    }
    return done
  }
}

const isSame = (a: StateVector, b: StateVector): boolean =>
  a.length === b.length && a.every((number, i) => number === b[i])

/** Reorders `all` so that the messages in `known` come first, in their existing order. */
function keepSendOrder(known: readonly number[], all: readonly number[]): number[] {
  const fresh = [...all]
  const left = known.filter((message) => {
    const index = fresh.indexOf(message)
    if (index >= 0) fresh.splice(index, 1)
    return index >= 0
  })
  return [...left, ...fresh]
}

const prependChoices = ({ choices }: SuccessorState, successors: readonly SuccessorState[]): SuccessorState[] =>
  successors.map((next) => ({ row: next.row, choices: [...choices, ...next.choices] }))
