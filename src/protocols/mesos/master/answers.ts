import { changeSegment, nodeSegment, say } from '../../../engine/kernel/role.ts'
import type { Lines } from '../bends.ts'
import { besideLine, formatTask, type MesosContext, type MesosMessage, shortList } from '../messages.ts'
import { milestones } from '../milestones.ts'
import { amounts, fits, minus, NOTHING, type Part, same, sum, usable, words } from '../resources.ts'
import { isStillFree, tellConflicts } from '../schedulers/sharedState.ts'
import { type Launch, type MasterState, MEMORY, type OpenOffer, remember } from '../state.ts'
import { theMaster } from '../subjects.ts'
import { sendLaunch } from './agents.ts'
import { addFilter, allocate, allocateAtOnce, closeOffer, somethingChanged, withdraw } from './allocation.ts'
import { book, isActive, isLocking, takeBack } from './book.ts'
import { equalShares, takenWhole } from './fairness.ts'
import { hearWish } from './frameworks.ts'

type Answer<K extends 'accept' | 'decline'> = Extract<MesosMessage, { kind: K }>

/**
 * `master.accept(f, tasks)`: allocates resources to the tasks and treats the rest of the offer as declined (NSDI 2011,
 * section 3.1).
 */
export function accept(
  m: MasterState,
  framework: string,
  answer: Answer<'accept'>,
  { recordsAllocations }: Lines,
  ctx: MesosContext,
): void {
  const open = openOffers(m, framework, answer.offers)
  if (open.length === 0) return tooLate(m, framework, answer, ctx)
  const pool = poolOf(open)
  const launched = answer.launches.filter((launch) => launchOn(m, pool, launch, recordsAllocations, ctx))
  const rest = [...pool.values()].filter((part) => !same(part, NOTHING))
  for (const part of rest) takeBack(m, framework, part)
  const refused = answer.launches.filter((launch) => !launched.includes(launch))
  const conflicts = isLocking(m) ? [] : refused
  for (const offer of open) {
    closeOffer(m, offer, outcomeOf(launched, conflicts), ctx, conflicts)
    remember(m.accepted, offer.id, MEMORY)
  }
  if (conflicts.length === 0) addFilter(m, framework, rest.filter(usable), answer.refuse_us, ctx)
  m.fruitless = launched.length > 0 ? 0 : m.fruitless + 1
  ctx.explain?.({ line: 'accept.book', value: words(sum(launched)) })
  ctx.explain?.({
    line: 'accept.run',
    value: besideLine(launched),
    says:
      launched.length === 0
        ? refused.length > 0 && !isLocking(m)
          ? say`${theMaster(ctx.self)} rejects ${nodeSegment(framework)}’s tasks, because the chosen resources are no longer free`
          : say`${theMaster(ctx.self)} frees the offered resources, because ${nodeSegment(framework)} launched no tasks`
        : say`${theMaster(ctx.self)} allocates ${changeSegment(words(sum(launched)))} to ${nodeSegment(framework)}${aside(m, framework, launched, rest)}`,
    ...(launched.length > 0
      ? {
          sends:
            launched.length > 2
              ? say`sends ${launched.length} tasks to the agents`
              : say`sends ${launched.map(({ task, agent }) => `${formatTask(task)} to ${agent}`).join(' and ')}`,
        }
      : {}),
  })
  if (isLocking(m)) refuseLaunches(m, refused, ctx)
  else tellConflicts(framework, answer.offers[0] as number, refused, ctx)
  allocateAtOnce(m, ctx)
}

function outcomeOf(launched: readonly Launch[], conflicts: readonly Launch[]) {
  if (launched.length > 0) return 'accepted'
  return conflicts.length > 0 ? 'conflict' : 'declined'
}

/**
 * Returns an optional clause for the narration of an allocation, about the resulting shares or the unused resources.
 */
function aside(m: MasterState, framework: string, launched: readonly Launch[], rest: readonly Part[]): string {
  if (m.scheduler !== undefined) return ''
  return (
    equalShares(m, framework) ??
    takenWhole(m, framework, launched) ??
    (rest.length === 0 ? '' : ` and frees the remaining ${words(sum(rest))}`)
  )
}

function openOffers(m: MasterState, framework: string, ids: readonly number[]): OpenOffer[] {
  return m.offers.filter((offer) => offer.framework === framework && ids.includes(offer.id))
}

/** Returns the total resources of the offers, by agent. */
function poolOf(offers: readonly OpenOffer[]): Map<string, Part> {
  const pool = new Map<string, Part>()
  for (const { agent, ...part } of offers.flatMap(({ parts }) => parts)) {
    const before = pool.get(agent)
    pool.set(agent, { agent, ...sum(before === undefined ? [part] : [before, part]) })
  }
  return pool
}

/**
 * Records a task's allocation and sends the task to its agent. Returns false if the task does not fit the available
 * resources.
 */
function launchOn(m: MasterState, pool: Map<string, Part>, launch: Launch, books: boolean, ctx: MesosContext): boolean {
  const part = pool.get(launch.agent)
  if (part === undefined || !fits(launch, part) || (!isLocking(m) && !isStillFree(m, launch))) return false
  if (!books) {
    sendLaunch(m, launch, ctx)
    return true
  }
  pool.set(launch.agent, { agent: launch.agent, ...minus(part, launch) })
  const { framework, task, job, attempt, duration_us } = launch
  book(m, launch.agent, {
    framework,
    task,
    job,
    attempt,
    ...amounts(launch),
    duration_us,
    state: 'staging',
    missing: 0,
  })
  sendLaunch(m, launch, ctx)
  return true
}

