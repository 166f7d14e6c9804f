import { selectors } from '../../e2e/locators/browsers.ts'
import type { Driver, Key, Point } from '../drivers/driver.ts'
import type { Region } from './imageDifference.ts'

const WAIT_TIMEOUT_MS = 60_000

/** Clusterscope in one browser: the user actions and queries that the tests share. */
export class App {
  readonly driver: Driver
  readonly #server: URL
  #loads = 0
  #errors: string[] = []

  constructor(driver: Driver, server: URL) {
    this.driver = driver
    this.#server = server
  }

  /** Calls a function in the page. It is sent as source text, so it can use only its JSON arguments. */
  evaluate<Args extends unknown[], Result>(run: (...args: Args) => Result, ...args: Args) {
    return this.driver.evaluate(`(${String(run)})(...${JSON.stringify(args)})`) as Promise<Awaited<Result>>
  }

  /** Calls a function in the page at every frame until it returns true. */
  async waitUntil<Args extends unknown[]>(isMet: (...args: Args) => boolean, ...args: Args): Promise<void> {
    const call = `(${String(isMet)})(...${JSON.stringify(args)})`
    const wasMet = await this.driver.evaluate(`(async () => {
      const deadline = performance.now() + ${WAIT_TIMEOUT_MS}
      while (!${call}) {
        if (performance.now() > deadline) return false
        await new Promise(requestAnimationFrame)
      }
      return true
    })()`)
    if (!wasMet) throw new Error(`Timed out waiting for ${call}`)
  }

  waitFor(selector: string): Promise<void> {
    return this.waitUntil((wanted) => document.querySelector(wanted) !== null, selector)
  }

  /** Waits until fonts are loaded, animations have ended, and the DOM has not changed for three frames. */
  async settle(): Promise<void> {
    await this.evaluate(async () => {
      // A live system never comes to rest.
      if (document.querySelector('[data-live-figure]')) return void (await document.fonts.ready)
      let quietFrames = 0
      const observer = new MutationObserver(() => {
        quietFrames = 0
      })
      observer.observe(document, { subtree: true, childList: true, attributes: true, characterData: true })
      while (quietFrames++ < 3) {
        await new Promise(requestAnimationFrame)
        const isAnimating = document.getAnimations().some(({ playState }) => playState === 'running')
        const isStepping = (document.documentElement.dataset.motion ?? 'rest') !== 'rest'
        if (isAnimating || isStepping || document.fonts.status === 'loading') quietFrames = 0
      }
      observer.disconnect()
    })
  }

  /** Loads the page at a route such as `chord/chord-join-50/8`. */
  async open(route: string, { isFirstVisit = false, page = this.#server } = {}): Promise<void> {
    await this.#collectErrors()
    // A new query forces a reload, which a new fragment alone does not.
    await this.driver.goto(`${page}?load=${++this.#loads}${isFirstVisit ? '&firstVisit' : ''}#/${route}`)
    await this.waitFor(selectors.readyPage)
    await this.settle()
  }

  /** Goes to a route without loading the page again. */
  async goTo(route: string): Promise<void> {
    await this.evaluate((hash) => location.assign(hash), `#/${route}`)
  }

  step(): Promise<number> {
    return this.evaluate(() => Number(document.querySelector('main')?.dataset.step))
  }

  /** Presses a key that changes the step, and returns the new step. */
  async stepWith(key: Key): Promise<number> {
    const before = await this.step()
    await this.driver.press(key)
    await this.waitFor(`${selectors.readyPage}:not(${selectors.runAtStep(before)})`)
    return this.step()
  }

  async present(): Promise<void> {
    // Full screen would resize the window, and the screenshots of two browsers could no longer be compared.
    await this.evaluate(
      () => void Object.defineProperty(document, 'fullscreenEnabled', { configurable: true, value: false }),
    )
    await this.driver.press('p')
    await this.waitFor(selectors.presenterMode)
    await this.settle()
  }

  /**
   * Returns an element's bounding box. Do not use it under CSS `zoom` in WebKit, which divides the box by the zoom
   * factor.
   */
  async rect(selector: string): Promise<Region> {
    await this.waitFor(selector)
    return this.evaluate((wanted) => {
      const { x, y, width, height } = (document.querySelector(wanted) as Element).getBoundingClientRect()
      return { x, y, width, height }
    }, selector)
  }

  async center(selector: string): Promise<Point> {
    const { x, y, width, height } = await this.rect(selector)
    return { x: x + width / 2, y: y + height / 2 }
  }

  count(selector: string): Promise<number> {
    return this.evaluate((wanted) => document.querySelectorAll(wanted).length, selector)
  }

  async click(selector: string): Promise<void> {
    await this.waitFor(selector)
    await this.evaluate((wanted) => document.querySelector(wanted)?.scrollIntoView({ block: 'nearest' }), selector)
    await this.settle()
    await this.driver.click(await this.center(selector))
  }

  async moveSlider(selector: string, keys: readonly Key[]): Promise<void> {
    await this.waitFor(selector)
    await this.evaluate((wanted) => document.querySelector<HTMLElement>(wanted)?.focus(), selector)
    for (const key of keys) await this.driver.press(key)
  }

  async closeDialog(): Promise<void> {
    await this.driver.press('Escape')
    await this.waitUntil(() => document.querySelector('dialog[open]') === null)
  }

  async dropFile(name: string, content: Uint8Array): Promise<void> {
    await this.evaluate(
      (fileName, bytes) => {
        const dataTransfer = new DataTransfer()
        dataTransfer.items.add(new File([new Uint8Array(bytes)], fileName))
        document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }))
      },
      name,
      [...content],
    )
  }

  async runCommand(id: Parameters<typeof selectors.command>[0]): Promise<void> {
    await this.driver.press('/')
    await this.click(selectors.command(id))
  }

  async text(selector: string): Promise<string> {
    await this.waitFor(selector)
    return this.evaluate((wanted) => document.querySelector(wanted)?.textContent ?? '', selector)
  }

  /** Exports the current frame through the export dialog, and returns the PNG file. */
  async exportPng(): Promise<Buffer> {
    await this.runCommand('take-along')
    return this.download('png')
  }

  /** Clicks a format in the open export dialog, closes the dialog, and returns the file. */
  async download(extension: Parameters<typeof selectors.exportButton>[0]): Promise<Buffer> {
    await this.click(selectors.exportButton(extension))
    await this.waitUntil(() => window.probe.downloads.length > 0)
    const dataUrl = await this.evaluate(
      () =>
        new Promise<string>((resolve) => {
          const reader = new FileReader()
          reader.onload = () => resolve(reader.result as string)
          reader.readAsDataURL(window.probe.downloads.pop() as Blob)
        }),
    )
    await this.closeDialog()
    return Buffer.from(dataUrl.slice(dataUrl.indexOf(',') + 1), 'base64')
  }

  /** Returns the errors of every page loaded since the last call, and clears them. */
  async takeErrors(): Promise<string[]> {
    await this.#collectErrors()
    return this.#errors.splice(0)
  }

  async #collectErrors(): Promise<void> {
    if (this.#loads > 0) this.#errors.push(...(await this.evaluate(() => window.probe.errors.splice(0))))
  }
}
