import { listPdfFiles } from '../../../engine/lecture/lecturePdfs.ts'
import { LECTURE_LIMITS } from '../../../engine/lecture/lectureSchema.ts'
import { thrownErrorMessage } from '../../../engine/text/errorMessage.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { isPresentationFile } from '../../../loading/fileNames.ts'
import { requestPersistentStorage } from '../../../store/drafts/browserStorage.ts'
import { NOTICE_UNTIL_PAGE_CHANGES, showErrorNotice, showInfoNotice, useNotices } from '../../../store/notices.ts'
import { mainView, setPresenterMode } from '../../../store/view.ts'
import { navigateToPath } from '../../routing/openPath.ts'
import { formatTitleOrUntitled } from './draftList.ts'
import { showDraftNotice } from './draftNotice.ts'
import { editDraft, startDraft, undoDraftEdit, useLectureEditor } from './editorStore.ts'
import { keepPdf } from './keepPdf.ts'
import { addStopToDraft } from './model/addStop.ts'
import {
  createLectureDraft,
  createRandomLectureId,
  EMPTY_LECTURE,
  type LectureDraft,
  listDraftStops,
} from './model/lectureDraft.ts'
import { createPageStops, type Deck, type DeckReplacement, hasNotes, replaceDeck } from './model/pdfStops.ts'
import { readDeck, readDeckFile } from './readDeck.ts'

const UNDO = { label: 'Undo', run: undoDraftEdit }

/** Reads and stores a PDF, and passes it to `onRead`. A PDF that cannot be read changes nothing. */
async function withDeck(chosen: File, otherFiles: readonly string[], onRead: (deck: Deck) => unknown): Promise<void> {
  try {
    if (isPresentationFile(chosen))
      throw new Error(
        'Export the slides as a PDF, and open that file. In PowerPoint and Keynote, choose File → Export.',
      )
    const deck = await readDeckFile(chosen, otherFiles)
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

function addPages(draft: LectureDraft, deck: Deck, name: string, after: string | undefined) {
  const stops = createPageStops(deck)
  const title = deck.pages[0]?.title || name.replace(/\.pdf$/i, '').slice(0, LECTURE_LIMITS.title)
  // An untouched new lecture takes its title from the slides.
  const isNew = draft.title === EMPTY_LECTURE.title && listDraftStops(draft).length === 0 && draft.sections.length === 1
  const start = isNew ? { ...draft, title, sections: draft.sections.map((section) => ({ ...section, title })) } : draft
  const changed = stops.reduce((old, stop, i) => addStopToDraft(old, stop, stops[i - 1]?.id ?? after), start)
  return { changed, first: stops[0]?.id }
}

/** Adds the pages of PDFs to the lecture in the editor, after the selected stop. Elsewhere, starts a new lecture. */
export async function importPdfs(files: readonly File[]): Promise<void> {
  useNotices.getState().clearPageNotices()
  const editor = useLectureEditor.getState()
  const isEditing = mainView.getState().page?.kind === 'editor' && editor.draft?.assignment === undefined
  let targetId = isEditing ? editor.draftId : undefined
  let after = editor.selected
  for (const chosen of files) {
    const findTarget = () =>
      useLectureEditor.getState().draftId === targetId ? useLectureEditor.getState().draft : undefined
    await withDeck(chosen, listPdfFiles(findTarget() ?? { sections: [] }), (deck) => {
      const target = findTarget()
      const draft = target ?? createLectureDraft({ ...EMPTY_LECTURE, id: createRandomLectureId('lecture') })
      const { changed, first } = addPages(draft, deck, chosen.name, after)
      const stops = listDraftStops(changed)
      if (stops.length > LECTURE_LIMITS.stops)
        throw new Error(`A lecture can have at most ${LECTURE_LIMITS.stops} stops, and each page is one stop.`)
      after = stops[stops.findIndex(({ id }) => id === first) + deck.pages.length - 1]?.id
      if (target === undefined) {
        startDraft(changed, true)
        targetId = useLectureEditor.getState().draftId
        setPresenterMode(false)
        navigateToPath('/editor')
      } else if (editDraft(() => changed, { select: first }))
        showDraftNotice(`Added ${formatCount(deck.pages.length, 'page')} of ${chosen.name}`, [], UNDO)
    })
  }
}

const quote = (stop: { readonly title: string }): string => `“${formatTitleOrUntitled(stop)}”`

/** Lists what the lecturer must check. The stops that lost their page come first, because a notice has few lines. */
function listDoubts({ skippedCount, unplaced }: DeckReplacement): string[] {
  const followed = unplaced.filter(({ followers }) => followers.length > 0)
  const others = unplaced.filter(({ followers }) => followers.length === 0).map(({ page }) => quote(page))
  return [
    skippedCount > 0 &&
      `${formatCount(skippedCount, 'new page')} may belong to a page that you had left out. Such pages are skipped until you tick them.`,
    ...followed.map(
      ({ page, followers }) =>
        `Check the position of ${followers.map(quote).join(' and ')}. The page ${quote(page)} was not found.`,
    ),
    others.length > 0 && `Not found in the new PDF: ${others.join(', ')}.`,
    unplaced.some(({ page }) => hasNotes(page)) && 'The notes of a page that was not found are now in a skipped stop.',
  ].filter((line) => line !== false)
}

/** Without the old PDF, only the titles in the outline can tell which page is which. */
function recallDeck(draft: LectureDraft, file: string): Deck {
  const stops = listDraftStops(draft).filter(({ pdf }) => pdf?.file === file)
  const pages = Array.from({ length: Math.max(...stops.map(({ pdf }) => pdf?.page ?? 0)) }, (_, i) => {
    const title = stops.find(({ pdf }) => pdf?.page === i + 1)?.title ?? ''
    return { title, lines: [title] }
  })
  return { file, pages }
}

/** Replaces one PDF of the lecture in the editor by its new version. */
export async function replacePdf(file: string, chosen: File): Promise<void> {
  useNotices.getState().clearPageNotices()
  const { draftId, draft: before } = useLectureEditor.getState()
  const otherFiles = listPdfFiles(before ?? { sections: [] }).filter((other) => other !== file)
  await withDeck(chosen, otherFiles, async (next) => {
    const old = await readDeck(file, 'the old PDF').catch(() => 'missing' as const)
    const { draft, draftId: openId } = useLectureEditor.getState()
    if (old === undefined || draft === undefined || openId !== draftId) return
    const onlyTitles = { ...next, pages: next.pages.map(({ title }) => ({ title, lines: [title] })) }
    const replacement =
      old === 'missing' ? replaceDeck(draft, recallDeck(draft, file), onlyTitles) : replaceDeck(draft, old, next)
    if (!editDraft(() => replacement.draft)) return
    const { addedPages } = replacement
    const news =
      addedPages.length === 0
        ? 'The PDF has no new page.'
        : `The PDF has ${formatCount(addedPages.length, 'new page')}: page ${addedPages.join(', page ')}.`
    showDraftNotice(`Replaced the PDF with ${chosen.name}`, [news], UNDO)
    const doubts = listDoubts(replacement)
    // This notice stays while the lecturer moves the stops.
    if (doubts.length > 0)
      showInfoNotice('Check these stops', doubts, { ...NOTICE_UNTIL_PAGE_CHANGES, isPersistent: true })
  })
}
