import { writeFileSync } from 'node:fs'
import { AT_ROOT_OF_ORIGIN, expect, openAsUser, setPreferences, test } from '../e2e/support/fixtures.ts'
import { modelOf } from '../e2e/support/model.ts'
import { animatedWebp } from '../support/webp.ts'
import { drawCallouts } from './manual/callouts.ts'
import { encodeStill, recordFrames } from './manual/encode.ts'
import { GUIDE_PICTURES } from './manual/guidePictures.ts'
import { writeLegend } from './manual/legends.ts'
import { playWithRing } from './manual/playWithRing.ts'
import { README_PICTURES } from './manual/readmePictures.ts'
import { TOPIC_PICTURES } from './manual/topicPictures.ts'
import { TUTORIAL_PICTURES } from './manual/tutorialPictures.ts'

test.use(AT_ROOT_OF_ORIGIN)

// `npm run shots` writes the pictures of the README and the manual, and the legends under the annotated pictures.
test.use({
  contextOptions: { reducedMotion: 'reduce' },
  viewport: { width: 1366, height: 768 },
  actionTimeout: 15_000,
  fresh: true,
})

const imagePath = (name: string) => `docs/images/${name}.webp`

test.beforeEach(({ page }) => setPreferences(page, { theme: 'light' }))

for (const { name, show, callouts, crop } of [
  ...TOPIC_PICTURES,
  ...TUTORIAL_PICTURES,
  ...GUIDE_PICTURES,
  ...README_PICTURES,
]) {
  test(`${name}.webp`, async ({ page, context }) => {
    const encoder = await context.newPage()
    const subject = (await show(page)) ?? page

    // A pointer that rests on a control would highlight it.
    await subject.mouse.move(0, 0)
    if (callouts) await drawCallouts(subject, callouts)
    writeFileSync(imagePath(name), await encodeStill(encoder, await (crop?.(subject) ?? subject).screenshot()))
    if (callouts) writeLegend(name, callouts)
  })
}

test('play.webp', async ({ page, context }) => {
  const size = { width: 1200, height: 720 }
  await page.setViewportSize(size)
  const { frames, addFrame } = recordFrames(page, await context.newPage())
  await page.bringToFront()
  await playWithRing(page, addFrame)
  writeFileSync(imagePath('play'), animatedWebp(size.width, size.height, frames))
})

test.describe('with motion', () => {
  test.use({ contextOptions: { reducedMotion: 'no-preference' } })

  test('join-50.webp', async ({ page, context }) => {
    const size = { width: 1200, height: 720 }
    const [frame_ms, motion_ms, reading_ms] = [80, 2000, 2500]
    await page.setViewportSize(size)
    const encoder = await context.newPage()
    await page.bringToFront()
    await page.clock.install()
    await openAsUser(page, '#/chord/chord-join-50/0/x/key-steps')
    // With a stopped clock, the frames are evenly spaced however long a screenshot takes.
    await page.clock.pauseAt(await page.evaluate(() => Date.now() + 60_000))
    const { frames, addFrame } = recordFrames(page, encoder)
    await addFrame(reading_ms)
    for (const { step } of (await modelOf('chord-join-50')).keySteps.slice(1)) {
      await page.keyboard.press('ArrowRight')
      for (let time_ms = 0; time_ms <= motion_ms; time_ms += frame_ms) {
        await page.clock.runFor(frame_ms)
        await addFrame(frame_ms)
      }
      await expect(page.locator('main')).toHaveAttribute('data-step', String(step))
      await addFrame(reading_ms)
    }
    writeFileSync(imagePath('join-50'), animatedWebp(size.width, size.height, frames))
  })
})
