// Formats the end of a test run.

/** @typedef {import('./test-stages.mjs').Counts & { name: string, seconds: number }} StageResult */

// The summary names failed tests, because the end of a long log is often all that a reader sees.
const MAX_LISTED_FAILURES = 20
const MAX_LISTED_FILES = 20

/** @param {StageResult} result */
function formatStage({ name, passed, failed, skipped, failedTests = [], seconds }) {
  const counts = `${String(passed).padStart(5)} passed ${String(failed).padStart(4)} failed`
  const label = name.replace(/^the /, '').padEnd(20)
  const line = `${failed ? '✗' : '✓'} ${label} ${counts}${skipped ? ` ${skipped} skipped` : ''}  (${seconds} s)`
  return [line, ...failedTests.slice(0, MAX_LISTED_FAILURES).map((test) => `    ${test}`)].join('\n')
}

/** @param {StageResult[]} results */
export function formatSummary(results) {
  const passed = results.reduce((sum, result) => sum + result.passed, 0)
  const failed = results.reduce((sum, result) => sum + result.failed, 0)
  return `${results.map(formatStage).join('\n')}\n\n${passed} passed, ${failed} failed`
}

/** @param {StageResult[]} results */
export function formatSlowestFiles(results) {
  /** @type {Map<string, number>} */
  const totals = new Map()
  for (const { file, duration_ms } of results.flatMap(({ fileTimes = [] }) => fileTimes))
    totals.set(file, (totals.get(file) ?? 0) + duration_ms)
  const lines = [...totals]
    .sort(([, a], [, b]) => b - a)
    .slice(0, MAX_LISTED_FILES)
    .map(([file, duration_ms]) => `${(duration_ms / 1000).toFixed(0).padStart(6)} s  ${file}`)
  return ['The slowest files (several run at the same time):', ...lines].join('\n')
}
