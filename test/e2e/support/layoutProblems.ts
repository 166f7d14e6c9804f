/** The description of a layout problem: what is wrong, which texts or controls are affected, and their boxes. */
export type LayoutProblem = string

/**
 * Measures bounding boxes to find clipped text, overlapping text and controls, small text, and small targets. The
 * function is sent to the page as source text, so it must contain everything that it uses.
 */
export async function findLayoutProblems(): Promise<LayoutProblem[]> {
  interface Box {
    left: number
    top: number
    right: number
    bottom: number
  }
  interface MeasuredItem {
    element: Element
    words: string
    /** The visible part of the element. */
    box: Box
  }
  /** Smaller overlaps come from rounding and are not noticeable. */
  const TOLERANCE_PX = 2
  /** The back row of a lecture hall needs 18 px text and 28 px answers on a screen of 1280 x 720. */
  const hallScale = document.querySelector('[data-mode="presenter"]')
    ? Math.min(innerWidth / 1280, innerHeight / 720)
    : 0
  const MIN_FONT_PX = Math.max(13, 18 * hallScale)
  const MIN_TARGET_PX = matchMedia('(pointer: coarse)').matches ? 38 : 24
  /** A text truncated with an ellipsis is meaningless below this width. */
  const MIN_TRUNCATED_WIDTH_PX = 40
  const problems = new Set<LayoutProblem>()

  const width = (box: Box) => box.right - box.left
  const height = (box: Box) => box.bottom - box.top
  const intersect = (a: Box, b: Box): Box => ({
    left: Math.max(a.left, b.left),
    top: Math.max(a.top, b.top),
    right: Math.min(a.right, b.right),
    bottom: Math.min(a.bottom, b.bottom),
  })
  const formatBox = ({ left, top, right, bottom }: Box) =>
    `[${[left, top, right, bottom].map((value) => Math.round(value)).join(' ')}]`
  const memoize = <Value>(compute: (element: Element) => Value) => {
    const known = new Map<Element, Value>()
    return (element: Element): Value => {
      if (!known.has(element)) known.set(element, compute(element))
      return known.get(element) as Value
    }
  }
  // Copies the style, because every read of a live style is recomputed, and an ancestor is read once for each text
  // inside it.
  const styleOf = memoize((element) => {
    const {
      position,
      containerType,
      display,
      overflowX,
      overflowY,
      clipPath,
      opacity,
      textOverflow,
      webkitLineClamp,
      fontSize,
      pointerEvents,
    } = getComputedStyle(element)
    return {
      position,
      containerType,
      display,
      overflowX,
      overflowY,
      clipPath,
      opacity,
      textOverflow,
      webkitLineClamp,
      fontSize,
      pointerEvents,
    }
  })
  const boxOf = memoize((element) => element.getBoundingClientRect())
  const ancestorsOf = function* (element: Element) {
    for (let one = element.parentElement; one !== null; one = one.parentElement) yield one
  }
  /** The opacity of the root does not count: see `withoutPainting`. */
  const isConcealed = memoize((element): boolean => {
    if (element.parentElement === null) return false
    const { clipPath, opacity } = styleOf(element)
    return clipPath.startsWith('inset') || opacity === '0' || isConcealed(element.parentElement)
  })
  const isVisible = (element: Element) =>
    element.checkVisibility({ visibilityProperty: true }) &&
    element.closest('option, title, desc, script, style') === null &&
    !isConcealed(element)

  /**
   * Returns the part of a box that its ancestors leave visible, and the ancestor that clips it without allowing
   * scrolling.
   */
  const clip = (element: Element, box: Box, chain: Iterable<Element> = ancestorsOf(element)) => {
    let seen = box
    let cutter: { element: Element; sides: 'x' | 'y' } | undefined
    let canScroll = false
    let placed = styleOf(element).position
    for (const one of chain) {
      if (placed === 'fixed' && one !== element) break
      const style = styleOf(one)
      const holds =
        one === element || placed !== 'absolute' || style.position !== 'static' || style.containerType !== 'normal'
      if (!holds || style.display === 'contents') continue
      placed = style.position
      if (style.overflowX === 'visible' && style.overflowY === 'visible') continue
      const { left, top, right, bottom } = boxOf(one)
      const x = style.overflowX === 'visible' ? { left: -1e6, right: 1e6 } : { left, right }
      const y = style.overflowY === 'visible' ? { top: -1e6, bottom: 1e6 } : { top, bottom }
      const next = intersect(seen, { ...x, ...y })
      const scrollsX = /auto|scroll/.test(style.overflowX) && one.scrollWidth > one.clientWidth
      const scrollsY = /auto|scroll/.test(style.overflowY) && one.scrollHeight > one.clientHeight
      if (width(next) < width(seen) - TOLERANCE_PX && !scrollsX) cutter ??= { element: one, sides: 'x' }
      if (height(next) < height(seen) - height(box) * 0.25 - 1 && !scrollsY && !canScroll)
        cutter ??= { element: one, sides: 'y' }
      canScroll ||= scrollsY
      seen = next
    }
    return { seen, cutter }
  }
  const nameOf = (element: Element) =>
    `${element.tagName.toLowerCase()}.${(element.getAttribute('class') ?? '').split(' ')[0]}`

  const readTexts = (): MeasuredItem[] => {
    const texts: MeasuredItem[] = []
    // The browser updates every range at each change of the page, until the range is garbage collected.
    const range = document.createRange()
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT)
    for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
      const element = node.parentElement?.closest(':not([data-text-run])') ?? null
      const words = node.textContent?.trim().replace(/\s+/g, ' ') ?? ''
      if (element === null || words === '' || !isVisible(element)) continue
      range.selectNodeContents(node)
      const short = words.length > 40 ? `${words.slice(0, 40)}…` : words
      const matrix = element instanceof SVGGraphicsElement ? element.getScreenCTM() : null
      const enlarged = matrix ? Math.hypot(matrix.a, matrix.b) : element.currentCSSZoom
      const isVertical = matrix !== null && Math.abs(matrix.b) > Math.abs(matrix.a)
      const size = Number.parseFloat(styleOf(element).fontSize) * enlarged
      const truncatingElement = [element, ...ancestorsOf(element)].find(
        (item) => styleOf(item).textOverflow === 'ellipsis' || styleOf(item).webkitLineClamp !== 'none',
      )
      for (const rect of range.getClientRects()) {
        if (rect.width < 1 || rect.height < 1) continue
        const { seen, cutter } = clip(element, rect, [element, ...ancestorsOf(element)])
        const isEmpty = width(seen) <= 0 || height(seen) <= 0
        // An SVG that is larger than its viewport intentionally shows one part at a time.
        if (isEmpty && cutter?.element instanceof SVGElement) continue
        const hasEllipsis =
          cutter !== undefined &&
          truncatingElement !== undefined &&
          (truncatingElement === cutter.element || truncatingElement.contains(cutter.element)) &&
          truncatingElement.clientWidth >= MIN_TRUNCATED_WIDTH_PX
        if (cutter !== undefined && !hasEllipsis)
          problems.add(`cut off by ${nameOf(cutter.element)}: “${short}” ${formatBox(rect)}, seen ${formatBox(seen)}`)
        if (isEmpty) continue
        if (size < MIN_FONT_PX - 0.05) problems.add(`words of ${size.toFixed(1)} px: “${short}”`)
        // Letters fill only the middle of their line box.
        const middle = Math.min(height(seen), isVertical ? Infinity : size * 0.72) / 2
        const center = (seen.top + seen.bottom) / 2
        texts.push({ element, words: short, box: { ...seen, top: center - middle, bottom: center + middle } })
      }
    }
    return texts
  }

  const readControls = (): MeasuredItem[] => {
    const controls: MeasuredItem[] = []
    const selector = 'button, a[href], input, select, textarea, summary, [role^="menuitem"]'
    for (const element of document.querySelectorAll(selector)) {
      const style = styleOf(element)
      if (!isVisible(element) || style.pointerEvents === 'none') continue
      // The target of a control inside a label is the whole label.
      const target = element.closest('label') ?? element
      const rect = target.getBoundingClientRect()
      if (rect.width === 0) continue
      const { seen, cutter } = clip(target, rect)
      const words = `${element.getAttribute('aria-label') ?? (target.textContent?.trim().slice(0, 40) || nameOf(element))}`
      if (cutter !== undefined)
        problems.add(`target cut off by ${nameOf(cutter.element)}: “${words}” ${formatBox(rect)}`)
      if (width(seen) <= 0 || height(seen) <= 0) continue
      // An invisible `::after` element can make a target larger than it looks.
      const more = getComputedStyle(target, '::after')
      const isLarger = more.position === 'absolute' && more.content !== 'none'
      const tall = Math.max(rect.height, isLarger ? Number.parseFloat(more.height) : 0)
      const wide = Math.max(rect.width, isLarger ? Number.parseFloat(more.width) : 0)
      if (tall < MIN_TARGET_PX - 0.5 || wide < MIN_TARGET_PX - 0.5)
        problems.add(`target of ${wide.toFixed(0)} x ${tall.toFixed(0)} px: “${words}” (${nameOf(element)})`)
      controls.push({ element: target, words, box: seen })
    }
    return controls
  }

  /**
   * Returns the overlay that contains an element, such as a menu, a dialog or a sticky heading. Overlays cover the page
   * on purpose.
   */
  const layerOf = (element: Element) =>
    [element, ...ancestorsOf(element)].find(
      (item) => /fixed|sticky/.test(styleOf(item).position) || item instanceof HTMLDialogElement,
    )
  /** An empty, transparent button makes a shape of a figure clickable, so the text inside that shape is its label. */
  const isTargetOfText = (target: MeasuredItem, text: MeasuredItem): boolean =>
    target.element.matches('button:empty') &&
    getComputedStyle(target.element).backgroundColor === 'rgba(0, 0, 0, 0)' &&
    text.element.closest('svg') !== null &&
    width(intersect(target.box, text.box)) >= width(text.box) - TOLERANCE_PX

  const compare = (some: readonly MeasuredItem[], others: readonly MeasuredItem[], what: string) => {
    some.forEach((a, i) => {
      for (const b of some === others ? others.slice(i + 1) : others) {
        const common = intersect(a.box, b.box)
        if (width(common) <= TOLERANCE_PX || height(common) <= TOLERANCE_PX) continue
        if (a.element.contains(b.element) || b.element.contains(a.element)) continue
        if (layerOf(a.element) !== layerOf(b.element) || isTargetOfText(a, b)) continue
        problems.add(`${what}: “${a.words}” ${formatBox(a.box)} and “${b.words}” ${formatBox(b.box)}`)
      }
    })
  }

  /**
   * Waits until two consecutive frames are identical, because figures are laid out again after their container is
   * resized.
   */
  const settled = async () => {
    const layoutSignature = () =>
      [...document.querySelectorAll('svg text, svg g, main *')]
        .map((item) => {
          const { x, y, width: w, height: h } = item.getBoundingClientRect()
          return Math.round(x + 3 * y + 7 * w + 11 * h)
        })
        .join()
    // React renders updates in a separate task, which a slow machine may run after the frame.
    const frame = () =>
      new Promise((resolve) => requestAnimationFrame(() => requestIdleCallback(resolve, { timeout: 500 })))
    await frame()
    for (let before = '', now = layoutSignature(); now !== before; now = layoutSignature()) {
      before = now
      await frame()
    }
  }

  await settled()
  const texts = readTexts()
  const controls = readControls()
  compare(texts, texts, 'text on text')
  compare(controls, controls, 'control on control')
  compare(controls, texts, 'control on text')
  return [...problems]
}
