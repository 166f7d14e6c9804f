import { findPython } from '../../src/cli/findPython.ts'

const MISSING_PYTHON = 'Python is not installed: none of python3, python and py -3 starts Python 3.'

/**
 * Skips the current test if Python is missing, or fails it if `REQUIRE_PYTHON=1`. Pass Vitest's test context. In a
 * Playwright test, pass `test.info()`.
 */
export function requirePython(context: { skip(condition: boolean, note: string): void }): void {
  if (findPython() !== undefined) return
  if (process.env.REQUIRE_PYTHON === '1') throw new Error(`${MISSING_PYTHON} REQUIRE_PYTHON=1 requires it.`)
  context.skip(true, MISSING_PYTHON)
}
