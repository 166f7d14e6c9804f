import type { World } from '../../../engine/kernel/world.ts'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import type { ChordScenario } from '../../../protocols/chord/config.ts'
import type {
  ChordMaintenanceProcedure,
  ChordOperation,
  ChordRoutingMethod,
  ChordState,
} from '../../../protocols/chord/messages.ts'
import { chordSettingsOf, phasesOfMaintenanceRound } from '../../../protocols/chord/settings.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { performAction } from '../../../store/session/performAction.ts'
import { mainView } from '../../../store/view.ts'
import type { MenuItem } from '../../../ui/menus/ContextMenu.tsx'
import { buildNodeMenu, createActionMenuItem } from '../../../ui/stage/nodeMenu.ts'

const HINTS = {
  crash: 'Stop the node without warning its neighbors',
  recover: 'Restart the node with the pointers that it had before the crash',
}

/** The maintenance operations besides stabilize. Each is offered only if the protocol variant has it. */
const MAINTENANCE_ITEMS: Partial<Record<ChordMaintenanceProcedure, Pick<MenuItem, 'label' | 'hint'>>> = {
  fixFingers: { label: 'Fix fingers', hint: 'Refresh every entry of the finger table' },
  checkPredecessor: {
    label: 'Check predecessor',
    hint: 'Ping the predecessor. If it does not reply, set the predecessor pointer to nil.',
  },
  reconcile: { label: 'Reconcile', hint: 'Rebuild this node’s successor list from the list that its successor keeps' },
  update: { label: 'Update', hint: 'Remove dead nodes from the front of the successor list' },
}

/** Returns the items of a node's menu at the current step. */
export function getChordNodeMenuItems(node: DhtId, world: World<ChordState>, scenario: ChordScenario): MenuItem[] {
  const buttons = getChordInspectorActions(node, world)
  if (!isNodeUp(world, node)) return buttons
  const hasNoSuccessor = world.state(node)?.successor === null
  const verbs = new Set(phasesOfMaintenanceRound(chordSettingsOf(scenario)).flat())
  const maintenanceItems = [...verbs].flatMap((verb): MenuItem[] => {
    const item = MAINTENANCE_ITEMS[verb]
    return item ? [{ ...item, disabled: hasNoSuccessor, run: () => performAction({ do: verb, node }) }] : []
  })
  // The first button is "Stabilize", so the other maintenance operations follow it.
  return [...repeatLookupItems(node, world, scenario), ...buttons.toSpliced(1, 0, ...maintenanceItems)]
}

/** Returns only the actions that a chapter's task allows, without hints, so that the menu does not cover the ring. */
export function getChordTaskMenuItems(
  node: DhtId,
  world: World<ChordState>,
  { allowed = [] }: ChordScenario,
): MenuItem[] | undefined {
  const items = getChordInspectorActions(node, world).filter(({ label }) =>
    allowed.some((move) => move.do === label.toLowerCase()),
  )
  return items.length > 0 ? items.map((item) => ({ ...item, hint: undefined })) : undefined
}

/**
 * Returns an item that repeats the node's latest lookup with the other routing method, so that the user can compare the
 * two.
 */
function repeatLookupItems(node: DhtId, world: World<ChordState>, scenario: ChordScenario): MenuItem[] {
  const latest = world.operations.findLast((operation) => operation.node === node)?.description as
    | ChordOperation
    | undefined
  if (latest?.do !== 'lookup') return []
  const { key, routing = chordSettingsOf(scenario).routing } = latest
  const other: ChordRoutingMethod = routing === 'finger' ? 'successor' : 'finger'
  return [
    {
      label: `Look up key ${key} with ${other}s`,
      hint: 'Compare how many hops the lookup takes with finger tables and with successors only',
      run() {
        // Clear the selection. Otherwise the side panel would show the selected node's finger table instead of the two
        // lookups.
        mainView.getState().select(undefined)
        performAction({ do: 'lookup', key, from: node, routing: other })
      },
    },
  ]
}

/** Returns the most common node actions, which the inspector shows as buttons. */
export function getChordInspectorActions(node: DhtId, world: World<ChordState>): MenuItem[] {
  const hasNoSuccessor = world.state(node)?.successor === null
  const stabilizeHint = hasNoSuccessor
    ? 'This node has no successor yet'
    : 'Check for a closer successor, then notify the successor'
  const leaveHint = 'Transfer this node’s keys to its successor, inform its neighbors and leave the ring'
  return buildNodeMenu(world, node, HINTS, (crash) => [
    { ...createActionMenuItem('Stabilize', stabilizeHint, { do: 'stabilize', node }), disabled: hasNoSuccessor },
    createActionMenuItem('Leave', leaveHint, { do: 'leave', node }),
    crash,
  ])
}
