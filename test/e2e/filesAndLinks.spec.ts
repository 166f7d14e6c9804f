import { readFile } from 'node:fs/promises'
import type { Page } from '@playwright/test'
import { loadProtocol } from '../../src/narration/registry.ts'
import { parseLink } from '../../src/store/url/link.ts'
import { compressForUrl } from '../../src/store/url/urlCompression.ts'
import { validationErrors } from '../support/scenarios.ts'
import { common } from './locators/common.ts'
import { parameters, scenarios } from './locators/scenarios.ts'
import { expect, open, setHash, showState, test } from './support/fixtures.ts'
import { changeSettings } from './support/header.ts'
import { expectStep, frameOf } from './support/stepping.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

const fiveMistakes = {
  schema: 'clusterscope/1',
  lab: 'chord',
  title: 'Five mistakes',
  colour: 'red',
  config: { bits: 6, nodes: [4, 8, 70] },
  actions: [
    { do: 'join', node: 50, via: 4 },
    { do: 'jump', node: 4 },
    { do: 'stabilize' },
    { do: 'lookup', from: 8, key: 99 },
  ],
}

const fivePaths = ['colour', 'config.nodes[2]', 'actions[1].do', 'actions[2].node', 'actions[3].key']

/** Opens a file as if the user had chosen it in the file dialog. */
async function choose(page: Page, name: string, content: Buffer | string) {
  await page.locator('input[type="file"]').setInputFiles({
    name,
    mimeType: 'application/json',
    buffer: typeof content === 'string' ? Buffer.from(content) : content,
  })
}

/** Drops a file on the page. */
async function drop(page: Page, name: string, content: string) {
  const transfer = await page.evaluateHandle(
    ([file, text]) => {
      const data = new DataTransfer()
      data.items.add(new File([text as string], file as string, { type: 'application/json' }))
      return data
    },
    [name, content],
  )
  await page.dispatchEvent('body', 'dragenter', { dataTransfer: transfer })
  await expect(scenarios.dropHint(page)).toBeVisible()
  await page.dispatchEvent('body', 'drop', { dataTransfer: transfer })
}

test('exporting and importing a run preserves its manual actions', async ({ page, browser, baseURL }) => {
  await open(page, '#/chord/chord-join-50/10')
  await showState(page)
  await page.locator('[data-flying]').click()
  await common.dropItem(page).click()
  await expectStep(page, 11)
  const download = page.waitForEvent('download')
  await common.shareMenu(page).click()
  await scenarios.exportItem(page).click()
  const exported = await readFile(await (await download).path(), 'utf8')
  const other = await browser.newPage({ baseURL, reducedMotion: 'reduce' })
  await open(other, '#/chord/chord-lookup-37')
  await choose(other, 'branch.json', exported)
  await expect(other.locator('main')).toHaveAttribute('data-steps', '15')
  for (let step = 0; step < 11; step++) await other.keyboard.press('ArrowRight')
  await expectStep(other, 11)
  expect(await common.narration(other).textContent()).toBe(await common.narration(page).textContent())
  const again = other.waitForEvent('download')
  await common.shareMenu(other).click()
  await scenarios.exportItem(other).click()
  expect(await readFile(await (await again).path(), 'utf8')).toBe(exported)
  await other.close()
})

test('invalid files are rejected with an explanation, and the open run is kept', async ({ page }) => {
  await test.step('a file with five errors is rejected with one line per error, and the open run is kept', async () => {
    await open(page, '#/chord/chord-join-50/10')
    const before = await frameOf(page)
    await drop(page, 'mistakes.json', JSON.stringify(fiveMistakes))
    await loadProtocol('chord')
    const lines = validationErrors(fiveMistakes)
    expect(lines.map((line) => line.replace(/:.*/s, '')).sort()).toEqual(fivePaths.toSorted())
    await expect(common.errorNotices(page).locator('p')).toContainText(lines)
    await expectStep(page, 10)
    expect(await frameOf(page)).toBe(before)
  })

  await test.step('a file of 70 MB is rejected because of its size, without being read', async () => {
    await open(page, '#/chord/chord-join-50/10')
    const before = await frameOf(page)
    // Playwright can pass at most 50 MB in memory, so the file is created inside the page.
    await page.evaluate(() => {
      const data = new DataTransfer()
      data.items.add(new File([new Uint8Array(70_000_000)], 'big.json', { type: 'application/json' }))
      document.body.dispatchEvent(new DragEvent('drop', { dataTransfer: data, bubbles: true, cancelable: true }))
    })
    await expect(common.errorNotices(page).filter({ hasText: /big\.json.*70 MB/ })).toBeVisible()
    expect(await frameOf(page)).toBe(before)
  })

  await test.step('a file that is not JSON is rejected with the position of the error', async () => {
    await open(page, '#/chord/chord-join-50/3')
    const broken = '{\n  "schema": clusterscope\n}'
    await choose(page, 'broken.json', broken)
    const [line] = validationErrors(broken)
    expect(line).toMatch(/\b2\b.*\b13\b/)
    await expect(common.errorNotices(page).filter({ hasText: line })).toBeVisible()
    await expectStep(page, 3)
  })
})

