import { FifoChannels } from '../network/fifoChannels.ts'
import { type NetworkConfig, SimulatedNetwork } from '../network/network.ts'
import type { MessageDelayGenerator } from '../network/transit.ts'
import { toCanonicalJson } from '../text/canonical.ts'
import { NodeAddressIndex } from './addressIndex.ts'
import { KernelContext, type KernelEffects } from './context.ts'
import { EventKind, EventQueue } from './eventQueue.ts'
import type { MessageId } from './instruction.ts'
import type { KernelObserver, LossReason } from './observer.ts'
import { OperationLog, type OperationResultEvaluator } from './operationLog.ts'
import { RandomStreams } from './random.ts'
import type { Address, OperationId, ProtocolBehavior, TimerId } from './role.ts'
import { maxPendingEvents, PendingEventLimitError } from './runLimit.ts'
import { NodeStatusTable } from './statusTable.ts'
import type { Microseconds } from './time.ts'
import { TimerIndex } from './timerIndex.ts'
import { RecentlyActiveNodeLog } from './touchedNodeLog.ts'
import type { NodeStatus, RunningWorld, UserOperation, World } from './world.ts'

/**
 * The core of the discrete-event simulator. It holds the nodes, the pending events, the virtual clock and the network.
 *
 * It executes one event at a time in `(dueAt, seq)` order, and each event affects one node. The same behavior and seed
 * always produce the same run.
 */
export class EventLoop<S, M, T, C> implements RunningWorld<S>, KernelEffects<M, T> {
  now_us: Microseconds = 0
  /** Number of steps executed. */
  steps = 0
  /** Whether the run was stopped early because it became too expensive. `ScenarioRun` sets this flag. */
  isCutOff = false
  readonly addresses: Address[] = []
  config: unknown
  protected readonly behavior: ProtocolBehavior<S, M, T, C>
  readonly #evaluateResult: OperationResultEvaluator<S> | undefined
  protected readonly queue = new EventQueue()
  readonly #timers = new TimerIndex(this.queue)
  /** The timers that `replaceTimer` has set, by node index and value. Some of them may have fired already. */
  readonly #replaceableTimers = new Map<string, TimerId>()
  readonly #streams: RandomStreams
  protected readonly network: SimulatedNetwork
  protected readonly fifoChannels: FifoChannels | undefined
  readonly #context: KernelContext<M, T>
  protected readonly addressIndex = new NodeAddressIndex()
  readonly #states: S[] = []
  protected readonly statuses = new NodeStatusTable()
  readonly #log = new OperationLog()
  readonly #touched = new RecentlyActiveNodeLog()
  /** The predetermined outcomes of the first calls to `choose`. */
  readonly #choices: readonly number[]
  #chosen = 0
  #seq = 0
  #foreground = 0
  /** The sender of the last message handled. It is cached because most messages are replies to that sender. */
  #sender: Address | undefined
  #senderIndex = 0
  protected observer: KernelObserver<S> | undefined

