import { useSession } from '../../store/session.ts'
import type { LabCommand } from '../lab.ts'
import { failPart } from './halfFailure.ts'
import { maintainAll } from './maintenance.ts'

/** The same default seed as in the "Crash many nodes" form. */
const SEED = 1

/** Returns the palette commands of a DHT lab. `maintenanceTitle` is the lab's name for one round of maintenance. */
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