/** Returns the URL fragment of a run with a branch, which contains compressed parts. */
async function linkWithBranch(page: Page): Promise<string> {
  await open(page, '#/chord/chord-join-50/10')
  await showState(page)
  await page.locator('[data-flying]').click()
  await common.dropItem(page).click()
  await expectStep(page, 11)
  await page.waitForFunction(() => location.hash.split('/').length === 5)
  return page.evaluate(() => location.hash)
}

test('a link opens the same frame in another browser', async ({ page, browser, baseURL }) => {
  const link = await linkWithBranch(page)
  const other = await (await browser.newContext({ baseURL, reducedMotion: 'reduce' })).newPage()
  await open(other, link)
  await expectStep(other, 11)
  await showState(other)
  expect(await frameOf(other)).toBe(await frameOf(page))
  await other.close()
})

test('truncated links, garbled links and links from a newer version are rejected, and the open run is kept', async ({
  page,
}) => {
  const link = await linkWithBranch(page)
  const before = await frameOf(page)
  for (const [hash, kinds] of [
    [link.slice(0, -9), ['truncated']],
    [`${link.slice(0, -12)}AAAAAAAAAAAA`, ['truncated', 'invalid']],
    [`#/chord/chord-join-50/3/${compressForUrl({ v: 99, branches: [], current: 0 })}`, ['newer']],
  ] as const) {
    const { problem } = parseLink(hash.slice(1))
    expect(kinds).toContain(problem.kind)
    await setHash(page, hash)
    const notice = common.errorNotices(page)
    await expect(notice).toContainText(problem.title)
    expect(await frameOf(page)).toBe(before)
    await expectStep(page, 11)
    await expect.poll(() => page.evaluate(() => location.hash)).toBe(link)
    await scenarios.dismissNotice(notice).click()
    await expect(notice).toHaveCount(0)
  }
})

test('a link to a missing step, scenario or lab shows an error and the nearest page', async ({ page }) => {
  const errorAbout = (name: string) => common.errorNotices(page).getByRole('heading').filter({ hasText: name })
  await open(page, '#/chord/chord-join-50/40')
  await expect(errorAbout('40')).toBeVisible()
  await expectStep(page, 16)
  await scenarios.goToStart(page).click()
  await expectStep(page, 0)

  // With a run already open, a wrong link would leave that run on screen.
  await page.goto('about:blank')
  await open(page, '#/chord/no-such-scenario/3')
  await expect(page.locator('main')).toHaveAttribute('data-lab', 'chord')
  await expect(errorAbout('no-such-scenario')).toBeVisible()

  await page.goto('about:blank')
  await open(page, '#/paxos/prepare')
  await expect(page.locator('main[data-home] h1')).toBeVisible()
  await expect(errorAbout('paxos')).toBeVisible()
})

test('changing a parameter edits the scenario, and Back restores the original with its branches', async ({ page }) => {
  const link = await linkWithBranch(page)
  await changeSettings(page, () => parameters.increaseSeed(page).click())
  await expect(common.editedBadge(page)).toBeVisible()
  await page.goBack()
  await expect.poll(() => page.evaluate(() => location.hash)).toBe(link)
  await expect(common.branchMenu(page, 2, 2)).toBeVisible()
  // The node identifiers would not fit in fewer bits.
  await changeSettings(page, async () => {
    await parameters.decreaseBits(page).click()
    await expect(parameters.bits(page)).toHaveAttribute('aria-invalid', 'true')
    await page.keyboard.press('Escape')
  })
  await expect(common.branchMenu(page, 2, 2)).toBeVisible()
})

test('a link with a percent-encoded # opens the right step if the server responds with 404.html', async ({
  page,
  baseURL,
}) => {
  const body = await readFile('dist/404.html', 'utf8')
  await page.route('**/%23/**', (route) => route.fulfill({ status: 200, contentType: 'text/html', body }))
  await page.goto(`${baseURL}%23/chord/chord-join-50/8`)
  await expectStep(page, 8)
})

test('a link that was damaged by email or chat still opens, and its URL is repaired', async ({ page }) => {
  for (const [damage, hash] of [
    ['a full stop and a bracket at the end', '#/chord/chord-join-50/8).'],
    ['percent-encoding', '#%2Fchord%2Fchord-join-50%2F8'],
    ['a slash at the end', '#/chord/chord-join-50/8/'],
  ] as const) {
    await test.step(damage, async () => {
      await page.goto(`./${hash}`)
      await expectStep(page, 8)
      await expect(page).toHaveURL(/#\/chord\/chord-join-50\/8\/x\w+$/)
      await open(page, '#/chord/chord-join-50/3')
    })
  }
})
