import { common } from './locators/common.ts'
import { presenter } from './locators/presenting.ts'
import { expect, open, openAsUser, test } from './support/fixtures.ts'
import { modelOf, plainNarration } from './support/model.ts'
import { measureFigure } from './support/questionShifts.ts'

// The test installs a fake clock, which cannot be removed, so it needs its own browser context.
test.use({ fresh: true })

/**
 * Steps forward, samples the screen every 100 ms of page time, and returns a function that lists a field's distinct
 * values.
 */
async function recordAnimation(page, step) {
  await page.clock.resume()
  await open(page, `#/chord/chord-join-50/${step}`)
  await page.clock.pauseAt(await page.evaluate(() => Date.now() + 3_600_000))
  await page.keyboard.press('ArrowRight')
  const frames = []
  for (let i = 0; i < 12; i++) {
    await page.clock.runFor(100)
    frames.push(
      await page.evaluate(() => {
        const of = (selector, name) => document.querySelector(selector)?.getAttribute(name)
        const written = document.querySelector('main s ~ b')
        return {
          phase: document.documentElement.dataset.motion,
          pointer: of('[data-pointer][data-tone="new"] > [data-arrow-line]', 'd'),
          message: of('[data-stage] [data-message]', 'transform'),
          keys: of('[data-sliding]', 'd') || undefined,
          sentence: document.querySelector('[data-testid="narration"]').textContent,
          isWriting: written !== null && getComputedStyle(written).animationName !== 'none',
        }
      }),
    )
  }
  return (field, phase) => [
    ...new Set(frames.filter((frame) => !phase || frame.phase === phase).map((frame) => frame[field])),
  ]
}

test('C3: a step animates the arrival, the state change and the next message in order, unless motion is reduced', async ({
  page,
}) => {
  await page.clock.install()
  const adopts = await recordAnimation(page, 10)
  expect(adopts('phase')).toEqual(['landing', 'changing', 'settingOut', 'rest'])
  expect(adopts('sentence')).toHaveLength(1)
  expect(adopts('message', 'landing').length).toBeGreaterThan(2)
  expect(adopts('pointer', 'changing').length).toBeGreaterThan(2)
  expect(adopts('isWriting', 'changing')).toEqual([true])
  expect(adopts('message', 'changing')).toHaveLength(1)
  expect(adopts('message', 'settingOut').length).toBeGreaterThan(2)
  const gets = await recordAnimation(page, 11)
  expect(gets('keys', 'changing').length).toBeGreaterThan(2)
  expect(gets('keys', 'rest')).toEqual([undefined])
  await page.emulateMedia({ reducedMotion: 'reduce' })
  const withoutMotion = await recordAnimation(page, 10)
  expect(withoutMotion('phase')).toEqual(['rest'])
  expect(withoutMotion('pointer')).toEqual(adopts('pointer', 'rest'))
})

for (const [mode, isPresenting] of [
  ['a lesson', false],
  ['presenter mode', true],
]) {
  test(`in ${mode}, the sentence of a key step appears when its motion starts`, async ({ page }) => {
    const [, , from, to] = (await modelOf('mesos-drf')).keySteps
    await page.clock.install()
    await openAsUser(page, `#/mesos/mesos-drf/${from.step}`)
    if (isPresenting) await page.keyboard.press('p')
    await expect(plainNarration(page)).toHaveText(from.claim)
    await page.clock.pauseAt(await page.evaluate(() => Date.now() + 3_600_000))
    await page.keyboard.press('ArrowRight')
    const steps = new Set()
    for (let time_ms = 0; time_ms < 3000; time_ms += 100) {
      await expect(plainNarration(page)).toHaveText(to.claim)
      steps.add(Number(await page.locator('main').getAttribute('data-step')))
      await page.clock.runFor(100)
    }
    expect(steps.size).toBeGreaterThan(1)
    expect([...steps].at(-1)).toBe(to.step)
  })
}

