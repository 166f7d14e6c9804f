import type { Page } from '@playwright/test'
import { formatAntiEntropyCost, formatCostOfSendingAllValues } from '../../src/labs/quorum/merkle/costText.ts'
import { merkleComparisonAt } from '../../src/labs/quorum/merkle/merkleComparison.ts'
import { buildReplicaCaptions } from '../../src/labs/quorum/model/schemeNotes.ts'
import { common } from './locators/common.ts'
import { quorum, showSizes } from './locators/quorum.ts'
import {
  enterPresenterMode,
  expect,
  expectInvariant,
  open,
  showInvariants,
  showState,
  test,
  waitForPaint,
} from './support/fixtures.ts'
import { expectNarration, modelOf, type RunModel } from './support/model.ts'
import { expectStep, frameOf, lastStep, pressTo, setTableView } from './support/stepping.ts'

// Without motion, a step shows its final state at once.
test.use({ preferences: { sidePanel: 'State' }, contextOptions: { reducedMotion: 'reduce' } })

const { node } = quorum
const goToEnd = (page: Page) => common.stepSlider(page).press('End')

async function stepTo(page: Page, step: number) {
  await lastStep(page)
  await common.stepSlider(page).fill(String(step))
  await expectStep(page, step)
}

/** Opens a built-in scenario at the step that `findStep` picks from its model. */
async function openAt(page: Page, name: string, findStep: (model: RunModel) => number) {
  const model = await modelOf(name)
  const step = findStep(model)
  await open(page, `#/quorum/${name}/${step}`)
  await expectStep(page, step)
  return { model, step }
}

const firstOfKind = (model: RunModel, kind: string) => model.findStep((step) => step.kind === kind)
const firstSync = (model: RunModel) => model.findStep(({ input }) => input?.do === 'antiEntropy')
const firstSiblings = (model: RunModel) =>
  model.findStep(({ after }) => Object.values(after?.copies ?? {}).some(({ siblings }) => siblings))

test('missed writes: hints, siblings, read repair, anti-entropy, and a lost disk', async ({ page }) => {
  await test.step('sloppy quorum: d keeps a hint for a, and a get returns NIL although 2 + 2 > 3', async () => {
    const { model } = await openAt(page, 'quorum-sloppy', (run) => run.stepOf('getOk()'))
    await expect(node(page, 'd')).toHaveAttribute('data-hint', /\b1\b/)
    await expect(node(page, 'reader')).toHaveAttribute('data-outcome', /NIL/)
    await showSizes(page)
    await expect(quorum.guarantee(page)).toContainText('2 + 2 > 3')
    await node(page, 'd').click()
    await showState(page)
    await expect(page.locator('[data-field="hint a"]')).toContainText('x: 1')
    const handedOff = model.stepOf('handoffDone(a)')
    await stepTo(page, handedOff)
    await expect(node(page, 'd')).not.toHaveAttribute('data-hint')
    await expect(node(page, 'a')).toHaveAttribute('data-value', '1')
    await stepTo(page, handedOff - 1)
    await expect(node(page, 'd')).toHaveAttribute('data-hint', /\b1\b/)
  })

  await test.step('siblings are shown with their vector clocks until a client merges them', async () => {
    await open(page, '#/quorum/quorum-siblings/21')
    for (const name of ['N1', 'N2', 'N3']) await expect(node(page, name)).toHaveAttribute('data-value', 'pen | book')
    await node(page, 'N1').click()
    await showState(page)
    await expect(page.locator('[data-field="sibling pen"]')).toContainText('[bob 1]')
    await expect(page.locator('[data-field="sibling book"]')).toContainText('[alice 1]')
    await goToEnd(page)
    await expect(node(page, 'N1')).toHaveAttribute('data-value', 'book+pen')
  })

  await test.step('read repair updates N3, unless it is turned off', async () => {
    await openAt(page, 'quorum-read-repair', ({ lastStep }) => lastStep)
    await expect(node(page, 'N3')).toHaveAttribute('data-value', 'V14')
    await quorum.policies(page).click()
    await quorum.readPolicy(page).selectOption('none')
    await page.keyboard.press('Escape')
    await goToEnd(page)
    await expect(node(page, 'N3')).toHaveAttribute('data-value', 'NIL')
    await showInvariants(page)
    await expectInvariant(page, 'ReplicasAgree', false)
  })

  await test.step('the menu of a replica starts anti-entropy, and wipes its disk', async () => {
    const { model, step } = await openAt(page, 'quorum-put-k14', (run) => run.stepOf('putOk(V14, 2)'))
    await node(page, 'N3').click({ button: 'right' })
    await quorum.compareItem(page, 'N4').click()
    await expectNarration(
      page,
      model.withActions({ do: 'antiEntropy', node: 'N3', with: 'N4', at_step: step }),
      step + 1,
    )
    await expect(quorum.trees(page, 'N3 N4')).toBeVisible()
    await goToEnd(page)
    await expect(node(page, 'N3')).toHaveAttribute('data-value', 'V14')
    await node(page, 'N1').click({ button: 'right' })
    await quorum.wipeItem(page).click()
    await expect(node(page, 'N1')).toHaveAttribute('data-look', 'nil')
  })

  await test.step('Merkle trees show the outcome of each comparison, also as a table', async () => {
    const { model, step } = await openAt(page, 'quorum-merkle', (run) => firstSync(run) + 5)
    const comparison = merkleComparisonAt(model.recording.frame(step), undefined, model.scenario.config)
    const trees = quorum.trees(page, 'N1 N2')
    await expect(trees).toContainText(formatAntiEntropyCost(comparison))
    await expect(trees).toContainText(formatCostOfSendingAllValues(comparison))
    const drawn = await trees
      .locator('[data-tree="0"] > [data-tree-node]')
      .evaluateAll((nodes) => nodes.map(({ dataset }) => [dataset.treeNode, dataset.outcome]))
    expect(drawn).toContainEqual(['r', 'different'])
    expect(drawn).toEqual(drawn.map(([path]) => [path, comparison.outcome(path)]))
    await setTableView(page)
    await expect(quorum.differentHashes(quorum.comparisonTable(page)).first()).toBeVisible()
  })
})

