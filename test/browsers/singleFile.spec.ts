import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { SINGLE_FILE_NAME } from '../../src/app/standalone/singleFileHtml.ts'
import { builtWebAppFolder } from '../../src/cli/installation.ts'
import { selectors } from '../e2e/locators/browsers.ts'
import { ENGINES, expect, inEachBrowser, test } from './support/fixtures.ts'
import { installProbe } from './support/probe.ts'

/** Copies the built file into an empty folder. The probe precedes the Content Security Policy, which would block it. */
async function copySingleFile(path: string, script = `(${String(installProbe)})()`): Promise<URL> {
  const html = await readFile(join(builtWebAppFolder, SINGLE_FILE_NAME), 'utf8')
  const probe = `<script>${script}</script>`
  await writeFile(
    path,
    html.replace('<meta id="policy"', (policy) => probe + policy),
  )
  return pathToFileURL(path)
}

/** The host cannot look into a sandboxed iframe, so the iframe tells it when an element has appeared. */
function reportElementToHost(selector: string): void {
  setInterval(() => document.querySelector(selector) && parent.postMessage('shown', '*'), 100)
}

inEachBrowser(() => {
  test('in a sandboxed iframe, the single file starts and runs a worker', async ({ app }, testInfo) => {
    const report = `(${String(reportElementToHost)})(${JSON.stringify(selectors.liveNode('N2', 'down'))})`
    await copySingleFile(testInfo.outputPath('course.html'), report)
    await writeFile(
      testInfo.outputPath('host.html'),
      `<!doctype html><script>(${String(installProbe)})(); onmessage = () => { document.body.id = 'shown' }</script>
      <main data-ready="true"><iframe sandbox="allow-scripts" width="1200" height="700" src="course.html#/quorum/live"></iframe></main>`,
    )
    await app.open('', { page: pathToFileURL(testInfo.outputPath('host.html')) })
    await app.waitFor('#shown')
  })

  test('the single file works from the disk, and sends no request', async ({ app }, testInfo) => {
    await app.open('chord/chord-join-50', { page: await copySingleFile(testInfo.outputPath('my course.html')) })

    await test.step('join(50) steps to its summary at step 16', async () => {
      while ((await app.step()) < 16) {
        await app.stepWith('ArrowRight')
        await app.settle()
      }
      expect(await app.text(selectors.lessonSummary)).toContain('stabilization')
    })

    await test.step('a smaller write quorum and a larger read quorum meet the goals of a live system', async () => {
      await app.goTo('quorum/live')
      await app.waitFor(selectors.liveNode('N2', 'down'))
      await app.waitFor(selectors.unmetGoal)
      await app.moveSlider(selectors.slider('W'), ['ArrowLeft', 'ArrowLeft'])
      await app.moveSlider(selectors.slider('R'), ['ArrowRight', 'ArrowRight'])
      await app.waitUntil((unmet) => document.querySelector(unmet) === null, selectors.unmetGoal)
    })

    await test.step('the model checker finds a counterexample', async () => {
      await app.goTo('quorum/quorum-new-then-old/0')
      await app.click(selectors.panelToggle('Checks'))
      await app.click(selectors.modelCheckButton('Linearizable'))
      await app.waitFor(selectors.counterexample)
    })

    await test.step('a task of a chapter is solved', async () => {
      await app.goTo('chapter-hdfs/study/17')
      await app.click(selectors.taskNode('namenode'))
      await app.click(selectors.firstNodeButton)
      await app.waitFor(selectors.solvedTask)
    })

    // The probe reports the requests that the Content Security Policy blocks.
    const loadedUrls = await app.evaluate(() => performance.getEntriesByType('resource').map(({ name }) => name))
    expect(loadedUrls.filter((url) => !/^(data|blob):/.test(url))).toEqual([])
  })
}, ['Chromium', ...ENGINES])
