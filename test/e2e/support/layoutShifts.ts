/** Known defects in All messages mode. The sweep fails when a defect is gone, so that its entry is removed. */
export const KNOWN_SHIFTS = { 'chord/chord-broken-no-ring-corrected': ['step 2 moves the name of card 12 by'] }

/**
 * Steps through the run on screen by keyboard: `steps` single steps, then key steps. Returns a message for each fixed
 * element that moved, and for each text smaller than `smallest` pixels. The function is sent to the page as source
 * text, so it must contain everything that it uses.
 */
export async function findLayoutShifts({ steps, smallest }: { steps: number; smallest: number }): Promise<string[]> {
  /**
   * The data attributes that identify figure elements. If an element displays its name, the name is tracked, because
   * the box around it may grow.
   */
  const NAMED_ATTRIBUTES = ['node', 'card', 'replica', 'task', 'split', 'output', 'share', 'bar'] as const
  const HEADINGS = 'th, h2, h3, [class*="itle_"]'
  const FRAMES = 'section, table, figure, [data-part="timeline"] button'
  /** Smaller shifts come from rounding. */
  const TOLERANCE_PX = 1.5
  const main = document.querySelector('main') as HTMLElement
  const problems = new Set<string>()

  const ownTextOf = (element: Element) =>
    [...element.childNodes]
      .map((node) => (node.nodeType === 3 ? node.textContent : ''))
      .join('')
      .trim()
  const sizeOf = (element: Element) => {
    const zoom = element instanceof SVGGraphicsElement ? element.getScreenCTM()?.a : element.currentCSSZoom
    return Number.parseFloat(getComputedStyle(element).fontSize) * (zoom ?? 1)
  }
  const isVisible = (element: Element) => element.checkVisibility() && element.getBoundingClientRect().width > 2

  const checkTextSizes = () => {
    for (const element of main.querySelectorAll('*')) {
      const words = ownTextOf(element)
      if (words === '' || !isVisible(element)) continue
      const size = sizeOf(element)
      if (size < smallest - 0.05) problems.add(`words of ${size.toFixed(1)} px: “${words.slice(0, 40)}”`)
    }
  }
  /** The line box of an SVG text is rounded before the figure is enlarged, so this measures its capital letters. */
  const boxOf = (element: Element) => {
    const box = element.getBoundingClientRect()
    if (!(element instanceof SVGTextElement)) return box
    const baseline = element.getStartPositionOfChar(0).matrixTransform(element.getScreenCTM()).y
    const height = 0.7 * sizeOf(element)
    return new DOMRect(box.x, baseline - height, box.width, height)
  }
  /** Returns the box of each tracked element, by name. Elements with a duplicate name are not tracked. */
  const measureBoxes = () => {
    const found = new Map<string, DOMRect | undefined>()
    const add = (baseName: string, element: Element) => {
      // A figure that folds its phases on purpose names each arrangement. Nothing may move within one arrangement.
      const arrangement = element.closest<SVGElement>('[data-arrangement]')?.dataset.arrangement
      const name = arrangement === undefined ? baseName : `${baseName} in ${arrangement}`
      found.set(name, found.has(name) ? undefined : boxOf(element))
    }
    for (const element of main.querySelectorAll<HTMLElement>(NAMED_ATTRIBUTES.map((key) => `[data-${key}]`).join())) {
      // A Mesos offer is a message, so its bars travel.
      if (!isVisible(element) || element.closest('[data-offer]')) continue
      const { dataset } = element
      const name = NAMED_ATTRIBUTES.flatMap((key) =>
        dataset[key] === undefined ? [] : [`${key} ${dataset[key]}`],
      ).join(', ')
      const owner = element.parentElement?.closest<HTMLElement>('[data-node]')?.dataset.node
      const full = owner === undefined ? name : `${name} of ${owner}`
      // Track the element's label if it has one, because its box may grow with its content.
      const title = dataset.node ?? dataset.card ?? dataset.share
      const written = [...element.querySelectorAll('*')].find((item) => isVisible(item) && ownTextOf(item) === title)
      if (written) add(`the name of ${full}`, written)
      else add(full, element)
    }
    for (const element of main.querySelectorAll(`${HEADINGS}, ${FRAMES}`)) {
      // The card of beliefs stays, but its rows come and go with the beliefs.
      if (!isVisible(element) || element.closest('[data-node], [data-beliefs] table')) continue
      add(`${element.tagName} “${element.getAttribute('aria-label') ?? ownTextOf(element)}”`, element)
    }
    const narration = main.querySelector('[data-testid="narration"]')
    if (narration) add('the sentence', narration)
    return found
  }
  /**
   * Returns how far a box moved along one axis. A resized box has not moved if one of its edges or its center stayed in
   * position.
   */
  const moved = (from: number, size: number, to: number, now: number) =>
    [to - from, to + now - from - size, to + now / 2 - from - size / 2].reduce((a, b) =>
      Math.abs(b) < Math.abs(a) ? b : a,
    )
  const nextFrame = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)))

  const movedSince = (before: ReturnType<typeof measureBoxes>, now: ReturnType<typeof measureBoxes>) =>
    [...before].flatMap(([name, old]) => {
      const box = now.get(name)
      if (old === undefined || box === undefined) return []
      const x = moved(old.x, old.width, box.x, box.width)
      const y = moved(old.y, old.height, box.y, box.height)
      return Math.max(Math.abs(x), Math.abs(y)) > TOLERANCE_PX ? [`${name} by ${x.toFixed(0)}, ${y.toFixed(0)}`] : []
    })
  /** Presses the key and returns whether the step changed. React may render the change a few frames later. */
  const stepForward = async (shiftKey: boolean) => {
    const { step, steps: last } = main.dataset
    if (step === last) return false
    const event = { key: 'ArrowRight', shiftKey, bubbles: true, cancelable: true }
    document.body.dispatchEvent(new KeyboardEvent('keydown', event))
    for (let i = 0; i < 20 && main.dataset.step === step; i++) await nextFrame()
    return main.dataset.step !== step
  }

  await nextFrame()
  let before = measureBoxes()
  checkTextSizes()
  for (let i = 0; await stepForward(i >= steps); i++) {
    let now = measureBoxes()
    // Figures are laid out again after their container is resized, so measure once more.
    if (movedSince(before, now).length > 0) {
      await nextFrame()
      now = measureBoxes()
    }
    for (const what of movedSince(before, now)) problems.add(`step ${main.dataset.step} moves ${what}`)
    checkTextSizes()
    before = now
  }
  return [...problems]
}
