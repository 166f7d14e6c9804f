import type { ComponentProps } from 'react'
import { useSession } from '../../store/session/session.ts'

/** The main element of a run. Only its attribute follows the cursor: React skips the children, which stay the same. */
export function MainAtStep(props: ComponentProps<'main'>) {
  return <main data-ready="true" data-step={useSession(({ opened }) => opened?.cursor)} {...props} />
}
