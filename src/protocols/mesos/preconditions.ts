import type { World } from '../../engine/kernel/world.ts'
import type { ScenarioAction } from '../../engine/scenario/scenario.ts'
import type { ValidationError } from '../../engine/scenario/validationError.ts'
import { mesosLeaderOf } from './leader.ts'
import {
  addResources,
  formatResources,
  NO_RESOURCES,
  type Resources,
  resourcesFit,
  resourcesNeededForLaunch,
} from './resources.ts'
import type { MesosAction } from './scenario/config.ts'
import { parseMesosAction } from './scenario/parseAction.ts'
import { toMesosTaskSpecs } from './scenario/specs.ts'
import type { FrameworkState, MesosNodeState } from './state.ts'

const preconditionError = (text: string): ValidationError[] => [{ path: '', text }]

/** Returns the reasons why a user action cannot be performed in the current state of the cluster. */
export function checkMesosPreconditions(action: ScenarioAction, world: World<MesosNodeState>): ValidationError[] {
  if (action.do === 'recover') {
    return world.status(String(action.node)) === 'crashed'
      ? []
      : preconditionError(`${action.node} cannot recover, because it has not crashed.`)
  }
  if (action.do === 'crash' || action.do === 'fail') {
    return world.status(String(action.node)) === 'up'
      ? []
      : preconditionError(`${action.node} is not running at this step.`)
  }
  const mesosAction = parseMesosAction(action)
  return mesosAction === undefined ? [] : checkMesosAction(mesosAction, world)
}

function checkMesosAction(action: MesosAction, world: World<MesosNodeState>): ValidationError[] {
  switch (action.do) {
    case 'addAgent':
      return requireUnusedName(action.agent.name, world)
    case 'addFramework':
      return requireUnusedName(action.framework.name, world)
    case 'allocate':
    case 'failMaster':
    case 'setWeight':
    case 'setQuota':
      return requireMaster(world)
    case 'removeAgent':
      return [...requireMaster(world), ...requireNode('agent', action.agent, world)]
    case 'removeFramework':
      return [...requireMaster(world), ...requireNode('framework', action.framework, world)]
    case 'submit':
    case 'accept':
    case 'decline':
    case 'revive':
    case 'suppress':
    case 'configure':
      return checkFrameworkAction(action, world)
    case 'finish': {
      const runs = world.addresses.some((address) => {
        const state = world.state(address)
        const found = state?.role === 'agent' && world.status(address) === 'up' ? state.tasks : []
        return found.some(({ framework, task }) => framework === action.framework && task === action.task)
      })
      return runs ? [] : preconditionError(`${action.framework}’s ${action.task} is not running at this step.`)
    }
    default:
      return []
  }
}

function requireUnusedName(name: string, world: World<MesosNodeState>): ValidationError[] {
  return world.status(name) === undefined
    ? []
    : preconditionError(`The name ${name} is already in use. Choose another name.`)
}

function requireMaster(world: World<MesosNodeState>): ValidationError[] {
  return world.status(mesosLeaderOf(world)) === 'up' ? [] : preconditionError('The master is down at this step.')
}

function requireNode(role: MesosNodeState['role'], name: string, world: World<MesosNodeState>): ValidationError[] {
  const isPresent = world.state(name)?.role === role && world.status(name) !== 'stopped'
  return isPresent ? [] : preconditionError(`There is no ${role} named ${name} at this step.`)
}

export type MesosFrameworkAction = Extract<
  MesosAction,
  { do: 'submit' | 'accept' | 'decline' | 'revive' | 'suppress' | 'configure' }
>

function checkFrameworkAction(action: MesosFrameworkAction, world: World<MesosNodeState>): ValidationError[] {
  const state = world.state(action.framework)
  if (state?.role !== 'framework' || world.status(action.framework) !== 'up') {
    return preconditionError(`No framework named ${action.framework} is running at this step.`)
  }
  if (action.do === 'submit') {
    const names = toMesosTaskSpecs([action.task], Object.keys(state.tasks).length).map(({ name }) => name)
    const duplicate = names.find((name) => state.tasks[name] !== undefined)
    return duplicate === undefined
      ? []
      : preconditionError(`${action.framework} already has a task named “${duplicate}”. Choose another name.`)
  }
  if (action.do !== 'accept' && action.do !== 'decline') return []
  if (state.offers.length === 0) return preconditionError(`${action.framework} has no open offer at this step.`)
  if (action.do === 'accept') return checkLaunches(action, state)
  const offered = new Set(state.offers.flatMap(({ parts }) => parts.map(({ agent }) => agent)))
  const notOffered = action.agents?.find((agent) => !offered.has(agent))
  return notOffered === undefined ? [] : preconditionError(`Agent ${notOffered} is not included in any open offer.`)
}

/**
 * Checks that the user can launch these tasks. Each must be a waiting task, or a new task whose CPUs and memory are
 * given. Together they must fit into the open offers.
 */
function checkLaunches(
  { framework, launches }: Extract<MesosAction, { do: 'accept' }>,
  state: FrameworkState,
): ValidationError[] {
  const left = new Map<string, Resources>()
  for (const { agent, ...part } of state.offers.flatMap(({ parts }) => parts)) {
    left.set(agent, addResources(left.get(agent) ?? NO_RESOURCES, part))
  }
  const demands = new Map<string, Resources>()
  const named = new Set<string>()
  for (const { task, agent, ...given } of launches) {
    const known = state.tasks[task]
    if ((known !== undefined && known.state !== 'waiting') || named.has(task)) {
      return preconditionError(`${framework}’s ${task} is not waiting to be launched at this step.`)
    }
    named.add(task)
    const demand = resourcesNeededForLaunch(given, known)
    if (demand === undefined) {
      return preconditionError(`“${task}” is a new task, so you must specify its CPUs and memory.`)
    }
    const offered = left.get(agent)
    if (offered === undefined) return preconditionError(`Agent ${agent} is not included in any open offer.`)
    const totalDemand = addResources(demands.get(agent) ?? NO_RESOURCES, demand)
    if (!resourcesFit(totalDemand, offered)) {
      return preconditionError(
        `The tasks need ${formatResources(totalDemand)} on agent ${agent}, but the offer contains only ${formatResources(offered)}.`,
      )
    }
    demands.set(agent, totalDemand)
  }
  return []
}
