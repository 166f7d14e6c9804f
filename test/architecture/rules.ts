import type { Import } from './sources.ts'

/** Returns a message if an import violates the rule, and undefined otherwise. */
export type Rule = (edge: Import) => string | undefined

export const layers = [
  'engine',
  'sandbox',
  'protocols',
  'narration',
  'upgrade',
  'loading',
  'experiments',
  'scene',
  'problems',
  'page-models',
  'assignments',
  'store',
  'ui',
  'features',
  'labs',
  'app',
  'library',
  'cli',
] as const
export type Layer = (typeof layers)[number]

/** The package's public API. */
const LIBRARY_FILES = ['src/index.ts', 'src/libraryTypes.ts', 'src/libraryProtocolTypes.ts']

export const layerOf = (path: string) =>
  LIBRARY_FILES.includes(path) ? 'library' : layers.find((layer) => path.startsWith(`src/${layer}/`))

/**
 * Returns the subfolder within the layer, such as `chord` for src/protocols/chord/node.ts. Undefined for a file
 * directly in the layer's folder.
 */
const folderOf = (path: string) => /^src\/[^/]+\/([^/]+)\//.exec(path)?.[1]

/** The layers that turn a scenario into a narrated run. */
const CORE = ['loading', 'narration', 'protocols', 'engine'] as const

/** The layers that compute results without a user interface. */
const MODELS = ['problems', 'page-models', 'experiments', ...CORE] as const

/** The layers that each layer may import from, including itself. */
export const mayImport: Record<Layer, readonly Layer[]> = {
  engine: ['engine'],
  sandbox: ['sandbox', 'engine'],
  protocols: ['protocols', 'sandbox', 'engine'],
  narration: ['narration', 'protocols', 'engine'],
  upgrade: ['upgrade', 'narration', 'protocols', 'engine'],
  // Behind src/loading only today's formats exist, so no other layer may import the upgrades.
  loading: ['upgrade', ...CORE],
  experiments: ['experiments', ...CORE],
  'page-models': MODELS,
  problems: ['problems', 'scene', 'experiments', ...CORE],
  assignments: ['assignments', ...MODELS],
  scene: ['scene', 'narration', 'protocols', 'engine'],
  store: ['store', 'scene', ...CORE],
  ui: ['ui', 'store', 'scene', 'narration', 'protocols', 'engine'],
  features: ['features', 'ui', 'store', 'scene', ...CORE],
  labs: ['labs', 'features', 'ui', 'store', 'scene', 'sandbox', ...MODELS],
  app: layers.filter((layer) => !['upgrade', 'library', 'cli'].includes(layer)),
  library: ['library', 'assignments', ...MODELS],
  cli: ['cli', 'library', 'assignments', ...MODELS],
}

export const importsOnlyLayersBelow =
  (layer: Layer): Rule =>
  (edge) => {
    if (layerOf(edge.from) !== layer || !edge.to.startsWith('src/')) return undefined
    // These files import nothing, so they lie below every layer.
    if (edge.typeOnly && ['src/libraryProtocolTypes.ts', 'src/libraryTypes.ts'].includes(edge.to)) return undefined
    const target = layerOf(edge.to)
    return target && mayImport[layer].includes(target) ? undefined : `${layer} may not import ${target ?? edge.to}`
  }

/** Maps each shared folder to the sibling folders that may import it. */
const SHARED: Readonly<Record<string, readonly string[]>> = {
  live: ['quorum', 'chord', 'mesos', 'mapreduce', 'hdfs'],
  dht: ['chord', 'overlays', 'stack'],
  python: ['mapreduce', 'spark'],
  chord: ['stack'],
  quorum: ['stack'],
  mesos: ['stack'],
  // One worker runs both a tasktracker and a datanode, so MapReduce and HDFS share their node types.
  mapreduce: ['hdfs', 'stack'],
  hdfs: ['mapreduce', 'stack'],
}

/**
 * Subfolders of a layer must not import each other. Code that they all share belongs directly in the layer's folder.
 */
