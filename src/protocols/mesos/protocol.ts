import { createCommandInstruction, type KernelInstruction } from '../../engine/kernel/instruction.ts'
import { secondsToMicroseconds } from '../../engine/kernel/time.ts'
import { isNodeUp } from '../../engine/kernel/world.ts'
import { isCommonAction } from '../../engine/run/commonActions.ts'
import type { LabProtocol } from '../../engine/run/protocol.ts'
import { pseudocodeMutationsOf } from '../../engine/scenario/codeMutations.ts'
import type { OwnAction } from '../../engine/scenario/scenario.ts'
import { descendingBy } from '../../engine/text/collections.ts'
import { mesosAgentRole } from './agentRole.ts'
import { announceLeaderToAddedNodes } from './announceLeader.ts'
import type { MesosFact, MesosRole } from './facts.ts'
import { mesosFieldLabels } from './fieldLabels.ts'
import { createFrameworkRole } from './framework/role.ts'
import { createMesosInvariantMonitors } from './invariants/monitors.ts'
import { mesosProperties } from './invariants/properties.ts'
import { hasStandbyMaster, leadingMasterState, mesosLeaderOf } from './leader.ts'
import { getMesosPseudocode } from './listing.ts'
import { createMesosMasterRole } from './master/role.ts'
import {
  formatMesosMessage,
  MESOS_HEARTBEAT_KINDS,
  type MesosCommand,
  type MesosMessage,
  type MesosTimer,
} from './messages.ts'
import { mesosModelCheckSpec } from './modelCheckSpec.ts'
import { mesosMutationFlagsOf } from './mutations.ts'
import { checkMesosPreconditions, type MesosFrameworkAction } from './preconditions.ts'
import { mesosHasPendingWork } from './progress.ts'
import { sumOfferedResourcesByAgent } from './resources.ts'
import { buildMesosResult } from './result.ts'
import type { MesosAction, MesosConfig, MesosScenario } from './scenario/config.ts'
import { mesosScenarioFormat } from './scenario/format.ts'
import { createMesosNodes } from './scenario/initialNodes.ts'
import { parseMesosAction } from './scenario/parseAction.ts'
import {
  createAgentState,
  createFrameworkState,
  secondsToMicrosecondsOrNull,
  toAgentSpec,
  toFrameworkSpec,
  toMesosTaskSpecs,
  toRoleQuota,
} from './scenario/specs.ts'
import { findTaskRunningOnAgent, type MesosNodeState } from './state.ts'
import { type MesosWorld, mesosNodesWithRole } from './world.ts'

export type MesosProtocol = LabProtocol<MesosNodeState, MesosMessage, MesosTimer, MesosCommand, MesosScenario>

const MAX_DELAY_us = secondsToMicroseconds(60)

type MesosInstruction = KernelInstruction<MesosCommand>

/**
 * Returns one set of handlers for all nodes. It passes each event to the master, agent or framework code, depending on
 * `state.role`. The node's address would not tell which, because agents and frameworks can have any name.
 */
function createDispatchingRole(scenario: MesosScenario): MesosRole<MesosNodeState> {
  const flags = mesosMutationFlagsOf(pseudocodeMutationsOf(scenario))
  const roles = {
    master: createMesosMasterRole(flags),
    agent: mesosAgentRole,
    framework: createFrameworkRole(flags),
  } as Record<MesosNodeState['role'], MesosRole<MesosNodeState>>
  return {
    onMessage: (state, message, from, ctx) => roles[state.role].onMessage(state, message, from, ctx),
    onTimer: (state, timer, ctx) => roles[state.role].onTimer(state, timer, ctx),
    onCommand: (state, command, ctx) => roles[state.role].onCommand(state, command, ctx),
    onRecover: (state, ctx) => roles[state.role].onRecover?.(state, ctx),
  }
}

/** The Mesos protocol definition that the engine runs. */
export const mesosProtocol: MesosProtocol = {
  lab: 'mesos',
  format: mesosScenarioFormat,
  suite: mesosProperties,
  listing: (scenario) => getMesosPseudocode(scenario.config),
  behavior: (scenario) => {
    const node = createDispatchingRole(scenario)
    return {
      role: () => node,
      spawn,
      // Real Mesos connections time out, so delays are capped. An unbounded delay would make the run endless.
      transit: (_, network) => Math.min(network.delay(), MAX_DELAY_us),
      isBackground: isMesosBackgroundMessage,
    }
  },
  initialNodes: createMesosNodes,
  instructions: (action, world, { config }) => {
    const mesosAction = parseMesosAction(action)
    return mesosAction === undefined || isCommonAction(mesosAction) ? [] : instructions(mesosAction, world, config)
  },
  label: (message) => formatMesosMessage(message),
  result: buildMesosResult,
  script: {
    skipsAction: shouldSkipMesosAction,
    startupInstructions: (scenario) =>
      createMesosNodes(scenario).map(([address]) => createCommandInstruction(String(address), { do: 'start' })),
    checkPreconditions: checkMesosPreconditions,
  },
  progress: { hasUnfinishedWork: mesosHasPendingWork, afterEvent: announceLeaderToAddedNodes },
  checking: { monitors: createMesosInvariantMonitors, modelCheckSpec: mesosModelCheckSpec },
  display: { fieldLabels: mesosFieldLabels },
  tableFields: ['tasks', 'started'],
}

