import type { MessageWithSequenceNumber } from '../dht/duplicateSuppression.ts'
import type { DhtId } from '../dht/identifiers.ts'
import type { DhtLookupResult } from '../dht/lookupResults.ts'
import type { ZoneAdvertisement, ZoneNeighbor, ZoneWithoutOwner } from './can/state.ts'
import type { CanZone } from './can/zones.ts'
import type { ForwardedOverlayQuery, OverlayKeyOperation, OverlayStoredValue } from './peer.ts'

export type OverlayMessage = (OneWayMessage | (RequestOrReply & { readonly request: number })) &
  MessageWithSequenceNumber

/** The messages that carry a `request` number. The sender of a request waits for the reply with the same number. */
type RequestOrReply =
  // Messages that forward a query in CAN, Pastry and Tapestry
  | { readonly kind: 'route'; readonly query: ForwardedOverlayQuery }
  | { readonly kind: 'ack' }
  | { readonly kind: 'answer'; readonly answer: DhtLookupResult }
  // Messages that only CAN uses
  | { readonly kind: 'zone'; readonly zone: CanZone; readonly neighbours: readonly ZoneNeighbor[] }
  | { readonly kind: 'survey'; readonly view: ZoneAdvertisement }
  | { readonly kind: 'view'; readonly view: ZoneAdvertisement; readonly isRepairing: boolean }
  | { readonly kind: 'takeover'; readonly vacancy: ZoneWithoutOwner }
  // Messages of joins and repairs in Pastry and Tapestry
  | { readonly kind: 'probe' }
  | { readonly kind: 'welcome'; readonly nodes: readonly DhtId[] }
  | { readonly kind: 'alive'; readonly nodes: readonly DhtId[] }
  // Tapestry announces a new node with a multicast. It must reach all nodes that share `level` leading digits with the
  // receiver.
  | { readonly kind: 'multicast'; readonly newcomer: DhtId; readonly level: number }
  | { readonly kind: 'reached'; readonly nodes: readonly DhtId[] }
  // Messages that only Kademlia uses
  | { readonly kind: 'ping' | 'pong' }
  | { readonly kind: 'stored' }
  | { readonly kind: 'find_node' | 'find_value'; readonly key: DhtId; readonly isUpkeep: boolean }
  | { readonly kind: 'nodes'; readonly nodes: readonly DhtId[] }
  | { readonly kind: 'value'; readonly value: string }

type OneWayMessage =
  /**
   * A CAN node announces its zones. `dead` lists the nodes whose zones the sender has taken over. `corrects` means that
   * the receiver had outdated information about the sender.
   */
  | {
      readonly kind: 'update'
      readonly view: ZoneAdvertisement
      readonly dead?: readonly DhtId[]
      readonly corrects?: true
    }
  // Messages of joins in Pastry and Tapestry
  | { readonly kind: 'state'; readonly nodes: readonly DhtId[] }
  | { readonly kind: 'arrived' }
  | { readonly kind: 'pointers'; readonly pointers: Readonly<Record<DhtId, readonly DhtId[]>> }
  /** Kademlia's STORE. The receiver confirms it only if it has a `request` number. */
  | { readonly kind: 'store'; readonly key: DhtId; readonly item: OverlayStoredValue; readonly request?: number }

export type OverlayMessageOf<K extends OverlayMessage['kind']> = OverlayMessage & { readonly kind: K }

export type OverlayCommand =
  | { readonly do: 'join'; readonly via: DhtId }
  | { readonly do: 'repair'; readonly via?: DhtId }
  | { readonly do: 'lookup' | 'get'; readonly key: DhtId }
  /** `version` is set only for the keys that are stored before the run starts. */
  | { readonly do: 'put'; readonly key: DhtId; readonly value: string; readonly version?: number }

export const formatOverlayKeyOperation = (task: OverlayKeyOperation): string => `${task.do}(${task.key})`

/** A message label names at most this many nodes. For a longer list, it shows only the count, such as "5 nodes". */
const MAX_LISTED_NODES = 3

/** Returns the label that the figure shows on a message. */
export function formatOverlayMessage(message: OverlayMessage): string {
  switch (message.kind) {
    case 'route':
      return formatOverlayKeyOperation(message.query.errand)
    case 'answer': {
      const { owner, value } = message.answer
      return owner === null ? 'no route' : value === null ? `owner = ${owner}` : `value = ${value}`
    }
    case 'survey':
      return 'probe'
    case 'view':
      return 'zone list'
    case 'multicast':
      return `multicast(${message.newcomer})`
    case 'find_node':
    case 'find_value':
    case 'store':
      return `${message.kind.toUpperCase()}(${message.key})`
    case 'ping':
    case 'pong':
      return message.kind.toUpperCase()
    case 'nodes':
      return message.nodes.length > MAX_LISTED_NODES
        ? `${message.nodes.length} nodes`
        : `nodes(${message.nodes.join(', ')})`
    case 'value':
      return `value = ${message.value}`
    default:
      return message.kind
  }
}

/** Returns the label of a message without its arguments or value, for figures with little space. */
export function formatShortOverlayMessage(message: OverlayMessage): string {
  switch (message.kind) {
    case 'route':
      return message.query.errand.do
    case 'answer':
      if (message.answer.owner === null) return formatOverlayMessage(message)
      return message.answer.value === null ? 'owner' : 'value'
    case 'find_node':
    case 'find_value':
    case 'store':
      return message.kind.toUpperCase()
    case 'multicast':
    case 'value':
      return message.kind
    case 'nodes':
      return message.nodes.length > MAX_LISTED_NODES ? formatOverlayMessage(message) : message.kind
    default:
      return formatOverlayMessage(message)
  }
}
