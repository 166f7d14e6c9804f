import { sentenceToText } from '../../src/engine/record/stepNote.ts'
import { createLookupScenario } from '../../src/labs/overlays/pages/compare/model/lookupScenario.ts'
import { describeDhtLookupStep, narrateDhtComparison } from '../../src/labs/overlays/pages/compare/model/narration.ts'
import { buildDhtNetworks, measureMeanDhtLookupCosts } from '../../src/page-models/overlays/compare/dhtNetworks.ts'
import { runSameLookupInAllDhts } from '../../src/page-models/overlays/compare/lookupComparison.ts'
import { getPercentOfCorrectDhtLookups } from '../../src/page-models/overlays/compare/lookupMetrics.ts'
import { dhtComparisonUrlCodec, validateIdOrName } from '../../src/page-models/overlays/compare/urlState.ts'
import { overlayComparison as controls } from './locators/chord.ts'
import { common } from './locators/common.ts'
import { expect, open, test } from './support/fixtures.ts'
import { plainNarration } from './support/model.ts'
import { clickMoreAction } from './support/stageMenus.ts'

const noPause = async () => {}

async function modelAt(changes) {
  const settings = { ...dhtComparisonUrlCodec.defaults, ...changes }
  return runSameLookupInAllDhts(await buildDhtNetworks(settings.nodes, settings.fail, noPause), settings)
}

test('D5 (CS162 slide 12): one lookup steps through five overlays, with different sizes and with crashed nodes', async ({
  page,
}) => {
  const column = (name: string) => controls.column(page, name)
  const expectSentence = (race, step: number) =>
    expect(plainNarration(page)).toHaveText(sentenceToText(narrateDhtComparison(race, step)))
  const race = await modelAt({})
  const pastry = race.runs.find(({ name }) => name === 'pastry')
  await open(page, '#/overlays/compare')
  await expectSentence(race, 0)

  await test.step('the lookup steps by keyboard, buttons, the scrubber and playback', async () => {
    await page.keyboard.press('ArrowRight')
    await expect(column('chord').locator('[data-to="25"]')).toBeVisible()
    await expect(column('kademlia').locator('[data-to]')).toHaveCount(2)
    await common.stepSlider(page).fill('3')
    await expect(column('pastry')).toContainText(describeDhtLookupStep(pastry, 3))
    await controls.stepBack(page).click()
    await expect(column('pastry')).toContainText(describeDhtLookupStep(pastry, 2))
    await common.stepSlider(page).fill(String(race.end - 2))
    await common.play(page).click()
    await expectSentence(race, race.end)
    await controls.toStart(page).click()
  })

  await test.step('a key can be a number or a name, and the URL keeps all settings', async () => {
    const key = controls.keyField(page)
    await common.moreActions(page).click()
    await key.fill('64')
    await expect(page.getByRole('alert').filter({ hasText: validateIdOrName('64', 16) })).toBeVisible()
    await key.fill('a/b & 5%+ü')
    await page.keyboard.press('Escape')
    await controls.nodesField(page).selectOption({ value: '64' })
    await controls.crashedField(page).selectOption({ value: '50' })
    await expect(page).toHaveURL(/nodes=64&fail=50/)
    await page.reload()
    await common.moreActions(page).click()
    await expect(key).toHaveValue('a/b & 5%+ü')
    await page.keyboard.press('Escape')
    const halved = await modelAt({ nodes: 64, fail: 50, key: 'a/b & 5%+ü' })
    await expectSentence(halved, 0)
    const [chordMeans] = await measureMeanDhtLookupCosts(halved.networks, noPause)
    const percent = new RegExp(`(^|\\D)${getPercentOfCorrectDhtLookups(chordMeans)}\\s?%`)
    await expect(column('chord').locator('[data-count="right"]')).toContainText(percent)
    await common.tableViewToggle(page).check()
    await expect(page.locator('[data-count="right"] td').first()).toContainText(percent)
    await common.tableViewToggle(page).uncheck()
  })

  await test.step('a column opens as a run of its lab', async () => {
    await open(page, '#/overlays/compare/key=40')
    const of40 = await modelAt({ key: '40' })
    await expectSentence(of40, 0)
    expect(of40).toMatchObject({ key: 40, from: 8 })
    for (const trip of of40.runs.slice(0, 2)) {
      await clickMoreAction(page, page.locator(`[data-open-run="${trip.name}"]`))
      await expect(page.getByRole('button', { name: createLookupScenario(trip, 0).title })).toBeVisible()
      await page.goBack()
    }
  })

  await test.step('the name of a DHT opens its lesson', async () => {
    await column('pastry').getByRole('link').click()
    await expect(page).toHaveURL(/overlays-pastry-lookup/)
  })
})
