import { useEffect, useMemo, useRef } from 'react'
import { selectHandIns } from '../../../assignments/selectHandIns.ts'
import type { LectureDocument } from '../../../engine/lecture/lecture.ts'
import { findById } from '../../../engine/text/collections.ts'
import { formatCountWithSeparators } from '../../../engine/text/plural.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { LabeledSelect } from '../../../ui/controls/LabeledSelect.tsx'
import { chooseLocalFile } from '../../lecture/editor/draftCommands.ts'
import { announceDraftChange } from '../../lecture/editor/draftList.ts'
import overlay from '../../routing/FileDropZone.module.css'
import { navigateToPath } from '../../routing/openPath.ts'
import guide from '../../topic/GuidePage.module.css'
import { listCurrentAssignments } from '../teacher/currentAssignments.tsx'
import { useCurrentAssignment } from '../teacher/useCurrentAssignment.ts'
import { AssignmentInUse } from './AssignmentInUse.tsx'
import { ClassListInUse } from './ClassListInUse.tsx'
import { ClassResults } from './ClassResults.tsx'
import { chooseAssignmentFile, chooseAssignmentOfUrl } from './chooseAssignment.ts'
import { toChosenFile } from './droppedFiles.ts'
import { RejectedFiles } from './FileProblems.tsx'
import styles from './GradingPage.module.css'
import { addFiles, gradeWithVersion, queueJob } from './gradeFiles.ts'
import {
  cancelGradingJob,
  getGradesOfVersion,
  listUngradedHandIns,
  selectAssignment,
  selectLastAssignment,
  synchronizeClassWork,
  useGrading,
  useGradingJob,
} from './gradingStore.ts'
import { StorageFooter } from './StorageFooter.tsx'
import { useDroppedFiles } from './useDroppedFiles.ts'

/** Grades a class's hand-ins in the browser. `rest` may name an assignment, such as `/assignment-chord`. */
export function GradingPage({ rest }: { rest: string }) {
  const state = useGrading()
  const { assignmentId, note, files, classList, decisions, storage } = state
  const current = useCurrentAssignment(assignmentId ?? '')
  const assignment = current?.assignment
  const grades = getGradesOfVersion(state, assignment)
  const selection = useMemo(() => selectHandIns(files, assignmentId), [files, assignmentId])
  const ungradedCount = listUngradedHandIns(selection, grades).length
  const isDragging = useDroppedFiles(addFiles)
  useEffect(() => {
    if (rest === '') return void selectLastAssignment()
    chooseAssignmentOfUrl(rest.slice(1))
    // Otherwise the Back button would return to this assignment after the teacher has chosen another.
    navigateToPath('/grade', { addsHistoryEntry: false })
  }, [rest])
  useEffect(() => {
    if (assignment && files.length > 0) gradeWithVersion(assignment)
  }, [assignment, files])
  useEffect(() => {
    // In the single file, the password of the assignment also opens its results.
    if (assignment) void synchronizeClassWork()
  }, [assignment])
  const hasFiles = files.length > 0
  const hasResults = hasFiles && (grades.size > 0 || ungradedCount === 0)
  return (
    <main className={guide.page} tabIndex={-1} data-ready="true" data-guide="grade">
      <div className={styles.page}>
        <div className={styles.toolbar}>
          <h1>Grade hand-ins</h1>
          <AssignmentChooser />
          <FileButton label="Add files" />
          <FileButton label="Add a folder" isFolder />
        </div>
        {assignment && <AssignmentInUse assignment={assignment} note={note} />}
        <ClassListInUse />
        {current && <GradingProgress assignment={assignment} ungradedCount={ungradedCount} />}
        {hasResults && assignment ? (
          <ClassResults key={assignment.id} {...{ assignment, selection, grades }} />
        ) : (
          <RejectedFiles rejected={selection.rejected} />
        )}
        {!hasFiles && storage !== 'loading' && (
          <div className={styles.dropArea}>
            <p>Drop the hand-ins here</p>
            <p>
              You can drop files, a folder, or the zip file from Moodle or Canvas. Add Moodle’s grading worksheet or
              Canvas’s gradebook export to see who is missing. No file leaves this browser.
            </p>
            <FileButton label="Choose files" weight="solid" />
          </div>
        )}
        {(hasFiles || classList || decisions || storage === 'locked' || storage === 'damaged') && (
          <StorageFooter title={assignment?.title} />
        )}
      </div>
      {isDragging && (
        <div className={overlay.target}>
          <div className={overlay.frame}>
            <p>Drop hand-ins, a class list or your decisions</p>
          </div>
        </div>
      )}
    </main>
  )
}

function AssignmentChooser() {
  const assignmentId = useGrading((state) => state.assignmentId)
  const known = listCurrentAssignments()
  const selected = findById(known, assignmentId)
  const options = Object.fromEntries(
    known.map(({ id, title, isBuiltIn }) => [id, isBuiltIn ? `${title} (built in)` : title]),
  )
  return (
    <>
      <LabeledSelect
        label="Assignment"
        options={selected ? options : { '': 'Find it from the hand-ins', ...options }}
        value={selected?.id ?? ''}
        onChange={(id) => id && void selectAssignment(id)}
      />
      <Button
        weight="quiet"
        onClick={() =>
          chooseLocalFile('.json,application/json', (file) => {
            // Grades of the earlier version are outdated, but files that are being read are still needed.
            if (useGradingJob.getState().version) cancelGradingJob()
            queueJob(() => chooseAssignmentFile(file))
          })
        }
      >
        Open an assignment file…
      </Button>
    </>
  )
}

function FileButton({ label, isFolder = false, weight }: { label: string; isFolder?: boolean; weight?: 'solid' }) {
  const input = useRef<HTMLInputElement>(null)
  return (
    <>
      <Button weight={weight} onClick={() => input.current?.click()}>
        {label}
      </Button>
      <input
        ref={input}
        type="file"
        multiple
        hidden
        {...(isFolder && { webkitdirectory: '' })}
        onChange={({ target }) => {
          addFiles([...(target.files ?? [])].map(toChosenFile))
          // Otherwise choosing a corrected file with the same name would fire no event.
          target.value = ''
        }}
      />
    </>
  )
}

interface GradingProgressProps {
  assignment: LectureDocument | undefined
  ungradedCount: number
}

/** Shows the running job, or else why some files are not graded yet. */
function GradingProgress({ assignment, ungradedCount }: GradingProgressProps) {
  const { controller, progress } = useGradingJob()
  const assignmentId = useGrading((state) => state.assignmentId)
  if (progress)
    return (
      <div className={styles.toolbar}>
        <p role="status">{progress.label}</p>
        <progress value={progress.share} aria-label="Grading progress" />
        {progress.done && <span>{progress.done} done</span>}
        <Button onClick={cancelGradingJob}>Cancel</Button>
      </div>
    )
  if (controller || ungradedCount === 0) return null
  const isKnown = findById(listCurrentAssignments(), assignmentId) !== undefined
  const advice =
    ' The assignment was not found in this browser. Open the teacher’s file, or choose the assignment from the list.'
  // Reading the assignment again repeats a question that the teacher has canceled, such as that for the password.
  const grade = assignment ? () => gradeWithVersion(assignment) : announceDraftChange
  return (
    <div className={styles.toolbar}>
      <p role="status">
        {formatCountWithSeparators(ungradedCount, 'file is', 'files are')} not graded yet.{!isKnown && advice}
      </p>
      {isKnown && <Button onClick={grade}>Grade these files</Button>}
    </div>
  )
}
