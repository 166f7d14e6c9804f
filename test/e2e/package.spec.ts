import { execFileSync, execSync, spawn } from 'node:child_process'
import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, request } from 'node:http'
import { tmpdir } from 'node:os'
import { join, relative } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, test } from '@playwright/test'
import { unzipSync } from 'fflate'
import { build } from 'vite'
import { writeReleaseFiles } from '../../scripts/release/writeReleaseFiles.ts'
import { createStaticFileHandler, listServedFiles } from '../../src/cli/server/staticFiles.ts'
import { narrateStepAsText } from '../../src/narration/stepSentence.ts'
import { requirePython } from '../support/python.ts'
import { validationErrors } from '../support/scenarios.ts'
import { teachPage } from './locators/topics.ts'
import { downloadExport } from './support/downloadExport.ts'
import { hashOf, modelOf } from './support/model.ts'

// Tests the output of `npm pack`, installed into an empty folder. The package contains the existing build of the page.
const root = fileURLToPath(new URL('../..', import.meta.url))
let hash = ''
let folder = ''

const npm = (args, cwd) =>
  execFileSync('npm', [...args, '--offline', '--ignore-scripts', '--no-audit', '--no-fund'], {
    cwd,
    encoding: 'utf8',
    shell: process.platform === 'win32',
  })
const node = (...args) => execFileSync(process.execPath, args, { cwd: folder, encoding: 'utf8' })
const program = 'node_modules/.bin/clusterscope'

/** Without the variables that `npm test` adds, and without a display, so that the command opens no browser. */
const USER_ENV = Object.fromEntries(
  Object.entries(process.env).filter(
    ([name]) => !/^(npm_(?!config_)|npm_config_local_prefix$|(WAYLAND_)?DISPLAY$)/.test(name),
  ),
)
/** Runs a line in a shell, as a user types it. */
const type = (line, cwd) => execSync(line, { cwd, env: USER_ENV, encoding: 'utf8' })
const [README_INSTALL, README_RUN] = /^(npm install git\+.*)\n(npx .*)$/m
  .exec(readFileSync(join(root, 'README.md'), 'utf8'))
  .slice(1)

function compile(file) {
  const options = ['--strict', '--target', 'es2023', '--module', 'nodenext', '--resolveJsonModule']
  node(join(root, 'node_modules/typescript/bin/tsc'), ...options, '--types', '', file)
}

/** Requests the path unchanged and returns the status code. `fetch` would normalize the path. */
async function statusOf(url, path) {
  const [response] = await once(request(url, { path }).end(), 'response')
  response.resume()
  return response.statusCode
}

/** Types `npx clusterscope` in a folder, opens the page, and stops the server with Ctrl+C. */
async function expectCommandServesPage(cwd, page) {
  // A terminal sends Ctrl+C to the whole process group: the shell, npx and the server.
  const server = spawn('npx clusterscope', { cwd, env: USER_ENV, shell: true, detached: true })
  const closed = once(server, 'close')
  try {
    const [output] = await Promise.race([once(server.stdout, 'data'), closed])
    const url = /http:\/\/127\.0\.0\.1:\S+/.exec(String(output))?.[0]
    expect(url, 'the printed URL').toBeDefined()
    await page.goto(url)
    await expect(page.locator('main[data-ready="true"]')).toBeVisible()
    await expect.poll(() => page.title()).toContain((await modelOf('chord-join-50')).scenario.title)
  } finally {
    if (server.exitCode === null) process.kill(-Number(server.pid), 'SIGINT')
    await closed
  }
}

test.describe.configure({ mode: 'serial' })

test.beforeAll(async () => {
  hash = await hashOf('chord-join-50')
  folder = mkdtempSync(join(tmpdir(), 'clusterscope-'))
  const vite = join(root, 'node_modules/vite/bin/vite.js')
  // `.ci/run` and `npm run verify` build the library once for all their tests.
  if (process.env.IS_LIBRARY_BUILT !== '1')
    execFileSync(process.execPath, [vite, 'build', '--config', 'vite.lib.config.ts', '--logLevel', 'warn'], {
      cwd: root,
    })
  const [packed] = JSON.parse(npm(['pack', '--json', '--pack-destination', folder], root))
  writeFileSync(join(folder, 'package.json'), '{ "private": true, "type": "module" }')
  type(`npm install ./${packed.filename}`, folder)
})

test.afterAll(() => rmSync(folder, { recursive: true, force: true }))

