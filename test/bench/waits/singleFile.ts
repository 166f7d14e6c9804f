import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { SINGLE_FILE_NAME } from '../../../src/app/standalone/singleFileHtml.ts'
import { slowDownCpu, type Wait, withLaptop } from './wait.ts'

const FIGURE = '[data-stage] svg [data-node]'

/** Runs before the page's own scripts. The page's clock starts with the navigation. */
function watchForFigure(figure: string): void {
  const { promise, resolve } = Promise.withResolvers<number>()
  Object.assign(window, { figurePainted_ms: promise })
  requestAnimationFrame(function check() {
    // A task that is queued during a frame runs after the frame has been painted.
    if (document.querySelector(figure)) setTimeout(() => resolve(performance.now()))
    else requestAnimationFrame(check)
  })
}

export const SINGLE_FILE_WAIT: Wait = {
  name: 'The single file shows join(50) from the disk*',
  target: 0.5,
  rounds: 5,
  measure: (build) =>
    withLaptop(build, async (page) => {
      await page.addInitScript(watchForFigure, FIGURE)
      await slowDownCpu(page)
      await page.goto(`${pathToFileURL(join(build.folder, 'dist', SINGLE_FILE_NAME)).href}#/chord/chord-join-50`)
      return page.evaluate<number>('figurePainted_ms')
    }),
}
