import { isPdfFile, isPresentationFile } from '../../../loading/fileNames.ts'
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

/** The other formats are accepted so that the user gets advice, and not a file that cannot be chosen. */
const SLIDE_FILE_TYPES = '.pdf,application/pdf,.pptx,.ppt,.key,.odp'

function withPdfImporter(action: (importer: typeof import('./importPdf.tsx')) => unknown): void {
  import('./importPdf.tsx').then(action).catch(reportLoadError)
}

const importSlides = (file: File): void => withPdfImporter(({ importPdfs }) => importPdfs([file]))

export const choosePdfToImport = (): void => chooseLocalFile(SLIDE_FILE_TYPES, importSlides)

export function chooseReplacementOfPdf(replaced: string): void {
  chooseLocalFile(SLIDE_FILE_TYPES, (file) => withPdfImporter(({ replacePdf }) => replacePdf(replaced, file)))
}

export function chooseLectureFile(): void {
  chooseLocalFile(`.json,application/json,.zip,${SLIDE_FILE_TYPES}`, (file) =>
    isPdfFile(file) || isPresentationFile(file)
      ? importSlides(file)
      : withDraftOpener(({ editLectureFile }) => editLectureFile(file)),
  )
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
    { id: 'import-pdf', label: 'Import PDF slides…', run: choosePdfToImport },
    { id: 'open-lecture', label: 'Open lecture file…', run: chooseLectureFile },
  ]
}
