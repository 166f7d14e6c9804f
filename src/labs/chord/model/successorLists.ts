import { isNodeUp } from '../../../engine/kernel/world.ts'
import type { ChordState } from '../../../protocols/chord/messages.ts'
import { successorListOf } from '../../../protocols/chord/state.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { liveDhtNodes } from '../../../protocols/dht/liveNodes.ts'
import { type DisplayedStepDetails, findFieldChangeInCurrentStep } from '../../../scene/frameFocus.ts'
import type { ChordFrame } from '../typedRun.ts'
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

/**
 * Returns the node whose successor list the ring shows: the clicked node, or else the node that runs the step. For a
 * crash, returns the last live node before the crashed node, because its list must bridge the gap.
 */
export function chooseNodeWhoseSuccessorsToShow(frame: ChordFrame, clicked: DhtId | undefined): DhtId | undefined {
  if (clicked !== undefined && isNodeUp(frame, clicked)) return clicked
  const step = frame.last ?? (frame.revealsFuture ? frame.next : undefined)
  const id = step?.node as DhtId | null | undefined
  if (id == null) return undefined
  if (step?.kind !== 'crash' && isNodeUp(frame, id)) return id
  const live = liveDhtNodes(frame)
  return live.findLast((other) => other < id) ?? live.at(-1)
}
