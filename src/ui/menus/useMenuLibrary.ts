import { loadOnDemand } from '../hooks/loadOnDemand.tsx'

/** The code of menus loads in the background, so the first page does not wait for it. */
export const { load: loadMenuLibrary, useValue: useMenuLibrary } = loadOnDemand(() => import('./menuLibrary.ts'))
