import { slowDownCpu, type Wait, withLaptop } from './wait.ts'

const FINISHED_PAGE =
  'main[data-ready="true"]:not([aria-busy="true"], [data-recording="true"], :has([aria-busy="true"]))'

/** The time from the request for a page until it is painted with its results. */
const openPage = (path: string): Wait => ({
  name: `Open #/${path}*`,
  rounds: 1,
  measure: (build) =>
    withLaptop(build, async (page) => {
      await slowDownCpu(page)
      await page.goto(`${build.site}#/${path}`, { waitUntil: 'commit' })
      return page.evaluate(async (selector) => {
        while (!document.querySelector(selector)) await new Promise(requestAnimationFrame)
        // The next frame begins only after this frame has been painted.
        await new Promise(requestAnimationFrame)
        return performance.now()
      }, FINISHED_PAGE)
    }),
})

export const PAGE_WAITS: readonly Wait[] = [
  '',
  'teach',
  'practice/chord-fingers/4821',
  'assignment-chord',
  'chord/chord-join-50',
  'chord/exercise',
  'chord/live',
  'chord/lookup-success',
  'overlays/compare',
  'mesos/four',
  'mesos/sharing',
  'spark/spark-pagerank',
].map(openPage)
