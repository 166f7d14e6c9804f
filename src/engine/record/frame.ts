import type { PropertyVerdict } from '../checker/property.ts'
import type { MessageId } from '../kernel/instruction.ts'
import type { Address, OperationId } from '../kernel/role.ts'
import type { Microseconds } from '../kernel/time.ts'
import type { NodeStatus, UserOperation, World } from '../kernel/world.ts'
import type { NetworkPartition } from '../network/partition.ts'
import type { MessageRecord, Step, TimerRecord } from './step.ts'

/** The part of a recording that a `Frame` reads to look up the state at one step. */
export interface FrameDataSource<S> {
  /** The state fields that views omit when they show a step's changes. */
  readonly bookkeeping: readonly string[]
  readonly config?: unknown
  /** Whether the run was stopped early because it became too expensive, for example by sending too many messages. */
  readonly isCutOff?: boolean
  readonly initialVerdicts: readonly PropertyVerdict[]
  /**
   * Checks all properties on a whole state. Some protocols record only whether a property holds; a frame then calls
   * this function to find the nodes that violate it.
   */
  check?(world: World<S>): readonly PropertyVerdict[]
  readonly timers: readonly TimerRecord[]
  /** All messages, in sending order. */
  readonly messages: readonly MessageRecord[]
  step(index: number): Step<S> | undefined
  stopAfter(cursor: number): number
  message(id: MessageId): MessageRecord | undefined
  addressesAt(cursor: number): readonly Address[]
  stateAt(address: Address, cursor: number): S | undefined
  statusAt(address: Address, cursor: number): NodeStatus | undefined
  operationsAt(cursor: number): readonly UserOperation[]
  /** Returns the step in which an operation returned, or `Infinity` while it is pending. */
  returnedStep(id: OperationId): number
  inFlightAt(cursor: number): readonly MessageRecord[]
}

/** The world after `cursor` steps of a recording. Nothing is copied: each node's state is looked up on demand. */
export class Frame<S = unknown> implements World<S> {
  readonly recording: FrameDataSource<S>
  readonly cursor: number
  /** Whether views may show what the next step does. False in Predict mode, where the user must guess the next step. */
  readonly revealsFuture: boolean
  /** The messages that a key step or outcome is about. The figure labels them, and draws the others as unimportant. */
  readonly featuredMessages: readonly MessageId[] | undefined
  #addresses: readonly Address[] | undefined
  #operations: readonly UserOperation[] | undefined
  #inFlight: readonly MessageRecord[] | undefined
  #verdicts: readonly PropertyVerdict[] | undefined

  constructor(
    recording: FrameDataSource<S>,
    cursor: number,
    revealsFuture = true,
    featuredMessages?: readonly MessageId[],
  ) {
    this.recording = recording
    this.cursor = cursor
    this.revealsFuture = revealsFuture
    this.featuredMessages = featuredMessages
  }

  /** The step that led to this frame. Undefined at the start. */
  get last(): Step<S> | undefined {
    return this.recording.step(this.cursor)
  }

  /**
   * The next step that the user would see, skipping routine steps such as heartbeats. Undefined if the recording has no
   * such step.
   */
  get next(): Step<S> | undefined {
    const stop = this.recording.stopAfter(this.cursor)
    return stop > this.cursor ? this.recording.step(stop) : undefined
  }

  get config(): unknown {
    return this.recording.config
  }

  get now_us(): Microseconds {
    return this.last?.time_us ?? 0
  }

  get addresses(): readonly Address[] {
    this.#addresses ??= this.recording.addressesAt(this.cursor)
    return this.#addresses
  }

  state(address: Address): S | undefined {
    return this.recording.stateAt(address, this.cursor)
  }

  status(address: Address): NodeStatus | undefined {
    return this.recording.statusAt(address, this.cursor)
  }

  get operations(): readonly UserOperation[] {
    this.#operations ??= this.recording.operationsAt(this.cursor)
    return this.#operations
  }

  get networkPartition(): NetworkPartition | undefined {
    return this.last?.networkPartition
  }

  /** The verdicts in this frame, including the offending nodes. */
  get verdicts(): readonly PropertyVerdict[] {
    this.#verdicts ??= this.#withOffenders(this.last?.verdicts ?? this.recording.initialVerdicts)
    return this.#verdicts
  }

  #withOffenders(verdicts: readonly PropertyVerdict[]): readonly PropertyVerdict[] {
    const { check } = this.recording
    const lacksOffenders = ({ holds, outside, where }: PropertyVerdict) =>
      !holds && outside === undefined && where === undefined
    if (check === undefined || !verdicts.some(lacksOffenders)) return verdicts
    const found = check(this)
    return verdicts.map((verdict, i) => (lacksOffenders(verdict) ? { ...verdict, where: found[i]?.where } : verdict))
  }

  messagesInFlight(node?: Address): readonly unknown[] {
    const involvesNode = ({ from, to }: MessageRecord) => node === undefined || from === node || to === node
    return this.inFlight.filter(involvesNode).map((record) => record.message)
  }

  /** The messages in flight, in sending order. */
  get inFlight(): readonly MessageRecord[] {
    this.#inFlight ??= this.recording.inFlightAt(this.cursor)
    return this.#inFlight
  }

  /** The messages that were lost in the last step: lost when sent, dropped by the user, or not deliverable. */
  get lostNow(): readonly MessageRecord[] {
    const { last } = this
    if (last === undefined) return []
    const ids = last.messageId === null ? last.sent : [last.messageId, ...last.sent]
    return ids
      .map((id) => this.recording.message(id))
      .filter((record): record is MessageRecord => record?.lost !== undefined && record.endStep === last.index)
  }

  /** The pending timers, in the order in which they were set. */
  get timers(): readonly TimerRecord[] {
    return this.recording.timers.filter((t) => t.setStep <= this.cursor && this.cursor < t.endStep)
  }
}
