import { formatOwnedKeyRange } from '../../src/labs/chord/model/nodeText.ts'
import { chord } from './locators/chord.ts'
import { common } from './locators/common.ts'
import { enterPresenterMode, expect, expectInvariant, open, showPanel, test } from './support/fixtures.ts'
import { expectNarration, modelOf } from './support/model.ts'
import { pointersOf, setTableView } from './support/ringTable.ts'
import { expectSameHash } from './support/sameHash.ts'
import { expectStep, frameOf, pressTo } from './support/stepping.ts'

// Without motion, a step shows its final state at once.
test.use({ preferences: { sidePanel: 'State' }, contextOptions: { reducedMotion: 'reduce' } })

/** Table C3: for each slide, the step that matches its picture and the pointers that it shows. */
const slides = [
  { slide: '15', step: 1, at50: [null, null], at58: [4, 44], at44: [58, 35] },
  { slide: '16', step: 7, at50: [58, null], at58: [4, 44], at44: [58, 35] },
  { slide: '17-18', step: 10, at50: [58, null], at58: [4, 44], at44: [58, 35] },
  { slide: '20-21', step: 11, at50: [58, null], at58: [4, 50], at44: [58, 35] },
  { slide: '22', step: 14, at50: [58, null], at58: [4, 50], at44: [58, 35] },
  { slide: '23-25', step: 15, at50: [58, null], at58: [4, 50], at44: [50, 35] },
  { slide: '26-28', step: 16, at50: [58, 44], at58: [4, 50], at44: [50, 35] },
] as const

test('C3 (CS162 slides 15 to 28): the arrow key steps through the pointers of every slide of join(50)', async ({
  page,
}) => {
  await open(page, '#/chord/chord-join-50')
  await expect(chord.ring(page)).toHaveAccessibleName(/\b8\b.*\b50\b/)
  await expect(chord.ring(page).locator('[data-newcomer="50"]')).toBeVisible()
  await setTableView(page)
  let at = 0
  for (const { slide, step, at50, at58, at44 } of slides) {
    while (at < step) await pressTo(page, 'ArrowRight', ++at)
    const expected = [at50, at58, at44].map(([succ, pred]) => ({ succ, pred }))
    const shown = await Promise.all([50, 58, 44].map((id) => pointersOf(page, id)))
    expect(shown, `slide ${slide}`).toEqual(expected)
  }
  await expectInvariant(page, 'Ideal', true)

  await test.step('the summary marks the keys that have moved', async () => {
    await setTableView(page, false)
    await expect(page.locator('[data-stage] [data-emphasis="plain"]')).toHaveText(['Key 46', 'Key 48'])
  })
})

test('change highlighting, the run hash, a lookup with successors, and the keys of each node', async ({ page }) => {
  await test.step('C3: the figure and the card mark a change by more than color', async () => {
    const model = await modelOf('chord-join-50')
    await open(page, '#/chord/chord-join-50/10')
    await showPanel(page, 'Code')
    await expectNarration(page, model, 10)
    await expect(page.locator('[data-pointer][data-tone="new"]')).toHaveCount(0)
    await expect(page.locator('[data-line="stabilize.notify"]')).toHaveAttribute('aria-current', 'step')
    await expect(chord.falseCondition(page.locator('[data-line="stabilize.if"]'), '44 ∈ (50, 58)')).toBeVisible()
    await pressTo(page, 'ArrowRight', 11)
    await expect(common.narration(page)).toHaveText(model.narrationAt(11))
    await expect(page.locator('[data-pointer="predecessor 58 50"]')).toHaveAttribute('data-tone', 'new')
    await expect(page.locator('[data-pointer="predecessor 58 44"]')).toHaveAttribute('data-tone', 'old')
    await expect(page.locator('[data-card="58"] [data-field="predecessor"] s')).toHaveText('44')
  })

  await test.step('the trace hash in the browser equals the hash that the command line prints', () =>
    expectSameHash(page, 'chord-join-50'))

  await test.step('C1 (CS162 slide 13): the inspector lists each hop of lookup(37) while it is in flight', async () => {
    const model = await modelOf('chord-lookup-37')
    await open(page, '#/chord/chord-lookup-37')
    await showPanel(page, 'State', 'State')
    for (const [i, receiver] of [8, 15, 20, 32, 35, 44].entries()) {
      await pressTo(page, 'ArrowRight', i + 1)
      await expect(page.locator('[data-flying]')).toHaveAccessibleName(new RegExp(`\\)\\D+${receiver}\\b`))
    }
    await page.keyboard.press('End')
    await expectNarration(page, model, model.lastStep)
  })

  await test.step('D3 (CS162 slide 10): the table shows which keys each node owns, and key 14 on node 15', async () => {
    const start = (await modelOf('chord-key-mapping')).recording.frame(0)
    await open(page, '#/chord/chord-key-mapping')
    await setTableView(page)
    await expect(page.locator('[data-row] [data-field="owns"]')).toHaveText(
      start.addresses.map((id) => formatOwnedKeyRange(id, start.state(id), 64)),
    )
    await expect(page.locator('[data-row="15"] [data-field="keys"]')).toHaveText('14')
  })
})

