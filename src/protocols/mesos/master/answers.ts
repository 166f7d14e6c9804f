import { change, node, say } from '../../../engine/kernel/role.ts'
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

/** `master.accept(f, tasks)`: the tasks get what they need; the rest is declined (NSDI 2011, section 3.1). */
export function accept(
  m: MasterState,
  framework: string,
  answer: Answer<'accept'>,
  { books }: Lines,
  ctx: MesosContext,
): void {
  const open = openOffers(m, framework, answer.offers)
  if (open.length === 0) return tooLate(m, framework, answer, ctx)
  const pool = poolOf(open)
  const launched = answer.launches.filter((launch) => launchOn(m, pool, launch, books, ctx))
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
          ? say`${theMaster(ctx.self)} rejects ${node(framework)}’s tasks, because the chosen resources are no longer free`
          : say`${theMaster(ctx.self)} frees the offered resources, because ${node(framework)} launched no tasks`
        : say`${theMaster(ctx.self)} allocates ${change(words(sum(launched)))} to ${node(framework)}${aside(m, framework, launched, rest)}`,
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

/** What else there is to say of an allocation: how shares stand now, or what was not used. */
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

/** What the offers hold together, by agent. */
function poolOf(offers: readonly OpenOffer[]): Map<string, Part> {
  const pool = new Map<string, Part>()
  for (const { agent, ...part } of offers.flatMap(({ parts }) => parts)) {
    const before = pool.get(agent)
    pool.set(agent, { agent, ...sum(before === undefined ? [part] : [before, part]) })
  }
  return pool
}

/** Books a task and sends it to its agent; false when the offers do not hold what it takes. */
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

/** The offer was taken back before the answer came: its tasks do not run. A second copy changes nothing. */
function tooLate(m: MasterState, framework: string, { offers, launches }: Answer<'accept'>, ctx: MesosContext): void {
  if (!isActive(m, framework) || offers.every((id) => m.accepted.includes(id))) {
    ctx.announce?.({
      says: say`${theMaster(ctx.self)} ignores a duplicate or outdated reply from ${node(framework)}`,
      routine: true,
    })
    return
  }
  ctx.explain?.({
    line: 'accept.book',
    value: 'offer still open',
    outcome: false,
    says: say`${theMaster(ctx.self)} rejects ${node(framework)}’s reply, because the offer is no longer open`,
  })
  refuseLaunches(m, launches, ctx)
}

/** Launches that cannot be made are lost tasks for their framework. */
function refuseLaunches(m: MasterState, launches: readonly Launch[], ctx: MesosContext): void {
  for (const { framework, task, attempt, agent } of launches) {
    const update = { framework, task, attempt, state: 'lost' } as const
    ctx.send(framework, { kind: 'statusUpdate', session: null, agent, update })
  }
  const [first] = launches
  if (first === undefined || !isActive(m, first.framework)) return
  ctx.explain?.({
    sends: say`tells ${node(first.framework)} that ${shortList(launches.map(({ task }) => task))} cannot run`,
  })
}

/** `master.decline(f, offer)`: the resources are free for others; the framework does not get them for a while. */
export function decline(
  m: MasterState,
  framework: string,
  answer: Answer<'decline'>,
  { takesBack }: Lines,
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
  if (takesBack) for (const part of refused) takeBack(m, framework, part)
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
        ? say`${theMaster(ctx.self)} ${change('frees the resources')} that ${node(framework)} declined on ${where}`
        : say`${theMaster(ctx.self)} ${change('frees the declined resources')} on ${where} and sets a filter: it will not offer them to ${node(framework)} for ${answer.refuse_us / 1e6} s`,
  })
}

/** The framework has not answered in time (NSDI 2011, section 3.2.3: Mesos rescinds the offer). */
export function offerTimesOut(m: MasterState, id: number, ctx: MesosContext): void {
  const offer = m.offers.find((one) => one.id === id)
  if (offer === undefined) return
  const { framework } = offer
  const parts = offer.parts.map((part) => ({ ...part }))
  withdraw(m, offer, ctx)
  // Who does not answer is passed over once: else it would get the same offer for ever, and nobody else any.
  if (isActive(m, framework)) addFilter(m, framework, parts, m.interval_us, ctx)
  m.fruitless++
  ctx.send(framework, { kind: 'rescind', offer: id, again: offer.again })
  ctx.announce?.({
    line: 'rescind.back',
    value: framework,
    says: say`${theMaster(ctx.self)} ${change('withdraws the offer')}, because ${node(framework)} did not answer in time`,
    sends: say`notifies ${node(framework)}`,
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
    says: say`${theMaster(ctx.self)} ${change('stops making offers')} to ${node(framework)}, because ${node(framework)} asked it to stop`,
    routine: true,
  })
}

/** The framework wants offers again: what it declined before is forgotten. */
export function revived(m: MasterState, framework: string, wishes: number, ctx: MesosContext): void {
  const entry = m.frameworks[framework]
  if (entry?.state !== 'active' || wishes <= entry.wishes) return knowsWish(framework, ctx)
  // One that was cut off for long is there again, and is asked by the next heartbeat.
  entry.silent = 0
  hearWish(entry, { suppressed: false, wishes })
  ctx.explain?.({
    line: 'revive.note',
    value: framework,
    says: say`Offers to ${node(framework)} ${change('resume')}`,
  })
  somethingChanged(m, ctx)
  allocate(m, ctx)
}

function knowsWish(framework: string, ctx: MesosContext): void {
  ctx.announce?.({
    says: say`${theMaster(ctx.self)} ignores an outdated request from ${node(framework)}, because it already has newer information from that framework`,
    routine: true,
  })
}