  /**
   * @param evaluateResult Called at the moment when an operation returns.
   * @param choices The outcomes of the first random choices. Later choices depend on the seed.
   */
  constructor(
    behavior: ProtocolBehavior<S, M, T, C>,
    network: NetworkConfig,
    seed: number,
    evaluateResult?: OperationResultEvaluator<S>,
    choices: readonly number[] = [],
  ) {
    this.#choices = choices
    this.behavior = behavior
    this.#evaluateResult = evaluateResult
    this.#streams = new RandomStreams(seed)
    this.network = new SimulatedNetwork(network, this.#streams)
    this.fifoChannels = network.fifo ? new FifoChannels() : undefined
    this.#context = new KernelContext(this)
  }

  // ---- Current state

  state(address: Address): S | undefined {
    const index = this.addressIndex.find(address)
    return index === undefined ? undefined : this.#states[index]
  }

  status(address: Address): NodeStatus | undefined {
    const index = this.addressIndex.find(address)
    return index === undefined ? undefined : this.statuses.get(index)
  }

  get operations(): readonly UserOperation[] {
    return this.#log.operations
  }

  get networkPartition() {
    return this.network.networkPartition
  }

  touchedSince(step: number): Iterable<Address> {
    const touched = this.#touched.between(step + 1, this.steps + 1)
    return touched?.map((index) => this.addresses[index] as Address) ?? this.addresses
  }

  messagesInFlight(node?: Address): unknown[] {
    const end = node === undefined ? undefined : this.addressIndex.find(node)
    const messages: unknown[] = []
    this.queue.forEach(({ kind, from, to, payload }) => {
      const involvesNode = node === undefined || from === end || to === end
      if (kind === EventKind.message && involvesNode) messages.push(payload)
    })
    return messages
  }

  /** Visits every message in flight and every pending timer, in no particular order. */
  eachPending(visit: (event: PendingKernelEvent) => void): void {
    this.queue.forEach(({ kind, from, to, payload, handle, seq, dueAt }) => {
      const receiver = this.addresses[to] as Address
      if (kind === EventKind.message)
        visit({
          kind: 'message',
          id: seq,
          due_us: dueAt,
          from: this.addresses[from] as Address,
          to: receiver,
          message: payload,
        })
      else visit({ kind: 'timer', to: receiver, timer: payload, handle, isForeground: from === FOREGROUND })
    })
  }

  /** Number of pending events, background timers included. */
  get pending(): number {
    return this.queue.size
  }

  /**
   * Whether the system is idle: no request or reply is in flight, and no timeout is pending. Periodic maintenance, such
   * as heartbeats and their timers, is ignored.
   */
  get settled(): boolean {
    return this.#foreground === 0
  }

  /** The time of the next event, or `Infinity` if no event is pending. */
  get nextDue_us(): Microseconds {
    return this.queue.nextDue()
  }

  /** The message or timer that `step` handled last. */
  get lastEvent(): unknown {
    return this.queue.poppedPayload
  }

  // ---- Setup

  /** Adds a node and returns its index. Throws if the address is already in use. */
  addNode(address: Address, state: S): number {
    if (this.addressIndex.find(address) !== undefined) throw new Error(`Node ${address} already exists`)
    const index = this.addresses.length
    this.addressIndex.add(address, index)
    this.addresses.push(address)
    this.#states.push(state)
    this.statuses.add()
    this.#touched.ensureCapacity(index + 1, this.steps + 1)
    this.observer?.spawned(index, address, state)
    return index
  }

  /**
   * Attaches an observer for all later steps. `adopt` receives each node's state and returns an equal object to use
   * instead. This lets a branch of a run share its state objects with the original recording, which saves memory.
   */
  attach(observer: KernelObserver<S>, adopt?: (index: number, state: S) => S): void {
    this.observer = observer
    this.#context.note = observer.note && ((fact) => observer.note?.(fact, this.#context.self))
    this.#context.noteDetail = observer.noteDetail && ((fact) => observer.noteDetail?.(fact, this.#context.self))
    if (adopt) {
      for (let i = 0; i < this.#states.length; i++) this.#states[i] = adopt(i, this.#states[i] as S)
    }
  }

  /**
   * Fills an empty kernel with the nodes, the operations and the network partition of another run. The states are shared,
   * so an observer must copy them before a handler changes them.
   */
  startFrom(world: World<S>): void {
    this.now_us = world.now_us
    this.config = world.config
    for (const address of world.addresses) {
      const index = this.addNode(address, world.state(address) as S)
      this.statuses.set(index, world.status(address) as NodeStatus)
    }
    for (const operation of world.operations) this.#log.operations.push(operation)
    if (world.networkPartition) this.network.partition(world.networkPartition)
  }

  /** Moves the clock forward, even past pending events. Those events then happen later than scheduled. */
  moveTo(time_us: Microseconds): void {
    if (time_us > this.now_us) this.now_us = time_us
  }

  /** Moves the clock forward. Throws if an event is due before that time. */
  advanceTo(time_us: Microseconds): void {
    if (time_us > this.nextDue_us)
      throw new RangeError(
        `Cannot advance the clock to ${time_us} µs, because an event is due at ${this.nextDue_us} µs`,
      )
    if (time_us > this.now_us) this.now_us = time_us
  }

  /**
   * Discards the logged operations, so that an experiment with millions of requests need not keep them all. Replies to
   * discarded operations are ignored.
   */
  forgetOperations(): void {
    this.#log.forget()
  }

  // ---- Running

  /** Executes the next pending event. Returns false if no event is pending. */
  step(): boolean {
    const queue = this.queue
    if (!queue.pop()) return false
    this.moveTo(queue.poppedDue)
    if (queue.poppedKind === EventKind.message) {
      this.release(queue.poppedPayload as M)
      this.deliver(queue.poppedTo, queue.poppedFrom, queue.poppedSeq, queue.poppedPayload as M)
    } else {
      this.releaseTimer(queue.poppedFrom)
      this.runTimer(queue.poppedTo, queue.poppedSeq, queue.poppedPayload as T)
    }
    return true
  }

  protected deliver(to: number, from: number, id: MessageId, message: M): void {
    const sender = this.addresses[from] as Address
    const receiver = this.addresses[to] as Address
    const lost: LossReason | undefined = !this.statuses.isUp(to)
      ? 'receiverDown'
      : this.network.separates(sender, receiver)
        ? 'partition'
        : undefined
    if (this.observer !== undefined) {
      const kind = lost === undefined ? 'message' : 'lost'
      this.observer.stepBegins({ kind, node: receiver, from: sender, input: message, messageId: id, timerSeq: null })
      this.observer.ended(id, lost)
    }
    if (lost === undefined) {
      this.#sender = sender
      this.#senderIndex = from
      const context = this.enter(to, receiver)
      const role = this.behavior.role(receiver)
      if (this.observer === undefined) role.onMessage(this.#states[to] as S, message, sender, context)
      else this.runHandler(to, (draft) => role.onMessage(draft, message, sender, context))
    }
    this.endStep()
  }

  protected runTimer(at: number, seq: number, timer: T): void {
    const address = this.addresses[at] as Address
    this.observer?.stepBegins({
      kind: 'timer',
      node: address,
      from: null,
      input: timer,
      messageId: null,
      timerSeq: seq,
    })
    const context = this.enter(at, address)
    const role = this.behavior.role(address)
    if (this.observer === undefined) role.onTimer(this.#states[at] as S, timer, context)
    else this.runHandler(at, (draft) => role.onTimer(draft, timer, context))
    this.endStep()
  }

  /**
   * Runs a handler on a node's state. If an observer is attached, the observer makes the call. Without an observer,
   * `deliver` and `runTimer` call their handlers directly instead of using this method, which is faster.
   */
  protected runHandler(index: number, handler: (state: S) => void): void {
    const state = this.#states[index] as S
    if (this.observer === undefined) handler(state)
    else this.#states[index] = this.observer.handle(index, state, handler)
  }

  protected enter(index: number, address: Address): KernelContext<M, T> {
    this.#touched.add(this.steps + 1, index)
    this.#context.index = index
    this.#context.self = address
    this.#context.stopping = false
    return this.#context
  }

  protected endStep(): void {
    if (this.#context.stopping) {
      this.#context.stopping = false
      this.setStatus(this.#context.index, 'stopped')
      this.cancelTimersOf(this.#context.index)
    }
    this.steps++
    this.observer?.stepEnds()
    const limit = maxPendingEvents(this.addresses.length)
    if (this.queue.size > limit) throw new PendingEventLimitError(this.steps, limit)
  }

  // ---- Effects of handlers, called by the context

  send(from: number, to: Address, message: M): void {
    const receiver = to === this.#sender ? this.#senderIndex : this.addressIndex.find(to)
    const sender = this.#context.self
    const local = receiver === from
    // Draw the random delay even if the message will be lost. Otherwise a loss would shift the random sequence and
    // change the delays of all later messages.
    const delay = local ? 0 : this.#transitTime(message, this.network.transit, sender, to)
    if (receiver === undefined || this.#isLostInTransit(sender, to)) {
      const id = ++this.#seq
      const lost = receiver === undefined ? 'receiverDown' : this.#lossReason(sender, to)
      this.observer?.sent(id, sender, to, message, undefined, undefined, lost)
      return
    }
    const dueAt = this.#arrivalTime(from, receiver, delay)
    const id = this.enqueue(receiver, from, dueAt, message)
    this.observer?.sent(id, sender, to, message, dueAt)
    if (!local && this.network.duplicates()) {
      const duplicateDelay = this.#transitTime(message, this.network.duplicateTransit, sender, to)
      const duplicateDueAt = this.#arrivalTime(from, receiver, duplicateDelay)
      const copy = this.enqueue(receiver, from, duplicateDueAt, message)
      this.observer?.sent(copy, sender, to, message, duplicateDueAt, id)
    }
  }

  #arrivalTime(from: number, to: number, delay: Microseconds): Microseconds {
    const dueAt = this.now_us + delay
    return this.fifoChannels?.schedule(from, to, dueAt, this.#seq + 1) ?? dueAt
  }

  #transitTime(message: M, transit: MessageDelayGenerator, from: Address, to: Address): Microseconds {
    const behavior = this.behavior
    return behavior.transit === undefined ? transit.delay() : behavior.transit(message, transit, from, to)
  }

  setTimer(at: number, timer: T, delay_us: Microseconds, kind: 'foreground' | 'background'): TimerId {
    if (kind === 'foreground') this.#foreground++
    const dueAt = this.now_us + delay_us
    const seq = ++this.#seq
    const handle = this.queue.push(
      dueAt,
      seq,
      EventKind.timer,
      at,
      kind === 'foreground' ? FOREGROUND : BACKGROUND,
      timer,
    )
    this.#timers.add(at, handle)
    this.observer?.timerSet(seq, this.addresses[at] as Address, timer, dueAt)
    return handle
  }

  cancelTimer(id: TimerId): void {
    const cancelled = this.queue.cancel(id)
    if (cancelled === undefined) return
    this.releaseTimer(cancelled.from)
    this.observer?.timerCancelled(cancelled.seq)
  }

  replaceTimer(at: number, timer: T, delay_us: Microseconds | undefined): void {
    const key = `${at} ${toCanonicalJson(timer)}`
    const earlier = this.#replaceableTimers.get(key)
    if (earlier !== undefined) this.cancelTimer(earlier)
    if (delay_us === undefined) this.#replaceableTimers.delete(key)
    else this.#replaceableTimers.set(key, this.setTimer(at, timer, delay_us, 'foreground'))
  }

  choose(count: number): number {
    const given = this.#choices[this.#chosen++]
    const choice = given === undefined ? this.#streams.choices.below(count) : given % count
    this.observer?.chose?.(choice)
    return choice
  }

  begin(at: number, description: unknown): OperationId {
    const operation = this.#log.begin(this.addresses[at] as Address, description, this.now_us)
    this.observer?.operationChanged(operation)
    return operation.id
  }

  reply(id: OperationId, result: unknown): void {
    const operation = this.#log.reply(id, result, this.now_us, this.#evaluateResult, this)
    if (operation !== undefined) this.observer?.operationChanged(operation)
  }

  #isLostInTransit(from: Address, to: Address): boolean {
    // Draw the random loss before checking the partition. Otherwise a partition would shift the random sequence and
    // change which later messages are lost.
    return from !== to && (this.network.loses() || this.network.separates(from, to))
  }

  #lossReason(from: Address, to: Address): LossReason {
    return this.network.separates(from, to) ? 'partition' : 'network'
  }

  protected enqueue(to: number, from: number, dueAt: Microseconds, message: M): MessageId {
    const id = ++this.#seq
    if (this.behavior.isBackground?.(message) !== true) this.#foreground++
    this.queue.push(dueAt, id, EventKind.message, to, from, message)
    return id
  }

  /**
   * Called when a message is no longer in flight. Decrements the count of pending events that keep the run busy.
   * Background messages, such as heartbeats, were never counted.
   */
  protected release(message: M): void {
    if (this.behavior.isBackground?.(message) !== true) this.#foreground--
  }

  /** Called when a timer has fired or was canceled. `kind` is `FOREGROUND` or `BACKGROUND`. */
  protected releaseTimer(kind: number): void {
    if (kind === FOREGROUND) this.#foreground--
  }

  protected setStatus(index: number, status: NodeStatus): void {
    this.statuses.set(index, status)
    this.observer?.statusChanged(index, status)
  }

  protected cancelTimersOf(index: number): void {
    for (const timer of this.#timers.take(index)) this.cancelTimer(timer)
  }
}

/** A message in flight or a pending timer. */
export type PendingKernelEvent =
  | {
      readonly kind: 'message'
      readonly id: MessageId
      readonly due_us: Microseconds
      readonly from: Address
      readonly to: Address
      readonly message: unknown
    }
  | {
      readonly kind: 'timer'
      readonly to: Address
      readonly timer: unknown
      readonly handle: TimerId
      readonly isForeground: boolean
    }

/**
 * A timer has no sender, so its `from` field holds one of these two values. A foreground timer, such as a timeout,
 * keeps the run busy. A background timer, such as a heartbeat, does not.
 */
const FOREGROUND = 1
const BACKGROUND = 0
