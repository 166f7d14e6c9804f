import type { Address, Behaviour, Note } from '../kernel/role.ts'
import { isSameData } from '../record/difference.ts'
import { nextState } from '../record/draft.ts'
import { type Handled, handleAgain } from '../record/explainer.ts'
import type { Recording } from '../record/recording.ts'
import { changesOf, isRoutine, type MessageRecord, type Step } from '../record/step.ts'
import { type Path, takeWritten, undone, valueAt, watched } from './reads.ts'

type AnyStep = Step<unknown>

/** An earlier step whose write to the node's state changed the outcome of the step that is being explained. */
export interface Writer {
  readonly step: AnyStep
  readonly paths: readonly Path[]
  /** The node state from which the handler read `paths`. */
  readonly state: unknown
  /**
   * The notes that the handler would have produced without this write. Undefined if unknown, for example because later
   * steps changed the same fields.
   */
  readonly otherwise: readonly Note[] | undefined
}

/** A message that had not reached a node before a step, with the notes that the step would have produced if it had. */
export interface Missed {
  readonly record: MessageRecord
  readonly otherwise: readonly Note[]
}

/**
 * Only this many of the latest writes, and this many of the latest missing messages, are tested as causes of a step.
 */
const MOST_TRIED = 12

/**
 * Finds the causes of a step's outcome. It reruns the step's handler on a state that records which fields are read.
 * Then it undoes each earlier step that wrote one of those fields. An earlier step counts as a cause only if the
 * handler's notes change without it, so irrelevant writes such as counters are ignored.
 */
export class Causes {
  readonly #recording: Recording<unknown>
  readonly #behavior: Behaviour<unknown, unknown, unknown, unknown>

  constructor(recording: Recording<unknown>, behaviour: Behaviour<unknown, unknown, unknown, unknown>) {
    this.#recording = recording
    this.#behavior = behaviour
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
      if (!isRoutine(cause)) return cause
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
  writers(step: AnyStep): Writer[] {
    const sender = step.kind === 'message' ? this.#recording.step(step.causedBy ?? 0) : undefined
    const isAnswer = sender?.kind === 'message' && isRoutine(sender)
    const afar = isAnswer ? this.#writers(sender, 'sent') : []
    return [...afar, ...this.#writers(step, 'notes')]
  }

  /**
   * Returns the step to show in place of a routine step: the step that receives its reply before step `until`, or else
   * the step that triggered it.
   */
  #visibleStepFor(routine: AnyStep, until: number): AnyStep | undefined {
    const heard = routine.sent
      .map((id) => this.#recording.step(this.#recording.message(id)?.endStep ?? 0))
      .find((step) => step?.node === routine.from && step.index < until && !isRoutine(step))
    return heard ?? this.trigger(routine)
  }

  #writers(step: AnyStep, by: 'notes' | 'sent'): Writer[] {
    const real = this.#rerun(step, step.before)
    if (real === undefined) return []
    const writers: Writer[] = []
    let tried = 0
    for (let index = step.index - 1; index > 0 && tried < MOST_TRIED; index--) {
      const earlier = this.#recording.step(index) as AnyStep
      if (earlier.node !== step.node) continue
      const paths = takeWritten(real.reads, earlier.before, earlier.after)
      if (paths.length === 0) continue
      const told = isRoutine(earlier) ? this.#visibleStepFor(earlier, step.index) : earlier
      if (told === undefined) continue
      tried++
      const other = this.#rerun(step, undone(step.before, earlier.before, earlier.after))
      if (isSameData(other?.[by], real[by]) || writers.some((one) => one.step === told)) continue
      const stands = changesOf(earlier).every(
        ({ field, after }) =>
          this.#recording.bookkeeping.includes(field) || isSameData(valueAt(step.before, [field]), after),
      )
      writers.push({
        step: told,
        paths,
        state: step.before,
        otherwise: stands && by === 'notes' ? other?.notes : undefined,
      })
    }
    return writers
  }

  /**
   * Returns the lost or late messages that would have changed the step. Late messages of the same request are ignored,
   * because it is normal for replies to one request to overtake each other.
   */
  missed(step: AnyStep): Missed[] {
    const real = this.#rerun(step, step.before)
    if (real === undefined) return []
    const errand = this.#origin(step.index)
    return this.#recording.messages
      .filter(
        ({ to, sentStep, endStep, lost }) =>
          to === step.node && sentStep < step.index && (endStep > step.index || lost !== undefined),
      )
      .slice(-MOST_TRIED)
      .flatMap((record) => {
        if (record.endStep > step.index && this.#origin(record.sentStep) === errand) return []
        const otherwise = this.#rerun(step, this.#stateAfterDelivery(record, step.before))?.notes
        return otherwise === undefined || isSameData(otherwise, real.notes) ? [] : [{ record, otherwise }]
      })
  }

  /** Returns the crash or partition step that prevented a step's message from reaching its receiver. */
  obstacle({ lost, node, index }: AnyStep): AnyStep | undefined {
    if (lost !== 'partition' && lost !== 'receiverDown') return undefined
    return this.#last(index - 1, (one) =>
      lost === 'partition' ? one.kind === 'partition' : one.node === node && one.statusAfter !== undefined,
    )
  }

  /**
   * Returns the last step up to `cursor` that changed the value at `path`, or undefined if the value has never changed.
   */
  lastWrite(node: Address, path: Path, cursor: number): AnyStep | undefined {
    return this.#last(
      cursor,
      (step) => step.node === node && !isSameData(valueAt(step.before, path), valueAt(step.after, path)),
    )
  }

  #last(cursor: number, fits: (step: AnyStep) => boolean): AnyStep | undefined {
    return this.#recording.steps.findLast((step) => step.index <= cursor && fits(step))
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
      return nextState(
        state,
        (draft) => void handleAgain(this.#behavior, { kind: 'message', node: to, from, input: message }, draft),
      )
    } catch {
      return undefined
    }
  }

  /**
   * Reruns the handler on `state` and returns its notes, sent messages and reads. Returns undefined if the handler
   * throws.
   */
  #rerun(event: Handled, state: unknown) {
    if (state === undefined) return undefined
    const { copy, reads } = watched(state)
    try {
      const sent: unknown[] = []
      const notes = handleAgain(this.#behavior, event, copy, (...message) => void sent.push(message))
      return { notes, sent, reads }
    } catch {
      return undefined
    }
  }
}
