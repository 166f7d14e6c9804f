import { useEffect } from 'react'
import { usePreferences } from '../../store/preferences.ts'
import { usePresenterZoom } from '../../store/presenterZoom.ts'
import { useIsPresenting } from '../../store/view.ts'
import { useMediaQuery } from '../../ui/hooks/useMediaQuery.ts'

const DARK_MEDIA_QUERY = '(prefers-color-scheme: dark)'

/** Returns the user's preferred theme, or the system theme if the user has no preference. */
function useEffectiveTheme(): 'light' | 'dark' {
  const theme = usePreferences((preferences) => preferences.theme)
  const systemIsDark = useMediaQuery(DARK_MEDIA_QUERY)
  // Forced colors replace the background, but not the colors of a figure. So these must follow the system.
  const hasForcedColors = useMediaQuery('(forced-colors: active)')
  if (theme !== 'system' && !hasForcedColors) return theme
  return systemIsDark ? 'dark' : 'light'
}

/**
 * Writes the theme, presenter mode and zoom to the root element, where the design tokens read them. Call it once per
 * page.
 */
export function useApplyTheme(): void {
  const theme = useEffectiveTheme()
  const presenting = useIsPresenting()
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
  const isDark = theme === 'dark' || (theme === 'system' && matchMedia(DARK_MEDIA_QUERY).matches)
  setTheme(isDark ? 'light' : 'dark')
}
