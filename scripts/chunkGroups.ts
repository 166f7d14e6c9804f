import type { Rolldown } from 'vite'
import { toModulePath } from './modulePath.ts'

/** The modules that may join the chunk `page`. The others belong to one lab or to a page that is loaded on demand. */
const SHARED_SOURCE =
  /src\/(?!(?:labs|protocols|narration|upgrade)\/(?!story\/)\w+\/|narration\/story\/jobFaults|sandbox\/(?!lazy)|experiments|ui\/(?:chart|diagram\/(?:TimeChart|timeChartSpacing|timeAxis)|exercise|page\/(?:use(?:Url|Page)State|useOmittedDetail|PageTimeline|CalculatorPage)|code-editor|formula\/formulaRuns)|store\/drafts\/(?:CodeDraftStore|EncryptedStorage|passwordLock|privateStorage)|labs\/ProblemFigureView|page-models|problems|assignments|cli|app\/(?!run-page\/LabRunPage))/
/** Several pages share the readers of lectures and of pasted input, and the results of whole runs, but a lesson needs none of them. */
const READERS =
  /src\/(?:upgrade\/(?:releasedLecture|releasedExample|upgradeScreenSuffix)|engine\/lecture\/|loading\/stored\/|loading\/(?:protocolCode|readLecture|lectureKeyStep)|engine\/text\/(?:pastedTable|ednJson)|engine\/linearizability\/readHistory|engine\/run\/(?:traceHash|simulation|result)\.)/
/** The search for states. Of all lessons, only those about threads run it without being asked. */
const CHECKER =
  /src\/engine\/checker\/(?:storage\/(?!plainData)|state(?:Space|Vector)|interleavings|successor|symmetry|actionExecutor|node(?:Transitions|Inputs)|operationHistories|trackedWorld|earlyTimeouts|memoryBudget)/
/** Only exports, formulas, encryption and the user's own code need these packages, so a lesson must not load them. */
const LARGE_PACKAGES =
  /noble\/ciphers|hashes\/(?:sha2|_u64|scrypt|pbkdf2|hmac)|katex|papaparse|pdf-lib|pdfjs-dist|idb-keyval|pako|acorn|quickjs|codemirror|lezer|style-mod|w3c-keyname|crelt|find-cluster-break/

/** A group whose `name` and `test` receive the result of `toModulePath` instead of the module id. */
interface ChunkGroup extends Omit<Rolldown.CodeSplittingGroup, 'name' | 'test'> {
  readonly name: string | ((path: string) => string | null)
  readonly test?: RegExp | ((path: string) => boolean)
}

// A page waits for all of its chunks and each chunk costs a request, so the number of chunks is kept small.
const CHUNK_GROUPS: readonly ChunkGroup[] = [
  { name: 'react', test: /node_modules\/(?:react|react-dom|scheduler)\//, priority: 4 },
  { name: 'start', tags: ['$initial'], priority: 3 },
  // The home page needs the styles of every lab for its thumbnails, but must not load the code of any lab.
  { name: 'figures', test: /src\/labs\/.*\.module\.css/, priority: 3 },
  // The home page shares these modules with the run page. This group keeps them out of the large `page`.
  {
    name: 'common',
    test: /\/(?:SharedSvgDefs|useTimelineKeyboardShortcuts|readTextFile|studyProgress|manualUrl|shareLinks|fnv1aHash|download)\.|lucide-react/,
    minShareCount: 2,
    priority: 3,
  },
  // The home page reads progress files with this code, and must not load `page` for it.
  {
    name: 'json',
    test: /\/(?:jsonDocument|jsonSyntaxError|jsonErrorCause|nestingDepth)\.ts$|jsonc-parser/,
    includeDependenciesRecursively: false,
    priority: 3,
  },
  // Only rings, charts and gauges need these curves.
  { name: 'shapes', test: /node_modules\/d3-(?:shape|path)\//, priority: 3 },
  { name: 'menus', test: /\/menuLibrary\.ts$/, priority: 3 },
  // Code shared by several labs. Any shared module that this group omits would join the chunk of one lab, and
  // the other labs would then load that lab too.
  {
    name: 'page',
    test: (path) =>
      path.includes('node_modules')
        ? !LARGE_PACKAGES.test(path)
        : SHARED_SOURCE.test(path) && !READERS.test(path) && !CHECKER.test(path),
    minShareCount: 2,
    priority: 2,
  },
  // Only three labs have an editor for the user's code.
  {
    name: 'editors',
    test: /src\/(?:ui\/code-editor\/(?!InputFilesEditor|WrittenFileList)|store\/drafts\/CodeDraftStore)/,
    minShareCount: 2,
    priority: 2,
  },
  { name: 'checker', test: CHECKER, priority: 2 },
  // Few lessons show a chart, and none has the timeline or the calculator of a lab page.
  { name: 'charts', test: /src\/ui\/(?:chart\/|page\/(?:PageTimeline|CalculatorPage))/, priority: 2 },
  // One chunk for each lab and its protocol, because they are always used together.
  { name: (path) => path.match(/(\w+)\/(?:protocol|views)\.ts$/)?.[1] ?? null, priority: 1 },
]

const LECTURE_PLAYER = /src\/app\/lecture\/routing\/lectureRoute\.ts$/
/** The features that may load the whole lecture player, because they open or edit lectures and assignments. */
const LECTURE_FEATURES =
  /src\/(?:assignments\/|app\/(?:(?:lecture|assignments|export|ink|pdf|teach)\/|practice\/own\/addOwnProblem))/

/** Lists the modules that are loaded on demand and then import the module `id`, directly or through other modules. */
function listLazyImporters(id: string, context: Rolldown.ChunkingContext): string[] {
  const importers = new Set([id])
  for (const known of importers) for (const other of context.getModuleInfo(known)?.importers ?? []) importers.add(other)
  return [...importers].filter((importer) => context.getModuleInfo(importer)?.dynamicImporters.length)
}

/** Returns the rules that divide the site's modules into chunks. `root` is the folder of the clone. */
export function createChunkGroups(root?: string): Rolldown.CodeSplittingGroup[] {
  const pathOf = (id: string) => toModulePath(id, root)
  // The features share different parts of the player, which would divide it into dozens of chunks.
  const lecturePlayer: Rolldown.CodeSplittingGroup = {
    test: (id) => pathOf(id).includes('src/'),
    name(id, context) {
      const importers = listLazyImporters(id, context).map(pathOf)
      const isPartOfPlayer = importers.some((path) => LECTURE_PLAYER.test(path))
      return isPartOfPlayer && importers.every((path) => LECTURE_FEATURES.test(path)) ? 'lecture' : null
    },
    includeDependenciesRecursively: false,
  }
  const groups = CHUNK_GROUPS.map(({ name, test, ...options }) => ({
    ...options,
    name: typeof name === 'string' ? name : (id: string) => name(pathOf(id)),
    test: test && ((id: string) => (test instanceof RegExp ? test.test(pathOf(id)) : test(pathOf(id)))),
  }))
  return [...groups, lecturePlayer]
}
