import { appendFileSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import react from '@vitejs/plugin-react'
import { defineConfig, type Plugin } from 'vite'
import { VitePWA } from 'vite-plugin-pwa'
import { pageWrittenPlugin } from './scripts/build-site.mjs'
import { createChunkGroups } from './scripts/chunkGroups.ts'
import { firstLoadPlugin } from './scripts/firstLoadPlugin.ts'
import { manual } from './scripts/manual/plugin.ts'
import { PYTHON_RUNTIME_FOLDER, pythonRuntimePlugin } from './scripts/python/plugin.ts'
import { siteFileListPlugin } from './scripts/release/siteFileListPlugin.ts'
import { singleFilePlugin } from './scripts/single-file/plugin.ts'
import { sourcesHashPlugin } from './scripts/site-sources.mjs'
import { sourcePlugins } from './scripts/sourcePlugins.ts'
import { workersPlugin } from './scripts/workersPlugin.ts'
import { STILL_PICTURES_FOLDER } from './src/app/first-load/routeFiles.ts'

const LICENSES_FILE = 'licenses.txt'

const contentSecurityPolicy = [
  "default-src 'none'",
  // The interpreter for user functions is WebAssembly, which browsers compile only with 'wasm-unsafe-eval'. The module
  // comes from the page's own origin, and this keyword does not allow `eval` of JavaScript.
  "script-src 'self' 'wasm-unsafe-eval'",
  "style-src 'self'",
  "img-src 'self' data: blob:",
  "font-src 'self'",
  // The speaker window mirrors the page in an iframe, and Python's sandbox is an iframe.
  "frame-src 'self'",
  "connect-src 'self'",
  "manifest-src 'self'",
  "worker-src 'self'",
  "base-uri 'none'",
  "form-action 'none'",
].join('; ')

// Adds the policy to production builds only, because the dev server's hot reload needs inline scripts and styles.
function strictContentSecurityPolicy(): Plugin {
  return {
    name: 'strict-content-security-policy',
    apply: 'build',
    transformIndexHtml: () => [
      {
        tag: 'meta',
        attrs: { 'http-equiv': 'Content-Security-Policy', content: contentSecurityPolicy },
        injectTo: 'head-prepend',
      },
    ],
  }
}

/**
 * Asks Chromium to compile each script on another thread while it loads, and not each function at its first call. The
 * hint must be the first line, and Vite puts code of its own before a banner.
 */
function eagerCompilation(): Plugin {
  return {
    name: 'eager-compilation',
    apply: 'build',
    generateBundle: {
      order: 'post',
      handler(_, bundle) {
        for (const file of Object.values(bundle))
          if (file.type === 'chunk') file.code = `//# allFunctionsCalledOnLoad\n${file.code}`
      },
    },
  }
}

/**
 * Appends the Workbox licenses to the license file. The service worker is built after the page, so the page's list
 * omits them.
 */
function serviceWorkerLicenses(): Plugin {
  const parts = ['workbox-core', 'workbox-precaching', 'workbox-routing', 'workbox-strategies']
  return {
    name: 'licences-of-service-worker',
    apply: 'build',
    writeBundle({ dir = 'dist' }) {
      for (const part of parts) {
        const read = (file: string) => readFileSync(join('node_modules', part, file), 'utf8').trim()
        const { version, license } = JSON.parse(read('package.json'))
        appendFileSync(join(dir, LICENSES_FILE), `\n## ${part} - ${version} (${license})\n\n${read('LICENSE')}\n`)
      }
    },
  }
}

export default defineConfig({
  // Relative URLs let the built site work under any path on any static server.
  base: './',
  plugins: [
    react(),
    ...sourcePlugins(),
    strictContentSecurityPolicy(),
    eagerCompilation(),
    workersPlugin(),
    firstLoadPlugin(),
    manual(),
    pageWrittenPlugin(),
    pythonRuntimePlugin(LICENSES_FILE),
    serviceWorkerLicenses(),
    singleFilePlugin(),
    VitePWA({
      // A new version waits until the user accepts it, so the page never reloads in the middle of a lecture.
      registerType: 'prompt',
      // The app registers through virtual:pwa-register; an injected script would be inline.
      injectRegister: null,
      includeManifestIcons: false,
      manifest: {
        name: 'Clusterscope',
        short_name: 'Clusterscope',
        description: 'Step through distributed systems in your browser, one message at a time.',
        display: 'standalone',
        theme_color: '#ffffff',
        background_color: '#f5f6f8',
        icons: [
          { src: 'icons/icon.svg', sizes: 'any', type: 'image/svg+xml' },
          { src: 'icons/icon-192.png', sizes: '192x192', type: 'image/png' },
          { src: 'icons/icon-512.png', sizes: '512x512', type: 'image/png' },
          { src: 'icons/icon-maskable-512.png', sizes: '512x512', type: 'image/png', purpose: 'maskable' },
        ],
      },
      strategies: 'injectManifest',
      srcDir: 'src/app/offline/worker',
      filename: 'sw.ts',
      injectManifest: {
        rollupFormat: 'iife',
        // An open tab can keep only the files that are cached (see keepOpenTabs.ts).
        globPatterns: ['**/*'],
        // The largest file is the single HTML file, which a test limits to this size.
        maximumFileSizeToCacheInBytes: 15_000_000,
        // The plugin adds the manifest itself, no page loads the schemas, and a cached app needs no still picture.
        globIgnores: [
          'manifest.webmanifest',
          '*.schema.json',
          `${PYTHON_RUNTIME_FOLDER}/*`,
          `${STILL_PICTURES_FOLDER}/*`,
        ],
      },
    }),
    siteFileListPlugin(),
    sourcesHashPlugin(),
  ],
  // The command palette is loaded lazily. If the dev server discovered this dependency late, it would reload the page.
  optimizeDeps: { include: ['cmdk'] },
  build: {
    // Do not inline fonts and images. Data URLs would violate the content security policy or be cached twice.
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false },
    reportCompressedSize: false,
    license: { fileName: LICENSES_FILE },
    rolldownOptions: {
      // Without this option, the build compiles every icon of lucide-react, although the app uses only a few.
      experimental: { lazyBarrel: true },
      output: {
        codeSplitting: { groups: createChunkGroups() },
      },
    },
  },
})