test('installed from a packed file, the README’s commands run a scenario and serve the page', async ({ page }) => {
  expect(JSON.parse(type(README_RUN, folder))).toMatchObject({ steps: 16, hash })
  await expectCommandServesPage(folder, page)
})

test('the installed command runs a scenario that refers to a text file', () => {
  expect(JSON.parse(type('npx clusterscope run mapreduce-text-file', folder))).toMatchObject({ status: 'done' })
})

test('a release has correct checksums, and its zip and the Teach page’s zip hold the whole site', async ({ page }) => {
  const name = `clusterscope-${node(program, '--version').trim()}`
  const site = join(root, 'dist')
  await writeReleaseFiles(site, folder)
  const read = (file) => readFileSync(join(folder, file))
  const lines = ['html', 'zip', 'tgz']
    .map((extension) => `${name}.${extension}`)
    .map((file) => `${createHash('sha256').update(read(file)).digest('hex')}  ${file}\n`)
  expect(String(read('SHA256SUMS'))).toBe(lines.join(''))

  await page.goto('./#/teach')
  await teachPage.downloadApp(page).click()
  const download = await downloadExport(page, teachPage.downloadZip)
  expect(download.name).toBe(`${name}.zip`)
  for (const zip of [read(download.name), download.content]) {
    const zipped = unzipSync(zip)
    const isZipped = (file) => readFileSync(file).equals(zipped[`${name}/${relative(site, file)}`] ?? Buffer.of())
    expect(listServedFiles(site).filter((file) => !isZipped(file))).toEqual([join(site, '.sources-hash')])
  }
})

test('the installed command runs a PySpark program', () => {
  requirePython(test.info())
  writeFileSync(join(folder, 'sum.py'), 'from pyspark import SparkContext\nprint(SparkContext().range(5).sum())\n')
  expect(type('npx clusterscope spark sum.py', folder)).toBe('10\n')
})

test('the library runs and records scenarios and checks linearizability, and its types are correct', async () => {
  const model = await modelOf('chord-join-50')

  const source = `
    import { linearizability, type Operation, type RecordedRun, record, run } from 'clusterscope'
    import scenario from 'clusterscope/scenarios/chord-join-50.json' with { type: 'json' }
    const recorded: RecordedRun = await record(JSON.stringify(scenario))
    const history: Operation[] = [
      { do: 'put', value: 1, call: 0, return: 1 },
      { do: 'get', value: null, call: 2, return: 3 },
    ]
    // @ts-expect-error: a number is no scenario
    const refused = await run(7).catch((error: Error) => error.message)
    const { verdict } = linearizability(history)
    const { hash } = await run(scenario)
    export const seen: string = JSON.stringify({
      hash, verdict, refused, last: recorded.steps.at(-1)?.says, nodes: recorded.nodesAfter(0).length })`
  writeFileSync(join(folder, 'use.ts'), source)
  compile('use.ts')
  const printed = node('--input-type=module', '-e', "console.log((await import('./use.js')).seen)")
  expect(JSON.parse(printed)).toEqual({
    hash,
    verdict: false,
    refused: expect.stringContaining(validationErrors(7)[0]),
    last: narrateStepAsText(model.recording.step(16), model.protocol),
    nodes: expect.any(Number),
  })
})

test('defineProtocol infers the state and the messages, and check accepts its result', () => {
  const source = `
    import { check, type CheckResult, defineProtocol } from 'clusterscope'
    type Message = { type: 'add'; amount: number } | { type: 'reset' }
    const protocol = defineProtocol({
      nodes: ['A', 'B'],
      init: () => ({ sum: 0 }),
      durable: ['sum'],
      onMessage(state, message: Message, from, ctx) {
        state.sum = message.type === 'add' ? state.sum + message.amount : 0
      },
      onStart(state, ctx) {
        ctx.broadcast({ type: 'add', amount: ctx.choose([1, 2]) })
      },
      invariants: { Small: (all) => all.every(({ sum }) => sum < 2) },
    })
    defineProtocol({
      nodes: ['A'],
      init: () => ({ sum: 0 }),
      onMessage(state, message: Message, from, ctx) {
        // @ts-expect-error: the sum is a number
        state.sum = 'one'
      },
      // @ts-expect-error: the amount is missing
      onTimer: (state, name, ctx) => ctx.send('A', { type: 'add' }),
      // @ts-expect-error: there is no such message
      commands: { ping: (state, ctx) => ctx.broadcast({ type: 'ping' }) },
      // @ts-expect-error: the state has no such field
      invariants: { Small: (all) => all.every((state) => state.total < 2) },
    })
    defineProtocol({
      nodes: ['A', 'B'],
      init: (id) => (id === 'A' ? { votes: 0 } : { hasVoted: false }),
      durable: ['votes', 'hasVoted'],
      onStart: (state, ctx) => ctx.broadcast({ type: 'any message with a type', values: [1] }),
      onMessage: (state, message, from, ctx) => ctx.say(message.type.toUpperCase()),
    })
    // @ts-expect-error: the state has no such field
    defineProtocol({ nodes: ['A'], init: (id) => ({ name: id }), durable: ['total'] })
    const result: CheckResult = await check(protocol, { crashes: 1 })
    export const outcome: 'violated' | 'holds' | 'bounded' = result.outcome`
  writeFileSync(join(folder, 'typed.ts'), source)
  compile('typed.ts')
  expect(node('--input-type=module', '-e', "console.log((await import('./typed.js')).outcome)")).toBe('violated\n')
})

