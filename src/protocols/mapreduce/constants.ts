export const NAMENODE = 'namenode'

/** A node sends a request this many times before it reports a failure. */
export const MAX_REQUEST_TRIES = 4

/**
 * How many of a split's first lines are passed to map again: to draw them in the figure, and to count pairs for the
 * narration.
 */
export const PREVIEW_LINE_LIMITS = { drawn: 12, counted: 2000 } as const