/** Rejects the launches of an accept that arrived after its offer was withdrawn. A duplicate accept is ignored. */
function tooLate(m: MasterState, framework: string, { offers, launches }: Answer<'accept'>, ctx: MesosContext): void {
  if (!isActive(m, framework) || offers.every((id) => m.accepted.includes(id))) {
    ctx.announce?.({
      says: say`${theMaster(ctx.self)} ignores a duplicate or outdated reply from ${nodeSegment(framework)}`,
      routine: true,
    })
    return
  }
  ctx.explain?.({
    line: 'accept.book',
    value: 'offer still open',
    outcome: false,
    says: say`${theMaster(ctx.self)} rejects ${nodeSegment(framework)}’s reply, because the offer is no longer open`,
  })
  refuseLaunches(m, launches, ctx)
}

/** Reports rejected launches to their framework as lost tasks. */
function refuseLaunches(m: MasterState, launches: readonly Launch[], ctx: MesosContext): void {
  for (const { framework, task, attempt, agent } of launches) {
    const update = { framework, task, attempt, state: 'lost' } as const
    ctx.send(framework, { kind: 'statusUpdate', session: null, agent, update })
  }
  const [first] = launches
  if (first === undefined || !isActive(m, first.framework)) return
  ctx.explain?.({
    sends: say`tells ${nodeSegment(first.framework)} that ${shortList(launches.map(({ task }) => task))} cannot run`,
  })
}

/**
 * `master.decline(f, offer)`: frees the resources for other frameworks, and stops offering them to this framework for a
 * while.
 */
export function decline(
  m: MasterState,
  framework: string,
  answer: Answer<'decline'>,
  { freesDeclined }: Lines,
  ctx: MesosContext,
): void {
  const refused: Part[] = []
  for (const offer of openOffers(m, framework, answer.offers)) {
    const isRefused = ({ agent }: Part) => answer.agents === null || answer.agents.includes(agent)
    refused.push(...offer.parts.filter(isRefused))
    offer.parts = offer.parts.filter((part) => !isRefused(part))
    if (offer.parts.length === 0) closeOffer(m, offer, 'declined', ctx)
  }
  if (refused.length === 0) {
    ctx.announce?.({
      says: say`${theMaster(ctx.self)} ignores the decline message, because the offer is no longer open`,
      routine: true,
    })
    return
  }
  if (freesDeclined) for (const part of refused) takeBack(m, framework, part)
  addFilter(
    m,
    framework,
    refused.map((part) => ({ ...part })),
    answer.refuse_us,
    ctx,
  )
  m.fruitless++
  const where = shortList(refused.map(({ agent }) => agent))
  ctx.explain?.({ line: 'decline.back', value: words(sum(refused)) })
  ctx.explain?.({
    line: 'decline.filter',
    value: answer.refuse_us === 0 ? 'none' : `${answer.refuse_us / 1e6} s`,
    says:
      answer.refuse_us === 0
        ? say`${theMaster(ctx.self)} ${changeSegment('frees the resources')} that ${nodeSegment(framework)} declined on ${where}`
        : say`${theMaster(ctx.self)} ${changeSegment('frees the declined resources')} on ${where} and sets a filter: it will not offer them to ${nodeSegment(framework)} for ${answer.refuse_us / 1e6} s`,
  })
}

/** Rescinds an offer that the framework has not answered in time (NSDI 2011, section 3.2.3). */
export function offerTimesOut(m: MasterState, id: number, ctx: MesosContext): void {
  const offer = m.offers.find((one) => one.id === id)
  if (offer === undefined) return
  const { framework } = offer
  const parts = offer.parts.map((part) => ({ ...part }))
  withdraw(m, offer, ctx)
  // Skip the unresponsive framework for one round. Otherwise it would get the same offer forever, and the other
  // frameworks would starve.
  if (isActive(m, framework)) addFilter(m, framework, parts, m.interval_us, ctx)
  m.fruitless++
  ctx.send(framework, { kind: 'rescind', offer: id, again: offer.again })
  ctx.announce?.({
    line: 'rescind.back',
    value: framework,
    says: say`${theMaster(ctx.self)} ${changeSegment('withdraws the offer')}, because ${nodeSegment(framework)} did not answer in time`,
    sends: say`notifies ${nodeSegment(framework)}`,
    milestone: milestones.rescindOffer(framework),
  })
}

export function suppressed(m: MasterState, framework: string, wishes: number, ctx: MesosContext): void {
  const entry = m.frameworks[framework]
  if (entry?.state !== 'active' || wishes <= entry.wishes) return knowsWish(framework, ctx)
  hearWish(entry, { suppressed: true, wishes })
  m.fruitless = 0
  ctx.announce?.({
    line: 'suppress.note',
    value: framework,
    says: say`${theMaster(ctx.self)} ${changeSegment('stops making offers')} to ${nodeSegment(framework)}, because ${nodeSegment(framework)} asked it to stop`,
    routine: true,
  })
}

/** Resumes offers to a framework and clears its filters. */
export function revived(m: MasterState, framework: string, wishes: number, ctx: MesosContext): void {
  const entry = m.frameworks[framework]
  if (entry?.state !== 'active' || wishes <= entry.wishes) return knowsWish(framework, ctx)
  // The message shows that the framework is reachable again, for example after a long network partition.
  entry.silent = 0
  hearWish(entry, { suppressed: false, wishes })
  ctx.explain?.({
    line: 'revive.note',
    value: framework,
    says: say`Offers to ${nodeSegment(framework)} ${changeSegment('resume')}`,
  })
  somethingChanged(m, ctx)
  allocate(m, ctx)
}

function knowsWish(framework: string, ctx: MesosContext): void {
  ctx.announce?.({
    says: say`${theMaster(ctx.self)} ignores an outdated request from ${nodeSegment(framework)}, because it already has newer information from that framework`,
    routine: true,
  })
}