test('network partitions and other replication schemes', async ({ page }) => {
  await test.step('each client is labeled with the outcome on its side of the partition', async () => {
    await openAt(page, 'quorum-cap-stock', (run) =>
      run.findStep(({ milestone }) => milestone?.kind === 'getUnavailable'),
    )
    await expect(page.locator('[data-cut]')).toHaveAttribute('data-cut', /A.*B/)
    await expect(node(page, 'bob')).toHaveAttribute('data-label', 'refused')
    await expect(node(page, 'alice')).toHaveAttribute('data-label', 'stored')
  })

  await test.step('a line drawn over the figure partitions the network, and Heal removes it', async () => {
    await open(page, '#/quorum/quorum-put-at-3-get-at-3/0')
    await quorum.partition(page).click()
    await waitForPaint(page)
    const [n3, n4] = [await node(page, 'N3').boundingBox(), await node(page, 'N4').boundingBox()]
    const x = (n3.x + n3.width + n4.x) / 2
    await page.mouse.move(x, n3.y - 60)
    await page.mouse.down()
    await page.mouse.move(x, n3.y + 150, { steps: 3 })
    await page.mouse.up()
    await expect(page.locator('[data-cut]')).toHaveCount(1)
    await expect(quorum.partitionForm(page)).toHaveCount(0)
    await waitForPaint(page)
    const line = await page.locator('[data-cut] path').boundingBox()
    expect((await node(page, 'N3').boundingBox()).x).toBeLessThan(line.x)
    expect((await node(page, 'N4').boundingBox()).x).toBeGreaterThanOrEqual(line.x)
    await quorum.heal(page).click()
    await expect(page.locator('[data-cut]')).toHaveCount(0)
  })

  await test.step('a new client joins the side that has no client', async () => {
    await quorum.partition(page).click()
    await quorum.submit(quorum.partitionForm(page)).click()
    await quorum.put(page).click()
    const form = quorum.putForm(page)
    await expect(quorum.sideField(form)).toContainText('B: N4')
    await quorum.clientField(form).fill('carol')
    await quorum.valueField(form).fill('c')
    await quorum.submit(form).click()
    await goToEnd(page)
    await expect(node(page, 'N4')).toHaveAttribute('data-value', 'c')
  })

  await test.step('without an order of updates, the replicas differ', async () => {
    await openAt(page, 'quorum-order-lost', ({ lastStep }) => lastStep)
    await expect(node(page, 'N1')).toHaveAttribute('data-note', 'applied b → a')
    await expect(node(page, 'N2')).toHaveAttribute('data-note', 'applied a → b')
    await expect(quorum.differsNote(node(page, 'N1'))).toBeVisible()
  })

  await test.step('the partition form works with the keyboard alone', async () => {
    await open(page, '#/quorum/quorum-put-at-3-get-at-3/0')
    await quorum.partition(page).press('Enter')
    const form = quorum.partitionForm(page)
    await expect(form.getByRole('checkbox', { name: 'N4' })).toBeChecked()
    await form.getByRole('checkbox', { name: 'reader' }).press('Space')
    await quorum.submit(form).press('Enter')
    await expect(page.locator('[data-cut]')).toHaveCount(1)
    await goToEnd(page)
    await expect(node(page, 'reader')).toHaveAttribute('data-label', 'refused')
  })

  await test.step('with a leader there is no W slider, and the label moves to the new leader', async () => {
    const { model } = await openAt(page, 'quorum-leader-lost', () => 0)
    const noteOf = (name: string, step: number) =>
      buildReplicaCaptions(model.recording.frame(step), 'leader', ['N1', 'N2', 'N3'], 'x').get(name).text
    await expect(node(page, 'N1').locator('title')).toContainText(noteOf('N1', 0))
    await expect(node(page, 'N1')).toHaveAttribute('data-note', /1/)
    await showSizes(page)
    await expect(quorum.wSlider(page)).toHaveCount(0)
    await expect(page.locator('[data-scheme]')).toContainText('F = 0')
    await goToEnd(page)
    await expect(node(page, 'N2').locator('title')).toContainText(noteOf('N2', model.lastStep))
  })
})

