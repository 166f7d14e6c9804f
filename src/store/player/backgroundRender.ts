import { create } from 'zustand'

/** While `onCommit` is set, the page may keep the previous step on screen. It calls `finishBackgroundRender` later. */
export const useBackgroundRender = create<{ readonly onCommit: (() => void) | undefined }>(() => ({
  onCommit: undefined,
}))

let hasRenderer = false

/** Tells the player that the page renders in the background. Returns a function that undoes this. */
export function registerBackgroundRenderer(): () => void {
  hasRenderer = true
  return () => {
    hasRenderer = false
    finishBackgroundRender()
  }
}

/** Applies `update` to the stores, lets React render the result in time slices, and then calls `onCommit`. */
export function renderInBackground(update: () => void, onCommit: () => void): void {
  useBackgroundRender.setState({ onCommit })
  update()
  if (!hasRenderer) finishBackgroundRender()
}

/** Makes the page show the current step at once, without a call to `onCommit`. */
export function cancelBackgroundRender(): void {
  useBackgroundRender.setState({ onCommit: undefined })
}

export function finishBackgroundRender(): void {
  const { onCommit } = useBackgroundRender.getState()
  cancelBackgroundRender()
  onCommit?.()
}
