import { readFileSync } from 'node:fs'
import type { Page } from '@playwright/test'
import { protocolEditor as editor } from './locators/protocolEditor.ts'
import { expectNoViolations } from './support/accessibility.ts'
import { enterPresenterMode, expect, open, setHash, test } from './support/fixtures.ts'

const BLANK = '#/custom/custom-new'
const BLOCKING = '#/custom/custom-two-phase-commit-blocking'
const UNFINISHED_CODE = 'my unfinished idea'
const COMMAND = 'explode'

/** A protocol in which node X sends `count` messages to node Y. `onMessage` is in lines 7 to 10. */
const counting = (count: number, handler = 'state.seen++', invariant = 'true') => `export default {
  nodes: ['X', 'Y'],
  init: () => ({ seen: 0 }),
  onStart(state, ctx) {
    for (let n = 1; n <= ${count}; n++) if (ctx.self === 'X') ctx.send('Y', { type: 'item', n })
  },
  onMessage(state, message, from, ctx) {
    ${handler}
    ctx.say('counted')
  },
  invariants: { Mine: (all) => ${invariant} },
}`

const main = (page: Page) => page.locator('main')
const expectSteps = (page: Page, steps: number) => expect(main(page)).toHaveAttribute('data-steps', String(steps))

async function enter(page: Page, code: string, outcome: 'current' | 'error' = 'current') {
  await editor.code(page).press('ControlOrMeta+a')
  await page.keyboard.insertText(code)
  await expect(editor.status(page)).toHaveAttribute('data-editor-status', outcome)
}

test('the counterexample replays beside the editor, and a fix is checked again', async ({ page }) => {
  await open(page, BLANK)
  const inOrder = 'all[1].seen !== 21'
  await enter(page, counting(2, 'state.seen = state.seen * 10 + message.n', inOrder))
  const verdict = page.locator('[data-run-verdict]')
  await expect(verdict).toHaveAttribute('data-run-verdict', 'holds')
  await editor.check(page).click()
  await editor.showCounterexample(page).click()
  await expect(verdict).toHaveAttribute('data-run-verdict', 'violated')
  await enter(page, counting(2, 'state.seen += message.n', inOrder))
  await expect(page.locator('[data-outcome]')).toHaveAttribute('data-outcome', /holds|bounded/)
  await enter(page, counting(2).replace('Mine', 'Renamed'))
  await expect(page.locator('[data-pane=Checks]')).toContainText('Renamed')
})

test.describe(() => {
  // The history of a reused page may be full, so that its length no longer grows.
  test.use({ fresh: true })

  test('edits rerun the protocol at the same step, as one history entry and one undo entry', async ({ page }) => {
    await open(page, `${BLANK}/3`)
    const entries = await page.evaluate(() => history.length)
    for (const count of [3, 4, 5]) {
      await enter(page, counting(count))
      await expectSteps(page, 2 + count)
    }
    await expect(main(page)).toHaveAttribute('data-step', '3')
    expect(await page.evaluate(() => history.length)).toBe(entries + 1)
    await editor.examples(page).press('ControlOrMeta+z')
    await expect(page).toHaveURL(/custom-new\/3/)
    await expect(editor.code(page)).toContainText('pongs')
  })
})

test('each kind of error is shown at its line, and the last run stays', async ({ page }) => {
  await open(page, BLANK)
  for (const [kind, handler, line] of [
    ['a syntax error', 'state.seen = = 1', '8'],
    ['an exception in the middle of the run', 'if (message.n === 2) state.missing.field = 1', '8'],
    // A limit is reported at the first line of the handler.
    ['an endless loop', 'while (true) {}', '7'],
  ] as const) {
    await test.step(kind, async () => {
      await enter(page, counting(3))
      await expectSteps(page, 5)
      await enter(page, counting(6, handler), 'error')
      await expect(editor.errorLine(page)).toHaveAttribute('data-error-line', line)
      await expectSteps(page, 5)
      // The error has not moved the cursor away from the end of the text.
      await page.keyboard.type('//z')
      await expect(editor.code(page)).toContainText('}//z')
      await enter(page, counting(6))
      await expectSteps(page, 8)
      await expect(editor.errorLine(page)).toHaveCount(0)
    })
  }
})

