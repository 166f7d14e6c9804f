type WindowListeners = { readonly [Type in keyof WindowEventMap]?: (event: WindowEventMap[Type]) => void }

/** Adds event listeners to the window, by event type. Returns a function that removes them. */
export function listenToWindow(listeners: WindowListeners, options?: EventListenerOptions): () => void {
  const entries = Object.entries(listeners) as [string, EventListener][]
  for (const [type, listener] of entries) window.addEventListener(type, listener, options)
  return () => {
    for (const [type, listener] of entries) window.removeEventListener(type, listener, options)
  }
}

/** Combines cleanup functions into one. */
export function combineCleanups(...cleanups: readonly (() => void)[]): () => void {
  return () => {
    for (const cleanUp of cleanups) cleanUp()
  }
}
