import { writeFileSync } from 'node:fs'
import { open, setPreferences, test, waitUntilReady } from '../e2e/support/fixtures.ts'
import { expectStep } from '../e2e/support/stepping.ts'
import { animatedWebp, type WebpFrame } from '../support/webp.ts'
import { drawCallouts } from './manual/callouts.ts'
import { encodeChanges, encodeStill } from './manual/encode.ts'
import { GUIDE_PICTURES } from './manual/guidePictures.ts'
import { writeLegend } from './manual/legends.ts'
import { TOPIC_PICTURES } from './manual/topicPictures.ts'
import { TUTORIAL_PICTURES } from './manual/tutorialPictures.ts'

// `npm run shots` writes the pictures of the README and the manual, and the legends under the annotated pictures.
test.use({
  contextOptions: { reducedMotion: 'reduce' },
  viewport: { width: 1366, height: 768 },
  actionTimeout: 15_000,
  fresh: true,
})

const imagePath = (name: string) => `docs/images/${name}.webp`

test.beforeEach(({ page }) => setPreferences(page, { theme: 'light' }))

for (const { name, show, callouts, crop, hasPlainCopy } of [
  ...TOPIC_PICTURES,
  ...TUTORIAL_PICTURES,
  ...GUIDE_PICTURES,
]) {
  test(`${name}.webp`, async ({ page, context }) => {
    const encoder = await context.newPage()
    const subject = (await show(page)) ?? page
    const save = async (file: string, png: Buffer) => writeFileSync(imagePath(file), await encodeStill(encoder, png))

    // A pointer that rests on a control would highlight it.
    await subject.mouse.move(0, 0)
    if (hasPlainCopy) await save(`${name}-plain`, await subject.locator('[data-stage]').screenshot())
    if (callouts) await drawCallouts(subject, callouts)
    await save(name, await (crop?.(subject) ?? subject).screenshot())
    if (callouts) writeLegend(name, callouts)
  })
}

test('join-50.webp', async ({ page, context }) => {
  const size = { width: 1200, height: 720 }
  const lastStep = 16
  await page.setViewportSize(size)
  const encoder = await context.newPage()
  await open(page, '#/chord/chord-join-50')
  const frames: WebpFrame[] = []
  for (let step = 0; step <= lastStep; step++) {
    if (step > 0) await page.keyboard.press('ArrowRight')
    await expectStep(page, step)
    await waitUntilReady(page)
    const duration_ms = step === lastStep ? 4000 : 1600
    frames.push({ ...(await encodeChanges(encoder, await page.screenshot())), duration_ms })
  }
  writeFileSync(imagePath('join-50'), animatedWebp(size.width, size.height, frames))
})
