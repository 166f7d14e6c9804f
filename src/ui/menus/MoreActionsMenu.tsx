import { ChevronDown } from 'lucide-react'
import { createContext, type MouseEvent, type ReactNode, use, useState } from 'react'
import { BREAKPOINTS } from '../breakpoints.ts'
import { Button } from '../controls/Button.tsx'
import { useMediaQuery } from '../hooks/useMediaQuery.ts'
import { FigureViewOptionsContext, RunPageActionsContext } from '../stage/runPageActions.ts'
import styles from './MoreActionsMenu.module.css'
import { Popup } from './Popup.tsx'

/** Whether the run page shows the lab's actions in one Actions menu, as it does on an upright phone. */
export function useHasSingleActionsMenu(): boolean {
  const isUprightPhone = useMediaQuery(`${BREAKPOINTS.phone} and ${BREAKPOINTS['not-short']}`)
  return use(RunPageActionsContext).target !== null && isUprightPhone
}

/**
 * The More menu: the actions for which the action bar has no space, the View options, and things to try. Inside another
 * such menu, it only adds its actions to that menu.
 */
export function MoreActionsMenu({ children }: { children?: ReactNode }) {
  const { TryIt } = use(RunPageActionsContext)
  const viewOptions = use(FigureViewOptionsContext)
  const [isOpen, setOpen] = useState(false)
  const isOnlyMenu = useHasSingleActionsMenu()
  if (use(CloseMoreActionsMenuContext)) return children
  const name = isOnlyMenu ? 'Actions' : 'More actions'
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
      setOpen(false)
  }
  return (
    <Popup
      trigger={
        <Button weight="quiet" aria-label={name} data-more>
          {isOnlyMenu ? name : 'More'}
          <ChevronDown size={15} />
        </Button>
      }
      align="end"
      open={isOpen}
      onOpenChange={setOpen}
      className={styles.menu}
      aria-label={name}
      onClick={closeAfterAction}
    >
      <div className={styles.actions}>
        <CloseMoreActionsMenuContext value={() => setOpen(false)}>{children}</CloseMoreActionsMenuContext>
        {viewOptions}
      </div>
      {TryIt && <TryIt />}
    </Popup>
  )
}

/** Lets a form inside the menu close it once its action has been accepted. */
export const CloseMoreActionsMenuContext = createContext<(() => void) | undefined>(undefined)