test('an error in a command that the user runs is shown at its line, and can be fixed', async ({ page }) => {
  await open(page, BLANK)
  const withCommand = (body: string) =>
    counting(1).replace(
      '  invariants',
      `  commands: { ${COMMAND}: { nodes: ['X'], run(state) { ${body} } } },\n  invariants`,
    )
  await enter(page, withCommand('state.missing.field = 1'))
  await editor.examples(page).press('End')
  await page.locator('[data-stage]').getByRole('button', { name: COMMAND }).click()
  await expect(editor.errorLine(page)).toHaveAttribute('data-error-line', '11')
  await enter(page, withCommand('state.seen = 9'))
  await expectSteps(page, 4)
})

test('stepping marks the running handler and the lines with an effect', async ({ page }) => {
  await open(page, BLANK)
  await enter(page, counting(2))
  await editor.examples(page).press('End')
  const running = page.locator('[data-running-line]')
  await expect(running).toHaveCount(4)
  await expect(running.first()).toHaveAttribute('data-running-line', '7')
  await expect(page.locator('[data-effect]')).toContainText('ctx.say')
  await page.keyboard.press('Home')
  await page.keyboard.press('ArrowRight')
  await expect(running.first()).toHaveAttribute('data-running-line', '4')
})

test('a draft with an error survives a reload, another example and a link to other code', async ({ page }) => {
  await open(page, BLANK)
  await enter(page, counting(2))
  const otherLink = new URL(page.url()).hash
  await enter(page, counting(3))
  await enter(page, counting(3, UNFINISHED_CODE), 'error')
  await page.reload()
  await expect(editor.errorLine(page)).toContainText(UNFINISHED_CODE)
  await expectSteps(page, 5)

  await setHash(page, otherLink)
  await expectSteps(page, 4)
  await enter(page, counting(7))
  await editor.examples(page).click()
  await editor.paxosExample(page).click()
  await expect(page).toHaveURL(/custom-paxos/)
  await editor.examples(page).click()
  await expect(editor.drafts(page)).toHaveCount(2)
  await editor.drafts(page).last().click()
  await expect(editor.errorLine(page)).toContainText(UNFINISHED_CODE)
  await expectSteps(page, 5)
})

test('Reset to the example keeps the draft, also one that has never run', async ({ page }) => {
  await open(page, BLANK)
  for (const [handler, outcome] of [
    [UNFINISHED_CODE, 'error'],
    ['state.seen += 42', 'current'],
  ] as const) {
    await enter(page, counting(3, handler), outcome)
    await editor.fileMenu(page).click()
    await editor.reset(page).click()
    await expect(page).toHaveURL(/custom-new/)
    await page.reload()
    await expect(editor.code(page)).toContainText('pongs')
    await editor.restoreDraft(page).click()
    await expect(editor.code(page)).toContainText(handler)
  }
})

test('a lesson opens the editor on request, and its actions wait for their node to return', async ({ page }) => {
  await open(page, BLOCKING)
  await expect(editor.panel(page)).toHaveCount(0)
  await editor.open(page).click()
  await enter(page, counting(3))
  await expectSteps(page, 5)
  // The lesson crashes node C and recovers it.
  await enter(page, counting(3).replace("'Y'],", "'Y', 'C'],"))
  await expectSteps(page, 8)
  await setHash(page, '#/custom/custom-paxos')
  await expect(editor.open(page)).toBeVisible()
  await setHash(page, BLOCKING)
  await expect(page).toHaveURL(/blocking\/\d/)
  await expect(editor.panel(page)).toHaveCount(0)
})

