import type { FrameworkShare, RankedFrameworkOrRole } from '../../../protocols/mesos/allocator/modules.ts'

export type FrameworkRankingRow = RankedFrameworkOrRole & { readonly isRole: boolean }

/**
 * Returns the rows of the ranking table, best first. Each framework is listed under its role, which is a group of
 * frameworks. The master ranks roles first, and then the frameworks in each role. If there is only one role, it gets no
 * row.
 */
export function buildFrameworkRankingRows(rankings: readonly FrameworkShare[]): FrameworkRankingRow[] {
  const roles = new Set<string>()
  const rows = rankings.flatMap((ranking): FrameworkRankingRow[] => {
    const first = ranking.roles.filter((role) => !roles.has(role.name))
    for (const role of first) roles.add(role.name)
    return [...first.map((role) => ({ ...role, isRole: true })), { ...ranking, name: ranking.framework, isRole: false }]
  })
  return roles.size > 1 ? rows : rows.filter(({ isRole }) => !isRole)
}
