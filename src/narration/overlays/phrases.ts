import type { Sentence, SentenceSegment } from '../../engine/record/stepNote.ts'
import type { DhtId } from '../../protocols/dht/identifiers.ts'
import { formatOverlayKeyOperation } from '../../protocols/overlays/messages.ts'
import type { OverlayKeyOperation } from '../../protocols/overlays/peer.ts'
import { dhtNodeAtSentenceStart as subject } from '../dht/sentences.ts'
import { keyInSentence, messageInSentence, say, wrongValueInSentence } from '../sentence.ts'

/** Formats a list of nodes for display beside a pseudocode line: "4, 8", "5 nodes" or "none". */
export const formatShortNodeList = (ids: readonly DhtId[]): string =>
  ids.length > 3 ? `${ids.length} nodes` : ids.join(', ') || 'none'

/** Returns how a sentence names the target of an operation: "key 14", or "ID 14" for a join or a bucket refresh. */
export const targetKeyOrIdInSentence = (task: OverlayKeyOperation): SentenceSegment =>
  task.do === 'join' || task.do === 'refresh' ? `ID ${task.key}` : keyInSentence(task.key)

/** Returns "key 14" for one key, and "3 keys" for several. */
export const overlayKeysInSentence = (ids: readonly DhtId[]): SentenceSegment =>
  ids.length === 1 ? keyInSentence(ids[0] as DhtId) : `${ids.length} keys`

export const describeFailedOverlayOperation = (self: DhtId, task: OverlayKeyOperation): Sentence =>
  say`${subject(self)} reports that ${messageInSentence(formatOverlayKeyOperation(task))} ${wrongValueInSentence('failed')}`
