const CONTROL = 'button, a, input, select, summary, [role=button], [role^=menuitem], [role=option], [role=tab]'

/** The usual double-click time of operating systems. */
const REPEAT_INTERVAL_ms = 500
/** Some browsers do not count taps, so two taps are a double tap if they are this close. */
const DOUBLE_TAP_INTERVAL_ms = 300
const DOUBLE_TAP_DISTANCE_px = 20

/** A click on a dialog element itself is a click on its backdrop, which closes it. */
const findControl = (target: Element): Element | null =>
  target.matches('dialog') ? target : (target.closest(CONTROL) ?? target.closest('label')?.control ?? null)

/** Omits digits, because a button that shows a count stays the same button. */
const readLabel = (control: Element | null): string | undefined =>
  (control?.getAttribute('aria-label') ?? control?.textContent)?.replace(/\d/g, '')

const repeatedClicks = new WeakSet<MouseEvent>()

/** Whether a click is the second of a double click or double tap. A toggle needs this, so that it does not undo itself. */
export const isRepeatedClick = (event: MouseEvent): boolean => repeatedClicks.has(event)

/**
 * Lets a double click or double tap act only on the control that got the first click, and not on a control that has
 * appeared in its place. A button that has changed its label counts as another control. However, a button that has
 * accepted two clicks in a row is being used for stepping, so it accepts further clicks under any label.
 */
export function guardAgainstDoubleClicks(): void {
  let isTouch = false
  let accepted: { event: MouseEvent; control: Element | null; label: string | undefined; isRepeat: boolean } | undefined

  function repeats(event: MouseEvent, earlier: MouseEvent): boolean {
    const elapsed_ms = event.timeStamp - earlier.timeStamp
    const distance_px = Math.hypot(event.clientX - earlier.clientX, event.clientY - earlier.clientY)
    if (isTouch && elapsed_ms < DOUBLE_TAP_INTERVAL_ms && distance_px < DOUBLE_TAP_DISTANCE_px) return true
    // The time limit lets a user who keeps clicking reach the new control.
    return event.detail === 2 || (event.detail > 2 && elapsed_ms < REPEAT_INTERVAL_ms)
  }

  function onClick(event: MouseEvent): void {
    // A click from the keyboard or from a script has no count.
    if (event.detail === 0) return
    const control = findControl(event.target as Element)
    const label = readLabel(control)
    const earlier = accepted && repeats(event, accepted.event) ? accepted : undefined
    if (earlier) repeatedClicks.add(event)
    if (control && earlier && (control !== earlier.control || (label !== earlier.label && !earlier.isRepeat))) {
      event.preventDefault()
      event.stopImmediatePropagation()
    } else accepted = { event, control, label, isRepeat: earlier !== undefined }
  }

  /** The second press must not move the focus or select text on the page that has appeared. */
  function onMouseDown(event: MouseEvent): void {
    if (event.detail === 2 && accepted?.control && accepted.control !== findControl(event.target as Element))
      event.preventDefault()
  }

  addEventListener('mousedown', onMouseDown, true)
  addEventListener('pointerdown', ({ pointerType }) => (isTouch = pointerType !== 'mouse'), true)
  addEventListener('click', onClick, true)
}
