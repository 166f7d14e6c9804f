import { chord, dht } from './locators/chord.ts'
import { common } from './locators/common.ts'
import { menus, TABLE_VIEW } from './locators/topics.ts'
import { expect, expectInvariant, open, showState, test } from './support/fixtures.ts'
import { openSettingsFromMainMenu } from './support/header.ts'
import { expectNarration, modelOf } from './support/model.ts'
import { setLayer } from './support/stageMenus.ts'
import { frameOf, pressTo } from './support/stepping.ts'

// Without motion, a step shows its final state at once.
test.use({ preferences: { sidePanel: 'State' }, contextOptions: { reducedMotion: 'reduce' } })

test('C4 (CS162 slide 29): node 80 builds its finger table entry by entry', async ({ page }) => {
  const model = await modelOf('chord-fingers-80')
  // Beside the side panel, only a smaller ring leaves the table the width for its calculations.
  await page.setViewportSize({ width: 1440, height: 732 })
  await open(page, '#/chord/chord-fingers-80/13')
  await dht.node(page, 80).click()
  await expect(chord.fingerRow(page, 0)).toContainText('80 + 1 = 81')
  await expect(chord.fingerRow(page, 0).locator('[data-field="node"] b')).toHaveText('96')
  await expect(chord.fingerRow(page, 6).locator('[data-field="node"]')).toHaveText(/^\D+$/)
  await pressTo(page, 'ArrowRight', 14)
  await pressTo(page, 'ArrowRight', 15)
  await expectNarration(page, model, 15)
  await page.keyboard.press('End')
  await expect(chord.fingerRow(page, 6)).toContainText('144 mod 128 = 16')
  await setLayer(page, chord.fingerIntervalsToggle)
  await expect(chord.fingerRow(page, 6)).toContainText('[16, 80)')
  await expect(chord.fingerRow(page, 6).locator('[data-field="node"] b')).toHaveText('20')
  const nodes = page.locator('[data-finger-row] [data-field="node"] b').filter({ visible: true })
  expect(await nodes.allInnerTexts()).toEqual(['96', '96', '96', '96', '96', '112', '20'])
  await expect(page.locator('[data-finger="80 20"]')).toHaveAttribute('data-tone', 'new')
  await expect(page.locator('[data-finger]')).toHaveCount(3)
  await chord.fingerRow(page, 5).hover()
  await expect(chord.fingerRow(page, 5)).toHaveAttribute('aria-current', 'true')
  await expect(page.locator('[data-interval]')).toHaveAttribute('data-interval', '[112, 16)')
  await expect(page.locator('[data-finger="80 112"]')).toHaveAttribute('data-tone', 'selected')
})

test('the full finger table of node 80 is two clicks from the home page, and a custom ring gets its own tables', async ({
  page,
}) => {
  const entries = page.locator('[data-finger-row] [data-field="node"] b')
  await open(page, '')
  await page.locator('a[href$="chord-fingers-80"]').click()
  await chord.skipToFullTable(page).click()
  await expect(entries).toHaveText(['96', '96', '96', '96', '96', '112', '20'])
  await common.settings(page).click()
  await chord.nodeList(page).fill('8, 40, 200')
  await page.keyboard.press('Enter')
  await expect(chord.nodeList(page)).toHaveAccessibleDescription(/200/)
  await expect(page.locator('svg [data-node]')).toHaveCount(6)
  await chord.moreBits(page).click()
  await page.keyboard.press('Escape')
  await dht.node(page, 40).click()
  await expect(entries).toHaveText(Array(8).fill('200'))
})

