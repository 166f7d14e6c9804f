import type { ChordQuery } from '../../../protocols/chord/messages.ts'

/** Returns the query that a Chord message carries, or undefined if it carries none. */
export const getChordQueryFromMessage = (message: unknown): ChordQuery | undefined =>
  (message as { readonly query?: ChordQuery } | undefined)?.query
