export const NAMENODE = 'namenode'

/** A node sends a request this many times before it reports a failure. */
export const MAX_REQUEST_TRIES = 4

/**
 * The figure and the narration call the map function again to preview its output. They use only the first lines of an
 * input split: `drawn` lines for the figure, and `counted` lines for the narration.
 */
export const MAP_PREVIEW_LINE_LIMITS = { drawn: 12, counted: 2000 } as const
