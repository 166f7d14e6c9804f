import { useEffect, useSyncExternalStore } from 'react'
import { usePreferences } from '../store/preferences.ts'
import { useView } from '../store/view.ts'
import { usePresenterZoom } from '../store/zoom.ts'

const DARK = '(prefers-color-scheme: dark)'

const subscribe = (changed: () => void) => {
  const query = matchMedia(DARK)
  query.addEventListener('change', changed)
  return () => query.removeEventListener('change', changed)
}

/** Returns the user's preferred theme, or the system theme if the user has no preference. */
function useShownTheme(): 'light' | 'dark' {
  const theme = usePreferences((preferences) => preferences.theme)
  const systemIsDark = useSyncExternalStore(subscribe, () => matchMedia(DARK).matches)
  if (theme !== 'system') return theme
  return systemIsDark ? 'dark' : 'light'
}

/**
 * Writes the theme, presenter mode and zoom to the root element, where the design tokens read them. Call it once per
 * page.
 */
export function useTheme(): void {
  const theme = useShownTheme()
  const presenting = useView((view) => view.presenting)
  const zoom = usePresenterZoom()
  useEffect(() => {
    document.documentElement.dataset.theme = theme
  }, [theme])
  useEffect(() => {
    const root = document.documentElement
    if (presenting) root.dataset.mode = 'presenter'
    else delete root.dataset.mode
  }, [presenting])
  useEffect(() => {
    document.documentElement.style.setProperty('--zoom', String(zoom))
  }, [zoom])
}

/** Switches between light and dark, even if the current preference is the system theme. */
export function toggleTheme(): void {
  const { theme, setTheme } = usePreferences.getState()
  const isDark = theme === 'dark' || (theme === 'system' && matchMedia(DARK).matches)
  setTheme(isDark ? 'light' : 'dark')
}
