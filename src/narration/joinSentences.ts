import type { Sentence } from '../engine/kernel/role.ts'

/** Joins items as "a, b and c". */
export const joinSentences = (items: readonly Sentence[]): Sentence =>
  items.flatMap((item, i) => (i === 0 ? item : [i === items.length - 1 ? ' and ' : ', ', ...item]))
