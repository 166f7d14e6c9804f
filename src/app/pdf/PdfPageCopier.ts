import {
  ParseSpeeds,
  PDFArray,
  PDFDict,
  PDFDocument,
  PDFName,
  PDFNull,
  type PDFObject,
  PDFPage,
  PDFPageLeaf,
  PDFRawStream,
  PDFRef,
} from 'pdf-lib'
import { decodeContentStreams, listPdfObjects } from './contentStreams.ts'
import { lookUpPdfEntry, type UsedResource, UsedResourceFinder } from './UsedResourceFinder.ts'

/** The entries of a page that affect its appearance, besides its content and resources. */
const PAGE_KEYS = ['MediaBox', 'CropBox', 'BleedBox', 'TrimBox', 'ArtBox', 'Rotate', 'UserUnit', 'Group']

/** The entries of an image, form or font that hold metadata, the editor's source data, actions or other files. */
const OMITTED_KEY =
  /^(?:Metadata|PieceInfo|LastModified|PTEX\..*|StructParents?|AF|AA|OPI|Ref|Alternates|F|FFilter|FDecodeParms)$/

/** No drawing needs an object of these types, and a reference to one could lead to the whole document. */
const OMITTED_TYPE = /^\/(?:Catalog|Pages?|Annot|Action|Filespec|EmbeddedFile|Metadata|StructElem|StructTreeRoot)$/

/**
 * Copies only what pages draw from an untrusted PDF into another document. A font or image is copied once for all
 * pages. pdf-lib's own `copyPages` follows every reference, so it also copies comments and the content of other pages.
 */
export class PdfPageCopier {
  readonly #source: PDFDocument
  readonly #target: PDFDocument
  readonly #finder = new UsedResourceFinder()
  readonly #copies = new Map<PDFRef, PDFRef>()
  readonly #hiddenLayers: ReadonlySet<PDFObject | undefined>
  #pageNumber = 0

  static async open(bytes: Uint8Array, target: PDFDocument): Promise<PdfPageCopier> {
    const options = { ignoreEncryption: true, updateMetadata: false, parseSpeed: ParseSpeeds.Fast }
    const source = await PDFDocument.load(bytes, options).catch(() => undefined)
    if (source?.isEncrypted)
      throw new Error('the PDF is encrypted. Export it again without a password or restrictions.')
    if (!lookUpPdfEntry(source?.catalog, 'Pages') || source === undefined)
      throw new Error('the PDF is damaged. Export it again.')
    return new PdfPageCopier(source, target)
  }

  private constructor(source: PDFDocument, target: PDFDocument) {
    this.#source = source
    this.#target = target
    this.#hiddenLayers = new Set(listHiddenLayers(source))
  }

  /** Appends a page to the target. The first page has the number 1. */
  appendPage(number: number): void {
    const { context } = this.#target
    const { page, content, resources } = this.copyDrawing(number)
    const copy = PDFPageLeaf.fromMapWithContext(new Map([[PDFName.Type, PDFName.Page]]), context)
    for (const key of PAGE_KEYS.map(PDFName.of)) {
      const value = page.getInheritableAttribute(key)
      if (value !== undefined) copy.set(key, this.copyObject(value))
    }
    copy.set(PDFName.Resources, resources)
    copy.set(PDFName.Contents, context.register(context.flateStream(content)))
    this.#target.addPage(PDFPage.of(copy, context.register(copy), this.#target))
  }

