import type { Property } from '../engine/explore/property.ts'
import type { Recording } from '../engine/record/recording.ts'
import { turnsOf } from './propertyHistory.ts'

export interface Breach {
  readonly property: Property
  readonly step: number
}

/** Returns the first violation of each safety (`always`) property, ordered by step. */
export const breachesOf = (recording: Recording<unknown>, properties: readonly Property[]): Breach[] =>
  properties
    .flatMap((property, i) => {
      if (property.kind !== 'always') return []
      const turn = turnsOf(recording, property, i).find(({ holds, isUndecided }) => !holds && !isUndecided)
      return turn ? { property, step: turn.step } : []
    })
    .sort((a, b) => a.step - b.step)
