import { nodeSegment, type Sentence, say } from '../../engine/kernel/role.ts'
import type { World } from '../../engine/kernel/world.ts'
import { partitionSeparates } from '../../engine/network/partition.ts'
import type { StuckWork } from '../../engine/run/protocol.ts'
import type { ScenarioAction } from '../../engine/scenario/scenario.ts'
import { leftOfLimit, unmet } from './allocator/quota.ts'
import { plan } from './framework/placement.ts'
import { bookOf, leaderOf } from './leader.ts'
import { MISSING_REPORTS } from './master/agents.ts'
import { activeAgents } from './master/book.ts'
import { shortList } from './messages.ts'
import { undone, unfinished } from './progress.ts'
import { amountOf, fits, KINDS, kindWords, minus, NOTHING, plus, sum } from './resources.ts'
import { type Attempt, type FrameworkState, MASTER, type MesosState, sameAttempt, type Task } from './state.ts'

type Cluster = World<MesosState>

/** The statement that a diagnosis makes about tasks, in a form that can be checked against the run. */
export type TaskClaim =
  | { readonly kind: 'tasksWait'; readonly framework: string }
  | { readonly kind: 'taskWaits' | 'finishedUnnoticed'; readonly framework: string; readonly task: string }

export interface Diagnosis extends StuckWork {
  readonly claim?: TaskClaim | undefined
}

/**
 * When the run can make no more progress, returns why each framework's tasks are still waiting and which actions would
 * help.
 */
export function stuck(world: Cluster): Diagnosis[] {
  if (unfinished(world)) return []
  const waiting = world.addresses.map(String).filter((name) => {
    const state = world.state(name)
    return state?.role === 'framework' && world.status(name) !== 'stopped' && undone(state).length > 0
  })
  const [first] = waiting
  if (first === undefined) return []
  if (world.status(leaderOf(world)) === 'up') return waiting.map((name) => whyWaits(name, world))
  const kept = waiting.find((name) => unheardEnd(name, world) === undefined)
  const claim = kept === undefined ? claimAbout(first, world) : undefined
  const what = claim === undefined ? say`Tasks are waiting` : formatClaim(claim)
  const leader = leaderOf(world)
  return [{ ...recover(leader, say`${what}, because the leading master is down`), claim }]
}

/**
 * Returns a task that has finished although its framework has not been notified. Returns undefined if the framework has
 * other tasks left to run.
 */
function unheardEnd(framework: string, world: Cluster): string | undefined {
  const finished = world.operations
    .filter(({ result }) => (result as { state?: string } | undefined)?.state === 'finished')
    .map(({ description }) => description as Attempt)
  const tasks = undone(world.state(framework) as FrameworkState)
  // A task that was declared lost waits for another attempt, even if the earlier attempt finished.
  const hasFinished = ([task, { state, attempt }]: [string, Task]) =>
    state !== 'waiting' && finished.some((one) => sameAttempt(one, { framework, task, attempt }))
  return tasks.every(hasFinished) ? tasks[0]?.[0] : undefined
}

function claimAbout(framework: string, world: Cluster): TaskClaim {
  const task = unheardEnd(framework, world)
  return task === undefined ? { kind: 'tasksWait', framework } : { kind: 'finishedUnnoticed', framework, task }
}

function formatClaim(claim: TaskClaim): Sentence {
  return claim.kind === 'finishedUnnoticed'
    ? say`${nodeSegment(claim.framework)} does not know that ${claim.task} has finished`
    : say`${nodeSegment(claim.framework)}’s tasks are waiting`
}

/**
 * Returns why a node is out of contact with the master ("is down"), and the action that fixes it. Returns undefined if
 * it is in contact.
 */
function parted(name: string, world: Cluster): { why: string; label: string; action: ScenarioAction } | undefined {
  if (world.status(name) === 'crashed')
    return { why: 'is down', label: `Recover ${name}`, action: { do: 'recover', node: name } }
  return partitionSeparates(world.networkPartition, name, leaderOf(world))
    ? { why: 'cannot reach the master', label: 'Heal the network', action: { do: 'heal' } }
    : undefined
}

