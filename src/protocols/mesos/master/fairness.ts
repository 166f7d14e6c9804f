import { dominantShare } from '../allocator/modules.ts'
import { KIND_WORDS, percent, plus, sum } from '../resources.ts'
import type { Launch, MasterState } from '../state.ts'
import { turnOf } from './allocation.ts'
import { activeAgents, clusterTotal } from './book.ts'

/**
 * Returns a clause saying that DRF has equalized two shares: ", whose dominant share (67%, memory) now equals B’s
 * (CPU)". Returns undefined unless exactly one other framework has the same dominant share.
 */
export function equalShares(m: MasterState, framework: string): string | undefined {
  const turn = turnOf(m)
  const own = turn.find((one) => one.framework === framework)
  if (m.allocator !== 'drf' || own === undefined || own.dominant === 0) return undefined
  const equals = turn.filter((one) => one !== own && Math.abs(one.dominant - own.dominant) < 1e-9)
  const [other] = equals
  if (other === undefined || equals.length > 1) return undefined
  return `, whose dominant share (${percent(own.dominant)}, ${KIND_WORDS[own.resource]}) now equals ${other.framework}’s (${KIND_WORDS[other.resource]})`
}

/**
 * Returns the clause ", more than its fair share …". DRF only chooses which framework gets the next offer, so a
 * framework that accepts a whole offer may end up with far more than the others. Returns undefined if the other
 * frameworks can still reach the same share.
 */
export function takenWhole(m: MasterState, framework: string, launched: readonly Launch[]): string | undefined {
  if (m.allocator !== 'drf' || launched.length < 2) return undefined
  const turn = turnOf(m)
  const own = turn.find((one) => one.framework === framework)?.dominant ?? 0
  const open = sum(activeAgents(m).map(([, { free, offered }]) => plus(free, offered)))
  const behind = turn.find(
    (one) =>
      m.frameworks[one.framework]?.suppressed === false &&
      dominantShare(plus(one.allocated, open), clusterTotal(m)).dominant < own,
  )
  return behind === undefined ? undefined : ', more than its fair share, as DRF does not limit an offer’s size'
}