const keepsFoldersApart =
  (layer: Layer): Rule =>
  (edge) => {
    if (layerOf(edge.from) !== layer || layerOf(edge.to) !== layer) return undefined
    // The code in narration/story and narration/causes belongs to no lab, like the files directly in the layer's folder.
    const labOf = (path: string) => (/^src\/narration\/(story|causes)\//.test(path) ? undefined : folderOf(path))
    const [from, to] = [labOf(edge.from), labOf(edge.to)]
    const isRegistry = (path: string) => path === `src/${layer}/registry.ts`
    if (from && to && SHARED[to]?.includes(from)) return undefined
    // The editor that runs notebooks hands their mrjob jobs to the MapReduce lab.
    if (edge.from.startsWith('src/labs/spark/editor/') && edge.to.startsWith('src/labs/mapreduce/python/'))
      return undefined
    if (from && to && from !== to) return `${layer}/${from} may not import ${layer}/${to}`
    if (from && isRegistry(edge.to)) return `${layer}/${from} may not import the registry that lists it`
    if (!from && to && !isRegistry(edge.from)) return `only the registry may import ${layer}/${to}`
    return undefined
  }

export const keepsProtocolsApart = keepsFoldersApart('protocols')
export const keepsNarrationsApart = keepsFoldersApart('narration')
export const keepsLabsApart = keepsFoldersApart('labs')

/** The engine stores the notes and milestones that the narration creates, so it declares their types. */
const NARRATION_TYPES = ['src/engine/record/stepNote.ts', 'src/engine/kernel/milestone.ts']

export const importsNoNarrationTypes: Rule = (edge) =>
  layerOf(edge.from) === 'protocols' && NARRATION_TYPES.includes(edge.to)
    ? 'a protocol reports facts, and only the narration writes sentences'
    : undefined

export const importsOnlyProtocolTypes: Rule = (edge) =>
  layerOf(edge.from) === 'scene' && layerOf(edge.to) === 'protocols' && !edge.typeOnly
    ? 'scene may only `import type` from protocols'
    : undefined

export const importsOnlyProtocolContract: Rule = (edge) =>
  layerOf(edge.from) === 'ui' && layerOf(edge.to) === 'protocols' && edge.to !== 'src/protocols/protocol.ts'
    ? 'ui may import only protocols/protocol.ts'
    : undefined

const importsPackage = (edge: Import, ...packages: string[]) =>
  packages.some((name) => edge.to === name || edge.to.startsWith(`${name}/`))
const startsWith = (edge: Import, prefix: string) => edge.to.startsWith(prefix)

const interfaceLibraries = ['react', 'react-dom', 'zustand', 'radix-ui', 'cmdk', 'lucide-react']

export const importsNoUiLibrary: Rule = (edge) => {
  const layer = layerOf(edge.from)
  if (layer !== 'engine' && layer !== 'protocols') return undefined
  return importsPackage(edge, ...interfaceLibraries) || startsWith(edge, '@radix-ui/') || /^d3(?:-|$)/.test(edge.to)
    ? `${layer} may not import ${edge.to}`
    : undefined
}

export const sceneImportsNoDomLibrary: Rule = (edge) =>
  layerOf(edge.from) === 'scene' &&
  (importsPackage(edge, ...interfaceLibraries, 'd3-zoom', 'd3-brush', 'd3-drag', 'd3-axis') ||
    startsWith(edge, '@radix-ui/'))
    ? `scene may not import ${edge.to}`
    : undefined

/**
 * d3-zoom needs a d3 selection to receive gestures. Only this file, which attaches it to a figure, may import either
 * package.
 */
const ZOOM_GESTURE_FILE = 'src/ui/stage/zoom/useStageCamera.ts'

export const importsNoImperativeD3: Rule = (edge) =>
  importsPackage(edge, 'd3', 'd3-transition', 'd3-timer') ||
  (importsPackage(edge, 'd3-selection', 'd3-zoom') && edge.from !== ZOOM_GESTURE_FILE)
    ? `${edge.to} manages its own DOM updates or timers`
    : undefined

/** The library also runs in a browser. */
export const usesNodeOnlyInTheCommandLine: Rule = (edge) =>
  startsWith(edge, 'node:') && layerOf(edge.from) !== 'cli' ? `${edge.to} is not available in a browser` : undefined

export const importsNoTestCode: Rule = (edge) =>
  startsWith(edge, 'test/') ? 'source files may not import tests' : undefined

export const findRuleViolations = (rule: Rule, imports: readonly Import[]) =>
  imports.flatMap((edge) => {
    const violation = rule(edge)
    return violation ? [`${edge.from} imports ${edge.to}: ${violation}`] : []
  })

/** Returns the import cycles that a depth-first search finds, each formatted as `a.ts → b.ts → a.ts`. */
export function findImportCycles(imports: readonly Import[]): string[] {
  const targets = new Map<string, Set<string>>()
  for (const { from, to } of imports) targets.set(from, (targets.get(from) ?? new Set()).add(to))
  const found: string[] = []
  const finished = new Set<string>()
  const visit = (file: string, path: readonly string[]) => {
    const start = path.indexOf(file)
    if (start >= 0) found.push([...path.slice(start), file].join(' → '))
    if (start >= 0 || finished.has(file)) return
    for (const target of targets.get(file) ?? []) visit(target, [...path, file])
    finished.add(file)
  }
  for (const file of targets.keys()) visit(file, [])
  return found
}
