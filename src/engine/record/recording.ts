import type { PropertyVerdict } from '../checker/property.ts'
import type { MessageId } from '../kernel/instruction.ts'
import type { Milestone } from '../kernel/milestone.ts'
import type { Address, OperationId } from '../kernel/role.ts'
import type { NodeStatus, UserOperation, World } from '../kernel/world.ts'
import { Frame, type FrameDataSource } from './frame.ts'
import { isRoutineStep, type MessageRecord, type Step, type TimerRecord } from './step.ts'

/** The recorded history of one node. */
interface NodeHistory<S> {
  readonly address: Address
  /** The step that created the node, or 0 if it exists from the start. */
  readonly createdStep: number
  readonly state: S
  /** The steps that changed the node's state. */
  readonly changes: Step<S>[]
  /** Each status of the node, with the step that set it. */
  readonly statuses: (readonly [step: number, status: NodeStatus])[]
}

/** An operation with the steps in which it started and returned. */
export interface OperationRecord {
  readonly invokedStep: number
  /** `Infinity` while the operation is pending. */
  readonly returnedStep: number
  readonly operation: UserOperation
}

type MutableOperationRecord = { -readonly [F in keyof OperationRecord]: OperationRecord[F] }

/** A milestone with the step at which it occurs. */
export interface RecordedMilestone extends Milestone {
  readonly step: number
}

/**
 * A recorded run. Each step stores only its own changes, so its cost does not depend on the number of nodes. A node's
 * state at any step is found by binary search in the steps that changed that node.
 */
export class Recording<S = unknown> implements FrameDataSource<S> {
  readonly steps: Step<S>[] = []
  readonly messages: MessageRecord[] = []
  readonly timers: TimerRecord[] = []
  readonly milestones: RecordedMilestone[] = []
  /** The steps whose verdicts differ from those of the previous step. */
  readonly verdictChanges: Step<S>[] = []
  readonly bookkeeping: readonly string[]
  config: unknown
  initialVerdicts: readonly PropertyVerdict[] = []
  check?(world: World<S>): readonly PropertyVerdict[]
  /** Whether the recording reaches the end of the run. */
  complete = false
  isCutOff = false
  readonly #nodes: NodeHistory<S>[] = []
  readonly #indexOf = new Map<Address, number>()
  readonly #operations: MutableOperationRecord[] = []
  /** Maps the number of a message or timer to its index in `messages` or `timers`. */
  readonly #recordIndices: number[] = []
  /** For each step, the index in `messages` of the oldest message still in flight after that step. */
  readonly #oldestInFlight: number[] = [0]
  /**
   * The step numbers that the user visits when stepping forward or back, in ascending order. These are step 0 and all
   * steps except routine ones, such as heartbeats.
   */
  readonly #stops: number[] = [0]

  /**
   * @param bookkeeping The state fields that views omit when they show a step's changes
   * (`Protocol.display.bookkeeping`).
   */
  constructor(bookkeeping: readonly string[] = []) {
    this.bookkeeping = bookkeeping
  }

  /** The number of steps, which is also the greatest cursor. */
  get length(): number {
    return this.steps.length
  }

  /** Returns step number `index`. Steps count from 1. */
  step(index: number): Step<S> | undefined {
    return this.steps[index - 1]
  }

  /**
   * Returns the step that stepping forward from `cursor` leads to, skipping routine steps such as heartbeats. Returns
   * `cursor` itself if there is no such step.
   */
  stopAfter(cursor: number): number {
    return this.#stops[lastIndexAtMost(this.#stops, cursor, (stop) => stop) + 1] ?? cursor
  }

  /**
   * Returns the step that stepping back from `cursor` leads to, skipping routine steps such as heartbeats. Returns 0 if
   * there is no such step.
   */
  stopBefore(cursor: number): number {
    return this.#stops[lastIndexAtMost(this.#stops, cursor - 1, (stop) => stop)] ?? 0
  }

