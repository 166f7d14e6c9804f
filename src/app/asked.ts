import { type RefObject, useEffect, useRef } from 'react'
import { create } from 'zustand'

/** Whether a navigation is still loading the content that will replace the run on screen. */
const useAwaited = create<{ readonly awaited: boolean }>(() => ({ awaited: false }))

let latest = 0

/**
 * Starts a navigation and supersedes any earlier one. Until the navigation finishes, the run on screen ignores clicks
 * and keys, because they would act on a run that is about to be replaced.
 *
 * @param open loads the new content and calls `finishNavigation` once it is on screen. Its argument is a function that
 * returns whether this navigation is still the latest.
 */
export async function askFor(open: (isWanted: () => boolean) => Promise<void>): Promise<void> {
  const asked = ++latest
  const isWanted = () => asked === latest
  useAwaited.setState({ awaited: true })
  try {
    await open(isWanted)
  } finally {
    if (isWanted()) arrive()
  }
}

/** Marks the pending navigation as finished. */
export function arrive(): void {
  useAwaited.setState({ awaited: false })
}

export function isAwaited(): boolean {
  return useAwaited.getState().awaited
}

/**
 * Returns a ref whose element is inert while a navigation is pending. If the element contained the focus, the focus is
 * restored afterward.
 */
export function useInertWhileAwaited<Part extends HTMLElement>(): RefObject<Part | null> {
  const part = useRef<Part>(null)
  useEffect(() => {
    let focused: Element | null = null
    return useAwaited.subscribe(({ awaited }) => {
      if (part.current === null || part.current.inert === awaited) return
      if (awaited) focused = part.current.contains(document.activeElement) ? document.activeElement : null
      part.current.inert = awaited
      if (!awaited && document.activeElement === document.body && focused instanceof HTMLElement) focused.focus()
    })
  }, [])
  return part
}
