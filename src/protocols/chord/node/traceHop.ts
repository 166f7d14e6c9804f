import type { DhtId } from '../../dht/identifiers.ts'
import type { DhtNextHop } from '../../dht/simulateLookup.ts'
import type { ChordState } from '../messages.ts'
import type { ChordSettings } from '../settings.ts'
import { isAllowedFingerHop } from './routing.ts'

/** A node that `closest_preceding_node` has tested as the next hop. */
export interface TestedFinger {
  readonly node: DhtId
  readonly result: 'yes' | 'no' | 'dead'
}

/** A next hop with the details of how it was chosen. */
export interface ChordHopWithTestedFingers extends DhtNextHop, Pick<ChordSettings, 'fingerRule' | 'firstFinger'> {
  readonly key: DhtId
  readonly successor: DhtId
  /** The index of the last finger that points to the chosen node, or -1 if no finger does. */
  readonly fingerIndex: number
  /** Whether the node chooses again, because the node that it chose before did not reply. */
  readonly isRetry: boolean
  /**
   * The distinct fingers that were tested, farthest first. If no finger passes and the query goes to the successor, the
   * successor is the last entry. Undefined if the node did not search its fingers.
   */
  readonly tested?: readonly TestedFinger[]
  /** The index of the farthest live finger that lies before the key. Undefined if there is none. */
  readonly passedIndex?: number
}

/** Repeats the search of `chooseChordNextHop` finger by finger, to report each test. */
export function addTestedFingersToChordHop(
  { fingers, successor }: Readonly<ChordState>,
  self: DhtId,
  key: DhtId,
  hop: DhtNextHop,
  { routing, fingerRule, firstFinger }: Pick<ChordSettings, 'routing' | 'fingerRule' | 'firstFinger'>,
  dead: readonly DhtId[] = [],
): ChordHopWithTestedFingers {
  const traced = {
    ...hop,
    key,
    fingerRule,
    firstFinger,
    successor: successor as DhtId,
    fingerIndex: fingers.lastIndexOf(hop.next),
    isRetry: dead.length > 0,
  }
  if (hop.owner || routing === 'successor') return traced
  const tested: TestedFinger[] = []
  for (let i = fingers.length - 1; i >= 0; i--) {
    const node = fingers[i] as DhtId
    if (node === fingers[i + 1]) continue
    const result = dead.includes(node) ? 'dead' : isAllowedFingerHop(node, self, key, fingerRule) ? 'yes' : 'no'
    tested.push({ node, result })
    if (result === 'yes') return { ...traced, tested, passedIndex: i }
  }
  if (hop.next === successor) tested.push({ node: successor, result: 'yes' })
  return { ...traced, tested }
}
