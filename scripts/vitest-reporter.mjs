import { writeFileSync } from 'node:fs'
import { MinimalReporter } from 'vitest/node'

/**
 * Prints only failures, and writes the counts and times for the summary of `run-tests.mjs`. Vitest's own summary would
 * count the tests of another tier as skipped.
 */
export default class FailureReporter extends MinimalReporter {
  /** @override */
  reportTestSummary() {
    const files = this.ctx.state.getTestModules()
    const withState = (/** @type {'passed' | 'failed' | 'skipped'} */ state) =>
      files.flatMap(({ children }) => [...children.allTests(state)])
    const failedTests = [
      ...files.filter((file) => file.errors().length > 0).map((file) => file.relativeModuleId),
      ...withState('failed').map((test) => `${test.module.relativeModuleId} ${test.fullName}`),
    ]
    /** @type {import('./test-stages.mjs').Counts} */
    const counts = {
      passed: withState('passed').length,
      failed: failedTests.length,
      // A test that skips itself gives a reason, such as a missing program.
      skipped: withState('skipped').filter((test) => /** @type {{ note?: string }} */ (test.result()).note).length,
      failedTests,
      fileTimes: files.map((file) => {
        const { setupDuration, collectDuration, duration } = file.diagnostic()
        return { file: file.relativeModuleId, duration_ms: setupDuration + collectDuration + duration }
      }),
    }
    writeFileSync(String(process.env.TEST_REPORT_FILE), JSON.stringify(counts))
  }
}
