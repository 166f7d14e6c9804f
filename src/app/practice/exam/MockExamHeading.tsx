import type { ReactNode } from 'react'
import { focusUnlessMenuIsOpen } from '../../../ui/dom/focusUnlessMenuIsOpen.ts'

/** Takes the focus, because the button that opened this page is gone. */
export const MockExamHeading = ({ children }: { children: ReactNode }) => (
  <h1 ref={focusUnlessMenuIsOpen} tabIndex={-1}>
    {children}
  </h1>
)
