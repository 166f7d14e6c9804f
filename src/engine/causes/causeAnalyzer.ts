import type { Address, Behavior, StepNote } from '../kernel/role.ts'
import { isSameData } from '../record/difference.ts'
import { produceNextState } from '../record/draft.ts'
import type { Recording } from '../record/recording.ts'
import { type HandlerInvocation, rerunHandler } from '../record/rerunExplainer.ts'
import { isRoutineStep, type MessageRecord, type Step, stateChangesOf } from '../record/step.ts'
import {
  createReadTrackingCopy,
  removeOverwrittenReads,
  revertChange,
  type StatePath,
  valueAtStatePath,
} from './readTracking.ts'

type AnyStep = Step<unknown>

/** An earlier step whose write to the node's state changed the outcome of the step that is being explained. */
export interface OutcomeChangingWrite {
  readonly step: AnyStep
  readonly paths: readonly StatePath[]
  /** The node state from which the handler read `paths`. */
  readonly state: unknown
  /**
   * The notes that the handler would have produced without this write. Undefined if unknown, for example because later
   * steps changed the same fields.
   */
  readonly otherwise: readonly StepNote[] | undefined
}

/** A message that had not reached a node before a step, with the notes that the step would have produced if it had. */
export interface NotYetReceivedMessage {
  readonly record: MessageRecord
  readonly otherwise: readonly StepNote[]
}

/**
 * Only this many of the latest writes, and this many of the latest missing messages, are tested as causes of a step.
 */
const MAX_CANDIDATES = 12

/**
 * Finds the causes of a step's outcome. It reruns the step's handler on a state that records which fields are read.
 * Then it undoes each earlier step that wrote one of those fields. An earlier step counts as a cause only if the
 * handler's notes change without it, so irrelevant writes such as counters are ignored.
 */
export class CauseAnalyzer {
  readonly #recording: Recording<unknown>
  readonly #behavior: Behavior<unknown, unknown, unknown, unknown>

  constructor(recording: Recording<unknown>, behavior: Behavior<unknown, unknown, unknown, unknown>) {
    this.#recording = recording
    this.#behavior = behavior
  }

  /**
   * Returns the step that sent this step's message or set its timer, skipping routine steps. One round of a periodic
   * timer does not count as the cause of the next round.
   */
  trigger(step: AnyStep): AnyStep | undefined {
    for (let effect = step; ; ) {
      const cause = this.#recording.step(effect.causedBy ?? 0)
      if (cause === undefined) return undefined
      const isRound = effect.kind === 'timer' && cause.kind === 'timer' && isSameData(effect.input, cause.input)
      if (isRound) return undefined
      if (!isRoutineStep(cause)) return cause
      if (cause.kind === 'timer') return undefined
      effect = cause
    }
  }

  /** Returns the command that sent the step's message, even if `trigger` skips that command as routine. */
  sendingCommand(step: AnyStep): AnyStep | undefined {
    const cause = step.kind === 'message' ? this.#recording.step(step.causedBy ?? 0) : undefined
    return cause?.kind === 'command' ? cause : undefined
  }

