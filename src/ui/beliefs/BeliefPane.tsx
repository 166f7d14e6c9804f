import { type BeliefSource, findNodeOfCard } from '../../scene/beliefs.ts'
import { useSession } from '../../store/session/session.ts'
import { useChosenNode } from '../../store/view.ts'
import type { SidebarPane } from '../panes/sidebarPane.ts'
import { BeliefCard } from './BeliefCard.tsx'

/** Returns the first tab of the State panel. */
export function createBeliefPane(source: BeliefSource): SidebarPane {
  function BeliefPane() {
    const chosen = useChosenNode()
    const node = useSession(({ opened }) => opened && findNodeOfCard(source, opened.frame, chosen))
    return <BeliefCard {...{ source, node }} />
  }
  return { id: 'Beliefs', label: 'Beliefs', Content: BeliefPane }
}
