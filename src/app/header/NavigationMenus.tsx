import { ChevronDown } from 'lucide-react'
import type { PageRoute } from '../../store/view.ts'
import { Button } from '../../ui/controls/Button.tsx'
import menu from '../../ui/menus/ContextMenu.module.css'
import { AppMenuContent, AppMenuRoot } from '../shell/AppMenu.tsx'
import styles from './AppHeader.module.css'
import { LoadedMenuItems } from './LoadedMenuItems.ts'
import type { FoldedMenu } from './useFoldedMenu.ts'

/** The Topics menu and the link to the Teach page. */
export function NavigationMenus({ page, topicsMenu }: { page: PageRoute | undefined; topicsMenu: FoldedMenu }) {
  const trigger = (
    <Button weight="quiet">
      Topics
      <ChevronDown size={15} />
    </Button>
  )
  return (
    <nav className={styles.navigation} aria-label="Topics and teaching">
      <AppMenuRoot trigger={trigger} open={topicsMenu.open} onOpenChange={topicsMenu.onOpenChange}>
        <AppMenuContent className={`${menu.menu} ${styles.topics}`} onCloseAutoFocus={topicsMenu.onCloseAutoFocus}>
          <LoadedMenuItems>{(items) => <items.TopicsMenuItems />}</LoadedMenuItems>
        </AppMenuContent>
      </AppMenuRoot>
      <a className={styles.teach} href="#/teach" aria-current={page?.kind === 'teach' ? 'page' : undefined}>
        Teach
      </a>
    </nav>
  )
}
