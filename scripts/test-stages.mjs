// The stages of the test commands. This file loads before anything is installed, so it uses built-in modules only.
import { spawn } from 'node:child_process'
import { existsSync, readFileSync, rmSync } from 'node:fs'
import { createServer } from 'node:net'
import { join } from 'node:path'
import { ensureChromium } from './ensure-chromium.mjs'
import { measureInitialLoad } from './initial-load.mjs'
import { root } from './install.mjs'

const MAX_INITIAL_LOAD_KB = 160
// Stops a stage that hangs. A busy machine may take several times as long as an idle one.
const STAGE_TIMEOUT_MS = 60 * 60 * 1000

export const reportFolder = join(root, 'test-results')
const dist = join(root, 'dist')

/** @typedef {{ passed: number, failed: number, skipped?: number, failedTests?: string[] }} Counts */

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
 * @returns {Promise<boolean>}
 */
function runTool(tool, args, env = {}) {
  return new Promise((resolve) => {
    const child = spawn(process.execPath, [join(root, 'node_modules', tool), ...args], {
      cwd: root,
      env: { ...process.env, ...env },
      stdio: ['ignore', 'inherit', 'inherit'],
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
  return asOneCheck(await runTool('@biomejs/biome/bin/biome', ['check', '.']))
}

/** These two linters analyze the whole program, which takes too long for the quick tier. */
export async function lintWholeProgram() {
  const isClean = await runTool('oxlint/bin/oxlint', ['--type-aware', '-D', 'typescript/no-floating-promises'])
  const hasNoDeadExports = await runTool('knip/bin/knip.js', ['--no-progress'])
  return asOneCheck(isClean && hasNoDeadExports)
}

export async function checkTypes() {
  return asOneCheck(await runTool('typescript/bin/tsc', []))
}

export async function build() {
  // Delete the old build, so that later stages cannot test it if this build fails.
  rmSync(dist, { recursive: true, force: true })
  if (!(await runTool('vite/bin/vite.js', ['build', '--logLevel', 'warn']))) return asOneCheck(false)
  const files = measureInitialLoad(dist)
  const total_kB = files.reduce((sum, { bytes }) => sum + bytes, 0) / 1000
  for (const { file, bytes } of files) print(`${(bytes / 1000).toFixed(1).padStart(8)} kB gzip  ${file}`)
  print(`${total_kB.toFixed(1).padStart(8)} kB gzip  initial load, limit ${MAX_INITIAL_LOAD_KB} kB`)
  return asOneCheck(files.length > 0 && total_kB < MAX_INITIAL_LOAD_KB)
}

/**
 * @param {string} name names the report file
 * @param {string[]} args
 * @param {Record<string, string>} env
 */
export function vitest(name, args, env = {}) {
  const report = join(reportFolder, `vitest-${name}.json`)
  const reporters = ['--reporter=dot', '--reporter=json', `--outputFile.json=${report}`]
  return runAndCount(
    report,
    () => runTool('vitest/vitest.mjs', ['run', ...args, ...reporters], env),
    // Tests of the other tier appear as skipped in the report, so skipped tests are not counted.
    (/** @type {import('vitest/reporters').JsonTestResults} */ json) => ({
      passed: json.numPassedTests,
      failed: json.numFailedTests,
      failedTests: json.testResults.flatMap(({ assertionResults }) =>
        assertionResults.filter(({ status }) => status === 'failed').map(({ fullName }) => fullName),
      ),
    }),
  )
}

/**
 * @param {string} name names the report file and the folder for screenshots of failures
 * @param {string[]} args
 */
export async function playwright(name, args) {
  if (!existsSync(join(dist, 'index.html'))) {
    print('There is no build to test.')
    return asOneCheck(false)
  }
  if (!ensureChromium()) return asOneCheck(false)
  const report = join(reportFolder, `playwright-${name}.json`)
  const env = { PREVIEW_PORT: String(await findFreePort()), PLAYWRIGHT_JSON_OUTPUT_FILE: report }
  return runAndCount(
    report,
    () => runTool('@playwright/test/cli.js', ['test', ...args, `--output=${join(reportFolder, name)}`], env),
    (/** @type {import('@playwright/test/reporter').JSONReport} */ { stats, errors, suites }) => ({
      passed: stats.expected,
      failed: stats.unexpected + stats.flaky + errors.length,
      skipped: stats.skipped,
      failedTests: suites.flatMap(listFailedBrowserTests),
    }),
  )
}

/**
 * @param {import('@playwright/test/reporter').JSONReportSuite} suite
 * @returns {string[]}
 */
const listFailedBrowserTests = ({ specs, suites = [] }) => [
  ...specs.filter(({ ok }) => !ok).map(({ file, line, title }) => `${file}:${line} ${title}`),
  ...suites.flatMap(listFailedBrowserTests),
]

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
