import {
  type AgentResources,
  addResources,
  copyResources,
  isLargeEnoughToOffer,
  NO_RESOURCES,
  RESOURCE_KINDS,
  type Resources,
  resourceAmount,
  subtractResources,
} from '../resources.ts'
import type { FrameworkShare } from './modules.ts'
import {
  computeForEachResourceKind,
  minResources,
  quotaOfRole,
  type RoleQuota,
  resourcesLeftUnderQuotaLimit,
  resourcesMissingForGuarantee,
} from './quota.ts'
import type { AllocationSorter, RankingReason } from './sorter.ts'

/**
 * A framework that was skipped in an allocation round. `suppressed`: it wants no offers. `filtered`: it has declined
 * the free resources. `quota`: its role has reached its limit. `kept`: the free resources are reserved for another
 * role's guarantee.
 */
export interface SkippedFramework {
  readonly framework: string
  readonly because: 'suppressed' | 'filtered' | 'quota' | 'kept'
}

/**
 * The resources that one framework receives in an allocation round, possibly on several agents. The other fields
 * explain why it was chosen for the first of these agents.
 */
export interface ResourcesGrantedInRound {
  readonly framework: string
  readonly parts: AgentResources[]
  /** The shares of all frameworks when this framework was first picked, in allocation order. */
  readonly standings: readonly FrameworkShare[]
  /** The frameworks that ranked higher but were skipped. */
  readonly passed: readonly SkippedFramework[]
  /** Why this framework ranks above the next one. Undefined if there is no next framework. */
  readonly precedence: RankingReason | undefined
}

export interface AllocationRoundInput {
  /** Orders the frameworks. The round updates it after every allocation. */
  readonly sorter: AllocationSorter
  /** The agents with free resources, in the order in which they are allocated. */
  readonly agents: readonly AgentResources[]
  /** The free resources of the whole cluster, including agents that are not in `agents`. */
  readonly free: Resources
  readonly quotas: Readonly<Record<string, RoleQuota>>
  /** Returns why a framework must not be offered these resources, or undefined if it may be. */
  readonly skipReason: (framework: string, part: AgentResources) => 'suppressed' | 'filtered' | undefined
}

/**
 * Runs one allocation round as Mesos does (`__generateOffers`). The highest-ranked framework gets all free resources of
 * the first agent. Then the ranking is updated, and the next agent follows.
 *
 * With quotas, there are two passes. The first serves the roles that have less than their guarantee. The second serves
 * all roles up to their limits, but leaves enough free for the remaining guarantees.
 */
export function runAllocationRound(round: AllocationRoundInput): ResourcesGrantedInRound[] {
  const grants = new Map<string, ResourcesGrantedInRound>()
  const left = round.agents.map((part) => ({ ...part }))
  const state = { free: round.free }
  if (Object.keys(round.quotas).length > 0) allocateGuarantees(round, left, state, grants)
  for (const part of left) allocateInOrder(round, part, state, grants)
  return [...grants.values()]
}

type MutableAgentResources = { -readonly [K in keyof Resources]: Resources[K] } & { readonly agent: string }

function allocateGuarantees(
  round: AllocationRoundInput,
  left: readonly MutableAgentResources[],
  state: { free: Resources },
  grants: Map<string, ResourcesGrantedInRound>,
): void {
  const { sorter, quotas } = round
  for (const part of left) {
    // The order is computed once, before this agent's resources are allocated.
    for (const [role, members] of sorter.orderByRole()) {
      const quota = quotaOfRole(quotas, role.name)
      for (const framework of members) {
        const missing = resourcesMissingForGuarantee(quota, role.allocated)
        if (!RESOURCE_KINDS.some((kind) => missing[kind] > 0) || !isLargeEnoughToOffer(part)) break
        // For a resource with a guarantee, the role gets the amount that it still lacks, plus any amount that no
        // guarantee reserves. For other resources, it gets all that the agent has free. The role's limit caps both.
        const spare = subtractResources(state.free, totalUnmetGuarantees(round))
        const beyond = computeForEachResourceKind((kind) => {
          const wanted = quota.guarantee[kind] === undefined ? resourceAmount(part, kind) : missing[kind]
          return wanted + Math.max(0, resourceAmount(spare, kind))
        })
        const amount = minResources(part, beyond, resourcesLeftUnderQuotaLimit(quota, role.allocated))
        if (round.skipReason(framework, { agent: part.agent, ...amount }) !== undefined) continue
        grantResources(round, framework, part, amount, state, grants)
      }
    }
  }
}

