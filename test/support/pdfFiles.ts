import { strFromU8 } from 'fflate'
import { decodePDFRawStream, PDFDocument, PDFName, PDFRawStream, PDFString } from 'pdf-lib'

/** Returns all objects of a PDF as text, with their streams decompressed. Pictures are left out. */
export async function dumpPdfObjects(bytes: Uint8Array): Promise<string> {
  const { context } = await PDFDocument.load(bytes, { updateMetadata: false })
  return context
    .enumerateIndirectObjects()
    .map(([, object]) =>
      object instanceof PDFRawStream && !object.dict.has(PDFName.of('BitsPerComponent'))
        ? `${object.dict.toString()}${strFromU8(decodePDFRawStream(object).decode(), true)}`
        : String(object instanceof PDFRawStream ? object.dict : object),
    )
    .join('\n')
}

export const text = (words: string, x: number, y: number, size = 16) =>
  `BT /Sans ${size} Tf ${x} ${y} Td (${words}) Tj ET`

export const box = (gray: number, x: number, y: number, width: number, height: number) =>
  `q ${gray} g ${x} ${y} ${width} ${height} re f Q`

export interface TestPage {
  /** Can use the font `/Sans`, the state `/Transparent`, the layer `/Hidden` and the form `/Form`. */
  readonly content?: string
  readonly form?: string
  readonly entries?: object
  /** The appearance of each annotation covers the whole page. */
  readonly annotations?: readonly { readonly type: string; readonly draws: string; readonly says?: string }[]
}

const PAGE_BOX = [0, 0, 480, 270]

/** Creates a PDF with pages of 480 by 270 points. `secret` goes into every part of the file that no page draws. */
export async function createPdf(pages: readonly TestPage[], secret?: string): Promise<Uint8Array> {
  const file = await PDFDocument.create()
  const { context, catalog } = file
  const layer = context.register(context.obj({ Type: 'OCG', Name: PDFString.of(secret ?? 'Layer') }))
  catalog.set(PDFName.of('OCProperties'), context.obj({ OCGs: [layer], D: { OFF: [layer] } }))
  const Resources = {
    Font: { Sans: context.register(context.obj({ Type: 'Font', Subtype: 'Type1', BaseFont: 'Helvetica' })) },
    ExtGState: { Transparent: { ca: 0 }, Multiply: { BM: 'Multiply' } },
    Properties: { Hidden: layer },
  }
  const addForm = (content: string, entries = {}) =>
    context.register(context.flateStream(content, { Subtype: 'Form', BBox: PAGE_BOX, Resources, ...entries }))
  for (const { content = '', form = '', entries = {}, annotations = [] } of pages) {
    const { node } = file.addPage([480, 270])
    const Form = addForm(form, { Matrix: [1, 0, 0, 1, 20, 10], Group: { S: 'Transparency', I: true } })
    const all = {
      Resources: { ...Resources, XObject: { Form } },
      Contents: context.register(context.flateStream(content)),
      Metadata: context.register(context.flateStream(secret ?? '')),
      Annots: annotations.map(({ type, draws, says = secret ?? '' }) => {
        const fields = { Subtype: type, Rect: PAGE_BOX, QuadPoints: [0, 270, 480, 270, 0, 0, 480, 0] }
        return context.register(context.obj({ ...fields, Contents: PDFString.of(says), AP: { N: addForm(draws) } }))
      }),
      ...entries,
    }
    for (const [name, value] of Object.entries(all)) node.set(PDFName.of(name), context.obj(value))
  }
  if (secret === undefined) return file.save()
  file.setTitle(secret)
  file.addJavaScript('script', secret)
  await file.attach(new TextEncoder().encode(secret), 'solutions.txt')
  return file.save()
}
