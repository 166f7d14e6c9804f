import { memo, type ReactNode } from 'react'

/** Ignores new children while `isHeld` is true. */
export const HeldChildren = memo(
  ({ children }: { isHeld: boolean; children: ReactNode }) => children,
  (_, next) => next.isHeld,
)
