import { cpSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { build } from 'vite'
import type { TestProject } from 'vitest/node'

declare module 'vitest' {
  interface ProvidedContext {
    /** The path of the built command line, to pass to `node`. */
    cli: string
  }
}

/**
 * Builds the command line as it is packaged. The built version starts in a quarter of the time that the sources need.
 */
export default async function setup(project: TestProject): Promise<(() => void) | undefined> {
  // Every test that starts the command line is slow, so the quick tier needs no build.
  if (project.vitest.config.tagsFilter?.includes('!slow')) return undefined
  const folder = mkdtempSync(join(tmpdir(), 'clusterscope-'))
  const make = async () => {
    cpSync('package.json', join(folder, 'package.json'))
    cpSync('public', join(folder, 'dist'), { recursive: true })
    // `.ci/run` and `npm run verify` build the library once for all their tests.
    if (process.env.IS_LIBRARY_BUILT === '1') return cpSync('lib', join(folder, 'lib'), { recursive: true })
    await build({
      configFile: 'vite.lib.config.ts',
      logLevel: 'error',
      build: { outDir: join(folder, 'lib') },
    })
  }
  await make()
  project.onTestsRerun(make)
  project.provide('cli', join(folder, 'lib/clusterscope.js'))
  return () => rmSync(folder, { recursive: true })
}
