import { Plus } from 'lucide-react'
import { useState } from 'react'
import type { LectureDocument } from '../../engine/lecture/lecture.ts'
import type { DraftListEntry } from '../../loading/stored/readDraftList.ts'
import { showLoadErrorNotice } from '../../store/notices.ts'
import { Button } from '../../ui/controls/Button.tsx'
import { openGrading } from '../assignments/results/openGrading.ts'
import { readCurrentAssignment } from '../assignments/teacher/currentAssignments.tsx'
import { HandOutDialog } from '../assignments/teacher/HandOutActions.tsx'
import { openLectureExport } from '../export/openLectureExport.ts'
import { DraftsDialog } from '../lecture/editor/components/DraftsDialog.tsx'
import { chooseLectureFile, choosePdfToImport } from '../lecture/editor/draftCommands.ts'
import { useDraftFilesStatus } from '../lecture/editor/draftFiles.ts'
import { formatTitleOrUntitled, listLectureDrafts, useLectureDraftsRevision } from '../lecture/editor/draftList.ts'
import { findSaveStatus } from '../lecture/editor/draftStorage.ts'
import { confirmTextsFit } from '../lecture/editor/editorActions.ts'
import { editEmptyLecture, reopenDraftInEditor } from '../lecture/editor/openDraft.ts'
import { readDraftToPresent, readLectureOfDraft } from '../lecture/editor/readDraft.ts'
import { presentLecture } from '../lecture/presentLecture.ts'
import styles from './TeachPage.module.css'

/** The drafts in this browser. */
export function OwnLectures() {
  useLectureDraftsRevision()
  useDraftFilesStatus()
  const [isManaging, setIsManaging] = useState(false)
  const drafts = listLectureDrafts()
  return (
    <section>
      <div className={styles.heading}>
        <h2>Your lectures{drafts.some(({ assignmentId }) => assignmentId) && ' and assignments'}</h2>
        {drafts.length > 0 && (
          <Button weight="quiet" onClick={() => setIsManaging(true)}>
            All drafts…
          </Button>
        )}
        <Button weight="quiet" onClick={chooseLectureFile}>
          Open a lecture file…
        </Button>
        <Button onClick={choosePdfToImport}>Import PDF slides…</Button>
        <Button onClick={editEmptyLecture}>
          <Plus size={16} />
          New lecture
        </Button>
      </div>
      {drafts.length === 0 && (
        <small>
          The lectures and assignments that you create or edit in this browser appear here. To put live runs between
          your own slides, drop their PDF on this page.
        </small>
      )}
      <ul className={styles.drafts}>
        {drafts.map((draft) => (
          <DraftRow key={draft.id} draft={draft} />
        ))}
      </ul>
      {isManaging && <DraftsDialog onClose={() => setIsManaging(false)} />}
    </section>
  )
}

function DraftRow({ draft }: { draft: DraftListEntry }) {
  const [handedOut, setHandedOut] = useState<LectureDocument>()
  const { id, assignmentId } = draft
  const title = formatTitleOrUntitled(draft)
  const isUnsaved = ['locked', 'refused'].includes(findSaveStatus(id))
  const reportError = () => showLoadErrorNotice('the draft')
  const edit = () => void reopenDraftInEditor(id).catch(reportError)
  const readThen = async (action: (lecture: LectureDocument) => void, read: typeof readLectureOfDraft) => {
    const lecture = await (assignmentId ? readCurrentAssignment(assignmentId) : read(id))
    if (lecture && confirmTextsFit(lecture, { label: 'Edit', run: edit })) action(lecture)
  }
  const button = (label: string, action: (lecture: LectureDocument) => void, read = readLectureOfDraft) => (
    <Button weight="quiet" onClick={() => void readThen(action, read).catch(reportError)}>
      {label}
    </Button>
  )
  return (
    <li className={styles.actions} aria-label={title}>
      <bdi>
        {title} {assignmentId && <small>Assignment</small>}{' '}
        {isUnsaved && <small className="error-text">Not saved</small>}
      </bdi>
      {assignmentId ? button('Hand out…', setHandedOut) : button('Present', presentLecture, readDraftToPresent)}
      <Button weight="quiet" onClick={edit}>
        Edit
      </Button>
      {assignmentId ? button('Grade', openGrading) : button('Export…', openLectureExport)}
      {handedOut && <HandOutDialog assignment={handedOut} onClose={() => setHandedOut(undefined)} />}
    </li>
  )
}
