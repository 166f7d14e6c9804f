import { useSession } from '../../store/session.ts'
import type { LabCommand } from '../lab.ts'
import { failPart } from './halfFailure.ts'
import { maintainAll } from './maintenance.ts'

/** The seed of a failure that nobody has chosen one for: that of the form under the figure. */
const SEED = 1

/** What the palette offers for a lookup service. `maintain`: what the lab calls a round of maintenance. */
export const dhtCommands = (lab: string, maintain: string): readonly LabCommand[] => [
  {
    id: `${lab}-fail-half`,
    title: 'Crash half of the nodes',
    run: () => void failPart(50, SEED),
    enabled: hasLiveNode,
  },
  {
    id: `${lab}-maintain`,
    title: maintain,
    run: () => void maintainAll(),
    enabled: hasLiveNode,
  },
]

function hasLiveNode(): boolean {
  const frame = useSession.getState().opened?.frame
  return frame?.addresses.some((address) => frame.status(address) === 'up') ?? false
}