  /**
   * Returns the earlier writes that affected the step, latest first. If the step receives a reply from a routine step
   * (such as a memory read in the threads lab), the writes that affected that reply are included.
   */
  writers(step: AnyStep): OutcomeChangingWrite[] {
    const sender = step.kind === 'message' ? this.#recording.step(step.causedBy ?? 0) : undefined
    const isAnswer = sender?.kind === 'message' && isRoutineStep(sender)
    const remoteWrites = isAnswer ? this.#writers(sender, 'sent') : []
    return [...remoteWrites, ...this.#writers(step, 'notes')]
  }

  /**
   * Returns the step to show in place of a routine step: the step that receives its reply before step `until`, or else
   * the step that triggered it.
   */
  #visibleStepFor(routine: AnyStep, until: number): AnyStep | undefined {
    const replyStep = routine.sent
      .map((id) => this.#recording.step(this.#recording.message(id)?.endStep ?? 0))
      .find((step) => step?.node === routine.from && step.index < until && !isRoutineStep(step))
    return replyStep ?? this.trigger(routine)
  }

  #writers(step: AnyStep, by: 'notes' | 'sent'): OutcomeChangingWrite[] {
    const actual = this.#rerun(step, step.before)
    if (actual === undefined) return []
    const writers: OutcomeChangingWrite[] = []
    let tried = 0
    for (let index = step.index - 1; index > 0 && tried < MAX_CANDIDATES; index--) {
      const earlier = this.#recording.step(index) as AnyStep
      if (earlier.node !== step.node) continue
      const paths = removeOverwrittenReads(actual.reads, earlier.before, earlier.after)
      if (paths.length === 0) continue
      const visibleStep = isRoutineStep(earlier) ? this.#visibleStepFor(earlier, step.index) : earlier
      if (visibleStep === undefined) continue
      tried++
      const other = this.#rerun(step, revertChange(step.before, earlier.before, earlier.after))
      if (isSameData(other?.[by], actual[by]) || writers.some((writer) => writer.step === visibleStep)) continue
      const isStillCurrent = stateChangesOf(earlier).every(
        ({ field, after }) =>
          this.#recording.bookkeeping.includes(field) || isSameData(valueAtStatePath(step.before, [field]), after),
      )
      writers.push({
        step: visibleStep,
        paths,
        state: step.before,
        otherwise: isStillCurrent && by === 'notes' ? other?.notes : undefined,
      })
    }
    return writers
  }

  /**
   * Returns the lost or late messages that would have changed the step. Late messages of the same request are ignored,
   * because it is normal for replies to one request to overtake each other.
   */
  missed(step: AnyStep): NotYetReceivedMessage[] {
    const actual = this.#rerun(step, step.before)
    if (actual === undefined) return []
    const rootStep = this.#origin(step.index)
    return this.#recording.messages
      .filter(
        ({ to, sentStep, endStep, lost }) =>
          to === step.node && sentStep < step.index && (endStep > step.index || lost !== undefined),
      )
      .slice(-MAX_CANDIDATES)
      .flatMap((record) => {
        if (record.endStep > step.index && this.#origin(record.sentStep) === rootStep) return []
        const otherwise = this.#rerun(step, this.#stateAfterDelivery(record, step.before))?.notes
        return otherwise === undefined || isSameData(otherwise, actual.notes) ? [] : [{ record, otherwise }]
      })
  }

  /** Returns the crash or partition step that prevented a step's message from reaching its receiver. */
  obstacle({ lost, node, index }: AnyStep): AnyStep | undefined {
    if (lost !== 'partition' && lost !== 'receiverDown') return undefined
    return this.#last(index - 1, (item) =>
      lost === 'partition' ? item.kind === 'partition' : item.node === node && item.statusAfter !== undefined,
    )
  }

  /**
   * Returns the last step up to `cursor` that changed the value at `path`, or undefined if the value has never changed.
   */
  lastWrite(node: Address, path: StatePath, cursor: number): AnyStep | undefined {
    return this.#last(
      cursor,
      (step) =>
        step.node === node && !isSameData(valueAtStatePath(step.before, path), valueAtStatePath(step.after, path)),
    )
  }

  #last(cursor: number, matches: (step: AnyStep) => boolean): AnyStep | undefined {
    return this.#recording.steps.findLast((step) => step.index <= cursor && matches(step))
  }

  #origin(index: number): number {
    let step = this.#recording.step(index)
    while (step?.causedBy) step = this.#recording.step(step.causedBy)
    return step?.index ?? 0
  }

  /**
   * Returns the state after delivering the message, or undefined if the role throws because it does not expect the
   * message now.
   */
  #stateAfterDelivery({ from, to, message }: MessageRecord, state: unknown): unknown {
    try {
      return produceNextState(
        state,
        (draft) => void rerunHandler(this.#behavior, { kind: 'message', node: to, from, input: message }, draft),
      )
    } catch {
      return undefined
    }
  }

  /**
   * Reruns the handler on `state` and returns its notes, sent messages and reads. Returns undefined if the handler
   * throws.
   */
  #rerun(event: HandlerInvocation, state: unknown) {
    if (state === undefined) return undefined
    const { copy, reads } = createReadTrackingCopy(state)
    try {
      const sent: unknown[] = []
      const notes = rerunHandler(this.#behavior, event, copy, (...message) => void sent.push(message))
      return { notes, sent, reads }
    } catch {
      return undefined
    }
  }
}
