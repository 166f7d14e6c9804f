import { dominantShare } from '../allocator/modules.ts'
import { addResources, formatResourceShare, RESOURCE_LABELS, sumResources } from '../resources.ts'
import type { MesosMasterState, TaskLaunch } from '../state.ts'
import { rankFrameworks } from './allocation.ts'
import { activeAgents, totalClusterResources } from './allocationState.ts'

/**
 * Returns a clause saying that DRF has equalized two shares: ", whose dominant share (67%, memory) now equals B’s
 * (CPU)". Returns undefined unless exactly one other framework has the same dominant share.
 */
export function describeEqualShares(m: MesosMasterState, framework: string): string | undefined {
  const shares = rankFrameworks(m)
  const own = shares.find((share) => share.framework === framework)
  if (m.allocator !== 'drf' || own === undefined || own.dominant === 0) return undefined
  const equals = shares.filter((share) => share !== own && Math.abs(share.dominant - own.dominant) < 1e-9)
  const [other] = equals
  if (other === undefined || equals.length > 1) return undefined
  return `, whose dominant share (${formatResourceShare(own.dominant)}, ${RESOURCE_LABELS[own.resource]}) now equals ${other.framework}’s (${RESOURCE_LABELS[other.resource]})`
}

/**
 * Returns the clause ", more than its fair share …". DRF only chooses which framework gets the next offer, so a
 * framework that accepts a whole offer may end up with far more than the others. Returns undefined if the other
 * frameworks can still reach the same share.
 */
export function describeUnfairShare(
  m: MesosMasterState,
  framework: string,
  launched: readonly TaskLaunch[],
): string | undefined {
  if (m.allocator !== 'drf' || launched.length < 2) return undefined
  const shares = rankFrameworks(m)
  const own = shares.find((share) => share.framework === framework)?.dominant ?? 0
  const open = sumResources(activeAgents(m).map(([, { free, offered }]) => addResources(free, offered)))
  const behind = shares.find(
    (share) =>
      m.frameworks[share.framework]?.suppressed === false &&
      dominantShare(addResources(share.allocated, open), totalClusterResources(m)).dominant < own,
  )
  return behind === undefined ? undefined : ', more than its fair share, as DRF does not limit an offer’s size'
}
