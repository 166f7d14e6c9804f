import { useSession } from '../../../store/session/session.ts'
import { CodePane } from '../../../ui/panes/CodePane.tsx'
import type { NodesAtLine } from '../../../ui/panes/PseudocodeListing.tsx'

const NO_RUNNING_LINE: NodesAtLine = new Map()

/**
 * Shows the pseudocode of the current step. Before the first step, shows the whole listing, which begins with put().
 */
export function QuorumCode() {
  const isAtStart = useSession((session) => session.opened?.cursor === 0)
  return isAtStart ? <CodePane nodesAtLine={NO_RUNNING_LINE} /> : <CodePane />
}
