import { build, type Plugin, type Rolldown } from 'vite'
import { type RouteFiles, STILL_PICTURES_FOLDER } from '../src/app/first-load/routeFiles.ts'
import { ENTRY_MODULE, findChunksWithModules, HOME_MODULES, modulesOfLab, RUN_MODULES } from './routeModules.ts'
import { renderThumbnailsOnce } from './thumbnails/plugin.ts'

/** A Vite plugin that adds the script src/app/first-load/main.ts to the page, with the files that it refers to. */
export function firstLoadPlugin(): Plugin {
  return {
    name: 'first-load',
    apply: 'build',
    generateBundle: {
      // Vite has then written the page, and has removed the chunks that contain only styles.
      order: 'post',
      async handler(_options, bundle) {
        const { stillPictures, firstScenarios } = await renderThumbnailsOnce()
        for (const [lesson, source] of Object.entries(stillPictures))
          this.emitFile({ type: 'asset', fileName: `${STILL_PICTURES_FOLDER}/${lesson}.html`, source })
        const routes = { ...listRouteFiles(bundle, firstScenarios), pictures: Object.keys(stillPictures) }
        const script = this.emitFile({ type: 'asset', name: 'first-load.js', source: await buildScript(routes) })
        const page = bundle['index.html'] as Rolldown.OutputAsset
        const tag = `<script src="./${this.getFileName(script)}"></script>`
        page.source = String(page.source).replace('</body>', `  ${tag}\n  </body>`)
      },
    },
  }
}

function listRouteFiles(
  bundle: Rolldown.OutputBundle,
  firstScenarios: Readonly<Record<string, string>>,
): Omit<RouteFiles, 'pictures'> {
  const chunks = Object.values(bundle).filter((file) => file.type === 'chunk')
  const files: string[] = []
  /** Returns the indexes of the matching chunks and of everything that they import, except the `known` files. */
  function collect(modules: RegExp, known: readonly number[] = []): number[] {
    const needed = new Set(findChunksWithModules(chunks, modules).map(({ fileName }) => fileName))
    for (const name of needed) {
      const file = bundle[name]
      if (file?.type !== 'chunk') continue
      for (const imported of [...file.imports, ...(file.viteMetadata?.importedCss ?? [])]) needed.add(imported)
    }
    const indexes = [...needed].map((name) => (files.includes(name) ? files.indexOf(name) : files.push(name) - 1))
    return indexes.filter((index) => !known.includes(index))
  }
  const entry = collect(ENTRY_MODULE)
  const run = collect(RUN_MODULES, entry)
  const labs = Object.entries(firstScenarios).map(([id, firstScenario]) => [
    id,
    { files: collect(modulesOfLab(id), [...entry, ...run]), firstScenario },
  ])
  return { files, entry, home: collect(HOME_MODULES, entry), run, labs: Object.fromEntries(labs) }
}

async function buildScript(routes: RouteFiles): Promise<string> {
  const { output } = (await build({
    configFile: false,
    publicDir: false,
    logLevel: 'error',
    define: { ROUTE_FILES: JSON.stringify(routes) },
    build: { write: false, rolldownOptions: { input: 'src/app/first-load/main.ts', output: { format: 'iife' } } },
  })) as Rolldown.RolldownOutput
  return output[0].code
}
