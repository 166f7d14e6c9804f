import type { Address } from '../../engine/kernel/role.ts'
import type { Frame } from '../../engine/record/frame.ts'
import { getDisplayedStepDetails } from '../../scene/frameFocus.ts'
import { useSession } from '../../store/session/session.ts'
import { useChosenNode } from '../../store/view.ts'

/**
 * Returns the node to show in the inspector: the user's selection if that node exists, otherwise the first node of the
 * current event.
 */
export function findSelectedNode(frame: Frame, chosen: Address | undefined): Address | undefined {
  const { nodes } = getDisplayedStepDetails(frame)
  const status = chosen === undefined ? undefined : frame.status(chosen)
  // A node that has left stays selected only while the current event involves it.
  const canBeSeen = status !== undefined && (status !== 'stopped' || nodes.includes(chosen as Address))
  return canBeSeen ? chosen : nodes[0]
}

export function useSelectedNode(): Address | undefined {
  const chosen = useChosenNode()
  return useSession(({ opened }) => opened && findSelectedNode(opened.frame, chosen))
}