test('successor lists, the menu of a node, the protocol settings and the finger layer', async ({ page }) => {
  await test.step('C5 (CS162 slide 30): the inspector shows a successor list and its changes', async () => {
    await open(page, '#/chord/chord-replicas-15')
    await showState(page)
    await dht.node(page, 8).click()
    const list = page.locator('[data-inspected="8"] [data-field="successors"]')
    await expect(list).toHaveAttribute('title', /\b15, 20, 32$/)
    await page.keyboard.press('End')
    await expect(list).toHaveAttribute('title', /\b20, 32, 35$/)
  })

  await test.step('lookup(54) takes 5 steps with fingers, and more when the routing is changed to successors', async () => {
    await open(page, '#/chord/chord-lookup-54')
    await expect(page.locator('main')).toHaveAttribute('data-steps', '5')
    await page.keyboard.press('End')
    await expectNarration(page, await modelOf('chord-lookup-54'), 5)
    await dht.protocolButton(page).click()
    await chord.routingField(page).selectOption({ value: 'successor' })
    await expect(page.locator('main')).not.toHaveAttribute('data-steps', '5')
    await expect(page.locator('[data-fingers]')).toHaveCount(0)
    await page.keyboard.press('Escape')
  })

  await test.step('a ring that splits in two stays intact with the corrected protocol', async () => {
    await open(page, '#/chord/chord-broken-two-rings')
    await page.keyboard.press('End')
    await expectInvariant(page, 'AtMostOneRing', false)
    await dht.protocolButton(page).click()
    await chord.variantField(page).selectOption({ value: 'corrected' })
    await page.keyboard.press('Escape')
    await common.stepSlider(page).focus()
    await page.keyboard.press('End')
    await expectInvariant(page, 'AtMostOneRing', true)
  })

  await test.step('the fingers can be hidden; a ring that routes by successors has none', async () => {
    await open(page, '#/chord/chord-lookup-54')
    await dht.node(page, 8).click()
    await expect(page.locator('[data-finger]')).toHaveCount(4)
    await setLayer(page, chord.fingerToggle, false)
    await expect(page.locator('[data-finger]')).toHaveCount(0)
    await open(page, '#/chord/chord-lookup-37')
    await dht.node(page, 8).click()
    await page.keyboard.press('ControlOrMeta+k')
    await expect(menus.layer(page, TABLE_VIEW)).toBeVisible()
    await expect(menus.layer(page, chord.fingerToggle, false)).toHaveCount(0)
    await page.keyboard.press('Escape')
    await expect(page.locator('[data-fingers]')).toHaveCount(0)
  })

  await test.step('the menu of a node lists the maintenance actions of the protocol variant', async () => {
    await open(page, '#/chord/chord-fingers-80/0')
    await dht.node(page, 45).click({ button: 'right' })
    await expect(chord.successorListItem(page)).toHaveCount(0)
    await chord.fixFingersItem(page).click()
    const model = await modelOf('chord-fingers-80')
    await expectNarration(page, model.withActions({ do: 'fixFingers', node: 45, at_step: 0 }), 1)
    await open(page, '#/chord/chord-broken-no-ring-corrected/4')
    await dht.node(page, 12).click({ button: 'right' })
    await expect(chord.stabilizeItem(page)).toBeVisible()
    await expect(chord.successorListItem(page)).toHaveCount(0)
    await page.keyboard.press('Escape')
    await open(page, '#/chord/chord-broken-no-ring/4')
    await dht.node(page, 12).click({ button: 'right' })
    for (const item of [chord.successorListItem, chord.checkPredecessorItem]) await expect(item(page)).toBeVisible()
  })
})

test('frames with fingers and with compared lookups are identical when stepping forward and back', async ({ page }) => {
  for (const [name, first] of [
    ['chord-fingers-80', 12],
    ['chord-lookup-42', 4],
  ] as const) {
    await open(page, `#/chord/${name}/${first}`)
    const frames = [await frameOf(page)]
    for (let i = 1; i <= 5; i++) {
      await pressTo(page, 'ArrowRight', first + i)
      frames.push(await frameOf(page))
    }
    for (let i = 4; i >= 0; i--) {
      await pressTo(page, 'ArrowLeft', first + i)
      expect(await frameOf(page), `${name}, back at step ${first + i}`).toBe(frames[i])
    }
  }
})

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, preferences: {} })

  test('the protocol options are in Settings, and the finger table is below the ring', async ({ page }) => {
    await open(page, '#/chord/chord-lookup-54/2')
    await expect(page.locator('[data-fingers]')).toBeInViewport({ ratio: 1 })
    await openSettingsFromMainMenu(page)
    await chord.routingField(page).selectOption({ value: 'successor' })
    await expect(page.locator('[data-fingers]')).toHaveCount(0)
    const overflow = await page.evaluate(() => document.documentElement.scrollWidth > innerWidth)
    expect(overflow).toBe(false)
  })

  test('the cards show the keys that move in a join, and a jump at the edge keeps its label', async ({ page }) => {
    await open(page, '#/chord/chord-join-50/11')
    const keys = page.locator('[data-card="58"] [data-field="keys"]')
    await expect(keys).toBeInViewport({ ratio: 1 })
    await expect(keys.locator('s')).toHaveText(['46', '48'])
    for (const step of [13, 15]) {
      await open(page, `#/chord/chord-fingers-80/${step}`)
      await expect(page.locator('[data-stage] svg').getByText(/\+ ?16$/)).toBeVisible()
    }
  })
})

test.describe('without a side panel', () => {
  // With reduced motion, the clock waits for the user.
  test.use({ preferences: {}, contextOptions: { reducedMotion: 'no-preference' } })

  test('all finger tables take the place of the beliefs, and show the repair after a crash', async ({ page }) => {
    await open(page, '#/chord/chord-build')
    await expect(page.locator('[data-belief-card]')).toBeVisible()
    await chord.allFingersView(page).click()
    await expect(chord.allFingers(page)).toBeVisible()
    await expect(page.locator('[data-belief-card]')).toHaveCount(0)
    await dht.node(page, 21).click()
    await chord.crashButton(page).click()
    await expect(chord.tablesWithStaleEntry(page)).toHaveText(['3', '41'])
    await expect(chord.movedRangeNote(page, '(3, 21]')).toBeVisible()
    await expect(chord.changedFingers(page, 3)).toHaveText(Array(5).fill(/21.*41/), { timeout: 30_000 })
    await expect(chord.tablesWithStaleEntry(page)).toHaveCount(0, { timeout: 30_000 })
  })
})
