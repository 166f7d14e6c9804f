import { useEffect, useRef } from 'react'
import { formatCountWithSeparators } from '../../../engine/text/plural.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { LabeledSelect } from '../../../ui/controls/LabeledSelect.tsx'
import { chooseLocalFile } from '../../lecture/editor/draftCommands.ts'
import overlay from '../../routing/FileDropZone.module.css'
import { navigateToPath } from '../../routing/openPath.ts'
import guide from '../../topic/GuidePage.module.css'
import { ClassResults } from './ClassResults.tsx'
import { chooseAssignmentFile, chooseKnownAssignment, restoreAssignment } from './chooseAssignment.ts'
import { toChosenFile } from './droppedFiles.ts'
import { RejectedFiles } from './FileProblems.tsx'
import styles from './GradingPage.module.css'
import { addFiles, gradeAfter } from './gradeFiles.ts'
import { cancelGradingJob, listUngradedFiles, removeAllFiles, useGrading, useGradingJob } from './gradingStore.ts'
import { listKnownAssignments } from './knownAssignments.ts'
import { useDroppedFiles } from './useDroppedFiles.ts'

/** Grades a class's hand-ins in the browser. `rest` may name a built-in assignment, such as `/assignment-chord`. */
export function GradingPage({ rest }: { rest: string }) {
  const { chosen, files, unreadable, graded } = useGrading()
  const isDragging = useDroppedFiles(addFiles)
  useEffect(() => {
    gradeAfter(async () => {
      await restoreAssignment(rest.slice(1))
      // Otherwise the Back button would return to this assignment after the teacher has chosen another.
      if (rest !== '') navigateToPath('/grade', { addsHistoryEntry: false })
    })
  }, [rest])
  const hasFiles = files.length + unreadable.length > 0
  const hasResults = graded.students.length + graded.rejected.length > 0
  return (
    <main className={guide.page} tabIndex={-1} data-ready="true" data-guide="grade">
      <div className={styles.page}>
        <div className={styles.toolbar}>
          <h1>Grade hand-ins</h1>
          <AssignmentChooser />
          <FileButton label="Add files" />
          <FileButton label="Add a folder" isFolder />
          {hasFiles && <Button onClick={removeAllFiles}>Remove all files</Button>}
        </div>
        {chosen?.note && <small role="status">{chosen.note}</small>}
        <GradingProgress />
        {hasResults && chosen ? <ClassResults assignment={chosen.lecture} /> : <RejectedFiles rejected={unreadable} />}
        {!hasFiles && (
          <div className={styles.dropArea}>
            <p>Drop the hand-ins here</p>
            <p>You can drop files, a folder, or the zip file from Moodle or Canvas. No file leaves this browser.</p>
            <FileButton label="Choose files" weight="solid" />
          </div>
        )}
      </div>
      {isDragging && (
        <div className={overlay.target}>
          <div className={overlay.frame}>
            <p>Drop hand-ins, a folder or a zip file</p>
          </div>
        </div>
      )}
    </main>
  )
}

function changeAssignment(choose: () => Promise<void>): void {
  cancelGradingJob()
  gradeAfter(choose)
}

function AssignmentChooser() {
  const chosen = useGrading((state) => state.chosen)
  const known = listKnownAssignments()
  const selected = known.find(({ key }) => key === chosen?.key)
  const options = Object.fromEntries(known.map(({ key, label }) => [key, label]))
  return (
    <>
      <LabeledSelect
        label="Assignment"
        options={selected ? options : { '': chosen?.lecture.title ?? 'Find it from the hand-ins', ...options }}
        value={selected?.key ?? ''}
        onChange={(value) => {
          const assignment = known.find(({ key }) => key === value)
          if (assignment) changeAssignment(() => chooseKnownAssignment(assignment))
        }}
      />
      <Button
        weight="quiet"
        onClick={() =>
          chooseLocalFile('.json,application/json', (file) => changeAssignment(() => chooseAssignmentFile(file)))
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

/** Shows the running job, or else why some files are not graded yet. */
function GradingProgress() {
  const { controller, progress: job } = useGradingJob()
  const state = useGrading()
  const ungradedCount = controller ? 0 : listUngradedFiles(state).length
  if (!job && ungradedCount === 0) return null
  const ungraded = `${formatCountWithSeparators(ungradedCount, 'file is', 'files are')} not graded yet.`
  const advice =
    'The assignment was not found in this browser. Open the teacher’s file, or choose the assignment from the list.'
  return (
    <div className={styles.toolbar}>
      <p role="status">{job?.label ?? (state.chosen ? ungraded : `${ungraded} ${advice}`)}</p>
      {job && <progress value={job.share} aria-label="Grading progress" />}
      {job?.done && <span>{job.done} done</span>}
      {(job || state.chosen) && (
        <Button onClick={job ? cancelGradingJob : () => gradeAfter()}>{job ? 'Cancel' : 'Grade these files'}</Button>
      )}
    </div>
  )
}