/**
 * Allocates an agent's free resources to the highest-ranked eligible framework. If a quota reduces the offer, the next
 * framework gets the rest.
 */
function allocateInOrder(
  round: AllocationRoundInput,
  part: MutableAgentResources,
  state: { free: Resources },
  grants: Map<string, ResourcesGrantedInRound>,
): void {
  if (!isLargeEnoughToOffer(part)) return
  const { sorter, quotas } = round
  const hasQuotas = Object.keys(quotas).length > 0
  // Granting resources changes the order, so the loop needs a copy of it. Without quotas, no copy is needed, because
  // the first grant takes everything and ends the loop.
  for (const framework of hasQuotas ? [...sorter.order()] : sorter.order()) {
    let amount: Resources = part
    if (hasQuotas) {
      const role = sorter.topLevelRoleOf(framework)
      const spare = computeForEachResourceKind((kind) =>
        Math.max(0, resourceAmount(state.free, kind) - resourceAmount(totalUnmetGuarantees(round), kind)),
      )
      amount = minResources(part, spare, resourcesLeftUnderQuotaLimit(quotaOfRole(quotas, role.name), role.allocated))
    }
    // Filters are checked against the amount that would be offered, which a quota may have reduced.
    if (round.skipReason(framework, { agent: part.agent, ...amount }) !== undefined) continue
    grantResources(round, framework, part, amount, state, grants)
    if (!isLargeEnoughToOffer(part)) return
  }
}

/** Returns the resources that must stay free for unmet guarantees, including those of roles that have no framework. */
function totalUnmetGuarantees({ sorter, quotas }: AllocationRoundInput): Resources {
  const held = new Map(sorter.topLevelRoles.map(({ name, allocated }) => [name, allocated]))
  return Object.entries(quotas)
    .map(([role, quota]) => resourcesMissingForGuarantee(quota, held.get(role) ?? NO_RESOURCES))
    .reduce(addResources, NO_RESOURCES)
}

function grantResources(
  round: AllocationRoundInput,
  framework: string,
  part: MutableAgentResources,
  amount: Resources,
  state: { free: Resources },
  grants: Map<string, ResourcesGrantedInRound>,
): void {
  const given = copyResources(amount)
  if (!isLargeEnoughToOffer(given)) return
  const known = grants.get(framework)
  if (known === undefined) grants.set(framework, firstGrant(round, framework, { ...part, ...given }))
  else known.parts.push({ agent: part.agent, ...given })
  round.sorter.charge(framework, given)
  Object.assign(part, subtractResources(part, given))
  state.free = subtractResources(state.free, given)
}

function firstGrant(
  { sorter, skipReason, quotas }: AllocationRoundInput,
  framework: string,
  part: AgentResources,
): ResourcesGrantedInRound {
  const standings = sorter.shares()
  const index = standings.findIndex((standing) => standing.framework === framework)
  const isFull = (one: string) => {
    const { name, allocated } = sorter.topLevelRoleOf(one)
    return !isLargeEnoughToOffer(minResources(part, resourcesLeftUnderQuotaLimit(quotaOfRole(quotas, name), allocated)))
  }
  const passed = standings.slice(0, index).map((standing) => ({
    framework: standing.framework,
    because:
      skipReason(standing.framework, part) ?? (isFull(standing.framework) ? ('quota' as const) : ('kept' as const)),
  }))
  const next = standings[index + 1]
  const precedence = next && sorter.precedence(framework, next.framework)
  return { framework, parts: [part], standings, passed, precedence }
}
