/**
 * The distance from a quorum's outline to the circles and names of its replicas. The write and read quorums use
 * different distances, so that their outlines do not cover each other.
 */
const DEFAULT_PADDING = {
  write: { above: 25, below: 15 },
  read: { above: 16, below: 24 },
}
/** On a short stage, the outlines are tighter, to leave space for messages between them and the client boxes. */
const COMPACT_PADDING = {
  write: { above: 19, below: 8 },
  read: { above: 10, below: 17 },
}

/** How far an outline extends to the left and right of a replica's center, as a fraction of the replicas' spacing. */
export const QUORUM_OUTLINE_HALF_WIDTH_RATIOS = { write: 0.46, read: 0.43 }

/** Returns the padding of both quorum outlines, in pixels before zoom. `low` means that the stage is short. */
export const quorumOutlinePadding = (low: boolean) => (low ? COMPACT_PADDING : DEFAULT_PADDING)

/** Returns the space that the two quorum outlines together take above a replica's circle and below its name. */
export function maxQuorumOutlinePadding(low: boolean): { readonly above: number; readonly below: number } {
  const { write, read } = quorumOutlinePadding(low)
  return { above: write.above, below: read.below }
}
