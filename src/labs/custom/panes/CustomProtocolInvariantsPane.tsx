import { InvariantsPane } from '../../../ui/invariants/InvariantsPane.tsx'
import { useProtocolEditorState } from '../editor/editorState.ts'
import { useEditorShowsCodeNotYetRun, useHasEditThatHasNotRun } from '../editor/editorVisibility.ts'
import styles from './panes.module.css'

/** Shows the invariants and the model checker. They are hidden while the editor shows edits that have not run yet. */
export function CustomProtocolInvariantsPane() {
  const [hasUnrunEdit, isEditorAhead] = [useHasEditThatHasNotRun(), useEditorShowsCodeNotYetRun()]
  const hasError = useProtocolEditorState(({ error }) => error !== undefined)
  if (isEditorAhead) {
    return (
      <p className={styles.unrunEdit} data-unrun-edit>
        {hasError ? 'Fix the error in your code to check its invariants.' : 'Running your changes…'}
      </p>
    )
  }
  return (
    <>
      {hasUnrunEdit && (
        <p className={styles.unrunEdit} data-unrun-edit>
          Your latest edit has not run. These results are for the code in the Code tab, without that edit.
        </p>
      )}
      <InvariantsPane />
    </>
  )
}
