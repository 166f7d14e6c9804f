import { formatCount } from '../../../engine/text/plural.ts'
import { getCounterexampleFromReport, useModelCheckStore } from '../../../features/model-check/modelCheckStore.ts'
import type { LoadedRun } from '../../../store/session/openRun.ts'
import { detectNonJavaScriptLanguage } from '../../../ui/code-editor/detectNonJavaScriptLanguage.ts'
import { useProtocolEditorState } from './editorState.ts'
import styles from './ProtocolEditor.module.css'

interface ProtocolEditorStatusProps {
  opened: LoadedRun
  onShowError(): void
  onShowLine(line: number): void
}

/** The status line below the editor. It reports errors, and says whether the edited code has already run. */
export function ProtocolEditorStatus({ opened, onShowError, onShowLine }: ProtocolEditorStatusProps) {
  const { text, runSource, error, leftOut, isDraftSaved, draft } = useProtocolEditorState()
  const skipped = leftOut?.of === opened.scenario ? leftOut.all.length - opened.scenario.actions.length : 0
  const language = error && detectNonJavaScriptLanguage(text)
  const searchError = useModelCheckStore(({ report }) => getCounterexampleFromReport(report)?.error)
  const state = error ? 'error' : text !== runSource ? 'pending' : searchError ? 'search-error' : 'current'
  const searchErrorLine = searchError?.line ?? 1
  const exerciseLine = text.split('\n').findIndex((line) => line.includes('// Break it:')) + 1
  return (
    <p className={styles.status} data-editor-status={state}>
      {state === 'current' && 'No errors. The protocol runs again after each edit.'}
      {state === 'pending' && 'Running your changes…'}
      {state === 'search-error' && (
        <>
          <button type="button" className={styles.errorLink} onClick={() => onShowLine(searchErrorLine)}>
            Error in line {searchErrorLine}.
          </button>{' '}
          The model checker found this error in another run.
        </>
      )}
      {state !== 'error' && exerciseLine > 0 && (
        <button
          type="button"
          className={styles.exerciseLink}
          onClick={() => onShowLine(exerciseLine)}
          data-show-exercise
        >
          Go to “Break it” in line {exerciseLine}
        </button>
      )}
      {/* Screen readers announce only problems, because the other texts alternate while the user types. */}
      <span role="status">
        {error !== undefined && (
          <>
            {error.line !== null && (
              <button type="button" className={styles.errorLink} onClick={onShowError}>
                Error in line {error.line}.
              </button>
            )}{' '}
            {/* If the error has a line, the editor shows the reason there, so only screen readers need it here. */}
            <b className={error.line === null ? undefined : 'visually-hidden'}>{error.reason.replace(/\.?$/, '.')}</b>{' '}
            {language && `This looks like ${language}, but a protocol must be JavaScript. `}
            {text === runSource
              ? 'The run stops at this error.'
              : draft?.refusedScenario
                ? 'The figure shows an example until your code runs.'
                : 'The figure and shared links show the last run without errors.'}
          </>
        )}
        {skipped > 0 &&
          ` This run leaves out ${formatCount(skipped, 'action')} for nodes or commands that the code no longer has.`}
        {!isDraftSaved && (
          <b> Draft not saved: the browser’s storage is full or blocked. Download it from the File menu.</b>
        )}
      </span>
    </p>
  )
}
