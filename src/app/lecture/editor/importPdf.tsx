import { listPdfFiles } from '../../../engine/lecture/lecturePdfs.ts'
import { LECTURE_LIMITS } from '../../../engine/lecture/lectureSchema.ts'
import { thrownErrorMessage } from '../../../engine/text/errorMessage.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { isPresentationFile } from '../../../loading/fileNames.ts'
import { requestPersistentStorage } from '../../../store/drafts/browserStorage.ts'
import { NOTICE_UNTIL_PAGE_CHANGES, showErrorNotice, useNotices } from '../../../store/notices.ts'
import { mainView, setPresenterMode } from '../../../store/view.ts'
import { askInDialog } from '../../../ui/dialog/askInDialog.tsx'
import { navigateToPath } from '../../routing/openPath.ts'
import { drawTeachersPage } from '../buildStudentLecture.ts'
import { type ImportChoice, ReplaceOrAddDialog } from './components/ReplaceOrAddDialog.tsx'
import { confirmPages } from './confirmPages.tsx'
import { editDraft, startDraft, useLectureEditor } from './editorStore.ts'
import { keepPdf } from './keepPdf.ts'
import { addStopToDraft } from './model/addStop.ts'
import {
  createLectureDraft,
  createRandomLectureId,
  type DraftLectureStop,
  EMPTY_LECTURE,
  type LectureDraft,
  listDraftStops,
} from './model/lectureDraft.ts'
import { createPageStops, type Deck, leavesOutPages } from './model/pdfStops.ts'
import { checkTotalSize, readDeckFile } from './readDeck.ts'
import { findEarlierVersion, replacePdfByDeck } from './replacePdf.ts'

/** Reads and stores a PDF, and passes it to `onRead`. A PDF that cannot be read changes nothing. */
async function withDeck(chosen: File, onRead: (deck: Deck) => unknown): Promise<void> {
  try {
    if (isPresentationFile(chosen))
      throw new Error(
        'Export the slides as a PDF, and open that file. In PowerPoint and Keynote, choose File → Export.',
      )
    const deck = await readDeckFile(chosen)
    if (deck === undefined) return
    requestPersistentStorage()
    if (!(await keepPdf(deck.file)))
      showErrorNotice('Could not save the PDF in this browser', [
        'The browser’s storage is full or blocked. Choose “Save file” to keep this lecture.',
      ])
    await onRead(deck)
  } catch (error) {
    showErrorNotice(`Could not open ${chosen.name}`, [thrownErrorMessage(error)], NOTICE_UNTIL_PAGE_CHANGES)
  }
}

/** The first page names a new lecture, unless students cannot read its heading. */
async function chooseTitle({ file, pages }: Deck, name: string): Promise<string> {
  const isHidden = await drawTeachersPage({ file, page: 1 }).then(
    ({ hasHiddenTitle }) => hasHiddenTitle,
    () => true,
  )
  return (!isHidden && pages[0]?.title) || name.replace(/\.pdf$/i, '').slice(0, LECTURE_LIMITS.title)
}

const isUntouched = (draft: LectureDraft): boolean =>
  draft.title === EMPTY_LECTURE.title && listDraftStops(draft).length === 0 && draft.sections.length === 1

function addStops(draft: LectureDraft, stops: readonly DraftLectureStop[], title: string, after: string | undefined) {
  if (listDraftStops(draft).length + stops.length > LECTURE_LIMITS.stops)
    throw new Error(`A lecture can have at most ${LECTURE_LIMITS.stops} stops, and each page is one stop.`)
  const sections = draft.sections.map((section) => ({ ...section, title }))
  const start = isUntouched(draft) ? { ...draft, title, sections } : draft
  return stops.reduce((old, stop, i) => addStopToDraft(old, stop, stops[i - 1]?.id ?? after), start)
}

/** Adds the pages of PDFs to the lecture in the editor, after the selected stop. Elsewhere, starts a new lecture. */
export async function importPdfs(files: readonly File[]): Promise<void> {
  useNotices.getState().clearPageNotices()
  const editor = useLectureEditor.getState()
  const isEditing = mainView.getState().page?.kind === 'editor' && editor.draft?.assignment === undefined
  let targetId = isEditing ? editor.draftId : undefined
  let after = editor.selected
  const findTarget = () =>
    useLectureEditor.getState().draftId === targetId ? useLectureEditor.getState().draft : undefined
  async function importDeck(deck: Deck, name: string): Promise<void> {
    const before = findTarget()
    const earlier = before && (await findEarlierVersion(before, deck))
    if (earlier) {
      const choice = await askInDialog<ImportChoice | undefined>((answer) => (
        <ReplaceOrAddDialog name={name} onClose={answer} />
      ))
      if (choice !== 'add') return choice && replacePdfByDeck(earlier.file, deck, name)
    }
    await checkTotalSize([...listPdfFiles(before ?? { sections: [] }), deck.file])
    const title = before && !isUntouched(before) ? before.title : await chooseTitle(deck, name)
    // A second copy of the slides must not bring back a page that the first copy leaves out.
    const needsConfirmation = before && earlier && leavesOutPages(before, earlier.file, earlier.pages.length)
    const stops = createPageStops(deck).map((stop) => (needsConfirmation ? { ...stop, optional: true } : stop))
    const target = findTarget()
    const draft = target ?? createLectureDraft({ ...EMPTY_LECTURE, id: createRandomLectureId('lecture') })
    const changed = addStops(draft, stops, title, after)
    after = stops.at(-1)?.id
    if (target === undefined) {
      startDraft(changed, true)
      targetId = useLectureEditor.getState().draftId
      setPresenterMode(false)
      navigateToPath('/editor')
    } else if (editDraft(() => changed, { select: stops[0]?.id })) {
      const unconfirmed = stops.flatMap(({ id, pdf, optional }) => (pdf && optional ? { stopId: id, pdf } : []))
      await confirmPages(unconfirmed, `Added ${formatCount(stops.length, 'page')} of ${name}`)
    }
  }
  for (const chosen of files) await withDeck(chosen, (deck) => importDeck(deck, chosen.name))
}

/** Replaces one PDF of the lecture in the editor by its new version. */
export async function replacePdf(file: string, chosen: File): Promise<void> {
  useNotices.getState().clearPageNotices()
  const { draftId } = useLectureEditor.getState()
  await withDeck(chosen, async (next) => {
    if (useLectureEditor.getState().draftId === draftId) await replacePdfByDeck(file, next, chosen.name)
  })
}