  /** Copies the resources that a page draws. Also returns the original page and its drawing commands. */
  copyDrawing(number: number): { page: PDFPageLeaf; content: Uint8Array; resources: PDFDict } {
    const page = this.#source.getPages()[number - 1]?.node
    if (page === undefined) throw new Error(`the PDF has no page ${number}.`)
    this.#pageNumber = number
    const content = decodeContentStreams(listPdfObjects(page.lookup(PDFName.Contents)))
    const resources = page.context.lookup(page.getInheritableAttribute(PDFName.Resources))
    return { page, content, resources: this.#copyResources(this.#finder.findInPage(content, resources)) }
  }

  copyObject(object: PDFObject): PDFObject {
    if (object instanceof PDFRef) return this.#copyReference(object)
    if (object instanceof PDFArray)
      return this.#target.context.obj(object.asArray().map((item) => this.copyObject(item)))
    if (object instanceof PDFRawStream)
      return PDFRawStream.of(this.#copyDictionary(object.dict, object), object.contents)
    return object instanceof PDFDict ? this.#copyDictionary(object, object) : object
  }

  #copyReference(reference: PDFRef): PDFObject {
    const known = this.#copies.get(reference)
    if (known !== undefined) return known
    const object = this.#source.context.lookup(reference)
    const type = lookUpPdfEntry(object, 'Type')
    if (object === undefined || (type instanceof PDFName && OMITTED_TYPE.test(type.asString()))) return PDFNull
    if (this.#hiddenLayers.has(object))
      throw new Error(
        `page ${this.#pageNumber} of the PDF has a hidden layer, which students could switch on. Skip that page, or export the PDF without hidden layers.`,
      )
    const copy = this.#target.context.nextRef()
    this.#copies.set(reference, copy)
    this.#target.context.assign(copy, this.copyObject(object))
    if (type === PDFName.of('OCG')) declareLayer(this.#target, copy)
    return copy
  }

  /** @param owner the stream that has the dictionary, or else the dictionary itself. */
  #copyDictionary(dictionary: PDFDict, owner: PDFObject): PDFDict {
    const copy = this.#target.context.obj({})
    for (const [key, value] of dictionary.entries()) {
      const name = key.decodeText()
      if (name === 'Resources') copy.set(key, this.#copyResources(this.#finder.findInObject(owner)))
      else if (name === 'CharProcs') copy.set(key, this.#copyGlyphs(dictionary.lookup(key)))
      else if (!OMITTED_KEY.test(name)) copy.set(key, this.copyObject(value))
    }
    return copy
  }

  /** The keys are the names of glyphs, so even a key such as `F` stays. */
  #copyGlyphs(glyphs: PDFObject | undefined): PDFDict {
    const copy = this.#target.context.obj({})
    for (const [name, glyph] of glyphs instanceof PDFDict ? glyphs.entries() : [])
      copy.set(name, this.copyObject(glyph))
    return copy
  }

  #copyResources(resources: readonly UsedResource[]): PDFDict {
    const { context } = this.#target
    const copy = context.obj({})
    for (const { category, name, value } of resources) {
      const entries = copy.lookupMaybe(PDFName.of(category), PDFDict) ?? context.obj({})
      entries.set(PDFName.of(name), this.copyObject(value))
      copy.set(PDFName.of(category), entries)
    }
    return copy
  }
}

/** Lists the optional content groups that a viewer hides when it opens the document. */
function listHiddenLayers({ catalog }: PDFDocument): (PDFObject | undefined)[] {
  const properties = lookUpPdfEntry(catalog, 'OCProperties')
  const defaults = lookUpPdfEntry(properties, 'D')
  const [on, off] = ['ON', 'OFF'].map((key) => new Set(listPdfObjects(lookUpPdfEntry(defaults, key))))
  const isOff = (state: PDFObject | undefined) => state === PDFName.of('OFF')
  return listPdfObjects(lookUpPdfEntry(properties, 'OCGs')).filter(
    (layer) =>
      off?.has(layer) ||
      (isOff(lookUpPdfEntry(defaults, 'BaseState')) && !on?.has(layer)) ||
      isOff(['Usage', 'View', 'ViewState'].reduce(lookUpPdfEntry, layer)),
  )
}

/** The catalog must list every layer. */
function declareLayer({ catalog, context }: PDFDocument, layer: PDFRef): void {
  const key = PDFName.of('OCProperties')
  const properties = catalog.lookupMaybe(key, PDFDict) ?? context.obj({ OCGs: [], D: {} })
  catalog.set(key, properties)
  properties.lookup(PDFName.of('OCGs'), PDFArray).push(layer)
}
