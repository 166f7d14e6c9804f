import { readFileSync } from 'node:fs'
import { defineConfig, mergeConfig } from 'vitest/config'
import { fastExportsPlugin } from './test/support/fastExportsPlugin.ts'
import viteConfig from './vite.config.ts'

/** Returns the patterns of a project's test files. `scripts/run-tests.mjs` lists the files of its tier and slice. */
function includeFiles(suffix: string): string[] {
  const list = process.env.TEST_LIST_FILE
  if (list === undefined) return [`test/**/*${suffix}`]
  return (JSON.parse(readFileSync(list, 'utf8')) as string[]).filter((file) => file.endsWith(suffix))
}

export default mergeConfig(
  viteConfig,
  defineConfig({
    plugins: [fastExportsPlugin()],
    test: {
      // Generous, so that only a test that hangs is stopped, even on a slow machine.
      testTimeout: 300_000,
      hookTimeout: 300_000,
      // By default one core stays free, which is half of a two-core machine.
      maxWorkers: '100%',
      // Simulations create many short-lived objects. With a larger young generation, fewer survive to be copied.
      execArgv: ['--max-semi-space-size=64'],
      expect: { requireAssertions: true },
      // Snapshots are stored by title, so two titles must not be shortened to the same text.
      taskTitleValueFormatTruncate: 1000,
      tags: [{ name: 'slow', description: 'Sweeps and large instances, which `npm test` leaves out.' }],
      projects: [
        {
          extends: true,
          test: {
            name: 'node',
            environment: 'node',
            // Loading the modules takes seconds, so the files share them. `resetSharedState.ts` runs before each file.
            isolate: false,
            include: includeFiles('.test.ts'),
            globalSetup: ['test/support/vitest-build-cli.ts'],
            setupFiles: ['test/support/vitest-setup.ts', 'test/support/loadApp.ts', 'test/support/resetSharedState.ts'],
          },
        },
        {
          extends: true,
          test: {
            name: 'dom',
            environment: 'happy-dom',
            // Each file gets a new window and new modules, without the cost of a new process.
            pool: 'vmForks',
            include: includeFiles('.test.tsx'),
            setupFiles: ['test/support/vitest-setup.ts', 'test/support/vitest-setup-dom.ts'],
          },
        },
      ],
    },
  }),
)
