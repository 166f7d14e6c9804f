import type { Page } from '@playwright/test'
import { formatMachineKeyCount, listPhysicalMachinesOnRing } from '../../src/labs/chord/layout/virtualNodeMachines.ts'
import { describeFingerPosition } from '../../src/labs/chord/model/fingerSearch.ts'
import { findSameKeyLookupPair, formatLookupProgress } from '../../src/labs/chord/model/lookupComparison.ts'
import { describeWrongLookup } from '../../src/labs/chord/model/wrongLookupResult.ts'
import { LABS } from '../../src/labs/registry.ts'
import { mapVirtualNodesToMachines } from '../../src/protocols/chord/virtualNodes.ts'
import { build } from './locators/build.ts'
import { chord, dht } from './locators/chord.ts'
import { common } from './locators/common.ts'
import {
  enterPresenterMode,
  expect,
  open,
  showInvariants,
  showPanel,
  showState,
  test,
  waitForPaint,
} from './support/fixtures.ts'
import { expectNarration, modelOf } from './support/model.ts'
import { findPointOnRing } from './support/ringPoints.ts'
import { setTableView } from './support/ringTable.ts'
import { clickMoreAction } from './support/stageMenus.ts'
import { expectStep } from './support/stepping.ts'

// Without motion, a step shows its final state at once.
test.use({ preferences: { sidePanel: 'State' }, contextOptions: { reducedMotion: 'reduce' } })

const lookup = (page: Page, routing: string) => page.locator(`[data-lookup="${routing}"]`)
const paths = (page: Page, side: string) => page.locator(`[data-path][data-side="${side}"]`)
const fingerResults = (page: Page) => page.locator('[data-finger-row] [data-field="result"]').filter({ visible: true })

async function expectLookup(page: Page, routing: string, state: string, hops: number) {
  await expect(lookup(page, routing)).toHaveAttribute('data-state', state)
  await expect(lookup(page, routing)).toHaveAttribute('data-hops', String(hops))
}

test('C4 (CS162 slide 29): a lookup with fingers is compared hop by hop with a lookup with successors', async ({
  page,
}) => {
  const { recording, scenario, lastStep } = await modelOf('chord-lookup-42')
  await open(page, '#/chord/chord-lookup-42')
  await showState(page)
  await page.keyboard.press('ArrowRight')
  await expect(page.locator('[data-inspected="80"]')).toBeVisible()
  expect(await fingerResults(page).allInnerTexts()).toEqual([
    ...Array.from({ length: 6 }, () => describeFingerPosition(96, 'untried', 80, 42)),
    describeFingerPosition(20, 'yes', 80, 42),
  ])
  await expect(page.locator('[data-distance]')).toHaveCount(2)
  await open(page, '#/chord/chord-lookup-42/4')
  await expectLookup(page, 'finger', 'pending', 3)
  await page.keyboard.press('End')
  await expectLookup(page, 'finger', 'found', 3)
  await expect(lookup(page, 'finger').getByRole('list')).toHaveAccessibleName('80, 20, 32, 45')
  await expect(page.locator('[data-lookup] > p')).toHaveText(
    findSameKeyLookupPair(recording.frame(lastStep), scenario.config).lookups.map(formatLookupProgress),
  )
  await expectLookup(page, 'successor', 'found', 5)
  await expect(paths(page, 'inside')).toHaveCount(3)
  await expect(paths(page, 'outside')).toHaveCount(5)
  await page.locator('[data-shown-paths="second"]').click()
  await expect(paths(page, 'inside')).toHaveCount(0)
  await expect(paths(page, 'outside')).toHaveCount(5)
  await page.locator('[data-shown-paths="both"]').click()
  await expect(paths(page, 'inside')).toHaveCount(3)
  const measured = page.locator('[data-measured]')
  await expect(measured.and(page.locator('[data-measured="successors"]'))).toHaveAttribute('data-hops', '1.67')
})

