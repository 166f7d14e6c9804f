import { createRecord } from '../../../engine/text/collections.ts'
import type { ChordConfig } from '../../../protocols/chord/config.ts'
import type { ChordFingerEligibilityRule } from '../../../protocols/chord/settings.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'

export interface ChordLookupQuestion {
  readonly kind: 'lookup'
  readonly from: DhtId
  readonly key: DhtId
  readonly fingerRule: ChordFingerEligibilityRule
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
  readonly question: ChordLookupQuestion | ChordJoinOrFailureQuestion
}

/** Returns the configuration of the exercise's ring, before any node joins or fails. */
export function chordConfigOfExercise({ bits, nodes, keys, firstFinger, question }: ChordExercise): ChordConfig {
  // To survive a failure, a node needs a second successor and a key needs a second replica.
  const redundancy = question.kind === 'fail' ? 2 : 1
  return {
    bits,
    nodes: [...nodes],
    keys: createRecord(keys, (key) => `V${key}`),
    successors: redundancy,
    replicas: redundancy,
    virtualNodes: 1,
    variant: 'lecture',
    routing: 'finger',
    ...(question.kind === 'lookup' && { fingerRule: question.fingerRule }),
    firstFinger,
    mode: 'recursive',
    maintenance: 'manual',
  }
}
