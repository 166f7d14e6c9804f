import { distinctItems } from '../text/collections.ts'
import type { LectureDocument, LectureStop, PdfPageReference } from './lecture.ts'

/** The bytes of a lecture's PDFs, by the name with which its stops refer to them. */
export type LecturePdfs = ReadonlyMap<string, Uint8Array>

export const PDF_PAGE_SCREEN = { at: '', claim: '', check: [] } as const

export const listPdfPages = ({ sections }: Pick<LectureDocument, 'sections'>): PdfPageReference[] =>
  sections.flatMap(({ stops }) => stops.flatMap(({ pdf }) => pdf ?? []))

export const listPdfFiles = (lecture: Pick<LectureDocument, 'sections'>): string[] =>
  distinctItems(listPdfPages(lecture).map(({ file }) => file))

const mapStops = (lecture: LectureDocument, change: (stops: readonly LectureStop[]) => LectureStop[]) => ({
  ...lecture,
  sections: lecture.sections.map((section) => ({ ...section, stops: change(section.stops) })),
})

export const mapPdfPages = (
  lecture: LectureDocument,
  change: (pdf: PdfPageReference) => PdfPageReference,
): LectureDocument =>
  mapStops(lecture, (stops) => stops.map((stop) => (stop.kind === 'pdf' ? { ...stop, pdf: change(stop.pdf) } : stop)))

/** A skipped page may hold solutions, and so may its title. */
export const withoutSkippedPdfPages = (lecture: LectureDocument): LectureDocument =>
  mapStops(lecture, (stops) => stops.filter(({ kind, optional }) => kind !== 'pdf' || !optional))
