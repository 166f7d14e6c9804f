import {
  endMarkedContent,
  type PDFDocument,
  PDFHexString,
  PDFName,
  PDFNumber,
  PDFOperator,
  PDFOperatorNames,
  type PDFPage,
  type PDFRef,
} from 'pdf-lib'

export type PdfTag = 'H1' | 'H2' | 'P' | 'Figure'

/** The structure tree of a PDF file, from which a screen reader gets the headings, the order and the alt text. */
export class PdfStructure {
  readonly #file: PDFDocument
  readonly #document: PDFRef
  readonly #elementsByPage = new Map<PDFPage, PDFRef[]>()

  constructor(file: PDFDocument) {
    this.#file = file
    this.#document = file.context.nextRef()
  }

  /** Makes everything that `draw` adds to the page one element of the tree. */
  addElement(page: PDFPage, tag: PdfTag, draw: () => void, altText?: string): void {
    const { context } = this.#file
    const elements = this.#elementsByPage.get(page) ?? []
    this.#elementsByPage.set(page, elements)
    const id = elements.length
    drawAsPdfMarkedContent(page, tag, `/MCID ${id}`, draw)
    const alt = altText === undefined ? {} : { Alt: PDFHexString.fromText(altText) }
    elements.push(
      context.register(context.obj({ Type: 'StructElem', S: tag, P: this.#document, Pg: page.ref, K: id, ...alt })),
    )
  }

  /** Writes the tree to the file. Call it once, after the last element. */
  finish(): void {
    const { context, catalog } = this.#file
    const pages = [...this.#elementsByPage]
    for (const [i, [page]] of pages.entries()) page.node.set(PDFName.of('StructParents'), PDFNumber.of(i))
    const parentTree = { Nums: pages.flatMap(([, elements], i) => [i, elements]) }
    const children = pages.flatMap(([, elements]) => elements)
    const root = context.register(context.obj({ Type: 'StructTreeRoot', K: this.#document, ParentTree: parentTree }))
    context.assign(this.#document, context.obj({ Type: 'StructElem', S: 'Document', P: root, K: children }))
    catalog.set(PDFName.of('StructTreeRoot'), root)
    catalog.set(PDFName.of('MarkInfo'), context.obj({ Marked: true }))
  }
}

/** Attaches `properties`, the entries of a PDF dictionary, to everything that `draw` adds to the page. */
export function drawAsPdfMarkedContent(page: PDFPage, tag: string, properties: string, draw: () => void): void {
  page.pushOperators(
    PDFOperator.of(PDFOperatorNames.BeginMarkedContentSequence, [PDFName.of(tag), `<<${properties}>>`]),
  )
  draw()
  page.pushOperators(endMarkedContent())
}
