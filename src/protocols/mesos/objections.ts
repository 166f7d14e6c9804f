import type { World } from '../../engine/kernel/world.ts'
import type { ValidationError } from '../../engine/scenario/fault.ts'
import type { ScenarioAction } from '../../engine/scenario/scenario.ts'
import type { MesosAction } from './config.ts'
import { leaderOf } from './leader.ts'
import { demandOf, fits, NOTHING, plus, type Resources, words } from './resources.ts'
import { taskSpecs } from './specs.ts'
import { spellOut } from './spellOut.ts'
import type { FrameworkState, MesosState } from './state.ts'

const because = (text: string): ValidationError[] => [{ path: '', text }]

/** Returns the reasons why a user action cannot be performed in the current state of the cluster. */
export function objections(action: ScenarioAction, world: World<MesosState>): ValidationError[] {
  if (action.do === 'recover') {
    return world.status(String(action.node)) === 'crashed'
      ? []
      : because(`${action.node} cannot recover, because it has not crashed.`)
  }
  if (action.do === 'crash' || action.do === 'fail') {
    return world.status(String(action.node)) === 'up' ? [] : because(`${action.node} is not running at this step.`)
  }
  const own = spellOut(action)
  return own === undefined ? [] : ownObjections(own, world)
}

function ownObjections(action: MesosAction, world: World<MesosState>): ValidationError[] {
  switch (action.do) {
    case 'addAgent':
      return taken(action.agent.name, world)
    case 'addFramework':
      return taken(action.framework.name, world)
    case 'allocate':
    case 'failMaster':
    case 'setWeight':
    case 'setQuota':
      return needsMaster(world)
    case 'removeAgent':
      return [...needsMaster(world), ...needs('agent', action.agent, world)]
    case 'removeFramework':
      return [...needsMaster(world), ...needs('framework', action.framework, world)]
    case 'submit':
    case 'accept':
    case 'decline':
    case 'revive':
    case 'suppress':
    case 'configure':
      return frameworkObjections(action, world)
    case 'finish': {
      const runs = world.addresses.some((address) => {
        const state = world.state(address)
        const found = state?.role === 'agent' && world.status(address) === 'up' ? state.tasks : []
        return found.some(({ framework, task }) => framework === action.framework && task === action.task)
      })
      return runs ? [] : because(`${action.framework}’s ${action.task} is not running at this step.`)
    }
    default:
      return []
  }
}

function taken(name: string, world: World<MesosState>): ValidationError[] {
  return world.status(name) === undefined ? [] : because(`The name ${name} is already in use. Choose another name.`)
}

function needsMaster(world: World<MesosState>): ValidationError[] {
  return world.status(leaderOf(world)) === 'up' ? [] : because('The master is down at this step.')
}

function needs(role: MesosState['role'], name: string, world: World<MesosState>): ValidationError[] {
  const isThere = world.state(name)?.role === role && world.status(name) !== 'stopped'
  return isThere ? [] : because(`There is no ${role} named ${name} at this step.`)
}

type OfFramework = Extract<MesosAction, { do: 'submit' | 'accept' | 'decline' | 'revive' | 'suppress' | 'configure' }>

function frameworkObjections(action: OfFramework, world: World<MesosState>): ValidationError[] {
  const state = world.state(action.framework)
  if (state?.role !== 'framework' || world.status(action.framework) !== 'up') {
    return because(`No framework named ${action.framework} is running at this step.`)
  }
  if (action.do === 'submit') {
    const names = taskSpecs([action.task], Object.keys(state.tasks).length).map(({ name }) => name)
    const twice = names.find((name) => state.tasks[name] !== undefined)
    return twice === undefined
      ? []
      : because(`${action.framework} already has a task named “${twice}”. Choose another name.`)
  }
  if (action.do !== 'accept' && action.do !== 'decline') return []
  if (state.offers.length === 0) return because(`${action.framework} has no open offer at this step.`)
  if (action.do === 'accept') return launchObjections(action, state)
  const offered = new Set(state.offers.flatMap(({ parts }) => parts.map(({ agent }) => agent)))
  const strange = action.agents?.find((agent) => !offered.has(agent))
  return strange === undefined ? [] : because(`Agent ${strange} is not included in any open offer.`)
}

/**
 * Checks that each task is waiting or is a new task with resource amounts, and that the tasks together fit the open
 * offers.
 */
function launchObjections(
  { framework, launches }: Extract<MesosAction, { do: 'accept' }>,
  state: FrameworkState,
): ValidationError[] {
  const left = new Map<string, Resources>()
  for (const { agent, ...part } of state.offers.flatMap(({ parts }) => parts)) {
    left.set(agent, plus(left.get(agent) ?? NOTHING, part))
  }
  const demands = new Map<string, Resources>()
  const named = new Set<string>()
  for (const { task, agent, ...given } of launches) {
    const known = state.tasks[task]
    if ((known !== undefined && known.state !== 'waiting') || named.has(task)) {
      return because(`${framework}’s ${task} is not waiting to be launched at this step.`)
    }
    named.add(task)
    const demand = demandOf(given, known)
    if (demand === undefined) {
      return because(`“${task}” is a new task, so you must specify its CPUs and memory.`)
    }
    const offered = left.get(agent)
    if (offered === undefined) return because(`Agent ${agent} is not included in any open offer.`)
    const together = plus(demands.get(agent) ?? NOTHING, demand)
    if (!fits(together, offered)) {
      return because(
        `The tasks need ${words(together)} on agent ${agent}, but the offer contains only ${words(offered)}.`,
      )
    }
    demands.set(agent, together)
  }
  return []
}
