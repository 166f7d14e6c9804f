import { useSession } from '../store/session.ts'
import { Listing, type Standing } from './Listing.tsx'
import { useNodeTone } from './useNodeTone.ts'

/** Shows the pseudocode for the current step. */
export function CodePane({ nodesAtLine, idleProcedure }: { nodesAtLine?: Standing; idleProcedure?: string }) {
  const opened = useSession((session) => session.opened)
  const toneOf = useNodeTone()
  if (opened === undefined) return null
  return (
    <Listing
      lastStep={opened.frame.last}
      listing={opened.listing}
      toneOf={toneOf}
      nodesAtLine={nodesAtLine}
      idleProcedure={idleProcedure}
    />
  )
}
