import type { AmpleSetContext } from '../../../engine/checker/modelCheckSpec.ts'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import { initialLeadingMasterState } from '../leader.ts'
import { openOffersTo } from '../master/allocationState.ts'
import type { MesosMessage, MesosTimer } from '../messages.ts'
import type { MesosAction, MesosScenario } from '../scenario/config.ts'
import {
  type AgentState,
  type FrameworkState,
  findTaskAttempt,
  type MesosMasterState,
  type MesosNodeState,
} from '../state.ts'

export type MesosModelCheckContext = AmpleSetContext<MesosNodeState, MesosMessage, MesosTimer, MesosAction>

/** The actions that cannot make a node fail, lose a message or withdraw an offer. */
const FAULTLESS_ACTIONS: ReadonlySet<string> = new Set([
  'submit',
  'accept',
  'decline',
  'finish',
  'revive',
  'suppress',
  'configure',
  'allocate',
  'setWeight',
  'addAgent',
  'addFramework',
])

/**
 * Whether the scenario has one master that makes ordinary offers, no offer timeout and no crashes or network faults.
 */
export function isOneMasterScenarioWithoutFaults({ config, actions, network }: MesosScenario): boolean {
  const { masters, scheduler, offer_timeout_s } = config
  return (
    masters === 1 &&
    scheduler === 'mesos' &&
    offer_timeout_s === undefined &&
    network.loss + network.duplication === 0 &&
    actions.every((action) => FAULTLESS_ACTIONS.has(action.do))
  )
}

/**
 * Whether no message is in flight and every node's state matches the master's record of that node. If so, reports and
 * heartbeats change nothing, and the master's state describes all running tasks and open offers.
 */
export function doAllNodesAgreeWithMaster({ world, messages }: MesosModelCheckContext): boolean {
  if (messages.length > 0) return false
  const master = initialLeadingMasterState(world)
  return world.addresses.every((address) => {
    const node = world.state(address) as MesosNodeState
    if (!isNodeUp(world, address)) return false
    if (node.role === 'master') return (node.registrationWait?.timeout ?? null) === null
    return node.role === 'agent'
      ? doesAgentAgree(String(address), node, master)
      : doesFrameworkAgree(String(address), node, master)
  })
}

function doesAgentAgree(name: string, agent: AgentState, master: MesosMasterState): boolean {
  const entry = master.agents[name]
  return (
    agent.registered &&
    agent.updates.length === 0 &&
    entry?.state === 'active' &&
    entry.silent <= 1 &&
    entry.tasks.length === agent.tasks.length &&
    entry.tasks.every((task) => task.state === 'running' && findTaskAttempt(agent.tasks, task))
  )
}

function doesFrameworkAgree(name: string, framework: FrameworkState, master: MesosMasterState): boolean {
  const entry = master.frameworks[name]
  const open = openOffersTo(master, name)
  return (
    framework.registered &&
    framework.thinking === undefined &&
    entry?.connected === true &&
    entry.silent <= 1 &&
    entry.wishes === framework.wishes &&
    open.length === framework.offers.length &&
    open.every(({ id }) => framework.offers.some((held) => held.id === id)) &&
    Object.entries(framework.tasks).every(([task, { state, agent }]) =>
      state === 'running'
        ? master.agents[agent as string]?.tasks.some((other) => other.framework === name && other.task === task)
        : state !== 'staging',
    )
  )
}