/**
 * Returns whether a message is periodic or repeated. A run does not wait for such messages, because they never stop.
 */
export function isMesosBackgroundMessage(message: MesosMessage): boolean {
  return MESOS_HEARTBEAT_KINDS.has(message.kind) || ('again' in message && message.again)
}

function spawn(_: unknown, given: MesosCommand): MesosNodeState | undefined {
  if (given.do !== 'start') return undefined
  if (given.agent !== undefined) return createAgentState(given.agent, given.report_us as number)
  return given.framework && createFrameworkState(given.framework)
}

function instructions(action: OwnAction<MesosAction>, world: MesosWorld, config: MesosConfig): MesosInstruction[] {
  const toLeader = (command: MesosCommand) => [createCommandInstruction(mesosLeaderOf(world), command)]
  switch (action.do) {
    case 'addAgent': {
      const { name } = action.agent
      const { report_us } = leadingMasterState(world)
      return startNewNode(name, { do: 'start', agent: toAgentSpec(action.agent), report_us }, world)
    }
    case 'addFramework':
      return startNewNode(
        action.framework.name,
        { do: 'start', framework: toFrameworkSpec(action.framework, config) },
        world,
      )
    case 'removeAgent':
      return toLeader({ do: 'removeAgent', agent: action.agent })
    case 'removeFramework':
      return toLeader({ do: 'removeFramework', framework: action.framework })
    case 'setWeight':
      return toLeader({ do: 'setWeight', role: action.role, weight: action.weight })
    case 'setQuota':
      return toLeader({ do: 'setQuota', role: action.role, quota: toRoleQuota(action) })
    case 'allocate':
      return toLeader({ do: 'allocate' })
    case 'failMaster': {
      const fact: MesosFact = { kind: 'leaderCrashed', hasStandby: hasStandbyMaster(world) }
      return [{ do: 'crash', node: mesosLeaderOf(world), fact }]
    }
    case 'finish':
      return finishTask(action.framework, action.task, world)
    default:
      return frameworkInstructions(action, world)
  }
}

/** Starts a new node. Does nothing if a node with that name already exists. */
function startNewNode(name: string, start: MesosCommand, world: MesosWorld): MesosInstruction[] {
  return world.status(name) === undefined ? [createCommandInstruction(name, start)] : []
}

/**
 * Tells the agent that runs the task to finish it. If several agents run the task, picks the agent with the latest
 * attempt.
 */
function finishTask(framework: string, task: string, world: MesosWorld): MesosInstruction[] {
  const runs = mesosNodesWithRole(world, 'agent').flatMap(([agent, state]) => {
    const run = findTaskRunningOnAgent(state, { framework, task })
    return run && isNodeUp(world, agent) ? [{ agent, attempt: run.attempt }] : []
  })
  const [last] = runs.sort(descendingBy('attempt'))
  return last === undefined ? [] : [createCommandInstruction(last.agent, { do: 'finish', framework, task })]
}

function frameworkInstructions(action: MesosFrameworkAction, world: MesosWorld): MesosInstruction[] {
  const state = world.state(action.framework)
  if (state?.role !== 'framework') return []
  const toFramework = (command: MesosCommand) => [createCommandInstruction(action.framework, command)]
  const refuse_us = 'refuse_s' in action ? secondsToMicrosecondsOrNull(action.refuse_s) : null
  switch (action.do) {
    case 'submit': {
      const tasks = toMesosTaskSpecs([action.task], Object.keys(state.tasks).length)
      return toFramework({ do: 'submit', tasks })
    }
    case 'accept': {
      const launches = action.launches.map(({ duration_s, ...launch }) => ({
        ...launch,
        duration_us: secondsToMicrosecondsOrNull(duration_s),
      }))
      return toFramework({ do: 'accept', launches, refuse_us, ...(action.on_arrival && { isOnArrival: true }) })
    }
    case 'configure':
      return toFramework({ do: 'configure', refuse_us, suppresses: action.suppresses ?? null })
    case 'decline':
      return toFramework({ do: 'decline', agents: action.agents ?? null, refuse_us })
    default:
      return toFramework({ do: action.do })
  }
}

/**
 * Returns true if a scenario's action has nothing to act on and must be skipped. This applies to an `accept` or
 * `decline` when no offer is open, and to the removal of a node that is not registered.
 */
function shouldSkipMesosAction(action: MesosAction, world: MesosWorld): true | undefined {
  const mesosAction = parseMesosAction(action)
  return mesosAction === undefined || hasTarget(mesosAction, world) ? undefined : true
}

function hasTarget(action: MesosAction, world: MesosWorld): boolean {
  const isRegistered = (entry: { readonly state: string } | undefined) =>
    entry !== undefined && entry.state !== 'removed'
  switch (action.do) {
    case 'accept':
      return action.on_arrival === true || offeredAgents(action.framework, world).length > 0
    case 'decline':
      return offeredAgents(action.framework, world).some((agent) => action.agents?.includes(agent) ?? true)
    case 'removeAgent':
      return isRegistered(leadingMasterState(world).agents[action.agent])
    case 'removeFramework':
      return isRegistered(leadingMasterState(world).frameworks[action.framework])
    default:
      return true
  }
}

function offeredAgents(framework: string, world: MesosWorld): string[] {
  const state = world.state(framework)
  return state?.role === 'framework' ? [...sumOfferedResourcesByAgent(state.offers).keys()] : []
}
