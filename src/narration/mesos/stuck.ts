import { isNodeCrashed, isNodeUp } from '../../engine/kernel/world.ts'
import type { Sentence } from '../../engine/record/stepNote.ts'
import type { BlockedWorkExplanation } from '../../engine/run/protocol.ts'
import { findById, withoutItem } from '../../engine/text/collections.ts'
import { resourcesLeftUnderQuotaLimit, resourcesMissingForGuarantee } from '../../protocols/mesos/allocator/quota.ts'
import { planTaskLaunches } from '../../protocols/mesos/framework/placement.ts'
import {
  isMesosLeaderUp,
  isPartitionedFromMesosLeader,
  leadingMasterState,
  mesosLeaderOf,
} from '../../protocols/mesos/leader.ts'
import { MAX_MISSED_AGENT_REPORTS } from '../../protocols/mesos/master/agents.ts'
import { activeAgents, openOffersTo } from '../../protocols/mesos/master/allocationState.ts'
import { formatTruncatedNameList } from '../../protocols/mesos/messages.ts'
import { mesosHasPendingWork, unfinishedMesosTasks } from '../../protocols/mesos/progress.ts'
import {
  formatAmountInWords,
  RESOURCE_KINDS,
  type Resources,
  resourceAmount,
  resourcesFit,
  subtractResources,
  sumResources,
} from '../../protocols/mesos/resources.ts'
import { getMesosOperationsAbout } from '../../protocols/mesos/result.ts'
import type { MesosActionInput } from '../../protocols/mesos/scenario/config.ts'
import {
  FIRST_MESOS_MASTER_NAME,
  type FrameworkTask,
  findTaskAttempt,
  isWithinMesosRole,
} from '../../protocols/mesos/state.ts'
import { frameworkStateOf, type MesosWorld, mesosNodesWithRole } from '../../protocols/mesos/world.ts'
import { HEAL_NETWORK_REMEDY } from '../explanation.ts'
import { nodeInSentence, say } from '../sentence.ts'
import { formatMesosTask, formatMesosTaskAfterOwner } from './taskLabels.ts'

/**
 * The statement that an explanation makes about a framework's unfinished tasks, such as "task 1 is waiting". It is
 * stored as data, so that tests can compare it with the run.
 */
type StuckTaskClaim =
  | { readonly kind: 'tasksWait'; readonly framework: string }
  | { readonly kind: 'taskWaits' | 'finishedUnnoticed'; readonly framework: string; readonly task: string }

export interface StuckMesosTaskDiagnosis extends BlockedWorkExplanation {
  readonly claim?: StuckTaskClaim
}

/**
 * Explains, for each framework, why its tasks are unfinished and which actions would help. Returns an empty list while
 * the simulation can still make progress.
 */
export function diagnoseStuckMesosTasks(world: MesosWorld): StuckMesosTaskDiagnosis[] {
  if (mesosHasPendingWork(world)) return []
  const waiting = mesosNodesWithRole(world, 'framework')
    .filter(([name, state]) => world.status(name) !== 'stopped' && unfinishedMesosTasks(state).length > 0)
    .map(([name]) => name)
  const [first] = waiting
  if (first === undefined) return []
  if (isMesosLeaderUp(world)) return waiting.map((name) => diagnoseFramework(name, world))
  const kept = waiting.find((name) => findUnreportedFinish(name, world) === undefined)
  const claim = kept === undefined ? claimAbout(first, world) : undefined
  const what = claim === undefined ? say`Tasks are waiting` : formatClaim(claim, world)
  const leader = mesosLeaderOf(world)
  const label = leader === FIRST_MESOS_MASTER_NAME ? 'Recover the master' : `Recover ${leader}`
  const says = say`${what}, because the leading master is down`
  return [{ ...withRemedy(says, label, { do: 'recover', node: leader }), claim }]
}

/**
 * Returns a task that has finished on its agent, although its framework does not know that yet. Returns undefined
 * unless this is true of all the framework's unfinished tasks.
 */
function findUnreportedFinish(framework: string, world: MesosWorld): string | undefined {
  const finished = getMesosOperationsAbout(world, 'task')
    .filter(({ result }) => (result as { state?: string } | undefined)?.state === 'finished')
    .map(({ description }) => description)
  const tasks = unfinishedMesosTasks(frameworkStateOf(world, framework))
  // A task in the state `waiting` never counts as finished. It may have been reported lost and then finished on its
  // agent after all, but the framework has already queued it to run again.
  const hasFinished = ([task, { state, attempt }]: [string, FrameworkTask]) =>
    state !== 'waiting' && findTaskAttempt(finished, { framework, task, attempt })
  return tasks.every(hasFinished) ? tasks[0]?.[0] : undefined
}

