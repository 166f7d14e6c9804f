import type { PdfPageReference } from '../../../../engine/lecture/lecture.ts'
import { PDF_PAGE_SCREEN } from '../../../../engine/lecture/lecturePdfs.ts'
import type { PdfPageText } from '../../../pdf/pageText.ts'
import {
  createDraftLectureStop,
  type DraftItemId,
  type DraftLectureStop,
  type LectureDraft,
  listDraftStops,
} from './lectureDraft.ts'
import { matchPages } from './matchPages.ts'

export interface DeckPage extends PdfPageText {
  /** Undefined if the page has not been drawn. It then counts as changed. */
  readonly pictureHash?: string
}

/** A PDF whose pages have been read. */
export interface Deck {
  readonly file: string
  readonly pages: readonly DeckPage[]
}

const titleOfPage = ({ pages }: Deck, page: number): string => pages[page - 1]?.title || `Page ${page}`

const createPageStop = (deck: Deck, page: number): DraftLectureStop =>
  createDraftLectureStop({
    kind: 'pdf',
    title: titleOfPage(deck, page),
    pdf: { file: deck.file, page },
    beats: [{ ...PDF_PAGE_SCREEN, kind: 'plain' }],
  })

export const createPageStops = (deck: Deck): DraftLectureStop[] => deck.pages.map((_, i) => createPageStop(deck, i + 1))

/** A page that stays skipped until the teacher has seen its picture and ticked it. */
export interface UnconfirmedPage {
  readonly stopId: DraftItemId
  readonly pdf: PdfPageReference
  /** The state of the page's earlier version. A new page has none. */
  readonly before?: 'shown' | 'skipped'
  /** Whether the page has the text of a page that was shown, except for a page number, and of no page that was not. */
  readonly hasShownText?: boolean
}

export interface DeckReplacement {
  readonly draft: LectureDraft
  readonly addedPages: readonly number[]
  /** The changed and new pages, if the lecture leaves out any page. They are skipped in `draft`. */
  readonly unconfirmed: readonly UnconfirmedPage[]
  /** The pages that the new PDF does not have, each with the stops that followed it. */
  readonly unplaced: readonly { readonly page: DraftLectureStop; readonly followers: readonly DraftLectureStop[] }[]
}

/** A page of the replaced PDF, and the other stops up to its next page. The first group of a section may have no page. */
interface StopGroup {
  readonly stop?: DraftLectureStop | undefined
  readonly page?: number | undefined
  readonly followers: DraftLectureStop[]
}

function groupByPage(stops: readonly DraftLectureStop[], file: string): StopGroup[] {
  const groups: StopGroup[] = [{ followers: [] }]
  for (const stop of stops) {
    if (stop.pdf?.file === file) groups.push({ stop, page: stop.pdf.page, followers: [] })
    else groups.at(-1)?.followers.push(stop)
  }
  return groups
}

export const hasNotes = ({ beats }: DraftLectureStop): boolean => beats.some(({ notes }) => notes)

/** The stop has no page, so the lecture no longer needs the old PDF. Its title must not quote a skipped page. */
const createStopForNotes = ({ id, beats }: DraftLectureStop, page: number): DraftLectureStop => ({
  id,
  kind: 'text',
  title: `Notes of the old page ${page}`,
  optional: true,
  beats,
})

/** Whether the lecture skips any page, or lacks one of the pages of this PDF. */
export function leavesOutPages(draft: LectureDraft, file: string, pageCount: number): boolean {
  const stops = listDraftStops(draft)
  const included = new Set(stops.flatMap(({ pdf }) => (pdf?.file === file ? pdf.page : [])))
  return included.size < pageCount || stops.some(({ pdf, optional }) => pdf && optional)
}

/** A footer may count the pages or, in Beamer, the frames. It is the first or the last line. */
const formatWithoutPageNumber = ({ lines }: DeckPage): string =>
  lines.map((line, i) => (i === 0 || i === lines.length - 1 ? line.replace(/\d+( ?\/ ?\d+)?$/, '#') : line)).join('\n')

function createShownTextTest(draft: LectureDraft, old: Deck, next: Deck): (page: number) => boolean {
  const shown = new Set(
    listDraftStops(draft).map(({ pdf, optional }) => !optional && pdf?.file === old.file && pdf.page),
  )
  const pagesByText = Map.groupBy(old.pages.keys(), (i) => formatWithoutPageNumber(old.pages[i] as DeckPage))
  const texts = next.pages.map(formatWithoutPageNumber)
  return (page) => pagesByText.get(texts[page - 1] ?? '')?.every((i) => shown.has(i + 1)) === true
}

