import { useState } from 'react'

/**
 * Keeps at most one of several forms open. Returns a function that gives the `open` and `onOpenChange` props for a
 * form's name.
 */
export function useExclusiveOpen() {
  const [open, setOpen] = useState<string>()
  return (name: string) => ({
    open: open === name,
    // A form that closes because another form opened must not close the new form.
    onOpenChange: (isOpen: boolean) => setOpen((current) => (isOpen ? name : current === name ? undefined : current)),
  })
}
