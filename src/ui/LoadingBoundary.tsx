import { type ReactElement, type ReactNode, Suspense } from 'react'

/** Shows nothing while the code of its children loads, and makes an export wait for them. */
export const LoadingBoundary = ({ children }: { children: ReactNode }): ReactElement => (
  <Suspense fallback={<span hidden data-loading-panel />}>{children}</Suspense>
)
