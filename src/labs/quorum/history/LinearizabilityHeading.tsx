import type { ReactNode } from 'react'
import type { InvariantStatus } from '../../../scene/invariantStatus.ts'
import { InvariantStatusIcon } from '../../../ui/invariants/InvariantStatusIcon.tsx'
import type { KeyLinearizabilityVerdict } from './keyVerdict.ts'

export const linearizabilityStatusOf = ({ linearizable }: KeyLinearizabilityVerdict): InvariantStatus =>
  linearizable === null ? 'pending' : linearizable ? 'holds' : 'violated'

/** Says whether a history is linearizable. The `children` are rendered after the verdict. */
export function LinearizabilityHeading({
  verdict,
  children,
}: {
  verdict: KeyLinearizabilityVerdict
  children?: ReactNode
}) {
  return (
    <h2>
      <InvariantStatusIcon state={linearizabilityStatusOf(verdict)} />
      {verdict.linearizable === null ? 'Undecided' : verdict.linearizable ? 'Linearizable' : 'Not linearizable'}
      {children}
    </h2>
  )
}
