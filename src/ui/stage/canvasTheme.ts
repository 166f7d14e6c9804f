import { useEffect, useState } from 'react'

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
    const queries = THEME_QUERIES.map((query) => matchMedia(query))
    for (const query of queries) query.addEventListener('change', changed)
    const stopDensity = onPixelRatioChange(changed)
    return () => {
      theme.disconnect()
      for (const query of queries) query.removeEventListener('change', changed)
      stopDensity()
    }
  }, [])
  return repaintKey
}

/**
 * Calls `changed` whenever the device pixel ratio changes. A media query can watch only one specific ratio, so a new
 * query is created after each change.
 */
function onPixelRatioChange(changed: () => void): () => void {
  let query: MediaQueryList
  const subscribe = () => {
    query = matchMedia(`(resolution: ${window.devicePixelRatio}dppx)`)
    query.addEventListener('change', handleChange, { once: true })
  }
  const handleChange = () => {
    changed()
    subscribe()
  }
  subscribe()
  return () => query.removeEventListener('change', handleChange)
}

/** Returns the current values of CSS color tokens. In forced-colors mode, returns system colors instead. */
export function readThemeColors<N extends string>(names: readonly N[]): Readonly<Record<N, string>> {
  const style = getComputedStyle(document.documentElement)
  const forced = matchMedia('(forced-colors: active)').matches
  return Object.fromEntries(
    names.map((name) => [name, forced ? getSystemColor(name) : style.getPropertyValue(name).trim()]),
  ) as Record<N, string>
}

/** Maps a token to the system color for backgrounds, grid lines or foreground shapes. */
function getSystemColor(name: string): string {
  if (/^--(paper|page|node|sunken|band-a)$|-tint$/.test(name)) return 'Canvas'
  return /^--(band|line)/.test(name) ? 'GrayText' : 'CanvasText'
}
