import { type ReactElement, Suspense, useState } from 'react'
import { findById } from '../../../engine/text/collections.ts'
import { thrownErrorMessage } from '../../../engine/text/errorMessage.ts'
import { type SolvedProblem, solveTypedProblem } from '../../../problems/definition.ts'
import { showErrorNotice, showLoadErrorNotice } from '../../../store/notices.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { SegmentedControl } from '../../../ui/controls/SegmentedControl.tsx'
import { lazyComponent } from '../../../ui/lazyComponent.ts'
import { flushUrlState } from '../../../ui/page/useUrlState.ts'
import { formatTitleOrUntitled, listLectureDrafts, useLectureDraftsRevision } from '../../lecture/editor/draftList.ts'
import { findLastOpenDraft } from '../../lecture/editor/draftStorage.ts'
import type { TeacherActionsProps } from '../own-values/teacherActions.ts'
import styles from './OwnProblem.module.css'
import type { ProblemUse } from './ownProblemDraft.ts'

const OwnProblemExportDialog = lazyComponent(
  async () => (await import('./OwnProblemExportDialog.tsx')).OwnProblemExportDialog,
)

type DraftCommand = 'addProblemToOpenDraft' | 'startAssignmentWithProblem' | 'startLectureWithProblem'

const USE_LABELS: Readonly<Record<ProblemUse, string>> = { question: 'Question', solution: 'Solution', run: 'Run' }

/** The buttons with which a teacher takes the problem on the "Own values" page into a draft or an export. */
export function OwnProblemActions({ type, definition, texts: values, isInvalid }: TeacherActionsProps): ReactElement {
  useLectureDraftsRevision()
  const draft = findById(listLectureDrafts(), findLastOpenDraft())
  const [exported, setExported] = useState<SolvedProblem>()
  const [use, setUse] = useState<ProblemUse>('question')
  // The user may click before the page has solved the latest keystroke.
  const solve = () => solveTypedProblem(definition, values).problem
  function add(command: DraftCommand): void {
    const problem = solve()
    if (problem === undefined) return
    flushUrlState()
    import('./addOwnProblem.ts')
      .then(
        (commands) => commands[command]({ use, type, own: { values }, problem }),
        () => showLoadErrorNotice('the editor'),
      )
      .catch((error: unknown) => showErrorNotice(`Could not add this ${use}`, [thrownErrorMessage(error)]))
  }
  // A solution or a run would give the answer away to the students of an assignment.
  const renderButton = (label: string, command: DraftCommand, isAssignment: boolean) => (
    <Button disabled={isInvalid || (isAssignment && use !== 'question')} onClick={() => add(command)}>
      {label}
    </Button>
  )
  return (
    <section className={styles.actions} aria-label="For teachers">
      <span aria-hidden="true">For teachers</span>
      <SegmentedControl label="Add as" options={USE_LABELS} value={use} onChange={setUse} />
      {draft &&
        renderButton(
          `Add to “${formatTitleOrUntitled(draft)}”`,
          'addProblemToOpenDraft',
          draft.assignmentId !== undefined,
        )}
      {renderButton('Add to a new assignment', 'startAssignmentWithProblem', true)}
      {renderButton('Add to a new lecture', 'startLectureWithProblem', false)}
      <Button disabled={isInvalid} onClick={() => setExported(solve())}>
        Worksheet or quiz…
      </Button>
      {exported && (
        <Suspense>
          <OwnProblemExportDialog
            type={type}
            values={values}
            problem={exported}
            onClose={() => setExported(undefined)}
          />
        </Suspense>
      )}
    </section>
  )
}
