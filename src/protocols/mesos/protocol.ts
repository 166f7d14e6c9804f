import type { KernelInstruction } from '../../engine/kernel/instruction.ts'
import type { Role } from '../../engine/kernel/role.ts'
import { fromSeconds } from '../../engine/kernel/time.ts'
import type { World } from '../../engine/kernel/world.ts'
import type { LabProtocol } from '../../engine/run/protocol.ts'
import { codeVariantOf } from '../../engine/scenario/bends.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import { agentRole } from './agent/role.ts'
import { linesOf } from './bends.ts'
import type { MesosAction, MesosConfig } from './config.ts'
import { crashWords } from './crashWords.ts'
import { exploring } from './exploring.ts'
import { fieldLabels } from './fieldLabels.ts'
import { mesosFormat } from './format.ts'
import { frameworkRole } from './framework/role.ts'
import { bookOf, leaderOf } from './leader.ts'
import { mesosListing } from './listing.ts'
import { masterRole } from './master/role.ts'
import { label, type MesosCommand, type MesosMessage, type MesosTimer } from './messages.ts'
import { monitors } from './monitors.ts'
import { objections } from './objections.ts'
import { parameters } from './parameters.ts'
import { population } from './population.ts'
import { unfinished } from './progress.ts'
import { mesosProperties } from './properties.ts'
import { result } from './result.ts'
import { skipsAction } from './skipsAction.ts'
import { agentSpec, frameworkSpec, newAgent, newFramework, quotaSpec, taskSpecs } from './specs.ts'
import { spellOut } from './spellOut.ts'
import type { MesosState } from './state.ts'
import { stuck } from './stuck.ts'

export type MesosProtocol = LabProtocol<MesosState, MesosMessage, MesosTimer, MesosCommand>
type MesosRole = Role<MesosState, MesosMessage, MesosTimer, MesosCommand>
/** Periodic messages. The run does not wait for them, because they never stop. */
const MAINTENANCE: ReadonlySet<MesosMessage['kind']> = new Set(['report', 'heartbeat', 'alive', 'registry'])
const LONGEST_DELAY_us = fromSeconds(60)

type Do = KernelInstruction<MesosCommand>

/**
 * Returns a role that dispatches on `state.role`. The address cannot determine the role, because agents and frameworks
 * may join under any name.
 */
function nodeOf(scenario: Scenario): MesosRole {
  const lines = linesOf(codeVariantOf(scenario))
  const roles = {
    master: masterRole(lines) as MesosRole,
    agent: agentRole as MesosRole,
    framework: frameworkRole(lines) as MesosRole,
  } as const
  return {
    onMessage: (state, message, from, ctx) => roles[state.role].onMessage(state, message, from, ctx),
    onTimer: (state, timer, ctx) => roles[state.role].onTimer(state, timer, ctx),
    onCommand: (state, command, ctx) => roles[state.role].onCommand(state, command, ctx),
    onRecover: (state, ctx) => roles[state.role].onRecover?.(state, ctx),
  }
}

/** The Mesos protocol definition that the engine runs. */
export const mesos: MesosProtocol = {
  lab: 'mesos',
  lessonStartsAt: 'offer',
  format: mesosFormat,
  suite: mesosProperties,
  monitors,
  fieldLabels,
  skipsAction,
  modelCheckSpec: exploring,
  listing: (scenario) => mesosListing(scenario.config as MesosConfig),
  parameters,
  behavior: (scenario) => {
    const node = nodeOf(scenario)
    return {
      role: () => node,
      spawn,
      // Real Mesos connections time out, so delays are capped. An unbounded delay would make the run endless.
      transit: (_, network) => Math.min(network.delay(), LONGEST_DELAY_us),
      isBackground: isMaintenance,
    }
  },
  initialNodes: population,
  startupInstructions: (scenario) => population(scenario).map(([address]) => command(String(address), { do: 'start' })),
  instructions: (action, world, { config }) => {
    const own = spellOut(action)
    return own === undefined ? [] : instructions(own, world, config as MesosConfig)
  },
  checkPreconditions: objections,
  hasUnfinishedWork: unfinished,
  stuck,
  label,
  explainCrash: (node, world) => crashWords(String(node), world),
  // A new master repeats its announcement to the nodes that have not registered.
  isLossRoutine: (message) => message.kind === 'newMaster' || isMaintenance(message),
  result,
}

