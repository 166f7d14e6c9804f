import type { ChordState } from '../../../protocols/chord/messages.ts'
import { successorListOf } from '../../../protocols/chord/state.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { type DisplayedStepDetails, findFieldChangeInCurrentStep } from '../../../scene/frameFocus.ts'
import { isShallowEqualList } from './ringSnapshot.ts'

/** A node with its state, and the step whose changes are highlighted. */
export interface ChordNodeAtDisplayedStep {
  id: DhtId
  state: ChordState
  focus: DisplayedStepDetails
}

/**
 * Returns a node's successor list before and after the step, nearest first. The two lists are equal if the step does
 * not change the list.
 */
export function getOldAndNewSuccessorList({ id, state, focus }: ChordNodeAtDisplayedStep) {
  const head = findFieldChangeInCurrentStep(focus, id, 'successor')
  const rest = findFieldChangeInCurrentStep(focus, id, 'backups')
  const at = (end: 'before' | 'after') =>
    successorListOf({
      ...state,
      ...(head && { successor: head[end] as DhtId | null }),
      ...(rest && { backups: (rest[end] ?? []) as readonly DhtId[] }),
    })
  const [before, after] = [at('before'), at('after')]
  return { before, after, changed: !isShallowEqualList(before, after) }
}
