import { lectures } from '../../src/app/lecture/lectures.ts'
import { directoryPageKeySteps } from '../../src/labs/chord/pages/directory/keySteps.ts'
import { stripHeadlineMarkup } from '../../src/scene/keyStepClaims.ts'
import { common } from './locators/common.ts'
import { actions } from './locators/manualActions.ts'
import { keySteps, lecture } from './locators/presenting.ts'
import { enterPresenterMode, expect, open, test } from './support/fixtures.ts'
import { questionAt } from './support/lectures.ts'
import { modelOf, plainNarration } from './support/model.ts'
import { withoutPainting } from './support/painting.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

for (const { id, stops } of lectures) {
  const [first, last] = [stops[0].place.name, stops.at(-1).place.name]
  test(`in presenter mode, one key steps ${id} from its first stop to its last`, async ({ page }) => {
    test.slow()
    await open(page, `#/${id}`)
    await lecture.start(page).click()
    await expect(page).toHaveURL(new RegExp(first))
    await expect(common.narration(page)).toBeVisible()
    await enterPresenterMode(page)
    const visited: string[] = []
    // A stop has at most nine key steps, and a page has a few steps of its own.
    await withoutPainting(page, async () => {
      for (let presses = 0; presses < 600 && !visited.includes(last); presses++) {
        const place = new URL(page.url()).hash.split('/')[2] ?? ''
        if (visited.at(-1) !== place) visited.push(place)
        await page.locator('main[data-ready]').waitFor()
        await page.keyboard.press('ArrowRight')
      }
    })
    expect(visited).toContain(last)
  })
}

test('a page steps through its key steps, and stepping back from the next stop returns to the last one', async ({
  page,
}) => {
  await open(page, '#/lecture-1')
  await lecture.stop(page, questionAt('directory')).click()
  const narration = plainNarration(page)
  const claims = directoryPageKeySteps.beats.map(({ claim }) => stripHeadlineMarkup(claim))
  await expect(narration).toHaveText(claims[0])
  await page.keyboard.press('ArrowRight')
  await expect(narration).toHaveText(claims[1])
  // Values that match no key step get the page's own sentence.
  await actions.addNode(page).click()
  await expect(narration).not.toHaveText(claims[1])
  expect(claims).not.toContain(await narration.textContent())
  await page.keyboard.press('ArrowRight')
  await expect(narration).toHaveText(claims[2])
  await keySteps.goTo(page, 6).click()
  await expect(narration).toHaveText(claims[5])
  await page.keyboard.press('ArrowRight')
  await expect(narration).toHaveText(claims[6])
  await page.keyboard.press('ArrowRight')
  await expect(narration).toHaveText((await modelOf('chord-key-mapping')).keySteps[0].claim)
  await page.keyboard.press('ArrowLeft')
  await expect(narration).toHaveText(claims[6])
})

test('after the last key step, the key shows that the lecture has ended and changes nothing else', async ({ page }) => {
  await open(page, '#/lecture-1')
  await lecture.stop(page, questionAt('sharing')).click()
  const end = lecture.endNote(page)
  const track = lecture.track(page)
  await expect(track).toBeVisible()
  await expect(async () => {
    await page.keyboard.press('ArrowRight')
    await expect(end).toBeVisible({ timeout: 300 })
  }).toPass()
  const { url, narration } = { url: page.url(), narration: await common.narration(page).innerText() }
  await page.keyboard.press('ArrowRight')
  await page.keyboard.press('ArrowRight')
  await expect(common.narration(page)).toHaveText(narration)
  expect(page.url()).toBe(url)
  await page.keyboard.press('ArrowLeft')
  await expect(end).toHaveCount(0)
})
