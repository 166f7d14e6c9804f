import type { KernelInstruction } from '../kernel/instruction.ts'
import type { Address } from '../kernel/role.ts'
import type { Microseconds } from '../kernel/time.ts'
import type { Protocol } from '../run/protocol.ts'
import { instructionsForAction } from '../run/run.ts'
import type { Scenario, ScenarioAction } from '../scenario/scenario.ts'
import type { ModelCheckerActions } from './checkerScript.ts'
import { countEarlyTimeout, isTimerEarly } from './earlyTimeouts.ts'
import type { ModelCheckSpec, TimerCategory } from './modelCheckSpec.ts'
import type { NodeTransition, TimerHandlerInput } from './nodeTransitions.ts'
import {
  consumeFaultBudget,
  FIRST_SCRIPT_SLOT,
  HISTORY_SLOT,
  isSameVector,
  PARTITION_SLOT,
  type StateVector,
  type TransitionKind,
} from './stateVector.ts'
import type { StateVectorCodec } from './stateVectorCodec.ts'
import { PairIndex } from './storage/pairIndex.ts'

/** One transition of a model checker trace, in decoded form. */
export type ModelCheckTransition<M, T> =
  | { readonly do: 'deliver' | 'drop' | 'duplicate'; readonly from: Address; readonly to: Address; readonly message: M }
  | { readonly do: 'fire'; readonly node: Address; readonly timer: T }
  | { readonly do: 'act'; readonly action: ScenarioAction }
  | { readonly do: 'start' }

/** A possible next state, with the outcomes of `choose` that lead to it. */
export interface SuccessorState {
  readonly row: StateVector
  readonly choices: readonly number[]
  /** For a transition that consists of several events: the inputs that the nodes handled, in order. */
  readonly inputs?: readonly number[]
}

type InstructionCache<C> = Map<ScenarioAction, Map<Microseconds, readonly KernelInstruction<C>[]>>

