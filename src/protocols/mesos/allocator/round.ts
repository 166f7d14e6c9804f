import { amountOf, amounts, KINDS, minus, NOTHING, type Part, plus, type Resources, usable } from '../resources.ts'
import type { Standing } from './modules.ts'
import { each, least, leftOfLimit, type Quota, quotaOf, unmet } from './quota.ts'
import type { Precedence, Sorter } from './sorter.ts'

/**
 * A framework that was skipped in an allocation round. `suppressed`: it wants no offers. `filtered`: it has declined
 * the free resources. `quota`: its role has reached its limit. `kept`: the free resources are reserved for another
 * role's guarantee.
 */
export interface PassedOver {
  readonly framework: string
  readonly because: 'suppressed' | 'filtered' | 'quota' | 'kept'
}

/** The resources that one framework receives in a round, and why it was picked for the first of those agents. */
export interface Grant {
  readonly framework: string
  readonly parts: Part[]
  /** The shares of all frameworks when this framework was first picked, in allocation order. */
  readonly standings: readonly Standing[]
  /** The frameworks that ranked higher but were skipped. */
  readonly passed: readonly PassedOver[]
  /** Why this framework ranks above the next one. Undefined if there is no next framework. */
  readonly precedence: Precedence | undefined
}

export interface Round {
  /** Orders the frameworks. The round updates it after every allocation. */
  readonly sorter: Sorter
  /** The agents with free resources, in the order in which they are allocated. */
  readonly agents: readonly Part[]
  /** The free resources of the whole cluster, including agents that are not in `agents`. */
  readonly free: Resources
  readonly quotas: Readonly<Record<string, Quota>>
  /** Returns why a framework must not be offered these resources, or undefined if it may be. */
  readonly skipReason: (framework: string, part: Part) => 'suppressed' | 'filtered' | undefined
}

/**
 * Runs one allocation round as Mesos does (`__generateOffers`). For each agent, the highest-ranked framework gets all
 * free resources, and its share is updated before the next agent is considered. Roles with an unmet guarantee go first.
 * Then all roles get resources, up to their limits, as long as enough stays free for the guarantees of other roles.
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
    // The order is computed once, before this agent's resources are allocated.
    for (const [role, members] of sorter.orderByRole()) {
      const quota = quotaOf(quotas, role.name)
      for (const framework of members) {
        const missing = unmet(quota, role.allocated)
        if (!KINDS.some((kind) => missing[kind] > 0) || !usable(part)) break
        // The role gets its unmet guarantee, the resource kinds for which it has no guarantee, and any surplus that is
        // not reserved for other roles, all up to its limit.
        const spare = minus(state.free, promised(round))
        const beyond = each((kind) => {
          const wanted = quota.guarantee[kind] === undefined ? amountOf(part, kind) : missing[kind]
          return wanted + Math.max(0, amountOf(spare, kind))
        })
        const amount = least(part, beyond, leftOfLimit(quota, role.allocated))
        if (round.skipReason(framework, { agent: part.agent, ...amount }) !== undefined) continue
        give(round, framework, part, amount, state, grants)
      }
    }
  }
}

/**
 * Allocates an agent's free resources to the highest-ranked eligible framework. If a quota reduces the offer, the next
 * framework gets the rest.
 */
function giveInTurn(round: Round, part: Mutable, state: { free: Resources }, grants: Map<string, Grant>): void {
  if (!usable(part)) return
  const { sorter, quotas } = round
  const hasQuotas = Object.keys(quotas).length > 0
  // Without quotas, the order need not be copied: the first eligible framework takes everything, so the loop ends as
  // soon as the order changes.
  for (const framework of hasQuotas ? [...sorter.order()] : sorter.order()) {
    let amount: Resources = part
    if (hasQuotas) {
      const role = sorter.topLevelRoleOf(framework)
      const spare = each((kind) => Math.max(0, amountOf(state.free, kind) - amountOf(promised(round), kind)))
      amount = least(part, spare, leftOfLimit(quotaOf(quotas, role.name), role.allocated))
    }
    // Filters are checked against the amount that would be offered, which a quota may have reduced.
    if (round.skipReason(framework, { agent: part.agent, ...amount }) !== undefined) continue
    give(round, framework, part, amount, state, grants)
    if (!usable(part)) return
  }
}

/** Returns the resources that must stay free for unmet guarantees, including those of roles that have no framework. */
function promised({ sorter, quotas }: Round): Resources {
  const held = new Map(sorter.topLevelRoles.map(({ name, allocated }) => [name, allocated]))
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

function firstGrant({ sorter, skipReason, quotas }: Round, framework: string, part: Part): Grant {
  const standings = sorter.shares()
  const place = standings.findIndex((one) => one.framework === framework)
  const isFull = (one: string) => {
    const { name, allocated } = sorter.topLevelRoleOf(one)
    return !usable(least(part, leftOfLimit(quotaOf(quotas, name), allocated)))
  }
  const passed = standings.slice(0, place).map((one) => ({
    framework: one.framework,
    because: skipReason(one.framework, part) ?? (isFull(one.framework) ? ('quota' as const) : ('kept' as const)),
  }))
  const next = standings[place + 1]
  const precedence = next && sorter.precedence(framework, next.framework)
  return { framework, parts: [part], standings, passed, precedence }
}
