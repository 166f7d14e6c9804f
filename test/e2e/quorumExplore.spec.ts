import type { Page } from '@playwright/test'
import {
  describeQuorumPair,
  formatReplicaNamesByIndex,
  quorumPairFromBitmasks,
} from '../../src/experiments/quorum/quorumPair.ts'
import { quorumCalculatorUrlCodec } from '../../src/labs/quorum/pages/explore/exploreSettings.ts'
import { explorePage, quorum, showStaleness, sliderScreen } from './locators/quorum.ts'
import { enterPresenterMode, expect, open, test, waitUntilReady } from './support/fixtures.ts'
import { openFromTopicPage } from './support/header.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

const methodRow = (page: Page, method: string) => page.locator(`[data-way="${method}"]`)
const probability = (page: Page, method: string) => methodRow(page, method).locator('td').last()
const metric = (page: Page, id: string) => page.locator(`[data-figure="${id}"]`)
const staleCells = (page: Page) => page.locator('[data-cell][data-stale="true"]')
const pairSentence = (page: Page) => page.locator('[data-pair]')
const plots = (page: Page) => page.locator('[data-plots]')

test('the Explore page opens from the menu, and its sliders change the chance of a stale read', async ({ page }) => {
  await test.step('the sidebar redraws its plots for other sizes, and links to the experiment', async () => {
    await open(page, '#/quorum/quorum-stale-read')
    await showStaleness(page)
    await expect(plots(page)).toHaveAttribute('data-plots', '5 1 1')
    await quorum.sizesCell(page, 3, 3).scrollIntoViewIfNeeded()
    const before = await plots(page).boundingBox()
    await quorum.sizesCell(page, 3, 3).click()
    await expect(plots(page)).toHaveAttribute('data-plots', '5 3 3')
    await expect(plots(page).getByRole('img')).toHaveCount(2)
    await expect(plots(page)).toContainText('W = R = 3')
    await expect(plots(page)).toContainText('R = 5')
    expect(await plots(page).boundingBox()).toEqual(before)
    await quorum.experimentLink(page).click()
    await expect(page).toHaveURL(/experiments\/pbs\/n=5&w=3&r=3&fit=exponential&rateW=0\.025&rateA=0\.2/)
    await expect(quorum.writeRateField(page)).toHaveValue('0.025')
  })

  await test.step('CS162 slide 3: with W + R > N, every read quorum overlaps every write quorum', async () => {
    await open(page, '#/quorum/quorum-put-k14')
    await openFromTopicPage(page, '/quorum/explore')
    await expect(explorePage.heading(page)).toBeVisible()
    await expect(sliderScreen.rule(page)).toHaveAttribute('data-holds', 'true')
    await expect(sliderScreen.figure(page)).toHaveAccessibleName(new RegExp(formatReplicaNamesByIndex([0, 1])))
    await sliderScreen.details(page).click()
    await expect(probability(page, 'counted')).toHaveText('0')
    await expect(page.locator('[data-cell]')).toHaveCount(9)
    await expect(staleCells(page)).toHaveCount(0)
  })

  await test.step('with W = R = 1, six of nine pairs are stale: counted, by formula, and simulated', async () => {
    await sliderScreen.slider(page, 'W').fill('1')
    await sliderScreen.slider(page, 'R').press('ArrowLeft')
    await expect(methodRow(page, 'counted')).toContainText(/6\D+9\D*0\.6667/)
    await expect(methodRow(page, 'formula')).toContainText('C(2, 1) / C(3, 1)0.6667')
    await expect(staleCells(page)).toHaveCount(6)
    await expect(sliderScreen.rule(page)).toHaveAttribute('data-holds', 'false')
    await explorePage.simulate(page).click()
    await expect(explorePage.withinInterval(page)).toBeVisible()
    await expect(methodRow(page, 'drawn').locator('small')).toContainText(/0\.66\d+\D+0\.6[67]\d+/)
    for (const method of ['drawn', 'stepwise']) await expect(probability(page, method)).toHaveText(/^0\.6[67]/)
  })

  await test.step('changing the sizes clears the simulation, and the sizes survive a reload', async () => {
    await sliderScreen.slider(page, 'R').fill('2')
    await expect(probability(page, 'drawn')).toHaveText('–')
    await expect(page).toHaveURL(/n=3&w=1&r=2$/)
    await page.reload()
    await waitUntilReady(page)
    await expect(sliderScreen.slider(page, 'R')).toHaveValue('2')
  })
})

