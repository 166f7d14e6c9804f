import { build, type Plugin, type Rolldown } from 'vite'
import { breakpointsPlugin } from './breakpointsPlugin.ts'
import { toModulePath } from './modulePath.ts'
import { scenarioTextsPlugin } from './scenarioTextsPlugin.ts'

/** The self-contained player page. `createStandaloneHtml` inserts a run into it. */
const PLAYER_FILE = 'player.html'

/**
 * The lazily loaded modules that a run needs: its protocol, its views, the interpreter for the user's code, and the
 * logical time diagram, which a key step can open. Of `pythonSession`, only the message that Python is missing remains.
 */
const RUN_MODULES =
  /\/(?:protocol|views|interpreter|\w+Interpreter|pythonSession)\.ts$|\/LogicalTimeDiagramWithControls\.tsx$|quickjs/

/** Leaves all other lazy modules out of the bundle, because the standalone player never loads them. */
const excludeOtherLazyModules: Plugin = {
  name: 'rest-stays-outside',
  resolveDynamicImport(name, importer) {
    const isNeeded = [name, importer].some((item) => RUN_MODULES.test(toModulePath(String(item))))
    return isNeeded ? undefined : { id: String(name), external: true }
  },
}

/**
 * Removes the QuickJS loader's reference to its WebAssembly file. The loader never uses this reference, because
 * interpreter.ts supplies the binary. Without this plugin, the bundle would contain the binary twice.
 */
const avoidDuplicateWasm: Plugin = {
  name: 'interpreter-once',
  enforce: 'pre',
  transform: (code, id) =>
    id.includes('emscripten-module.browser')
      ? code.replace('new URL("emscripten-module.wasm",import.meta.url)', '{}')
      : undefined,
}

/**
 * A Vite plugin that builds the standalone player: script, styles, fonts and interpreter in one HTML file.
 *
 * @param notices the license notices for bundled content other than packages.
 */
export function standalonePlayerPlugin(notices: readonly string[]): Plugin {
  return {
    name: 'player',
    async generateBundle() {
      this.emitFile({ type: 'asset', fileName: PLAYER_FILE, source: await buildPlayerHtml(notices) })
    },
    configureServer({ middlewares }) {
      middlewares.use(`/${PLAYER_FILE}`, (_, response, next) => {
        buildPlayerHtml(notices).then((page) => response.end(page), next)
      })
    },
  }
}

async function buildPlayerHtml(notices: readonly string[]): Promise<string> {
  const { output } = (await build({
    configFile: false,
    publicDir: false,
    logLevel: 'error',
    plugins: [excludeOtherLazyModules, avoidDuplicateWasm, scenarioTextsPlugin(), breakpointsPlugin()],
    // Inline the fonts too. The main app serves them as files from the public folder.
    resolve: { alias: { '/fonts': `${process.cwd()}/public/fonts` } },
    define: {
      // An inline script has no URL of its own.
      'import.meta.url': 'document.baseURI',
      'import.meta.env.IS_STANDALONE_PLAYER': 'true',
    },
    build: {
      write: false,
      assetsInlineLimit: Number.POSITIVE_INFINITY,
      cssCodeSplit: false,
      modulePreload: false,
      license: { fileName: 'licenses.txt' },
      rolldownOptions: { input: 'src/app/standalone/main.tsx', output: { format: 'iife', codeSplitting: false } },
    },
  })) as Rolldown.RolldownOutput
  const textOf = (suffix: string) => {
    const file = output.find(({ fileName }) => fileName.endsWith(suffix))
    return file?.type === 'chunk' ? file.code : String(file?.source)
  }
  // Escape the sequences that the HTML parser would interpret inside a script element.
  const [{ code }] = output
  const script = code.replace(/<(?=!--|\/?script)/gi, '\\x3C')
  const style = textOf('.css')
  const licenses = [textOf('licenses.txt'), ...notices].join('\n').replaceAll('--', '- -')
  const policy = [
    "default-src 'none'",
    `script-src '${await computeCspHash(script)}' 'wasm-unsafe-eval'`,
    `style-src '${await computeCspHash(style)}'`,
    'font-src data:',
    'img-src data: blob:',
    // Needed to load the interpreter for the user's code.
    'connect-src data:',
    "base-uri 'none'",
    "form-action 'none'",
  ]
  return `<!doctype html>
<html lang="en" data-embed>
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy.join('; ')}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>Clusterscope</title>
<style>${style}</style>
</head>
<body>
<div id="root"></div>
<noscript>This run is computed in the browser and needs JavaScript.</noscript>
<script type="application/json" id="run"></script>
<script>${script}</script>
</body>
</html>
<!--
${licenses}
-->
`
}

async function computeCspHash(text: string): Promise<string> {
  const hash = await crypto.subtle.digest('SHA-256', new TextEncoder().encode(text))
  return `sha256-${btoa(String.fromCharCode(...new Uint8Array(hash)))}`
}
