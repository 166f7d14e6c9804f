/**
 * The number of votes of each replica in weighted voting (Gifford 1979). A replica that is not listed has one vote, so
 * without this record, counting votes is the same as counting replicas.
 */
export type ReplicaVotes = Readonly<Record<string, number>>

/** The consistency levels of Cassandra that a request can name instead of a number. */
export const QUORUM_LEVEL_NAMES = ['ONE', 'QUORUM', 'ALL'] as const

/** The W of a single write or the R of a single read. */
export type QuorumLevel = number | (typeof QUORUM_LEVEL_NAMES)[number]

export function countVotes(replicas: readonly string[], votes: ReplicaVotes | undefined): number {
  return votes === undefined ? replicas.length : replicas.reduce((sum, name) => sum + (votes[name] ?? 1), 0)
}

/** Returns the votes of all replicas of a key, which is N without weighted voting. */
export function totalVotesOf(config: {
  readonly n: number
  readonly nodes?: readonly string[]
  readonly votes?: ReplicaVotes | undefined
}): number {
  return config.votes === undefined ? config.n : countVotes(config.nodes ?? [], config.votes)
}

/** Returns the number of votes that a level requires. QUORUM is a majority. */
export function resolveQuorumLevel(level: QuorumLevel, totalVotes: number): number {
  if (typeof level === 'number') return level
  return { ONE: 1, QUORUM: Math.floor(totalVotes / 2) + 1, ALL: totalVotes }[level]
}

/** Returns the first replies that together have `need` votes, or all replies if they have fewer votes. */
export function takeQuorumOfReplies<Reply extends { readonly from: string }>(
  replies: readonly Reply[],
  { need, votes }: { readonly need: number; readonly votes?: ReplicaVotes | undefined },
): Reply[] {
  let have = 0
  return replies.filter(({ from }) => {
    const isNeeded = have < need
    have += countVotes([from], votes)
    return isNeeded
  })
}

export const sendersOfReplies = (replies: readonly { readonly from: string }[]): string[] =>
  replies.map(({ from }) => from)
