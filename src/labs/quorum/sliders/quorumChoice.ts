import { least, range } from 'd3-array'
import { withoutItem, withoutItems } from '../../../engine/text/collections.ts'
import type { WriteAndReadQuorumPair } from '../../../experiments/quorum/quorumPair.ts'
import type { ReplicaCountAndQuorumSizes } from '../../../experiments/quorum/wars.ts'

/**
 * Returns a quorum after a click on a replica. The replica joins or leaves, and another one does the opposite, so that
 * the size stays the same. That other replica is the one whose last click is the oldest, so a user who clicks the
 * members of any quorum in turn gets that quorum.
 *
 * @param earlierClicks the replicas that were clicked before, the latest last.
 */
export function toggleReplicaInQuorum(
  quorum: readonly number[],
  replica: number,
  n: number,
  earlierClicks: readonly number[],
): readonly number[] {
  const isMember = quorum.includes(replica)
  const candidates = isMember ? withoutItems(range(n), quorum) : quorum
  const other = least(candidates, (candidate) => earlierClicks.lastIndexOf(candidate))
  if (other === undefined) return quorum
  const [leaving, joining] = isMember ? [replica, other] : [other, replica]
  return [...withoutItem(quorum, leaving), joining].sort((a, b) => a - b)
}

/** Keeps each quorum that has the right size. A quorum of a new size overlaps the other one as little as possible. */
export function resizeQuorums(
  pair: WriteAndReadQuorumPair,
  { n, w, r }: ReplicaCountAndQuorumSizes,
): WriteAndReadQuorumPair {
  const avoid = (other: readonly number[], size: number, candidates: readonly number[]) =>
    [...withoutItems(candidates, other), ...candidates.filter((replica) => other.includes(replica))]
      .slice(0, size)
      .sort((a, b) => a - b)
  const keepsRead = pair.read.length === r
  const write = pair.write.length === w ? pair.write : avoid(keepsRead ? pair.read : [], w, range(n))
  return { write, read: keepsRead ? pair.read : avoid(write, r, range(n).reverse()), lost: [] }
}
