import type { ReactNode } from 'react'

/** The parameters of a lab, one below the other. New code uses a fragment instead. */
export function ParameterBar({
  children,
  run,
  protocol,
}: {
  label: string
  title: string
  children?: ReactNode
  run: ReactNode
  protocol: ReactNode
}) {
  return (
    <>
      {children}
      {protocol}
      {run}
    </>
  )
}
