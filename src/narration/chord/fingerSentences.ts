import { distinctItems, withoutItem } from '../../engine/text/collections.ts'
import type { ChordFingerFact } from '../../protocols/chord/facts.ts'
import type { DhtId } from '../../protocols/dht/identifiers.ts'
import type { SentencesByFactKind } from '../createFactNarration.ts'
import { dhtNodeInSentence as node, dhtNodeAtSentenceStart as subject } from '../dht/sentences.ts'
import { changedValueInSentence, messageInSentence, say } from '../sentence.ts'

const formatFingerRange = ({ first, last, firstFinger }: Record<'first' | 'last' | 'firstFinger', number>): string =>
  first === last
    ? `finger ${first + firstFinger}`
    : `fingers ${first + firstFinger} ${last === first + 1 ? 'and' : 'to'} ${last + firstFinger}`

/** A pass over the finger table begins with the first finger. */
const describeStartOfPass = ({ first }: { readonly first: number }): string =>
  first === 0 ? ' runs fix_fingers() and' : ''

export const chordFingerSentences: SentencesByFactKind<ChordFingerFact, DhtId> = {
  fixFingersRefused: (_, self) => ({
    says: say`${subject(self)} cannot build its finger table, because it has no successor yet`,
  }),
  fingerLookupStarted: ({ index, start, firstFinger, isContinued }, self) => ({
    line: 'fix.ask',
    value: `find_successor(${self} + 2^${index} = ${start})`,
    says: say`${isContinued ? 'It' : subject(self)} looks up identifier ${start}, the start of finger ${index + firstFinger}`,
  }),
  fingerSent: ({ query, finger }, self) => ({
    line: 'lookup.last',
    value: `${finger}`,
    says: say`${subject(self)} finds that ${node(finger)} is the first node at or after identifier ${query.key}`,
    sends: say`replies to ${node(query.origin)} with ${messageInSentence(`succ = ${finger}`)}`,
  }),
  fingersChanged(fact, self) {
    const { first, last, finger, before } = fact
    const old = withoutItem(distinctItems(before.slice(first, last + 1)), finger)
    const replaced = old.length === 0 ? '' : ` instead of ${old.length === 1 ? 'node' : 'nodes'} ${old.join(' and ')}`
    return {
      line: 'fix.set',
      value: `${finger}`,
      says: say`${subject(self)}${describeStartOfPass(fact)} points ${changedValueInSentence(`${formatFingerRange(fact)} at node ${finger}`)}${replaced}`,
    }
  },
  fingersKept: (fact, self) => ({
    line: 'fix.set',
    value: `${fact.finger}`,
    says: say`${subject(self)}${describeStartOfPass(fact)} keeps ${node(fact.finger)} as ${formatFingerRange(fact)}`,
  }),
  lateFingerIgnored: ({ index, firstFinger }, self) => ({
    says: say`${subject(self)} ignores the late reply for finger ${index + firstFinger}, because it has started to rebuild its finger table`,
  }),
}
