import { createServer, type Plugin, type ViteDevServer } from 'vite'

/** The modules that this makes, and what draws the pictures of each. */
const MODULES = { 'virtual:home-pictures': 'drawPictures', 'virtual:lecture-pictures': 'drawStops' } as const
const DRAWING = '/src/app/home/drawPictures.tsx'

/**
 * Draws the pictures of the home page and of the lectures when the site is built: who opens these loads no lab. A
 * module gives the pictures by name and brings the styles of their shapes.
 */
export function homePictures(): Plugin {
  let drawn: ReturnType<typeof drawAll> | undefined
  return {
    name: 'home-pictures',
    resolveId: (id) => (Object.hasOwn(MODULES, id) ? `\0${id}` : undefined),
    async load(id) {
      const draw = MODULES[id.slice(1) as keyof typeof MODULES]
      if (!id.startsWith('\0') || draw === undefined) return undefined
      drawn ??= drawAll()
      return (await drawn)[draw]
    },
  }
}

/** Both modules at once: to load the labs takes longer than to draw them. */
async function drawAll(): Promise<Record<'drawPictures' | 'drawStops', string>> {
  // A server without a port or the site's own plugins: it only translates modules.
  const server = await createServer({
    configFile: false,
    appType: 'custom',
    logLevel: 'error',
    server: { middlewareMode: true, hmr: false, ws: false, watch: null },
    optimizeDeps: { noDiscovery: true },
  })
  try {
    const drawing = (await server.ssrLoadModule(DRAWING)) as typeof import('./drawPictures.tsx')
    const drawPictures = asModule(await drawing.drawPictures(), [])
    return { drawPictures, drawStops: asModule(await drawing.drawStops(), await stylesIn(server)) }
  } finally {
    await server.close()
  }
}

interface Style {
  readonly file: string
  /** The names of its classes, as they are in the drawing. */
  readonly classes: Readonly<Record<string, string>>
}

async function stylesIn(server: ViteDevServer): Promise<Style[]> {
  const files = [...server.environments.ssr.moduleGraph.idToModuleMap.keys()]
  return Promise.all(
    files
      .filter((file) => file.endsWith('.module.css'))
      .map(async (file) => ({
        file,
        classes: (await server.ssrLoadModule(file)).default as Style['classes'],
      })),
  )
}

/**
 * The pictures as code that takes each class from its style sheet. What only stood in a text would not be seen to
 * be used, and the build would leave the style out.
 */
function asModule(pictures: object, styles: readonly Style[]): string {
  const imports = styles.map(({ file }, i) => `import style${i} from ${JSON.stringify(file)}`)
  const sources = new Map(
    styles.flatMap(({ classes }, i) =>
      Object.entries(classes).map(([name, scoped]) => [scoped, `\${style${i}[${JSON.stringify(name)}]}`]),
    ),
  )
  // Templates are flat, however many classes they have: a sum of as many parts is too deep for who reads it.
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
