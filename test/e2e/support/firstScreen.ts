// These functions run in the page, so each contains everything that it uses.

/**
 * Returns the names of the visible controls, whether enabled or not. Shapes in the figure or the timeline, pseudocode
 * lines and terms in the sentence are excluded.
 */
export function listControls(): string[] {
  const roles = ['button', 'link', 'tab', 'slider', 'checkbox', 'radio', 'switch', 'combobox', 'spinbutton']
  const controls = `a[href], button, input, select, textarea, summary, ${roles.map((role) => `[role=${role}]`).join()}`
  const excluded = [
    '[data-stage] svg *',
    '[data-part=timeline] :is(svg *, [data-milestone], [data-fork])',
    '[data-listing] [data-procedure] *',
    '[data-testid=narration] *',
  ].join()
  return [...document.querySelectorAll(controls)]
    .filter((control) => control.checkVisibility({ visibilityProperty: true }) && !control.matches(excluded))
    .map(
      (control) =>
        control.getAttribute('aria-label') ??
        ((control.closest('label') ?? control).textContent?.trim() || control.tagName),
    )
}

/** Describes each visible scrolling pane, or the page itself, whose content does not fit. */
export function findClippedPanes(): string[] {
  const TOLERANCE_PX = 2
  return [...document.querySelectorAll('html, body, body *')].flatMap((pane) => {
    const isPage = pane === document.documentElement
    const { overflowX, overflowY } = getComputedStyle(pane)
    const hidden = Math.max(
      isPage || /auto|scroll/.test(overflowX) ? pane.scrollWidth - pane.clientWidth : 0,
      isPage || /auto|scroll/.test(overflowY) ? pane.scrollHeight - pane.clientHeight : 0,
    )
    if (hidden <= TOLERANCE_PX || !pane.checkVisibility({ visibilityProperty: true })) return []
    const name = pane.closest('[data-pane]')?.getAttribute('data-pane') ?? pane.getAttribute('aria-label')
    return [`${name ?? `${pane.tagName}.${pane.className}`} hides ${hidden} px`]
  })
}

/**
 * Returns, for each rendered key object, the fraction that lies inside the window and inside every clipping ancestor.
 */
export function keyObjectVisibility(): number[] {
  const TOLERANCE_PX = 2
  return [...document.querySelectorAll('[data-key-object]')].flatMap((object) => {
    const box = object.getBoundingClientRect()
    if (box.width === 0 || box.height === 0 || !object.checkVisibility({ visibilityProperty: true })) return []
    const clips = [new DOMRect(0, 0, innerWidth, innerHeight)]
    for (let parent = object.parentElement; parent !== null; parent = parent.parentElement) {
      const { overflow, display } = getComputedStyle(parent)
      if (overflow !== 'visible' && display !== 'contents') clips.push(parent.getBoundingClientRect())
    }
    const shareBetween = (start: 'left' | 'top', end: 'right' | 'bottom') => {
      const from = Math.max(box[start], ...clips.map((clip) => clip[start] - TOLERANCE_PX))
      const to = Math.min(box[end], ...clips.map((clip) => clip[end] + TOLERANCE_PX))
      return Math.max(0, to - from) / (box[end] - box[start])
    }
    return [shareBetween('left', 'right') * shareBetween('top', 'bottom')]
  })
}
