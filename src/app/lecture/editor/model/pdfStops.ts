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
  readonly addedPages: readonly number[]
  /** The number of added pages that are skipped, because they may belong to a page that the lecturer had left out. */
  readonly skippedCount: number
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

/**
 * Returns whether a new page may show what the lecturer had left out, such as one more step of a solution. That is
 * possible if the page has the title of such a page or adjoins it, or if such a page was not found.
 */
function createSecrecyTest(
  draft: LectureDraft,
  old: Deck,
  next: Deck,
  matches: ReadonlyMap<number, number>,
): (page: number) => boolean {
  const shown = new Set(
    listDraftStops(draft).map(({ pdf, optional }) => !optional && pdf?.file === old.file && pdf.page),
  )
  const leftOut = old.pages.map((_, i) => i + 1).filter((page) => !shown.has(page))
  const known = [...matches.values()]
  return (page) => {
    const neighbors = [
      Math.max(...known.filter((other) => other < page)),
      Math.min(...known.filter((other) => other > page)),
    ]
    return leftOut.some((secret) => {
      const moved = matches.get(secret)
      return moved === undefined || neighbors.includes(moved) || titleOfPage(old, secret) === titleOfPage(next, page)
    })
  }
}

/**
 * Replaces a PDF by its new version. A page keeps its ID, its notes and the stops after it. The pages follow the order
 * of the new PDF, unless the lecturer has reordered them.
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

  const mayBeSecret = createSecrecyTest(draft, old, next, matches)
  const known = new Set(matches.values())
  const added = createPageStops(next).flatMap((stop, i) =>
    known.has(i + 1) ? [] : { ...stop, ...(mayBeSecret(i + 1) && { optional: true }) },
  )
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
    return [...earlier, { ...stop, title, pdf: { file: next.file, page } }, ...followers]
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
    skippedCount: added.filter(({ optional }) => optional).length,
    unplaced: sections
      .flat()
      .flatMap((group) => (group.stop && !newPageOf(group) ? { page: group.stop, followers: group.followers } : [])),
  }
}