function claimAbout(framework: string, world: MesosWorld): StuckTaskClaim {
  const task = findUnreportedFinish(framework, world)
  return task === undefined ? { kind: 'tasksWait', framework } : { kind: 'finishedUnnoticed', framework, task }
}

function formatClaim(claim: StuckTaskClaim, world: MesosWorld): Sentence {
  return claim.kind === 'finishedUnnoticed'
    ? say`${nodeInSentence(claim.framework)} does not know that ${formatMesosTask(world, claim.framework, claim.task)} has finished`
    : say`${nodeInSentence(claim.framework)}’s tasks are waiting`
}

/**
 * Returns why a node is out of contact with the master ("is down"), and the action that fixes it. Returns undefined if
 * it is in contact.
 */
function diagnoseUnreachable(
  name: string,
  world: MesosWorld,
): { why: string; remedy: NonNullable<BlockedWorkExplanation<MesosActionInput>['remedy']> } | undefined {
  if (isNodeCrashed(world, name))
    return { why: 'is down', remedy: { label: `Recover ${name}`, actions: [{ do: 'recover', node: name }] } }
  return isPartitionedFromMesosLeader(world, name)
    ? { why: 'cannot reach the master', remedy: HEAL_NETWORK_REMEDY }
    : undefined
}

function diagnoseFramework(name: string, world: MesosWorld): StuckMesosTaskDiagnosis {
  const f = frameworkStateOf(world, name)
  const master = leadingMasterState(world)
  const unreachable = diagnoseUnreachable(name, world)
  if (unreachable !== undefined) {
    const claim = claimAbout(name, world)
    const { why, remedy } = unreachable
    return { says: say`${formatClaim(claim, world)}, because ${nodeInSentence(name)} ${why}`, remedy, claim }
  }
  const [task, needs] = unfinishedMesosTasks(f)[0] as [string, FrameworkTask]
  const { state, agent } = needs
  const claim: StuckTaskClaim = { kind: 'taskWaits', framework: name, task }
  const quota = state === 'waiting' ? diagnoseMesosQuota(name, task, world) : undefined
  if (quota !== undefined) return { ...quota, claim }
  const offer = openOffersTo(master, name)[0] ?? master.offers[0]
  if (offer !== undefined) return diagnoseOpenOffer(offer.framework, offer.id, world)
  if (state !== 'waiting') {
    const says = say`${nodeInSentence(name)} has received no status update for ${formatMesosTask(world, name, task)} on agent ${nodeInSentence(agent ?? '')}`
    const host = diagnoseUnreachable(agent ?? '', world)
    if (host !== undefined) return { says: say`${says}, which ${host.why}`, remedy: host.remedy }
    // Wait long enough for the agent to report or to be marked dead. Either outcome tells the master the task's status.
    const seconds = ((MAX_MISSED_AGENT_REPORTS + 2) * master.report_us) / 1e6
    return withRemedy(says, 'Wait, then request offers', { do: 'advance', seconds }, { do: 'revive', framework: name })
  }
  if (!f.registered || f.suppressed || master.frameworks[name]?.suppressed !== false) return suggestRevive(name)
  const agents = activeAgents(master)
  if (!agents.some(([, { total }]) => resourcesFit(needs, total)))
    return { ...diagnoseOversizedTask(name, task, needs, world), claim }
  if (agents.some(([, { free }]) => resourcesFit(needs, free))) return diagnoseStarvation(name, world)
  const endless = agents.flatMap(([, { tasks }]) => tasks).find(({ duration_us }) => duration_us === null)
  if (endless === undefined) return suggestRevive(name)
  const { framework } = endless
  const blocked = withRemedy(
    say`${nodeInSentence(name)}’s ${formatMesosTaskAfterOwner(world, name, task)} is waiting, because ${nodeInSentence(framework)}’s ${formatMesosTaskAfterOwner(world, framework, endless.task)} holds the resources and never ends`,
    `Finish ${formatMesosTask(world, framework, endless.task)}`,
    { do: 'finish', framework, task: endless.task },
  )
  return { ...blocked, claim }
}

/**
 * Diagnoses a task that fits on an agent but is blocked by its role's quota limit or by the guarantees of other roles.
 */
