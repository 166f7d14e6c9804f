import { distinctItems } from '../text/collections.ts'
import type { LectureDocument, LectureStop, PdfPageReference } from './lecture.ts'

/** The bytes of a lecture's PDFs, by the name with which its stops refer to them. */
export type LecturePdfs = ReadonlyMap<string, Uint8Array>

export const PDF_PAGE_SCREEN = { at: '', claim: '', check: [] } as const

export const listPdfPages = ({ sections }: Pick<LectureDocument, 'sections'>): PdfPageReference[] =>
  sections.flatMap(({ stops }) => stops.flatMap(({ pdf }) => pdf ?? []))

export const listPdfFiles = (lecture: Pick<LectureDocument, 'sections'>): string[] =>
  distinctItems(listPdfPages(lecture).map(({ file }) => file))

export type PdfStop = LectureStop & { readonly kind: 'pdf' }

export const mapPdfStops = (lecture: LectureDocument, change: (stop: PdfStop) => PdfStop): LectureDocument => ({
  ...lecture,
  sections: lecture.sections.map((section) => ({
    ...section,
    stops: section.stops.map((stop) => (stop.kind === 'pdf' ? change(stop) : stop)),
  })),
})

export const mapPdfPages = (
  lecture: LectureDocument,
  change: (pdf: PdfPageReference) => PdfPageReference,
): LectureDocument => mapPdfStops(lecture, (stop) => ({ ...stop, pdf: change(stop.pdf) }))
