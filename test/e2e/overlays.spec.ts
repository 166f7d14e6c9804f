import { buildOverlayViewModel } from '../../src/labs/overlays/model/overlayViewModel.ts'
import { KADEMLIA_CANDIDATE_LABELS } from '../../src/labs/overlays/model/progressTable.ts'
import { getPrefixNextHopReason } from '../../src/labs/overlays/model/routingReason.ts'
import { dht, overlays } from './locators/chord.ts'
import { common } from './locators/common.ts'
import { expect, expectInvariant, open, showInvariants, showState, test } from './support/fixtures.ts'
import { modelOf } from './support/model.ts'
import { setTableView } from './support/ringTable.ts'
import { clickMoreAction } from './support/stageMenus.ts'
import { expectStep } from './support/stepping.ts'

test.use({ preferences: { sidePanel: 'State' }, contextOptions: { reducedMotion: 'reduce' } })

test('D5, CAN: a lookup goes from zone to zone; a crashed node’s zone is taken over', async ({ page }) => {
  await open(page, '#/overlays/overlays-can-lookup/0')
  await page.keyboard.press('End')
  await expect(page.locator('[data-hop]')).toHaveCount(4)
  await expect(overlays.holdsPointNote(page.locator('[data-station="21"]'))).toBeVisible()
  await showInvariants(page)
  await expect(page.locator('[data-property="ZonesTile"]')).toBeVisible()
  await expect(page.locator('[data-property="LeafSetsRight"]')).toHaveCount(0)
  await showState(page)
  await page.locator('svg [data-node="62"]').click({ button: 'right' })
  await common.crashItem(page).click()
  await expectInvariant(page, 'ZonesTile', false)
  await page.locator('svg [data-node="60"]').click()
  await overlays.repair(common.nodePanel(page, 60)).click()
  await expect(page.locator('main')).toHaveAttribute('data-recording', 'false')
  await page.keyboard.press('End')
  await expectInvariant(page, 'ZonesTile', true)
})

test('the figures of Pastry, Tapestry and Kademlia', async ({ page }) => {
  await test.step('D5, Pastry: each hop shows its routing entry and matching digits, and the same scenario runs as Kademlia', async () => {
    await open(page, '#/overlays/overlays-pastry-lookup/2')
    const used = (row: string) => page.locator(`[data-grid-row="${row}"] [data-look="used"]`)
    await expect(used('1')).toHaveText('23 = 113')
    await page.keyboard.press('ArrowRight')
    await expect(used('leaves')).toHaveText('21')
    await expect(page.locator('[data-station="23"] [data-marked]')).toHaveText(['1', '1'])
    await dht.protocolButton(page).click()
    await overlays.overlayField(page).selectOption({ value: 'kademlia' })
    await expect(page.locator('[data-bucket="5"]')).toContainText(/\d\D+7\b/)
    await overlays.nodesField(page).selectOption('256')
    await expect(overlays.partlyDrawnNote(page, 256)).toBeVisible()
    await page.keyboard.press('Escape')
  })

  await test.step('D5, Tapestry: putting an object leaves pointers along the path to its root', async () => {
    await open(page, '#/overlays/overlays-tapestry-lookup/14')
    await clickMoreAction(page, dht.put.opener(page))
    const form = dht.put.form(page)
    await dht.keyField(form).fill('22')
    const from = Number(await dht.startField(form).inputValue())
    await dht.put.submit(page).click()
    await expectStep(page, 15)
    await expect(form).toBeHidden()
    await page.keyboard.press('End')
    const put = { do: 'put', from, key: 22, value: 'V22', at_step: 14 }
    const { recording, lastStep } = (await modelOf('overlays-tapestry-lookup')).withActions(put)
    const { hops, task } = buildOverlayViewModel(recording.frame(lastStep)).request
    await expect(page.locator('[data-station="23"]')).toContainText(getPrefixNextHopReason(hops.at(-1), task).label)
    await expect(page.locator('[data-node]:has([data-badge="pointer"])')).toHaveText(['23', '29'])
  })

  await test.step('D5, Kademlia: the differing bits give the distance, and a put stores k replicas', async () => {
    await open(page, '#/overlays/overlays-kademlia-lookup/13')
    await expect(page.locator('[data-candidate="23"] [data-marked]')).toHaveCount(2)
    await expect(page.locator('[data-node]:has([data-badge="stored"])')).toHaveText(['21', '23'])
    await setTableView(page)
    await expect(page.getByRole('row', { name: `23 3 29 ${KADEMLIA_CANDIDATE_LABELS.answered}` })).toBeVisible()
  })
})
