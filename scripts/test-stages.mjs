// The stages of the test commands. This file loads before anything is installed, so it uses built-in modules only.
import { spawn } from 'node:child_process'
import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { join } from 'node:path'
import { buildSiteIfChanged } from './build-site.mjs'
import { measureInitialLoad } from './initial-load.mjs'
import { root } from './install.mjs'
import { isSiteUpToDate } from './site-sources.mjs'

const MAX_INITIAL_LOAD_KB = 200
// Stops a stage that hangs. A busy machine may take several times as long as an idle one.
const STAGE_TIMEOUT_MS = 3 * 60 * 60 * 1000

export const reportFolder = join(root, 'test-results')
const dist = join(root, 'dist')

/**
 * @typedef {{ file: string, duration_ms: number }} FileTime
 * @typedef {{ passed: number, failed: number, skipped?: number, failedTests?: string[], fileTimes?: FileTime[] }} Counts
 * @typedef {<Entry extends import('./test-slices.mjs').TestEntry>(entries: Entry[]) => Entry[]} TestSelector
 */

/** @param {string} line */
export const print = (line) => process.stdout.write(`${line}\n`)

/**
 * @param {boolean} isPassed
 * @returns {Counts}
 */
export const asOneCheck = (isPassed) => ({ passed: isPassed ? 1 : 0, failed: isPassed ? 0 : 1 })

/**
 * Runs a tool from node_modules and returns whether it succeeded.
 * @param {string} tool
 * @param {string[]} args
 * @param {Record<string, string>} env
 * @param {'inherit' | 'ignore'} stdout
 * @returns {Promise<boolean>}
 */
function runTool(tool, args, env = {}, stdout = 'inherit') {
  return new Promise((resolve) => {
    const child = spawn(process.execPath, [join(root, 'node_modules', tool), ...args], {
      cwd: root,
      env: { ...process.env, ...env },
      stdio: ['ignore', stdout, 'inherit'],
      timeout: STAGE_TIMEOUT_MS,
    })
    child.on('error', () => resolve(false))
    child.on('close', (code, signal) => {
      if (signal) print(`Stopped by ${signal}.`)
      resolve(code === 0)
    })
  })
}

/**
 * Runs a test runner and reads its report. A runner can fail without a failed test: a file does not load, an error
 * occurs outside a test, or no test is found. Each of these counts as one failure.
 * @template Report
 * @param {string} report
 * @param {() => Promise<boolean>} start
 * @param {(json: Report) => Counts} count
 * @returns {Promise<Counts>}
 */
async function runAndCount(report, start, count) {
  rmSync(report, { force: true })
  const isPassed = await start()
  if (!existsSync(report)) {
    print(`The test runner did not write ${report}.`)
    return asOneCheck(false)
  }
  const counts = count(JSON.parse(readFileSync(report, 'utf8')))
  const isEmpty = counts.passed + (counts.skipped ?? 0) === 0
  return (!isPassed || isEmpty) && counts.failed === 0 ? { ...counts, failed: 1 } : counts
}

export async function lint() {
  const results = [
    await runTool('@biomejs/biome/bin/biome', ['check', '.']),
    await runTool('oxlint/bin/oxlint', ['--type-aware', '-D', 'typescript/no-floating-promises']),
    await runTool('knip/bin/knip.js', ['--no-progress']),
  ]
  return asOneCheck(results.every(Boolean))
}

export async function checkTypes() {
  return asOneCheck(await runTool('typescript/bin/tsc', []))
}

/** Builds the library and the site for all later stages, and checks the size of the site. */
export async function build() {
  const library = ['build', '--logLevel', 'error', '--config', 'vite.lib.config.ts']
  if (!(await runTool('vite/bin/vite.js', library))) return asOneCheck(false)
  process.env.IS_LIBRARY_BUILT = '1'
  if (!(await buildSiteIfChanged())) return asOneCheck(false)
  const files = measureInitialLoad(dist)
  const total_kB = files.reduce((sum, { bytes }) => sum + bytes, 0) / 1000
  for (const { file, bytes } of files) print(`${(bytes / 1000).toFixed(1).padStart(8)} kB gzip  ${file}`)
  print(`${total_kB.toFixed(1).padStart(8)} kB gzip  initial load, limit ${MAX_INITIAL_LOAD_KB} kB`)
  return asOneCheck(files.length > 0 && total_kB < MAX_INITIAL_LOAD_KB)
}

