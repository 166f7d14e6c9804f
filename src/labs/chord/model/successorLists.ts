import type { ChordState } from '../../../protocols/chord/messages.ts'
import { successorListOf } from '../../../protocols/chord/state.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { type DisplayedStepDetails, findFieldChangeInDisplayedStep } from '../../../scene/frameFocus.ts'
import { isShallowEqualList } from './ringSnapshot.ts'

/** A node with its state, and the step whose changes are highlighted. */
export interface ChordNodeInStep {
  id: DhtId
  state: ChordState
  focus: DisplayedStepDetails
}

/**
 * Returns a node's successor list before and after the event, nearest first. The two lists are equal if the event does
 * not change it.
 */
export function getSuccessorListChange(id: DhtId, state: ChordState, focus: DisplayedStepDetails) {
  const head = findFieldChangeInDisplayedStep(focus, id, 'successor')
  const rest = findFieldChangeInDisplayedStep(focus, id, 'backups')
  const at = (end: 'before' | 'after') =>
    successorListOf({
      ...state,
      ...(head === undefined ? {} : { successor: head[end] as DhtId | null }),
      ...(rest === undefined ? {} : { backups: (rest[end] ?? []) as readonly DhtId[] }),
    })
  const [before, after] = [at('before'), at('after')]
  return { before, after, changed: !isShallowEqualList(before, after) }
}