const NO_MESSAGE = -1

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
  /** Numbers each pair of a history of operations and a node's transition. */
  readonly #historySteps: PairIndex
  /** The resulting history of each pair. It stays undefined if it depends on the nodes or the messages in flight. */
  readonly #historyCache: (number | undefined)[] = []
  /** Caches the instructions of actions that do not depend on the state, by action and then by time. */
  readonly #instructions: Record<'act' | 'may', InstructionCache<C>> = { act: new Map(), may: new Map() }
  /** The interned id of each command, so that a cached instruction is interned only once. */
  readonly #commandIds = new WeakMap<KernelInstruction<C>, number>()
  /** The messages of the initial state that are irrelevant from the start. The first input removes them. */
  readonly #irrelevantAtStart: readonly number[]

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
    this.#historySteps = new PairIndex(stateCodec.nodeTransitions.memory)
    const { start, messagesAt } = stateCodec
    this.#irrelevantAtStart = start.slice(messagesAt).filter((message) => !stateCodec.matters(message, start))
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
      case 'recover':
        return { do: 'act', action: this.#timed(vector, this.#actionOf(vector, kind, target)) }
      case 'start':
        return { do: 'start' }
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

  #actionOf(vector: StateVector, kind: 'act' | 'may' | 'crash' | 'recover', target: number): ScenarioAction {
    if (kind === 'crash' || kind === 'recover') return { do: kind, node: this.#stateCodec.address(target) }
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
        return this.#settleEach(this.#deliver(vector, target))
      case 'start': {
        const { startup, nodesAt } = this.#stateCodec
        const left = this.#stateCodec.startupStepsLeft(vector)
        return this.#execute(vector.with(nodesAt - 1, left - 1), startup.at(-left) as KernelInstruction<C>)
      }
      case 'recover':
        return this.#execute(vector, { do: 'recover', node: this.#stateCodec.address(target) })
      case 'drop': {
        const without = vector.toSpliced(vector.indexOf(target, messagesAt), 1)
        return [{ row: consumeFaultBudget(without, 'drop'), choices: [] }]
      }
      case 'duplicate': {
        const twice = vector.toSpliced(vector.indexOf(target, messagesAt), 0, target)
        return [{ row: consumeFaultBudget(twice, 'duplicate'), choices: [] }]
      }
      case 'fire': {
        const category = this.#stateCodec.timingOf(target)
        const fired = this.#settleEach(this.#applyInput(vector, target))
        const successors = this.#countIfEarly(vector, category, fired)
        if (category !== 'periodic' || this.#spec.hasUnlimitedRounds) return successors
        // A periodic timer that changes nothing does not count against the bound.
        return successors.map((next) =>
          isSameVector(next.row, vector) ? next : { ...next, row: consumeFaultBudget(next.row, 'fire') },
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

  #deliver(vector: StateVector, message: number): readonly SuccessorState[] {
    const codec = this.#stateCodec
    if (this.#spec.isFullyAsynchronous && !codec.isDeliverable(message, vector)) {
      // Losing the message now matters only on a FIFO channel. Elsewhere, the search can just never deliver it.
      return codec.isFifo ? [{ row: vector.toSpliced(vector.indexOf(message, codec.messagesAt), 1), choices: [] }] : []
    }
    if (this.#spec.reduction?.postponesIgnoredMessages) {
      const before = vector[codec.nodesAt + codec.message(message).to] as number
      const steps = codec.nodeTransitions.steps(before, message)
      if (steps.every(({ snapshot, sent }) => snapshot === before && sent.length === 0)) return []
    }
    return this.#applyInput(vector, message, true)
  }

  /** Counts a timer against the bound `timeouts` if it fired early, unless it changed nothing. */
  #countIfEarly(
    vector: StateVector,
    category: TimerCategory,
    successors: readonly SuccessorState[],
  ): readonly SuccessorState[] {
    if (category === 'work') return successors
    const hasMessages = vector.length > this.#stateCodec.messagesAt
    if (!this.#spec.isFullyAsynchronous && !isTimerEarly(category, hasMessages, this.#stateCodec.timersOf(vector)))
      return successors
    return successors.map((next) =>
      isSameVector(next.row, vector) ? next : { ...next, row: countEarlyTimeout(next.row) },
    )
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
    for (const instruction of instructions) {
      const executed: SuccessorState[] = []
      for (const next of successors) executed.push(...prependChoices(next, this.#execute(next.row, instruction)))
      successors = executed
    }
    return this.#settleEach(successors)
  }

  /** Returns the instructions of an action in this state, or undefined if the action is not enabled. */
  #instructionsOf(
    vector: StateVector,
    kind: 'act' | 'may',
    target: number,
  ): readonly KernelInstruction<C>[] | undefined {
    const action = this.#actionOf(vector, kind, target)
    const time = this.#stateCodec.timeOf(vector)
    const byTime = this.#instructions[kind].get(action)
    const known = byTime?.get(time)
    if (known !== undefined) return known
    const world = this.#stateCodec.worldOf(vector)
    // An action waits until its preconditions hold. For example, a node cannot join through a node that does not exist
    // yet.
    if ((this.#protocol.script?.checkPreconditions?.(action, world) ?? []).length > 0) return undefined
    if (kind === 'may' && this.#spec.allows?.(action, world) === false) return undefined
    const found = [...instructionsForAction(action, this.#protocol, this.#scenario, world)]
    if (world.wasClockRead) this.#stateCodec.timed.add(action)
    if (!world.wereNodesRead && !world.wereMessagesRead)
      this.#instructions[kind].set(action, (byTime ?? new Map()).set(time, found))
    return found
  }

  #execute(vector: StateVector, instruction: KernelInstruction<C>): readonly SuccessorState[] {
    const { nodeTransitions, partitions } = this.#stateCodec
    const unchanged = [{ row: vector, choices: [] }]
    const to = 'node' in instruction ? nodeTransitions.indexOfNode(instruction.node) : undefined
    switch (instruction.do) {
      case 'command': {
        if (to === undefined) return []
        let input = this.#commandIds.get(instruction)
        if (input === undefined) {
          input = nodeTransitions.inputs.numberOf({ kind: 'command', to, command: instruction.command })
          this.#commandIds.set(instruction, input)
        }
        return this.#applyInput(vector, input)
      }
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

  /** Crashes a node and discards the messages that can no longer reach it. Returns undefined if the node is not up. */
  #crash(vector: StateVector, index: number): StateVector | undefined {
    const { nodeTransitions, nodesAt } = this.#stateCodec
    const cell = this.#stateCodec.node(vector, index)
    if (cell.status !== 'up') return undefined
    const crashed = nodeTransitions.numberAfterCrash(cell, index)
    return this.#stateCodec.withoutIrrelevantMessages(vector.with(nodesAt + index, crashed))
  }

  /**
   * Applies an input to a node and returns a successor for each combination of random choices. If `wasInFlight` is
   * true, the input is removed from the messages in flight.
   */
  #applyInput(vector: StateVector, input: number, wasInFlight = false): readonly SuccessorState[] {
    const { nodeTransitions, nodesAt } = this.#stateCodec
    const node = nodeTransitions.inputs.get(input).to
    const steps = nodeTransitions.steps(vector[nodesAt + node] as number, input)
    const delivered = wasInFlight ? input : NO_MESSAGE
    return steps.map((step) => ({ row: this.#applyStep(vector, node, step, delivered), choices: step.choices }))
  }

  /** Returns the state after a transition of one node. Most of a search's time is spent here. */
  #applyStep(vector: StateVector, node: number, step: NodeTransition, delivered: number): StateVector {
    const codec = this.#stateCodec
    const { nodesAt, messagesAt } = codec
    const next = vector.slice()
    next[nodesAt + node] = step.snapshot
    if (step.effects.length > 0) next[HISTORY_SLOT] = this.#historyAfter(vector, node, step)
    // A message that mattered before still matters, unless its sender, its receiver or the history has changed.
    const mustCheckAll = next[HISTORY_SLOT] !== vector[HISTORY_SLOT] || this.#hasIrrelevantMessages(vector)
    const hasNodeChanged = step.snapshot !== vector[nodesAt + node]
    const deliveredAt = delivered === NO_MESSAGE ? -1 : vector.indexOf(delivered, messagesAt)
    let end = messagesAt
    for (let at = messagesAt; at < vector.length; at++) {
      if (at === deliveredAt) continue
      const message = vector[at] as number
      const { from, to } = codec.message(message)
      const mustCheck = mustCheckAll || (hasNodeChanged && (from === node || to === node))
      if (!mustCheck || codec.matters(message, next)) next[end++] = message
    }
    // Popping is several times faster than assigning to `length`.
    while (next.length > end) next.pop()
    for (const message of step.sent)
      if (!codec.isSeparated(message, next) && codec.matters(message, next)) codec.addMessage(next, message)
    return next
  }

  #hasIrrelevantMessages(vector: StateVector): boolean {
    for (const message of this.#irrelevantAtStart)
      if (vector.includes(message, this.#stateCodec.messagesAt)) return true
    return false
  }

  #historyAfter(vector: StateVector, index: number, { effects, number }: NodeTransition): number {
    const before = vector[HISTORY_SLOT] as number
    const pair = this.#historySteps.add(before, number)
    const known = this.#historyCache[pair]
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
    this.#historyCache[pair] = dependsOnNodes ? undefined : history
    return history
  }

  #settleEach(successors: readonly SuccessorState[]): readonly SuccessorState[] {
    return this.#settles ? successors.flatMap((next) => this.#runUntilSettled(next)) : successors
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

const prependChoices = (
  { choices }: SuccessorState,
  successors: readonly SuccessorState[],
): readonly SuccessorState[] =>
  choices.length === 0
    ? successors
    : successors.map((next) => ({ row: next.row, choices: [...choices, ...next.choices] }))
