import type { Instruction } from '../kernel/instruction.ts'
import type { Address } from '../kernel/role.ts'
import type { Protocol } from '../run/protocol.ts'
import { instructionsOf } from '../run/run.ts'
import type { Action, Scenario } from '../scenario/scenario.ts'
import type { LocalStep, TimerInput } from './cells.ts'
import type { Exploring } from './exploring.ts'
import { BYTES } from './memoryBudget.ts'
import { CUT, HISTORY, insert, type Kind, PARTS, type Row, spend } from './row.ts'
import type { Rows } from './rows.ts'
import type { Script } from './script.ts'

/** One transition of a model checker trace, in decoded form. */
export type Happening<M, T> =
  | {
      readonly do: 'deliver' | 'drop' | 'duplicate'
      readonly from: Address
      readonly to: Address
      readonly message: M
    }
  | { readonly do: 'fire'; readonly node: Address; readonly timer: T }
  | { readonly do: 'act'; readonly action: Action }

/** A possible next state, with the outcomes of `choose` that lead to it. */
export interface Next {
  readonly row: Row
  readonly choices: readonly number[]
  /** For a transition that consists of several events: the inputs that the nodes handled, in order. */
  readonly inputs?: readonly number[]
}

/** An upper bound on the ids of node transitions, used to build cache keys. */
const LOCAL_STEPS = 2 ** 24

/** An action is abandoned if it has not finished after this many inputs. */
const MOST_INPUTS = 5_000

/** Computes the successors of a model checker state. */
export class Successors<S, M, T, C> {
  readonly #protocol: Protocol<S, M, T, C>
  readonly #scenario: Scenario
  readonly #spec: Exploring<S, M, T>
  readonly #script: Script
  readonly #stateCodec: Rows<S, M, T, C>
  readonly #settles: boolean
  /** Whether an action was abandoned because it did not finish. */
  hasUnfinishedAction = false
  /** Called with each state in the middle of an operation, if only whole operations count as transitions. */
  onIntermediate: ((row: Row) => void) | undefined
  /**
   * Caches the next history for each pair of history and node transition, unless the result depends on nodes or
   * messages.
   */
  readonly #historyCache = new Map<number, number>()
  /** Caches the instructions of actions that do not depend on the state. */
  readonly #instructions = new Map<string, readonly Instruction<C>[]>()

  constructor(
    protocol: Protocol<S, M, T, C>,
    scenario: Scenario,
    exploring: Exploring<S, M, T>,
    script: Script,
    rows: Rows<S, M, T, C>,
    settles: boolean,
  ) {
    this.#protocol = protocol
    this.#scenario = scenario
    this.#spec = exploring
    this.#script = script
    this.#stateCodec = rows
    this.#settles = settles
  }

