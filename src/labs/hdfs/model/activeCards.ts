import type { Address } from '../../../engine/kernel/role.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import { MAPREDUCE_CLIENT } from '../../../protocols/mapreduce/state.ts'
import { findDrawnEndsOfMessage } from './blockTransfers.ts'

/**
 * Returns the cards of the nodes that take part in the last step. The machine `clientHost` has two cards, the client's
 * and the datanode's, and the step's messages tell which of them takes part.
 */
export function findActiveCards(
  { last, recording }: Frame,
  nodes: ReadonlySet<Address>,
  clientHost: Address | undefined,
): ReadonlySet<Address> {
  if (last === undefined || clientHost === undefined || !nodes.has(clientHost)) return nodes
  const ends = [last.messageId ?? [], last.sent]
    .flat()
    .flatMap((id) => recording.message(id) ?? [])
    .flatMap((record) => findDrawnEndsOfMessage(record, clientHost))
  if (!ends.includes(MAPREDUCE_CLIENT)) return nodes
  return new Set([MAPREDUCE_CLIENT, ...[...nodes].filter((node) => node !== clientHost || ends.includes(node))])
}
