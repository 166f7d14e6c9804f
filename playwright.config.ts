import { defineConfig } from '@playwright/test'
import { findChromium } from './scripts/ensure-chromium.mjs'

// Chromium is located only once. The worker processes inherit the environment variable.
const chromium = findChromium()
if (chromium) process.env.CHROMIUM_PATH = chromium

// The site is served from a subpath, as on a university's server, so any absolute URL makes a test fail.
const origin = `http://127.0.0.1:${process.env.PREVIEW_PORT ?? 4173}`
const path = '/any/path/'

const V8_FLAGS = [
  // A reused page keeps the app's compiled code, and collects garbage less often.
  '--no-flush-bytecode',
  '--min-semi-space-size=32',
  // No core is idle, and most pages close before the last optimizing compiler has paid for its work.
  '--single-threaded-gc',
  '--no-turbofan',
]

export default defineConfig({
  testDir: 'test',
  // Node.js strips the types of the app's modules several times as fast as Playwright compiles them.
  build: { external: ['**/src/**/*.ts'] },
  outputDir: 'test-results/playwright',
  reporter: [['list'], ['json', { outputFile: 'test-results/playwright.json' }]],
  forbidOnly: Boolean(process.env.CI),
  fullyParallel: true,
  // Four workers suit a two-core machine, because tests spend part of their time waiting for frames and timers.
  workers: 4,
  retries: 0,
  // The timeouts only stop tests that hang or wait for a condition forever. On a busy machine, caching or zipping the
  // whole site takes minutes.
  timeout: 600_000,
  expect: { timeout: 120_000, toPass: { timeout: 120_000 } },
  use: {
    baseURL: origin + path,
    browserName: 'chromium',
    viewport: { width: 1440, height: 900 },
    // Caching the whole site takes a fifth of a test's time. Only the offline tests enable service workers.
    serviceWorkers: 'block',
    contextOptions: { reducedMotion: 'no-preference' },
    screenshot: 'only-on-failure',
    launchOptions: {
      executablePath: chromium,
      args: [
        '--no-sandbox',
        '--disable-gpu',
        '--disable-quic',
        '--no-first-run',
        '--disable-background-networking',
        '--disable-component-update',
        '--disable-sync',
        `--js-flags=${V8_FLAGS.join(' ')}`,
      ],
    },
  },
  projects: [
    // These tests take minutes and run one after another. If they started last, one core would be idle.
    { name: 'package', testMatch: 'e2e/package.spec.ts' },
    // Each worker runs Chromium and one other browser at the same time.
    { name: 'browsers', testDir: 'test/browsers', workers: 2, use: { screenshot: 'off' } },
    { name: 'e2e', testMatch: ['e2e/**/*.spec.ts', 'released/**/*.spec.ts'], testIgnore: 'e2e/package.spec.ts' },
    { name: 'shots', testDir: 'test/shots' },
  ],
  webServer: {
    command: `node test/support/serve.ts ${new URL(origin).port} ${path}`,
    url: origin + path,
    reuseExistingServer: false,
  },
})
