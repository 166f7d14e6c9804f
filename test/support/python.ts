import { spawnSync } from 'node:child_process'

const HAS_PYTHON = spawnSync('python3', ['--version']).status === 0
const MISSING_PYTHON = 'Python is not installed: python3 is not on the PATH.'

/**
 * Skips the current test if Python is missing, or fails it if `REQUIRE_PYTHON=1`. Pass Vitest's test context. In a
 * Playwright test, pass `test.info()`.
 */
export function requirePython(context: { skip(condition: boolean, note: string): void }): void {
  if (HAS_PYTHON) return
  if (process.env.REQUIRE_PYTHON === '1') throw new Error(`${MISSING_PYTHON} REQUIRE_PYTHON=1 requires it.`)
  context.skip(true, MISSING_PYTHON)
}
