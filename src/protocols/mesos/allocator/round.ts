import {
  type AgentResources,
  isLargeEnoughToOffer,
  NO_RESOURCES,
  RESOURCE_KINDS,
  type Resources,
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

/** A round in progress. `free` shrinks with every grant. */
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
  const round: Round = { ...input, hasQuotas: Object.keys(input.quotas).length > 0, grants: new Map() }
  const agents = input.agents.map((agent) => ({ ...agent }))
  if (round.hasQuotas) for (const agent of agents) allocateGuarantees(round, agent)
  for (const agent of agents) if (isLargeEnoughToOffer(agent)) allocateToLowestShare(round, agent)
  return [...round.grants.values()]
}

/**
 * Dominant Resource Fairness. The comments here and in `grant` quote Algorithm 1 of Ghodsi et al., NSDI 2011. The
 * master does not know the demand of a framework's next task, so it takes all that the agent can offer as that demand.
 */
function allocateToLowestShare(round: Round, agent: AgentResources): void {
  // pick user i with lowest dominant share sᵢ
  for (const framework of frameworksByShare(round)) {
    const demand = largestOfferFor(round, framework, agent) // Dᵢ ← demand of user i's next task
    if (mayOffer(round, framework, demand)) grant(round, framework, demand, agent) // if C + Dᵢ ≤ R
    if (!isLargeEnoughToOffer(agent)) return // the agent is full
  }
}

function grant(round: Round, framework: string, demand: AgentResources, agent: AgentResources): void {
  recordGrant(round, framework, demand)
  round.free = subtractResources(round.free, demand) // C = C + Dᵢ, where `free` is R − C
  Object.assign(agent, subtractResources(agent, demand))
  round.sorter.charge(framework, demand) // Uᵢ = Uᵢ + Dᵢ, and sᵢ = maxⱼ {uᵢⱼ / rⱼ}
}

/**
 * A grant changes the order, so the caller's loop needs a copy of it. Without quotas, no copy is needed, because the
 * first grant takes the whole agent and ends the loop.
 */
const frameworksByShare = ({ sorter, hasQuotas }: Round) => (hasQuotas ? [...sorter.order()] : sorter.order())

/** Filters are checked against the amount that would be offered, which a quota may have reduced. */
const mayOffer = ({ skipReason }: Round, framework: string, offer: AgentResources) =>
  skipReason(framework, offer) === undefined && isLargeEnoughToOffer(offer)

/** Returns the agent's free resources, without those that a guarantee reserves or that exceed the role's limit. */
function largestOfferFor(round: Round, framework: string, agent: AgentResources): AgentResources {
  if (!round.hasQuotas) return { ...agent }
  return { agent: agent.agent, ...minResources(agent, unreservedResources(round), roomUnderLimit(round, framework)) }
}

function allocateGuarantees(round: Round, agent: AgentResources): void {
  // The order is computed once, before this agent's resources are allocated.
  for (const [role, members] of round.sorter.orderByRole()) {
    const quota = quotaOfRole(round.quotas, role.name)
    for (const framework of members) {
      const missing = resourcesMissingForGuarantee(quota, role.allocated)
      if (!RESOURCE_KINDS.some((kind) => missing[kind] > 0) || !isLargeEnoughToOffer(agent)) break
      // For a resource with a guarantee, the role gets the amount that it still lacks, plus any amount that no
      // guarantee reserves. For other resources, it gets all that the agent has free. The role's limit caps both.
      const unreserved = unreservedResources(round)
      const wanted = computeForEachResourceKind(
        (kind) =>
          (quota.guarantee[kind] === undefined ? resourceAmount(agent, kind) : missing[kind]) + unreserved[kind],
      )
      const demand = { agent: agent.agent, ...minResources(agent, wanted, roomUnderLimit(round, framework)) }
      if (mayOffer(round, framework, demand)) grant(round, framework, demand, agent)
    }
  }
}

/** Returns how much more the framework's top-level role may hold. */
function roomUnderLimit({ sorter, quotas }: Round, framework: string): Resources {
  const { name, allocated } = sorter.topLevelRoleOf(framework)
  return resourcesLeftUnderQuotaLimit(quotaOfRole(quotas, name), allocated)
}

/** Returns the free resources that no unmet guarantee needs. Roles that have no framework count too. */
function unreservedResources({ sorter, quotas, free }: Round) {
  const held = new Map(sorter.topLevelRoles.map(({ name, allocated }) => [name, allocated]))
  const reserved = sumResources(
    Object.entries(quotas).map(([role, quota]) => resourcesMissingForGuarantee(quota, held.get(role) ?? NO_RESOURCES)),
  )
  return computeForEachResourceKind((kind) => Math.max(0, resourceAmount(free, kind) - resourceAmount(reserved, kind)))
}

/** Adds resources to the framework's offer. The first grant also records why the framework was picked. */
function recordGrant(round: Round, framework: string, part: AgentResources): void {
  const known = round.grants.get(framework)
  if (known === undefined) round.grants.set(framework, firstGrant(round, framework, part))
  else known.parts.push(part)
}

function firstGrant(round: Round, framework: string, part: AgentResources): ResourcesGrantedInRound {
  const { sorter, skipReason } = round
  const standings = sorter.shares()
  const index = standings.findIndex((standing) => standing.framework === framework)
  const isFull = (other: string) => !isLargeEnoughToOffer(minResources(part, roomUnderLimit(round, other)))
  const passed = standings.slice(0, index).map((standing) => ({
    framework: standing.framework,
    because:
      skipReason(standing.framework, part) ?? (isFull(standing.framework) ? ('quota' as const) : ('kept' as const)),
  }))
  const next = standings[index + 1]
  const precedence = next && sorter.precedence(framework, next.framework)
  return { framework, parts: [part], standings, passed, precedence }
}