test('pairs and sizes by keyboard and pointer, lost replicas, links, and layout', async ({ page }) => {
  await test.step('the matrix selects a pair of quorums, and explains it', async () => {
    await open(page, '#/quorum/explore/n=3&w=2&r=1')
    await sliderScreen.details(page).click()
    await explorePage.matrix(page).press('Home')
    await expect(pairSentence(page)).toHaveText(describeQuorumPair(quorumPairFromBitmasks(0b011, 0b001, 0)))
    expect(await explorePage.matrix(page).getAttribute('aria-valuetext')).toContain(
      describeQuorumPair(quorumPairFromBitmasks(0b011, 0b001, 0)),
    )
    await page.keyboard.press('End')
    await expect(pairSentence(page)).toHaveText(describeQuorumPair(quorumPairFromBitmasks(0b011, 0b100, 0)))
    await page.keyboard.press('ArrowDown')
    await expect(pairSentence(page)).toHaveText(describeQuorumPair(quorumPairFromBitmasks(0b101, 0b100, 0)))
    await expect(explorePage.chosenPairFigure(page)).toHaveAccessibleName(new RegExp(formatReplicaNamesByIndex([0, 2])))
    await expect(page.locator('[data-cell][data-at="true"]')).toHaveAttribute('data-cell', '1 2')
    await page.locator('[data-cell="2 0"]').hover()
    await expect(pairSentence(page)).toHaveText(describeQuorumPair(quorumPairFromBitmasks(0b110, 0b001, 0)))
  })

  await test.step('CS162 slide 3: with W + R = N + 1, a lost replica makes reads stale', async () => {
    const examples = explorePage.lostReplicaExamples(page)
    const choice = page.locator('[data-choice]')
    await examples.nth(0).click()
    await expect(probability(page, 'counted')).toHaveText('0.3333')
    await expect(methodRow(page, 'formula')).toContainText('C(N − W + k, R) / C(N, R) = C(2, 2) / C(3, 2)0.3333')
    await expect(probability(page, 'mean')).toHaveText('0.2222')
    await expect(pairSentence(page)).toHaveText(describeQuorumPair(quorumPairFromBitmasks(0b011, 0b110, 1)))
    await examples.nth(1).click()
    await expect(choice).toHaveAttribute('data-choice', /^n=5&w=4&r=3&.*lost=1/)
    await examples.nth(2).click()
    await expect(choice).toHaveAttribute('data-choice', /^n=5&w=4&r=3&.*lost=2/)
    await expect(metric(page, 'stale')).toContainText('10%')
  })

  await test.step('a pair of quorums opens as a run, and Back returns to the page', async () => {
    await open(page, '#/quorum/explore/n=5&w=2&r=2')
    await expect(page.locator('[data-choice]')).toHaveAttribute('data-choice', /^n=5&w=2&r=2/)
    await explorePage.stepThrough(page).click()
    await expect(explorePage.matrix(page)).toBeHidden()
    await expect(quorum.node(page, 'N2')).toBeVisible()
    await waitUntilReady(page)
    await page.keyboard.press('End')
    await expect(quorum.node(page, 'reader')).toHaveAttribute('data-outcome', /v1/)
    await expect(quorum.node(page, 'N2')).toHaveAttribute('data-value', 'v2')
    await page.goBack()
    await sliderScreen.details(page).click()
  })

  await test.step('a cell of the table sets W and R, and a radio button selects the metric', async () => {
    await expect(quorum.sizesCell(page, 2, 2)).toHaveText('30%')
    await expect(sliderScreen.slider(page, 'W')).toHaveValue('2')
    await quorum.sizesGrid(page).press('ArrowDown')
    await page.keyboard.press('ArrowRight')
    await expect(quorum.sizesGrid(page)).toBeFocused()
    await expect(quorum.sizesCell(page, 3, 3)).toHaveAttribute('aria-selected', 'true')
    await expect(sliderScreen.slider(page, 'W')).toHaveValue('3')
    await expect(metric(page, 'putAvailable')).toContainText('99.999015%')
    await metric(page, 'getTolerates').getByRole('radio').check()
    await expect(quorum.sizesCell(page, 1, 4)).toHaveText('1')
    await quorum.sizesCell(page, 1, 4).click()
    await expect(sliderScreen.slider(page, 'R')).toHaveValue('4')
    await metric(page, 'putWaits').getByRole('radio').check()
    await sliderScreen.slider(page, 'N').fill('3')
    await expect(page.locator('[data-choice]')).toHaveAttribute('data-choice', /^n=3&w=1&r=3/)
    await expect(page.locator('[data-sizes]')).toHaveText(
      ['0.963', '1.824', '3.213'].flatMap((wait) => [wait, wait, wait]),
    )
  })

  await test.step('N = 100 has the formula and no matrix', async () => {
    await open(page, '#/quorum/explore/n=100&w=30&r=30')
    await expect(probability(page, 'formula')).toHaveText('1.88e-6')
    await expect(page.locator('[data-cell]')).toHaveCount(0)
  })

  await test.step('an invalid value in a link is reported, and the valid values are used', async () => {
    await open(page, '#/quorum/explore/n=5&w=9&r=1')
    await expect(page.getByText(quorumCalculatorUrlCodec.parse('n=5&w=9&r=1').errors[0])).toBeVisible()
    await expect(sliderScreen.slider(page, 'R')).toHaveValue('1')
  })
})

