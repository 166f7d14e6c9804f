import { PDFDict, PDFName, type PDFObject, PDFStream } from 'pdf-lib'
import { decodeContentStreams, decodePdfName, listResourcePaths, type ResourcePath } from './contentStreams.ts'

export interface UsedResource {
  readonly category: string
  readonly name: string
  readonly value: PDFObject
}

interface ResourceUsage {
  readonly used: readonly UsedResource[]
  /** The resources that a viewer takes from the enclosing page or form. */
  readonly inherited: readonly ResourcePath[]
}

const NO_USAGE: ResourceUsage = { used: [], inherited: [] }

/** Returns undefined unless `object` is a dictionary or a stream that has the entry. */
export function lookUpPdfEntry(object: PDFObject | undefined, key: string): PDFObject | undefined {
  const dictionary = object instanceof PDFStream ? object.dict : object
  return dictionary instanceof PDFDict ? dictionary.lookup(PDFName.of(key)) : undefined
}

/** Finds the resources that are drawn. Many programs give each page and form the resources of the whole document. */
export class UsedResourceFinder {
  readonly #usages = new Map<PDFObject, ResourceUsage>()
  readonly #indexes = new Map<PDFDict, ReadonlyMap<ResourcePath, UsedResource>>()

  findInPage(content: Uint8Array, resources: PDFObject | undefined): readonly UsedResource[] {
    return this.#findUsage(content, resources).used
  }

  /** Finds the resources of a form, a tiling pattern or a Type 3 font. */
  findInObject(object: PDFObject): readonly UsedResource[] {
    return this.#findUsageOfObject(object).used
  }

  #findUsageOfObject(object: PDFObject): ResourceUsage {
    let usage = this.#usages.get(object)
    if (usage !== undefined) return usage
    // A damaged form can draw itself.
    this.#usages.set(object, NO_USAGE)
    const streams = listContentStreams(object)
    usage =
      streams.length === 0
        ? NO_USAGE
        : this.#findUsage(decodeContentStreams(streams), lookUpPdfEntry(object, 'Resources'))
    this.#usages.set(object, usage)
    return usage
  }

  #findUsage(content: Uint8Array, resources: PDFObject | undefined): ResourceUsage {
    if (!(resources instanceof PDFDict)) return { used: [], inherited: [...listResourcePaths(content)] }
    const index = this.#indexResources(resources)
    const used: UsedResource[] = []
    const inherited: ResourcePath[] = []
    const paths = listResourcePaths(content)
    // The loop also visits the paths that it adds.
    for (const path of paths) {
      const resource = index.get(path)
      const object = resources.context.lookup(resource?.value)
      if (resource === undefined || object === undefined) {
        inherited.push(path)
        continue
      }
      used.push(resource)
      const softMask = lookUpPdfEntry(lookUpPdfEntry(object, 'SMask'), 'G')
      for (const inner of this.#findUsageOfObject(softMask ?? object).inherited) paths.add(inner)
    }
    return { used, inherited }
  }

  #indexResources(resources: PDFDict): ReadonlyMap<ResourcePath, UsedResource> {
    const known = this.#indexes.get(resources)
    if (known !== undefined) return known
    const index = new Map<ResourcePath, UsedResource>()
    for (const key of resources.keys()) {
      const [category, entries] = [key.decodeText(), resources.lookup(key)]
      for (const [entryKey, value] of entries instanceof PDFDict ? entries.entries() : []) {
        // pdf-lib decodes only the escapes that have uppercase digits.
        const name = decodePdfName(entryKey.decodeText())
        index.set(`${category}/${name}`, { category, name, value })
      }
    }
    this.#indexes.set(resources, index)
    return index
  }
}

function listContentStreams(object: PDFObject): (PDFObject | undefined)[] {
  const glyphs = lookUpPdfEntry(object, 'CharProcs')
  if (glyphs instanceof PDFDict) return glyphs.keys().map((name) => glyphs.lookup(name))
  const isForm = lookUpPdfEntry(object, 'Subtype') === PDFName.of('Form')
  return object instanceof PDFStream && (isForm || lookUpPdfEntry(object, 'PatternType')) ? [object] : []
}