/** Maps the number of each page to its number in a new version. A unique picture is better evidence than the text. */
export function matchDecks(old: Deck, next: Deck): Map<number, number> {
  const groupByPicture = ({ pages }: Deck) => Map.groupBy(pages.keys(), (i) => pages[i]?.pictureHash)
  const newIndexes = groupByPicture(next)
  const samePictures = [...groupByPicture(old)].flatMap(([hash, [i, ...others]]) => {
    const [j, ...newOthers] = (hash !== undefined && newIndexes.get(hash)) || []
    return i === undefined || j === undefined || others.length + newOthers.length > 0 ? [] : [[i, j] as const]
  })
  const listTexts = ({ pages }: Deck) => pages.map(({ lines }) => lines)
  return matchPages(listTexts(old), listTexts(next), samePictures)
}

/**
 * Replaces a PDF by its new version. A page keeps its ID, its notes and the stops after it. The pages follow the order
 * of the new PDF, unless the lecturer has reordered them.
 */
export function replaceDeck(draft: LectureDraft, old: Deck, next: Deck): DeckReplacement {
  const matches = matchDecks(old, next)
  const newPageOf = ({ page }: StopGroup) => matches.get(page ?? 0) ?? 0
  const sections = draft.sections.map(({ stops }) => groupByPage(stops, old.file))
  const found = sections.flat().filter(newPageOf)
  const isReordered = found.some(({ page = 0 }, i) => page < (found[i - 1]?.page ?? 0))
  const ordered = isReordered ? found : found.toSorted((a, b) => newPageOf(a) - newPageOf(b))

  // Text cannot tell an exercise from its solution, so only the teacher can say that a changed page is safe to show.
  const needsConfirmation = leavesOutPages(draft, old.file, old.pages.length)
  const hasShownText = createShownTextTest(draft, old, next)
  const unconfirmed: UnconfirmedPage[] = []
  function skipUntilConfirmed(stop: DraftLectureStop, before?: UnconfirmedPage['before']): DraftLectureStop {
    if (!needsConfirmation || !stop.pdf) return stop
    unconfirmed.push({ stopId: stop.id, pdf: stop.pdf, before, hasShownText: hasShownText(stop.pdf.page) })
    return { ...stop, optional: true }
  }
  const isUnchanged = (oldPage: number): boolean => {
    const picture = old.pages[oldPage - 1]?.pictureHash
    return picture !== undefined && picture === next.pages[(matches.get(oldPage) ?? 0) - 1]?.pictureHash
  }
  // A page that the lecturer has removed stays out, unless it has changed.
  const known = new Set(
    [...matches].flatMap(([from, to]) => (isUnchanged(from) || found.some(({ page }) => page === from) ? to : [])),
  )
  const added = createPageStops(next).flatMap((stop, i) => (known.has(i + 1) ? [] : skipUntilConfirmed(stop)))
  // A new page goes behind the nearest earlier page of the lecture, or else before the first page.
  const addedAfter = Map.groupBy(added, ({ pdf }) =>
    Math.max(0, ...found.map(newPageOf).filter((other) => other < (pdf?.page ?? 0))),
  )
  const waiting = [...(addedAfter.get(0) ?? [])]

  function rebuild(slot: StopGroup): DraftLectureStop[] {
    const group = ordered[found.indexOf(slot)] ?? slot
    const { stop, followers } = group
    if (stop?.kind !== 'pdf') return followers
    const page = newPageOf(group)
    // A new page takes the position of a page that was not found, so the followers move as little as possible.
    if (page === 0)
      return [
        ...waiting.splice(0, 1),
        ...(hasNotes(stop) ? [createStopForNotes(stop, stop.pdf.page)] : []),
        ...followers,
      ]
    const title = stop.title === titleOfPage(old, stop.pdf.page) ? titleOfPage(next, page) : stop.title
    const earlier = waiting.splice(0, waiting.length, ...(addedAfter.get(page) ?? []))
    addedAfter.delete(page)
    const moved = { ...stop, title, pdf: { file: next.file, page } }
    const before = stop.optional ? 'skipped' : 'shown'
    return [...earlier, isUnchanged(stop.pdf.page) ? moved : skipUntilConfirmed(moved, before), ...followers]
  }
  const rebuildSection = (groups: readonly StopGroup[] = []) => [
    ...groups.flatMap(rebuild),
    ...(groups.length > 1 ? waiting.splice(0) : []),
  ]
  return {
    draft: {
      ...draft,
      sections: draft.sections.map((section, i) => ({ ...section, stops: rebuildSection(sections[i]) })),
    },
    addedPages: added.flatMap(({ pdf }) => pdf?.page ?? []),
    unconfirmed: unconfirmed.toSorted((a, b) => a.pdf.page - b.pdf.page),
    unplaced: sections
      .flat()
      .flatMap((group) => (group.stop && !newPageOf(group) ? { page: group.stop, followers: group.followers } : [])),
  }
}
