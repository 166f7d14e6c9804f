import { PDFName, PDFNumber, type PDFPageLeaf, type PDFRef } from 'pdf-lib'
import type { ElementSize } from '../../../ui/hooks/useElementSize.ts'
import { listPdfObjects } from '../../pdf/contentStreams.ts'
import type { PdfPageCopier } from '../../pdf/PdfPageCopier.ts'

/** A page as a form XObject, which another page can draw. It is upright, and its bottom left corner is the origin. */
export interface PageForm extends ElementSize {
  readonly ref: PDFRef
}

type Box = [left: number, bottom: number, right: number, top: number]

/** Viewers use this size for a page that has no valid size. */
const US_LETTER: Box = [0, 0, 612, 792]

/** pdf-lib's own `embedPage` ignores the crop box, the rotation and the transparency group. */
export function createPageForm(copier: PdfPageCopier, number: number): PageForm {
  const { page, content, resources } = copier.copyDrawing(number)
  const box = findVisibleBox(page)
  const [left, bottom, right, top] = box
  const quarterTurns = ((readNumbers(page, 'Rotate')[0] ?? 0) / 90) & 3
  const matrices = [
    [1, 0, 0, 1, -left, -bottom],
    [0, -1, 1, 0, -bottom, right],
    [-1, 0, 0, -1, right, top],
    [0, 1, -1, 0, top, -left],
  ]
  const group = page.get(PDFName.of('Group'))
  const form = resources.context.flateStream(content, {
    Type: 'XObject',
    Subtype: 'Form',
    BBox: box,
    Matrix: matrices[quarterTurns],
    Resources: resources,
    Group: group && copier.copyObject(group),
  })
  const [width, height] = quarterTurns % 2 === 0 ? [right - left, top - bottom] : [top - bottom, right - left]
  return { ref: resources.context.register(form), width, height }
}

const readNumbers = (page: PDFPageLeaf, key: string): number[] =>
  listPdfObjects(page.context.lookup(page.getInheritableAttribute(PDFName.of(key)))).flatMap((item) =>
    item instanceof PDFNumber ? item.asNumber() : [],
  )

const unlessEmpty = (box: Box): Box | undefined => (box[0] < box[2] && box[1] < box[3] ? box : undefined)

function readBox(page: PDFPageLeaf, key: string): Box | undefined {
  const [x1 = 0, y1 = 0, x2 = 0, y2 = 0] = readNumbers(page, key)
  return unlessEmpty([Math.min(x1, x2), Math.min(y1, y2), Math.max(x1, x2), Math.max(y1, y2)])
}

function findVisibleBox(page: PDFPageLeaf): Box {
  const media = readBox(page, 'MediaBox') ?? US_LETTER
  const crop = readBox(page, 'CropBox') ?? media
  const [left, bottom] = [Math.max(media[0], crop[0]), Math.max(media[1], crop[1])]
  return unlessEmpty([left, bottom, Math.min(media[2], crop[2]), Math.min(media[3], crop[3])]) ?? media
}
