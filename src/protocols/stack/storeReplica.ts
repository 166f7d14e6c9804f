import { changeSegment, nodeSegment, say } from '../../engine/kernel/role.ts'
import type { Microseconds } from '../../engine/kernel/time.ts'
import { type Id, inHalfOpen } from '../dht/identifiers.ts'
import { shortList } from '../mesos/messages.ts'
import type { ReplicaState } from '../quorum/messages.ts'
import type { Quorum } from '../quorum/quorum.ts'
import { replicaOf } from '../quorum/replica.ts'
import { type Copy, duplicate, includes } from '../quorum/versions.ts'
import { type AnyRole, around, type Handover, type Neighbours, type StackContext } from './handovers.ts'
import { QUORUM } from './names.ts'
import { ringId } from './parts.ts'

export interface StoreReplica extends ReplicaState {
  /** The neighbors most recently reported by the Chord node on the same machine. */
  neighbours: Neighbours
}

/** Returns the stored entries whose ring IDs are in the interval (`after`, `owner`]. */
function copiesIn({ copies }: StoreReplica, after: Id, owner: string): [string, Copy][] {
  return Object.entries(copies).flatMap(([word, copy]): [string, Copy][] =>
    inHalfOpen(ringId(word), after, ringId(owner)) ? [[word, duplicate(copy)]] : [],
  )
}

/**
 * Creates a quorum replica that follows the Chord ring. It periodically sends the words that it owns to its successors,
 * which store the entries that they lack and reply with the entries that the owner lacks. Surplus replicas are never
 * deleted.
 */
export function storeReplica(quorum: Quorum, period_us: Microseconds, machineOf: (id: Id) => string): AnyRole {
  return around<StoreReplica>(replicaOf(quorum), (n, { kind, input, request, runOriginal }, ctx) => {
    const self = ctx.self as string
    if (request?.do === 'share') return compare(n, request, ctx)
    if (request?.do === 'neighbours') {
      n.neighbours = Object.freeze({ predecessor: request.predecessor, successors: request.successors })
      return ctx.announce?.({
        routine: true,
        says: say`Replica ${nodeSegment(self)} learns its new neighbors on the Chord ring`,
      })
    }
    if (kind !== 'recover' && Object(input).do !== 'round') return runOriginal(ctx)
    const { predecessor: after, successors } = n.neighbours
    // With N = 1, the successor gets no entries. It is still contacted, because it may have stored some while this node
    // was down.
    if (after !== null)
      for (const id of successors.slice(0, Math.max(1, quorum.n - 1)))
        ctx.handOver(QUORUM, machineOf(id), {
          do: 'share',
          from: self,
          after,
          copies: quorum.n > 1 ? copiesIn(n, after, self) : [],
        })
    ctx.setTimer({ do: 'round' }, period_us, 'background')
    ctx.announce?.({
      routine: true,
      line: 'share.send',
      says: say`Replica ${nodeSegment(self)} sends its keys to its successors, so that they can restore any missing ones`,
    })
  })
}

function compare(n: StoreReplica, { from, after, copies }: Handover & { do: 'share' }, ctx: StackContext): void {
  const theirs = new Map(copies)
  const missing = copies.filter(([word, copy]) => !includes(n.copies[word], copy))
  for (const [word, copy] of missing) n.copies[word] = duplicate(copy)
  const extra =
    after === null ? [] : copiesIn(n, after, from).filter(([word, copy]) => !includes(theirs.get(word), copy))
  if (extra.length > 0)
    ctx.handOver(QUORUM, from, { do: 'share', from: ctx.self as string, after: null, copies: extra })
  if (missing.length === 0)
    return ctx.announce?.({
      routine: true,
      says: say`Replica ${nodeSegment(ctx.self)} already has every key that ${nodeSegment(from)} sent`,
    })
  ctx.explain?.({
    line: 'share.keep',
    says: say`Replica ${nodeSegment(ctx.self)} ${changeSegment(`copies the missing keys ${shortList(missing.map(([word]) => word))}`)} from ${nodeSegment(from)}`,
  })
}
