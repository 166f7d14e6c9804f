import { useEffect, useState } from 'react'

/** What may change how the page's tokens look, or how many pixels of the screen a pixel of the page has. */
const QUERIES = ['(prefers-color-scheme: dark)', '(prefers-contrast: more)', '(forced-colors: active)'] as const

/**
 * A number that changes whenever a canvas must be painted again though its content is the same: with the theme, the
 * contrast, or the density of the screen's pixels.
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

/** A query for the density that there is now says only that it is left: each change needs a new one. */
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

/** The values of some tokens as they are now. With forced colours, those that the system has for text and ground. */
export function coloursNow<N extends string>(names: readonly N[]): Readonly<Record<N, string>> {
  const style = getComputedStyle(document.documentElement)
  const forced = matchMedia('(forced-colors: active)').matches
  return Object.fromEntries(
    names.map((name) => [name, forced ? systemColour(name) : style.getPropertyValue(name).trim()]),
  ) as Record<N, string>
}

/** A ground, a line of the background, or a mark. */
function systemColour(name: string): string {
  if (/^--(paper|page|node|sunken|band-a)$|-tint$/.test(name)) return 'Canvas'
  return /^--(band|line)/.test(name) ? 'GrayText' : 'CanvasText'
}
