import { useEffect, useState } from 'react'
import { createRecord } from '../../engine/text/collections.ts'

/** The media queries that can change the values of the page's color tokens. */
const THEME_QUERIES = ['(prefers-color-scheme: dark)', '(prefers-contrast: more)', '(forced-colors: active)'] as const

/**
 * Returns a number that changes when a canvas must be repainted even though its content is the same: after a change of
 * theme, contrast or device pixel ratio.
 */
export function useCanvasRepaintKey(): number {
  const [repaintKey, setRepaintKey] = useState(0)
  useEffect(() => {
    const changed = () => setRepaintKey((old) => old + 1)
    const theme = new MutationObserver(changed)
    theme.observe(document.documentElement, { attributeFilter: ['data-theme', 'data-mode'] })
    const controller = new AbortController()
    const { signal } = controller
    for (const query of THEME_QUERIES) matchMedia(query).addEventListener('change', changed, { signal })
    // A media query can watch only one specific pixel ratio, so a new query is created after each change.
    const watchPixelRatio = () => {
      const query = matchMedia(`(resolution: ${window.devicePixelRatio}dppx)`)
      for (const listener of [changed, watchPixelRatio])
        query.addEventListener('change', listener, { once: true, signal })
    }
    watchPixelRatio()
    return () => {
      theme.disconnect()
      controller.abort()
    }
  }, [])
  return repaintKey
}

/** Returns the current values of CSS color tokens. In forced-colors mode, returns system colors instead. */
export function readThemeColors<N extends string>(names: readonly N[]): Readonly<Record<N, string>> {
  const style = getComputedStyle(document.documentElement)
  const forced = matchMedia('(forced-colors: active)').matches
  return createRecord(names, (name) => (forced ? getSystemColor(name) : style.getPropertyValue(name).trim()))
}

/** Maps a token to the system color for backgrounds, grid lines or foreground shapes. */
function getSystemColor(name: string): string {
  if (/^--(paper|page|node|sunken|band-a)$|-tint$/.test(name)) return 'Canvas'
  return /^--(band|line)/.test(name) ? 'GrayText' : 'CanvasText'
}

/** Clears a canvas, sizes it for the device's pixel ratio, and returns a context that draws in CSS pixels. */
export function prepareCanvasContext(canvas: HTMLCanvasElement | null, width: number, height: number) {
  const context = canvas?.getContext('2d')
  if (context == null) return undefined
  const ratio = window.devicePixelRatio
  context.canvas.width = Math.round(width * ratio)
  context.canvas.height = Math.round(height * ratio)
  context.setTransform(ratio, 0, 0, ratio, 0, 0)
  return context
}
