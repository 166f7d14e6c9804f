import { type ReactElement, Suspense, useState } from 'react'
import { findById } from '../../../engine/text/collections.ts'
import {
  type ExerciseDefinition,
  type ExerciseType,
  type ProblemFieldTexts,
  type SolvedProblem,
  solveTypedProblem,
} from '../../../problems/definition.ts'
import { showLoadErrorNotice } from '../../../store/notices.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { lazyComponent } from '../../../ui/lazyComponent.ts'
import { flushUrlState } from '../../../ui/page/useUrlState.ts'
import { formatTitleOrUntitled, listLectureDrafts, useLectureDraftsRevision } from '../../lecture/editor/draftList.ts'
import { findLastOpenDraft } from '../../lecture/editor/draftStorage.ts'
import styles from './OwnProblem.module.css'
import { createOwnProblemStop, selectFieldTexts } from './ownProblemDraft.ts'

const OwnProblemExportDialog = lazyComponent(
  async () => (await import('./OwnProblemExportDialog.tsx')).OwnProblemExportDialog,
)

type DraftCommand = 'addProblemToOpenDraft' | 'startAssignmentWithProblem' | 'startLectureWithProblem'

interface Props {
  readonly type: ExerciseType
  readonly definition: ExerciseDefinition
  readonly texts: ProblemFieldTexts
  readonly isInvalid: boolean
}

/** The buttons with which a teacher takes the problem on the "Own values" page into a draft or an export. */
export function OwnProblemActions({ type, definition, texts, isInvalid }: Props): ReactElement {
  useLectureDraftsRevision()
  const draft = findById(listLectureDrafts(), findLastOpenDraft())
  const [exported, setExported] = useState<SolvedProblem>()
  const values = selectFieldTexts(definition, texts)
  // The user may click before the page has solved the latest keystroke.
  const solve = () => solveTypedProblem(definition, values).problem
  const renderButton = (label: string, command: DraftCommand) => (
    <Button
      disabled={isInvalid}
      onClick={() => {
        if (solve() === undefined) return
        flushUrlState()
        import('./addOwnProblem.ts')
          .then((commands) => commands[command](createOwnProblemStop(type, { values }), type.topic))
          .catch(() => showLoadErrorNotice('the editor'))
      }}
    >
      {label}
    </Button>
  )
  return (
    <section className={styles.actions} aria-label="For teachers">
      <span aria-hidden="true">For teachers</span>
      {draft && renderButton(`Add to “${formatTitleOrUntitled(draft)}”`, 'addProblemToOpenDraft')}
      {renderButton('Add to a new assignment', 'startAssignmentWithProblem')}
      {renderButton('Add to a new lecture', 'startLectureWithProblem')}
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
