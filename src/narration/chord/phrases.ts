import type { Sentence } from '../../engine/record/stepNote.ts'
import { type ChordKeyValueStore, formatKeysForMessageLabel, formatNodeIds } from '../../protocols/chord/messages.ts'
import type { ChordHopWithTestedFingers } from '../../protocols/chord/node/traceHop.ts'
import type { DhtId } from '../../protocols/dht/identifiers.ts'
import { dhtNodeInSentence as node } from '../dht/sentences.ts'
import { say } from '../sentence.ts'

/** Formats a successor list for a sentence: "[15, 20, 32]". */
export const formatSuccessorList = (ids: readonly DhtId[]): string => `[${formatNodeIds(ids)}]`

/** Formats at most three keys for a sentence: "keys 46 and 48". */
export function formatKeysForSentence(keys: ChordKeyValueStore): string {
  const list = formatKeysForMessageLabel(keys)
  return Object.keys(keys).length > 3 ? list : list.replace(/, (\d+)$/, ' and $1')
}

/** Describes a next hop and the pointer that it comes from: "node 20 (finger 6)" or "node 96 (its successor)". */
export function describeChordNextHop({
  next,
  successor,
  fingerIndex,
  firstFinger,
}: ChordHopWithTestedFingers): Sentence {
  if (next === successor) return say`${node(next)} (its successor)`
  return say`${node(next)} (${fingerIndex < 0 ? 'from its successor list' : `finger ${fingerIndex + firstFinger}`})`
}
