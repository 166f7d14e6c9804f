import { type RefObject, useEffect, useRef } from 'react'
import { create } from 'zustand'

/** Whether a navigation is still loading the content that will replace the run on screen. */
const usePendingNavigation = create<boolean>(() => false)

let latestRequestId = 0

/**
 * Starts a navigation and supersedes any earlier one. The run on screen is about to be replaced, so it ignores clicks
 * and keys until the navigation finishes.
 *
 * @param open loads the new content and calls `finishNavigation` when the content is on screen. It receives
 * `isCurrent`, which returns false once a newer navigation has started.
 */
export async function startNavigation(open: (isCurrent: () => boolean) => Promise<void>): Promise<void> {
  const requestId = ++latestRequestId
  const isCurrent = () => requestId === latestRequestId
  usePendingNavigation.setState(true)
  try {
    await open(isCurrent)
  } finally {
    if (isCurrent()) finishNavigation()
  }
}

/** Marks the pending navigation as finished. */
export function finishNavigation(): void {
  usePendingNavigation.setState(false)
}

export function isNavigationPending(): boolean {
  return usePendingNavigation.getState()
}

/**
 * Returns a ref whose element is inert while a navigation is pending. If the element contained the focus, the focus is
 * restored afterward.
 */
export function useInertWhileNavigating<Part extends HTMLElement>(): RefObject<Part | null> {
  const elementRef = useRef<Part>(null)
  useEffect(() => {
    let focused: Element | null = null
    return usePendingNavigation.subscribe((isPending) => {
      const element = elementRef.current
      if (element === null || element.inert === isPending) return
      if (isPending) focused = element.contains(document.activeElement) ? document.activeElement : null
      element.inert = isPending
      if (!isPending && document.activeElement === document.body && focused instanceof HTMLElement) focused.focus()
    })
  }, [])
  return elementRef
}
