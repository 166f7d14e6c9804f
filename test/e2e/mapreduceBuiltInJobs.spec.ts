import { simulate } from '../../src/engine/run/simulation.ts'
import { common } from './locators/common.ts'
import { TABLE_VIEW } from './locators/topics.ts'
import { expect, open, openAsUser, test } from './support/fixtures.ts'
import { modelOf } from './support/model.ts'
import { setLayer } from './support/stageMenus.ts'
import { pressTo } from './support/stepping.ts'

test.use({ preferences: { sidePanel: 'State', showsMessages: true }, contextOptions: { reducedMotion: 'reduce' } })

test('built-in jobs: the execution overview, an index, a search, and a combiner that changes the result', async ({
  page,
}) => {
  await test.step('R6: the six key steps of the execution overview', async () => {
    const { keySteps } = await modelOf('mapreduce-overview')
    await openAsUser(page, '#/mapreduce/mapreduce-overview')
    for (const [i, { step }] of keySteps.slice(0, 6).entries()) {
      if (i > 0) await pressTo(page, 'ArrowRight', step)
      await expect(common.narration(page)).toContainText(`(${i + 1})`)
    }
    await expect(common.narration(page)).toContainText(keySteps[5].claim)
  })

  // The table view stays on in the next lessons.
  await setLayer(page, TABLE_VIEW)
  for (const [name, output] of [
    ['inverted-index', '["d1","d3"]'],
    ['grep', 'But no such roses'],
  ]) {
    await open(page, `#/mapreduce/mapreduce-${name}`)
    await page.keyboard.press('End')
    await expect(page.getByText(output).first()).toBeVisible()
  }
  const { protocol, scenario } = await modelOf('mapreduce-average')
  await open(page, '#/mapreduce/mapreduce-average')
  await page.keyboard.press('End')
  await expect(page.locator('[data-stuck]')).toContainText(simulate(protocol, scenario).stuck[0].says)
})
