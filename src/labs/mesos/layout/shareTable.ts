import { dominantShare } from '../../../protocols/mesos/allocator/modules.ts'
import { totalClusterResources } from '../../../protocols/mesos/master/allocationState.ts'
import { NO_RESOURCES, nonzeroResourceKinds, resourceAmount } from '../../../protocols/mesos/resources.ts'
import type { MesosMasterState } from '../../../protocols/mesos/state.ts'
import type { FrameworkStylesByName } from '../model/frameworkStyle.ts'

/** Each framework's share of each resource, and the largest of these shares. */
export type DominantShareTable = NonNullable<ReturnType<typeof buildDominantShareTable>>

export type ResourceShare = DominantShareTable['rows'][number]['shares'][number]

/**
 * Returns each framework's share of each resource, or undefined if no agent has registered yet. A framework that has
 * not registered has shares of 0.
 */
export function buildDominantShareTable(master: MesosMasterState, identities: FrameworkStylesByName) {
  const total = totalClusterResources(master)
  if (total.cpus === 0) return undefined
  const kinds = nonzeroResourceKinds(total)
  const rows = [...identities.values()].map((identity) => {
    const allocated = master.frameworks[identity.name]?.allocated ?? NO_RESOURCES
    const { dominant, resource } = dominantShare(allocated, total)
    const shares = kinds.map((kind) => ({
      kind,
      held: resourceAmount(allocated, kind),
      total: resourceAmount(total, kind),
      isDominant: dominant > 0 && kind === resource,
    }))
    return { identity, shares, dominant }
  })
  const first = rows[0]?.dominant ?? 0
  // True if there are several frameworks and all have the same nonzero dominant share.
  const isEqual = rows.length > 1 && first > 0 && rows.every(({ dominant }) => Math.abs(dominant - first) < 1e-9)
  return { kinds, rows, isEqual }
}
