import { nodeInSentence, type Sentence, say } from '../../engine/kernel/role.ts'
import type { World } from '../../engine/kernel/world.ts'
import { areSeparatedByPartition } from '../../engine/network/partition.ts'
import type { StuckWork } from '../../engine/run/protocol.ts'
import type { ScenarioAction } from '../../engine/scenario/scenario.ts'
import { resourcesLeftUnderQuotaLimit, resourcesMissingForGuarantee } from '../../protocols/mesos/allocator/quota.ts'
import { planTaskLaunches } from '../../protocols/mesos/framework/placement.ts'
import { leadingMasterState, mesosLeaderOf } from '../../protocols/mesos/leader.ts'
import { MAX_MISSED_AGENT_REPORTS } from '../../protocols/mesos/master/agents.ts'
import { activeAgents } from '../../protocols/mesos/master/allocationState.ts'
import { formatShortList } from '../../protocols/mesos/messages.ts'
import { mesosHasPendingWork, unfinishedMesosTasks } from '../../protocols/mesos/progress.ts'
import {
  addResources,
  formatResourceAmount,
  NO_RESOURCES,
  RESOURCE_KINDS,
  resourceAmount,
  resourcesFit,
  subtractResources,
  sumResources,
} from '../../protocols/mesos/resources.ts'
import {
  FIRST_MESOS_MASTER,
  type FrameworkState,
  type FrameworkTask,
  isSameAttempt,
  type MesosNodeState,
  type MesosTaskAttempt,
} from '../../protocols/mesos/state.ts'

type Cluster = World<MesosNodeState>

/**
 * What an explanation of stuck work claims about a framework's tasks. The claim is stored as data, so that it can be
 * compared with what really happened in the run.
 */
type StuckTaskClaim =
  | { readonly kind: 'tasksWait'; readonly framework: string }
  | { readonly kind: 'taskWaits' | 'finishedUnnoticed'; readonly framework: string; readonly task: string }

export interface StuckMesosWork extends StuckWork {
  readonly claim?: StuckTaskClaim | undefined
}

/**
 * Explains, for each framework, why its tasks are unfinished and which actions would help. Returns an empty list while
 * the simulation can still make progress.
 */
export function findStuckMesosWork(world: Cluster): StuckMesosWork[] {
  if (mesosHasPendingWork(world)) return []
  const waiting = world.addresses.map(String).filter((name) => {
    const state = world.state(name)
    return state?.role === 'framework' && world.status(name) !== 'stopped' && unfinishedMesosTasks(state).length > 0
  })
  const [first] = waiting
  if (first === undefined) return []
  if (world.status(mesosLeaderOf(world)) === 'up') return waiting.map((name) => diagnoseFramework(name, world))
  const kept = waiting.find((name) => findUnreportedFinish(name, world) === undefined)
  const claim = kept === undefined ? claimAbout(first, world) : undefined
  const what = claim === undefined ? say`Tasks are waiting` : formatClaim(claim)
  const leader = mesosLeaderOf(world)
  return [{ ...suggestRecovery(leader, say`${what}, because the leading master is down`), claim }]
}

/**
 * Returns a task that has finished on its agent, although its framework does not know that yet. Returns undefined
 * unless this is true of all the framework's unfinished tasks.
 */
function findUnreportedFinish(framework: string, world: Cluster): string | undefined {
  const finished = world.operations
    .filter(({ result }) => (result as { state?: string } | undefined)?.state === 'finished')
    .map(({ description }) => description as MesosTaskAttempt)
  const tasks = unfinishedMesosTasks(world.state(framework) as FrameworkState)
  // A waiting task does not count as finished. Its last attempt may have finished after it was reported lost, but the
  // framework will run it again anyway.
  const hasFinished = ([task, { state, attempt }]: [string, FrameworkTask]) =>
    state !== 'waiting' && finished.some((item) => isSameAttempt(item, { framework, task, attempt }))
  return tasks.every(hasFinished) ? tasks[0]?.[0] : undefined
}

function claimAbout(framework: string, world: Cluster): StuckTaskClaim {
  const task = findUnreportedFinish(framework, world)
  return task === undefined ? { kind: 'tasksWait', framework } : { kind: 'finishedUnnoticed', framework, task }
}

function formatClaim(claim: StuckTaskClaim): Sentence {
  return claim.kind === 'finishedUnnoticed'
    ? say`${nodeInSentence(claim.framework)} does not know that ${claim.task} has finished`
    : say`${nodeInSentence(claim.framework)}’s tasks are waiting`
}

/**
 * Returns why a node is out of contact with the master ("is down"), and the action that fixes it. Returns undefined if
 * it is in contact.
 */
