import { useRef, useState } from 'react'
import { showLoadErrorNotice } from '../../../../store/notices.ts'
import { Button } from '../../../../ui/controls/Button.tsx'
import { Dialog } from '../../../dialogs/Dialog.tsx'
import { PREPARED_LECTURES } from '../../lectureTitles.ts'
import { chooseLectureFile, choosePdfToImport } from '../draftCommands.ts'
import { formatTitleOrUntitled, listLectureDrafts, useLectureDraftsRevision } from '../draftList.ts'
import { deleteStoredDraft } from '../draftStorage.ts'
import { closeDraftIfOpen } from '../editorStore.ts'
import { editBuiltInLecture, editEmptyLecture, reopenDraftInEditor } from '../openDraft.ts'
import styles from './EditorDialogs.module.css'

/** The buttons that start a new draft from an existing lecture. */
export function NewLectureDraftButtons({ onStart }: { onStart?(): void }) {
  const button = (label: string, start: () => void) => (
    <Button
      key={label}
      onClick={() => {
        onStart?.()
        start()
      }}
    >
      {label}
    </Button>
  )
  return (
    <div className={styles.buttons}>
      {onStart && button('New lecture', editEmptyLecture)}
      {!onStart && button('Import PDF slides…', choosePdfToImport)}
      {PREPARED_LECTURES.map(({ id, title }) => button(`Copy ${title}`, () => editBuiltInLecture(id)))}
      {button('Open lecture file…', chooseLectureFile)}
    </div>
  )
}

/** Lists the drafts in this browser. Deleting a draft needs a second click, because Undo cannot restore it. */
export function DraftsDialog({ openId, onClose }: { openId?: string; onClose(): void }) {
  useLectureDraftsRevision()
  const drafts = listLectureDrafts()
  const [idToDelete, setIdToDelete] = useState<string>()
  const list = useRef<HTMLUListElement>(null)
  const open = (id: string) => {
    onClose()
    reopenDraftInEditor(id).catch(() => showLoadErrorNotice('the draft'))
  }
  const remove = (id: string) => {
    if (id !== idToDelete) return setIdToDelete(id)
    closeDraftIfOpen(id)
    deleteStoredDraft(id)
    list.current?.focus()
  }
  return (
    <Dialog title="Drafts in this browser" className={styles.dialog} onClose={onClose}>
      <div className={styles.body}>
        <ul ref={list} className={styles.drafts} tabIndex={-1} aria-label="Drafts">
          {drafts.map((draft) => {
            const title = formatTitleOrUntitled(draft)
            const deleteLabel = draft.id === idToDelete ? 'Delete permanently' : 'Delete'
            return (
              <li key={draft.id}>
                <b>{title}</b>
                {draft.id === openId ? (
                  <small>Open now</small>
                ) : (
                  <>
                    <Button aria-label={`Open “${title}”`} onClick={() => open(draft.id)}>
                      Open
                    </Button>
                    <Button aria-label={`${deleteLabel} “${title}”`} onClick={() => remove(draft.id)}>
                      {deleteLabel}
                    </Button>
                  </>
                )}
              </li>
            )
          })}
        </ul>
        <h3>Start another draft</h3>
        <NewLectureDraftButtons onStart={onClose} />
      </div>
    </Dialog>
  )
}