test('a lookup is started from a menu, from a form, and in iterative mode', async ({ page }) => {
  await test.step('the menu of a node repeats a lookup with successors, and the two lookups are compared', async () => {
    await open(page, '#/chord/chord-lookup-54/5')
    await expect(page.locator('[data-lookup]')).toHaveCount(0)
    await dht.node(page, 8).click({ button: 'right' })
    await chord.lookupBySuccessorsItem(page, 54).click()
    await expectStep(page, 6)
    await showPanel(page, 'Code')
    await expect(page.locator('[data-line="lookup.successor"]')).toContainText('14')
    await page.keyboard.press('End')
    await expectLookup(page, 'finger', 'found', 3)
    await expectLookup(page, 'successor', 'found', 8)
  })

  await test.step('the lookup form lets the user choose the routing', async () => {
    await open(page, '#/chord/chord-lookup-37')
    await page.keyboard.press('End')
    await dht.lookup.opener(page).click()
    const form = dht.lookup.form(page)
    await chord.lookupRoutingField(form).selectOption({ value: 'finger' })
    await dht.startField(form).selectOption('4')
    await dht.lookup.submit(page).click()
    const model = await modelOf('chord-lookup-37')
    const action = { do: 'lookup', from: 4, key: 37, routing: 'finger', at_step: model.lastStep }
    await expectNarration(page, model.withActions(action), model.lastStep + 1)
    await common.stepSlider(page).focus()
    await page.keyboard.press('End')
    await expectLookup(page, 'finger', 'found', 4)
    // The form reopens with the values of the previous lookup.
    await dht.lookup.opener(page).click()
    await expect(dht.keyField(form)).toHaveValue('37')
    await expect(dht.startField(form)).toHaveValue('4')
    await expect(chord.lookupRoutingField(form)).toHaveValue('finger')
  })

  await test.step('in iterative mode, the starting node contacts every hop itself', async () => {
    await open(page, '#/chord/chord-lookup-42/1')
    await dht.protocolButton(page).click()
    await chord.modeField(page).selectOption({ value: 'iterative' })
    await page.keyboard.press('Escape')
    await common.stepSlider(page).focus()
    await page.keyboard.press('End')
    await expect(page.locator('[data-iterative="80"]')).toBeVisible()
    await expect(paths(page, 'inside')).toHaveCount(8)
  })
})

test('C5 to C7 (CS162 slides 30 to 32): successor lists, replicas, and the failure of half of the ring', async ({
  page,
}) => {
  await test.step('C6 and C7 (CS162 slides 31 and 32): the replicas of key 14 are drawn beside their nodes', async () => {
    const copies = page.locator('[data-copy]')
    await open(page, '#/chord/chord-replicas-15')
    await expect(copies).toHaveCount(3)
    await expect(page.locator('[data-copy="14 15"]')).toHaveAttribute('data-kind', 'own')
    await open(page, '#/chord/chord-replicas-15/20')
    await expect(page.locator('[data-copy="14 35"]')).toHaveAttribute('data-tone', 'come')
    await expect(page.locator('[data-found]')).toHaveAttribute('data-down', '1/8')
    await expect(page.locator('[data-found]')).toHaveAttribute('data-found', '1.0000')
  })

  await test.step('half of the ring crashes at once, and the page shows the share of lookups that succeed', async () => {
    await open(page, '#/chord/chord-lookup-54')
    await clickMoreAction(page, dht.failHalf.opener(page))
    await dht.failHalf.submit(page).click()
    await expectStep(page, 5)
    await expect(page.locator('[data-standing="down"]')).toHaveCount(5)
    await expect(page.locator('[data-found]')).toHaveAttribute('data-down', '5/10')
    await dht.protocolButton(page).click()
    for (let more = 0; more < 4; more++) await chord.longerSuccessorList(page).click()
    await page.keyboard.press('Escape')
    await expect(page.locator('[data-found]')).toHaveAttribute('data-found', '1.0000')
  })

  await test.step('C5 (CS162 slide 30): the inspector shows how the successor list in a reply is merged', async () => {
    await open(page, '#/chord/chord-replicas-15/17')
    await showState(page)
    const pane = page.locator('[data-inspected="8"]')
    await expect(pane.locator('[data-field="concatenation"]')).toHaveText(/^20 \+ 32, 35\D+20\D*$/)
    await expectNarration(page, await modelOf('chord-replicas-15'), 17)
    await setTableView(page)
    await expect(page.locator('[data-row="8"] [data-field="list"]')).toContainText('32, 35')
  })
})

