import { common } from './locators/common.ts'
import { home } from './locators/home.ts'
import { quorumExercise as exercise, quorum, showSizes } from './locators/quorum.ts'
import { topicPage } from './locators/topics.ts'
import { expect, open, test } from './support/fixtures.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

test('the 26 legal pairs for N = 8 take at most 8 actions from the home page', async ({ page }) => {
  await open(page, '')
  const actions = [
    () => home.topic(page, 'quorum').click(),
    () => topicPage.exercise(page).click(),
    () => exercise.replicas(page).click(),
    () => page.keyboard.type('8'),
  ]
  for (const action of actions) await action()
  await expect(exercise.legalCells(page)).toHaveCount(26)
  await expect(common.narration(page)).toContainText('26')

  await exercise.firstRuleOnly(page).click()
  await expect(exercise.legalCells(page)).toHaveCount(36)
  await expect(page).toHaveURL(/n=8&.*rule=readWrite/)
})

test('weighted votes give the availability, and the run counts votes', async ({ page }) => {
  await open(page, '#/quorum/exercise')
  await exercise.question(page).selectOption('availability')
  await exercise.votes(page).pressSequentially('3, 1, 1, 1')
  await exercise.readQuorum(page).fill('3')
  await expect(exercise.answer(page)).toContainText('0.117616%')
  await expect(exercise.answer(page)).toContainText('2.00078%')
  await exercise.stepThrough(page).click()
  await expect(quorum.node(page, 'N1')).toHaveAttribute('data-note', /^3 /)
  await showSizes(page)
  await exercise.writeVotesSlider(page).fill('6')
  await expect(quorum.guarantee(page)).toContainText('6 + 3 > 6')
})

test('an invalid request is marked, and the last answer stays', async ({ page }) => {
  await open(page, '#/quorum/exercise')
  await exercise.question(page).selectOption('requests')
  await exercise.requests(page).fill('put apple ONE\nget ALL')
  await expect(exercise.answer(page)).toContainText('apple')
  await exercise.requests(page).fill('put pear TWICE')
  await expect(exercise.requests(page)).toHaveAccessibleDescription(/TWICE/)
  await expect(exercise.answer(page)).toContainText('apple')
})

test('Settings fit the quorums to a smaller N, and N to typed votes', async ({ page }) => {
  await open(page, '#/quorum/quorum-put-k14')
  await common.settings(page).click()
  await exercise.writeQuorum(page).fill('3')
  await page.keyboard.press('Enter')
  await exercise.decreaseReplicas(page).click()
  await expect(exercise.writeQuorum(page)).toHaveValue('2')
  await expect(exercise.decreaseReplicas(page)).toBeFocused()
  await exercise.votes(page).fill('3, 1, 1, 1')
  await page.keyboard.press('Enter')
  await expect(exercise.replicas(page)).toHaveValue('4')
  await expect(quorum.node(page, 'N1')).toHaveAttribute('data-note', /^3 /)
})

test('the write form sets the level of one request', async ({ page }) => {
  await open(page, '#/quorum/quorum-put-k14/3')
  await quorum.put(page).click()
  await exercise.writeLevel(page).selectOption('ONE')
  await quorum.submit(quorum.putForm(page)).click()
  await showSizes(page)
  await expect(quorum.guarantee(page)).toHaveAttribute('data-overlaps', 'false')
})
