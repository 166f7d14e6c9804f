import { type Page, test } from '@playwright/test'
import { PACK_SEPARATOR, unpack } from '../../src/app/standalone/packedChunks.ts'
import { installPythonModule, runPythonInPage } from '../support/pythonInPage.ts'
import { pythonFailures } from './locators/python.ts'
import { expect, waitUntilReady } from './support/fixtures.ts'

// Failed downloads and a crashed interpreter log errors, so these tests do not watch the console.

/** Loads the app, and returns a function that runs a Python program. */
async function loadApp(page: Page) {
  const evaluate = (expression: string) => page.evaluate(expression)
  await page.goto('./')
  await waitUntilReady(page)
  await installPythonModule(evaluate, 'pythonSession')
  return (source: string) => runPythonInPage(evaluate, source)
}

test.describe('with the service worker', () => {
  test.use({ serviceWorkers: 'allow' })

  test('Python is not precached, and works offline after its first use', async ({ page, context }) => {
    const run = await loadApp(page)
    await page.waitForFunction(() => navigator.serviceWorker.controller !== null, undefined, { polling: 100 })
    await context.setOffline(true)
    expect(await run('result = 1')).toMatch(pythonFailures.offline)
    await context.setOffline(false)
    expect(await run('result = 1')).toBe('1')
    await context.setOffline(true)
    const runAfterReload = await loadApp(page)
    expect(await runAfterReload('result = 2')).toBe('2')
  })
})

test('a failed Python run ends with a message, and the next run works', async ({ page }) => {
  await page.clock.install()
  const run = await loadApp(page)
  await page.route('**/*.wasm', (route) => route.fulfill({ body: 'A login page' }), { times: 1 })
  expect(await run('')).toMatch(pythonFailures.download)

  const endless = run('while True: pass')
  await page.waitForFunction(() => 'runningPython' in window, undefined, { timeout: 0 })
  await page.clock.fastForward(20_000)
  expect(await endless).toMatch(pythonFailures.time)

  expect(await run('open("file", "w").truncate(10**9)')).toMatch(pythonFailures.memory)
  expect(await run('result = "x" * 2**26')).toMatch(pythonFailures.output)
  expect(await run('import os; os._exit(1)')).toMatch(pythonFailures.crash)
  const deepRecursion = 'import sys\nsys.setrecursionlimit(10**6)\ndef f(x): return list(map(f, [x]))\nf(0)'
  expect(await run(deepRecursion)).toMatch(pythonFailures.recursion)
  expect(await run('result = "é😀".upper()')).toBe('É😀')
})

test('the license file lists Pyodide, and the single file does not contain it', async ({ request }) => {
  expect(await (await request.get('./licenses.txt')).text()).toMatch(/^## pyodide/m)
  const [, app = ''] = /id="app"[^>]*>([^<]+)/.exec(await (await request.get('./clusterscope.html')).text()) ?? []
  const code = app.split(PACK_SEPARATOR).map(unpack).join()
  expect(code).toContain('createRoot')
  expect(/loadPyodide|sandbox\.html/.test(code)).toBe(false)
})
