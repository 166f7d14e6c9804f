// Installs what is missing and runs one or both tiers of tests. The last line is `N passed, N failed`.
//
//   run-tests.mjs quick               npm test
//   run-tests.mjs slow                npm run test:slow
//   run-tests.mjs slow --after-quick  the same, counting the results of the quick tier too
//   run-tests.mjs all                 npm run verify
//   run-tests.mjs reword              npm run test:reword
//
// This file loads before anything is installed, so it uses built-in modules only.

import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { ensureChromium } from './ensure-chromium.mjs'
import { install, root } from './install.mjs'
import { installOtherBrowsers } from './other-browsers.mjs'
import { getPathWithRealPython, installPython } from './system-packages.mjs'
import {
  asOneCheck,
  build,
  checkTypes,
  lint,
  lintWholeProgram,
  playwright,
  print,
  reportFolder,
  vitest,
} from './test-stages.mjs'

/**
 * @typedef {import('./test-stages.mjs').Counts} Counts
 * @typedef {[name: string, run: () => Promise<Counts>]} Stage
 * @typedef {Counts & { name: string, seconds: number }} StageResult
 */

/** Installing the browsers mostly waits for the network and the disk, so it happens while these tests run. */
async function runSlowUnitTestsAndInstallBrowsers() {
  // Node.js 20 parses extra certificates whenever a test starts the command line, although no test uses the network.
  const tests = vitest('slow', ['--tagsFilter=slow'], { NODE_EXTRA_CA_CERTS: '' })
  try {
    ensureChromium()
    // Where the other browsers are not required, the tests of a missing one skip themselves.
    if (process.env.REQUIRE_BROWSERS === '1' && !installOtherBrowsers())
      print('Firefox or WebKit could not be installed.')
  } finally {
    await tests
  }
  return tests
}

/** Vitest would skip the tests of these files too, but only after the slow work of loading them. */
function excludeSlowFiles() {
  return readdirSync(join(root, 'test'), { recursive: true, encoding: 'utf8' })
    .filter((file) => /\.test\.tsx?$/.test(file))
    .filter((file) => readFileSync(join(root, 'test', file), 'utf8').includes('@module-tag slow'))
    .map((file) => `--exclude=test/${file.replaceAll('\\', '/')}`)
}

/** @type {Stage[]} */
const QUICK_TESTS = [
  ['unit, property and golden tests', () => vitest('quick', ['--tagsFilter=!slow', ...excludeSlowFiles()])],
]

/** @type {Stage[]} */
const QUICK_CHECKS = [
  ['format and lint', lint],
  ['types', checkTypes],
]

/** @type {Stage[]} */
const SLOW_CHECKS = [
  ['build and size', build],
  ['type-aware lint and unused code', lintWholeProgram],
]

/** @type {Stage[]} */
const SLOW_TESTS = [
  ['slow unit and property tests', runSlowUnitTestsAndInstallBrowsers],
  ['Chromium', () => playwright('chromium', ['--project=e2e'])],
  ['Firefox and WebKit', () => playwright('browsers', ['--project=browsers'])],
]

// The summary names failed tests, because the end of a long log is often all that a reader sees.
const MAX_LISTED_FAILURES = 20

const [tier = 'quick', option] = process.argv.slice(2)
const isAfterQuick = option === '--after-quick'
const resultsFile = join(reportFolder, 'stages.json')

/** Most tools leave one core idle for a part of their time, so these two sequences run side by side. */
const runQuickTier = async () => (await Promise.all([QUICK_CHECKS, QUICK_TESTS].map(runInOrder))).flat()
const runSlowTier = async () => [...(await Promise.all(SLOW_CHECKS.map(runStage))), ...(await runInOrder(SLOW_TESTS))]

/** @type {Record<string, () => Promise<StageResult[]>>} */
const TIERS = {
  quick: runQuickTier,
  slow: runSlowTier,
  all: async () => [...(await runQuickTier()), ...(await runSlowTier())],
  reword: () => runInOrder([['unit tests with reworded text', () => vitest('reword', [], { REWORD: '1' })]]),
}

/**
 * A stage runs even if an earlier one failed, so that one run shows every failure.
 * @param {Stage[]} stages
 */
async function runInOrder(stages) {
  const done = []
  for (const stage of stages) done.push(await runStage(stage))
  return done
}

/**
 * @param {Stage} stage
 * @returns {Promise<StageResult>}
 */
async function runStage([name, run]) {
  print(`\n── ${name}`)
  const startedAt = Date.now()
  const counts = await run().catch((error) => {
    print(String(error?.stack ?? error))
    return asOneCheck(false)
  })
  return { ...counts, name, seconds: Math.round((Date.now() - startedAt) / 1000) }
}

/** @param {StageResult} result */
function formatResult({ name, passed, failed, skipped, failedTests = [], seconds }) {
  const counts = `${String(passed).padStart(5)} passed ${String(failed).padStart(4)} failed`
  const line = `${failed ? '✗' : '✓'} ${name.padEnd(34)} ${counts}${skipped ? ` ${skipped} skipped` : ''}  (${seconds} s)`
  return [line, ...failedTests.slice(0, MAX_LISTED_FAILURES).map((test) => `    ${test}`)].join('\n')
}

const runTier = TIERS[tier]
if (runTier === undefined) throw new Error(`Unknown tier "${tier}". Use one of: ${Object.keys(TIERS).join(', ')}.`)

/** @type {StageResult[]} */
const results = isAfterQuick ? JSON.parse(readFileSync(resultsFile, 'utf8')) : []
if (!isAfterQuick) rmSync(reportFolder, { recursive: true, force: true })
mkdirSync(reportFolder, { recursive: true })

if (process.env.REQUIRE_PYTHON === '1' && !installPython()) print('Python could not be installed.')
process.env.PATH = getPathWithRealPython()

if (install()) results.push(...(await runTier()))
else results.push({ ...asOneCheck(false), name: 'install dependencies', seconds: 0 })
writeFileSync(resultsFile, JSON.stringify(results))

const passed = results.reduce((sum, result) => sum + result.passed, 0)
const failed = results.reduce((sum, result) => sum + result.failed, 0)
print(`\n${results.map(formatResult).join('\n')}\n`)
print(`${passed} passed, ${failed} failed`)
// process.exit() would lose output that is still buffered for a pipe.
process.exitCode = failed > 0 ? 1 : 0
