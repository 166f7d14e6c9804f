import type { HandlerContext } from '../../engine/kernel/role.ts'
import type { Answer } from '../dht/answers.ts'
import type { Sequenced } from '../dht/duplicateSuppression.ts'
import type { Id } from '../dht/identifiers.ts'
import type { Timeout } from '../dht/requests.ts'
import type { Neighbour, Vacancy, View } from './can/state.ts'
import type { Zone } from './can/zones.ts'
import type { Errand, Item, Query } from './peer.ts'

export type OverlayMessage = MessageBody & Sequenced

/** A `request` number means that the sender waits for a reply, which carries the same number. */
type MessageBody =
  // CAN, Pastry and Tapestry
  | { readonly kind: 'route'; readonly query: Query; readonly request: number }
  | { readonly kind: 'ack'; readonly request: number }
  | { readonly kind: 'answer'; readonly answer: Answer; readonly request: number }
  // CAN
  | {
      readonly kind: 'zone'
      readonly zone: Zone
      readonly neighbours: readonly Neighbour[]
      readonly request: number
    }
  /**
   * `dead` lists the nodes whose zones the sender has taken over. `corrects` means that the receiver had outdated
   * information about the sender.
   */
  | { readonly kind: 'update'; readonly view: View; readonly dead?: readonly Id[]; readonly corrects?: true }
  | { readonly kind: 'survey'; readonly view: View; readonly request: number }
  | { readonly kind: 'view'; readonly view: View; readonly isRepairing: boolean; readonly request: number }
  | { readonly kind: 'takeover'; readonly vacancy: Vacancy; readonly request: number }
  // Pastry and Tapestry
  | { readonly kind: 'state'; readonly nodes: readonly Id[] }
  | { readonly kind: 'welcome'; readonly nodes: readonly Id[]; readonly request: number }
  | { readonly kind: 'arrived' }
  | { readonly kind: 'probe'; readonly request: number }
  | { readonly kind: 'alive'; readonly nodes: readonly Id[]; readonly request: number }
  // Tapestry. The multicast is for all nodes that share `level` leading digits with the receiver.
  | { readonly kind: 'multicast'; readonly newcomer: Id; readonly level: number; readonly request: number }
  | { readonly kind: 'reached'; readonly nodes: readonly Id[]; readonly request: number }
  | { readonly kind: 'pointers'; readonly pointers: Readonly<Record<Id, readonly Id[]>> }
  // Kademlia
  | { readonly kind: 'ping' | 'pong'; readonly request: number }
  | { readonly kind: 'stored'; readonly request: number }
  | {
      readonly kind: 'find_node' | 'find_value'
      readonly key: Id
      readonly isUpkeep: boolean
      readonly request: number
    }
  | { readonly kind: 'nodes'; readonly nodes: readonly Id[]; readonly request: number }
  | { readonly kind: 'value'; readonly value: string; readonly request: number }
  | { readonly kind: 'store'; readonly key: Id; readonly item: Item; readonly request?: number }

export type Message<K extends OverlayMessage['kind']> = OverlayMessage & { readonly kind: K }

export type OverlayCommand =
  | { readonly do: 'join'; readonly via: Id }
  | { readonly do: 'repair'; readonly via?: Id }
  | { readonly do: 'lookup' | 'get'; readonly key: Id }
  /** `version` is set only for the keys that are stored before the run starts. */
  | { readonly do: 'put'; readonly key: Id; readonly value: string; readonly version?: number }

export type PeerContext = HandlerContext<OverlayMessage, Timeout>

export const errandLabel = (errand: Errand): string => `${errand.do}(${errand.key})`

/** A label counts the nodes of a longer list instead of naming them. */
const MAX_LISTED_NODES = 3

/** Returns the label of a message's capsule. */
export function label(message: OverlayMessage): string {
  switch (message.kind) {
    case 'route':
      return errandLabel(message.query.errand)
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

/** The label of a message without its arguments or value, for a capsule with little space. */
export function shortLabel(message: OverlayMessage): string {
  switch (message.kind) {
    case 'route':
      return message.query.errand.do
    case 'answer':
      if (message.answer.owner === null) return label(message)
      return message.answer.value === null ? 'owner' : 'value'
    case 'find_node':
    case 'find_value':
    case 'store':
      return message.kind.toUpperCase()
    case 'multicast':
    case 'value':
      return message.kind
    case 'nodes':
      return message.nodes.length > MAX_LISTED_NODES ? label(message) : message.kind
    default:
      return label(message)
  }
}
