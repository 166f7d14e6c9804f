import { common } from './locators/common.ts'
import { home } from './locators/home.ts'
import { hdfsExercise as exercise, job } from './locators/mapreduce.ts'
import { topicPage } from './locators/topics.ts'
import { expect, open, test } from './support/fixtures.ts'
import { openSettings } from './support/header.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

test('300 MB in blocks of 128 MB takes at most 8 actions from the home page', async ({ page }) => {
  await open(page, '')
  // Six actions: two clicks, and a click and an entry for each of the two fields.
  await home.topic(page, 'hdfs').click()
  await topicPage.exercise(page).click()
  await exercise.fileSize(page).fill('300 MB')
  await exercise.blockSize(page).fill('128 MB')
  await expect(exercise.blockSizes(page)).toHaveText(['128 MB', '128 MB', '44 MB'])
  await expect(common.narration(page)).toContainText('900 MB')
  await expect(page).toHaveURL(/block=128\+MB.*file=300\+MB/)

  await exercise.stepThrough(page).click()
  await expect(job.node(page, 'client')).toContainText('300 MB')
})

test('1 TB is summarized, and an invalid size keeps the last answer', async ({ page }) => {
  await open(page, '#/mapreduce/hdfs-exercise')
  await exercise.fileSize(page).fill('1 TB')
  await expect(common.narration(page)).toContainText('16,384')
  await expect(exercise.blockSizes(page)).toHaveCount(9)
  await exercise.fileSize(page).fill('2 PB')
  await expect(exercise.fileSize(page)).toHaveAccessibleDescription(/2 PB/)
  await expect(common.narration(page)).toContainText('16,384')
})

test('Settings runs a lesson on typed racks', async ({ page }) => {
  await open(page, '#/mapreduce/mapreduce-hdfs-blocks')
  await openSettings(page)
  await expect(exercise.racks(page)).toHaveValue('3 × 2')
  await exercise.racks(page).fill('a, b; c, d')
  await exercise.racks(page).press('Enter')
  await expect(page.locator('[data-rack]')).toHaveCount(2)
  await expect(job.node(page, 'd')).toBeVisible()
})
