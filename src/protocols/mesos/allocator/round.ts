import { isEmptyRecord } from '../../../engine/text/collections.ts'
import {
  isLargeEnoughToOffer,
  NO_RESOURCES,
  RESOURCE_KINDS,
  type Resources,
  type ResourcesOnAgent,
  resourceAmount,
  subtractResources,
  sumResources,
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
  readonly parts: ResourcesOnAgent[]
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
  readonly agents: readonly ResourcesOnAgent[]
  /** The free resources of the whole cluster, including agents that are not in `agents`. */
  readonly free: Resources
  readonly quotas: Readonly<Record<string, RoleQuota>>
  /** Returns why a framework must not be offered these resources, or undefined if it may be. */
  readonly skipReason: (framework: string, part: ResourcesOnAgent) => 'suppressed' | 'filtered' | undefined
}

/** The state of an allocation round while it runs. `free` shrinks each time that a framework receives resources. */
interface Round extends AllocationRoundInput {
  free: Resources
  readonly hasQuotas: boolean
  readonly grants: Map<string, ResourcesGrantedInRound>
}

/**
 * Runs one allocation round as Mesos does (`__generateOffers`), one agent at a time.
 *
 * With quotas, there are two passes. The first serves the roles that have less than their guarantee. The second serves
 * all roles up to their limits, but leaves enough free for the remaining guarantees.
 */
export function runAllocationRound(input: AllocationRoundInput): ResourcesGrantedInRound[] {
  const round: Round = { ...input, hasQuotas: !isEmptyRecord(input.quotas), grants: new Map() }
  const agents = input.agents.map((agent) => ({ ...agent }))
  if (round.hasQuotas) {
    for (const agent of agents) allocateByDrf(round, agent, round.sorter.orderByRole(), demandForGuarantee)
  }
  for (const agent of agents.filter(isLargeEnoughToOffer)) {
    // Each allocation reorders the frameworks, so the loop in `allocateByDrf` must iterate over a copy of the order.
    // Without quotas no copy is needed, because the first framework gets the whole agent and the loop ends.
    const order = round.sorter.order()
    allocateByDrf(round, agent, round.hasQuotas ? [...order] : order, largestAllowedDemand)
  }
  return [...round.grants.values()]
}

/**
 * Dominant Resource Fairness (DRF) on one agent. The comments quote Algorithm 1 of Ghodsi et al., NSDI 2011, in which a
 * user is a framework, R is the total capacity, C the consumed resources, and Uᵢ the resources given to user i.
 *
 * Mesos differs from the paper in two ways. The master does not know the demand of a user's next task, so `demandOf`
 * supplies the amount to offer. And if a user cannot have that amount, the master tries the next user.
 */
function allocateByDrf(
  round: Round,
  agent: ResourcesOnAgent,
  usersByDominantShare: Iterable<string>,
  demandOf: typeof largestAllowedDemand,
): void {
  // pick user i with lowest dominant share sᵢ
  for (const user of usersByDominantShare) {
    // Dᵢ ← demand of user i's next task
    const demand = { agent: agent.agent, ...demandOf(round, user, agent) }
    // if C + Dᵢ ≤ R then
    if (mayOffer(round, user, demand)) {
      recordGrant(round, user, demand)
      consume(round, agent, demand) // C = C + Dᵢ
      round.sorter.charge(user, demand) // Uᵢ = Uᵢ + Dᵢ, and sᵢ = maxⱼ {uᵢⱼ / rⱼ}
    }
    if (!isLargeEnoughToOffer(agent)) return // the agent is full
  }
}

/**
 * Subtracts a demand from the free resources. The DRF paper adds the demand to the consumed resources instead, which is
 * equivalent.
 */
function consume(round: Round, agent: ResourcesOnAgent, demand: Resources): void {
  round.free = subtractResources(round.free, demand)
  Object.assign(agent, subtractResources(agent, demand))
}

/**
 * Whether the framework wants the resources in `demand`, and they are large enough to offer. There is no need to check
 * that they fit, because `demand` was computed from the free resources.
 */
const mayOffer = ({ skipReason }: Round, framework: string, demand: ResourcesOnAgent) =>
  skipReason(framework, demand) === undefined && isLargeEnoughToOffer(demand)

/**
 * Returns the most that the framework may be offered on an agent. Quotas can make this less than the agent's free
 * resources: some are reserved for guarantees, and the framework's role must stay within its limit.
 */
function largestAllowedDemand(round: Round, framework: string, agent: Resources): Resources {
  return round.hasQuotas ? minResources(agent, unreservedResources(round), roomUnderLimit(round, framework)) : agent
}

/** Returns the resources to offer on an agent to a framework whose role has less than its guarantee. */
function demandForGuarantee(round: Round, framework: string, agent: Resources): Resources {
  const role = round.sorter.topLevelRoleOf(framework)
  const quota = quotaOfRole(round.quotas, role.name)
  const missing = resourcesMissingForGuarantee(quota, role.allocated)
  if (!RESOURCE_KINDS.some((kind) => missing[kind] > 0)) return NO_RESOURCES
  // For a resource with a guarantee, the role gets the amount that it still lacks, plus any amount that no
  // guarantee reserves. For other resources, it gets all that the agent has free. The role's limit caps both.
  const unreserved = unreservedResources(round)
  const wanted = computeForEachResourceKind(
    (kind) => (quota.guarantee[kind] === undefined ? resourceAmount(agent, kind) : missing[kind]) + unreserved[kind],
  )
  return minResources(agent, wanted, roomUnderLimit(round, framework))
}

/** Returns how much more of each resource the framework's top-level role may hold before it reaches its quota limit. */
function roomUnderLimit({ sorter, quotas }: Round, framework: string): Resources {
  const { name, allocated } = sorter.topLevelRoleOf(framework)
  return resourcesLeftUnderQuotaLimit(quotaOfRole(quotas, name), allocated)
}

/**
 * Returns the free resources that no unmet guarantee needs. A guarantee reserves resources even if its role has no
 * framework.
 */
function unreservedResources({ sorter, quotas, free }: Round) {
  const held = new Map(sorter.topLevelRoles.map(({ name, allocated }) => [name, allocated]))
  const reserved = sumResources(
    Object.entries(quotas).map(([role, quota]) => resourcesMissingForGuarantee(quota, held.get(role) ?? NO_RESOURCES)),
  )
  return computeForEachResourceKind((kind) => Math.max(0, resourceAmount(free, kind) - resourceAmount(reserved, kind)))
}

/** Adds resources to the framework's offer. For the framework's first agent, also records why it was picked. */
function recordGrant(round: Round, framework: string, part: ResourcesOnAgent): void {
  const known = round.grants.get(framework)
  if (known === undefined) round.grants.set(framework, firstGrant(round, framework, part))
  else known.parts.push(part)
}

function firstGrant(round: Round, framework: string, part: ResourcesOnAgent): ResourcesGrantedInRound {
  const { sorter, skipReason } = round
  const standings = sorter.shares()
  const index = standings.findIndex((standing) => standing.framework === framework)
  const isFull = (other: string) => !isLargeEnoughToOffer(minResources(part, roomUnderLimit(round, other)))
  const passed = standings.slice(0, index).map(
    ({ framework }): SkippedFramework => ({
      framework,
      because: skipReason(framework, part) ?? (isFull(framework) ? 'quota' : 'kept'),
    }),
  )
  const next = standings[index + 1]
  const precedence = next && sorter.precedence(framework, next.framework)
  return { framework, parts: [part], standings, passed, precedence }
}
