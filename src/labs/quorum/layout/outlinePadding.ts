/**
 * The distance from a quorum's outline to the circles and names of its replicas. The write and read quorums use
 * different distances, so that their outlines do not cover each other.
 */
const DEFAULT_PADDING = {
  write: { above: 25, below: 15, side: 0.46 },
  read: { above: 16, below: 24, side: 0.43 },
} as const
/** On a short stage, the outlines are tighter, to leave space for messages between them and the client boxes. */
const COMPACT_PADDING = {
  write: { above: 19, below: 8, side: 0.46 },
  read: { above: 10, below: 17, side: 0.43 },
} as const

/** `above` and `below` are in pixels before zoom. `side` is a fraction of the spacing between replicas. */
export const quorumOutlinePadding = (low: boolean) => (low ? COMPACT_PADDING : DEFAULT_PADDING)

/** Returns the distance to the outermost outline above a circle and below its name. */
export function maxQuorumOutlinePadding(low: boolean): { readonly above: number; readonly below: number } {
  const { write, read } = quorumOutlinePadding(low)
  return { above: write.above, below: read.below }
}
