// Renders all thumbnails and still pictures in a worker thread, beside the build.
import { mkdtempSync, rmSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { parentPort } from 'node:worker_threads'
import { build, type Plugin } from 'vite'
import { breakpointsPlugin } from '../breakpointsPlugin.ts'
import { scenarioTextsPlugin } from '../scenarioTextsPlugin.ts'
import { generateModuleCode, type Style } from './moduleCode.ts'

export interface RenderedThumbnails {
  /** The code of each virtual module, by its id. */
  readonly modules: Readonly<Record<string, string>>
  readonly stillPictures: Readonly<Record<string, string>>
  readonly firstScenarios: Readonly<Record<string, string>>
}

type Renderer = typeof import('../../src/app/home/renderThumbnails.tsx')

/** The bundled code still finds the files beside its source, such as the interpreter. */
const keepSourceUrls: Plugin = {
  name: 'source-urls',
  transform: {
    filter: { code: 'import.meta.url' },
    handler: (code, id) => code.replaceAll('import.meta.url', JSON.stringify(pathToFileURL(id))),
  },
}

/** Bundles the renderer, because loading its modules one by one takes much longer. Returns their styles. */
async function bundleRenderer(outDir: string): Promise<Style[]> {
  const styles: Style[] = []
  await build({
    configFile: false,
    publicDir: false,
    logLevel: 'error',
    plugins: [scenarioTextsPlugin(), breakpointsPlugin(), keepSourceUrls],
    css: { modules: { getJSON: (file, classes) => void styles.push({ file, classes }) } },
    build: {
      ssr: 'src/app/home/renderThumbnails.tsx',
      outDir,
      rolldownOptions: { treeshake: false, output: { entryFileNames: 'renderer.mjs', chunkFileNames: '[hash].mjs' } },
    },
  })
  return styles.sort((a, b) => a.file.localeCompare(b.file, 'en'))
}

async function render(renderer: Renderer, styles: readonly Style[]): Promise<RenderedThumbnails> {
  const [stops, lessons] = [await renderer.renderRunAndPageThumbnails(), await renderer.renderLessonThumbnails()]
  const loaders = Object.keys(lessons).map((id) => `'${id}': () => import('virtual:topic-pictures/${id}')`)
  const modules: Record<string, string> = {
    'virtual:home-pictures': generateModuleCode(await renderer.renderHomeThumbnails(), []),
    'virtual:lecture-pictures': generateModuleCode(stops, styles),
    'virtual:topic-pictures': `export default {${loaders.join()}}`,
  }
  for (const [id, pictures] of Object.entries(lessons))
    modules[`virtual:topic-pictures/${id}`] = generateModuleCode(pictures, styles)
  return { modules, stillPictures: await renderer.renderStillPictures(), firstScenarios: renderer.FIRST_SCENARIOS }
}

async function bundleAndRender(): Promise<RenderedThumbnails> {
  // The bundle imports the installed packages, which Node.js finds only from inside the project.
  const folder = mkdtempSync(resolve('node_modules/.thumbnails-'))
  try {
    const styles = await bundleRenderer(folder)
    return await render(await import(pathToFileURL(join(folder, 'renderer.mjs')).href), styles)
  } finally {
    rmSync(folder, { recursive: true, maxRetries: 3 })
  }
}

parentPort?.postMessage(await bundleAndRender())
