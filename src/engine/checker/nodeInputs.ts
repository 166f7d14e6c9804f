import type { Protocol } from '../run/protocol.ts'
import type { NodeTransition } from './nodeTransitions.ts'
import { HISTORY_SLOT, type StateVector } from './stateVector.ts'
import type { StateVectorCodec } from './stateVectorCodec.ts'
import { IntegerPairInterningTable } from './storage/pairIndex.ts'

/** A possible next state, with the outcomes of the random choices that lead to it. */
export interface SuccessorState {
  readonly row: StateVector
  readonly choices: readonly number[]
  /** For a transition that consists of several events: the inputs that the nodes handled, in order. */
  readonly inputs?: readonly number[]
}

const NO_MESSAGE = -1

/** Applies an event at one node, such as a message or a crash, to the state of the whole system. */
export class NodeEventExecutor<S, M, T, C> {
  readonly #protocol: Protocol<S, M, T, C>
  readonly #stateCodec: StateVectorCodec<S, M, T, C>
  /** Assigns an index in `#historyCache` to each pair of an operation history and a node's transition. */
  readonly #historySteps: IntegerPairInterningTable
  /**
   * Caches the id of the operation history that results from a node's transition. An entry stays undefined if the new
   * history also depends on node states or messages in flight.
   */
  readonly #historyCache: (number | undefined)[] = []
  /**
   * The messages in the initial state that can no longer have an effect. They are removed when a handler first runs.
   */
  readonly #irrelevantAtStart: readonly number[]

  constructor(protocol: Protocol<S, M, T, C>, stateCodec: StateVectorCodec<S, M, T, C>) {
    this.#protocol = protocol
    this.#stateCodec = stateCodec
    this.#historySteps = new IntegerPairInterningTable(stateCodec.nodeTransitions.memory)
    const { start, messagesAt } = stateCodec
    this.#irrelevantAtStart = start.slice(messagesAt).filter((message) => !stateCodec.matters(message, start))
  }

  /** Crashes a node and discards the messages that can no longer reach it. Returns undefined if the node is not up. */
  crash(vector: StateVector, index: number): StateVector | undefined {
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
  apply(vector: StateVector, input: number, wasInFlight = false): readonly SuccessorState[] {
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
}

export const prependChoicesToSuccessors = (
  { choices }: SuccessorState,
  successors: readonly SuccessorState[],
): readonly SuccessorState[] =>
  choices.length === 0
    ? successors
    : successors.map((next) => ({ row: next.row, choices: [...choices, ...next.choices] }))