function diagnoseUnreachable(
  name: string,
  world: Cluster,
): { why: string; label: string; action: ScenarioAction } | undefined {
  if (world.status(name) === 'crashed')
    return { why: 'is down', label: `Recover ${name}`, action: { do: 'recover', node: name } }
  return areSeparatedByPartition(world.networkPartition, name, mesosLeaderOf(world))
    ? { why: 'cannot reach the master', label: 'Heal the network', action: { do: 'heal' } }
    : undefined
}

function diagnoseFramework(name: string, world: Cluster): StuckMesosWork {
  const f = world.state(name) as FrameworkState
  const master = leadingMasterState(world)
  const unreachable = diagnoseUnreachable(name, world)
  if (unreachable !== undefined) {
    const claim = claimAbout(name, world)
    return {
      ...withRemedy(
        say`${formatClaim(claim)}, because ${nodeInSentence(name)} ${unreachable.why}`,
        unreachable.label,
        unreachable.action,
      ),
      claim,
    }
  }
  const [task, needs] = unfinishedMesosTasks(f)[0] as [string, FrameworkTask]
  const { state, agent } = needs
  const claim: StuckTaskClaim = { kind: 'taskWaits', framework: name, task }
  const quota = state === 'waiting' ? diagnoseQuota(name, task, world) : undefined
  if (quota !== undefined) return { ...quota, claim }
  const offer = master.offers.find(({ framework }) => framework === name) ?? master.offers[0]
  if (offer !== undefined) return diagnoseOpenOffer(offer.framework, offer.id, world)
  if (state !== 'waiting') {
    const says = say`${nodeInSentence(name)} has received no status update for ${task} on agent ${nodeInSentence(agent ?? '')}`
    const host = diagnoseUnreachable(agent ?? '', world)
    if (host !== undefined) return withRemedy(say`${says}, which ${host.why}`, host.label, host.action)
    // Wait long enough for the agent to report or to be marked dead. Either outcome tells the master the task's status.
    const seconds = ((MAX_MISSED_AGENT_REPORTS + 2) * master.report_us) / 1e6
    return withRemedy(says, 'Wait, then request offers', { do: 'advance', seconds }, { do: 'revive', framework: name })
  }
  if (!f.registered || f.suppressed || master.frameworks[name]?.suppressed !== false) return suggestRevive(name)
  const agents = activeAgents(master)
  if (!agents.some(([, { total }]) => resourcesFit(needs, total)))
    return { ...diagnoseOversizedTask(name, task, world), claim }
  if (agents.some(([, { free }]) => resourcesFit(needs, free))) return diagnoseStarvation(name, world)
  const endless = agents.flatMap(([, { tasks }]) => tasks).find(({ duration_us }) => duration_us === null)
  if (endless === undefined) return suggestRevive(name)
  const { framework } = endless
  const blocked = withRemedy(
    say`${nodeInSentence(name)}’s ${task} is waiting, because ${nodeInSentence(framework)}’s ${endless.task} holds the resources and never ends`,
    `Finish ${endless.task}`,
    { do: 'finish', framework, task: endless.task },
  )
  return { ...blocked, claim }
}

/**
 * Diagnoses a task that fits on an agent but is blocked by its role's quota limit or by the guarantees of other roles.
 */
function diagnoseQuota(name: string, task: string, world: Cluster): StuckWork | undefined {
  const master = leadingMasterState(world)
  const { group, tasks } = world.state(name) as FrameworkState
  const needs = tasks[task] as FrameworkTask
  const left = activeAgents(master).map(([, { total, allocated }]) => subtractResources(total, allocated))
  if (master.scheduler !== undefined || !left.some((available) => resourcesFit(needs, available))) return undefined
  const isIn = (one: string, role: string) => `${one}/`.startsWith(`${role}/`)
  const quotas = Object.entries(master.registry.quotas).map(([role, quota]) => {
    const members = Object.values(master.frameworks).filter((item) => isIn(item.group, role))
    const held = sumResources(members.map(({ allocated }) => allocated))
    return { role, quota, held, missing: resourcesMissingForGuarantee(quota, held) }
  })
  const own = quotas.find(({ role }) => isIn(group, role))
  if (own !== undefined && !resourcesFit(needs, resourcesLeftUnderQuotaLimit(own.quota, own.held))) {
    const says = say`${nodeInSentence(name)}’s ${task} would exceed the quota limit of role ${own.role}`
    const { role, quota } = own
    return withRemedy(says, `Remove the limit for ${role}`, { do: 'setQuota', role, ...quota.guarantee })
  }
  const others = quotas.filter((quota) => quota !== own)
  const spare = subtractResources(
    sumResources(left),
    others.map(({ missing }) => missing).reduce(addResources, NO_RESOURCES),
  )
  const short = RESOURCE_KINDS.filter((kind) => resourceAmount(needs, kind) > resourceAmount(spare, kind))
  const reservingRoles = others.filter(({ missing }) => short.some((kind) => missing[kind] > 0))
  if (reservingRoles.length === 0) return undefined
  const kept = short.map((kind) =>
    formatResourceAmount(kind, sumResources(reservingRoles.map(({ missing }) => missing))[kind] ?? 0),
  )
  const roles = formatShortList(reservingRoles.map(({ role }) => role))
  return withRemedy(
    say`${nodeInSentence(name)}’s ${task} is waiting, because ${kept.join(', ')} is reserved by the quota for ${roles}`,
    `Remove the guarantee for ${roles}`,
    ...reservingRoles.map(({ role, quota }) => ({ do: 'setQuota', role, limit: quota.limit })),
  )
}