test('frames with a partition, siblings, trees and hints are the same forward and backward', async ({ page }) => {
  for (const [name, findEvent] of [
    ['quorum-cap-views', (model) => firstOfKind(model, 'heal')],
    ['quorum-cap-views', firstSiblings],
    ['quorum-merkle', (model) => firstSync(model) + 4],
    ['quorum-sloppy', (model) => model.stepOf('handoffDone(a)')],
  ] as const) {
    const { model, step: first } = await openAt(page, name, (run) => findEvent(run) - 2)
    const frames = []
    let step = first
    for (let presses = 0; presses < 4; presses++) {
      step = model.recording.stopAfter(step)
      await pressTo(page, 'ArrowRight', step)
      frames.push({ step, frame: await frameOf(page) })
    }
    for (const earlier of frames.slice(0, -1).reverse()) {
      await pressTo(page, 'ArrowLeft', earlier.step)
      expect(await frameOf(page), `${name}: back at step ${earlier.step}`).toBe(earlier.frame)
    }
  }
})

test('in presenter mode, nodes keep their positions, and all text is large enough', async ({ page }) => {
  await page.setViewportSize({ width: 1920, height: 1080 })
  for (const [name, findEvent] of [
    ['quorum-leader-lost', (model) => firstOfKind(model, 'crash')],
    ['quorum-cap-stock', (model) => firstOfKind(model, 'partition')],
    ['quorum-merkle', firstSync],
  ] as const) {
    await openAt(page, name, (model) => Math.max(0, findEvent(model) - 2))
    await enterPresenterMode(page)
    const positions = new Set<string>()
    for (let i = 0; i < 6; i++) {
      await page.keyboard.press('ArrowRight')
      await waitForPaint(page)
      const { where, smallest } = await page.locator('[data-figure]').evaluate((figure) => ({
        where: [...figure.querySelectorAll('svg g[data-node]')].map((item, index) => {
          const { node } = item.dataset
          const { x, y } = [...item.querySelectorAll('text')]
            .find((text) => text.textContent === node)
            .getBoundingClientRect()
          // A client can have two cards, so the position in the document is part of the name.
          return `${node}/${index} ${Math.round(x)},${Math.round(y)}`
        }),
        smallest: Math.min(
          ...[...figure.querySelectorAll<SVGTextElement>('svg text')].map(
            (text) => Number.parseFloat(getComputedStyle(text).fontSize) * (text.getScreenCTM()?.a ?? 1),
          ),
        ),
      }))
      for (const one of where) positions.add(one)
      expect(smallest, `${name}, ${i} steps on`).toBeGreaterThanOrEqual(26.9)
    }
    const names = [...positions].map((item) => item.split(' ')[0])
    expect(names).toContain('N1/0')
    expect(
      [...positions].filter((_, i) => names.indexOf(names[i]) !== i),
      name,
    ).toEqual([])
    await page.keyboard.press('Escape')
  }
})
