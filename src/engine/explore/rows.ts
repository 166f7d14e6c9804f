import type { Kernel } from '../kernel/kernel.ts'
import type { Address } from '../kernel/role.ts'
import type { Microseconds } from '../kernel/time.ts'
import type { Operation } from '../kernel/world.ts'
import { type NetworkPartition, separates } from '../network/partition.ts'
import type { Action } from '../scenario/scenario.ts'
import type { Cell, Cells, MessageInput, TimerInput } from './cells.ts'
import type { Exploring, Timing } from './exploring.ts'
import { Histories } from './histories.ts'
import { Interned } from './interned.ts'
import { Moment } from './moment.ts'
import { CUT, HISTORY, PARTS, type Row } from './row.ts'
import type { Script } from './script.ts'

/** Each action that reads the clock advances it by this amount, so that later puts have later timestamps. */
const TICK_us = 1000

/**
 * Encodes the initial state as a state vector, and decodes the integers of any state vector into nodes, messages and
 * timers.
 */
export class Rows<S, M, T, C> {
  readonly nodeTransitions: Cells<S, M, T, C>
  readonly histories: Histories
  readonly partitions = new Interned<NetworkPartition | undefined>()
  /** The actions that read the clock, such as a put. */
  readonly timed = new Set<Action>()
  /** The index of the first node in a state vector. `messagesAt` is the index of the first message. */
  readonly nodesAt: number
  readonly messagesAt: number
  /** The initial state of the search. */
  readonly start: Row
  readonly #config: unknown
  readonly #start_us: Microseconds
  readonly #script: Script
  readonly #spec: Exploring<S, M, T>

  constructor(cells: Cells<S, M, T, C>, kernel: Kernel<S, M, T, C>, script: Script, exploring: Exploring<S, M, T>) {
    this.nodeTransitions = cells
    this.histories = new Histories(kernel.operations, cells.memory, exploring.relevantResult)
    this.#script = script
    this.#spec = exploring
    this.#config = kernel.config
    this.#start_us = kernel.now_us
    this.nodesAt = PARTS + script.parts.length
    this.messagesAt = this.nodesAt + cells.addresses.length
    this.start = this.#read(kernel)
  }

  #read(kernel: Kernel<S, M, T, C>): Row {
    const { inputs, addresses } = this.nodeTransitions
    const timers = new Map<Address, number[]>()
    const messages: number[] = []
    kernel.eachPending((event) => {
      const to = this.nodeTransitions.indexOfNode(event.to) as number
      if (event.kind === 'message') {
        const from = this.nodeTransitions.indexOfNode(event.from) as number
        messages.push(inputs.numberOf({ kind: 'message', from, to, message: event.message as M }))
        return
      }
      const { handle, ...set } = event
      // Keep the timer's id only if the node's state refers to it. Otherwise the timer is equal to the same timer set
      // later.
      const name = holds(kernel.state(event.to), handle) ? { handle } : {}
      const timer = inputs.numberOf({ ...set, ...name, to, timer: event.timer as T })
      timers.set(event.to, [...(timers.get(event.to) ?? []), timer])
    })
    const nodes = addresses.map((address) =>
      this.nodeTransitions.numberOf({
        status: kernel.status(address) ?? 'absent',
        state: kernel.state(address),
        timers: timers.get(address) ?? [],
        begun: 0,
      }),
    )
    const cut = this.partitions.numberOf(kernel.networkPartition)
    const parts = this.#script.parts.map(() => 0)
    return [this.histories.start, 0, cut, ...parts, ...nodes, ...messages.sort((a, b) => a - b)]
  }

  node(row: Row, place: number): Cell<S> {
    return this.nodeTransitions.snapshots.get(row[this.nodesAt + place] as number)
  }

  message(number: number): MessageInput<M> {
    return this.nodeTransitions.inputs.get(number) as MessageInput<M>
  }

  address(place: number): Address {
    return this.nodeTransitions.addresses[place] as Address
  }

  /** Only actions that read the clock advance it. Otherwise the time would distinguish states that are equivalent. */
  timeOf(row: Row): Microseconds {
    let ticks = 0
    this.#script.parts.forEach(({ actions }, part) => {
      for (let i = 0; i < (row[PARTS + part] as number); i++) if (this.timed.has(actions[i] as Action)) ticks++
    })
    return this.#start_us + ticks * TICK_us
  }

  /** Returns the state as a `World` that properties and protocols can read. */
  worldOf(
    row: Row,
    operations: readonly Operation[] = this.histories.get(row[HISTORY] as number).operations,
  ): Moment<S> {
    const cells = new Map<Address, Cell<S>>()
    this.nodeTransitions.addresses.forEach((address, place) => {
      const cell = this.node(row, place)
      if (cell.status !== 'absent') cells.set(address, cell)
    })
    return new Moment({
      config: this.#config,
      now_us: this.timeOf(row),
      networkPartition: this.partitions.get(row[CUT] as number),
      cells,
      operations,
      messages: () =>
        row.slice(this.messagesAt).map((number) => {
          const { from, to, message } = this.message(number)
          return { from: this.address(from), to: this.address(to), message }
        }),
    })
  }

  /** Returns the pending timers, grouped by category. */
  timersOf(row: Row): Record<Exclude<Timing, 'never'>, number[]> {
    const timers: Record<Exclude<Timing, 'never'>, number[]> = {
      work: [],
      timeout: [],
      periodic: [],
      watch: [],
    }
    for (let at = this.nodesAt; at < this.messagesAt; at++) {
      for (const timer of this.nodeTransitions.snapshots.get(row[at] as number).timers) {
        const kind = timers[this.timingOf(timer) as Exclude<Timing, 'never'>]
        if (!kind.includes(timer)) kind.push(timer)
      }
    }
    return timers
  }

  timingOf(timer: number): Timing {
    const input = this.nodeTransitions.inputs.get(timer) as TimerInput<T>
    return this.#spec.classifyTimer?.(input.timer) ?? (input.isForeground ? 'timeout' : 'periodic')
  }

  /** Whether a message is delivered at once: a node sends it to itself, or it is only a confirmation. */
  takesNoTime(number: number): boolean {
    const { from, to, message } = this.message(number)
    return from === to || this.#spec.arrivesImmediately?.(message) === true
  }

  isHeartbeat(number: number): boolean {
    return this.#spec.isHeartbeat?.(this.message(number).message) === true
  }

  /** Whether a message can reach its receiver and still have an effect. */
  matters(number: number, row: Row): boolean {
    const { from, to, message } = this.message(number)
    const receiver = this.node(row, to)
    if (receiver.status !== 'up') return false
    if (separates(this.partitions.get(row[CUT] as number), this.address(from), this.address(to))) return false
    const { isMessageRelevant } = this.#spec
    if (isMessageRelevant === undefined) return true
    const [sender, history] = [this.node(row, from), row[HISTORY] as number]
    return isMessageRelevant(message, sender.state as S, receiver.state as S, (operation) =>
      this.histories.isDone(history, operation),
    )
  }

  /** Removes the messages that cannot arrive or can no longer have an effect. */
  withoutIrrelevantMessages(row: Row): Row {
    const left = row.slice(this.messagesAt).filter((message) => this.matters(message, row))
    return [...row.slice(0, this.messagesAt), ...left]
  }
}

/** Whether a value contains this number at any depth. */
function holds(value: unknown, number: number): boolean {
  if (typeof value !== 'object' || value === null) return value === number
  return Object.values(value).some((inner) => holds(inner, number))
}
