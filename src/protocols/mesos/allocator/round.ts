import { amountOf, amounts, KINDS, minus, NOTHING, type Part, plus, type Resources, usable } from '../resources.ts'
import type { Standing } from './modules.ts'
import { each, least, leftOfLimit, type Quota, quotaOf, unmet } from './quota.ts'
import type { Precedence, Sorter } from './sorter.ts'

/**
 * A framework that is offered nothing in its turn: it wants no offers, has declined what is free, may have no more by its
 * quota, or must leave what is free to a role whose quota is not met.
 */
export interface PassedOver {
  readonly framework: string
  readonly because: 'suppressed' | 'filtered' | 'quota' | 'kept'
}

/** What one framework receives in a round, and how it came to be its turn on the first of the agents. */
export interface Grant {
  readonly framework: string
  readonly parts: Part[]
  /** All frameworks as they stood then, the first in turn first. */
  readonly standings: readonly Standing[]
  /** Who came before it in turn and got nothing. */
  readonly passed: readonly PassedOver[]
  /** Why it comes before the next one in turn; undefined when there is none. */
  readonly precedence: Precedence | undefined
}

export interface Round {
  /** Whom to ask first; charged as the round goes on. */
  readonly sorter: Sorter
  /** Agents with something free, in the order in which they are given out. */
  readonly agents: readonly Part[]
  /** What is free in the whole cluster, of other agents too. */
  readonly free: Resources
  readonly quotas: Readonly<Record<string, Quota>>
  /** Why a framework is not offered so much of an agent; undefined: it is. */
  readonly refuses: (framework: string, part: Part) => 'suppressed' | 'filtered' | undefined
}

/**
 * One allocation as Mesos has it (`__generateOffers`): agent by agent, the first in turn gets all that is free there
 * and is charged for it before the next agent is looked at. Roles with an unmet guarantee come first; then
 * everybody, as far as limits allow and as long as what is still promised to others stays free.
 */
export function allocationRound(round: Round): Grant[] {
  const grants = new Map<string, Grant>()
  const left = round.agents.map((part) => ({ ...part }))
  const state = { free: round.free }
  if (Object.keys(round.quotas).length > 0) giveGuarantees(round, left, state, grants)
  for (const part of left) giveInTurn(round, part, state, grants)
  return [...grants.values()]
}

type Mutable = { -readonly [K in keyof Resources]: Resources[K] } & { readonly agent: string }

function giveGuarantees(
  round: Round,
  left: readonly Mutable[],
  state: { free: Resources },
  grants: Map<string, Grant>,
): void {
  const { sorter, quotas } = round
  for (const part of left) {
    // As they stand before this agent is given out.
    for (const [role, members] of sorter.turnByRole()) {
      const quota = quotaOf(quotas, role.name)
      for (const framework of members) {
        const missing = unmet(quota, role.allocated)
        if (!KINDS.some((kind) => missing[kind] > 0) || !usable(part)) break
        // What is missing; of other kinds and beyond it what the limit allows and nobody else is promised.
        const spare = minus(state.free, promised(round))
        const beyond = each((kind) => {
          const wanted = quota.guarantee[kind] === undefined ? amountOf(part, kind) : missing[kind]
          return wanted + Math.max(0, amountOf(spare, kind))
        })
        const amount = least(part, beyond, leftOfLimit(quota, role.allocated))
        if (round.refuses(framework, { agent: part.agent, ...amount }) !== undefined) continue
        give(round, framework, part, amount, state, grants)
      }
    }
  }
}

/** What is free of an agent goes to the first in turn that takes it; a cut offer leaves something for the next. */
function giveInTurn(round: Round, part: Mutable, state: { free: Resources }, grants: Map<string, Grant>): void {
  if (!usable(part)) return
  const { sorter, quotas } = round
  const hasQuotas = Object.keys(quotas).length > 0
  // Without quotas the first one takes all: nobody is asked after a charge has changed the order.
  for (const framework of hasQuotas ? [...sorter.order()] : sorter.order()) {
    let amount: Resources = part
    if (hasQuotas) {
      const role = sorter.holderOf(framework)
      const spare = each((kind) => Math.max(0, amountOf(state.free, kind) - amountOf(promised(round), kind)))
      amount = least(part, spare, leftOfLimit(quotaOf(quotas, role.name), role.allocated))
    }
    // A refusal holds for what would be offered, which a quota may have cut.
    if (round.refuses(framework, { agent: part.agent, ...amount }) !== undefined) continue
    give(round, framework, part, amount, state, grants)
    if (!usable(part)) return
  }
}

/** What must stay free for roles whose guarantee is not met, also for those without a framework. */
function promised({ sorter, quotas }: Round): Resources {
  const held = new Map(sorter.holders.map(({ name, allocated }) => [name, allocated]))
  return Object.entries(quotas)
    .map(([role, quota]) => unmet(quota, held.get(role) ?? NOTHING))
    .reduce(plus, NOTHING)
}

function give(
  round: Round,
  framework: string,
  part: Mutable,
  amount: Resources,
  state: { free: Resources },
  grants: Map<string, Grant>,
): void {
  const given = amounts(amount)
  if (!usable(given)) return
  const known = grants.get(framework)
  if (known === undefined) grants.set(framework, firstGrant(round, framework, { ...part, ...given }))
  else known.parts.push({ agent: part.agent, ...given })
  round.sorter.charge(framework, given)
  Object.assign(part, minus(part, given))
  state.free = minus(state.free, given)
}

function firstGrant({ sorter, refuses, quotas }: Round, framework: string, part: Part): Grant {
  const standings = sorter.standings()
  const place = standings.findIndex((one) => one.framework === framework)
  const isFull = (one: string) => {
    const { name, allocated } = sorter.holderOf(one)
    return !usable(least(part, leftOfLimit(quotaOf(quotas, name), allocated)))
  }
  const passed = standings.slice(0, place).map((one) => ({
    framework: one.framework,
    because: refuses(one.framework, part) ?? (isFull(one.framework) ? ('quota' as const) : ('kept' as const)),
  }))
  const next = standings[place + 1]
  const precedence = next && sorter.precedence(framework, next.framework)
  return { framework, parts: [part], standings, passed, precedence }
}
