import { onTestFinished } from 'vitest'

/**
 * Skips the current test on Windows. Use it for tests that need `sh`, tools such as `awk`, or signals. Pass Vitest's
 * test context.
 */
export function requirePosix(context: { skip(condition: boolean, note: string): void }): void {
  context.skip(process.platform === 'win32', 'This test needs a POSIX shell and its tools.')
}

/** Changes `process.platform` until the current test ends. `node:path` and the file system do not change. */
export function stubPlatform(platform: NodeJS.Platform): void {
  const actual = process.platform
  Object.defineProperty(process, 'platform', { value: platform })
  onTestFinished(() => void Object.defineProperty(process, 'platform', { value: actual }))
}