  /**
   * Returns a step's position on the timeline, where routine steps such as heartbeats take no space of their own. For
   * example, if steps 1 to 3 are routine, step 4 is at position 1 and step 2 at 0.5.
   *
   * `step` may be fractional. After the end of the recording, each step adds one unit.
   */
  timelinePositionOf(step: number): number {
    if (step > this.length) return this.timelinePositionOf(this.length) + step - this.length
    const number = lastIndexAtMost(this.#stops, step, (stop) => stop)
    const stop = this.#stops[number] as number
    const next = this.#stops[number + 1] ?? Math.max(this.length, stop + 1)
    return number + (step - stop) / (next - stop)
  }

  /**
   * Returns the step number at a whole timeline position. Positions count all steps except routine ones, such as
   * heartbeats. Returns the last step if `number` is too large.
   */
  stopAt(number: number): number {
    return this.#stops[number] ?? this.length
  }

  /** Returns the world after `cursor` steps. Throws a RangeError if `cursor` is outside 0..length. */
  frame(cursor: number, revealsFuture = true): Frame<S> {
    if (!Number.isInteger(cursor) || cursor < 0 || cursor > this.length) {
      throw new RangeError(`Step ${cursor} does not exist; the recording has ${this.length} steps`)
    }
    return new Frame(this, cursor, revealsFuture)
  }

  message(id: MessageId): MessageRecord | undefined {
    const found = this.messages[this.#recordIndices[id] ?? -1]
    return found?.id === id ? found : undefined
  }

  timer(seq: number): TimerRecord | undefined {
    const found = this.timers[this.#recordIndices[seq] ?? -1]
    return found?.seq === seq ? found : undefined
  }

  addressesAt(cursor: number): Address[] {
    return this.#nodes.filter((node) => node.createdStep <= cursor).map((node) => node.address)
  }

  stateAt(address: Address, cursor: number): S | undefined {
    const node = this.#nodeAt(address, cursor)
    if (node === undefined) return undefined
    const change = node.changes[lastIndexAtMost(node.changes, cursor, ({ index }) => index)]
    return change === undefined ? node.state : change.after
  }

  /** Returns the steps that changed a node's state, in order. */
  stateChangingSteps(address: Address): readonly Step<S>[] {
    return this.#nodeAt(address, this.length)?.changes ?? []
  }

  statusAt(address: Address, cursor: number): NodeStatus | undefined {
    const statuses = this.#nodeAt(address, cursor)?.statuses
    return statuses?.[lastIndexAtMost(statuses, cursor, ([step]) => step)]?.[1]
  }

  /** All operations in invocation order, with their status at the end of the recording. */
  get operationRecords(): readonly OperationRecord[] {
    return this.#operations
  }

  returnedStep(id: OperationId): number {
    return this.#operation(id)?.returnedStep ?? Number.POSITIVE_INFINITY
  }

  operationsAt(cursor: number): UserOperation[] {
    return this.#operations
      .filter((history) => history.invokedStep <= cursor)
      .map(({ operation, returnedStep }) => (returnedStep <= cursor ? operation : withoutResult(operation)))
  }

  inFlightAt(cursor: number): MessageRecord[] {
    const last = lastIndexAtMost(this.messages, cursor, (record) => record.sentStep)
    const found: MessageRecord[] = []
    for (let i = this.#oldestInFlight[cursor] ?? 0; i <= last; i++) {
      const record = this.messages[i] as MessageRecord
      if (record.endStep > cursor) found.push(asScheduledAt(record, cursor))
    }
    return found
  }

  // ---- Written by the recorder

  addNode(address: Address, state: S, createdStep: number): void {
    this.#indexOf.set(address, this.#nodes.length)
    this.#nodes.push({ address, createdStep, state, changes: [], statuses: [[createdStep, 'up']] })
  }

  /** Records that a step changed the node with this index. */
  changeNode(index: number, step: Step<S>): void {
    const { changes, statuses } = this.#nodes[index] as NodeHistory<S>
    if (step.before !== step.after) changes.push(step)
    const { statusAfter } = step
    if (statusAfter !== undefined && statuses.at(-1)?.[1] !== statusAfter) statuses.push([step.index, statusAfter])
  }

  /** Messages and timers can share `#recordIndices`, because the kernel numbers both with the same counter. */
  addMessage(record: MessageRecord): void {
    this.#recordIndices[record.id] = this.messages.length
    this.messages.push(record)
  }

  addTimer(record: TimerRecord): void {
    this.#recordIndices[record.seq] = this.timers.length
    this.timers.push(record)
  }

  setOperation(operation: UserOperation, step: number): void {
    const history = this.#operation(operation.id)
    if (history === undefined) {
      this.#operations.push({ invokedStep: step, returnedStep: Number.POSITIVE_INFINITY, operation })
    } else {
      history.operation = operation
      history.returnedStep = step
    }
  }

  endStep(step: Step<S>): void {
    this.steps.push(step)
    if (!isRoutineStep(step)) this.#stops.push(step.index)
    if (step.milestone !== undefined) this.milestones.push({ ...step.milestone, step: step.index })
    const { verdictChanges } = this
    const before =
      verdictChanges.length === 0 ? this.initialVerdicts : verdictChanges[verdictChanges.length - 1]?.verdicts
    if (step.verdicts !== before) verdictChanges.push(step)
    let oldest = this.#oldestInFlight[this.#oldestInFlight.length - 1] as number
    while (oldest < this.messages.length && (this.messages[oldest] as MessageRecord).endStep <= step.index) oldest++
    this.#oldestInFlight.push(oldest)
  }

  /** Returns the first `cursor` steps as a new recording, which a branch can continue. */
  prefix(cursor: number): Recording<S> {
    const copy = new Recording<S>(this.bookkeeping)
    copy.initialVerdicts = this.initialVerdicts
    copy.check = this.check
    copy.config = this.config
    for (const step of this.steps.slice(0, cursor)) copy.steps.push(step)
    for (const stop of this.#stops) if (stop > 0 && stop <= cursor) copy.#stops.push(stop)
    for (const milestone of this.milestones) {
      if (milestone.step <= cursor) copy.milestones.push(milestone)
    }
    for (const step of this.verdictChanges) if (step.index <= cursor) copy.verdictChanges.push(step)
    for (const record of this.messages) {
      if (record.sentStep > cursor) break
      copy.addMessage(
        record.endStep <= cursor ? record : { ...asScheduledAt(record, cursor), endStep: Infinity, lost: undefined },
      )
    }
    for (const timer of this.timers) {
      if (timer.setStep > cursor) break
      copy.addTimer(timer.endStep <= cursor ? timer : { ...timer, endStep: Infinity })
    }
    for (const node of this.#nodes) {
      if (node.createdStep > cursor) continue
      copy.#indexOf.set(node.address, copy.#nodes.length)
      copy.#nodes.push({
        ...node,
        changes: node.changes.slice(0, lastIndexAtMost(node.changes, cursor, ({ index }) => index) + 1),
        statuses: node.statuses.filter(([step]) => step <= cursor),
      })
    }
    for (const { invokedStep, returnedStep, operation } of this.#operations) {
      if (invokedStep > cursor) break
      const returned = returnedStep <= cursor
      copy.#operations.push({
        invokedStep,
        returnedStep: returned ? returnedStep : Number.POSITIVE_INFINITY,
        operation: returned ? operation : withoutResult(operation),
      })
    }
    for (let step = 1; step <= cursor; step++) copy.#oldestInFlight.push(this.#oldestInFlight[step] as number)
    return copy
  }

