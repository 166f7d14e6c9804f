import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import type { Page } from '@playwright/test'
import { compressForUrl } from '../../src/store/url/urlCompression.ts'
import { common } from './locators/common.ts'
import { job, jobEditor } from './locators/mapreduce.ts'
import { protocolEditor } from './locators/protocolEditor.ts'
import { programEditor } from './locators/sparkPanes.ts'
import { expect, open, setHash, test, waitUntilReady } from './support/fixtures.ts'
import { openFunctions } from './support/mapreduce.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

const TYPED_IN_BOTH_TABS = '= one two'
const REFUSED_LINE = 'let count = = 0'
const UNFINISHED_CODE = 'my unfinished idea'

const SPARK = {
  route: '#/spark/spark-lazy',
  openEditor: (page: Page) => programEditor.openButton(page).click(),
  code: programEditor.code,
  run: programEditor.run,
  earlierDrafts: programEditor.earlierDrafts,
  version: (name: string) => `sc.textFile('large.txt').map((${name}) => 1).count()`,
}
const JOB = {
  route: '#/mapreduce/mapreduce-word-count',
  openEditor: openFunctions,
  code: job.mapField,
  run: job.runFunctions,
  earlierDrafts: job.templateField,
  version: (name: string) => `(file, ${name}) => [['lines', 1]]`,
}
const PROTOCOL = { route: '#/custom/custom-new', openEditor: async () => {}, code: protocolEditor.code }

/** 260 KB that compression cannot fit into a link. */
const LARGE_INPUT = Array.from({ length: 2920 }, (_, n) => createHash('sha512').update(`${n}`).digest('base64')).join(
  '\n',
)

async function typeAtEnd(page: Page, code: typeof PROTOCOL.code, text: string) {
  await code(page).press('ControlOrMeta+End')
  await page.keyboard.type(text)
}

async function reload(page: Page) {
  await page.reload()
  await waitUntilReady(page)
}

