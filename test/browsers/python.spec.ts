import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { pythonFailures } from '../e2e/locators/python.ts'
import { type Evaluate, generousTimeLimit, installPythonModule, runPythonInPage } from '../support/pythonInPage.ts'
import type { App } from './support/app.ts'
import { expect, inEachBrowser, test } from './support/fixtures.ts'
import { ISOLATION_PROBE } from './support/isolationProbe.ts'

/** Runs `check` with the URL of a mock server, and expects that the server receives no request. */
async function expectNoRequests(app: App, check: (url: string) => Promise<void>): Promise<void> {
  let requests = 0
  const server = createServer((_, response) => {
    requests++
    response.writeHead(200, { 'access-control-allow-origin': '*', 'content-type': 'text/plain' }).end('1')
  }).listen(0, '127.0.0.1')
  await once(server, 'listening')
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`
  try {
    await check(url)
    expect(requests).toBe(0)
    expect(await app.takeErrors()).toEqual([])
    // Prove that this browser can reach the server from outside the sandbox.
    await app.driver.goto(url)
    expect(requests).toBeGreaterThan(0)
    await app.driver.evaluate('window.probe = { errors: [] }')
  } finally {
    server.close().closeAllConnections()
  }
}

async function checkSandbox(app: App): Promise<void> {
  await app.open('')
  await installPythonModule(app.driver.evaluate, 'PythonSandbox')
  await expectNoRequests(app, async (url) => {
    const script = JSON.stringify(`(${ISOLATION_PROBE})('${url}')`)
    const outcome = await app.driver.evaluate(`(async () => {
      const cache = await caches.open('probe')
      await cache.put('${url}page', new Response())
      const broadcasts = []
      new BroadcastChannel('probe').onmessage = ({ data }) => broadcasts.push(data)
      const sandbox = new PythonSandbox.PythonSandbox(new TextEncoder().encode(${script}).buffer)
      const reply = await sandbox.request({}).finally(() => sandbox.close())
      return { ...reply, broadcasts, cached: (await cache.keys()).map(({ url }) => url) }
    })()`)
    expect(outcome).toEqual({ origin: 'null', allowed: ['wasm'], broadcasts: [], cached: [`${url}page`] })
  })
}

async function checkPrograms(app: App): Promise<void> {
  const evaluate: Evaluate = app.driver.evaluate
  const run = (source: string) => runPythonInPage(evaluate, source)
  await app.open('')
  await installPythonModule(evaluate, 'pythonSession', [generousTimeLimit])

  await test.step('every run starts in the same state', async () => {
    const source = `import os, random, sys
result = [hash("a"), random.random(), hasattr(sys, "mark"), os.path.exists("mark")]
sys.mark = open("mark", "w")`
    for (let i = 0; i < 2; i++) expect(await run(source)).toBe('[-468864544, 0.8444218515250481, False, False]')
  })

  await test.step('Cancel ends an infinite loop', async () => {
    await evaluate(`void (async () => {
      while (!window.runningPython) await new Promise(requestAnimationFrame)
      await new Promise(requestAnimationFrame)
      window.loopingSandbox = document.querySelector('iframe')
      runningPython.abort(new Error('canceled'))
    })()`)
    expect(await run('while True: pass')).toBe('canceled')
    expect(await evaluate('loopingSandbox.isConnected')).toBe(false)
    // Only the spare interpreter remains.
    expect(await app.count('iframe')).toBe(1)
  })

  await test.step('memory and output are limited', async () => {
    expect(await run('data = []\nwhile True: data.append(bytes(10**8))')).toMatch(pythonFailures.memory)
    expect(await run('while True: print("x" * 10**6)')).toMatch(pythonFailures.output)
  })

  await expectNoRequests(app, async (url) => {
    const messages = await run(`import sys
result = []
def attempt(source):
    try:
        exec(source)
        result.append("allowed")
    except Exception as error:
        result.append(str(error).replace("\\n", " "))
attempt("import urllib.request; urllib.request.urlopen('${url}')")
attempt("import socket; socket.create_connection(('127.0.0.1', ${new URL(url).port}))")
for module in ["requests", "js", "pyodide.http"]: attempt("import " + module)
del sys.meta_path[0]
attempt("import pyodide_js; pyodide_js.runPython.constructor('return fetch')()('${url}')")
result = "\\n".join(result)`)
    expect(String(messages).split('\n')).toEqual([
      ...Array(5).fill(expect.stringMatching(pythonFailures.network)),
      expect.stringContaining('EvalError'),
    ])
  })
}

const CHECKS = {
  'the browser keeps JavaScript in the Python sandbox from the network and from storage': checkSandbox,
  'Python programs run within their limits and without the network': checkPrograms,
}

for (const [title, check] of Object.entries(CHECKS)) {
  test(`Chromium: ${title}`, ({ reference }) => check(reference))
  inEachBrowser(() => test(title, ({ app }) => check(app)))
}
