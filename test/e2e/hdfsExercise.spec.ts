import { common } from './locators/common.ts'
import { home } from './locators/home.ts'
import { hdfsExercise as exercise, job } from './locators/mapreduce.ts'
import { topicPage } from './locators/topics.ts'
import { expect, open, test } from './support/fixtures.ts'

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
  await expect(page).toHaveURL(/file=300MB&block=128MB/)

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
