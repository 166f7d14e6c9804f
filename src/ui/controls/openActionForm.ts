import { createContext, type Dispatch, type SetStateAction, use, useState } from 'react'

type OpenFormState = readonly [label: string | undefined, setLabel: Dispatch<SetStateAction<string | undefined>>]

/** The label of the open form in an action bar. At most one of its forms is open. */
export const ExpandedActionFormContext = createContext<OpenFormState | undefined>(undefined)

/** Returns whether the form with this label is open, and a function that opens or closes the form. */
export function useActionFormOpenState(label: string) {
  const standalone = useState<string>()
  const [openLabel, setOpenLabel] = use(ExpandedActionFormContext) ?? standalone
  return {
    open: openLabel === label,
    // Clear the label only if it is this form's. If another form has just opened, it must stay open.
    onOpenChange: (isOpen: boolean) =>
      setOpenLabel((current) => (isOpen ? label : current === label ? undefined : current)),
  }
}

/** Lets a form inside a menu close that menu, and the menus around it, once its action has been accepted. */
export const CloseMoreActionsMenuContext = createContext<(() => void) | undefined>(undefined)
