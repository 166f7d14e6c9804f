import { chordExercise as exercise } from './locators/chord.ts'
import { findCollisions } from './support/findCollisions.ts'
import { enterPresenterMode, expect, open, test } from './support/fixtures.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

const NODES = '2, 5, 10, 13, 17, 22, 24, 29'

test('five actions from the home page show which tables change when node 8 joins', async ({ page }) => {
  await open(page, '')
  await exercise.homeLink(page).click()
  await exercise.nodes(page).click({ clickCount: 3 })
  await page.keyboard.type(NODES)
  await expect(page.locator('[aria-invalid="true"]')).toHaveCount(0)
  await exercise.joiningNode(page).click()
  await page.keyboard.type('8')
  await expect(exercise.changedTables(page)).toHaveText(['2', '5', '22', '24'])
  await expect(page).toHaveURL(/joins=8/)
  await page.reload()
  await expect(exercise.changedTables(page)).toHaveText(['2', '5', '22', '24'])
})

test('the fields can be filled in any order, and the last answer stays while they conflict', async ({ page }) => {
  await open(page, '#/chord/exercise')
  await exercise.joiningNode(page).fill('7')
  await exercise.nodes(page).fill('N8, N14 and N42')
  await expect(exercise.nodes(page)).toHaveAccessibleDescription(/42/)
  await expect(exercise.changedTables(page)).toHaveText(['7', '25'])
  await exercise.bits(page).fill('6')
  await expect(page.locator('[aria-invalid="true"]')).toHaveCount(0)
  await expect(page.locator('[data-table-of] th')).toHaveText(['N7', 'N8', 'N14', 'N42'])
})

test('"Step through it" keeps the finger rule and the numbering', async ({ page }) => {
  await open(page, '#/chord/exercise')
  await exercise.question(page).selectOption('lookup')
  await exercise.startNode(page).fill('7')
  await exercise.lookupKey(page).fill('25')
  await expect(exercise.hops(page)).toHaveCount(3)
  await exercise.rule(page).selectOption('atMostKey')
  await expect(exercise.hops(page)).toHaveCount(1)
  await exercise.numberFromOne(page).click()
  await exercise.stepThrough(page).click()
  await expect(page.locator('[data-finger-row] th')).toHaveText(['1', '2', '3', '4', '5'])
  await page.keyboard.press('ArrowRight')
  await expect(page.locator('[data-fingers="7"] [aria-current] [data-field="node"]')).toHaveText('25')
  await page.goBack()
  await expect(exercise.hops(page)).toHaveCount(1)
})

// The ring is that of figure 2 in Stoica et al., "Chord", IEEE/ACM Transactions on Networking, 2003.
test('a projector shows all finger tables of ten nodes, and only the changed tables of a larger ring', async ({
  page,
}) => {
  const ring = '#/chord/exercise/m=6&joins=26&nodes=1,8,14,21,32,38,42,48,51,56'
  const rows = page.locator('[data-table-of]:visible')
  const note = page.locator('[data-omission-note]')
  await page.setViewportSize({ width: 1280, height: 720 })
  await open(page, ring)
  await enterPresenterMode(page)
  await expect(rows).toHaveCount(11)
  for (const change of await page.locator('[data-changed-finger]').all())
    await expect(change).toBeInViewport({ ratio: 1 })
  await expect(note).toBeHidden()
  expect(await findCollisions(page, 'ten nodes')).toEqual([])

  await open(page, `${ring},3,5,11,35,40,45,54,60,62`)
  await expect(note).toBeVisible()
  await expect(rows.last()).toBeInViewport({ ratio: 1 })
  await expect(page.locator('[data-changed-finger]:not(:visible)')).toHaveCount(0)
  await page.keyboard.press('Escape')
  await expect(rows).toHaveCount(20)
})

test('a projector keeps the ring and all finger tables of twelve nodes', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 768 })
  await open(page, '#/chord/exercise/m=6&joins=26&nodes=1,8,11,14,21,32,38,42,48,51,56,60')
  await enterPresenterMode(page)
  await expect(page.locator('[data-table-of]:visible')).toHaveCount(13)
  await expect(page.locator('[data-detail="figure"]')).toBeVisible()
})
