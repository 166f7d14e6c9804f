import { sum } from 'd3-array'
import { createArray, inclusiveIntegerRange } from '../../engine/text/collections.ts'

/**
 * `readWrite` requires R + W > N, so that every read overlaps every write. `both` also requires W > N/2, so that any
 * two writes overlap (Gifford 1979). With weighted voting, N is the total number of votes.
 */
export type RequiredQuorumOverlaps = 'readWrite' | 'both'

export const sumOfVotes = (votes: readonly number[]): number => sum(votes)

/** Returns the first condition that a pair of quorum sizes violates, or undefined if the pair is legal. */
export function findViolatedQuorumCondition(
  total: number,
  w: number,
  r: number,
  rule: RequiredQuorumOverlaps,
): 'readWrite' | 'writeWrite' | undefined {
  if (r + w <= total) return 'readWrite'
  return rule === 'both' && 2 * w <= total ? 'writeWrite' : undefined
}

/** Returns the legal values of R for each W from 1 to `total`. */
export function listLegalQuorumSizes(total: number, rule: RequiredQuorumOverlaps): { w: number; reads: number[] }[] {
  const sizes = inclusiveIntegerRange(1, total)
  return sizes.map((w) => ({ w, reads: sizes.filter((r) => !findViolatedQuorumCondition(total, w, r, rule)) }))
}

/**
 * Returns a list whose k-th entry is the probability that the live replicas have exactly k votes, if each replica is
 * down with probability `p`, independently of the others.
 */
export function distributionOfLiveVotes(votes: readonly number[], p: number): number[] {
  return votes.reduce(
    (before, count) =>
      createArray(before.length + count, (k) => (before[k] ?? 0) * p + (before[k - count] ?? 0) * (1 - p)),
    [1],
  )
}

/** Returns a table whose entry [k][u] is the number of sets of u replicas that have exactly k votes together. */
export function countReplicaSetsByVotesAndSize(votes: readonly number[]): number[][] {
  return votes.reduce(
    (before, count, i) =>
      createArray(before.length + count, (k) =>
        Array.from({ length: i + 2 }, (_, u) => (before[k]?.[u] ?? 0) + (before[k - count]?.[u - 1] ?? 0)),
      ),
    [[1]],
  )
}

/** Returns the probability that the live replicas have fewer than `need` votes. */
export function probabilityOfNoQuorum(votes: readonly number[], need: number, p: number): number {
  return Math.min(1, sumOfVotes(distributionOfLiveVotes(votes, p).slice(0, need)))
}

/** Returns the replicas' indices in the most harmful order of failure: the replica with the most votes comes first. */
export function worstCaseReplicaFailureOrder(votes: readonly number[]): number[] {
  return votes.map((_, i) => i).sort((a, b) => (votes[b] as number) - (votes[a] as number) || b - a)
}

/** Returns the largest number of replicas that can be down, whichever they are, while `need` votes remain. */
export function countToleratedReplicaFailures(votes: readonly number[], need: number): number {
  let left = sumOfVotes(votes)
  return worstCaseReplicaFailureOrder(votes).findIndex((i) => {
    left -= votes[i] as number
    return left < need
  })
}

/** Returns the indices of a quorum that has as few votes as possible, and so leaves the most votes to other quorums. */
export function findQuorumWithFewestVotes(votes: readonly number[], need: number): number[] {
  const setsByVotes = new Map<number, number[]>([[0, []]])
  votes.forEach((count, i) => {
    for (const [total, set] of new Map(setsByVotes))
      if (!setsByVotes.has(total + count)) setsByVotes.set(total + count, [...set, i])
  })
  return setsByVotes.get(Math.min(...[...setsByVotes.keys()].filter((total) => total >= need))) ?? []
}
