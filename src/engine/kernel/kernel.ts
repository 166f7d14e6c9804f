import { FifoChannels } from '../network/fifoChannels.ts'
import { type NetworkConfig, SimulatedNetwork } from '../network/network.ts'
import type { MessageDelaySource } from '../network/transit.ts'
import { toCanonicalJson } from '../text/canonical.ts'
import { NodeAddressIndex } from './addressIndex.ts'
import { KernelContext, type KernelEffects } from './context.ts'
import { EventKind, EventQueue, type PendingEvent } from './eventQueue.ts'
import type { Fact } from './fact.ts'
import type { KernelInstruction, MessageId } from './instruction.ts'
import type { KernelObserver, LossReason } from './observer.ts'
import { type OperationEvaluator, OperationLog } from './operationLog.ts'
import { RandomStreams } from './random.ts'
import type { Address, Behavior, OperationId, StepNote, TimerId } from './role.ts'
import { maxPendingEvents, PendingEventLimitError } from './runLimit.ts'
import { NodeStatusTable } from './statusTable.ts'
import type { Microseconds } from './time.ts'
import { TimerIndex } from './timerIndex.ts'
import { RecentlyActiveNodeLog } from './touchedNodeLog.ts'
import type { NodeStatus, RunningWorld, UserOperation } from './world.ts'

/**
 * The discrete-event simulator. It holds the nodes, the pending events, the virtual clock and the network.
 *
 * It executes one event at a time in `(dueAt, seq)` order, and each event affects one node. The same behavior, seed and
 * instructions always produce the same run.
 */
export class Kernel<S, M, T, C> implements RunningWorld<S>, KernelEffects<M, T> {
  now_us: Microseconds = 0
  /** Number of steps executed. */
  steps = 0
  /** Set by the run if it has ended at its limit on work. */
  isCutOff = false
  readonly addresses: Address[] = []
  config: unknown
  readonly #behavior: Behavior<S, M, T, C>
  readonly #evaluateResult: OperationEvaluator<S> | undefined
  readonly #queue = new EventQueue()
  readonly #timers = new TimerIndex(this.#queue)
  /** The timers that `replaceTimer` has set, by node index and value. Some of them may have fired already. */
  readonly #replaceableTimers = new Map<string, TimerId>()
  readonly #streams: RandomStreams
  readonly #network: SimulatedNetwork
  readonly #fifoChannels: FifoChannels | undefined
  readonly #context: KernelContext<M, T>
  readonly #addressIndex = new NodeAddressIndex()
  readonly #states: S[] = []
  readonly #statuses = new NodeStatusTable()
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
  #observer: KernelObserver<S> | undefined

  /**
   * @param evaluateResult Called at the moment when an operation returns.
   * @param choices The outcomes of the first random choices. Later choices depend on the seed.
   */
  constructor(
    behavior: Behavior<S, M, T, C>,
    network: NetworkConfig,
    seed: number,
    evaluateResult?: OperationEvaluator<S>,
    choices: readonly number[] = [],
  ) {
    this.#choices = choices
    this.#behavior = behavior
    this.#evaluateResult = evaluateResult
    this.#streams = new RandomStreams(seed)
    this.#network = new SimulatedNetwork(network, this.#streams)
    this.#fifoChannels = network.fifo ? new FifoChannels() : undefined
    this.#context = new KernelContext(this)
  }

  // ---- Current state

  state(address: Address): S | undefined {
    const index = this.#addressIndex.find(address)
    return index === undefined ? undefined : this.#states[index]
  }

  status(address: Address): NodeStatus | undefined {
    const index = this.#addressIndex.find(address)
    return index === undefined ? undefined : this.#statuses.get(index)
  }

  get operations(): readonly UserOperation[] {
    return this.#log.operations
  }

  get networkPartition() {
    return this.#network.networkPartition
  }

  touchedSince(step: number): Iterable<Address> {
    const touched = this.#touched.between(step + 1, this.steps + 1)
    return touched?.map((index) => this.addresses[index] as Address) ?? this.addresses
  }

