import { lastPseudocodeLineId } from '../../../engine/record/step.ts'
import { findPseudocodeLine } from '../../../narration/stepSentence.ts'
import { wantsLargeText } from '../../../scene/graphics/figureSpace.ts'
import type { LoadedRun } from '../../../store/session/openRun.ts'
import { useLoadedRun } from '../../../store/session/session.ts'
import { usePermissions } from '../../../ui/page/usePermissions.ts'
import { CodePane } from '../../../ui/panes/CodePane.tsx'
import type { WaitingCaller } from '../../../ui/panes/PseudocodeListing.tsx'
import { useFigureArea } from '../../../ui/stage/zoom/figureZoom.ts'

/** If the user cannot open other procedures, the pane shows these three procedures together, as CS162 slide 14 does. */
const STABILIZATION_PROCEDURES = ['stabilize', 'pred', 'notify']

/** The pseudocode. Before the first step, it shows the procedure that the run begins with. */
export function ChordCodePane() {
  const opened = useLoadedRun()
  // In large text, three procedures would crowd the figure.
  const hasLargeText = wantsLargeText(useFigureArea())
  const showsGroup = !usePermissions().canInspect && !hasLargeText
  return (
    <CodePane
      idleProcedure={opened?.cursor === 0 ? firstProcedure(opened) : undefined}
      procedureGroup={showsGroup ? STABILIZATION_PROCEDURES : undefined}
      caller={opened && !showsGroup ? findWaitingCaller(opened) : undefined}
    />
  )
}

/** The lines that call a procedure on another node and wait for its result, by the name of that procedure. */
const CALLING_LINES: Readonly<Record<string, readonly string[]>> = {
  find: ['join.ask', 'fix.ask'],
  pred: ['stabilize.ask'],
}

/** Follows the messages that led to the current step back to the remote call that started them. */
function findWaitingCaller({ frame, recording, listing }: LoadedRun): WaitingCaller | undefined {
  const procedureOf = (line = '') => findPseudocodeLine(listing, line)?.procedure
  const running = frame.last && procedureOf(lastPseudocodeLineId(frame.last))
  const callingLines = running && CALLING_LINES[running.name]
  if (callingLines === undefined) return undefined
  for (let step = frame.last; step !== undefined; step = recording.step(step.causedBy ?? 0)) {
    const line = step.notes.findLast((note) => callingLines.includes(note.line ?? ''))?.line
    const procedure = procedureOf(line)
    if (procedure && step.node !== null)
      return recording.statusAt(step.node, frame.cursor) === 'up' ? { procedure, node: step.node } : undefined
    if (step.kind !== 'message') break
  }
  return undefined
}

/**
 * Returns the name of the procedure that the first step runs. Returns "lookup" if the run has no steps or begins with a
 * crash, or if Predict mode hides the next step.
 */
function firstProcedure({ frame, listing }: LoadedRun): string {
  const line = frame.revealsFuture && frame.next ? lastPseudocodeLineId(frame.next) : undefined
  return findPseudocodeLine(listing, line ?? '')?.procedure.name ?? 'lookup'
}
