import type { ReactNode } from 'react'
import { showLoadErrorNotice } from '../../store/notices.ts'
import { loadOnDemand } from '../../ui/hooks/loadOnDemand.tsx'

type MenuItems = typeof import('./menuItems.tsx')

export const { useValue: useMenuItems } = loadOnDemand<MenuItems>(() => import('./menuItems.tsx'))

const showError = () => showLoadErrorNotice('the menu')

/** The content of an open menu. If the header could not load the items in advance, each opening tries again. */
export function LoadedMenuItems({ children }: { children(items: MenuItems): ReactNode }): ReactNode {
  const items = useMenuItems(showError)
  return items && children(items)
}
