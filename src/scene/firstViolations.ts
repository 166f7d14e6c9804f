import type { Property } from '../engine/checker/property.ts'
import type { Recording } from '../engine/record/recording.ts'
import { ascendingBy } from '../engine/text/collections.ts'
import { findPropertyStatusChanges } from './timeline/propertyHistory.ts'

export interface FirstInvariantViolation {
  readonly property: Property
  readonly step: number
}

/** Returns the first violation of each safety (`always`) property, ordered by step. */
export const findFirstInvariantViolations = (
  recording: Recording,
  properties: readonly Property[],
): FirstInvariantViolation[] =>
  properties
    .flatMap((property, i) => {
      if (property.kind !== 'always') return []
      const change = findPropertyStatusChanges(recording, property, i).find(
        ({ holds, isUndecided }) => !holds && !isUndecided,
      )
      return change ? { property, step: change.step } : []
    })
    .sort(ascendingBy('step'))