/** Diagnoses an unanswered offer, whose resources no other framework can use. */
function diagnoseOpenOffer(framework: string, id: number, world: Cluster): StuckWork {
  const unreachable = diagnoseUnreachable(framework, world)
  if (unreachable !== undefined)
    return withRemedy(
      say`${nodeInSentence(framework)} ${unreachable.why}, so the resources offered to it stay locked`,
      unreachable.label,
      unreachable.action,
    )
  const f = world.state(framework) as FrameworkState
  const held = f.offers.find((offer) => offer.id === id)
  if (held === undefined) {
    const says = say`An offer to ${nodeInSentence(framework)}, or the reply to it, was lost`
    return withRemedy(says, 'Request offers again', { do: 'revive', framework })
  }
  const planned = planTaskLaunches({ ...f, policy: 'greedy' }, held.parts)
  const launches = planned.launches.map(({ task, agent }) => ({ task, agent }))
  const says = say`${nodeInSentence(framework)} has not answered its offer`
  return launches.length > 0
    ? withRemedy(says, 'Launch tasks that fit', { do: 'accept', framework, launches })
    : withRemedy(says, 'Decline the offer', { do: 'decline', framework })
}

function diagnoseOversizedTask(name: string, task: string, world: Cluster): StuckWork {
  const needs = (world.state(name) as FrameworkState).tasks[task] as FrameworkTask
  const unreachable = world.addresses.map(String).find((address) => {
    const state = world.state(address)
    const isActive = leadingMasterState(world).agents[address]?.state === 'active'
    return state?.role === 'agent' && !isActive && resourcesFit(needs, state.total)
  })
  if (unreachable === undefined || world.status(unreachable) === 'stopped')
    return { says: say`${nodeInSentence(name)}’s ${task} is too large for every available agent` }
  const waits = say`${nodeInSentence(name)}’s ${task} is waiting for agent ${nodeInSentence(unreachable)}, which`
  const why = diagnoseUnreachable(unreachable, world)
  if (world.status(unreachable) === 'crashed' && why !== undefined)
    return withRemedy(say`${waits} ${why.why}`, why.label, why.action)
  // An agent stops trying to register after too many unanswered attempts, so it must be restarted.
  const restart = [
    { do: 'crash', node: unreachable },
    { do: 'recover', node: unreachable },
  ]
  return why === undefined
    ? withRemedy(say`${waits} the master has marked dead`, `Restart ${unreachable}`, ...restart)
    : withRemedy(say`${waits} ${why.why}`, `${why.label} and restart ${unreachable}`, why.action, ...restart)
}

/**
 * Diagnoses a framework that starves because higher-ranked frameworks keep declining the offers. The remedy suppresses
 * their offers.
 */
function diagnoseStarvation(name: string, world: Cluster): StuckWork {
  const { frameworks } = leadingMasterState(world)
  const others = Object.keys(frameworks).filter(
    (other) => other !== name && frameworks[other]?.suppressed === false && world.status(other) === 'up',
  )
  if (others.length === 0) return suggestRevive(name)
  const suppress = others.map((framework) => ({ do: 'suppress', framework }))
  const says = say`${nodeInSentence(name)} is starving, because the offers go to other frameworks, which decline them`
  return withRemedy(says, `Offer only to ${name}`, ...suppress, { do: 'revive', framework: name })
}

function suggestRevive(framework: string): StuckWork {
  const says = say`${nodeInSentence(framework)} has waiting tasks but receives no offers`
  return withRemedy(says, 'Request offers again', { do: 'revive', framework })
}

function suggestRecovery(address: string, says: Sentence): StuckWork {
  const label = address === FIRST_MESOS_MASTER ? 'Recover the master' : `Recover ${address}`
  return withRemedy(says, label, { do: 'recover', node: address })
}

function withRemedy(says: Sentence, label: string, ...actions: ScenarioAction[]): StuckWork {
  return { says, remedy: { label, actions } }
}
