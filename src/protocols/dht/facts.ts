import type { FactOf } from '../../engine/kernel/fact.ts'
import type { DhtId } from './identifiers.ts'

/** The facts that Chord and the other overlays share. */
export type DhtFact = FactOf<{
  duplicateDiscarded: { from: DhtId }
  /** The node is one of `count` nodes that crash at the same time. The run records each of these crashes as a step. */
  crashedWithOthers: { count: number; liveBefore: number; isLast: boolean }
}>
