import type { Rolldown } from 'vite'
import type { PackIndex } from '../../src/app/standalone/packedChunks.ts'
import { toModulePath } from '../modulePath.ts'
import { ENTRY_MODULE, findChunksWithModules, HOME_MODULES, modulesOfLab, RUN_MODULES } from '../routeModules.ts'
import { listWorkerNames } from '../workerStarts.ts'

export const PAGE_ENTRY = 'src/app/standalone/main.ts'
export const WORKER_ENTRY = 'src/app/standalone/workerMain.ts'

/** Smaller packs compress worse. With larger packs, a page unpacks more chunks that it does not need. */
const MAX_PACK_LENGTH = 60_000

/** The modules that every page of the single file loads besides those of its route. */
const START_MODULES =
  /\/(standalone\/main\.ts|SingleFileBars\.tsx|protectCodeDrafts\.ts|menuLibrary\.ts)$|virtual:bundled-files\.js$/

type Chunk = Rolldown.OutputChunk

const nameOf = ({ fileName }: Chunk): string => `./${fileName}`
const pathOf = ({ facadeModuleId, moduleIds }: Chunk): string => toModulePath(facadeModuleId ?? moduleIds.at(-1) ?? '')

function collectReachable(start: readonly Chunk[], listNext: (chunk: Chunk) => readonly Chunk[]): Set<Chunk> {
  const reached = new Set(start)
  for (const chunk of reached) for (const next of listNext(chunk)) reached.add(next)
  return reached
}

function fillPacks(chunks: readonly Chunk[]): Chunk[][] {
  const packs: Chunk[][] = []
  let length = Number.POSITIVE_INFINITY
  for (const chunk of chunks) {
    length += chunk.code.length
    if (length > MAX_PACK_LENGTH) {
      packs.push([])
      length = chunk.code.length
    }
    packs.at(-1)?.push(chunk)
  }
  return packs
}

/** The parentheses make the browser compile a chunk at once, instead of scanning it first and reading it again. */
const formatPack = (pack: readonly Chunk[]): string =>
  pack.map((chunk) => `packedChunks['${nameOf(chunk)}']=(function(require,exports){${chunk.code}\n});`).join('')

/** Divides the app's CommonJS chunks into the scripts that src/app/standalone/packedChunks.ts runs. */
export function packChunks(
  chunks: readonly Chunk[],
  labIds: readonly string[],
): { index: PackIndex; scripts: string[] } {
  const byFileName = new Map(chunks.map((chunk) => [chunk.fileName, chunk]))
  const findChunks = (fileNames: readonly string[]) => fileNames.flatMap((name) => byFileName.get(name) ?? [])
  function findEntry(path: string): Chunk {
    const entry = chunks.find((chunk) => `/${pathOf(chunk)}`.endsWith(`/${path}`))
    if (entry === undefined) throw new Error(`No chunk starts at ${path}`)
    return entry
  }

  const workerEntry = findEntry(WORKER_ENTRY)
  const workers = listWorkerNames().map((name) => ({ name, entry: findEntry(name) }))
  /** The common entry imports every worker, but runs only one. Any other chunk starts the workers that it names. */
  const listNeededInWorker = (chunk: Chunk): Chunk[] =>
    chunk === workerEntry
      ? findChunks(chunk.imports)
      : [
          ...findChunks([...chunk.imports, ...chunk.dynamicImports]),
          ...workers.filter(({ name }) => chunk.code.includes(name)).map(({ entry }) => entry),
        ]

  const chunksOfWorkers = workers.map(({ name, entry }) => ({
    name,
    needed: collectReachable([workerEntry, entry], listNeededInWorker),
  }))
  const routes = [START_MODULES, ENTRY_MODULE, HOME_MODULES, RUN_MODULES, ...labIds.map(modulesOfLab)]
  const chunksOfRoutes = routes.map((modules) =>
    collectReachable(findChunksWithModules(chunks, modules), ({ imports }) => findChunks(imports)),
  )
  const describeUsers = (chunk: Chunk): string =>
    [
      ...chunksOfRoutes.map((needed) => needed.has(chunk)),
      chunksOfWorkers.some(({ needed }) => needed.has(chunk)),
    ].join()

  // The chunks in a pack have the same users. Neighbors in the source are often used together, and compress well.
  const sorted = chunks.toSorted((a, b) => pathOf(a).localeCompare(pathOf(b), 'en'))
  const packs = [...Map.groupBy(sorted, describeUsers).values()].flatMap(fillPacks)
  const packsOfWorker = chunksOfWorkers.map(({ name, needed }) => [
    name,
    packs.flatMap((pack, i) => (pack.some((chunk) => needed.has(chunk)) ? i : [])),
  ])
  const index: PackIndex = {
    packs: packs.map((pack) => pack.map(nameOf)),
    pageEntry: nameOf(findEntry(PAGE_ENTRY)),
    workerEntry: nameOf(workerEntry),
    packsOfWorker: Object.fromEntries(packsOfWorker),
  }
  return { index, scripts: packs.map(formatPack) }
}
