import type { ChordConfig } from '../../protocols/chord/config.ts'
import { type DhtId, sortIdsAscending } from '../../protocols/dht/identifiers.ts'
import type { DhtNotation } from '../../protocols/dht/notation.ts'
import type { ChordRoutingRule, PracticeRing } from './ring.ts'
import { configOfRing } from './ringSystem.ts'

export interface ChordLookupQuestion {
  readonly kind: 'lookup'
  readonly from: DhtId
  readonly key: DhtId
  readonly fingerRule: ChordRoutingRule
}

export interface ChordJoinOrFailureQuestion {
  readonly kind: 'join' | 'fail'
  readonly node: DhtId
}

/** A Chord exercise whose input has been validated. The nodes and keys are in ascending order. */
export interface ChordExercise {
  readonly bits: number
  readonly nodes: readonly DhtId[]
  readonly keys: readonly DhtId[]
  /** The number of the first finger: 0 or 1. */
  readonly firstFinger: number
  readonly notation?: DhtNotation
  readonly question: ChordLookupQuestion | ChordJoinOrFailureQuestion
}

export function createChordExercise(ring: PracticeRing, question: ChordExercise['question']): ChordExercise {
  const { bits, nodes, keys = [], firstFinger = 0, notation } = ring
  // The key that is looked up is stored too, even if the list of keys omits it.
  const stored = new Set(question.kind === 'lookup' ? [...keys, question.key] : keys)
  return { bits, nodes, keys: sortIdsAscending(stored), firstFinger, notation, question }
}

/** Returns the configuration of the exercise's ring, before any node joins or fails. */
export function chordConfigOfExercise({ question, ...ring }: ChordExercise): ChordConfig {
  // To survive a failure, a node needs a second successor and a key needs a second replica.
  const redundancy = question.kind === 'fail' ? 2 : 1
  return {
    ...configOfRing({ ...ring, rule: question.kind === 'lookup' ? question.fingerRule : undefined }),
    successors: redundancy,
    replicas: redundancy,
    virtualNodes: 1,
    variant: 'lecture',
    mode: 'recursive',
    maintenance: 'manual',
  }
}
