import { Download, FolderOpen } from 'lucide-react'
import { useEffect, useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import type { LectureDocument, LectureScreen } from '../../../engine/lecture/lecture.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { sumOfField } from '../../../protocols/collections.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { ModalDialog } from '../../../ui/dialog/ModalDialog.tsx'
import { HasFormulasContext } from '../../../ui/formula/TextWithFormulas.tsx'
import page from '../../lecture/LecturePage.module.css'
import { studyLecture } from '../../lecture/study/studyLecture.ts'
import { listStudyStops } from '../../lecture/study/studyStops.ts'
import { addHistoryEntry } from '../../routing/links.ts'
import { openFilePicker } from '../../routing/scenarioFiles.ts'
import { HandInConflictDialog } from './HandInConflictDialog.tsx'
import { HandInDialog } from './HandInDialog.tsx'
import { ItemList } from './ItemList.tsx'
import { hasWork, listStudentItems, type StudentItem } from './itemAnswers.ts'
import { isItemDone } from './itemLabels.ts'
import { useHandInConflict } from './openHandIn.ts'
import styles from './StudentAssignmentPage.module.css'
import { StudentIdForm } from './StudentIdForm.tsx'
import { isWorkUnsaved, readStudentId, rememberAssignmentTitle, useWorkRevision } from './studentWork.ts'
import { useAnsweredProblems } from './useAnsweredProblems.ts'
import { useTaskVerdicts } from './useTaskVerdicts.ts'

/** The overview of a students' copy: the student's ID, the items, and "Hand in". `id` is the URL path of the page. */
export function StudentAssignmentPage({ id, assignment }: { id: string; assignment: LectureDocument }) {
  useWorkRevision()
  const studentId = readStudentId(assignment.id)
  useEffect(() => {
    if (studentId !== undefined) rememberAssignmentTitle(assignment)
  }, [assignment, studentId])
  useAnsweredProblems(assignment)
  useTaskVerdicts(assignment, studentId)
  const [dialog, setDialog] = useState<'changeId' | 'handIn'>()
  const closeDialog = () => setDialog(undefined)
  const { conflict } = useHandInConflict()
  const controls = useRef<HTMLDivElement>(null)
  const items = listStudentItems(assignment, studentId ?? '')
  const isStarted = items.some(hasWork)
  const nextItem = items.find((item) => !isItemDone(item))
  const openScreen = (screen: LectureScreen | undefined) => {
    // Without an ID, the form says that the ID is missing.
    if (studentId === undefined) {
      controls.current?.querySelector('form')?.requestSubmit()
      return controls.current?.querySelector('input')?.focus()
    }
    addHistoryEntry()
    studyLecture(id, assignment, screen)
  }
  const openItem = ({ screen }: StudentItem) => openScreen(screen)
  const focusFirstButton = () => {
    flushSync(closeDialog)
    controls.current?.querySelector('button')?.focus()
  }
  return (
    <main className={page.page} tabIndex={-1} data-ready="true" data-student-assignment>
      <HasFormulasContext value={assignment.formulas === true}>
        <div className={styles.column}>
          <header className={page.opening}>
            <div>
              <h1>{assignment.title}</h1>
              {assignment.summary && <p className={page.summary}>{assignment.summary}</p>}
              <p className={page.count}>
                This assignment has {formatCount(items.length, 'item')} and{' '}
                {formatCount(Number(sumOfField(items, 'points').toFixed(2)), 'point')}. You can work in any order and
                change your answers.
              </p>
            </div>
          </header>
          <div ref={controls} className={styles.form}>
            {studentId === undefined && <StudentIdForm assignment={assignment} onDone={focusFirstButton} />}
            <div className={page.actions}>
              {studentId !== undefined && (
                <>
                  {nextItem && (
                    <Button
                      weight="solid"
                      onClick={() => openScreen((isStarted ? nextItem : listStudyStops(assignment)[0])?.screen)}
                    >
                      {isStarted ? 'Continue' : 'Start'}
                    </Button>
                  )}
                  <Button weight={nextItem ? 'plain' : 'solid'} onClick={() => setDialog('handIn')}>
                    <Download size={16} />
                    Hand in
                  </Button>
                  <Button onClick={() => setDialog('changeId')}>Change ID</Button>
                </>
              )}
              <Button title="Restore your work from a file that you downloaded earlier" onClick={openFilePicker}>
                <FolderOpen size={16} />
                Open a hand-in…
              </Button>
            </div>
            <p role="status">
              {studentId !== undefined && (
                <>
                  Your ID is <b>{studentId}</b>. You have finished {items.filter(isItemDone).length} of{' '}
                  {formatCount(items.length, 'item')}.{' '}
                  {isWorkUnsaved(assignment.id, studentId)
                    ? 'This browser cannot store your answers, so click “Hand in” before you leave.'
                    : 'Your answers are stored in this browser.'}
                </>
              )}
            </p>
          </div>
          <ItemList label="Items" items={items} onOpen={openItem} />
        </div>
        {dialog === 'changeId' && (
          <ModalDialog title="Change your ID" onClose={closeDialog}>
            <StudentIdForm assignment={assignment} studentId={studentId} onDone={closeDialog} />
          </ModalDialog>
        )}
        {dialog === 'handIn' && studentId !== undefined && (
          <HandInDialog
            assignment={assignment}
            studentId={studentId}
            items={items}
            onOpen={openItem}
            onClose={closeDialog}
          />
        )}
        {conflict?.assignmentId === assignment.id && <HandInConflictDialog conflict={conflict} />}
      </HasFormulasContext>
    </main>
  )
}
