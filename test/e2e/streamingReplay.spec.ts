import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import type { Page } from '@playwright/test'
import { STREAMING_COURSE_JOBS } from '../support/streamingCourseJobs.ts'
import { common } from './locators/common.ts'
import { job, jobActions, recordedJob } from './locators/mapreduce.ts'
import { expect, open, showInvariants, test, waitUntilReady } from './support/fixtures.ts'
import { changeSettings } from './support/header.ts'

test.use({
  preferences: { sidePanel: 'State' },
  contextOptions: { reducedMotion: 'reduce' },
  viewport: { width: 1920, height: 1080 },
})

const STREAMING = [resolve('src/cli/main.ts'), 'streaming']

let folder: string
test.beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'streaming-replay-'))
})
test.afterEach(() => rmSync(folder, { recursive: true, force: true }))

function writeJobFiles({ input, scripts }) {
  mkdirSync(join(folder, 'in'))
  for (const [name, text] of Object.entries<string>(input)) writeFileSync(join(folder, 'in', name), text)
  for (const [name, text] of Object.entries<string>(scripts)) writeFileSync(join(folder, name), text)
}

const readPartFiles = () =>
  ['part-00000', 'part-00001'].map((name) =>
    readFileSync(join(folder, 'out', name), 'utf8')
      .split('\n')
      .slice(0, -1),
  )

/** Goes to the end of the run, and compares the output files in the figure with the real ones, line by line. */
async function expectOutputFiles(page: Page, files: string[][]) {
  await expect(page.locator('main')).toHaveAttribute('data-recording', 'false')
  await page.keyboard.press('End')
  for (const [i, lines] of files.entries()) {
    await expect(job.output(page, i)).toHaveAttribute('data-standing', 'stored')
    await expect(job.output(page, i).locator('[data-line]')).toHaveText(lines.map((line) => line.replace('\t', '')))
  }
}

// `streamingScenario.test.ts` records and replays all course jobs without a browser.
test('a recorded job equals a direct computation, and replays without its scripts', async ({ page }) => {
  const courseJob = STREAMING_COURSE_JOBS.find(({ name }) => name === 'secondary sort in awk')
  writeJobFiles(courseJob)
  execFileSync(process.execPath, [...STREAMING, ...courseJob.args, '--scenario', 'job.json'], {
    cwd: folder,
    stdio: 'pipe',
  })
  const files = readPartFiles()
  expect(files.flat().sort()).toEqual(courseJob.expected.toSorted())
  const buffer = readFileSync(join(folder, 'job.json'))
  rmSync(folder, { recursive: true })

  await open(page, '#/mapreduce/mapreduce-word-count')
  await page.locator('input[type="file"]').setInputFiles({ name: 'job.json', mimeType: 'application/json', buffer })
  await recordedJob.commandsMenu(page).click()
  await expect(recordedJob.commands(page)).toContainText(courseJob.mapperCommand)
  await page.keyboard.press('Escape')
  await changeSettings(page, () => expect(job.moreReducers(page)).toBeDisabled())
  await expectOutputFiles(page, files)
})

test('--open serves a recorded job, which survives a crash and can follow a key', async ({ browser }) => {
  // The shared page may request only the test server, and the command starts a server of its own.
  const page = await browser.newPage({ reducedMotion: 'reduce', serviceWorkers: 'block' })
  const origins = new Set<string>()
  const errors: Error[] = []
  page.on('request', (request) => origins.add(new URL(request.url()).origin))
  page.on('pageerror', (error) => errors.push(error))
  const courseJob = STREAMING_COURSE_JOBS.find(({ name }) => name === 'word count in awk')
  writeJobFiles(courseJob)
  // With CI set, the command opens no browser of its own.
  const command = spawn(process.execPath, [...STREAMING, ...courseJob.args, '--open'], {
    cwd: folder,
    env: { ...process.env, CI: '1' },
  })
  const exited = once(command, 'exit')
  try {
    let printed = ''
    command.stderr.on('data', (text) => {
      printed += text
    })
    const findUrl = () => /http:\/\/127\.0\.0\.1:\d+\/\S+(?=\n)/.exec(printed)?.[0]
    await expect.poll(findUrl).toBeDefined()
    const files = readPartFiles()
    rmSync(folder, { recursive: true })
    await page.goto(findUrl())
    await waitUntilReady(page)

    await page.keyboard.press('ArrowRight')
    await expect(job.task(page, 'm0')).toHaveAttribute('data-node', /^w\d/)
    await page.keyboard.press('ArrowRight')
    await expect(job.task(page, 'm0')).toContainText('rose')
    const worker = await job.task(page, 'm0').getAttribute('data-node')
    await jobActions.crash.perform(page, { node: worker })
    await expectOutputFiles(page, files)
    await expect(job.task(page, 'm0')).not.toHaveAttribute('data-node', worker)

    await page.locator('[data-output] [data-key="be"] text').first().click()
    await expect(page.locator('[data-stage="map"] b')).toHaveText('3')
    await expect(page.locator('[data-stage="output"]')).toContainText('("be", 3)')
    await showInvariants(page)
    await expect(common.invariants(page).locator('[data-property="OutputIsRecordedOutput"]')).toBeVisible()
    await expect(common.invariants(page).locator('[data-property="OutputIsDirectCount"]')).toHaveCount(0)
    expect({ origins: [...origins], errors }).toEqual({ origins: [new URL(findUrl()).origin], errors: [] })
  } finally {
    await page.close()
    command.kill('SIGINT')
  }
  expect(await exited).toEqual([0, null])
})