/**
 * Runs the unit tests in the selected files.
 * @param {TestSelector} select
 * @param {string[]} args
 */
export function vitest(select, args = []) {
  const files = readdirSync(join(root, 'test'), { recursive: true, encoding: 'utf8' })
    .filter((file) => /\.test\.tsx?$/.test(file))
    .map((file) => file.replaceAll('\\', '/'))
    .sort()
  const [list, report] = [join(reportFolder, 'vitest-files.json'), join(reportFolder, 'vitest.json')]
  // The list is too long for a command line on Windows.
  writeFileSync(list, JSON.stringify(select(files.map((file) => ({ file }))).map(({ file }) => `test/${file}`)))
  // Hundreds of tests start the command line. Each process would compile it again and parse the extra certificates.
  const quickStart = { NODE_COMPILE_CACHE: join(reportFolder, 'compile-cache'), NODE_EXTRA_CA_CERTS: '' }
  const variables = { TEST_LIST_FILE: list, TEST_REPORT_FILE: report, ...quickStart }
  return runAndCount(
    report,
    () => runTool('vitest/vitest.mjs', ['run', ...args, '--reporter=./scripts/vitest-reporter.mjs'], variables),
    (/** @type {Counts} */ counts) => counts,
  )
}

/**
 * Runs the selected tests in Chromium, Firefox and WebKit.
 * @param {TestSelector} select
 */
export async function playwright(select) {
  if (!isSiteUpToDate()) {
    print('There is no build of the current sources to test.')
    return asOneCheck(false)
  }
  const [list, report] = [join(reportFolder, 'playwright-tests.txt'), join(reportFolder, 'playwright.json')]
  const env = { PREVIEW_PORT: String(await findFreePort()), PLAYWRIGHT_JSON_OUTPUT_FILE: report }
  const [tool, args] = ['@playwright/test/cli.js', ['test', '--project=package', '--project=browsers', '--project=e2e']]

  const isListed = await runTool(tool, [...args, '--list', '--reporter=json'], env, 'ignore')
  const { suites, errors } = /** @type {PlaywrightReport} */ (JSON.parse(readFileSync(report, 'utf8')))
  if (!isListed) throw new Error(errors.map(({ message }) => message).join('\n'))
  const selected = select(listBrowserTests(suites))
  writeFileSync(list, selected.map(({ name }) => name).join('\n'))

  const start = () => runTool(tool, [...args, `--test-list=${list}`, '--reporter=dot,json'], env)
  return runAndCount(report, start, (/** @type {PlaywrightReport} */ { stats, errors, suites }) => {
    const tests = listBrowserTests(suites)
    const names = new Set(tests.map(({ name }) => name))
    const failedTests = [
      ...tests.filter(({ isPassed }) => !isPassed).map(({ name }) => name),
      ...selected.filter(({ name }) => !names.has(name)).map(({ name }) => `not run: ${name}`),
    ]
    return {
      passed: stats.expected,
      failed: failedTests.length + errors.length,
      skipped: stats.skipped,
      failedTests,
      fileTimes: tests.map(({ file, duration_ms }) => ({ file: `test/${file}`, duration_ms })),
    }
  })
}

/**
 * @typedef {import('@playwright/test/reporter').JSONReport} PlaywrightReport
 * @param {PlaywrightReport['suites']} suites
 * @param {string[]} path the file and the titles of the enclosing suites
 * @returns {(FileTime & { name: string, line: number, isPassed: boolean })[]}
 */
function listBrowserTests(suites, path = []) {
  return suites.flatMap(({ title, specs, suites = [] }) => {
    const titles = [...path, title.replaceAll('\\', '/')].filter(Boolean)
    const own = specs.map(({ file, line, title, ok, tests }) => ({
      file,
      line,
      name: [...titles, title].join(' › '),
      isPassed: ok,
      duration_ms: tests[0]?.results[0]?.duration ?? 0,
    }))
    // The report lists the tests of a suite before its inner suites, whatever their order in the file.
    return [...own, ...listBrowserTests(suites, titles)].sort((a, b) => a.line - b.line)
  })
}

/** @returns {Promise<number>} */
function findFreePort() {
  return new Promise((resolve, reject) => {
    const server = createServer()
    server.on('error', reject)
    server.listen(0, '127.0.0.1', () => {
      const address = server.address()
      server.close(() => resolve(typeof address === 'object' && address ? address.port : 0))
    })
  })
}
