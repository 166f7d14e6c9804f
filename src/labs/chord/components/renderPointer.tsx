import type { ReactNode } from 'react'
import { findFieldChangeInDisplayedStep } from '../../../scene/frameFocus.ts'
import { ValueDiff } from '../../../ui/panes/ValueDiff.tsx'
import { formatPointer } from '../model/nodeText.ts'
import type { ChordPointerName } from '../model/pointerChanges.ts'
import type { ChordNodeInStep } from '../model/successorLists.ts'

/** Renders a node's successor or predecessor. A pointer that the step changes is rendered as "old → new". */
export function renderChordPointer(
  { id, state, focus }: ChordNodeInStep,
  name: ChordPointerName,
  render: (pointer: unknown) => ReactNode = formatPointer,
): ReactNode {
  const change = findFieldChangeInDisplayedStep(focus, id, name)
  return change ? <ValueDiff before={render(change.before)} after={render(change.after)} /> : render(state[name])
}
