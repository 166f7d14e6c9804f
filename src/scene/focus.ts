import type { Address } from '../engine/kernel/role.ts'
import type { Frame, Recorded } from '../engine/record/frame.ts'
import { type Change, changesOf, type Step } from '../engine/record/step.ts'

/** The event that a frame is about: its last step. The figure, the sentence and the code all describe this step. */
export interface Focus {
  /** The step that led here. */
  readonly done: Step<unknown> | undefined
  /** The next step, if it is the arrival of a message and the user is not predicting it. */
  readonly coming: Step<unknown> | undefined
  /** What the last step changed. */
  readonly changes: readonly Change[]
  /** The nodes that take part, the most important first: receiver, sender, nodes that pointers change to. */
  readonly nodes: readonly Address[]
}

export function focusOf(frame: Frame<unknown>): Focus {
  const { last: done, next } = frame
  const arrives = next !== undefined && (next.kind === 'message' || next.kind === 'lost')
  const coming = arrives && frame.foretells ? next : undefined
  // That a node exists now is seen on the figure; it is not a change of something that was.
  const changes =
    done === undefined
      ? []
      : shownChanges(done, frame.recording).filter((change) => change.before !== null || change.field !== 'status')
  const nodes = new Set<Address>()
  const add = (value: unknown) => {
    if ((typeof value === 'number' || typeof value === 'string') && frame.status(value) !== undefined) nodes.add(value)
  }
  add(done?.node)
  // A step that only forwards or answers a message is about its receivers, not about its sender.
  if (changes.length > 0 || done?.sent.length === 0) add(done?.from)
  for (const change of changes) {
    add(change.before)
    add(change.after)
  }
  if (done === undefined) add(next?.node)
  else for (const id of done.sent) add(frame.recording.message(id)?.to)
  return { done, coming, changes, nodes: [...nodes] }
}

/** What a step changed, without the protocol's bookkeeping: that a request waits for its answer is no news. */
export function shownChanges(step: Step<unknown>, { bookkeeping }: Pick<Recorded<unknown>, 'bookkeeping'>): Change[] {
  return changesOf(step).filter(({ field }) => !bookkeeping.includes(field))
}

/** The change of one field of a node, when the frame is about it. */
export function changeOf(focus: Focus, node: Address, field: string): Change | undefined {
  return focus.changes.find((change) => change.node === node && change.field === field)
}
