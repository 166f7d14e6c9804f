import type { FactUnionFromTable } from '../../engine/kernel/fact.ts'
import type { DhtId } from './identifiers.ts'

/** The facts (events that a node reports for the narration) that are common to Chord and the other DHTs. */
export type DhtFact = FactUnionFromTable<{
  duplicateDiscarded: { from: DhtId }
  /** The node is one of `count` nodes that crash at the same time. The run records each of these crashes as a step. */
  crashedWithOthers: { count: number; liveBefore: number; isLast: boolean }
}>