test('a frame is the same whether it is reached forward, backward or by scrubbing', async ({ page }) => {
  await open(page, '#/chord/chord-join-50')
  const frames = [await frameOf(page)]
  for (let step = 1; step <= 16; step++) {
    await pressTo(page, 'ArrowRight', step)
    frames.push(await frameOf(page))
  }
  expect(new Set(frames).size, 'every step shows something of its own').toBe(17)
  for (let step = 15; step >= 0; step--) {
    await pressTo(page, 'ArrowLeft', step)
    expect(await frameOf(page), `back at step ${step}`).toBe(frames[step])
  }
  const scrubber = common.stepSlider(page)
  for (const step of [9, 3, 16, 0, 12, 11, 13, 1]) {
    await scrubber.fill(String(step))
    await expectStep(page, step)
    expect(await frameOf(page), `scrubbed to step ${step}`).toBe(frames[step])
  }
})

test('an animated step ends in the same frame as without animation, and a key press skips the animation', async ({
  page,
}) => {
  await open(page, '#/chord/chord-join-50/10')
  const still = await frameOf(page)
  await pressTo(page, 'ArrowLeft', 9)
  await page.emulateMedia({ reducedMotion: 'no-preference' })
  await pressTo(page, 'ArrowRight', 10)
  await expect.poll(() => frameOf(page)).toBe(still)
  await pressTo(page, 'Home', 0)
  for (let i = 0; i < 5; i++) await page.keyboard.press('ArrowRight')
  await expectStep(page, 5)
})

test('in presenter mode, the ring stays in place and every card stays fully visible in a fixed position', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1920, height: 1080 })
  await open(page, '#/chord/chord-join-50')
  await enterPresenterMode(page)
  const places = new Map<string, Set<string>>()
  const rings = new Set<string>()
  for (let step = 0; step <= 16; step++) {
    const { ring, cards } = await page.evaluate(() => {
      const boxOf = (element: Element) => {
        const { left, top, right, bottom } = element.getBoundingClientRect()
        return [left, top, right, bottom].map(Math.round)
      }
      const track = document.querySelector('[data-figure] svg circle[class*="_track_"]') as Element
      const all = [...document.querySelectorAll<HTMLElement>('[data-card]')]
      return {
        ring: boxOf(track),
        cards: all.map((card) => [card.dataset.card as string, boxOf(card)] as const),
      }
    })
    rings.add(String(ring))
    for (const [id, box] of cards) places.set(id, (places.get(id) ?? new Set()).add(String(box)))
    if (step < 16) await pressTo(page, 'ArrowRight', step + 1)
  }
  expect([...rings]).toHaveLength(1)
  const [left, , right] = [...rings].join().split(',').map(Number)
  const cardsEnd = Number([...places.get('44')].join().split(',')[2])
  // The ring lies in the middle third of the space beside the cards.
  expect(Math.abs((left + right) / 2 - (cardsEnd + 1920) / 2)).toBeLessThan((1920 - cardsEnd) / 6)

  const bottom =
    (await page
      .locator('[data-figure]')
      .boundingBox()
      .then((box) => box && box.y + box.height)) ?? 0
  for (const id of ['44', '50', '58']) {
    const boxes = [...(places.get(id) ?? [])]
    expect(boxes, `card of ${id}`).toHaveLength(1)
    expect(Number(boxes[0]?.split(',')[3]), `card of ${id}`).toBeLessThan(bottom)
  }
})

test('a card marks a pointer to a crashed node', async ({ page }) => {
  await open(page, '#/chord/chord-broken-no-ring')
  await page.keyboard.press('End')
  await expect(page.locator('[data-card="12"] [data-crashed]')).toHaveText('10')
  await expect(page.locator('[data-card="12"]')).toHaveAccessibleName(/10 \(crashed\)/)
})
