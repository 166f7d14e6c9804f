import { listPdfFiles } from '../../../engine/lecture/lecturePdfs.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { NOTICE_UNTIL_PAGE_CHANGES, showInfoNotice } from '../../../store/notices.ts'
import { countPdfPages } from '../../pdf/pdfPages.ts'
import { confirmPages } from './confirmPages.tsx'
import { formatTitleOrUntitled } from './draftList.ts'
import { editDraft, useLectureEditor } from './editorStore.ts'
import { type LectureDraft, listDraftStops } from './model/lectureDraft.ts'
import { type Deck, type DeckReplacement, hasNotes, leavesOutPages, matchDecks, replaceDeck } from './model/pdfStops.ts'
import { checkTotalSize, readDeck } from './readDeck.ts'

const quote = (stop: { readonly title: string }): string => `“${formatTitleOrUntitled(stop)}”`

/** Lists what the lecturer must check. The stops that lost their page come first, because a notice has few lines. */
function listDoubts({ unplaced }: DeckReplacement): string[] {
  const followed = unplaced.filter(({ followers }) => followers.length > 0)
  const others = unplaced.filter(({ followers }) => followers.length === 0).map(({ page }) => quote(page))
  return [
    ...followed.map(
      ({ page, followers }) =>
        `Check the position of ${followers.map(quote).join(' and ')}. The page ${quote(page)} was not found.`,
    ),
    others.length > 0 && `Not found in the new PDF: ${others.join(', ')}.`,
    unplaced.some(({ page }) => hasNotes(page)) && 'The notes of a page that was not found are now in a skipped stop.',
  ].filter((line) => line !== false)
}

const withOnlyTitles = (file: string, titles: readonly string[]): Deck => ({
  file,
  pages: titles.map((title) => ({ title, lines: [title] })),
})

/** Without the old PDF, only the titles in the outline can tell which page is which. */
function recallDeck(draft: LectureDraft, file: string): Deck {
  const stops = listDraftStops(draft).filter(({ pdf }) => pdf?.file === file)
  const length = Math.max(...stops.map(({ pdf }) => pdf?.page ?? 0))
  return withOnlyTitles(
    file,
    Array.from({ length }, (_, i) => stops.find(({ pdf }) => pdf?.page === i + 1)?.title ?? ''),
  )
}

/** Returns both versions in a form in which they can be compared, or undefined if the user cancels. */
async function readVersions(
  draft: LectureDraft,
  file: string,
  next: Deck,
  comparesPictures: boolean,
): Promise<readonly [Deck, Deck] | undefined> {
  const titles = next.pages.map(({ title }) => title)
  const old = await readDeck(file, 'the old PDF', comparesPictures).catch(() => 'missing' as const)
  if (old === 'missing') return [recallDeck(draft, file), withOnlyTitles(next.file, titles)]
  const drawn = old && comparesPictures ? await readDeck(next.file, 'the new PDF', true) : next
  return old && drawn && [old, drawn]
}

/** Returns the lecture's PDF of which a deck is probably a version: at least half of the smaller one is in both. */
export async function findEarlierVersion(draft: LectureDraft, next: Deck): Promise<Deck | undefined> {
  if (listPdfFiles(draft).includes(next.file)) return next
  for (const file of listPdfFiles(draft)) {
    const versions = await readVersions(draft, file, next, false)
    if (versions === undefined) continue
    const [old] = versions
    if (2 * matchDecks(...versions).size >= Math.min(old.pages.length, next.pages.length)) return old
  }
  return undefined
}

/** Replaces one PDF of the lecture in the editor by its new version. Throws an error with a message for the user. */
export async function replacePdfByDeck(file: string, next: Deck, name: string): Promise<void> {
  const { draftId, draft: before } = useLectureEditor.getState()
  if (before === undefined) return
  if (next.file === file) return void showInfoNotice(`The lecture already has this version of ${name}`, [])
  await checkTotalSize(listPdfFiles(before).map((other) => (other === file ? next.file : other)))
  const pageCount = await countPdfPages(file).catch(() => 0)
  const versions = await readVersions(before, file, next, leavesOutPages(before, file, pageCount))
  const { draft, draftId: openId } = useLectureEditor.getState()
  if (versions === undefined || draft === undefined || openId !== draftId) return
  const replacement = replaceDeck(draft, ...versions)
  if (!editDraft(() => replacement.draft)) return
  const { addedPages, unconfirmed } = replacement
  const news =
    addedPages.length === 0
      ? 'The PDF has no new page.'
      : `The PDF has ${formatCount(addedPages.length, 'new page')}: page ${addedPages.join(', page ')}.`
  await confirmPages(unconfirmed, `Replaced the PDF with ${name}`, news)
  const doubts = listDoubts(replacement)
  // This notice stays while the lecturer moves the stops.
  if (doubts.length > 0)
    showInfoNotice('Check these stops', doubts, { ...NOTICE_UNTIL_PAGE_CHANGES, isPersistent: true })
}
