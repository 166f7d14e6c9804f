import { dht } from './locators/chord.ts'
import { common } from './locators/common.ts'
import { expect, open, showState, test } from './support/fixtures.ts'

test.use({ preferences: { sidePanel: 'State' } })

// SHA-1 of "rose" begins with 0x7b: its leading six bits are 30.
for (const place of ['chord/chord-lookup-37', 'overlays/overlays-pastry-lookup']) {
  test(`${place}: a key is typed as a name, hashed, and kept in the link`, async ({ page }) => {
    await open(page, `#/${place}/0`)
    await showState(page)
    const before = page.url()
    await dht.lookup.opener(page).click()
    await dht.keyField(dht.lookup.form(page)).fill('rose')
    await page.keyboard.press('Enter')
    const name = dht.nameList(page).locator('[data-named="key 30"]')
    await expect(name).toHaveText(/^rose\D+30$/)
    await expect(common.narration(page)).toContainText('(30)')
    await expect(page).not.toHaveURL(before)
    await page.reload()
    await showState(page)
    await expect(name).toHaveText(/^rose\D+30$/)
  })
}