test('no verdict appears beside code that has an error', async ({ page }) => {
  const verdicts = page.locator(
    '[data-run-verdict], [data-outcome], [data-invariant-alert], [data-stuck], [data-violated-invariants]',
  )
  await open(page, BLANK)
  await enter(page, counting(2, 'state.seen++', 'all[1].seen < 2'))
  await editor.examples(page).press('End')
  await editor.check(page).click()
  await expect(editor.showCounterexample(page)).toBeVisible()
  await expect(page.locator('[data-conclusion]')).toBeVisible()
  await enter(page, counting(2, UNFINISHED_CODE), 'error')
  await expect(verdicts).toHaveCount(0)
  await expect(page.locator('[data-outdated-conclusion]')).toBeVisible()
  await expect(editor.check(page)).toBeDisabled()
  await editor.close(page).click()
  await expect(page.locator('[data-unrun-edit]')).toBeVisible()
  await editor.open(page).click()
  await enter(page, counting(2))
  await expect(page.locator('[data-outcome]')).toHaveAttribute('data-outcome', /holds|bounded/)
})

test('the link opens the edited code in a new browser profile', async ({ page, browser }) => {
  await open(page, BLANK)
  await enter(page, counting(4, 'state.seen += 42'))
  const context = await browser.newContext()
  const other = await context.newPage()
  await other.goto(page.url())
  await expect(editor.code(other)).toContainText('state.seen += 42')
  await expectSteps(other, 6)
  await context.close()
})

test('a .js file can be opened and downloaded, and an error in it is shown', async ({ page }) => {
  const file = (code: string) => ({ name: 'mine.js', mimeType: 'text/javascript', buffer: Buffer.from(code) })
  await open(page, '#/chord/chord-join-50')
  await page.locator('input[type=file]').setInputFiles(file(counting(7)))
  await expect(editor.code(page)).toContainText('n <= 7')
  await expectSteps(page, 9)
  await editor.fileMenu(page).click()
  const [download] = await Promise.all([page.waitForEvent('download'), editor.download(page).click()])
  expect(download.suggestedFilename()).toBe('protocol.js')
  expect(readFileSync(await download.path(), 'utf8')).toBe(counting(7))
  await editor.fileInput(page).setInputFiles(file(counting(1, 'not valid code')))
  await expect(editor.errorLine(page)).toHaveAttribute('data-error-line', '8')
})

test('keys edit the code without stepping, Tab leaves it, and presenter mode hides it', async ({ page }) => {
  await open(page, `${BLANK}/1`)
  await editor.code(page).press('ControlOrMeta+Home')
  await page.keyboard.type('// p b q ')
  for (const key of ['ArrowRight', 'End', 'Tab']) await page.keyboard.press(key)
  await expect(editor.code(page)).not.toBeFocused()
  await expect(editor.status(page)).toHaveAttribute('data-editor-status', 'current')
  await expect(main(page)).toHaveAttribute('data-step', '1')
  await enterPresenterMode(page)
  await expect(editor.panel(page)).toHaveCount(0)
  await page.keyboard.press('Escape')
  await expect(editor.code(page)).toContainText('// p b q')
  await editor.close(page).press('Enter')
  await expect(editor.open(page)).toBeFocused()
})

test('on a phone, the editor is accessible in both themes, and one tap shows the figure', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await open(page, `${BLANK}/1`)
  await expect(page.locator('[data-running-label]')).toBeInViewport()
  await expect(editor.check(page)).toBeInViewport({ ratio: 1 })
  await expect(editor.manual(page)).toHaveAttribute('href', 'manual/own-protocols.html')
  await expectNoViolations(page, 'the protocol editor')
  await editor.close(page).click()
  await expect(page.locator('[data-figure]')).toBeVisible()
  await editor.open(page).click()
  await expect(editor.code(page)).toBeVisible()
})

test('the topic line stops naming the lesson once its code is replaced', async ({ page }) => {
  await open(page, BLOCKING)
  const topic = page.locator('[data-topic-line] b')
  const lessonTopic = await topic.innerText()
  await editor.open(page).click()
  await enter(page, counting(3))
  await expect(topic).not.toHaveText(lessonTopic)
})

test('text that is inserted right after selecting replaces the code without a policy violation', async ({ page }) => {
  // `fill` selects only the lines that the editor has rendered, so all of them must fit in the window.
  await page.setViewportSize({ width: 1440, height: 1800 })
  await open(page, `${BLANK}/3`)
  // The fixture fails the test if the console reports a violation.
  await editor.code(page).fill(counting(3))
  await expectSteps(page, 5)
})
