import { Menu, Share } from 'lucide-react'
import { type Ref, useRef } from 'react'
import type { PageRoute } from '../../store/view.ts'
import { Button } from '../../ui/controls/Button.tsx'
import type { MenuItem } from '../../ui/menus/ContextMenu.tsx'
import { AppMenu, AppMenuContent, AppMenuRoot } from '../shell/AppMenu.tsx'
import styles from './AppHeader.module.css'
import { LoadedMenuItems, useMenuItems } from './LoadedMenuItems.ts'
import type { FoldedMenu } from './useFoldedMenu.ts'

export function ShareMenu({ page, menu }: { page: PageRoute | undefined; menu: FoldedMenu }) {
  const trigger = (
    <Button weight="quiet" className={styles.share}>
      <Share size={18} />
      <span className={styles.label}>Share</span>
    </Button>
  )
  return (
    <AppMenuRoot trigger={trigger} open={menu.open} onOpenChange={menu.onOpenChange}>
      <AppMenuContent align="end" onCloseAutoFocus={menu.onCloseAutoFocus}>
        <LoadedMenuItems>{(items) => <items.ShareMenuItems page={page} />}</LoadedMenuItems>
      </AppMenuContent>
    </AppMenuRoot>
  )
}

interface MainMenuProps {
  readonly isRun: boolean
  /** The header's controls that do not fit on a phone. They are listed first. */
  readonly foldedItems: readonly MenuItem[]
  readonly buttonRef: Ref<HTMLButtonElement>
}

/** The menu with help and general commands. */
export function MainMenu({ isRun, foldedItems, buttonRef }: MainMenuProps) {
  // Another menu opens only after this menu has closed. Otherwise the returning focus would close that menu at once.
  const chosenItem = useRef<MenuItem>(undefined)
  const runChosenItem = () => {
    chosenItem.current?.run()
    chosenItem.current = undefined
  }
  const choose = (item: MenuItem) => () => {
    chosenItem.current = item
  }
  // Load the items of all menus before one opens.
  useMenuItems()
  return (
    <AppMenu
      trigger={
        <Button ref={buttonRef} weight="quiet" aria-label="Main menu" title="Main menu">
          <Menu size={18} />
        </Button>
      }
      align="end"
      onCloseAutoFocus={runChosenItem}
    >
      <LoadedMenuItems>
        {(items) => (
          <items.MainMenuItems
            isRun={isRun}
            foldedItems={foldedItems.map((item) => ({ ...item, run: choose(item) }))}
          />
        )}
      </LoadedMenuItems>
    </AppMenu>
  )
}
