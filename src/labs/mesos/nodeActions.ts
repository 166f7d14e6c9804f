import { isNodeUp } from '../../engine/kernel/world.ts'
import type { FrameworkState } from '../../protocols/mesos/state.ts'
import type { MesosWorld } from '../../protocols/mesos/world.ts'
import type { MenuItem } from '../../ui/menus/ContextMenu.tsx'
import { buildNodeMenu, createActionMenuItem } from '../../ui/stage/nodeMenu.ts'
import { editFrameworkSettings } from './parameters/frameworkSettings.ts'

/** Returns the menu items that are currently available for a node. */
export function getMesosNodeMenuItems(node: string, world: MesosWorld): MenuItem[] {
  const state = isNodeUp(world, node) ? world.state(node) : undefined
  const buttons = getMesosNodeButtons(node, world)
  if (state?.role === 'framework' && state.offers.length > 0) {
    const hint = 'Return all offered resources to the master'
    return [createActionMenuItem('Decline offer', hint, { do: 'decline', framework: node }), ...buttons]
  }
  return state?.role === 'master' ? [ALLOCATE, ...buttons] : buttons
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
  if (state === undefined) return []
  return buildNodeMenu(world, node, NODE_HINTS[state.role], (crash) => {
    if (state.role === 'master') return [crash]
    if (state.role === 'agent') {
      const hint = 'Remove this agent from the cluster; its tasks are lost'
      return [crash, createActionMenuItem('Remove', hint, { do: 'removeAgent', agent: node })]
    }
    const hint = 'Remove this framework from the cluster and kill its tasks'
    const remove = createActionMenuItem('Remove', hint, { do: 'removeFramework', framework: node })
    return [policyItem(node, state), crash, remove]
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

/**
 * Returns the item that switches a framework between manual and automatic scheduling. Switching runs the scenario
 * again.
 */
function policyItem(framework: string, { policy }: FrameworkState): MenuItem {
  const isManual = policy === 'manual'
  return {
    label: isManual ? 'Automatic mode' : 'Manual mode',
    hint: isManual
      ? 'Let the framework’s scheduler answer offers; this restarts the run'
      : 'Answer this framework’s offers yourself; this restarts the run',
    run: () => editFrameworkSettings(framework, 'the scheduling policy', { policy: isManual ? 'greedy' : 'manual' }),
  }
}
