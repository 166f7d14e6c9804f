import type { Verdict } from '../explore/property.ts'
import type { MessageId } from '../kernel/instruction.ts'
import type { Milestone } from '../kernel/milestone.ts'
import type { Address, Note } from '../kernel/role.ts'
import type { LossReason, StepEvent } from '../kernel/tap.ts'
import type { Microseconds } from '../kernel/time.ts'
import type { NodeStatus } from '../kernel/world.ts'
import type { NetworkPartition } from '../network/partition.ts'
import { isSameData } from './difference.ts'

/** One executed event, with everything that can be said about it. Steps count from 1; 0 is the start. */
export interface Step<S> extends StepEvent {
  readonly index: number
  readonly time_us: Microseconds
  /** What the handler said about itself, in order. */
  readonly notes: readonly Note[]
  /** Whether one of the notes says that the step is routine, where that is known without them. */
  readonly isRoutine?: boolean
  /** The touched node's state before and after; they share what did not change. Absent when none ran. */
  readonly before: S | undefined
  readonly after: S | undefined
  /** The touched node's status when this step changed it. */
  readonly statusBefore: NodeStatus | undefined
  readonly statusAfter: NodeStatus | undefined
  /** Why the message that arrives does not reach its receiver; undefined when it does. */
  readonly lost: LossReason | undefined
  /** Messages that this step sent, lost ones included. */
  readonly sent: readonly MessageId[]
  /** Where one part of a run is looked at: it sent others, too, which are not among these. */
  readonly sendsMore?: boolean
  /** The step that sent the message or set the timer. */
  readonly causedBy: number | null
  /** The milestone that the scenario or the protocol puts here. */
  readonly milestone: Milestone | undefined
  /** The action that gave it, by its place among the scenario's; undefined where the world goes on by itself. */
  readonly action: number | undefined
  readonly networkPartition: NetworkPartition | undefined
  /** The properties after this step, in the protocol's order. */
  readonly verdicts: readonly Verdict[]
}

/** A field of a node's state that a step changed. */
export interface Change {
  readonly node: Address
  readonly field: string
  readonly before: unknown
  readonly after: unknown
}

/** A message from its sending to its end. */
export interface MessageRecord {
  readonly id: MessageId
  readonly from: Address
  readonly to: Address
  readonly message: unknown
  readonly sentStep: number
  readonly sentAt_us: Microseconds
  /** When it arrives, as planned last; undefined when it was lost at once. */
  dueAt_us: Microseconds | undefined
  /** When it was to arrive before it was delayed: each plan held until a step. */
  earlierPlans?: readonly { readonly untilStep: number; readonly dueAt_us: Microseconds | undefined }[]
  /** The step that ended it; `Infinity` while it is in flight. */
  endStep: number
  /** Why it did not arrive. */
  lost: LossReason | undefined
  readonly copyOf: MessageId | undefined
}

/** A timer from its setting to its end. */
export interface TimerRecord {
  readonly seq: number
  readonly node: Address
  readonly timer: unknown
  readonly setStep: number
  readonly dueAt_us: Microseconds
  endStep: number
}

/** The fields that a step changed, its node's status included. */
export function changesOf<S>(step: Step<S>): Change[] {
  const { node } = step
  if (node === null) return []
  const changes: Change[] = []
  if (step.statusAfter !== step.statusBefore) {
    changes.push({
      node,
      field: 'status',
      before: step.statusBefore ?? null,
      after: step.statusAfter ?? null,
    })
  }
  // What a handler did not change is the very same object before and after.
  if (step.before === step.after) return changes
  const before = (step.before ?? {}) as Record<string, unknown>
  const after = (step.after ?? {}) as Record<string, unknown>
  const compare = (field: string) => {
    if (isSameData(before[field], after[field])) return
    changes.push({ node, field, before: before[field] ?? null, after: after[field] ?? null })
  }
  for (const field in before) compare(field)
  for (const field in after) if (!(field in before)) compare(field)
  return changes
}

export function hasRoutine(notes: readonly Note[]): boolean {
  return notes.some((note) => note.routine === true)
}

/** Whether stepping passes over a step: nothing but routine happened in it. */
export function isRoutine<S>(step: Step<S>): boolean {
  return step.milestone === undefined && (step.isRoutine ?? hasRoutine(step.notes))
}

/** The running line: the last one that the step named. */
export function runningLine(step: Pick<Step<unknown>, 'notes'>): string | undefined {
  return step.notes.findLast((note) => note.line !== undefined)?.line
}
