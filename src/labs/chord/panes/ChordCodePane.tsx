import { lastPseudocodeLineId } from '../../../engine/record/step.ts'
import { findPseudocodeLine } from '../../../narration/stepSentence.ts'
import type { LoadedRun } from '../../../store/session/openRun.ts'
import { useSession } from '../../../store/session/session.ts'
import { useView } from '../../../store/view.ts'
import { CodePane } from '../../../ui/panes/CodePane.tsx'

/** In presenter mode, the code pane shows these three procedures together, as CS162 slide 14 does. */
const STABILIZATION_PROCEDURES = ['stabilize', 'pred', 'notify']

/** The pseudocode. Before the first step, it shows the procedure that the run begins with. */
export function ChordCodePane() {
  const idleProcedure = useSession(({ opened }) => (opened?.cursor === 0 ? firstProcedure(opened) : undefined))
  const presenting = useView((view) => view.presenting)
  return <CodePane idleProcedure={idleProcedure} procedureGroup={presenting ? STABILIZATION_PROCEDURES : undefined} />
}

/**
 * Returns the name of the procedure that the first step runs. Returns "lookup" if the run has no steps or begins with a
 * crash, or if Predict mode hides the next step.
 */
function firstProcedure({ frame, listing }: LoadedRun): string {
  const line = frame.revealsFuture && frame.next ? lastPseudocodeLineId(frame.next) : undefined
  return findPseudocodeLine(listing, line ?? '')?.procedure.name ?? 'lookup'
}
