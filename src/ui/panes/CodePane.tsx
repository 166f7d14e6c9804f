import { useSession } from '../../store/session/session.ts'
import { useNodeChipStyle } from '../narration/useNodeChipStyle.ts'
import { type NodesByCodeLine, PseudocodeListing } from './PseudocodeListing.tsx'

/** Shows the pseudocode for the current step. */
export function CodePane({ nodesAtLine, idleProcedure }: { nodesAtLine?: NodesByCodeLine; idleProcedure?: string }) {
  const opened = useSession((session) => session.opened)
  const toneOf = useNodeChipStyle()
  if (opened === undefined) return null
  return (
    <PseudocodeListing
      lastStep={opened.frame.last}
      listing={opened.listing}
      toneOf={toneOf}
      nodesAtLine={nodesAtLine}
      idleProcedure={idleProcedure}
    />
  )
}
