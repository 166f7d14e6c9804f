import { sum } from 'd3-array'
import { findById } from '../../../engine/text/collections.ts'
import type { ChordFact } from '../../../protocols/chord/facts.ts'
import type { ChordCommand, ChordMessage, ChordQuery } from '../../../protocols/chord/messages.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { type DhtLookupResult, pathIncludingOwner } from '../../../protocols/dht/lookupResults.ts'
import type { ChordFrame } from '../typedRun.ts'
import { getChordQueryFromMessage } from './getChordQueryFromMessage.ts'

/** The progress of a user's lookup, read or write toward its key. */
export interface LookupDistances {
  readonly key: DhtId
  /** The nodes on the path with their clockwise distance to the key, the farthest first. */
  readonly nodes: readonly { readonly id: DhtId; readonly distance: number }[]
  /** For a finished lookup, the number of timeouts before each hop. The list is empty if there were none. */
  readonly timeouts?: readonly number[]
  /** Present if the request overrides the scenario's routing. */
  readonly routing?: ChordQuery['routing']
}

/** Before the first step of a run, returns the lookup, read or write that the run begins with. */
export function findOpeningRequest({ last, next, revealsFuture }: ChordFrame) {
  const command = !last && revealsFuture && next?.kind === 'command' ? (next.input as ChordCommand) : undefined
  return command && 'key' in command ? { do: command.do, key: command.key, from: next?.node as DhtId } : undefined
}

/** Returns the distances of the request that the last step handled, including the hop that the step has just chosen. */
export function findLookupDistances(frame: ChordFrame, idSpaceSize: number): LookupDistances | undefined {
  const step = frame.last
  const facts = (step?.facts ?? []) as readonly ChordFact[]
  const choice = facts.findLast((fact) => fact.kind === 'hopChosen' || fact.kind === 'hopSuggested')
  const opening = findOpeningRequest(frame)
  const query: Pick<ChordQuery, 'do' | 'key' | 'path' | 'routing'> | undefined = opening
    ? { ...opening, path: [opening.from] }
    : (choice?.query ?? getChordQueryFromMessage(step?.input))
  if (query === undefined || query.do === 'finger' || query.do === 'join') return undefined
  const nodes: LookupDistances['nodes'][number][] = []
  for (const id of choice ? [...query.path, choice.hop.next] : query.path) {
    const distance = (query.key - id + idSpaceSize) % idSpaceSize
    // The owner lies past the key, so its clockwise distance is almost a full turn and says nothing about progress.
    if (distance < (nodes.at(-1)?.distance ?? idSpaceSize)) nodes.push({ id, distance })
  }
  return { key: query.key, nodes, routing: query.routing }
}

/**
 * If the last step has ended a user's request, returns every node on its path. The last node is the owner. Returns
 * undefined if the request failed, found a wrong node, took no hop, or has a truncated path.
 */
export function findFinishedLookupDistances(frame: ChordFrame, idSpaceSize: number): LookupDistances | undefined {
  const query = getChordQueryFromMessage(frame.last?.input)
  const operation = findById(frame.operations, query?.operation)
  const result = operation?.result as DhtLookupResult | undefined
  if (query === undefined || result?.owner == null || result.skipped !== undefined) return undefined
  if (!(operation?.judgement as { ok: boolean } | undefined)?.ok) return undefined
  const { key } = query
  const path = pathIncludingOwner(result.owner, result.path)
  const nodes = path.map((id) => ({ id, distance: (key - id + idSpaceSize) % idSpaceSize }))
  return nodes.length > 1 ? { key, nodes, timeouts: countTimeoutsPerHop(frame, query.operation, result) } : undefined
}

/** A query counts the timeouts since its last hop, so the messages along the final path tell where they happened. */
function countTimeoutsPerHop(
  { recording, cursor }: ChordFrame,
  operation: ChordQuery['operation'],
  result: DhtLookupResult,
): number[] {
  const total = (result.timeouts ?? 0) + (result.lastTimeouts ?? 0)
  if (total === 0) return []
  const counts = [0, ...result.path.map(() => 0)]
  for (const { message, sentStep } of recording.messages) {
    const query =
      sentStep <= cursor && (message as ChordMessage).kind !== 'answer' ? getChordQueryFromMessage(message) : undefined
    if (query && query.operation === operation && query.path.every((id, i) => id === result.path[i]))
      counts[query.path.length] = query.lastTimeouts ?? 0
  }
  // After a lost acknowledgment, a second copy of the query has timeouts that the result does not include.
  return sum(counts) === total ? counts : []
}

/** Returns the opacity of a distance's arc and bar. The latest is solid, and earlier distances fade. */
export const getDistanceOpacity = (hopsAgo: number): number => [1, 0.62][hopsAgo] ?? 0.38
