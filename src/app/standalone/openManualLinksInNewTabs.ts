import { openUserManual } from '../../ui/manualUrl.ts'
import { parseManualFragment } from './bundledManual.ts'

/** In the same tab, the manual would replace the app. Without storage, that would erase the user's work. */
export function openManualLinksInNewTabs(): void {
  addEventListener('click', (event) => {
    const url = event.target instanceof Element ? event.target.closest('a')?.getAttribute('href') : undefined
    if (!url || parseManualFragment(url) === undefined) return
    event.preventDefault()
    openUserManual(url)
  })
}
