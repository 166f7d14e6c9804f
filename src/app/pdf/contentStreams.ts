import { strFromU8 } from 'fflate'
import {
  decodePDFRawStream,
  mergeIntoTypedArray,
  PDFArray,
  PDFDict,
  PDFName,
  PDFNumber,
  type PDFObject,
  PDFRawStream,
} from 'pdf-lib'

/** A few compressed bytes can expand to gigabytes. The most detailed plots need a few megabytes. */
const MAX_CONTENT_MB = 100
const MAX_CONTENT_BYTES = MAX_CONTENT_MB * 2 ** 20
/** pdf-lib allocates as many bytes as are requested, even for a tiny stream. */
const CHUNK_BYTES = 2 ** 16
const LINE_BREAK = Uint8Array.of(10)

/** Returns the elements of an array, or else a list of the one object. */
export const listPdfObjects = (object: PDFObject | undefined): (PDFObject | undefined)[] =>
  object instanceof PDFArray ? object.asArray().map((_, i) => object.lookup(i)) : [object]

/** Returns the drawing commands of several streams, one after the other. */
export function decodeContentStreams(streams: readonly (PDFObject | undefined)[]): Uint8Array {
  const parts: Uint8Array[] = []
  let length = 0
  for (const stream of streams) {
    if (!(stream instanceof PDFRawStream) || stream.contents.length === 0) continue
    // pdf-lib would ignore the predictor, and return wrong commands.
    if (hasPredictor(stream)) throw new Error('a page of the PDF has an unsupported compression. Export the PDF again.')
    const decoded = decodePDFRawStream(stream)
    for (let part = decoded.getBytes(CHUNK_BYTES); part.length > 0; part = decoded.getBytes(CHUNK_BYTES)) {
      length += part.length
      if (length > MAX_CONTENT_BYTES)
        throw new Error(`a page of the PDF has more than ${MAX_CONTENT_MB} MB of drawings.`)
      parts.push(Uint8Array.from(part))
    }
    parts.push(LINE_BREAK)
  }
  return mergeIntoTypedArray(...parts)
}

const hasPredictor = ({ dict }: PDFRawStream): boolean =>
  listPdfObjects(dict.lookup(PDFName.of('DecodeParms'))).some((parameters) => {
    const predictor = parameters instanceof PDFDict && parameters.lookup(PDFName.of('Predictor'))
    return predictor instanceof PDFNumber && predictor.asNumber() > 1
  })

/** The category of a resource and its name, such as `XObject/Im4`. */
export type ResourcePath = `${string}/${string}`

const CATEGORY_OF_OPERATOR: Readonly<Record<string, string>> = {
  Do: 'XObject',
  Tf: 'Font',
  gs: 'ExtGState',
  sh: 'Shading',
  scn: 'Pattern',
  SCN: 'Pattern',
  BDC: 'Properties',
  DP: 'Properties',
}

/** These color spaces apply although no command names them. */
const DEFAULT_COLOR_SPACES = ['ColorSpace/DefaultGray', 'ColorSpace/DefaultRGB', 'ColorSpace/DefaultCMYK'] as const

const GAP = String.raw`(?:[\0\t\n\f\r ]|%[^\r\n]{0,1000}[\r\n])+`
const OPERATOR = Object.keys(CATEGORY_OF_OPERATOR).join('|')
/** Matches a name, and the operator that follows it. A font's size is between the two. */
const NAME_PATTERN = new RegExp(
  String.raw`/([^\0\t\n\f\r ()<>[\]{}/%]*)(?:${GAP}(?:[-+.\d]+(?:${GAP})?)?(${OPERATOR}))?`,
  'g',
)

export const decodePdfName = (name: string): string =>
  name.replace(/#([\da-f]{2})/gi, (_, hex: string) => String.fromCodePoint(Number.parseInt(hex, 16)))

/**
 * Lists the resources that drawing commands name. It searches instead of parsing, because the end of an inline image is
 * ambiguous, and a parser that loses its position there would miss the resources of the rest of the page.
 */
export function listResourcePaths(content: Uint8Array): Set<ResourcePath> {
  const paths = new Set<ResourcePath>(DEFAULT_COLOR_SPACES)
  // Any other name may be a color space, which an inline image names without an operator.
  for (const [, name = '', operator = ''] of strFromU8(content, true).matchAll(NAME_PATTERN))
    paths.add(`${CATEGORY_OF_OPERATOR[operator] ?? 'ColorSpace'}/${decodePdfName(name)}`)
  return paths
}