for (const [name, editor] of Object.entries({ Spark: SPARK, job: JOB })) {
  test(`${name}: the latest code survives a reload and a closed tab, with an input too large for a link`, async ({
    page,
    context,
  }) => {
    await open(page, editor.route)
    await editor.openEditor(page)
    if (editor === JOB) await jobEditor.removeAllFiles(page).click()
    const largeFile = jobEditor.fileName(page, editor === JOB ? 1 : 2)
    const [chooser] = await Promise.all([page.waitForEvent('filechooser'), jobEditor.openFiles(page).click()])
    await chooser.setFiles({ name: 'large.txt', mimeType: 'text/plain', buffer: Buffer.from(LARGE_INPUT) })
    await expect(largeFile).toHaveValue('large.txt')
    for (const version of ['first', 'latest']) {
      await editor.code(page).fill(editor.version(version))
      await editor.run(page).click()
      await expect(editor.run(page)).toBeHidden()
      await expect(page).toHaveURL(/#\/[a-z]+$/)
      await expect(common.infoNotices(page)).toBeVisible()
      // In the second round, the URL and the notice are still those of the first round, so they prove nothing.
      await page.waitForFunction((text) => JSON.stringify(sessionStorage).includes(text), `${version}) =>`)
      await reload(page)
      await (editor === JOB ? jobEditor.openButton(page).first().click() : editor.openEditor(page))
      await expect(editor.code(page)).toHaveText(editor.version(version))
      await expect(largeFile).toHaveValue('large.txt')
    }
    const other = await context.newPage()
    await open(other, editor.route)
    await editor.openEditor(other)
    await editor.earlierDrafts(other).selectOption('0')
    await expect(editor.code(other)).toHaveText(editor.version('latest'))
    await expect(jobEditor.fileName(other, editor === JOB ? 1 : 2)).toHaveValue('large.txt')
  })
}

for (const [name, editor] of Object.entries({ Spark: SPARK, job: JOB, protocol: PROTOCOL })) {
  test(`${name}: two tabs keep the text that was typed in both`, async ({ page, context }) => {
    const other = await context.newPage()
    for (const tab of [page, other]) {
      await open(tab, editor.route)
      await editor.openEditor(tab)
      await editor.code(tab).press('ControlOrMeta+End')
    }
    await typeAtEnd(page, editor.code, ' = one')
    await expect(editor.code(other)).toContainText('= one')
    await typeAtEnd(other, editor.code, ' two')
    await expect(editor.code(page)).toContainText(TYPED_IN_BOTH_TABS)
    await reload(page)
    await editor.openEditor(page)
    await editor.code(page).press('ControlOrMeta+End')
    await expect(editor.code(page)).toContainText(TYPED_IN_BOTH_TABS)
  })

  test(`${name}: the editor says that a full storage cannot save the draft`, async ({ page }) => {
    await open(page, editor.route)
    await editor.openEditor(page)
    await page.evaluate(() => {
      for (let length = 2 ** 23; length >= 1; length /= 2) {
        try {
          localStorage.setItem(`filler ${length}`, 'x'.repeat(length))
        } catch {
          // A shorter text may still fit.
        }
      }
    })
    await typeAtEnd(page, editor.code, ' // mine')
    await expect(common.unsavedDraftWarning(page)).toBeVisible()
  })
}

function scenarioWith(name: string, config: object) {
  const scenario = JSON.parse(readFileSync(`public/scenarios/${name}.json`, 'utf8'))
  return { ...scenario, title: 'Stored', config: { ...scenario.config, ...config } }
}

const OPENERS = {
  link: (page: Page, scenario: { lab: string }) =>
    setHash(page, `#/${scenario.lab}/~${compressForUrl({ v: 2, scenario })}/2`),
  file: (page: Page, scenario: object) =>
    page
      .locator('input[type=file][accept^=".json"]')
      .setInputFiles({ name: 'a.json', mimeType: 'application/json', buffer: Buffer.from(JSON.stringify(scenario)) }),
}

for (const [kind, openStored] of Object.entries(OPENERS)) {
  test(`a ${kind} with a refused protocol opens in the editor, and keeps its actions and the user’s draft`, async ({
    page,
  }) => {
    const fixed = "export default { nodes: ['Q'], init: () => ({}), onStart(state) { state.n = 1 }, onMessage() {} }"
    await open(page, PROTOCOL.route)
    await protocolEditor.code(page).fill(UNFINISHED_CODE)
    const actions = [{ do: 'crash', node: 'Q' }]
    await openStored(page, { ...scenarioWith('custom-new', { source: `\n${REFUSED_LINE}\n${fixed}` }), actions })
    await expect(protocolEditor.errorLine(page)).toContainText(REFUSED_LINE)
    await reload(page)
    await expect(protocolEditor.errorLine(page)).toContainText(REFUSED_LINE)
    await protocolEditor.code(page).fill(fixed)
    await expect(page).toHaveTitle(/Stored/)
    await expect(page.locator('main')).toHaveAttribute('data-steps', '2')
    await protocolEditor.examples(page).click()
    await protocolEditor.drafts(page).last().click()
    await expect(protocolEditor.code(page)).toContainText(UNFINISHED_CODE)
  })

  for (const actions of [[], [{ do: 'crash', node: 'Q', at_step: 1, at_event: 'start Q' }]]) {
    test(`a ${kind} with ${actions.length} user actions opens in the editor if a handler changes a top-level variable`, async ({
      page,
    }) => {
      const source =
        "let count = 0\nexport default { nodes: ['Q'], init: () => ({}), onStart() { count++ }, onMessage() {} }"
      await open(page, '#/chord/chord-join-50')
      await openStored(page, { ...scenarioWith('custom-new', { source }), actions, expect: [] })
      await expect(protocolEditor.code(page)).toContainText('count++')
      await expect(protocolEditor.status(page)).toContainText('count')
    })
  }

  test(`a ${kind} with a Spark program that fails in a task opens in the editor`, async ({ page }) => {
    await open(page, '#/chord/chord-join-50')
    await openStored(page, scenarioWith('spark-new', { program: 'sc.parallelize([1]).map((n) => n.a.b).count()' }))
    await expect(programEditor.errorLine(page)).toContainText('n.a.b')
  })

  test(`a ${kind} with a refused Spark program opens in the editor, with its input`, async ({ page }) => {
    await open(page, '#/chord/chord-join-50')
    await openStored(
      page,
      scenarioWith('spark-new', { program: "const lines = sc.textFile('text.txt')\nlines.count(=" }),
    )
    await expect(programEditor.errorLine(page)).toContainText('lines.count(=')
    await expect(jobEditor.fileName(page, 1)).toHaveValue('text.txt')
    await programEditor.code(page).fill("sc.textFile('text.txt').count()")
    await programEditor.run(page).click()
    await expect(programEditor.dialog(page)).toBeHidden()
    await programEditor.openButton(page).click()
    await expect(programEditor.code(page)).toHaveText("sc.textFile('text.txt').count()")
  })

  test(`a ${kind} with a syntax error in a job opens, and the editor marks the error`, async ({ page }) => {
    await open(page, '#/chord/chord-join-50')
    const scenario = scenarioWith('mapreduce-new', { job: { map: '() => {\n  = 1\n}', reduce: '() => 1' } })
    await openStored(page, { ...scenario, actions: [{ do: 'submit' }] })
    await expect(page.locator('[data-stuck]')).toBeAttached()
    await openFunctions(page)
    await expect(jobEditor.errorLine(page, 'map')).toContainText('= 1')
  })
}
