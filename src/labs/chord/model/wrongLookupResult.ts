import type { UserOperation, World } from '../../../engine/kernel/world.ts'
import { Frame } from '../../../engine/record/frame.ts'
import { analyzeChordRing } from '../../../protocols/chord/checks/ringSurvey.ts'
import type { ChordOperation, ChordState } from '../../../protocols/chord/messages.ts'
import { type DhtId, findKeyOwner } from '../../../protocols/dht/identifiers.ts'
import type { DhtLookupResult } from '../../../protocols/dht/lookupResults.ts'
import type { ChordFrame } from '../typedRun.ts'

/** A lookup that ended at a node that did not own the key. */
export interface WrongLookupResult {
  readonly key: DhtId
  readonly answered: DhtId
  /** The actual owner of the key. */
  readonly owner: DhtId
}

/** Returns the details of an operation's wrong result, or undefined if the result is correct or has not arrived. */
export function findWrongLookupResult(frame: ChordFrame, operation: UserOperation): WrongLookupResult | undefined {
  const { id, description, result, judgement } = operation
  const answered = (result as DhtLookupResult | undefined)?.owner ?? null
  if (answered === null || (judgement as { ok: boolean }).ok) return undefined
  const { key } = description as ChordOperation
  // Use the frame at which the reply arrived, because the key's owner may have changed since.
  const frameAtReply = new Frame(frame.recording, frame.recording.returnedStep(id)) as World
  const { ring, members } = analyzeChordRing(frameAtReply as World<ChordState>)
  // If the pointers form no ring, find the owner among the live members by identifier.
  const owner = findKeyOwner(key, ring.length > 0 ? ring : members)
  return owner === undefined || owner === answered ? undefined : { key, answered, owner }
}

/** Returns a sentence such as "Wrong result: the lookup of key 30 ended at node 42, but the owner is node 38." */
export function describeWrongLookup({ key, answered, owner }: WrongLookupResult): string {
  return `Wrong result: the lookup of key ${key} ended at node ${answered}, but the owner is node ${owner}.`
}
