import { useMemo } from 'react'
import { propertySuiteOf } from '../../../engine/run/protocol.ts'
import { useModelCheckStore } from '../../../features/model-check/modelCheckStore.ts'
import { findUnmetEndCondition } from '../../../narration/custom/story/runHistory.ts'
import { findFirstInvariantViolations } from '../../../scene/firstViolations.ts'
import { formatStepNumber } from '../../../scene/stepNumber.ts'
import { jumpToStep } from '../../../store/player/player.ts'
import type { LoadedRun } from '../../../store/session/openRun.ts'
import { revealPane } from '../../../store/sidebar.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { InvariantStatusIcon } from '../../../ui/invariants/InvariantStatusIcon.tsx'
import { useProtocolEditorState } from './editorState.ts'
import { useHasEditThatHasNotRun } from './editorVisibility.ts'
import styles from './ProtocolEditor.module.css'

/** The verdict on the run and the button for the model checker. */
export function ProtocolInvariantBar({ opened }: { opened: LoadedRun }) {
  const { properties } = propertySuiteOf(opened.protocol, opened.scenario)
  const check = () => {
    useModelCheckStore.getState().startCheck(undefined, 'start')
    revealPane('Checks')
  }
  const hasUnrunEdit = useHasEditThatHasNotRun()
  // The model checker's button is disabled only if the edited code has an error. If an edit has not run yet, the button
  // stays enabled, because the model checker restarts once the new code runs.
  const cannotCheck = useProtocolEditorState(({ error }) => error !== undefined) && hasUnrunEdit
  return (
    <div className={styles.invariants}>
      {hasUnrunEdit ? <p>{cannotCheck && 'Fix the error to check your code.'}</p> : <RunVerdict opened={opened} />}
      {(cannotCheck || properties.length > 0) && (
        <Button weight="solid" disabled={cannotCheck} onClick={check}>
          Run the model checker
        </Button>
      )}
    </div>
  )
}

function RunVerdict({ opened: { protocol, scenario, recording, isRecording, frame } }: { opened: LoadedRun }) {
  const { properties } = propertySuiteOf(protocol, scenario)
  const violation = useMemo(
    () =>
      isRecording
        ? undefined
        : (findFirstInvariantViolations(recording, properties)[0] ?? findUnmetEndCondition(recording, properties)),
    [recording, properties, isRecording],
  )
  if (properties.length === 0) return <p>Add an invariant to use the model checker.</p>
  // In Predict mode, the verdict would reveal later steps.
  if (isRecording || !frame.revealsFuture) return <p />
  const verdict = violation ? 'violated' : 'holds'
  return (
    <p data-run-verdict={verdict}>
      <InvariantStatusIcon state={verdict} />
      {violation === undefined ? (
        recording.complete ? (
          'No violation in this run'
        ) : (
          'No violation before this run stopped'
        )
      ) : (
        <button type="button" className={styles.violation} onClick={() => jumpToStep(violation.step)}>
          {violation.property.label} is violated at step {formatStepNumber(recording, violation.step)}
        </button>
      )}
    </p>
  )
}
