import type { Address, Behaviour, Context, Note, Sentence } from '../kernel/role.ts'
import { nextState } from './draft.ts'
import type { Explainer, RecordedStep } from './recordedStep.ts'

const NO_NOTES: readonly Note[] = []

/**
 * Recomputes a step's notes by rerunning its handler on the recorded state. A role depends only on its state, its input
 * and the values that the kernel returned (random choices and operation ids), so it produces the same notes again. The
 * rerun has no side effects.
 */
export class Repetition<S, M, T, C> implements Explainer<S> {
  readonly #behavior: Behaviour<S, M, T, C>
  /** Caches the most recently requested step, because views request its notes repeatedly. */
  #last: { readonly step: RecordedStep<S>; readonly notes: readonly Note[] } | undefined

  constructor(behaviour: Behaviour<S, M, T, C>) {
    this.#behavior = behaviour
  }

  notesOf(step: RecordedStep<S>): readonly Note[] {
    if (step.before === undefined) return NO_NOTES
    if (this.#last?.step !== step) this.#last = { step, notes: this.#repeat(step, step.before) }
    return this.#last.notes
  }

  #repeat(step: RecordedStep<S>, before: S): readonly Note[] {
    let notes = NO_NOTES
    nextState(before, (draft) => {
      notes = handleAgain(this.#behavior, step, draft)
    })
    return step.remark === undefined ? notes : withRemark(notes, step.remark)
  }
}

/** The inputs of a handler, other than its state. */
export type Handled = Pick<RecordedStep<unknown>, 'kind' | 'node' | 'from' | 'input'> & {
  readonly answers?: readonly number[] | undefined
}

/** Runs a handler, which may mutate `state`, and returns its notes. Sent messages go only to the `send` callback. */
export function handleAgain<S, M, T, C>(
  behaviour: Behaviour<S, M, T, C>,
  { kind, node, from, input, answers }: Handled,
  state: S,
  send?: (to: Address, message: M) => void,
): readonly Note[] {
  const notes: Note[] = []
  const role = behaviour.role(node as Address)
  const ctx = { ...listening<M, T>(node as Address, notes, answers ?? []), ...(send && { send }) }
  if (kind === 'timer') role.onTimer(state, input as T, ctx)
  else if (kind === 'command') role.onCommand(state, input as C, ctx)
  else if (kind === 'recover') role.onRecover?.(state, ctx)
  else role.onMessage(state, input as M, from as Address, ctx)
  return notes
}

/** Returns a context that collects notes and has no other effects. */
function listening<M, T>(self: Address, notes: Note[], answers: readonly number[]): Context<M, T> {
  const ignore = () => {}
  const given = answers.values()
  const answer = () => given.next().value ?? 0
  const listen = (note: Note) => void notes.push(note)
  return {
    self,
    send: ignore,
    setTimer: () => 0,
    cancelTimer: ignore,
    choose: answer,
    begin: answer,
    reply: ignore,
    stop: ignore,
    explain: listen,
    announce: listen,
  }
}

/** Appends a remark (see `Protocol.remark`) to the last note that has a `says` clause. */
export function withRemark(notes: readonly Note[], remark: Sentence): Note[] {
  const last = notes.findLastIndex(({ says }) => says !== undefined)
  return notes.map((note, i) => (i === last ? { ...note, says: [...(note.says ?? []), ...remark] } : note))
}
