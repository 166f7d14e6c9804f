import { OPS } from 'pdfjs-dist/legacy/build/pdf.mjs'

/** One drawing operation of pdf.js. */
export interface PdfOperation {
  readonly code: number
  readonly args: readonly unknown[]
}

/** The annotations that carry a remark. Boxes, highlights, stamps and pen strokes are part of the page. */
const COMMENT_TYPES: ReadonlySet<string> = new Set(['Text', 'Popup', 'FreeText', 'FileAttachment', 'Sound'])

const PAINTING_CODES: ReadonlySet<number> = new Set(
  Object.entries(OPS).flatMap(([name, code]) => (/^paint.*Image|^shadingFill$|^showText$/.test(name) ? code : [])),
)

const FILL_CODES: ReadonlySet<unknown> = new Set([
  OPS.fill,
  OPS.eoFill,
  OPS.fillStroke,
  OPS.eoFillStroke,
  OPS.closeFillStroke,
  OPS.closeEOFillStroke,
])

/** pdf.js describes a rectangle with rounded corners in fewer numbers than this, and a word in many more. */
const MAX_BOX_PATH_LENGTH = 48

/** A path that ends with `endPath` only clips. */
export const isPainting = ({ code, args }: PdfOperation): boolean =>
  PAINTING_CODES.has(code) || (code === OPS.constructPath && args[0] !== OPS.endPath)

const isFilledBox = ({ code, args: [paint, paths] }: PdfOperation): boolean =>
  code === OPS.constructPath &&
  FILL_CODES.has(paint) &&
  ((paths as ArrayLike<number>[])[0]?.length ?? 0) <= MAX_BOX_PATH_LENGTH

/**
 * Returns a function that gets the operations of a page in order, and says whether to run each. A typed comment keeps
 * its filled background, because the teacher may have used that box to cover an answer.
 */
export function createCommentFilter(
  annotations: readonly { readonly id: string; readonly subtype: string }[],
): (operation: PdfOperation) => boolean {
  const types = new Map(annotations.map(({ id, subtype }) => [id, subtype]))
  let type = ''
  let hasPainted = false
  return (operation) => {
    if (operation.code === OPS.beginAnnotation) {
      type = types.get(String(operation.args[0])) ?? ''
      hasPainted = false
    }
    if (!COMMENT_TYPES.has(type) || !isPainting(operation)) return true
    const isBackground = type === 'FreeText' && !hasPainted && isFilledBox(operation)
    hasPainted = true
    return isBackground
  }
}
