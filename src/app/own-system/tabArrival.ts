// Each tab is a page of its own, and a change of the page drops the focus and the notices. The new page restores both.
import { NOTICE_UNTIL_PAGE_CHANGES, showInfoNotice } from '../../store/notices.ts'

export type SystemTab = 'build' | 'live'

let expected: { readonly tab: SystemTab; readonly adjustments: readonly string[] } | undefined

/** Call this before the navigation to a tab. `adjustments` are the sentences about values that a slider has changed. */
export function announceOnArrival(tab: SystemTab, adjustments: readonly string[]): void {
  expected = { tab, adjustments }
}

/** Does nothing unless the user has come from the other tab. */
export function completeArrival(tab: SystemTab, button: HTMLElement | null): void {
  const arrival = expected
  expected = undefined
  if (arrival?.tab !== tab) return
  button?.focus({ preventScroll: true })
  if (arrival.adjustments.length > 0)
    showInfoNotice('The sliders do not offer all your values', arrival.adjustments, NOTICE_UNTIL_PAGE_CHANGES)
}
