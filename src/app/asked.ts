import { type RefObject, useEffect, useRef } from 'react'
import { create } from 'zustand'

/** Whether something that the user asked for is still to take the place of the run on screen. */
const useAwaited = create<{ readonly awaited: boolean }>(() => ({ awaited: false }))

let latest = 0

/**
 * Opens what the user asks for. What was asked for before is no longer wanted, and until it is there the run on screen
 * takes no clicks and keys: they would act on a run that goes.
 *
 * @param open loads it and calls `arrive` once it is on screen; is told how to find out whether it is still wanted.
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

/** What is on screen is what the user wants. */
export function arrive(): void {
  useAwaited.setState({ awaited: false })
}

export function isAwaited(): boolean {
  return useAwaited.getState().awaited
}

/** Makes a part of the page that acts on the run inert while another is awaited. Whoever was in it stays in it. */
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
