import type { AllocationCandidate, FrameworkShare } from '../../../protocols/mesos/allocator/modules.ts'

export type OfferRankingRow = AllocationCandidate & { readonly isRole: boolean }

/**
 * Returns the frameworks in ranking order, each under its roles, because roles are compared first. If all frameworks
 * share one role, that role decides nothing and is omitted.
 */
export function buildOfferRankingRows(rankings: readonly FrameworkShare[]): OfferRankingRow[] {
  const roles = new Set<string>()
  const rows = rankings.flatMap((ranking): OfferRankingRow[] => {
    const first = ranking.roles.filter((role) => !roles.has(role.name))
    for (const role of first) roles.add(role.name)
    return [...first.map((role) => ({ ...role, isRole: true })), { ...ranking, name: ranking.framework, isRole: false }]
  })
  return roles.size > 1 ? rows : rows.filter(({ isRole }) => !isRole)
}