export function diagnoseMesosQuota(name: string, task: string, world: MesosWorld): BlockedWorkExplanation | undefined {
  const master = leadingMasterState(world)
  const { group, tasks } = frameworkStateOf(world, name)
  const needs = tasks[task] as FrameworkTask
  const left = activeAgents(master).map(([, { total, allocated }]) => subtractResources(total, allocated))
  if (master.scheduler !== undefined || !left.some((available) => resourcesFit(needs, available))) return undefined

  const quotas = Object.entries(master.registry.quotas).map(([role, quota]) => {
    const members = Object.values(master.frameworks).filter((item) => isWithinMesosRole(item.group, role))
    const held = sumResources(members.map(({ allocated }) => allocated))
    return { role, quota, held, missing: resourcesMissingForGuarantee(quota, held) }
  })
  const own = quotas.find(({ role }) => isWithinMesosRole(group, role))
  if (own !== undefined && !resourcesFit(needs, resourcesLeftUnderQuotaLimit(own.quota, own.held))) {
    const says = say`${nodeInSentence(name)}’s ${formatMesosTaskAfterOwner(world, name, task)} would exceed the quota limit of role ${own.role}`
    const { role, quota } = own
    return withRemedy(says, `Remove the limit for ${role}`, { do: 'setQuota', role, ...quota.guarantee })
  }
  const others = withoutItem(quotas, own)
  const spare = subtractResources(sumResources(left), sumResources(others.map(({ missing }) => missing)))
  const short = RESOURCE_KINDS.filter((kind) => resourceAmount(needs, kind) > resourceAmount(spare, kind))
  const reservingRoles = others.filter(({ missing }) => short.some((kind) => missing[kind] > 0))
  if (reservingRoles.length === 0) return undefined
  const kept = short.map((kind) =>
    formatAmountInWords(kind, sumResources(reservingRoles.map(({ missing }) => missing))[kind] ?? 0),
  )
  const roles = formatTruncatedNameList(reservingRoles.map(({ role }) => role))
  return withRemedy(
    say`${nodeInSentence(name)}’s ${formatMesosTaskAfterOwner(world, name, task)} is waiting, because the quota for ${roles} reserves ${kept.join(', ')}`,
    `End the reservation for ${roles}`,
    ...reservingRoles.map(({ role, quota }): MesosActionInput => ({ do: 'setQuota', role, limit: quota.limit })),
  )
}

/** Diagnoses an unanswered offer, whose resources no other framework can use. */
function diagnoseOpenOffer(framework: string, id: number, world: MesosWorld): BlockedWorkExplanation {
  const unreachable = diagnoseUnreachable(framework, world)
  if (unreachable !== undefined)
    return {
      says: say`${nodeInSentence(framework)} ${unreachable.why}, so the resources offered to it stay locked`,
      remedy: unreachable.remedy,
    }
  const f = frameworkStateOf(world, framework)
  const held = findById(f.offers, id)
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

function diagnoseOversizedTask(
  name: string,
  task: string,
  needs: Resources,
  world: MesosWorld,
): BlockedWorkExplanation {
  const { agents } = leadingMasterState(world)
  const unreachable = mesosNodesWithRole(world, 'agent').find(
    ([agent, { total }]) => agents[agent]?.state !== 'active' && resourcesFit(needs, total),
  )?.[0]
  if (unreachable === undefined || world.status(unreachable) === 'stopped')
    return {
      says: say`${nodeInSentence(name)}’s ${formatMesosTaskAfterOwner(world, name, task)} is too large for every available agent`,
    }
  const waits = say`${nodeInSentence(name)}’s ${formatMesosTaskAfterOwner(world, name, task)} is waiting for agent ${nodeInSentence(unreachable)}, which`
  const why = diagnoseUnreachable(unreachable, world)
  if (isNodeCrashed(world, unreachable) && why !== undefined)
    return { says: say`${waits} ${why.why}`, remedy: why.remedy }
  // An agent stops trying to register after too many unanswered attempts, so it must be restarted.
  const restart: MesosActionInput[] = [
    { do: 'crash', node: unreachable },
    { do: 'recover', node: unreachable },
  ]
  return why === undefined
    ? withRemedy(say`${waits} the master has marked dead`, `Restart ${unreachable}`, ...restart)
    : withRemedy(
        say`${waits} ${why.why}`,
        `${why.remedy.label} and restart ${unreachable}`,
        ...why.remedy.actions,
        ...restart,
      )
}

/**
 * Diagnoses a framework that starves because higher-ranked frameworks keep declining the offers. The remedy suppresses
 * their offers.
 */
function diagnoseStarvation(name: string, world: MesosWorld): BlockedWorkExplanation {
  const { frameworks } = leadingMasterState(world)
  const others = Object.keys(frameworks).filter(
    (other) => other !== name && frameworks[other]?.suppressed === false && isNodeUp(world, other),
  )
  if (others.length === 0) return suggestRevive(name)
  const suppress = others.map((framework): MesosActionInput => ({ do: 'suppress', framework }))
  const says = say`${nodeInSentence(name)} is starving, because the offers go to other frameworks, which decline them`
  return withRemedy(says, `Offer only to ${name}`, ...suppress, { do: 'revive', framework: name })
}

function suggestRevive(framework: string): BlockedWorkExplanation {
  const says = say`${nodeInSentence(framework)} has waiting tasks but receives no offers`
  return withRemedy(says, 'Request offers again', { do: 'revive', framework })
}

function withRemedy(says: Sentence, label: string, ...actions: MesosActionInput[]): BlockedWorkExplanation {
  return { says, remedy: { label, actions } }
}
