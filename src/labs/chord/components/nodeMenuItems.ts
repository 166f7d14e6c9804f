import type { World } from '../../../engine/kernel/world.ts'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import { areSeparatedByPartition } from '../../../engine/network/partition.ts'
import { findContactInOtherRing, findSideOfNode } from '../../../protocols/chord/checks/partitionSides.ts'
import type { ChordScenario } from '../../../protocols/chord/config.ts'
import type {
  ChordMaintenanceProcedure,
  ChordOperation,
  ChordRoutingMethod,
  ChordState,
} from '../../../protocols/chord/messages.ts'
import { chordSettingsOf, phasesOfMaintenanceRound } from '../../../protocols/chord/settings.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { formatKeyId } from '../../../protocols/dht/notation.ts'
import { performAction } from '../../../store/session/performAction.ts'
import { useSidebar } from '../../../store/sidebar.ts'
import { mainView } from '../../../store/view.ts'
import type { MenuItem } from '../../../ui/menus/ContextMenu.tsx'
import { asPrimaryItem, buildNodeMenu, createActionMenuItem } from '../../../ui/stage/nodeMenu.ts'
import { findLookupToVary, type VariedLookup } from '../model/ringGestures.ts'
import { sidesOf } from '../model/ringTruth.ts'
import type { ChordFrame } from '../typedRun.ts'
import { listPartitionMenuItems } from './partitionEntries.ts'

/** A menu has at most eight entries, and the stage adds "Move along the ring". The action bar can partition too. */
const MAX_ITEMS = 7

const HINTS = {
  crash: 'Stop the node without warning its neighbors',
  recover: 'Restart the node with the pointers that it had before the crash',
}

/** The maintenance operations besides stabilize. Each is offered only if the protocol variant has it. */
const MAINTENANCE_ITEMS: Partial<Record<ChordMaintenanceProcedure, { label: string; hint: string }>> = {
  fixFingers: { label: 'Fix fingers', hint: 'Refresh every entry of the finger table' },
  checkPredecessor: {
    label: 'Check predecessor',
    hint: 'Ping the predecessor. If it does not reply, set the predecessor pointer to nil.',
  },
  reconcile: { label: 'Reconcile', hint: 'Rebuild this node’s successor list from the list that its successor keeps' },
  update: { label: 'Update', hint: 'Remove dead nodes from the front of the successor list' },
}

/** Returns the items of a node's menu at the current step. */
export function getChordNodeMenuItems(node: DhtId, world: ChordFrame, scenario: ChordScenario): MenuItem[] {
  const actions = getChordInspectorActions(node, world)
  if (!isNodeUp(world, node)) return actions
  const buttons = actions.map((item) => (item.isPrimary ? withDeselection(item) : item))
  const hasNoSuccessor = world.state(node)?.successor === null
  const verbs = new Set(phasesOfMaintenanceRound(chordSettingsOf(scenario)).flat())
  // Update only affects a successor that is down, and reconcile needs a reply from the successor, so one entry is enough.
  verbs.delete(isSuccessorReachable(node, world) ? 'update' : 'reconcile')
  const maintenanceItems = [...verbs].flatMap((verb): MenuItem[] => {
    const item = MAINTENANCE_ITEMS[verb]
    if (item === undefined) return []
    return [{ ...createActionMenuItem(item.label, item.hint, { do: verb, node }), disabled: hasNoSuccessor }]
  })
  const rejoin = scenario.config.autoRepair ? createRejoinItem(node, world) : undefined
  return [
    ...listLookupItems(node, world, scenario).map(asPrimaryItem),
    ...buttons.filter(({ isPrimary }) => isPrimary),
    // Stabilization cannot lead a node to another ring.
    ...(rejoin ? [rejoin] : buttons.filter(({ isPrimary }) => !isPrimary)),
    ...maintenanceItems,
    ...listPartitionMenuItems(node, world).map(withDeselection),
  ].slice(0, MAX_ITEMS)
}

/** Returns undefined unless the node can reach a ring to which its successors do not lead. */
function createRejoinItem(node: DhtId, frame: ChordFrame): MenuItem | undefined {
  const side = findSideOfNode(sidesOf(frame), node)
  const via = side && findContactInOtherRing(side, node)
  if (via === undefined) return undefined
  const join = { do: 'join', node, via }
  // Only a node without a successor may join, so any other node restarts.
  const actions = frame.state(node)?.successor === null ? [join] : [{ do: 'crash', node }, join]
  const hint = 'Restart the node without its pointers, and let it join the ring'
  return { label: 'Join again', hint, action: join, run: () => performAction(actions) }
}

/** After a fault, the card turns from the selected node to the nodes whose beliefs have become wrong. */
const withDeselection = (item: MenuItem): MenuItem => ({
  ...item,
  run() {
    // The State tab keeps the node, because it has the button that recovers it.
    if (useSidebar.getState().pane !== 'State') mainView.getState().select(undefined)
    item.run()
  },
})

function isSuccessorReachable(node: DhtId, world: ChordFrame): boolean {
  const successor = world.state(node)?.successor
  return (
    successor == null ||
    (isNodeUp(world, successor) && !areSeparatedByPartition(world.networkPartition, node, successor))
  )
}

/** Returns an item that looks up the key of the latest request from this node, or repeats the node's lookup of that key. */
function listLookupItems(node: DhtId, frame: ChordFrame, scenario: ChordScenario): MenuItem[] {
  const lookup = findLookupToVary(frame, scenario.config.bits)
  if (lookup === undefined || frame.state(node)?.successor === null) return []
  const hint = `Start a lookup of key ${formatKeyId(lookup.key, scenario.config.notation)} at this node`
  return [
    createRepeatLookupItem(node, lookup.key, frame, scenario) ??
      createLookupItem('Look up from here', hint, { ...lookup, from: node }),
  ]
}

function createLookupItem(label: string, hint: string, action: VariedLookup): MenuItem {
  return {
    label,
    hint,
    action,
    run() {
      // Otherwise the side panel would keep the selected node's finger table instead of following the lookup.
      mainView.getState().select(undefined)
      performAction(action)
    },
  }
}

/**
 * Returns an item that repeats the node's latest lookup with the other routing method, so that the user can compare the
 * two. Returns undefined unless that lookup was for `key`.
 */
function createRepeatLookupItem(
  node: DhtId,
  key: DhtId,
  world: World<ChordState>,
  scenario: ChordScenario,
): MenuItem | undefined {
  const latest = world.operations.findLast((operation) => operation.node === node)?.description as
    | ChordOperation
    | undefined
  if (latest?.do !== 'lookup' || latest.key !== key) return undefined
  const { routing = chordSettingsOf(scenario).routing } = latest
  const other: ChordRoutingMethod = routing === 'finger' ? 'successor' : 'finger'
  const hint = 'Compare how many hops the lookup takes with finger tables and with successors only'
  return createLookupItem(`Look up key ${formatKeyId(key, scenario.config.notation)} with ${other}s`, hint, {
    do: 'lookup',
    key,
    from: node,
    routing: other,
  })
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
    crash,
    { ...createActionMenuItem('Leave', leaveHint, { do: 'leave', node }), isPrimary: true },
  ])
}
