import type { ChordMessage } from '../../../protocols/chord/messages.ts'
import type { ForwardedRequestHop } from '../../dht/ring/requestRoute.ts'
import type { ChordFrame } from '../typedRun.ts'
import { getChordQueryFromMessage } from './getChordQueryFromMessage.ts'

/**
 * Returns the requests of the user's current iterative lookup that have arrived, oldest first. All of them come from
 * the starting node. Returns undefined if the frame shows no iterative lookup.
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
  return (
    first &&
    sent.filter(({ from, lost, copyOf, endStep }) => from === first.from && !lost && !copyOf && endStep <= cursor)
  )
}
