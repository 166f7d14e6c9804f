import { showLoadErrorNotice } from '../../../store/notices.ts'
import { formatTitleOrUntitled, listLectureDrafts } from './draftList.ts'

const MAX_LISTED_DRAFTS = 3

const reportLoadError = () => showLoadErrorNotice('the lecture editor')

function withDraftOpener(action: (opener: typeof import('./openDraft.ts')) => unknown): void {
  import('./openDraft.ts').then(action).catch(reportLoadError)
}

export function chooseLocalFile(accept: string, onChoose: (file: File) => unknown): void {
  const input = Object.assign(document.createElement('input'), { type: 'file', accept })
  input.onchange = () => input.files?.[0] && onChoose(input.files[0])
  input.click()
}

export function chooseLectureFile(): void {
  chooseLocalFile('.json,application/json', (file) => withDraftOpener(({ editLectureFile }) => editLectureFile(file)))
}

/** The commands that open the editor, for the palette. */
export function listLectureEditorCommands(): { readonly id: string; readonly label: string; run(): void }[] {
  const drafts = listLectureDrafts().slice(0, MAX_LISTED_DRAFTS)
  return [
    { id: 'new-lecture', label: 'New lecture', run: () => withDraftOpener((opener) => opener.editEmptyLecture()) },
    ...drafts.map((draft) => ({
      id: `draft-${draft.id}`,
      label: `Continue editing “${formatTitleOrUntitled(draft)}”`,
      run: () => withDraftOpener(({ reopenDraftInEditor }) => reopenDraftInEditor(draft.id)),
    })),
    { id: 'open-lecture', label: 'Open lecture file…', run: chooseLectureFile },
  ]
}
