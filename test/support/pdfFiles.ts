import { strFromU8 } from 'fflate'
import { decodePDFRawStream, PDFDocument, PDFName, PDFRawStream, type PDFRef } from 'pdf-lib'

/** Returns all objects of a PDF as text, with their streams decompressed. */
export async function dumpPdfObjects(bytes: Uint8Array): Promise<string> {
  const { context } = await PDFDocument.load(bytes, { updateMetadata: false })
  return context
    .enumerateIndirectObjects()
    .map(([, object]) =>
      object instanceof PDFRawStream
        ? `${object.dict.toString()}${strFromU8(decodePDFRawStream(object).decode(), true)}`
        : object.toString(),
    )
    .join('\n')
}

/**
 * Creates three pages that share one resource dictionary, as the pages from LibreOffice do. Page 2 has the solutions.
 * Everything that pages 1 and 3 draw contains `SHOWN`, and everything else contains `SECRET`.
 */
export async function createDeckWithSecrets(): Promise<PDFDocument> {
  const file = await PDFDocument.create()
  const { context, catalog } = file
  const resources = context.nextRef()
  const stream = (...parts: Parameters<typeof context.flateStream>) => context.register(context.flateStream(...parts))
  const secret = (name: string) => stream(`SECRET-${name}`)
  const pixels = { Subtype: 'Image', Height: 1, BitsPerComponent: 8, ColorSpace: 'DeviceGray' }
  const image = (data: string) => stream(data, { ...pixels, Width: data.length, Metadata: secret('image-metadata') })
  const form = (content: string, Resources?: PDFRef) =>
    stream(content, { Subtype: 'Form', BBox: [0, 0, 9, 9], Resources, PieceInfo: { Editor: secret('source') } })
  const glyphs = { F: stream('9 0 d0 /InGlyph Do') }
  context.assign(
    resources,
    context.obj({
      Font: {
        Sans: context.register(context.obj({ Type: 'Font', Subtype: 'Type1', BaseFont: 'Helvetica' })),
        Drawn: context.register(
          context.obj({ Type: 'Font', Subtype: 'Type3', CharProcs: glyphs, Resources: resources }),
        ),
      },
      XObject: {
        Outer: form('/Inner Do /Outer Do', resources),
        Inner: form('/In#2fForm Do'),
        'In/Form': image('SHOWN-in-form'),
        InPattern: image('SHOWN-in-pattern'),
        InMask: image('SHOWN-in-mask'),
        InGlyph: image('SHOWN-in-glyph'),
        // A font has the same name.
        Sans: image('SECRET-image'),
        Solution: form('(SECRET-form) Tj', resources),
      },
      Pattern: { Tiles: stream('/InPattern Do', { PatternType: 1, Resources: resources }) },
      ExtGState: { Masked: { SMask: { S: 'Luminosity', G: form('/InMask Do') } } },
    }),
  )
  const contents = [
    ['BT /Sans 12 Tf (SHOWN-first) Tj ET /Outer % a comment\n', 'Do'],
    ['BT /Sans 12 Tf (SECRET-text) Tj ET /Sans Do /Solution Do'],
    ['BT /Sans 12 Tf (SHOWN-third) Tj /Drawn 9 Tf ET /Pattern cs /Tiles scn /Masked gs'],
  ]
  const pages = contents.map((parts) => {
    const page = file.addPage([800, 450])
    page.node.set(PDFName.Resources, resources)
    page.node.set(PDFName.Contents, context.obj(parts.map((part) => stream(part))))
    for (const key of ['Thumb', 'Metadata', 'AA']) page.node.set(PDFName.of(key), secret(key))
    return page
  })
  const link = { Type: 'Annot', Subtype: 'Link', Contents: 'SECRET-comment', Dest: [pages[1]?.ref, 'Fit'] }
  pages[0]?.node.addAnnot(context.register(context.obj(link)))
  for (const key of ['Outlines', 'StructTreeRoot', 'Metadata']) catalog.set(PDFName.of(key), secret(key))
  file.addJavaScript('script', 'SECRET-script')
  await file.attach(new TextEncoder().encode('SECRET-attachment'), 'solutions.txt')
  return file
}