test('a browser bundle of the library gives the same results as the command line', async ({ page }) => {
  const protocolFile = join(root, 'public/protocols/ping-pong.js')
  writeFileSync(join(folder, 'index.html'), '<script type="module" src="./page.js"></script>')
  writeFileSync(
    join(folder, 'page.js'),
    `import { check, run } from 'clusterscope'
    import scenario from 'clusterscope/scenarios/chord-join-50.json'
    const source = ${JSON.stringify(readFileSync(protocolFile, 'utf8'))}
    window.results = Promise.all([run(scenario), run(source), check(source, { duplicates: 1 })])`,
  )
  const warnings = []
  await build({
    root: folder,
    configFile: false,
    logLevel: 'error',
    build: { rolldownOptions: { onLog: (_level, { message }) => warnings.push(message) } },
  })
  // Vite only warns about a Node.js module, and other bundlers fail.
  expect(warnings.filter((message) => message.includes('externalized'))).toEqual([])
  const serveFile = createStaticFileHandler(join(folder, 'dist'))
  const server = createServer(serveFile).listen(0, '127.0.0.1')
  await once(server, 'listening')
  try {
    await page.goto(`http://127.0.0.1:${server.address().port}/`)
    expect(await page.evaluate(() => window.results)).toMatchObject([
      { hash },
      JSON.parse(node(program, 'run', protocolFile)),
      { outcome: 'violated', property: 'NoExtraPongs' },
    ])
  } finally {
    server.close().closeAllConnections()
  }
})

test('installed from a Git URL, the README’s commands run a scenario and serve the page', async ({ page }) => {
  // npm installs the development dependencies and builds the package. To save time, the clone gets the built site.
  // The GitHub workflow sets REBUILD_SITE, because a user's clone has none.
  test.setTimeout(1_200_000)
  const [clone, project] = ['clone', 'project'].map((name) => join(folder, name))
  const isSource = (path) => !/^(\.git|node_modules|lib|test-results)$/.test(relative(root, path))
  cpSync(root, clone, { recursive: true, filter: isSource })
  type('git init -q && git config core.compression 0 && git add -A', clone)
  if (!process.env.REBUILD_SITE) type('git add -f dist', clone)
  type('git -c user.name=Test -c user.email=test@example.org commit -qm Test', clone)
  mkdirSync(project)
  writeFileSync(join(project, 'package.json'), '{ "private": true }')
  type(README_INSTALL.replace('/path/to/clusterscope', clone), project)
  expect(JSON.parse(type(README_RUN, project))).toMatchObject({ steps: 16, hash })
  await expectCommandServesPage(project, page)
})

test('the server serves no files outside the site, and exits normally on Ctrl+C', async () => {
  const server = spawn(program, ['--port=0', '--no-open'], { cwd: folder })
  const [output] = await once(server.stdout, 'data')
  const url = /http:\/\/127\.0\.0\.1:\S+/.exec(String(output))?.[0] ?? ''
  expect(await statusOf(url, '/index.html')).toBe(200)
  for (const path of ['/../package.json', '/..%2fpackage.json', '/%2e%2e/lib/clusterscope.js']) {
    expect(await statusOf(url, path)).toBe(404)
  }
  server.kill('SIGINT')
  expect(await once(server, 'close')).toEqual([0, null])
})
