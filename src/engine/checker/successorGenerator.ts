import type { KernelInstruction } from '../kernel/instruction.ts'
import type { Protocol } from '../run/protocol.ts'
import type { Scenario, ScenarioAction } from '../scenario/scenario.ts'
import { ModelCheckActionExecutor } from './actionExecutor.ts'
import type { ModelCheckerActions } from './checkerScript.ts'
import { incrementEarlyTimeoutCount, wouldTimerFirePrematurely } from './earlyTimeouts.ts'
import type { ModelCheckTransition } from './modelCheckResult.ts'
import type { ModelCheckSpec, TimerCategory } from './modelCheckSpec.ts'
import { NodeEventExecutor, prependChoicesToSuccessors, type SuccessorState } from './nodeInputs.ts'
import type { TimerHandlerInput } from './nodeTransitions.ts'
import { consumeFaultBudget, isSameVector, type StateVector, type TransitionKind } from './stateVector.ts'
import type { StateVectorCodec } from './stateVectorCodec.ts'

/** An action is abandoned if it has not finished after this many message deliveries and timeouts. */
const MAX_INPUTS_PER_ACTION = 5_000

/** Computes the successors of a model checker state. */
export class SuccessorStateGenerator<S, M, T, C> {
  readonly #spec: ModelCheckSpec<S, M, T>
  readonly #inputs: NodeEventExecutor<S, M, T, C>
  readonly #actions: ModelCheckActionExecutor<S, M, T, C>
  readonly #stateCodec: StateVectorCodec<S, M, T, C>
  readonly #settles: boolean
  /** Whether an action was abandoned because it did not finish. */
  hasUnfinishedAction = false
  /** Called with each state in the middle of an operation, if only whole operations count as transitions. */
  onIntermediate: ((vector: StateVector) => void) | undefined

  constructor(
    protocol: Protocol<S, M, T, C>,
    scenario: Scenario,
    spec: ModelCheckSpec<S, M, T>,
    script: ModelCheckerActions,
    stateCodec: StateVectorCodec<S, M, T, C>,
    settles: boolean,
  ) {
    this.#spec = spec
    this.#inputs = new NodeEventExecutor(protocol, stateCodec)
    this.#actions = new ModelCheckActionExecutor(protocol, scenario, spec, script, stateCodec, this.#inputs)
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

  /**
   * Sets `at_ms` on an action that reads the clock, so that the action sees the same time when the trace is replayed.
   * If operations run one at a time, `at_ms` is not needed, because the replay's clock advances between them.
   */
  #timed(vector: StateVector, action: ScenarioAction): ScenarioAction {
    const { at_ms: _scripted, ...now } = action
    if (this.#settles || !this.#stateCodec.timed.has(action)) return now
    return { ...now, at_ms: this.#stateCodec.timeOf(vector) / 1000 }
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
        return { do: 'act', action: this.#timed(vector, this.#actions.actionOf(vector, kind, target)) }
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

  /** Returns the successor for each outcome of a transition. The list is empty if the transition is not enabled. */
  after(vector: StateVector, kind: TransitionKind, target: number): readonly SuccessorState[] {
    const { messagesAt } = this.#stateCodec
    switch (kind) {
      case 'deliver':
        return this.#settleEach(this.#deliver(vector, target))
      case 'start': {
        const { startup, nodesAt } = this.#stateCodec
        const left = this.#stateCodec.startupStepsLeft(vector)
        return this.#actions.execute(vector.with(nodesAt - 1, left - 1), startup.at(-left) as KernelInstruction<C>)
      }
      case 'recover':
        return this.#actions.execute(vector, { do: 'recover', node: this.#stateCodec.address(target) })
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
        const fired = this.#settleEach(this.#inputs.apply(vector, target))
        const successors = this.#countIfEarly(vector, category, fired)
        if (category !== 'periodic' || this.#spec.hasUnlimitedRounds) return successors
        // A periodic timer that changes nothing does not count against the bound.
        return successors.map((next) =>
          isSameVector(next.row, vector) ? next : { ...next, row: consumeFaultBudget(next.row, 'fire') },
        )
      }
      case 'crash': {
        const allows = this.#spec.allows?.(
          this.#actions.actionOf(vector, kind, target),
          this.#stateCodec.worldOf(vector),
        )
        const crashed = allows === false ? undefined : this.#inputs.crash(vector, target)
        return crashed === undefined
          ? []
          : this.#runUntilSettled({ row: consumeFaultBudget(crashed, 'crash'), choices: [] })
      }
      case 'watch':
        return this.#countIfEarly(vector, 'watch', this.#watch(vector))
      case 'act':
      case 'may':
        return this.#settleEach(this.#actions.act(vector, kind, target))
    }
  }

  #deliver(vector: StateVector, message: number): readonly SuccessorState[] {
    const codec = this.#stateCodec
    if (this.#spec.isFullyAsynchronous && !codec.isDeliverable(message, vector)) {
      // The receiver is unreachable. On a FIFO channel, drop the message so that it does not block later messages. On
      // other channels no transition is needed, because a message that stays in flight forever is effectively lost.
      if (!codec.isFifo && !this.#spec.losesUndeliverableMessages) return []
      return [{ row: vector.toSpliced(vector.indexOf(message, codec.messagesAt), 1), choices: [] }]
    }
    if (this.#spec.reduction?.postponesIgnoredMessages) {
      const before = vector[codec.nodesAt + codec.message(message).to] as number
      const steps = codec.nodeTransitions.steps(before, message)
      if (steps.every(({ snapshot, sent }) => snapshot === before && sent.length === 0)) return []
    }
    return this.#inputs.apply(vector, message, true)
  }

  /** If a timer fired early and changed the state, counts it toward the limit on early timeouts. */
  #countIfEarly(
    vector: StateVector,
    category: TimerCategory,
    successors: readonly SuccessorState[],
  ): readonly SuccessorState[] {
    if (category === 'work') return successors
    const hasMessages = vector.length > this.#stateCodec.messagesAt
    if (
      !this.#spec.isFullyAsynchronous &&
      !wouldTimerFirePrematurely(category, hasMessages, this.#stateCodec.timersOf(vector))
    )
      return successors
    return successors.map((next) =>
      isSameVector(next.row, vector) ? next : { ...next, row: incrementEarlyTimeoutCount(next.row) },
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
        for (const next of prependChoicesToSuccessors(one, this.#inputs.apply(one.row, input, timer === undefined)))
          open.push({ ...next, inputs: [...inputs, input] })
    }
    return done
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
      for (const after of prependChoicesToSuccessors(
        one.next,
        this.#inputs.apply(one.next.row, input, first !== undefined),
      ))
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
