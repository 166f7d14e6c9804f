import { isNodeUp } from '../../engine/kernel/world.ts'
import { getRunOfMainSession } from '../../store/session/session.ts'
import type { LabCommand } from '../lab.ts'
import { crashRandomNodes } from './crashRandomNodes.ts'
import { runMaintenanceOnAllNodes } from './maintenance.ts'

/** The seed for choosing which nodes crash. It equals the default seed of the "Crash many nodes" form. */
const DEFAULT_FAILURE_SEED = 1

/**
 * Returns a DHT lab's entries in the command palette. `maintenanceTitle` is the lab's name for one round of
 * maintenance.
 */
export const createDhtPaletteCommands = (lab: string, maintenanceTitle: string): readonly LabCommand[] => [
  {
    id: `${lab}-fail-half`,
    title: 'Crash half of the nodes',
    run: () => void crashRandomNodes(50, DEFAULT_FAILURE_SEED),
    enabled: hasLiveNode,
  },
  { id: `${lab}-maintain`, title: maintenanceTitle, run: () => void runMaintenanceOnAllNodes(), enabled: hasLiveNode },
]

function hasLiveNode(): boolean {
  const frame = getRunOfMainSession()?.frame
  return frame?.addresses.some((address) => isNodeUp(frame, address)) ?? false
}
