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
    // A form that closes because another form opened must not close the new form.
    onOpenChange: (isOpen: boolean) =>
      setOpenLabel((current) => (isOpen ? label : current === label ? undefined : current)),
  }
}
