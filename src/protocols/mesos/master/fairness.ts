import { dominantShare, type FrameworkShare } from '../allocator/modules.ts'
import { addResources, sumResources } from '../resources.ts'
import type { MesosMasterState } from '../state.ts'
import { rankFrameworks } from './allocation.ts'
import { activeAgents, totalClusterResources } from './allocationState.ts'

/**
 * If exactly one other framework has the same dominant share as this framework, returns the shares of both. The
 * narration uses them to point out that DRF equalizes dominant shares.
 */
export function findPairTiedOnDominantShare(
  m: MesosMasterState,
  framework: string,
): [FrameworkShare, FrameworkShare] | undefined {
  const shares = rankFrameworks(m)
  const own = shares.find((share) => share.framework === framework)
  if (m.allocator !== 'drf' || own === undefined || own.dominant === 0) return undefined
  const [other, third] = shares.filter((share) => share !== own && Math.abs(share.dominant - own.dominant) < 1e-9)
  return other === undefined || third !== undefined ? undefined : [own, other]
}

/**
 * Returns whether another framework can no longer reach this framework's share. DRF only chooses which framework gets
 * the next offer, so a framework that accepts a whole offer may end up with far more than the others.
 */
export function exceedsFairShare(m: MesosMasterState, framework: string): boolean {
  if (m.allocator !== 'drf') return false
  const shares = rankFrameworks(m)
  const own = shares.find((share) => share.framework === framework)?.dominant ?? 0
  const open = sumResources(activeAgents(m).map(([, { free, offered }]) => addResources(free, offered)))
  return shares.some(
    (share) =>
      m.frameworks[share.framework]?.suppressed === false &&
      dominantShare(addResources(share.allocated, open), totalClusterResources(m)).dominant < own,
  )
}
