import { distinctItems } from '../../../engine/text/collections.ts'
import type { ChordMessage } from '../../../protocols/chord/messages.ts'
import { type ForwardedRequestHop, MAX_DRAWN_REQUEST_HOPS } from '../../dht/ring/requestRoute.ts'
import type { ChordFrame } from '../typedRun.ts'
import { getChordQueryFromMessage } from './getChordQueryFromMessage.ts'

/**
 * Returns the first requests of the user's current iterative lookup that have arrived. All of them come from the
 * starting node. Returns undefined if the frame shows no iterative lookup.
 */
export function listIterativeRequests({
  recording,
  cursor,
  last,
  inFlight,
}: ChordFrame): ForwardedRequestHop[] | undefined {
  const operation = (getChordQueryFromMessage(last?.input) ?? getChordQueryFromMessage(inFlight.at(-1)?.message))
    ?.operation
  if (operation === undefined) return undefined
  const sent = recording.messages.filter(({ message }) => getChordQueryFromMessage(message)?.operation === operation)
  const first = sent.find(({ message }) => (message as ChordMessage).kind === 'ask')
  if (first === undefined) return undefined
  const arrived = sent.filter(({ from, lost, endStep }) => from === first.from && !lost && endStep <= cursor)
  // After a timeout, the starting node asks the previous node again, which is no further hop.
  return distinctItems(arrived.map(({ to }) => to))
    .slice(0, MAX_DRAWN_REQUEST_HOPS)
    .map((to) => ({ from: first.from, to }))
}
