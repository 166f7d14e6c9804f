/** The description of a layout problem: what is wrong, which texts or controls are affected, and their boxes. */
export type LayoutFault = string

/**
 * Measures bounding boxes to find clipped text, overlapping text and controls, small text, and small targets. The
 * function is sent to the page as source text, so it must contain everything that it uses.
 */
export async function findLayoutFaults(): Promise<LayoutFault[]> {
  interface Box {
    left: number
    top: number
    right: number
    bottom: number
  }
  interface Thing {
    element: Element
    words: string
    /** The visible part of the element. */
    box: Box
  }
  /** Smaller overlaps come from rounding and are not noticeable. */
  const SLACK = 2
  const SMALLEST_WORDS = 13
  const SMALLEST_TARGET = matchMedia('(pointer: coarse)').matches ? 38 : 24
  /** A text truncated with an ellipsis is meaningless below this width. */
  const LEAST_BEFORE_ELLIPSIS = 40
  const faults = new Set<LayoutFault>()

  const width = (box: Box) => box.right - box.left
  const height = (box: Box) => box.bottom - box.top
  const meet = (a: Box, b: Box): Box => ({
    left: Math.max(a.left, b.left),
    top: Math.max(a.top, b.top),
    right: Math.min(a.right, b.right),
    bottom: Math.min(a.bottom, b.bottom),
  })
  const say = ({ left, top, right, bottom }: Box) =>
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
  const isSeen = (element: Element) =>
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
      const next = meet(seen, { ...x, ...y })
      const scrollsX = /auto|scroll/.test(style.overflowX) && one.scrollWidth > one.clientWidth
      const scrollsY = /auto|scroll/.test(style.overflowY) && one.scrollHeight > one.clientHeight
      if (width(next) < width(seen) - SLACK && !scrollsX) cutter ??= { element: one, sides: 'x' }
      if (height(next) < height(seen) - height(box) * 0.25 - 1 && !scrollsY && !canScroll)
        cutter ??= { element: one, sides: 'y' }
      canScroll ||= scrollsY
      seen = next
    }
    return { seen, cutter }
  }
  const nameOf = (element: Element) =>
    `${element.tagName.toLowerCase()}.${(element.getAttribute('class') ?? '').split(' ')[0]}`

  const readTexts = (): Thing[] => {
    const texts: Thing[] = []
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT)
    for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
      const element = node.parentElement
      const words = node.textContent?.trim().replace(/\s+/g, ' ') ?? ''
      if (element === null || words === '' || !isSeen(element)) continue
      const range = document.createRange()
      range.selectNodeContents(node)
      const short = words.length > 40 ? `${words.slice(0, 40)}…` : words
      const enlarged = element instanceof SVGGraphicsElement ? (element.getScreenCTM()?.a ?? 1) : element.currentCSSZoom
      const size = Number.parseFloat(styleOf(element).fontSize) * enlarged
      const style = styleOf(element)
      const isCut = [element, ...ancestorsOf(element)].find(
        (one) => styleOf(one).textOverflow === 'ellipsis' || styleOf(one).webkitLineClamp !== 'none',
      )
      for (const rect of range.getClientRects()) {
        if (rect.width < 1 || rect.height < 1) continue
        const { seen, cutter } = clip(element, rect, [element, ...ancestorsOf(element)])
        const isEmpty = width(seen) <= 0 || height(seen) <= 0
        // An SVG that is larger than its viewport intentionally shows one part at a time.
        if (isEmpty && cutter?.element instanceof SVGElement) continue
        const endsWell =
          cutter !== undefined &&
          isCut !== undefined &&
          (isCut === cutter.element || isCut.contains(cutter.element)) &&
          isCut.clientWidth >= LEAST_BEFORE_ELLIPSIS
        if (cutter !== undefined && !endsWell)
          faults.add(`cut off by ${nameOf(cutter.element)}: “${short}” ${say(rect)}, seen ${say(seen)}`)
        if (isEmpty) continue
        if (size < SMALLEST_WORDS - 0.05) faults.add(`words of ${size.toFixed(1)} px: “${short}”`)
        // Letters fill only the middle of their line box.
        const middle = Math.min(height(seen), Number.parseFloat(style.fontSize) * enlarged * 0.72) / 2
        const centre = (seen.top + seen.bottom) / 2
        texts.push({ element, words: short, box: { ...seen, top: centre - middle, bottom: centre + middle } })
      }
    }
    return texts
  }

  const readControls = (): Thing[] => {
    const controls: Thing[] = []
    const selector = 'button, a[href], input, select, textarea, summary, [role^="menuitem"]'
    for (const element of document.querySelectorAll(selector)) {
      const style = styleOf(element)
      if (!isSeen(element) || style.pointerEvents === 'none') continue
      // The target of a control inside a label is the whole label.
      const target = element.closest('label') ?? element
      const rect = target.getBoundingClientRect()
      if (rect.width === 0) continue
      const { seen, cutter } = clip(target, rect)
      const words = `${element.getAttribute('aria-label') ?? (target.textContent?.trim().slice(0, 40) || nameOf(element))}`
      if (cutter !== undefined) faults.add(`target cut off by ${nameOf(cutter.element)}: “${words}” ${say(rect)}`)
      if (width(seen) <= 0 || height(seen) <= 0) continue
      // An invisible `::after` element can make a target larger than it looks.
      const more = getComputedStyle(target, '::after')
      const isLarger = more.position === 'absolute' && more.content !== 'none'
      const tall = Math.max(rect.height, isLarger ? Number.parseFloat(more.height) : 0)
      const wide = Math.max(rect.width, isLarger ? Number.parseFloat(more.width) : 0)
      if (tall < SMALLEST_TARGET - 0.5 || wide < SMALLEST_TARGET - 0.5)
        faults.add(`target of ${wide.toFixed(0)} x ${tall.toFixed(0)} px: “${words}” (${nameOf(element)})`)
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
      (one) => /fixed|sticky/.test(styleOf(one).position) || one instanceof HTMLDialogElement,
    )
  const compare = (some: readonly Thing[], others: readonly Thing[], what: string) => {
    some.forEach((a, i) => {
      for (const b of some === others ? others.slice(i + 1) : others) {
        const common = meet(a.box, b.box)
        if (width(common) <= SLACK || height(common) <= SLACK) continue
        if (a.element.contains(b.element) || b.element.contains(a.element)) continue
        if (layerOf(a.element) !== layerOf(b.element)) continue
        faults.add(`${what}: “${a.words}” ${say(a.box)} and “${b.words}” ${say(b.box)}`)
      }
    })
  }

  /**
   * Waits until two consecutive frames are identical, because figures are laid out again after their container is
   * resized.
   */
  const settled = async () => {
    const picture = () =>
      [...document.querySelectorAll('svg text, svg g, main *')]
        .map((one) => {
          const { x, y, width: w, height: h } = one.getBoundingClientRect()
          return Math.round(x + 3 * y + 7 * w + 11 * h)
        })
        .join()
    // React renders updates in a separate task, which a slow machine may run after the frame.
    const frame = () =>
      new Promise((resolve) => requestAnimationFrame(() => requestIdleCallback(resolve, { timeout: 500 })))
    await frame()
    for (let before = '', now = picture(); now !== before; now = picture()) {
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
  return [...faults]
}
