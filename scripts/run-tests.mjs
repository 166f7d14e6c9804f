// Installs what is missing and runs one tier of tests. The last line is `N passed, N failed`.
//
//   run-tests.mjs quick              npm test
//   run-tests.mjs ci [--slice K/N]   .ci/run, after npm test; the summary counts both
//   run-tests.mjs all [--slice K/N]  npm run verify
//
// This file loads before anything is installed, so it uses built-in modules only.

import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { ensureChromium } from './ensure-chromium.mjs'
import { install, root } from './install.mjs'
import { installOtherBrowsers } from './other-browsers.mjs'
import { getPathWithRealPython, installPython } from './system-packages.mjs'
import { formatSlice, parseSlice, readCommit, selectForCi, sliceOfCommit, takeSlice, WHOLE } from './test-slices.mjs'
import { asOneCheck, build, checkTypes, lint, playwright, print, reportFolder, vitest } from './test-stages.mjs'
import { formatSlowestFiles, formatSummary } from './test-summary.mjs'

/**
 * @typedef {import('./test-slices.mjs').Slice} Slice
 * @typedef {import('./test-stages.mjs').Counts} Counts
 * @typedef {import('./test-summary.mjs').StageResult} StageResult
 */

const quickResultsFile = join(reportFolder, 'quick.json')

/**
 * A stage runs even if an earlier one failed, so that one run shows every failure.
 * @param {string} name
 * @param {() => Promise<Counts>} run
 * @returns {Promise<StageResult>}
 */
async function runStage(name, run) {
  print(`Running ${name}…`)
  const startedAt = Date.now()
  const counts = await run().catch((error) => {
    print(String(error?.stack ?? error))
    return asOneCheck(false)
  })
  return { ...counts, name, seconds: Math.round((Date.now() - startedAt) / 1000) }
}

/**
 * Vitest would skip the tests of a slow file too, but only after the work of loading it.
 * @param {import('./test-slices.mjs').TestEntry} entry
 */
const hasQuickTests = ({ file }) => !readFileSync(join(root, 'test', file), 'utf8').includes('@module-tag slow')

async function runQuickTier() {
  const result = await runStage('the quick tests', () =>
    vitest((files) => files.filter(hasQuickTests), ['--tagsFilter=!slow']),
  )
  writeFileSync(quickResultsFile, JSON.stringify(result))
  return [result]
}

function installBrowsers() {
  if (!ensureChromium()) print('Chromium could not be installed.')
  // Where the other browsers are not required, the tests of a missing one skip themselves.
  if (process.env.REQUIRE_BROWSERS === '1' && !installOtherBrowsers())
    print('Firefox or WebKit could not be installed.')
}

/**
 * @param {import('./test-stages.mjs').TestSelector} select
 * @param {{ vitestArgs: string[], checksSource: boolean }} options
 */
async function runBuildAndTests(select, { vitestArgs, checksSource }) {
  const checkSource = async () => [await runStage('the linters', lint), await runStage('the type checker', checkTypes)]
  // The build leaves one core idle for most of its time.
  const checks = await Promise.all([runStage('the build', build), checksSource ? checkSource() : []])
  const unitTests = runStage('the unit tests', () => vitest(select, vitestArgs))
  // Installing the browsers mostly waits for the network and the disk, so it happens while the unit tests run.
  installBrowsers()
  return [...checks.flat(), await unitTests, await runStage('the browser tests', () => playwright(select))]
}

/** @param {Slice | undefined} chosen */
async function runCiTier(chosen) {
  const commit = readCommit()
  const slice = chosen ?? sliceOfCommit(commit)
  const origin = chosen || commit === undefined ? '' : ` follows from commit ${commit.slice(0, 8)}`
  const notice = `Slice ${formatSlice(slice)}${origin}. To repeat it, run: .ci/run --slice ${formatSlice(slice)}`
  print(notice)
  const quick = existsSync(quickResultsFile)
    ? JSON.parse(readFileSync(quickResultsFile, 'utf8'))
    : { ...asOneCheck(false), name: 'the quick tests', seconds: 0 }
  const options = { vitestArgs: ['--tagsFilter=slow'], checksSource: true }
  const results = [quick, ...(await runBuildAndTests((entries) => selectForCi(entries, slice), options))]
  print(`\n${formatSlowestFiles(results)}\n\n${notice}`)
  return results
}

/** @param {Slice} slice */
async function runAllTests(slice = WHOLE) {
  const options = { vitestArgs: [], checksSource: slice.number === 1 }
  const results = await runBuildAndTests((entries) => takeSlice(entries, slice), options)
  print(`\n${formatSlowestFiles(results)}`)
  if (slice.count > 1) print(`\nThis was only slice ${formatSlice(slice)}.`)
  return results
}

/** @type {Record<string, (slice: Slice | undefined) => Promise<StageResult[]>>} */
const TIERS = {
  quick: runQuickTier,
  ci: runCiTier,
  all: runAllTests,
}

const [tier = 'quick', ...options] = process.argv.slice(2)
const runTier = TIERS[tier]
const slice = parseSlice(options.join('=').replace(/^--slice=/, ''))
if (runTier === undefined) throw new Error(`Unknown tier "${tier}". Use one of: ${Object.keys(TIERS).join(', ')}.`)
if (options.length > 0 && (slice === undefined || !['ci', 'all'].includes(tier))) {
  print(`Unknown option "${options.join(' ')}".`)
  print('.ci/run and npm run verify accept a slice, such as --slice 3/10. To run one file, use: npm run unit -- FILE')
  process.exit(2)
}

if (tier !== 'ci') rmSync(reportFolder, { recursive: true, force: true })
mkdirSync(reportFolder, { recursive: true })

if (process.env.REQUIRE_PYTHON === '1' && !installPython()) print('Python could not be installed.')
process.env.PATH = getPathWithRealPython()

const results = install() ? await runTier(slice) : [{ ...asOneCheck(false), name: 'the installation', seconds: 0 }]
print(`\n${formatSummary(results)}`)
// process.exit() would lose output that is still buffered for a pipe.
process.exitCode = results.some(({ failed }) => failed > 0) ? 1 : 0