function whyWaits(name: string, world: Cluster): Diagnosis {
  const f = world.state(name) as FrameworkState
  const master = bookOf(world)
  const away = parted(name, world)
  if (away !== undefined) {
    const claim = claimAbout(name, world)
    return {
      ...help(say`${formatClaim(claim)}, because ${nodeSegment(name)} ${away.why}`, away.label, away.action),
      claim,
    }
  }
  const [task, needs] = undone(f)[0] as [string, Task]
  const { state, agent } = needs
  const claim: TaskClaim = { kind: 'taskWaits', framework: name, task }
  const quota = state === 'waiting' ? keptByQuota(name, task, world) : undefined
  if (quota !== undefined) return { ...quota, claim }
  const offer = master.offers.find(({ framework }) => framework === name) ?? master.offers[0]
  if (offer !== undefined) return unanswered(offer.framework, offer.id, world)
  if (state !== 'waiting') {
    const says = say`${nodeSegment(name)} has received no status update for ${task} on agent ${nodeSegment(agent ?? '')}`
    const host = parted(agent ?? '', world)
    if (host !== undefined) return help(say`${says}, which ${host.why}`, host.label, host.action)
    // Wait long enough for the agent to report or to be marked dead. Either outcome tells the master the task's status.
    const seconds = ((MISSING_REPORTS + 2) * master.report_us) / 1e6
    return help(says, 'Wait, then request offers', { do: 'advance', seconds }, { do: 'revive', framework: name })
  }
  if (!f.registered || f.suppressed || master.frameworks[name]?.suppressed !== false) return askAgain(name)
  const agents = activeAgents(master)
  if (!agents.some(([, { total }]) => fits(needs, total))) return { ...tooLarge(name, task, world), claim }
  if (agents.some(([, { free }]) => fits(needs, free))) return passedOver(name, world)
  const endless = agents.flatMap(([, { tasks }]) => tasks).find(({ duration_us }) => duration_us === null)
  if (endless === undefined) return askAgain(name)
  const { framework } = endless
  const blocked = help(
    say`${nodeSegment(name)}’s ${task} is waiting, because ${nodeSegment(framework)}’s ${endless.task} holds the resources and never ends`,
    `Finish ${endless.task}`,
    { do: 'finish', framework, task: endless.task },
  )
  return { ...blocked, claim }
}

/**
 * Diagnoses a task that fits on an agent but is blocked by its role's quota limit or by the guarantees of other roles.
 */
function keptByQuota(name: string, task: string, world: Cluster): StuckWork | undefined {
  const master = bookOf(world)
  const { group, tasks } = world.state(name) as FrameworkState
  const needs = tasks[task] as Task
  const left = activeAgents(master).map(([, { total, allocated }]) => minus(total, allocated))
  if (master.scheduler !== undefined || !left.some((room) => fits(needs, room))) return undefined
  const isIn = (one: string, role: string) => `${one}/`.startsWith(`${role}/`)
  const quotas = Object.entries(master.registry.quotas).map(([role, quota]) => {
    const members = Object.values(master.frameworks).filter((one) => isIn(one.group, role))
    const held = sum(members.map(({ allocated }) => allocated))
    return { role, quota, held, missing: unmet(quota, held) }
  })
  const own = quotas.find(({ role }) => isIn(group, role))
  if (own !== undefined && !fits(needs, leftOfLimit(own.quota, own.held))) {
    const says = say`${nodeSegment(name)}’s ${task} would exceed the quota limit of role ${own.role}`
    const { role, quota } = own
    return help(says, `Remove the limit for ${role}`, { do: 'setQuota', role, ...quota.guarantee })
  }
  const others = quotas.filter((one) => one !== own)
  const spare = minus(sum(left), others.map(({ missing }) => missing).reduce(plus, NOTHING))
  const short = KINDS.filter((kind) => amountOf(needs, kind) > amountOf(spare, kind))
  const keepers = others.filter(({ missing }) => short.some((kind) => missing[kind] > 0))
  if (keepers.length === 0) return undefined
  const kept = short.map((kind) => kindWords(kind, sum(keepers.map(({ missing }) => missing))[kind] ?? 0))
  const roles = shortList(keepers.map(({ role }) => role))
  return help(
    say`${nodeSegment(name)}’s ${task} is waiting, because ${kept.join(', ')} is reserved by the quota for ${roles}`,
    `Remove the guarantee for ${roles}`,
    ...keepers.map(({ role, quota }) => ({ do: 'setQuota', role, limit: quota.limit })),
  )
}

