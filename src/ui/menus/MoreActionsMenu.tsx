import { ChevronDown, ChevronRight } from 'lucide-react'
import { createContext, type MouseEvent, type ReactNode, use, useState } from 'react'
import { useAreActionsInWhatIfList } from '../../store/whatIfSlots.ts'
import { BREAKPOINTS } from '../breakpoints.ts'
import { Button } from '../controls/Button.tsx'
import { useMediaQuery } from '../hooks/useMediaQuery.ts'
import { RunPageActionsContext } from '../stage/runPageActions.ts'
import styles from './MoreActionsMenu.module.css'
import { Popup } from './Popup.tsx'
import { useSearchableMenu } from './useSearchableMenu.ts'

/** Whether the run page shows the lab's actions in one Actions menu, as it does on an upright phone. */
export function useHasSingleActionsMenu(): boolean {
  const isUprightPhone = useMediaQuery(`${BREAKPOINTS.phone} and ${BREAKPOINTS['not-short']}`)
  return use(RunPageActionsContext).target !== null && isUprightPhone
}

/** The More menu: the lab's actions for which the action bar has no space, and the entries that all labs share. */
export function MoreActionsMenu({ children }: { children?: ReactNode }) {
  const { SharedEntries } = use(RunPageActionsContext)
  return (
    <ActionsMenu label="More" name="More actions">
      {children}
      {SharedEntries && <SharedEntries />}
    </ActionsMenu>
  )
}

/** Lets a form inside a menu close that menu, and the menus around it, once its action has been accepted. */
export const CloseMoreActionsMenuContext = createContext<(() => void) | undefined>(undefined)

/** The search lists and opens the entries of a menu without its submenus. */
const IsMenuFlatContext = createContext(false)

/** A menu of buttons and forms. Inside another such menu, it is a submenu. */
export function ActionsMenu({ label, name = label, children }: { label: string; name?: string; children: ReactNode }) {
  const [isOpen, setOpen] = useState(false)
  const closeParent = use(CloseMoreActionsMenuContext)
  const isNarrow = useMediaQuery(BREAKPOINTS.narrow)
  const { isListing, hasRequest, listRef, clickRequestedEntry } = useSearchableMenu(isOpen, setOpen)
  const isInWhatIfList = useAreActionsInWhatIfList()
  if (use(IsMenuFlatContext) || isInWhatIfList) return children
  const close = () => {
    setOpen(false)
    closeParent?.()
  }
  // Close the menu after a click on one of its buttons. The exception is a button that opens a form, because the form
  // is positioned next to that button.
  const closeAfterAction = ({ target, currentTarget }: MouseEvent<HTMLElement>) => {
    const button = (target as Element).closest('button')
    if (
      button &&
      currentTarget.contains(button) &&
      !button.ariaDisabled?.includes('true') &&
      !button.hasAttribute('aria-haspopup')
    )
      close()
  }
  const renderEntries = (isFlat: boolean) => (
    <CloseMoreActionsMenuContext value={close}>
      <IsMenuFlatContext value={isFlat}>{children}</IsMenuFlatContext>
    </CloseMoreActionsMenuContext>
  )
  const Chevron = closeParent ? ChevronRight : ChevronDown
  return (
    <>
      <Popup
        trigger={
          <Button weight="quiet" aria-label={name} data-more>
            {label}
            <Chevron size={15} />
          </Button>
        }
        side={closeParent && !isNarrow ? 'left' : 'bottom'}
        align="end"
        open={isOpen}
        onOpenChange={setOpen}
        className={styles.menu}
        aria-label={name}
        onClick={closeAfterAction}
        onOpenAutoFocus={clickRequestedEntry}
        data-actions-menu
      >
        {renderEntries(hasRequest)}
      </Popup>
      {isListing && (
        <div hidden ref={listRef}>
          {renderEntries(true)}
        </div>
      )}
    </>
  )
}