function isMaintenance(message: MesosMessage): boolean {
  return MAINTENANCE.has(message.kind) || ('again' in message && message.again)
}

function spawn(_: unknown, { ...given }: MesosCommand): MesosState | undefined {
  if (given.do !== 'start') return undefined
  if (given.agent !== undefined) return newAgent(given.agent, given.report_us as number)
  return given.framework && newFramework(given.framework)
}

const command = (address: string, given: MesosCommand): Do => ({
  do: 'command',
  node: address,
  command: given,
})

function instructions(action: MesosAction, world: World<MesosState>, config: MesosConfig): Do[] {
  switch (action.do) {
    case 'addAgent': {
      const { name } = action.agent
      const { report_us } = bookOf(world)
      return added(name, { do: 'start', agent: agentSpec(action.agent), report_us }, world)
    }
    case 'addFramework':
      return added(action.framework.name, { do: 'start', framework: frameworkSpec(action.framework, config) }, world)
    case 'removeAgent':
      return [command(leaderOf(world), { do: 'removeAgent', agent: action.agent })]
    case 'removeFramework':
      return [command(leaderOf(world), { do: 'removeFramework', framework: action.framework })]
    case 'setWeight':
      return [command(leaderOf(world), { do: 'setWeight', role: action.role, weight: action.weight })]
    case 'setQuota':
      return [command(leaderOf(world), { do: 'setQuota', role: action.role, quota: quotaSpec(action) })]
    case 'allocate':
      return [command(leaderOf(world), { do: 'allocate' })]
    case 'failMaster':
      return [{ do: 'crash', node: leaderOf(world), note: { says: crashWords(leaderOf(world), world) } }]
    case 'finish':
      return finish(action.framework, action.task, world)
    default:
      return toFramework(action, world)
  }
}

/** Starts a new node. Does nothing if a node with that name already exists. */
function added(name: string, start: MesosCommand, world: World<MesosState>): Do[] {
  return world.status(name) === undefined ? [command(name, start)] : []
}

/**
 * Tells the agent that runs the task to finish it. If several agents run the task, picks the agent with the latest
 * attempt.
 */
function finish(framework: string, task: string, world: World<MesosState>): Do[] {
  const runs = world.addresses.flatMap((address) => {
    const state = world.state(address)
    if (state?.role !== 'agent' || world.status(address) !== 'up') return []
    const run = state.tasks.find((one) => one.framework === framework && one.task === task)
    return run === undefined ? [] : [{ agent: String(address), attempt: run.attempt }]
  })
  const [last] = runs.sort((a, b) => b.attempt - a.attempt)
  return last === undefined ? [] : [command(last.agent, { do: 'finish', framework, task })]
}

type ToFramework = Extract<MesosAction, { do: 'submit' | 'accept' | 'decline' | 'revive' | 'suppress' | 'configure' }>

function toFramework(action: ToFramework, world: World<MesosState>): Do[] {
  const state = world.state(action.framework)
  if (state?.role !== 'framework') return []
  const refuse_us = 'refuse_s' in action && action.refuse_s !== undefined ? fromSeconds(action.refuse_s) : null
  switch (action.do) {
    case 'submit': {
      const tasks = taskSpecs([action.task], Object.keys(state.tasks).length)
      return [command(action.framework, { do: 'submit', tasks })]
    }
    case 'accept': {
      const launches = action.launches.map(({ duration_s, ...launch }) => ({
        ...launch,
        duration_us: duration_s === undefined ? null : fromSeconds(duration_s),
      }))
      return [command(action.framework, { do: 'accept', launches, refuse_us })]
    }
    case 'configure':
      return [command(action.framework, { do: 'configure', refuse_us, suppresses: action.suppresses ?? null })]
    case 'decline':
      return [command(action.framework, { do: 'decline', agents: action.agents ?? null, refuse_us })]
    default:
      return [command(action.framework, { do: action.do })]
  }
}
