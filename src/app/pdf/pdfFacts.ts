import * as v from 'valibot'
import { DraftStore } from '../../store/drafts/DraftStore.ts'

const factsSchema = v.object({
  pageCount: v.number(),
  /** Whether the PDF has comments, boxes over its pages, attachments, or text that no page shows. */
  hasHiddenContent: v.boolean(),
})

export type PdfFacts = v.InferOutput<typeof factsSchema>

/** By the name of the PDF. The facts are stored, because `inspectPdf` must draw every page to find them. */
export const storedPdfFacts = new DraftStore<PdfFacts>('pdfFacts.', v.parser(factsSchema))
