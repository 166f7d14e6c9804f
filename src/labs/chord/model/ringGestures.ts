import type { ChordActionInput, ChordScenario } from '../../../protocols/chord/config.ts'
import type { ChordOperation } from '../../../protocols/chord/messages.ts'
import { chordSettingsOf } from '../../../protocols/chord/settings.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import type { ChordFrame } from '../typedRun.ts'
import { defaultContactNode, listJoinedChordNodes } from './contacts.ts'
import { findOpeningRequest } from './lookupDistances.ts'

/** The lecture looks up key 37 on a ring of 64 identifiers. */
const DEFAULT_KEY_POSITION = 37 / 64

/**
 * Returns the lookup that a gesture changes: a drag gives it another key, and a node's button another starting node. It
 * repeats the latest request. Undefined if no node can start a lookup.
 */
export function findLookupToVary(frame: ChordFrame, bits: number) {
  const latest = (frame.operations.at(-1)?.description ?? findOpeningRequest(frame)) as ChordOperation | undefined
  const joined = listJoinedChordNodes(frame)
  const from = latest && joined.includes(latest.from) ? latest.from : defaultContactNode(frame, joined, undefined)
  if (from === undefined) return undefined
  const key = latest?.key ?? Math.floor(DEFAULT_KEY_POSITION * 2 ** bits)
  return { do: 'lookup', from, key, ...(latest?.routing && { routing: latest.routing }) } as const
}

export type VariedLookup = NonNullable<ReturnType<typeof findLookupToVary>>

/** In a task or a challenge, stabilization is the student's job. Periodic stabilization needs no help. */
export const canJoinStabilize = (scenario: ChordScenario, isTask: boolean): boolean =>
  !(isTask || scenario.goal || scenario.allowed || chordSettingsOf(scenario).periods?.stabilize)

/** Returns the action that adds a node to the ring, or that creates a ring if there is none. */
export function createAddNodeAction(frame: ChordFrame, node: DhtId, stabilizes: boolean): ChordActionInput {
  const via = defaultContactNode(frame, listJoinedChordNodes(frame), undefined)
  return via === undefined ? { do: 'create', node } : { do: 'join', node, via, ...(stabilizes && { stabilize: true }) }
}
