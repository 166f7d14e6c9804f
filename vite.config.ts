import { appendFileSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import react from '@vitejs/plugin-react'
import { defineConfig, type Plugin } from 'vite'
import { VitePWA } from 'vite-plugin-pwa'
import { manual } from './scripts/manual/plugin.ts'
import { homePictures } from './src/app/home/picturesPlugin.ts'
import { player } from './src/app/player/playerPlugin.ts'

const LICENCES = 'licenses.txt'

const contentSecurityPolicy = [
  "default-src 'none'",
  // The interpreter for functions of a job is WebAssembly, which no browser compiles without this word. It comes from the
  // page's own origin, and allows no `eval` of JavaScript.
  "script-src 'self' 'wasm-unsafe-eval'",
  "style-src 'self'",
  "img-src 'self' data: blob:",
  "font-src 'self'",
  // The speaker's window mirrors the page.
  "frame-src 'self'",
  "connect-src 'self'",
  "manifest-src 'self'",
  "worker-src 'self'",
  "base-uri 'none'",
  "form-action 'none'",
].join('; ')

// In the build only: the dev server's hot reload needs inline scripts and styles.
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

/** The parts of Workbox in the service worker. It is built after the page, whose list of licences lacks them. */
function licencesOfServiceWorker(): Plugin {
  const parts = ['workbox-core', 'workbox-precaching', 'workbox-routing', 'workbox-strategies']
  return {
    name: 'licences-of-service-worker',
    apply: 'build',
    writeBundle({ dir = 'dist' }) {
      for (const part of parts) {
        const read = (file: string) => readFileSync(join('node_modules', part, file), 'utf8').trim()
        const { version, license } = JSON.parse(read('package.json'))
        appendFileSync(join(dir, LICENCES), `\n## ${part} - ${version} (${license})\n\n${read('LICENSE')}\n`)
      }
    },
  }
}

export default defineConfig({
  // Relative addresses: the built site works under any path of any static server.
  base: './',
  plugins: [
    react(),
    strictContentSecurityPolicy(),
    homePictures(),
    manual(),
    licencesOfServiceWorker(),
    player(['LICENSES', 'OFL'].map((name) => readFileSync(`public/fonts/${name}.txt`, 'utf8'))),
    VitePWA({
      // A new version waits until the user takes it: nothing may reload in the middle of a lecture.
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
      workbox: {
        globPatterns: ['**/*.{html,js,css,woff2,svg,png,webp,wasm}', '{scenarios,texts}/**/*.{json,txt}'],
        maximumFileSizeToCacheInBytes: 8 * 1024 * 1024,
        // Large, and few ever take a run along: it is kept from the first time on.
        globIgnores: ['player.html', 'keep-open-tabs.js'],
        importScripts: ['keep-open-tabs.js'],
        runtimeCaching: [{ urlPattern: /\/player\.html$/, handler: 'NetworkFirst' }],
        // From the first visit on, a part that is loaded late comes from the cache too.
        clientsClaim: true,
        // Places in the app are in the fragment, so the page has one address; only its query may vary.
        navigateFallback: null,
        ignoreURLParametersMatching: [/./],
      },
    }),
  ],
  worker: { format: 'es' },
  // The palette is loaded late: found late, it would make the dev server reload the page.
  optimizeDeps: { include: ['cmdk'] },
  build: {
    // Fonts and pictures as data: addresses would not pass the policy or would be cached twice.
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false },
    license: { fileName: LICENCES },
    rolldownOptions: {
      output: {
        codeSplitting: {
          // A page waits for all of its files, and each costs a request: so they are few.
          groups: [
            { name: 'react', test: /node_modules[\\/](?:react|react-dom|scheduler)[\\/]/, priority: 4 },
            { name: 'start', tags: ['$initial'], priority: 3 },
            // The home page draws with the styles of every lab, and loads no lab for them.
            { name: 'figures', test: /src\/labs\/.*\.module\.css/, priority: 3 },
            // What labs share.
            {
              name: 'page',
              test: /src\/(?!labs\/|protocols\/\w+\/|experiments|cli|app\/(?!LabPage))|node_modules/,
              minShareCount: 2,
              priority: 2,
            },
            // A lab with its protocol, since neither is used without the other.
            { name: (id) => id.match(/(\w+)\/(?:protocol|views)\.ts$/)?.[1] ?? null, priority: 1 },
          ],
        },
      },
    },
  },
})
