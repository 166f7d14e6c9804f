import {
  isMesosLeaderUp,
  isRemovedByMesosLeader,
  leadingMasterState,
  mesosLeaderOf,
} from '../../protocols/mesos/leader.ts'
import type { FrameworkState } from '../../protocols/mesos/state.ts'
import type { MesosWorld } from '../../protocols/mesos/world.ts'
import type { MenuItem } from '../../ui/menus/ContextMenu.tsx'
import { buildNodeMenu, createActionMenuItem } from '../../ui/stage/nodeMenu.ts'
import { showTaskPlacementList } from './answer/draftStore.ts'
import { createAddTaskAction } from './model/additions.ts'
import { findOffersOpenToUser } from './model/openOffers.ts'
import { acceptsMesosActions } from './model/participants.ts'

interface MesosNodeMenuOptions {
  readonly canBuild: boolean
  readonly canPlaceTasks: boolean
  /** Opens the buttons for the size of the agent, or of a framework's tasks. Undefined if the cluster must not change. */
  readonly onResize: ((tasks?: readonly string[]) => void) | undefined
}

/** A menu must have closed and returned the focus before a popup can take it. */
const afterMenuCloses = (open: () => void) => () => void requestAnimationFrame(() => setTimeout(open))

/** Returns the menu items that are currently available for a node. */
export function getMesosNodeMenuItems(node: string, world: MesosWorld, options: MesosNodeMenuOptions): MenuItem[] {
  const state = acceptsMesosActions(world, node) ? world.state(node) : undefined
  const buttons = getMesosNodeButtons(node, world)
  const { onResize } = options
  if (state?.role === 'framework') return [...listFrameworkItems(node, state, world, options), ...buttons]
  if (state?.role === 'master') return node === mesosLeaderOf(world) ? [ALLOCATE, ...buttons] : buttons
  if (state === undefined || onResize === undefined) return buttons
  const hint = 'Change this agent’s CPUs and memory'
  return [{ label: 'Resize', hint, isPrimary: true, run: afterMenuCloses(() => onResize()) }, ...buttons]
}

function listFrameworkItems(
  framework: string,
  { offers, tasks, queue }: FrameworkState,
  world: MesosWorld,
  { canBuild, canPlaceTasks, onResize }: MesosNodeMenuOptions,
): MenuItem[] {
  const items: MenuItem[] = []
  const hasOffer = findOffersOpenToUser(world).some((offer) => offer.framework === framework)
  const isPlacing = canPlaceTasks && hasOffer && queue.length > 0
  if (isPlacing) {
    const run = afterMenuCloses(() => showTaskPlacementList(framework))
    items.push({ label: 'Place tasks', hint: 'Choose an offered agent for each waiting task', isPrimary: true, run })
  }
  if (offers.length > 0)
    items.push(
      createActionMenuItem('Decline offer', 'Return all offered resources to the master', { do: 'decline', framework }),
    )
  if (onResize === undefined) return items
  const addition = createAddTaskAction(world, framework, canBuild)
  items.push({ ...createActionMenuItem('Add task', 'Submit one more task', addition), isPrimary: true })
  const names = Object.keys(tasks)
  if (names.length > 0) {
    const run = afterMenuCloses(() => onResize(names))
    items.push({ label: 'Resize tasks', hint: 'Change the tasks’ CPUs and memory', isPrimary: !isPlacing, run })
  }
  return items
}

const ALLOCATE: MenuItem = createActionMenuItem(
  'Allocate now',
  'Offer the free resources without waiting for the next allocation round',
  { do: 'allocate' },
)

/**
 * Returns the buttons that the inspector shows for a node, such as Crash and Remove. The node's menu has the same
 * items, plus some actions from the action bar below the figure.
 */
export function getMesosNodeButtons(node: string, world: MesosWorld): MenuItem[] {
  const state = world.state(node)
  if (state === undefined || isRemovedByMesosLeader(world, node)) return []
  const { agents, frameworks } = leadingMasterState(world)
  // The master removes a node, so it must be up and know that node.
  const canRemove = isMesosLeaderUp(world) && (agents[node] ?? frameworks[node]) !== undefined
  return buildNodeMenu(world, node, NODE_HINTS[state.role], (crash) => {
    if (state.role === 'master' || !canRemove) return [crash]
    if (state.role === 'agent') {
      const hint = 'Remove this agent from the cluster; its tasks are lost'
      return [crash, createActionMenuItem('Remove', hint, { do: 'removeAgent', agent: node })]
    }
    const hint = 'Remove this framework from the cluster and kill its tasks'
    const remove = createActionMenuItem('Remove', hint, { do: 'removeFramework', framework: node })
    return [crash, remove]
  })
}

const NODE_HINTS = {
  agent: {
    crash: 'The agent’s tasks are lost. The master notices the crash when the agent’s reports stop',
    recover: 'The agent restarts without tasks and registers again',
  },
  framework: {
    crash: 'The framework’s tasks keep running. The master later withdraws its offers to this framework',
    recover: 'The scheduler restarts with the state that it had before the crash',
  },
  master: {
    crash: 'Tasks keep running, but no offers are made without a leading master',
    recover: 'The master restarts and rebuilds its state from the agents and frameworks',
  },
}