test('the summary follows the last motion, and does not move or resize the figure', async ({ page }) => {
  const [from] = (await modelOf('raft-figure-8')).keySteps.slice(-2)
  await page.clock.install()
  await openAsUser(page, `#/raft/raft-figure-8/${from.step}`)
  await expect(plainNarration(page)).toHaveText(from.claim)
  const before = await measureFigure(page)
  await page.clock.pauseAt(await page.evaluate(() => Date.now() + 3_600_000))
  const isMoving = async () => ((await page.locator('html').getAttribute('data-motion')) ?? 'rest') !== 'rest'
  const whileMoving = new Set()
  for (let time_ms = 0; time_ms < 6000 && !(await common.summary(page).isVisible()); time_ms += 100) {
    if (!(await isMoving())) await page.keyboard.press('ArrowRight')
    whileMoving.add(await measureFigure(page))
    await page.clock.runFor(100)
    if (await isMoving()) await expect(common.summary(page)).toBeHidden()
  }
  await expect(common.summary(page)).toBeVisible()
  expect(await measureFigure(page)).toBe(before)
  expect(whileMoving).toEqual(new Set([before]))
})

test('the pair that the sentence follows travels along its lane to the reducer', async ({ page }) => {
  const from = (await modelOf('mapreduce-word-count')).keySteps[5]
  await page.clock.install()
  await openAsUser(page, `#/mapreduce/mapreduce-word-count/${from.step}`)
  const pair = page.locator('[data-stage] [data-message]', { hasText: 'be, 2' })
  await expect(pair).toBeVisible()
  await page.clock.pauseAt(await page.evaluate(() => Date.now() + 3_600_000))
  await page.keyboard.press('ArrowRight')
  let box = await pair.boundingBox()
  for (let i = 0; i < 5; i++) {
    const before = box
    await page.clock.runFor(80)
    box = await pair.boundingBox()
    expect(box.x).toBeGreaterThan(before.x)
  }
  expect(box.x + box.width).toBeGreaterThan((await page.locator('[data-stage] [data-task="r0"]').boundingBox()).x)
})

test('Back during the first move returns to the key step that the user has just left', async ({ page }) => {
  const [first, second] = (await modelOf('mapreduce-hdfs-write')).keySteps
  await page.clock.install()
  await openAsUser(page, `#/mapreduce/mapreduce-hdfs-write/${second.step}`)
  await page.clock.pauseAt(await page.evaluate(() => Date.now() + 3_600_000))
  for (const { step } of [second, first]) {
    await page.keyboard.press('ArrowRight')
    await page.clock.runFor(100)
    await expect(presenter.stepBack(page)).toBeEnabled()
    await page.keyboard.press('ArrowLeft')
    await page.clock.runFor(2000)
    await expect(page.locator('main')).toHaveAttribute('data-step', String(step))
    await page.keyboard.press('ArrowLeft')
  }
})

test('if the next key step hides the nodes, the animation does not wait for their messages', async ({ page }) => {
  const [from, to] = (await modelOf('mapreduce-slow-worker')).keySteps
  await page.clock.install()
  await openAsUser(page, `#/mapreduce/mapreduce-slow-worker/${from.step}`)
  await page.clock.pauseAt(await page.evaluate(() => Date.now() + 3_600_000))
  await page.keyboard.press('ArrowRight')
  const phases = new Set()
  for (let time_ms = 0; time_ms < 2000; time_ms += 100) {
    await page.clock.runFor(100)
    phases.add(await page.locator('html').getAttribute('data-motion'))
  }
  expect(phases).toContain('changing')
  expect(phases).not.toContain('landing')
  await expect(plainNarration(page)).toHaveText(to.claim)
})

test('the node cards hold still while a lookup passes many nodes', async ({ page }) => {
  const [, from] = (await modelOf('chord-64-nodes')).keySteps
  await page.clock.install()
  await openAsUser(page, `#/chord/chord-64-nodes/${from.step}`)
  const readCards = async () => (await page.locator('[data-stage] [data-card]').allTextContents()).join()
  const seen = new Set([await readCards()])
  await page.clock.pauseAt(await page.evaluate(() => Date.now() + 3_600_000))
  await page.keyboard.press('ArrowRight')
  for (let time_ms = 0; time_ms < 2200; time_ms += 100) {
    await page.clock.runFor(100)
    seen.add(await readCards())
  }
  expect(seen.size).toBe(2)
})