  /** Decodes a transition into the events that it consists of. */
  describeTransitions(row: Row, kind: Kind, what: number, { inputs }: Next): readonly Happening<M, T>[] {
    if (kind !== 'watch') return [this.#describeTransition(row, kind, what)]
    const isTimer = (input: number) => this.#stateCodec.nodeTransitions.inputs.get(input).kind === 'timer'
    return (inputs ?? []).map((input) => this.#describeTransition(row, isTimer(input) ? 'fire' : 'deliver', input))
  }

  #describeTransition(row: Row, kind: Exclude<Kind, 'watch'>, what: number): Happening<M, T> {
    switch (kind) {
      case 'act':
      case 'may':
      case 'crash':
        return { do: 'act', action: this.#timed(row, this.#actionOf(row, kind, what)) }
      case 'fire': {
        const { to, timer } = this.#stateCodec.nodeTransitions.inputs.get(what) as TimerInput<T>
        return { do: 'fire', node: this.#stateCodec.address(to), timer }
      }
      default: {
        const { from, to, message } = this.#stateCodec.message(what)
        return { do: kind, from: this.#stateCodec.address(from), to: this.#stateCodec.address(to), message }
      }
    }
  }

  /**
   * Sets the time of an action that reads the clock, so that a replay reads the same time. This is not needed if each
   * action finishes before the next, because time then advances normally.
   */
  #timed(row: Row, action: Action): Action {
    const { at_ms: _scripted, ...now } = action
    if (this.#settles || !this.#stateCodec.timed.has(action)) return now
    return { ...now, at_ms: this.#stateCodec.timeOf(row) / 1000 }
  }

  #actionOf(row: Row, kind: 'act' | 'may' | 'crash', what: number): Action {
    if (kind === 'crash') return { do: 'crash', node: this.#stateCodec.address(what) }
    const { parts, may } = this.#script
    return (kind === 'may' ? may[what] : parts[what]?.actions[row[PARTS + what] as number]) as Action
  }

  /** Returns the successor for each outcome of a transition. The list is empty if the transition is not enabled. */
  after(row: Row, kind: Kind, what: number): readonly Next[] {
    const { messagesAt } = this.#stateCodec
    switch (kind) {
      case 'deliver':
        return this.#applyInput(row, what, true).flatMap((next) => this.#runUntilSettled(next))
      case 'drop': {
        const without = row.toSpliced(row.indexOf(what, messagesAt), 1)
        return [{ row: spend(without, 'drop'), choices: [] }]
      }
      case 'duplicate': {
        const twice = [...row]
        insert(twice, what, messagesAt)
        return [{ row: spend(twice, 'duplicate'), choices: [] }]
      }
      case 'fire': {
        const nexts = this.#applyInput(row, what).flatMap((next) => this.#runUntilSettled(next))
        if (this.#stateCodec.timingOf(what) !== 'periodic') return nexts
        // A periodic timer that changes nothing does not count against the bound.
        return nexts.map((next) => (isSame(next.row, row) ? next : { ...next, row: spend(next.row, 'fire') }))
      }
      case 'crash': {
        const allows = this.#spec.allows?.(this.#actionOf(row, kind, what), this.#stateCodec.worldOf(row))
        const crashed = allows === false ? undefined : this.#crash(row, what)
        return crashed === undefined ? [] : this.#runUntilSettled({ row: spend(crashed, 'crash'), choices: [] })
      }
      case 'watch':
        return this.#watch(row)
      case 'act':
      case 'may':
        return this.#act(row, kind, what)
    }
  }

  /** Fires every failure detector timer once and delivers the heartbeats. Any other messages stay in flight. */
  #watch(row: Row): readonly Next[] {
    const { messagesAt } = this.#stateCodec
    const done: Next[] = []
    const open = [{ row, choices: [] as readonly number[], inputs: [] as readonly number[] }]
    const timers = this.#stateCodec.timersOf(row).watch
    for (let one = open.pop(); one !== undefined; one = open.pop()) {
      const { inputs } = one
      const timer = timers[inputs.length]
      const input = timer ?? one.row.slice(messagesAt).find((message) => this.#stateCodec.isHeartbeat(message))
      if (input === undefined) done.push(one)
      else
        for (const next of joined(one, this.#applyInput(one.row, input, timer === undefined)))
          open.push({ ...next, inputs: [...inputs, input] })
    }
    return done
  }

  #act(row: Row, kind: 'act' | 'may', what: number): readonly Next[] {
    const instructions = this.#instructionsOf(row, kind, what)
    if (instructions === undefined) return []
    const begun = kind === 'act' ? row.with(PARTS + what, (row[PARTS + what] as number) + 1) : row
    let nexts: readonly Next[] = [{ row: begun, choices: [] }]
    for (const instruction of instructions)
      nexts = nexts.flatMap((next) => joined(next, this.#execute(next.row, instruction)))
    return nexts.flatMap((next) => this.#runUntilSettled(next))
  }

  /** Returns the instructions of an action in this state, or undefined if the action is not enabled. */
  #instructionsOf(row: Row, kind: 'act' | 'may', what: number): readonly Instruction<C>[] | undefined {
    const key = `${kind} ${what} ${kind === 'act' ? row[PARTS + what] : ''} ${this.#stateCodec.timeOf(row)}`
    const known = this.#instructions.get(key)
    if (known !== undefined) return known
    const action = this.#actionOf(row, kind, what)
    const moment = this.#stateCodec.worldOf(row)
    // An action waits until its preconditions hold. For example, a node cannot join through a node that does not exist
    // yet.
    if ((this.#protocol.checkPreconditions?.(action, moment) ?? []).length > 0) return undefined
    if (kind === 'may' && this.#spec.allows?.(action, moment) === false) return undefined
    const found = [...instructionsOf(action, this.#protocol, this.#scenario, moment)]
    if (moment.wasClockRead) this.#stateCodec.timed.add(action)
    if (!moment.wereNodesRead && !moment.wereMessagesRead) this.#instructions.set(key, found)
    return found
  }

  #execute(row: Row, instruction: Instruction<C>): readonly Next[] {
    const { nodeTransitions, partitions } = this.#stateCodec
    const same = [{ row, choices: [] }]
    const to = 'node' in instruction ? nodeTransitions.indexOfNode(instruction.node) : undefined
    switch (instruction.do) {
      case 'command':
        return to === undefined
          ? []
          : this.#applyInput(
              row,
              nodeTransitions.inputs.numberOf({ kind: 'command', to, command: instruction.command }),
            )
      case 'crash': {
        const crashed = to === undefined ? undefined : this.#crash(row, to)
        return crashed === undefined ? same : [{ row: crashed, choices: [] }]
      }
      case 'recover': {
        const nexts =
          to === undefined ? [] : this.#applyInput(row, nodeTransitions.inputs.numberOf({ kind: 'recover', to }))
        return nexts.length === 0 ? same : nexts
      }
      case 'partition':
      case 'heal': {
        const cut = instruction.do === 'heal' ? undefined : instruction.groups
        return [
          { row: this.#stateCodec.withoutIrrelevantMessages(row.with(CUT, partitions.numberOf(cut))), choices: [] },
        ]
      }
      default:
        return same
    }
  }

  /** Crashes a node and discards the messages in flight to it. Returns undefined if the node is not up. */
  #crash(row: Row, place: number): Row | undefined {
    const { nodeTransitions, nodesAt } = this.#stateCodec
    const cell = this.#stateCodec.node(row, place)
    if (cell.status !== 'up') return undefined
    const crashed = nodeTransitions.numberOf({ ...cell, status: 'crashed', timers: [] })
    return this.#stateCodec.withoutIrrelevantMessages(row.with(nodesAt + place, crashed))
  }

  /**
   * Applies an input to a node and returns a successor for each combination of random choices. If `wasInFlight` is
   * true, the input is removed from the messages in flight.
   */
  #applyInput(row: Row, input: number, travelled = false): readonly Next[] {
    const { nodeTransitions, nodesAt, messagesAt } = this.#stateCodec
    const at = nodesAt + nodeTransitions.inputs.get(input).to
    return nodeTransitions.steps(row[at] as number, input).map((step) => {
      const next = row.slice(0, messagesAt)
      next[at] = step.snapshot
      if (step.effects.length > 0) next[HISTORY] = this.#historyAfter(row, at - nodesAt, step)
      let isTaken = !travelled
      for (let i = messagesAt; i < row.length; i++) {
        const message = row[i] as number
        if (!isTaken && message === input) isTaken = true
        else if (this.#stateCodec.matters(message, next)) next.push(message)
      }
      for (const message of step.sent) if (this.#stateCodec.matters(message, next)) insert(next, message, messagesAt)
      return { row: next, choices: step.choices }
    })
  }

  #historyAfter(row: Row, place: number, { effects, number }: LocalStep): number {
    const before = row[HISTORY] as number
    const known = this.#historyCache.get(before * LOCAL_STEPS + number)
    if (known !== undefined) return known
    const { evaluateResult } = this.#protocol
    let dependsOnNodes = false
    const node = this.#stateCodec.address(place)
    const history = this.#stateCodec.histories.after(before, node, effects, (operation, operations) => {
      const moment = this.#stateCodec.worldOf(row, operations)
      const judgement = evaluateResult?.(operation, moment)
      dependsOnNodes ||= moment.wereNodesRead || moment.wereMessagesRead
      return judgement
    })
    if (dependsOnNodes) return history
    this.#historyCache.set(before * LOCAL_STEPS + number, history)
    this.#stateCodec.nodeTransitions.memory.allocate(BYTES.cacheEntry)
    return history
  }

  /**
   * If operations run one at a time, continues until no message or timeout is pending. An operation that never finishes
   * has no successors.
   */
  #runUntilSettled(next: Next): readonly Next[] {
    if (!this.#settles) return [next]
    const { messagesAt } = this.#stateCodec
    const done: Next[] = []
    // Messages arrive in the order in which they were sent, as on a network whose delays are all the same.
    const open = [{ next, queue: next.row.slice(messagesAt) }]
    let inputs = 0
    for (let one = open.pop(); one !== undefined; one = open.pop()) {
      if (++inputs > MOST_INPUTS) {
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
      for (const after of joined(one.next, this.#applyInput(one.next.row, input, first !== undefined)))
        open.push({ next: after, queue: inOrder(left, after.row.slice(messagesAt)) })
    }
    return done
  }
}

const isSame = (a: Row, b: Row): boolean => a.length === b.length && a.every((number, i) => number === b[i])

/** Reorders `all` so that the messages in `known` come first, in their existing order. */
function inOrder(known: readonly number[], all: readonly number[]): number[] {
  const fresh = [...all]
  const left = known.filter((message) => {
    const place = fresh.indexOf(message)
    if (place >= 0) fresh.splice(place, 1)
    return place >= 0
  })
  return [...left, ...fresh]
}

const joined = ({ choices }: Next, nexts: readonly Next[]): Next[] =>
  nexts.map((next) => ({ row: next.row, choices: [...choices, ...next.choices] }))
