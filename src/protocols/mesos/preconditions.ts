import { isNodeUp } from '../../engine/kernel/world.ts'
import type { ValidationError } from '../../engine/scenario/createExpectedGotError.ts'
import { namesOfItems } from '../../engine/text/collections.ts'
import { listAnswerableOffers } from './answerableOffers.ts'
import { isMesosLeaderUp } from './leader.ts'
import {
  addResources,
  formatResourcesInWords,
  NO_RESOURCES,
  type Resources,
  resourcesFit,
  resourcesNeededForLaunch,
  sumOfferedResourcesByAgent,
} from './resources.ts'
import type { MesosAction } from './scenario/config.ts'
import { parseMesosAction } from './scenario/parseAction.ts'
import { toMesosTaskSpecs } from './scenario/specs.ts'
import { type FrameworkState, findTaskRunningOnAgent, type MesosNodeState, type ReceivedOffer } from './state.ts'
import { hasLiveMesosNodeWhere, type MesosWorld } from './world.ts'

const preconditionError = (text: string): ValidationError[] => [{ path: '', text }]
const errorUnless = (condition: boolean, text: string) => (condition ? [] : preconditionError(text))

/** Returns the reasons why a user action cannot be performed in the current state of the cluster. */
export function checkMesosPreconditions(action: MesosAction, world: MesosWorld): ValidationError[] {
  const status = world.status(String(action.node))
  if (action.do === 'recover')
    return errorUnless(status === 'crashed', `${action.node} cannot recover, because it has not crashed.`)
  if (action.do === 'crash') return errorUnless(status === 'up', `${action.node} is not running at this step.`)
  const mesosAction = parseMesosAction(action)
  return mesosAction === undefined ? [] : checkMesosAction(mesosAction, world)
}

function checkMesosAction(action: MesosAction, world: MesosWorld): ValidationError[] {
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
    case 'finish':
      return errorUnless(
        hasLiveMesosNodeWhere(world, 'agent', (agent) => findTaskRunningOnAgent(agent, action) !== undefined),
        `${action.framework}’s ${action.task} is not running at this step.`,
      )
    default:
      return []
  }
}

function requireUnusedName(name: string, world: MesosWorld): ValidationError[] {
  return errorUnless(world.status(name) === undefined, `The name ${name} is already in use. Choose another name.`)
}

function requireMaster(world: MesosWorld): ValidationError[] {
  return errorUnless(isMesosLeaderUp(world), 'The master is down at this step.')
}

function requireNode(role: MesosNodeState['role'], name: string, world: MesosWorld): ValidationError[] {
  const isPresent = world.state(name)?.role === role && world.status(name) !== 'stopped'
  return errorUnless(isPresent, `There is no ${role} named ${name} at this step.`)
}

export type MesosFrameworkAction = Extract<
  MesosAction,
  { do: 'submit' | 'accept' | 'decline' | 'revive' | 'suppress' | 'configure' }
>

function checkFrameworkAction(action: MesosFrameworkAction, world: MesosWorld): ValidationError[] {
  const state = world.state(action.framework)
  if (state?.role !== 'framework' || !isNodeUp(world, action.framework)) {
    return preconditionError(`No framework named ${action.framework} is running at this step.`)
  }
  if (action.do === 'submit') {
    const names = namesOfItems(toMesosTaskSpecs([action.task], Object.keys(state.tasks).length))
    const duplicate = names.find((name) => state.tasks[name] !== undefined)
    return errorUnless(
      duplicate === undefined,
      `${action.framework} already has a task named “${duplicate}”. Choose another name.`,
    )
  }
  if (action.do !== 'accept' && action.do !== 'decline') return []
  const isOnArrival = action.do === 'accept' && action.on_arrival
  const offers = isOnArrival ? listAnswerableOffers(world, action.framework) : state.offers
  if (offers.length === 0) return preconditionError(`${action.framework} has no open offer at this step.`)
  if (action.do === 'accept') return checkLaunches(action, state, offers)
  const offered = sumOfferedResourcesByAgent(state.offers)
  const notOffered = action.agents?.find((agent) => !offered.has(agent))
  return errorUnless(notOffered === undefined, `Agent ${notOffered} is not included in any open offer.`)
}

/**
 * Checks that the user can launch these tasks. Each must be a waiting task, or a new task whose CPUs and memory are
 * given. Together they must fit into the open offers.
 */
function checkLaunches(
  { framework, launches }: Extract<MesosAction, { do: 'accept' }>,
  state: FrameworkState,
  offers: readonly ReceivedOffer[],
): ValidationError[] {
  const left = sumOfferedResourcesByAgent(offers)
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
        `The tasks need ${formatResourcesInWords(totalDemand)} on agent ${agent}, but the offer contains only ${formatResourcesInWords(offered)}.`,
      )
    }
    demands.set(agent, totalDemand)
  }
  return []
}
