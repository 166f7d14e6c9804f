import { useSession } from '../../store/session/session.ts'
import { useNodeChipStyle } from '../narration/useNodeChipStyle.ts'
import { type NodesByCodeLine, PseudocodeListing } from './PseudocodeListing.tsx'

interface CodePaneProps {
  nodesAtLine?: NodesByCodeLine
  idleProcedure?: string
  procedureGroup?: readonly string[]
}

/** Shows the pseudocode for the current step. */
export function CodePane({ nodesAtLine, idleProcedure, procedureGroup }: CodePaneProps) {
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
      procedureGroup={procedureGroup}
    />
  )
}
