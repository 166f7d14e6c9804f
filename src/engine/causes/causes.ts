import type { Address, Behaviour, Note } from '../kernel/role.ts'
import { isSameData } from '../record/difference.ts'
import { nextState } from '../record/draft.ts'
import { type Handled, handleAgain } from '../record/explainer.ts'
import type { Recording } from '../record/recording.ts'
import { changesOf, isRoutine, type MessageRecord, type Step } from '../record/step.ts'
import { type Path, takeWritten, undone, valueAt, watched } from './reads.ts'

type AnyStep = Step<unknown>

/** An earlier step that wrote something without which a step would have gone otherwise. */
export interface Writer {
  readonly step: AnyStep
  readonly paths: readonly Path[]
  /** The state in which they were read. */
  readonly state: unknown
  /** What the node would have said without it; undefined where later steps have built on it. */
  readonly otherwise: readonly Note[] | undefined
}

/** A message that had not reached a node, and what the node would have said after it. */
export interface Missed {
  readonly record: MessageRecord
  readonly otherwise: readonly Note[]
}

/** So many writers, and so many missing messages, are tried for a step: the latest ones. */
const MOST_TRIED = 12

/**
 * What made a step go as it went. Its handler runs again on a state that notes what is read; each step that wrote some
 * of that is then undone, and counts if the handler says something else without it. So counters drop out.
 */
export class Causes {
  readonly #recording: Recording<unknown>
  readonly #behaviour: Behaviour<unknown, unknown, unknown, unknown>

  constructor(recording: Recording<unknown>, behaviour: Behaviour<unknown, unknown, unknown, unknown>) {
    this.#recording = recording
    this.#behaviour = behaviour
  }

  /** The step that sent a step's message or set its timer, beyond routine. One round is not the cause of the next. */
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

  /** The command that sent the step's message, even if `trigger` skips that command as routine. */
  sendingCommand(step: AnyStep): AnyStep | undefined {
    const cause = step.kind === 'message' ? this.#recording.step(step.causedBy ?? 0) : undefined
    return cause?.kind === 'command' ? cause : undefined
  }

  /** The latest first. An answer that routine gave, as memory does to a thread, brings its own writers along. */
  writers(step: AnyStep): Writer[] {
    const sender = step.kind === 'message' ? this.#recording.step(step.causedBy ?? 0) : undefined
    const isAnswer = sender?.kind === 'message' && isRoutine(sender)
    const afar = isAnswer ? this.#writers(sender, 'sent') : []
    return [...afar, ...this.#writers(step, 'notes')]
  }

  /** The step that tells of what routine did: the one that hears its answer before `until`, or that set it off. */
  #teller(routine: AnyStep, until: number): AnyStep | undefined {
    const heard = routine.sent
      .map((id) => this.#recording.step(this.#recording.message(id)?.endStep ?? 0))
      .find((step) => step?.node === routine.from && step.index < until && !isRoutine(step))
    return heard ?? this.trigger(routine)
  }

  #writers(step: AnyStep, by: 'notes' | 'sent'): Writer[] {
    const real = this.#try(step, step.before)
    if (real === undefined) return []
    const writers: Writer[] = []
    let tried = 0
    for (let index = step.index - 1; index > 0 && tried < MOST_TRIED; index--) {
      const earlier = this.#recording.step(index) as AnyStep
      if (earlier.node !== step.node) continue
      const paths = takeWritten(real.reads, earlier.before, earlier.after)
      if (paths.length === 0) continue
      const told = isRoutine(earlier) ? this.#teller(earlier, step.index) : earlier
      if (told === undefined) continue
      tried++
      const other = this.#try(step, undone(step.before, earlier.before, earlier.after))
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

  /** Lost messages, and late ones of another errand: that answers to one question overtake each other is no news. */
  missed(step: AnyStep): Missed[] {
    const real = this.#try(step, step.before)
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
        const otherwise = this.#try(step, this.#after(record, step.before))?.notes
        return otherwise === undefined || isSameData(otherwise, real.notes) ? [] : [{ record, otherwise }]
      })
  }

  /** The crash or the partition that kept a step's message from its receiver. */
  obstacle({ lost, node, index }: AnyStep): AnyStep | undefined {
    if (lost !== 'partition' && lost !== 'receiverDown') return undefined
    return this.#last(index - 1, (one) =>
      lost === 'partition' ? one.kind === 'partition' : one.node === node && one.statusAfter !== undefined,
    )
  }

  /** The step that made a value what it is after `cursor` steps; undefined where it was so from the start. */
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

  /** A role may refuse a message that comes out of turn. */
  #after({ from, to, message }: MessageRecord, state: unknown): unknown {
    try {
      return nextState(
        state,
        (draft) => void handleAgain(this.#behaviour, { kind: 'message', node: to, from, input: message }, draft),
      )
    } catch {
      return undefined
    }
  }

  /** Undefined where the handler cannot run on that state. */
  #try(event: Handled, state: unknown) {
    if (state === undefined) return undefined
    const { copy, reads } = watched(state)
    try {
      const sent: unknown[] = []
      const notes = handleAgain(this.#behaviour, event, copy, (...message) => void sent.push(message))
      return { notes, sent, reads }
    } catch {
      return undefined
    }
  }
}
