import { PDF_PAGE_SCREEN } from '../../../../engine/lecture/lecturePdfs.ts'
import type { PdfPageText } from '../../../pdf/pageText.ts'
import { createDraftLectureStop, type DraftLectureStop, type LectureDraft, listDraftStops } from './lectureDraft.ts'
import { matchPages } from './matchPages.ts'

/** A PDF whose pages have been read. */
export interface Deck {
  readonly file: string
  readonly pages: readonly PdfPageText[]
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

export interface DeckReplacement {
  readonly draft: LectureDraft
  readonly addedCount: number
  /** Whether the added pages are skipped, because one of them may be a page that the lecturer had left out. */
  readonly areAddedPagesSkipped: boolean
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

/**
 * Replaces a PDF by its new version. A page keeps its ID, its notes and the stops after it. The pages follow the order
 * of the new PDF, unless the lecturer has reordered them. A page that was not found stays only if it has notes, and is
 * then skipped.
 */
export function replaceDeck(draft: LectureDraft, old: Deck, next: Deck): DeckReplacement {
  const matches = matchPages(
    old.pages.map(({ lines }) => lines),
    next.pages.map(({ lines }) => lines),
  )
  const newPageOf = ({ page }: StopGroup) => matches.get(page ?? 0) ?? 0
  const sections = draft.sections.map(({ stops }) => groupByPage(stops, old.file))
  const found = sections.flat().filter(newPageOf)
  const isReordered = found.some(({ page = 0 }, i) => page < (found[i - 1]?.page ?? 0))
  const ordered = isReordered ? found : found.toSorted((a, b) => newPageOf(a) - newPageOf(b))

  const shown = new Set(
    listDraftStops(draft).map(({ pdf, optional }) => !optional && pdf?.file === old.file && pdf.page),
  )
  const areAddedPagesSkipped = old.pages.some((_, i) => !shown.has(i + 1) && !matches.has(i + 1))
  const known = new Set(matches.values())
  const addedPages = next.pages.map((_, i) => i + 1).filter((page) => !known.has(page))
  // A new page goes behind the nearest earlier page of the lecture, or else before the first page.
  const findAnchor = (page: number) => Math.max(0, ...found.map(newPageOf).filter((other) => other < page))
  const added = Map.groupBy(addedPages, findAnchor)
  const takeAdded = (anchor: number): DraftLectureStop[] => {
    const pages = added.get(anchor) ?? []
    added.delete(anchor)
    return pages.map((page) => ({ ...createPageStop(next, page), ...(areAddedPagesSkipped && { optional: true }) }))
  }

  function rebuild(slot: StopGroup): DraftLectureStop[] {
    const group = ordered[found.indexOf(slot)] ?? slot
    const { stop, followers } = group
    if (stop?.kind !== 'pdf') return followers
    const page = newPageOf(group)
    if (page === 0) return [...takeAdded(0), ...(hasNotes(stop) ? [{ ...stop, optional: true }] : []), ...followers]
    const title = stop.title === titleOfPage(old, stop.pdf.page) ? titleOfPage(next, page) : stop.title
    return [...takeAdded(0), { ...stop, title, pdf: { file: next.file, page } }, ...followers, ...takeAdded(page)]
  }
  return {
    draft: {
      ...draft,
      sections: draft.sections.map((section, i) => ({ ...section, stops: sections[i]?.flatMap(rebuild) ?? [] })),
    },
    addedCount: addedPages.length,
    areAddedPagesSkipped,
    unplaced: sections
      .flat()
      .flatMap((group) => (group.stop && !newPageOf(group) ? { page: group.stop, followers: group.followers } : [])),
  }
}
