import { createServer, type Plugin, type ViteDevServer } from 'vite'
import { breakpointsPlugin } from './breakpointsPlugin.ts'
import { scenarioTextsPlugin } from './scenarioTextsPlugin.ts'

const MODULE_ID = /^virtual:(home|lecture|topic)-pictures\b/
const RENDERER_PATH = '/src/app/home/renderThumbnails.tsx'

/**
 * A Vite plugin that renders the thumbnails for the home, topic and lecture pages at build time, so that these pages need not
 * load any lab. Each virtual module exports its thumbnails by name and imports the styles that they use.
 */
export function thumbnailsPlugin(): Plugin {
  return {
    name: 'home-pictures',
    resolveId: (id) => (MODULE_ID.test(id) ? `\0${id}` : undefined),
    async load(id) {
      const isOwn = id.startsWith('\0') && MODULE_ID.test(id.slice(1))
      return isOwn ? (await renderThumbnailsOnce()).modules[id.slice(1)] : undefined
    },
  }
}

let drawn: ReturnType<typeof renderModules> | undefined

export function renderThumbnailsOnce(): ReturnType<typeof renderModules> {
  drawn ??= renderModules()
  return drawn
}

/**
 * Generates all virtual modules and the still pictures in one pass, so that the labs are loaded only once. Loading them is the
 * slow part.
 */
async function renderModules() {
  // This server only transforms modules. It opens no port and does not read the site's configuration.
  const server = await createServer({
    configFile: false,
    plugins: [scenarioTextsPlugin(), breakpointsPlugin()],
    appType: 'custom',
    logLevel: 'error',
    server: { middlewareMode: true, hmr: false, ws: false, watch: null },
    optimizeDeps: { noDiscovery: true },
  })
  try {
    const drawing = (await server.ssrLoadModule(RENDERER_PATH)) as typeof import('../src/app/home/renderThumbnails.tsx')
    const [stops, lessons] = [await drawing.renderRunAndPageThumbnails(), await drawing.renderLessonThumbnails()]
    const styles = await loadCssModules(server)
    const loaders = Object.keys(lessons).map((id) => `'${id}': () => import('virtual:topic-pictures/${id}')`)
    const modules: Record<string, string> = {
      'virtual:home-pictures': generateModuleCode(await drawing.renderHomeThumbnails(), []),
      'virtual:lecture-pictures': generateModuleCode(stops, styles),
      'virtual:topic-pictures': `export default {${loaders.join()}}`,
    }
    for (const [id, pictures] of Object.entries(lessons))
      modules[`virtual:topic-pictures/${id}`] = generateModuleCode(pictures, styles)
    return { modules, stillPictures: await drawing.renderStillPictures(), firstScenarios: drawing.FIRST_SCENARIOS }
  } finally {
    await server.close()
  }
}

interface Style {
  readonly file: string
  /** Maps each class name to the scoped name that appears in the rendered markup. */
  readonly classes: Readonly<Record<string, string>>
}

async function loadCssModules(server: ViteDevServer): Promise<Style[]> {
  const files = [...server.environments.ssr.moduleGraph.idToModuleMap.keys()]
  return Promise.all(
    files
      .filter((file) => file.endsWith('.module.css'))
      .map(async (file) => ({ file, classes: (await server.ssrLoadModule(file)).default as Style['classes'] })),
  )
}

/**
 * Generates a JavaScript module that exports `pictures`. Each CSS class name in their markup is replaced by a reference
 * to its CSS module. Without this reference, the build would consider the class unused and drop its style.
 */
function generateModuleCode(pictures: object, styles: readonly Style[]): string {
  const imports = styles.map(({ file }, i) => `import style${i} from ${JSON.stringify(file)}`)
  const sources = new Map(
    styles.flatMap(({ classes }, i) =>
      Object.entries(classes).map(([name, scoped]) => [scoped, `\${style${i}[${JSON.stringify(name)}]}`]),
    ),
  )
  // Use template literals, because a concatenation with this many parts would nest too deeply for the parser.
  const codeOf = (value: unknown): string => {
    if (typeof value === 'string')
      return `\`${value.replace(/[`$\\]/g, '\\$&').replace(/_[\w-]+/g, (word) => sources.get(word) ?? word)}\``
    if (Array.isArray(value)) return `[${value.map(codeOf).join()}]`
    if (typeof value !== 'object' || value === null) return JSON.stringify(value)
    const fields = Object.entries(value).map(([name, one]) => `${JSON.stringify(name)}:${codeOf(one)}`)
    return `{${fields.join()}}`
  }
  return [...imports, `export default ${codeOf(pictures)}`].join('\n')
}
