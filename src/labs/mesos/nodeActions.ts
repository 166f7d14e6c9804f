import type { World } from '../../engine/kernel/world.ts'
import type { FrameworkState, MesosState } from '../../protocols/mesos/state.ts'
import { performAction } from '../../store/session/performAction.ts'
import type { MenuItem } from '../../ui/menus/ContextMenu.tsx'
import { editFrameworkSettings } from './parameters/frameworkSettings.ts'

/** Returns the menu items that are currently available for a node. */
export function getMesosNodeMenu(node: string, world: World<MesosState>): MenuItem[] {
  const state = world.status(node) === 'up' ? world.state(node) : undefined
  const buttons = getMesosNodeButtons(node, world)
  if (state?.role === 'framework') return [...getOfferItems(node, state), ...buttons]
  return state?.role === 'master' ? [ALLOCATE, ...buttons] : buttons
}

const ALLOCATE: MenuItem = {
  label: 'Allocate now',
  hint: 'Offer the free resources without waiting for the next allocation round',
  run: () => performAction({ do: 'allocate' }),
}

/** Returns the inspector's buttons for a node: its menu items without those that also appear below the figure. */
export function getMesosNodeButtons(node: string, world: World<MesosState>): MenuItem[] {
  const state = world.state(node)
  if (state === undefined || world.status(node) === 'stopped') return []
  if (world.status(node) !== 'up') {
    return [{ label: 'Recover', hint: RECOVER_HINTS[state.role], run: () => performAction({ do: 'recover', node }) }]
  }
  const crash = { label: 'Crash', hint: crashHint(state), run: () => performAction({ do: 'crash', node }) }
  switch (state.role) {
    case 'master':
      return [crash]
    case 'agent':
      return [
        crash,
        {
          label: 'Remove',
          hint: 'Remove this agent from the cluster; its tasks are lost',
          run: () => performAction({ do: 'removeAgent', agent: node }),
        },
      ]
    case 'framework':
      return [policyItem(node, state), crash, removeFrameworkItem(node)]
  }
}

const RECOVER_HINTS: Readonly<Record<MesosState['role'], string>> = {
  agent: 'The agent restarts without tasks and registers again',
  framework: 'The scheduler restarts with the state that it had before the crash',
  master: 'The master restarts and rebuilds its state from the agents and frameworks',
}

function crashHint({ role }: MesosState): string {
  if (role === 'agent') return 'The agent’s tasks are lost. The master notices the crash when the agent’s reports stop'
  return role === 'framework'
    ? 'The framework’s tasks keep running. The master later withdraws its offers to this framework'
    : 'Tasks keep running, but no offers are made without a leading master'
}

function getOfferItems(framework: string, { offers }: FrameworkState): MenuItem[] {
  if (offers.length === 0) return []
  return [
    {
      label: 'Decline offer',
      hint: 'Return all offered resources to the master',
      run: () => performAction({ do: 'decline', framework }),
    },
  ]
}

/**
 * Returns the item that switches a framework between manual and automatic scheduling. Switching runs the scenario
 * again.
 */
function policyItem(framework: string, { policy }: FrameworkState): MenuItem {
  return policy === 'manual'
    ? {
        label: 'Automatic mode',
        hint: 'Let the framework’s scheduler answer offers; this restarts the run',
        run: () => editFrameworkSettings(framework, 'the scheduling policy', { policy: 'greedy' }),
      }
    : {
        label: 'Manual mode',
        hint: 'Answer this framework’s offers yourself; this restarts the run',
        run: () => editFrameworkSettings(framework, 'the scheduling policy', { policy: 'manual' }),
      }
}

function removeFrameworkItem(framework: string): MenuItem {
  return {
    label: 'Remove',
    hint: 'Remove this framework from the cluster and kill its tasks',
    run: () => performAction({ do: 'removeFramework', framework }),
  }
}
