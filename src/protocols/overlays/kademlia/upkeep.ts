import { callSegment, keySegment, say } from '../../../engine/kernel/role.ts'
import type { Id } from '../../dht/identifiers.ts'
import { idOf } from '../../dht/requests.ts'
import type { PeerContext } from '../messages.ts'
import { milestones } from '../milestones.ts'
import { type Errand, expect, NONE, storedKeys, waitsFor } from '../peer.ts'
import { isIn } from '../ranges.ts'
import { runs } from '../rules.ts'
import { inSilence, me, nodesInWords } from '../words.ts'
import {
  bucketOf,
  bucketRange,
  type Chore,
  type KademliaState,
  relaxedBucketCount,
  type Search,
  seen,
} from './buckets.ts'
import { beginSearch } from './search.ts'

export function kademliaJoins(n: KademliaState, via: Id, ctx: PeerContext): void {
  seen(n, idOf(ctx), via)
  ctx.announce?.({
    line: 'join.ask',
    value: `w = ${via}`,
    says: say`${me(ctx)} joins by looking up its own ID`,
    milestone: milestones.sendJoin(idOf(ctx), via),
  })
  n.upkeep = Object.freeze([{ do: 'findSelf' }])
  doChores(n, ctx)
}

export function kademliaRepairs(n: KademliaState, besides: readonly Id[], ctx: PeerContext): void {
  const contacts = [...new Set([...n.buckets.flat(), ...besides])]
  n.upkeep = Object.freeze([{ do: 'findSelf' }, ...storedKeys(n).map((one): Chore => ({ do: 'republish', key: one }))])
  ctx.explain?.({
    line: 'repair.probe',
    says: say`${me(ctx)} runs repair() to check that its contacts are alive`,
  })
  ping(n, contacts, ctx)
  doChores(n, ctx)
}

export function ping(n: KademliaState, ids: readonly Id[], ctx: PeerContext): void {
  for (const id of ids) ctx.send(id, { kind: 'ping', request: expect(n, id, { for: 'probe' }, ctx) })
  if (ids.length > 0) ctx.explain?.({ sends: say`sends ${callSegment('PING')} to ${nodesInWords(ids)}` })
}

/**
 * If a maintenance lookup has just finished, starts the next maintenance task. `lookup` is undefined if no lookup has
 * finished.
 */
export function afterSearch(n: KademliaState, search: Search | undefined, ctx: PeerContext): void {
  if (search?.chore === undefined) return
  n.upkeep = Object.freeze([...choresAfter(n, search, idOf(ctx)), ...(n.upkeep ?? NONE)])
  doChores(n, ctx)
}

/** Runs the maintenance lookups one at a time, after all pings have been answered or have timed out. */
export function doChores(n: KademliaState, ctx: PeerContext): void {
  if (waitsFor(n, 'probe')) return
  const [chore, ...later] = n.upkeep ?? NONE
  if (chore === undefined || n.buckets.every((bucket) => bucket.length === 0)) {
    delete n.upkeep
    return
  }
  n.upkeep = Object.freeze(later)
  const errand = errandOf(n, chore, ctx)
  afterSearch(n, beginSearch(n, errand, chore, errand.do === 'join' ? ctx : inSilence(ctx)), ctx)
}

function errandOf(n: KademliaState, chore: Chore, ctx: PeerContext): Errand {
  switch (chore.do) {
    case 'findSelf':
      if (n.isMember) ctx.explain?.({ line: 'repair.refresh', sends: say`looks up its own ID` })
      return { do: n.isMember ? 'refresh' : 'join', key: idOf(ctx) }
    case 'refresh': {
      const id = chore.range.low + ctx.choose(chore.range.size)
      ctx.explain?.({
        line: 'join.refresh',
        value: `${id}`,
        sends: say`looks up ID ${id} to refresh bucket ${bucketOf(idOf(ctx), id)}`,
      })
      return { do: 'refresh', key: id }
    }
    case 'republish':
      ctx.explain?.({ line: 'repair.keys', value: `${chore.key}`, sends: say`republishes ${keySegment(chore.key)}` })
      return { do: 'republish', key: chore.key, item: n.keys[chore.key] }
  }
}

/**
 * Refreshes the bucket of the nearest neighbor and all buckets farther away. The node must meet every node of its nearest
 * subtree. One lookup finds only k nodes, so a range there that may have more is split and refreshed again (section 2.4).
 */
function choresAfter(n: KademliaState, search: Search, self: Id): Chore[] {
  const { k, bits } = n.rules
  const { chore } = search
  if (chore?.do === 'findSelf' && runs(n.rules, 'join.refresh')) {
    const first = n.buckets.findIndex((bucket) => bucket.length > 0)
    return Array.from({ length: first < 0 ? 0 : bits - first }, (_, i) => ({
      do: 'refresh',
      range: bucketRange(self, first + i),
    }))
  }
  if (chore?.do !== 'refresh') return []
  const { low, size } = chore.range
  if (bucketOf(self, low) >= relaxedBucketCount(n)) return []
  const mayHaveMore = size > k && search.candidates.filter(({ id }) => isIn(id, chore.range)).length >= k
  return mayHaveMore ? [low, low + size / 2].map((half) => ({ ...chore, range: { low: half, size: size / 2 } })) : []
}
