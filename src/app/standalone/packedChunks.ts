// The single file holds the app's chunks in compressed packs. A pack is a script that defines some chunks, and it is
// unpacked only when one of them is needed.
import { gunzipSync, strFromU8 } from 'fflate'

/** Separates the packs, which are Base64. The first pack holds the `PackIndex`. */
export const PACK_SEPARATOR = ' '

/** A chunk's name is the argument with which other chunks call `require`. */
export interface PackIndex {
  /** The names of the chunks in each pack. */
  readonly packs: readonly (readonly string[])[]
  readonly pageEntry: string
  readonly workerEntry: string
  /** The indexes of the packs that each worker can need, by the worker's name. */
  readonly packsOfWorker: Readonly<Record<string, readonly number[]>>
}

type Chunk = (require: (name: string) => object, exports: object) => void

export interface LoaderGlobals {
  /** Each pack adds its chunks to this object. */
  packedChunks?: Record<string, Chunk>
  getWorkerScriptUrl?: (name: string) => string
}

function unpackBytes(base64: string): Uint8Array<ArrayBuffer> {
  const binary = atob(base64)
  const bytes = new Uint8Array(binary.length)
  for (let i = 0; i < bytes.length; i++) bytes[i] = binary.charCodeAt(i)
  // `require` and `new Worker` cannot wait for a `DecompressionStream`.
  return gunzipSync(bytes) as Uint8Array<ArrayBuffer>
}

export const unpack = (base64: string): string => strFromU8(unpackBytes(base64))

/** Runs a chunk and the chunks that it requires. Workers get this function as text, so it must use no outer name. */
function runChunks(entry: string, loadChunk: (name: string) => Chunk): void {
  const exportsByName = new Map<string, object>()
  function requireChunk(name: string): object {
    const known = exportsByName.get(name)
    if (known) return known
    // Exports are getters. V8 inlines them only if no other object with this prototype has a getter of the same name.
    const exports: object = Object.create({})
    exportsByName.set(name, exports)
    try {
      loadChunk(name)(requireChunk, exports)
    } catch (error) {
      exportsByName.delete(name)
      throw error
    }
    return exports
  }
  requireChunk(entry)
}

/** The page's Content Security Policy allows each pack by its hash, so a damaged pack does not run. */
function runScript(textContent: string): void {
  const script = Object.assign(document.createElement('script'), { textContent })
  document.head.append(script)
  // Otherwise, a copy from the browser's “Save page” would contain the pack twice.
  script.remove()
}

export function startPackedApp(app: string): void {
  const [packedIndex = '', ...packs] = app.split(PACK_SEPARATOR)
  const index: PackIndex = JSON.parse(unpack(packedIndex))
  const packOfChunk = new Map(index.packs.flatMap((names, i) => names.map((name) => [name, packs[i]])))
  const packedChunks: Record<string, Chunk> = {}
  const packBlobs: Blob[] = []
  const workerScriptUrls: Record<string, string> = {}

  function loadChunk(name: string): Chunk {
    if (!(name in packedChunks)) runScript(unpack(packOfChunk.get(name) ?? ''))
    const chunk = packedChunks[name]
    if (chunk === undefined) throw new Error('This file is damaged. Download it again.')
    return chunk
  }

  /** The Content Security Policy lets a worker load no further script, so it starts with every pack that it can need. */
  function createWorkerScript(name: string): Blob {
    const scripts = (index.packsOfWorker[name] ?? []).map(
      (i) => (packBlobs[i] ??= new Blob([unpackBytes(packs[i] ?? '')])),
    )
    const start = `(${String(runChunks)})('${index.workerEntry}', (name) => packedChunks[name])`
    return new Blob(['self.packedChunks = {};', ...scripts, start], { type: 'text/javascript' })
  }

  Object.assign(globalThis, {
    packedChunks,
    getWorkerScriptUrl: (name) => (workerScriptUrls[name] ??= URL.createObjectURL(createWorkerScript(name))),
  } satisfies LoaderGlobals)
  runChunks(index.pageEntry, loadChunk)
}
