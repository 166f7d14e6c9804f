import { useSession } from '../store/session.ts'
import { Listing, type Standing } from './Listing.tsx'
import { useNodeTone } from './useNodeTone.ts'

/** Shows the pseudocode for the current step. */
export function CodePane({ standing, idleProcedure }: { standing?: Standing; idleProcedure?: string }) {
  const opened = useSession((session) => session.opened)
  const toneOf = useNodeTone()
  if (opened === undefined) return null
  return (
    <Listing
      done={opened.frame.last}
      listing={opened.listing}
      toneOf={toneOf}
      standing={standing}
      idleProcedure={idleProcedure}
    />
  )
}
