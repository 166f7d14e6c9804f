import type { Locator, Page } from '@playwright/test'
import { HOMEWORK_JOBS } from '../support/homeworkJobs.ts'
import { STREAMING_COURSE_JOBS } from '../support/streamingCourseJobs.ts'
import { job, jobActions, jobEditor, pythonJob } from './locators/mapreduce.ts'
import { expectNoViolations } from './support/accessibility.ts'
import { expect, open, showPanel, test, waitUntilReady } from './support/fixtures.ts'
import { openFunctions } from './support/mapreduce.ts'
import { paste } from './support/paste.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' }, viewport: { width: 1920, height: 1080 } })

const WORD_COUNT = STREAMING_COURSE_JOBS.find(({ name }) => name === 'word count in python')
const JOIN = STREAMING_COURSE_JOBS.find(({ name }) => name === 'join in python')

async function drop(target: Locator, texts: Record<string, string>) {
  const dataTransfer = await target.page().evaluateHandle((entries) => {
    const transfer = new DataTransfer()
    for (const [name, text] of entries) transfer.items.add(new File([text], name))
    return transfer
  }, Object.entries(texts))
  await target.dispatchEvent('drop', { dataTransfer })
}

/** Goes to the end of the run, and compares the lines of all output files in any order. */
async function expectOutputLines(page: Page, expected: string[]) {
  await expect(page.locator('main')).toHaveAttribute('data-recording', 'false')
  await page.keyboard.press('End')
  await expect
    .poll(async () => (await page.locator('[data-output] [data-line]').allTextContents()).sort())
    .toEqual(expected.map((line) => line.replace('\t', '')).sort())
}

test('a pasted word count runs in six actions, and its link replays without Python', async ({ page }) => {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await page.goto('./')
  const pasteText = async (text: string) => {
    await page.evaluate((copied) => navigator.clipboard.writeText(copied), text)
    await page.keyboard.press('ControlOrMeta+v')
  }
  const actions = [
    () => pythonJob.homeEntry(page).click(),
    () => jobEditor.code(page, 'mapper').click(),
    () => pasteText(WORD_COUNT.scripts['mapper.py']),
    () => jobEditor.code(page, 'reducer').click(),
    () => pasteText(WORD_COUNT.scripts['reducer.py']),
    () => pythonJob.run(page).click(),
  ]
  for (const action of actions) await action()
  await expect(jobEditor.dialog(page)).toBeHidden()
  const counts = 'count 3,these 2,words 2,and 1,them 2,again 1,are 1,few 1,so 1,well 1'.replaceAll(' ', '\t').split(',')
  await expectOutputLines(page, counts)

  const requests: string[] = []
  page.on('request', (request) => requests.push(request.url()))
  await page.reload()
  await waitUntilReady(page)
  await showPanel(page, 'Code')
  await page.keyboard.press('Home')
  await expect(pythonJob.scripts(page)).toContainText('groupby(rows')
  await expect(async () => {
    await page.keyboard.press('ArrowRight')
    await expect(pythonJob.runningScript(page)).toHaveText('mapper.py', { timeout: 500 })
  }).toPass({ intervals: [0] })
  const worker = await job.task(page, 'm0').getAttribute('data-node')
  await jobActions.crash.perform(page, { node: worker })
  await expectOutputLines(page, counts)
  await expect(job.task(page, 'm0')).not.toHaveAttribute('data-node', worker)
  expect(requests.filter((url) => /pyodide|python(Session|_stdlib)/i.test(url))).toEqual([])
})

test('dropped scripts and input files run at once, and a corrected script runs again', async ({ page }) => {
  await open(page, '#/chord/chord-lookup-37')
  const mapper = `\ufeff${JOIN.scripts['mapper.py'].replaceAll('\n', '\r\n')}`
  await drop(page.locator('body'), { ...JOIN.input, 'mapper.py': mapper, 'reducer.py': 'import sys\nprint "x"' })
  await expect(jobEditor.errorLine(page, 'reducer')).toHaveText('print "x"')
  await expect(jobEditor.error(page)).toContainText(/2:.*\(…\)/)
  await expectNoViolations(page)

  await drop(jobEditor.code(page, 'mapper'), { 'reducer.py': JOIN.scripts['reducer.py'] })
  await expect(jobEditor.code(page, 'reducer')).not.toContainText('print "x"')
  await job.moreReducers(jobEditor.dialog(page)).click()
  await pythonJob.optionsToggle(page).click()
  await pythonJob.options(page).fill(`-D stream.num.map.output.key.fields=2 \\
    -D mapreduce.partition.keypartitioner.options=-k1,1 -partitioner KeyFieldBasedPartitioner`)
  await pythonJob.run(page).click()
  await expect(jobEditor.dialog(page)).toBeHidden()
  await expect(job.split(page, 0)).toContainText('orders.csv')
  await expectOutputLines(page, JOIN.expected)
})

test('a dropped mrjob program waits for its arguments, and then runs', async ({ page }) => {
  await open(page, '#/chord/chord-lookup-37')
  await drop(page.locator('body'), HOMEWORK_JOBS.mrjobArguments)
  await pythonJob.programArguments(page).fill('--least 2 --skip skip.txt')
  await expectNoViolations(page)
  await pythonJob.runProgram(page).click()
  await expect(jobEditor.dialog(page)).toBeHidden()
  await expectOutputLines(page, ['ash,3', 'fir,2'])
})

for (const program of ['print(sc.range(10).sum())', 'print(spark.sparkContext.parallelize([1]).count())'])
  test(`the dropped program ${program} opens in the Spark lab`, async ({ page }) => {
    await open(page, '#/chord/chord-lookup-37')
    await drop(page.locator('body'), { 'program.py': program })
    await expect(page).toHaveURL(/#\/spark\//)
  })

test('Python pasted into a JavaScript function becomes a script, and survives a reload', async ({ page }) => {
  await open(page, '#/mapreduce/mapreduce-word-count')
  await openFunctions(page)
  await paste(jobEditor.code(page, 'reduce'), WORD_COUNT.scripts['reducer.py'])
  await expect(pythonJob.run(page)).toBeVisible()
  await page.reload()
  await waitUntilReady(page)
  await openFunctions(page)
  await expect(jobEditor.code(page, 'reducer')).toContainText('groupby(rows')
  await expect(jobEditor.code(page, 'mapper')).toHaveText('')
})
