import { useMemo, useState } from 'react'
import type { DhtId } from '../../../../protocols/dht/identifiers.ts'
import { getDisplayedStepDetails } from '../../../../scene/frameFocus.ts'
import type { FingerIndexRange } from '../../model/fingerRows.ts'
import { buildFingerTableModel, type FingerHighlight, type FingerTableModel } from '../../model/fingerTable.ts'
import { chooseNodeWhoseFingersToShow } from '../../model/fingerTableOwner.ts'
import type { ChordFrame } from '../../typedRun.ts'

/**
 * A finger table and its highlighted rows. The table and the ring share this state, so both highlight the same fingers.
 */
export interface FingerTableWithHighlight {
  readonly table: FingerTableModel
  /** The fingers to highlight: those under the mouse pointer, or else those that the current step uses or changes. */
  readonly highlight: FingerHighlight | undefined
  readonly select: (range: FingerIndexRange | undefined) => void
}

/**
 * Returns the finger table to show and its highlighted rows, or undefined for an empty ring. The user's row selection
 * is cleared when the step or the node changes.
 */
export function useFingerTable(
  frame: ChordFrame,
  clicked: DhtId | undefined,
  bits: number,
): FingerTableWithHighlight | undefined {
  const table = useMemo(() => {
    const focus = getDisplayedStepDetails(frame)
    const owner = chooseNodeWhoseFingersToShow(frame, focus, clicked)
    return owner === undefined ? undefined : buildFingerTableModel(frame, focus, owner, bits)
  }, [frame, clicked, bits])
  const [selection, setSelection] = useState<{ table: FingerTableModel; range: FingerIndexRange }>()
  // The result keeps its identity between renders, because the ring is laid out again when it changes.
  return useMemo(() => {
    if (table === undefined) return undefined
    const range = selection?.table === table ? selection.range : undefined
    const highlight = range === undefined ? table.highlight : { ...range, tone: 'selected' as const }
    return { table, highlight, select: (selected) => setSelection(selected && { table, range: selected }) }
  }, [table, selection])
}
