import type { ReactNode } from 'react'
import { findFieldChangeInCurrentStep } from '../../../scene/frameFocus.ts'
import { ValueDiff } from '../../../ui/panes/ValueDiff.tsx'
import type { ChordPointerName } from '../model/pointerChanges.ts'
import type { ChordNodeAtDisplayedStep } from '../model/successorLists.ts'

/** Renders a node's successor or predecessor. A pointer that the step changes is rendered as "old → new". */
export function renderSuccessorOrPredecessor(
  { id, state, focus }: ChordNodeAtDisplayedStep,
  name: ChordPointerName,
  render: (pointer: unknown) => ReactNode,
): ReactNode {
  const change = findFieldChangeInCurrentStep(focus, id, name)
  return change ? <ValueDiff before={render(change.before)} after={render(change.after)} /> : render(state[name])
}