/** Diagnoses an unanswered offer, whose resources no other framework can use. */
function unanswered(framework: string, id: number, world: Cluster): StuckWork {
  const away = parted(framework, world)
  if (away !== undefined)
    return help(
      say`${nodeSegment(framework)} ${away.why}, so the resources offered to it stay locked`,
      away.label,
      away.action,
    )
  const f = world.state(framework) as FrameworkState
  const held = f.offers.find((one) => one.id === id)
  if (held === undefined) {
    const says = say`An offer to ${nodeSegment(framework)}, or the reply to it, was lost`
    return help(says, 'Request offers again', { do: 'revive', framework })
  }
  const planned = plan({ ...f, policy: 'greedy' }, held.parts)
  const launches = planned.launches.map(({ task, agent }) => ({ task, agent }))
  const says = say`${nodeSegment(framework)} has not answered its offer`
  return launches.length > 0
    ? help(says, 'Launch tasks that fit', { do: 'accept', framework, launches })
    : help(says, 'Decline the offer', { do: 'decline', framework })
}

function tooLarge(name: string, task: string, world: Cluster): StuckWork {
  const needs = (world.state(name) as FrameworkState).tasks[task] as Task
  const away = world.addresses.map(String).find((address) => {
    const state = world.state(address)
    const isThere = bookOf(world).agents[address]?.state === 'active'
    return state?.role === 'agent' && !isThere && fits(needs, state.total)
  })
  if (away === undefined || world.status(away) === 'stopped')
    return { says: say`${nodeSegment(name)}’s ${task} is too large for every available agent` }
  const waits = say`${nodeSegment(name)}’s ${task} is waiting for agent ${nodeSegment(away)}, which`
  const why = parted(away, world)
  if (world.status(away) === 'crashed' && why !== undefined)
    return help(say`${waits} ${why.why}`, why.label, why.action)
  // An agent stops trying to register after too many unanswered attempts, so it must be restarted.
  const restart = [
    { do: 'crash', node: away },
    { do: 'recover', node: away },
  ]
  return why === undefined
    ? help(say`${waits} the master has marked dead`, `Restart ${away}`, ...restart)
    : help(say`${waits} ${why.why}`, `${why.label} and restart ${away}`, why.action, ...restart)
}

/**
 * Diagnoses a framework that starves because higher-ranked frameworks keep declining the offers. The remedy suppresses
 * their offers.
 */
function passedOver(name: string, world: Cluster): StuckWork {
  const { frameworks } = bookOf(world)
  const others = Object.keys(frameworks).filter(
    (other) => other !== name && frameworks[other]?.suppressed === false && world.status(other) === 'up',
  )
  if (others.length === 0) return askAgain(name)
  const suppress = others.map((framework) => ({ do: 'suppress', framework }))
  const says = say`${nodeSegment(name)} is starving, because the offers go to other frameworks, which decline them`
  return help(says, `Offer only to ${name}`, ...suppress, { do: 'revive', framework: name })
}

function askAgain(framework: string): StuckWork {
  const says = say`${nodeSegment(framework)} has waiting tasks but receives no offers`
  return help(says, 'Request offers again', { do: 'revive', framework })
}

function recover(address: string, says: Sentence): StuckWork {
  const label = address === MASTER ? 'Recover the master' : `Recover ${address}`
  return help(says, label, { do: 'recover', node: address })
}

function help(says: Sentence, label: string, ...actions: ScenarioAction[]): StuckWork {
  return { says, remedy: { label, actions } }
}
