import { type ChordLookupStatistics, measureChordLookups } from '../../../protocols/chord/checks/lookupStatistics.ts'
import type { ChordScenario } from '../../../protocols/chord/config.ts'
import type { ChordRoutingMethod } from '../../../protocols/chord/messages.ts'
import { chordSettingsOf } from '../../../protocols/chord/settings.ts'
import { getOrCompute } from '../../../protocols/collections.ts'
import type { ChordFrame } from '../typedRun.ts'

/** Cached per frame, because several components show the same statistics. */
const cache = new WeakMap<ChordFrame, Map<ChordRoutingMethod, ChordLookupStatistics | undefined>>()

/**
 * Returns the success rate and hop counts of lookups in a frame's ring, using the given routing method or else the
 * scenario's.
 */
export function getLookupStatistics(
  frame: ChordFrame,
  scenario: ChordScenario,
  routing?: ChordRoutingMethod,
): ChordLookupStatistics | undefined {
  const settings = chordSettingsOf(scenario)
  const method = routing ?? settings.routing
  const byRouting = getOrCompute(cache, frame, () => new Map())
  if (!byRouting.has(method)) byRouting.set(method, measureChordLookups(frame, { ...settings, routing: method }))
  return byRouting.get(method)
}