  /**
   * Finds an operation by binary search. Its id cannot serve as an index, because the ids are not consecutive in the
   * recording of one subprotocol.
   */
  #operation(id: OperationId): MutableOperationRecord | undefined {
    const all = this.#operations
    const found = all[lastIndexAtMost(all, id, ({ operation }) => operation.id)]
    return found?.operation.id === id ? found : undefined
  }

  #nodeAt(address: Address, cursor: number): NodeHistory<S> | undefined {
    const index = this.#indexOf.get(address)
    const node = index === undefined ? undefined : this.#nodes[index]
    return node !== undefined && node.createdStep <= cursor ? node : undefined
  }
}

/** Returns an operation as it was while it was still pending. */
function withoutResult(operation: UserOperation): UserOperation {
  return { ...operation, returned_us: undefined, result: undefined, judgement: undefined }
}

/** Returns the message with the arrival time that it had after `cursor` steps, ignoring later delays. */
function asScheduledAt(record: MessageRecord, cursor: number): MessageRecord {
  const plans = record.earlierPlans ?? []
  const next = plans.findIndex(({ untilStep }) => cursor < untilStep)
  if (next < 0) return record
  const earlierPlans = next === 0 ? undefined : plans.slice(0, next)
  return { ...record, dueAt_us: plans[next]?.dueAt_us, earlierPlans }
}

/** Returns the index of the last item whose key is at most `key`, or -1. The list must be sorted by key. */
export function lastIndexAtMost<I>(items: readonly I[], key: number, keyOf: (item: I) => number): number {
  let low = 0
  let high = items.length
  while (low < high) {
    const middle = (low + high) >>> 1
    if (keyOf(items[middle] as I) <= key) low = middle + 1
    else high = middle
  }
  return low - 1
}
