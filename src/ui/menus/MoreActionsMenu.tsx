import { ChevronDown } from 'lucide-react'
import { createContext, type MouseEvent, type ReactNode, useState } from 'react'
import { Button } from '../controls/Button.tsx'
import styles from './MoreActionsMenu.module.css'
import { Popup } from './Popup.tsx'

/** The "More actions" menu. It holds the buttons and forms for which a lab's action bar has no space. */
export function MoreActionsMenu({ children }: { children: ReactNode }) {
  const [isOpen, setOpen] = useState(false)
  // Close the menu after a click on one of its buttons. The exception is a button that opens a form, because the form
  // is positioned next to that button.
  const closeAfterAction = ({ target, currentTarget }: MouseEvent<HTMLElement>) => {
    const button = (target as Element).closest('button')
    if (button?.parentElement === currentTarget && !button.hasAttribute('aria-haspopup')) setOpen(false)
  }
  return (
    <Popup
      trigger={
        <Button weight="quiet">
          More actions
          <ChevronDown size={15} />
        </Button>
      }
      open={isOpen}
      onOpenChange={setOpen}
      className={styles.menu}
      aria-label="More actions"
      onClick={closeAfterAction}
    >
      <CloseMoreActionsMenuContext value={() => setOpen(false)}>{children}</CloseMoreActionsMenuContext>
    </Popup>
  )
}

/** Lets a form inside the menu close it once its action has been accepted. */
export const CloseMoreActionsMenuContext = createContext<(() => void) | undefined>(undefined)
