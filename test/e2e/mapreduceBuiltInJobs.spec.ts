import { simulate } from '../../src/engine/run/simulation.ts'
import { common } from './locators/common.ts'
import { TABLE_VIEW } from './locators/topics.ts'
import { expect, open, openAsUser, test } from './support/fixtures.ts'
import { modelOf } from './support/model.ts'
import { setLayer } from './support/stageMenus.ts'
import { pressTo } from './support/stepping.ts'

test.use({ preferences: { sidePanel: 'State' }, contextOptions: { reducedMotion: 'reduce' } })

test('built-in jobs: the execution overview, an index, a search, and a combiner that changes the result', async ({
  page,
}) => {
  await test.step('R6: the six key steps of the execution overview', async () => {
    const { keySteps } = await modelOf('mapreduce-overview')
    await openAsUser(page, '#/mapreduce/mapreduce-overview')
    let number = 0
    for (const [i, { step, definition }] of keySteps.slice(0, -1).entries()) {
      if (i > 0) await pressTo(page, 'ArrowRight', step)
      // The placement of the reducers is not in the paper's figure, and has no number.
      if (definition.at !== '') await expect(common.narration(page)).toContainText(`(${++number})`)
    }
    expect(number).toBe(6)
    await expect(common.narration(page)).toContainText(keySteps.at(-2).claim)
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