test('an answer from a node that does not own the key is marked as wrong, also in presenter mode', async ({ page }) => {
  await open(page, '#/chord/chord-lookup-54/5')
  await dht.protocolButton(page).click()
  await chord.variantField(page).selectOption({ value: 'paper' })
  await page.keyboard.press('Escape')
  await page.keyboard.press('End')
  for (const id of [14, 21, 32]) {
    await dht.node(page, id).click({ button: 'right' })
    await common.crashItem(page).click()
    await expect(dht.node(page, id)).toHaveAttribute('data-standing', 'down')
  }
  await dht.lookup.opener(page).click()
  const form = dht.lookup.form(page)
  await dht.keyField(form).fill('30')
  await dht.startField(form).selectOption('8')
  await dht.lookup.submit(page).click()
  await expect(form).toHaveCount(0)
  await page.keyboard.press('End')
  const wrong = page.locator('[data-wrong-answer="30"]')
  await expect(wrong).toHaveText(describeWrongLookup({ key: 30, answered: 42, owner: 38 }))
  await expect(wrong).toBeVisible()
  await enterPresenterMode(page)
  await expect(wrong).toBeVisible()
})

test('the pseudocode beside a finger table, virtual nodes, invariants per variant, and the table view', async ({
  page,
}) => {
  await test.step('the pseudocode stays visible beside a finger table', async () => {
    await open(page, '#/chord/chord-lookup-42/1')
    await showPanel(page, 'Code')
    const box = await common.pseudocode(page).boundingBox()
    expect(box?.height).toBeGreaterThanOrEqual(160)
    await expect(page.locator('[data-line="lookup.forward"]')).toBeInViewport()
    await expect(page.locator('[data-line="lookup.own"]')).toBeInViewport()
  })

  await test.step('virtual nodes: the ring and the bars show which identifiers belong to one machine', async () => {
    await open(page, '#/chord/chord-virtual-nodes')
    await expect(page.locator('[data-machine]')).toHaveCount(5)
    await showState(page)
    await expect(page.locator('[data-machine]')).toHaveCount(5)
    const { recording, scenario } = await modelOf('chord-virtual-nodes')
    const [first] = listPhysicalMachinesOnRing(recording.frame(0), mapVirtualNodesToMachines(scenario))
    await expect(page.locator('[data-machine="A"]')).toContainText(formatMachineKeyCount(first))
    await expect(page.locator('[data-machine-arc^="A "]')).toHaveCount(4)
  })

  await test.step('the listed invariants depend on the protocol variant', async () => {
    const principals = page.locator('[data-property="SufficientPrincipals"]')
    await open(page, '#/chord/chord-broken-two-rings')
    await showInvariants(page)
    await expect(page.locator('[data-property="AtMostOneRing"]')).toBeVisible()
    await expect(principals).toHaveCount(0)
    await open(page, '#/chord/chord-broken-two-rings-corrected')
    await expect(principals).toBeVisible()
  })

  await test.step('the table view lists the fingers of the selected node', async () => {
    await open(page, '#/chord/chord-lookup-54')
    await dht.node(page, 8).click()
    await setTableView(page)
    const rows = page.locator('[data-twin-finger] td:last-child')
    await expect(rows).toHaveText(['14', '14', '14', '21', '32', '42'])
  })
})

