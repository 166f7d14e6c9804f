import { useSession } from '../../../store/session/session.ts'
import { CodePane } from '../../../ui/panes/CodePane.tsx'
import type { PausedNodesByPseudocodeLine } from '../../../ui/panes/PseudocodeListing.tsx'

const NO_RUNNING_LINE: PausedNodesByPseudocodeLine = new Map()

/**
 * Shows the pseudocode of the current step. Before the first step, shows the whole listing, which begins with put().
 */
export function QuorumCodePane() {
  const isAtStart = useSession((session) => session.opened?.cursor === 0)
  return <CodePane nodesAtLine={isAtStart ? NO_RUNNING_LINE : undefined} />
}
