import type { OfflineState } from '../../../src/app/offline/serviceWorker.ts'
import { button, type Scope } from './common.ts'

/** The notice that a new version is ready. */
export const updates = { reload: button('Reload') }

export const offline = {
  status: (scope: Scope, state: OfflineState) => scope.locator(`[data-offline="${state}"]`),
  download: button(/^Download for offline use/),
}
