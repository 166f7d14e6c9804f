import { dominantShare } from '../../../protocols/mesos/allocator/modules.ts'
import { clusterTotal } from '../../../protocols/mesos/master/book.ts'
import { amountOf, type Kind, kindsOf, NOTHING } from '../../../protocols/mesos/resources.ts'
import type { MasterState } from '../../../protocols/mesos/state.ts'
import type { Identity } from '../identity.ts'

export interface ResourceShare {
  readonly kind: Kind
  readonly held: number
  readonly total: number
  readonly isDominant: boolean
}

/** Each framework's share of each resource, and the largest of these shares. */
export interface ShareTable {
  readonly kinds: readonly Kind[]
  readonly rows: readonly {
    readonly identity: Identity
    readonly shares: readonly ResourceShare[]
    readonly dominant: number
  }[]
  /** Whether there are several frameworks and all have the same nonzero dominant share. */
  readonly isEqual: boolean
}

/** Undefined until an agent has registered. A framework that has not registered holds nothing. */
export function shareTable(master: MasterState, identities: ReadonlyMap<string, Identity>): ShareTable | undefined {
  const total = clusterTotal(master)
  if (total.cpus === 0) return undefined
  const kinds = kindsOf(total).filter((kind) => amountOf(total, kind) > 0)
  const rows = [...identities.values()].map((identity) => {
    const allocated = master.frameworks[identity.name]?.allocated ?? NOTHING
    const { dominant, resource } = dominantShare(allocated, total)
    const shares = kinds.map((kind) => ({
      kind,
      held: amountOf(allocated, kind),
      total: amountOf(total, kind),
      isDominant: dominant > 0 && kind === resource,
    }))
    return { identity, shares, dominant }
  })
  const first = rows[0]?.dominant ?? 0
  const isEqual = rows.length > 1 && first > 0 && rows.every(({ dominant }) => Math.abs(dominant - first) < 1e-9)
  return { kinds, rows, isEqual }
}