test('parameters are in Settings, and the header does not overflow at 1200 px', async ({ page }) => {
  const chosen = { chord: 'chord-lookup-42', mesos: 'mesos-drf', quorum: 'quorum-overlap' }
  for (const run of LABS.map(({ id, firstScenario }) => `${id}/${chosen[id] ?? firstScenario}`)) {
    await test.step(run, async () => {
      await page.setViewportSize({ width: 1024, height: 768 })
      await open(page, `#/${run}/0`)
      await common.settings(page).click()
      const fields = page.getByRole('dialog').getByRole('button').filter({ visible: true })
      expect(await fields.count()).toBeGreaterThan(1)
      await page.keyboard.press('Escape')
      await page.setViewportSize({ width: 1200, height: 800 })
      await waitForPaint(page)
      await expect(common.settings(page)).toBeVisible()
      const picker = await dht.scenarioPicker(page).boundingBox()
      expect(picker?.width).toBeGreaterThan(120)
      expect(await page.evaluate(() => document.documentElement.scrollWidth > innerWidth)).toBe(false)
    })
  }
  await test.step('the protocol is changed in the settings', async () => {
    await page.setViewportSize({ width: 1024, height: 768 })
    await open(page, '#/chord/chord-lookup-54/0')
    await expect(page.locator('main')).toHaveAttribute('data-steps', '5')
    await common.settings(page).click()
    await chord.routingField(page).selectOption({ value: 'successor' })
    await expect(page.locator('main')).not.toHaveAttribute('data-steps', '5')
  })
})

test.describe('on the clock', () => {
  test.use({ preferences: {}, contextOptions: { reducedMotion: 'no-preference' } })

  test('a student adds a node, drags the key, crashes a node and looks up from another, without typing', async ({
    page,
  }) => {
    const expectSentence = (text: RegExp) => expect(page.locator('main')).toContainText(text)
    await open(page, '')
    await build.linkOnCard(page, 'chord').click()
    await expectSentence(/finds key 33 at node 41 in 2 hops/)
    await page.mouse.move(...(await findPointOnRing(page, 52)))
    await expect(chord.ghostNode(page, 52)).toBeVisible()
    await page.mouse.click(...(await findPointOnRing(page, 52)))
    await expectSentence(/Node 52 has joined/)

    await page.mouse.move(...(await findPointOnRing(page, 33)))
    await page.mouse.down()
    await page.mouse.move(...(await findPointOnRing(page, 47)), { steps: 3 })
    await expect(chord.draggedRoute(page).first()).toHaveAttribute('data-hop', '0 3 41')
    await expect(page.locator('[data-beliefs]')).toBeVisible()
    await expect(chord.fingerRow(page, 5)).toHaveCount(0)
    await page.mouse.up()
    await expectSentence(/from node 3 finds key 47 at node 52 in 2 hops/)

    await dht.node(page, 52).click()
    await chord.crashSelected(page).click()
    await expectSentence(/The ring is repaired without node 52/)
    await dht.node(page, 21).click()
    await chord.lookUpFromHere(page).click()
    await expectSentence(/from node 21 finds key 47 at node 3 in 2 hops/)

    await chord.keyHandle(page).press('Enter')
    await page.keyboard.press('Shift+ArrowLeft')
    await page.keyboard.press('Enter')
    await expectSentence(/from node 21 finds key 37 at node 41 in 1 hop/)

    // A stray click must not change a lesson.
    await open(page, '#/chord/chord-join-50')
    await page.mouse.click(...(await findPointOnRing(page, 27)))
    await expect(chord.ghostNode(page, 27)).toContainText(chord.secondClickHint)
    await expect(dht.node(page, 27)).toHaveCount(0)
    await page.mouse.click(...(await findPointOnRing(page, 27)))
    await expect(dht.node(page, 27)).toBeVisible()
  })

  test('a second node joins during the first join, and the ring is partitioned and healed', async ({ page }) => {
    const clock = page.locator('[data-clock]')
    const expectSettled = () => expect(clock).toHaveAttribute('data-clock', 'settled')
    await open(page, '#/chord/chord-build')
    await expectSettled()
    await page.mouse.click(...(await findPointOnRing(page, 12)))
    await expect(clock).toHaveAttribute('data-clock', 'running')
    await page.mouse.click(...(await findPointOnRing(page, 52)))
    await expectSettled()
    await expect(page.locator('main')).toContainText(chord.twoJoinsSentence)

    await dht.node(page, 41).click({ button: 'right' })
    await chord.partitionItem(page).click()
    await expect(page.locator('[data-partitioned="41"]')).toBeVisible()
    await expect(page.locator('[data-beliefs] [data-wrong] [data-timeout]').first()).toBeVisible()
    await dht.node(page, 3).click({ button: 'right' })
    await chord.healItem(page).click()
    await expect(page.locator('[data-partitioned]')).toHaveCount(0)
    await expectSettled()
  })
})
