import type { Address, Behavior, HandlerContext, Sentence, StepNote } from '../kernel/role.ts'
import { produceNextState } from './draft.ts'
import type { RecordedStep, StepExplainer } from './recordedStep.ts'

const NO_NOTES: readonly StepNote[] = []

/**
 * Recomputes a step's notes by rerunning its handler on the recorded state. A role depends only on its state, its input
 * and the values that the kernel returned (random choices and operation ids), so it produces the same notes again. The
 * rerun has no side effects.
 */
export class HandlerRerunExplainer<S, M, T, C> implements StepExplainer<S> {
  readonly #behavior: Behavior<S, M, T, C>
  readonly #tableFields: readonly string[] | undefined
  /** Caches the most recently requested step, because views request its notes repeatedly. */
  #last: { readonly step: RecordedStep<S>; readonly notes: readonly StepNote[] } | undefined

  constructor(behavior: Behavior<S, M, T, C>, tableFields?: readonly string[]) {
    this.#behavior = behavior
    this.#tableFields = tableFields
  }

  notesOf(step: RecordedStep<S>): readonly StepNote[] {
    if (step.before === undefined) return NO_NOTES
    if (this.#last?.step !== step) this.#last = { step, notes: this.#repeat(step, step.before) }
    return this.#last.notes
  }

  #repeat(step: RecordedStep<S>, before: S): readonly StepNote[] {
    let notes = NO_NOTES
    const rerun = (draft: S) => {
      notes = rerunHandler(this.#behavior, step, draft)
    }
    produceNextState(before, rerun, this.#tableFields)
    return step.remark === undefined ? notes : appendRemarkToNotes(notes, step.remark)
  }
}

/** The inputs of a handler, other than its state. */
export type HandlerInvocation = Pick<RecordedStep<unknown>, 'kind' | 'node' | 'from' | 'input'> & {
  readonly answers?: readonly number[] | undefined
}

/** Runs a handler, which may mutate `state`, and returns its notes. Sent messages go only to the `send` callback. */
export function rerunHandler<S, M, T, C>(
  behavior: Behavior<S, M, T, C>,
  { kind, node, from, input, answers }: HandlerInvocation,
  state: S,
  send?: (to: Address, message: M) => void,
): readonly StepNote[] {
  const notes: StepNote[] = []
  const role = behavior.role(node as Address)
  const ctx = { ...noteCollectingContext<M, T>(node as Address, notes, answers ?? []), ...(send && { send }) }
  if (kind === 'timer') role.onTimer(state, input as T, ctx)
  else if (kind === 'command') role.onCommand(state, input as C, ctx)
  else if (kind === 'crash') role.onCrash?.(state, ctx)
  else if (kind === 'recover') role.onRecover?.(state, ctx)
  else role.onMessage(state, input as M, from as Address, ctx)
  return notes
}

/** Returns a context that collects notes and has no other effects. */
function noteCollectingContext<M, T>(
  self: Address,
  notes: StepNote[],
  answers: readonly number[],
): HandlerContext<M, T> {
  const ignore = () => {}
  const given = answers.values()
  const answer = () => given.next().value ?? 0
  const listen = (note: StepNote) => void notes.push(note)
  return {
    self,
    send: ignore,
    setTimer: () => 0,
    cancelTimer: ignore,
    replaceTimer: ignore,
    choose: answer,
    begin: answer,
    reply: ignore,
    stop: ignore,
    explain: listen,
    announce: listen,
  }
}

/** Appends a remark (see `Protocol.narration.remark`) to the last note that has a `says` clause. */
export function appendRemarkToNotes(notes: readonly StepNote[], remark: Sentence): StepNote[] {
  const last = notes.findLastIndex(({ says }) => says !== undefined)
  return notes.map((note, i) => (i === last ? { ...note, says: [...(note.says ?? []), ...remark] } : note))
}