  messagesInFlight(node?: Address): unknown[] {
    const end = node === undefined ? undefined : this.#addressIndex.find(node)
    const messages: unknown[] = []
    this.#queue.forEach(({ kind, from, to, payload }) => {
      const involvesNode = node === undefined || from === end || to === end
      if (kind === EventKind.message && involvesNode) messages.push(payload)
    })
    return messages
  }

  /** Visits every message in flight and every pending timer, in no particular order. */
  eachPending(visit: (event: PendingKernelEvent) => void): void {
    this.#queue.forEach(({ kind, from, to, payload, handle, seq, dueAt }) => {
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
    return this.#queue.size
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
    return this.#queue.nextDue()
  }

  // ---- Setup

  /** Adds a node and returns its index. Throws if the address is already in use. */
  addNode(address: Address, state: S): number {
    if (this.#addressIndex.find(address) !== undefined) throw new Error(`Node ${address} already exists`)
    const index = this.addresses.length
    this.#addressIndex.add(address, index)
    this.addresses.push(address)
    this.#states.push(state)
    this.#statuses.add()
    this.#touched.ensureCapacity(index + 1, this.steps + 1)
    this.#observer?.spawned(index, address, state)
    return index
  }

  /**
   * Attaches an observer for all later steps. If `adopt` is given, each node's state is replaced with the equal object
   * that `adopt` returns. This lets a branch share its states with an existing recording.
   */
  attach(observer: KernelObserver<S>, adopt?: (index: number, state: S) => S): void {
    this.#observer = observer
    this.#context.note = observer.note && ((fact) => observer.note?.(fact, this.#context.self))
    this.#context.noteDetail = observer.noteDetail && ((fact) => observer.noteDetail?.(fact, this.#context.self))
    this.#context.explain = observer.explain && ((explanation) => observer.explain?.(explanation))
    this.#context.announce = observer.announce && ((note) => observer.announce?.(note))
    if (adopt) {
      for (let i = 0; i < this.#states.length; i++) this.#states[i] = adopt(i, this.#states[i] as S)
    }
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
    const queue = this.#queue
    if (!queue.pop()) return false
    this.moveTo(queue.poppedDue)
    if (queue.poppedKind === EventKind.message) {
      this.#release(queue.poppedPayload as M)
      this.#deliver(queue.poppedTo, queue.poppedFrom, queue.poppedSeq, queue.poppedPayload as M)
    } else {
      if (queue.poppedFrom === FOREGROUND) this.#foreground--
      this.#runTimer(queue.poppedTo, queue.poppedSeq, queue.poppedPayload as T)
    }
    return true
  }

  /**
   * Executes an instruction immediately, as one step. Returns false if it produces no step, for example because its
   * node or message no longer exists.
   */
  execute(instruction: KernelInstruction<C>): boolean {
    switch (instruction.do) {
      case 'command':
        return this.#command(instruction)
      case 'crash':
        return this.#crashOrRecover('crash', instruction.node, instruction.fact, instruction.note)
      case 'recover':
        return this.#crashOrRecover('recover', instruction.node)
      case 'partition':
        return this.#worldStep('partition', instruction.groups, () => this.#network.partition(instruction.groups))
      case 'heal':
        return this.#worldStep('heal', null, () => this.#network.heal())
      case 'steady':
        this.#network.steady()
        return false
      case 'fire':
        return this.#fire(instruction.node, instruction.timer)
      case 'advance':
        return this.#worldStep('advance', instruction.duration_us, () => {})
      default:
        return this.#applyMessageInstruction(instruction)
    }
  }

  #deliver(to: number, from: number, id: MessageId, message: M): void {
    const sender = this.addresses[from] as Address
    const receiver = this.addresses[to] as Address
    const lost: LossReason | undefined = !this.#statuses.isUp(to)
      ? 'receiverDown'
      : this.#network.separates(sender, receiver)
        ? 'partition'
        : undefined
    if (this.#observer !== undefined) {
      const kind = lost === undefined ? 'message' : 'lost'
      this.#observer.stepBegins({ kind, node: receiver, from: sender, input: message, messageId: id, timerSeq: null })
      this.#observer.ended(id, lost)
    }
    if (lost === undefined) {
      this.#sender = sender
      this.#senderIndex = from
      const context = this.#enter(to, receiver)
      const role = this.#behavior.role(receiver)
      if (this.#observer === undefined) role.onMessage(this.#states[to] as S, message, sender, context)
      else this.#record(to, (draft) => role.onMessage(draft, message, sender, context))
    }
    this.#endStep()
  }

  #runTimer(at: number, seq: number, timer: T): void {
    const address = this.addresses[at] as Address
    this.#observer?.stepBegins({
      kind: 'timer',
      node: address,
      from: null,
      input: timer,
      messageId: null,
      timerSeq: seq,
    })
    const context = this.#enter(at, address)
    const role = this.#behavior.role(address)
    if (this.#observer === undefined) role.onTimer(this.#states[at] as S, timer, context)
    else this.#record(at, (draft) => role.onTimer(draft, timer, context))
    this.#endStep()
  }

  /** Immediately fires the node's earliest timer that has this value. */
  #fire(node: Address, timer: unknown): boolean {
    const wanted = toCanonicalJson(timer)
    let found: PendingEvent | undefined
    this.#queue.forEach((event) => {
      if (event.kind === EventKind.message || this.addresses[event.to] !== node) return
      const isEarlier =
        found === undefined || event.dueAt < found.dueAt || (event.dueAt === found.dueAt && event.seq < found.seq)
      if (isEarlier && toCanonicalJson(event.payload) === wanted) found = event
    })
    if (found === undefined) return false
    this.#queue.cancel(found.handle)
    if (found.from === FOREGROUND) this.#foreground--
    this.#runTimer(found.to, found.seq, found.payload as T)
    return true
  }

  #command({ node: address, command, beside }: Extract<KernelInstruction<C>, { do: 'command' }>): boolean {
    let index = this.#addressIndex.find(address)
    const status = index === undefined ? undefined : this.#statuses.get(index)
    // A command that can create a node also restarts a node that has stopped.
    const isStarting = status === undefined || status === 'stopped'
    const spawned = isStarting ? this.#behavior.spawn(address, command) : undefined
    if (isStarting ? spawned === undefined : status !== 'up') return false
    this.#observer?.stepBegins({
      kind: 'command',
      node: address,
      from: null,
      input: command,
      messageId: null,
      timerSeq: null,
    })
    if (beside !== undefined) this.#network.join(address, beside)
    if (index === undefined) index = this.addNode(address, spawned as S)
    else if (isStarting) this.#setStatus(index, 'up')
    const context = this.#enter(index, address)
    const role = this.#behavior.role(address)
    if (this.#observer === undefined) role.onCommand(this.#states[index] as S, command, context)
    else this.#record(index, (draft) => role.onCommand(draft, command, context))
    this.#endStep()
    return true
  }

  #crashOrRecover(kind: 'crash' | 'recover', address: Address, fact?: Fact, note?: StepNote): boolean {
    const index = this.#addressIndex.find(address)
    const before = kind === 'crash' ? 'up' : 'crashed'
    if (index === undefined || this.#statuses.get(index) !== before) return false
    this.#observer?.stepBegins({ kind, node: address, from: null, input: null, messageId: null, timerSeq: null })
    if (fact !== undefined) this.#observer?.note?.(fact, address)
    if (note !== undefined) this.#context.announce?.(note)
    if (kind === 'crash') {
      this.#touched.add(this.steps + 1, index)
      this.#setStatus(index, 'crashed')
      this.#cancelTimersOf(index)
      this.#loseVolatileState(index, address)
    } else {
      this.#setStatus(index, 'up')
      const context = this.#enter(index, address)
      const role = this.#behavior.role(address)
      if (this.#observer === undefined) role.onRecover?.(this.#states[index] as S, context)
      else this.#record(index, (draft) => role.onRecover?.(draft, context))
    }
    this.#endStep()
    return true
  }

  #loseVolatileState(index: number, address: Address): void {
    const role = this.#behavior.role(address)
    if (role.onCrash === undefined) return
    const context = this.#enter(index, address)
    if (this.#observer === undefined) role.onCrash(this.#states[index] as S, context)
    else this.#record(index, (draft) => role.onCrash?.(draft, context))
  }

  #applyMessageInstruction(instruction: Extract<KernelInstruction<C>, { message: MessageId }>): boolean {
    const found = this.#queue.find(instruction.message)
    if (found?.kind !== EventKind.message) return false
    const { handle, to, from, dueAt } = found
    const payload = found.payload as M
    const channel = this.#fifoChannelOf(from, to)
    const position = channel.indexOf(instruction.message)
    if (instruction.do === 'deliver') {
      if (position > 0) return false
      this.#queue.cancel(handle)
      this.#release(payload)
      this.#restoreFifoOrder(from, to, channel)
      this.#deliver(to, from, instruction.message, payload)
      return true
    }
    const receiver = this.addresses[to] as Address
    const sender = this.addresses[from] as Address
    this.#observer?.stepBegins({
      kind: instruction.do,
      node: null,
      from: sender,
      input: payload,
      messageId: instruction.message,
      timerSeq: null,
    })
    if (instruction.do === 'duplicate') {
      const id = this.#enqueue(to, from, dueAt, payload)
      this.#observer?.sent(id, sender, receiver, payload, dueAt, instruction.message)
      channel.splice(position + 1, 0, id)
    } else {
      this.#queue.cancel(handle)
      if (instruction.do === 'drop') {
        this.#release(payload)
        this.#observer?.ended(instruction.message, 'dropped')
      } else {
        // The message keeps its id, so it also keeps its order among events with the same due time.
        const later = dueAt + instruction.by_us
        this.#queue.push(later, instruction.message, EventKind.message, to, from, payload)
        this.#observer?.rescheduled(instruction.message, later)
      }
    }
    this.#restoreFifoOrder(from, to, channel)
    this.#endStep()
    return true
  }

  /** Returns the messages of a channel in their order of arrival. The list is empty if the network is not FIFO. */
  #fifoChannelOf(from: number, to: number): MessageId[] {
    if (this.#fifoChannels === undefined) return []
    const events: PendingEvent[] = []
    this.#queue.forEach((event) => {
      if (event.kind === EventKind.message && event.from === from && event.to === to) events.push(event)
    })
    return events.sort((a, b) => a.dueAt - b.dueAt || a.seq - b.seq).map(({ seq }) => seq)
  }

  /** After an action on one message, postpones the messages of a FIFO channel that would arrive out of `order`. */
  #restoreFifoOrder(from: number, to: number, order: readonly MessageId[]): void {
    if (this.#fifoChannels === undefined) return
    this.#fifoChannels.clear(from, to)
    const pending = new Map<MessageId, PendingEvent>()
    this.#queue.forEach((event) => {
      pending.set(event.seq, event)
    })
    for (const { handle, seq, dueAt, payload } of order.flatMap((id) => pending.get(id) ?? [])) {
      const arrival = this.#fifoChannels.schedule(from, to, dueAt, seq)
      if (arrival === dueAt) continue
      this.#queue.cancel(handle)
      this.#queue.push(arrival, seq, EventKind.message, to, from, payload)
      this.#observer?.rescheduled(seq, arrival)
    }
  }

  #worldStep(kind: 'partition' | 'heal' | 'advance', input: unknown, change: () => void): boolean {
    this.#observer?.stepBegins({ kind, node: null, from: null, input, messageId: null, timerSeq: null })
    change()
    this.#endStep()
    return true
  }

  #record(index: number, handler: (draft: S) => void): void {
    this.#states[index] = (this.#observer as KernelObserver<S>).handle(index, this.#states[index] as S, handler)
  }

  #enter(index: number, address: Address): KernelContext<M, T> {
    this.#touched.add(this.steps + 1, index)
    this.#context.index = index
    this.#context.self = address
    this.#context.stopping = false
    return this.#context
  }

  #endStep(): void {
    if (this.#context.stopping) {
      this.#context.stopping = false
      this.#setStatus(this.#context.index, 'stopped')
      this.#cancelTimersOf(this.#context.index)
    }
    this.steps++
    this.#observer?.stepEnds()
    const limit = maxPendingEvents(this.addresses.length)
    if (this.#queue.size > limit) throw new PendingEventLimitError(this.steps, limit)
  }

  // ---- Effects of handlers, called by the context

  send(from: number, to: Address, message: M): void {
    const receiver = to === this.#sender ? this.#senderIndex : this.#addressIndex.find(to)
    const sender = this.#context.self
    const local = receiver === from
    // Draw the random delay even if the message will be lost. Otherwise a loss would shift the random sequence and
    // change the delays of all later messages.
    const delay = local ? 0 : this.#transitTime(message, this.#network.transit, sender, to)
    if (receiver === undefined || this.#isLostInTransit(sender, to)) {
      const id = ++this.#seq
      const lost = receiver === undefined ? 'receiverDown' : this.#lossReason(sender, to)
      this.#observer?.sent(id, sender, to, message, undefined, undefined, lost)
      return
    }
    const dueAt = this.#arrivalTime(from, receiver, delay)
    const id = this.#enqueue(receiver, from, dueAt, message)
    this.#observer?.sent(id, sender, to, message, dueAt)
    if (!local && this.#network.duplicates()) {
      const duplicateDelay = this.#transitTime(message, this.#network.duplicateTransit, sender, to)
      const duplicateDueAt = this.#arrivalTime(from, receiver, duplicateDelay)
      const copy = this.#enqueue(receiver, from, duplicateDueAt, message)
      this.#observer?.sent(copy, sender, to, message, duplicateDueAt, id)
    }
  }

  #arrivalTime(from: number, to: number, delay: Microseconds): Microseconds {
    const dueAt = this.now_us + delay
    return this.#fifoChannels?.schedule(from, to, dueAt, this.#seq + 1) ?? dueAt
  }

  #transitTime(message: M, transit: MessageDelaySource, from: Address, to: Address): Microseconds {
    const behavior = this.#behavior
    return behavior.transit === undefined ? transit.delay() : behavior.transit(message, transit, from, to)
  }

  setTimer(at: number, timer: T, delay_us: Microseconds, kind: 'foreground' | 'background'): TimerId {
    if (kind === 'foreground') this.#foreground++
    const dueAt = this.now_us + delay_us
    const seq = ++this.#seq
    const handle = this.#queue.push(
      dueAt,
      seq,
      EventKind.timer,
      at,
      kind === 'foreground' ? FOREGROUND : BACKGROUND,
      timer,
    )
    this.#timers.add(at, handle)
    this.#observer?.timerSet(seq, this.addresses[at] as Address, timer, dueAt)
    return handle
  }

  cancelTimer(id: TimerId): void {
    const cancelled = this.#queue.cancel(id)
    if (cancelled === undefined) return
    if (cancelled.from === FOREGROUND) this.#foreground--
    this.#observer?.timerCancelled(cancelled.seq)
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
    this.#observer?.chose?.(choice)
    return choice
  }

  begin(at: number, description: unknown): OperationId {
    const operation = this.#log.begin(this.addresses[at] as Address, description, this.now_us)
    this.#observer?.operationChanged(operation)
    return operation.id
  }

  reply(id: OperationId, result: unknown): void {
    const operation = this.#log.reply(id, result, this.now_us, this.#evaluateResult, this)
    if (operation !== undefined) this.#observer?.operationChanged(operation)
  }

  #isLostInTransit(from: Address, to: Address): boolean {
    // Draw the random loss before checking the partition. Otherwise a partition would shift the random sequence and
    // change which later messages are lost.
    return from !== to && (this.#network.loses() || this.#network.separates(from, to))
  }

  #lossReason(from: Address, to: Address): LossReason {
    return this.#network.separates(from, to) ? 'partition' : 'network'
  }

  #enqueue(to: number, from: number, dueAt: Microseconds, message: M): MessageId {
    const id = ++this.#seq
    if (this.#behavior.isBackground?.(message) !== true) this.#foreground++
    this.#queue.push(dueAt, id, EventKind.message, to, from, message)
    return id
  }

  /**
   * Called when a message is no longer in flight. Decrements the count of pending events that keep the run busy.
   * Background messages, such as heartbeats, were never counted.
   */
  #release(message: M): void {
    if (this.#behavior.isBackground?.(message) !== true) this.#foreground--
  }

  #setStatus(index: number, status: NodeStatus): void {
    this.#statuses.set(index, status)
    this.#observer?.statusChanged(index, status)
  }

  #cancelTimersOf(index: number): void {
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
