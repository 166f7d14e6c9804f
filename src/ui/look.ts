import { useEffect, useState } from 'react'

/** The media queries that can change the values of the page's color tokens. */
const QUERIES = ['(prefers-color-scheme: dark)', '(prefers-contrast: more)', '(forced-colors: active)'] as const

/**
 * Returns a number that changes when a canvas must be repainted even though its content is the same: after a change of
 * theme, contrast or device pixel ratio.
 */
export function useLook(): number {
  const [look, setLook] = useState(0)
  useEffect(() => {
    const changed = () => setLook((old) => old + 1)
    const theme = new MutationObserver(changed)
    theme.observe(document.documentElement, { attributeFilter: ['data-theme', 'data-mode'] })
    const queries = QUERIES.map((query) => matchMedia(query))
    for (const query of queries) query.addEventListener('change', changed)
    const stopDensity = onDensity(changed)
    return () => {
      theme.disconnect()
      for (const query of queries) query.removeEventListener('change', changed)
      stopDensity()
    }
  }, [])
  return look
}

/**
 * A media query for the current pixel ratio fires only when that ratio stops matching, so each change needs a new
 * query.
 */
function onDensity(changed: () => void): () => void {
  let query: MediaQueryList
  const follow = () => {
    query = matchMedia(`(resolution: ${window.devicePixelRatio}dppx)`)
    query.addEventListener('change', left, { once: true })
  }
  const left = () => {
    changed()
    follow()
  }
  follow()
  return () => query.removeEventListener('change', left)
}

/** Returns the current values of CSS color tokens. In forced-colors mode, returns system colors instead. */
export function coloursNow<N extends string>(names: readonly N[]): Readonly<Record<N, string>> {
  const style = getComputedStyle(document.documentElement)
  const forced = matchMedia('(forced-colors: active)').matches
  return Object.fromEntries(
    names.map((name) => [name, forced ? systemColour(name) : style.getPropertyValue(name).trim()]),
  ) as Record<N, string>
}

/** Maps a token to the system color for backgrounds, grid lines or foreground shapes. */
function systemColour(name: string): string {
  if (/^--(paper|page|node|sunken|band-a)$|-tint$/.test(name)) return 'Canvas'
  return /^--(band|line)/.test(name) ? 'GrayText' : 'CanvasText'
}
