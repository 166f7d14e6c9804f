import type { Sentence } from '../../../engine/record/stepNote.ts'
import { createMap } from '../../../engine/text/collections.ts'
import { keyInSentence, nodeInSentence, say } from '../../../narration/sentence.ts'
import { createChordRouter, stateIfLiveRingMember } from '../../../protocols/chord/checks/lookupStatistics.ts'
import { addTestedFingersToChordHop, type ChordHopWithTestedFingers } from '../../../protocols/chord/node/traceHop.ts'
import type { ChordSettings } from '../../../protocols/chord/settings.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { formatHopCount } from '../../../protocols/dht/lookupResults.ts'
import { simulateDhtLookup } from '../../../protocols/dht/simulateLookup.ts'
import type { ChordFrame } from '../typedRun.ts'

export interface PreviewedHop extends ChordHopWithTestedFingers {
  readonly from: DhtId
}

/** The route that a lookup would take if no pointer changed and no message were lost. */
export interface LookupPreview {
  readonly from: DhtId
  readonly key: DhtId
  /** A hop to a node that is down is listed only if the lookup gets no further. */
  readonly hops: readonly PreviewedHop[]
  /** The node that would answer. Undefined if the lookup would fail. */
  readonly owner: DhtId | undefined
}

/** Returns a function that routes a lookup with the protocol's own code, on the nodes' state at this frame. */
export function createLookupPreviewer(frame: ChordFrame, settings: ChordSettings, routing = settings.routing) {
  const rules = { ...settings, routing }
  const members = createMap(frame.addresses as readonly DhtId[], (id) => stateIfLiveRingMember(frame, id))
  const router = createChordRouter(rules)
  return (from: DhtId, key: DhtId): LookupPreview => {
    const hops: PreviewedHop[] = []
    const end = simulateDhtLookup(members, from, key, {
      ...router,
      nextHop(state, self, _, dead, before) {
        const hop = router.nextHop(state, self, key, dead, before)
        if (hop === null || hop.next === self) return hop
        // After a timeout, the node's next choice replaces its earlier choice.
        hops[before.length] = { ...addTestedFingersToChordHop(state, self, key, hop, rules, dead), from: self }
        return hop
      },
    })
    return { from, key, hops: hops.slice(0, end?.hops), owner: end?.owner }
  }
}

/** Returns the index of the finger that a hop follows. Undefined if it follows the successor list. */
export const findFingerOfHop = ({ tested, next, passedIndex }: PreviewedHop): number | undefined =>
  tested?.at(-1)?.node === next ? passedIndex : undefined

/** Whether a hop follows an entry of the successor list that is neither the successor nor a finger. */
export const followsSuccessorList = (hop: PreviewedHop): boolean =>
  findFingerOfHop(hop) === undefined && hop.next !== hop.successor

/** Names the pointer that a hop follows, such as "finger 5". */
export function namePointerOfHop(hop: PreviewedHop): string {
  const finger = findFingerOfHop(hop)
  if (finger !== undefined) return `finger ${finger + hop.firstFinger}`
  return followsSuccessorList(hop) ? 'successor list' : 'successor'
}

export function narrateLookupPreview({ from, key, hops, owner }: LookupPreview): Sentence {
  const lookup = say`A lookup from node ${nodeInSentence(from)}`
  if (owner === undefined) return say`${lookup} would not find key ${keyInSentence(key)}.`
  const end = hops.length === 0 ? 'itself' : `in ${formatHopCount(hops.length)}`
  return say`${lookup} would find key ${keyInSentence(key)} at node ${nodeInSentence(owner)} ${end}.`
}