test('a click on the map shows what W = 2 and R = 4 gains and loses, and the simulator plays the case', async ({
  page,
}) => {
  await open(page, '#/quorum/explore/n=5&w=3&r=3')
  await expect(sliderScreen.answers(page)).toHaveText(['No', '2', '2', '3rd', '3rd', 'No'])
  await quorum.sizesCell(page, 2, 4).click()
  await expect(sliderScreen.answers(page)).toHaveText(['No', '3', '1', '2nd', '4th', 'Yes'])
  await quorum.sizesCell(page, 2, 2).click()
  await sliderScreen.watch(page).click()
  await expect(quorum.node(page, 'reader')).toHaveAttribute('data-outcome', /v1/)
  await page.goBack()
  await expect(page.locator('[data-choice]')).toHaveAttribute('data-choice', /^n=5&w=2&r=2/)
})

test('in the lesson, a clicked slider keeps the arrow keys, and Back returns from the run to the same sizes', async ({
  page,
}) => {
  await open(page, '#/quorum/quorum-sliders')
  await sliderScreen.slider(page, 'N').fill('5')
  await sliderScreen.watch(page).click()
  await expect(page).toHaveURL(/~[^/]+\/[1-9]/)
  await page.goBack()
  await expect(sliderScreen.slider(page, 'N')).toHaveValue('5')
  await sliderScreen.details(page).click()
  const lostDisks = page.locator('details input[type=range]').first()
  await lostDisks.click({ position: { x: 2, y: 8 } })
  await page.keyboard.press('ArrowRight')
  await expect(lostDisks).toHaveValue('1')
})

test('the chapter hides the costs, because its next question asks about them', async ({ page }) => {
  await open(page, '#/chapter-quorums/study/try-any-sizes')
  await sliderScreen.slider(page, 'R').fill('1')
  await expect(sliderScreen.figure(page)).toHaveAttribute('data-worst-case', 'stale')
  await expect(sliderScreen.answers(page)).toHaveCount(0)
})

test('with N = 7, the page fits a phone, and its table fits presenter mode', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await open(page, '#/quorum/explore/n=7&w=3&r=4&lost=1')
  const wider = await page.evaluate(() =>
    [...document.querySelectorAll('main *')]
      .filter((item) => item.getBoundingClientRect().right > window.innerWidth + 1)
      .map((item) => item.className),
  )
  expect(wider).toEqual([])
  await page.locator('[data-cell="0 0"]').click()
  await expect(sliderScreen.figure(page)).toBeInViewport({ ratio: 1 })
  await expect(sliderScreen.slider(page, 'R')).toBeInViewport({ ratio: 1 })
  await expect(pairSentence(page)).toHaveText(describeQuorumPair(quorumPairFromBitmasks(0b0111, 0b1111, 1)))

  await open(page, '#/quorum/explore/n=7&w=2&r=2')
  await page.setViewportSize({ width: 1920, height: 1080 })
  await enterPresenterMode(page)
  await expect(quorum.sizesCell(page, 7, 7)).toBeInViewport({ ratio: 0.95 })
})
