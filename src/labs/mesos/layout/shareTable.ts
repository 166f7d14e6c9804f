import { dominantShare } from '../../../protocols/mesos/allocator/modules.ts'
import { totalClusterResources } from '../../../protocols/mesos/master/allocationState.ts'
import { NO_RESOURCES, type ResourceKind, resourceAmount, resourceKindsOf } from '../../../protocols/mesos/resources.ts'
import type { MesosMasterState } from '../../../protocols/mesos/state.ts'
import type { FrameworkStyle } from '../model/frameworkStyle.ts'

export interface ResourceShare {
  readonly kind: ResourceKind
  readonly held: number
  readonly total: number
  readonly isDominant: boolean
}

/** Each framework's share of each resource, and the largest of these shares. */
export interface DominantShareTable {
  readonly kinds: readonly ResourceKind[]
  readonly rows: readonly {
    readonly identity: FrameworkStyle
    readonly shares: readonly ResourceShare[]
    readonly dominant: number
  }[]
  /** Whether there are several frameworks and all have the same nonzero dominant share. */
  readonly isEqual: boolean
}

/** Undefined until an agent has registered. A framework that has not registered holds nothing. */
export function buildDominantShareTable(
  master: MesosMasterState,
  identities: ReadonlyMap<string, FrameworkStyle>,
): DominantShareTable | undefined {
  const total = totalClusterResources(master)
  if (total.cpus === 0) return undefined
  const kinds = resourceKindsOf(total).filter((kind) => resourceAmount(total, kind) > 0)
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
  const isEqual = rows.length > 1 && first > 0 && rows.every(({ dominant }) => Math.abs(dominant - first) < 1e-9)
  return { kinds, rows, isEqual }
}
