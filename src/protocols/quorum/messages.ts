import type { OperationId, TimerId } from '../../engine/kernel/role.ts'
import type { KeyOrder, LeaderMessage } from './scheme/messages.ts'
import type { Comparison, SyncCommand, SyncMessage } from './sync/messages.ts'
import { type Copy, type Version, versionsIn } from './versions.ts'
import { brief } from './words.ts'

/** A replica or a client, as a scenario calls it. */
export type Name = string

/** How an operation stands: a put can fail, either can run out of time, and a crashed client never hears. */
export type Status = 'pending' | 'ok' | 'failed' | 'unavailable'

/** What a stand-in holds for a home that did not answer (Dynamo 2007, section 4.6). */
export interface Hint {
  readonly home: Name
  readonly key: string
  copy: Copy
  /** How often it was offered to its home in vain. */
  tries: number
}

/** What a replica keeps on its disk, and how many of its next writes fail. */
export interface ReplicaState {
  readonly role: 'replica'
  copies: Record<string, Copy>
  refusing: number
  /** What it holds for others. */
  hints: Hint[]
  /** Goes off when it offers its hints again; null while it has none to offer. */
  handoffTimer: TimerId | null
  /** Its comparisons with others, by Merkle trees, in the order in which it joined them: the last one, and others until they are over. */
  comparisons: Comparison[]
  /** How many turns it has had to begin a comparison. */
  rounds: number
  /** By key: its part in the order that a leader gives to puts. Empty in the other schemes. */
  orders: Record<string, KeyOrder>
}

/** A node that stands in for a home. */
export interface StandIn {
  readonly home: Name
  readonly node: Name
}

/** A put that its client coordinates. It stays for a while after its return, for the acks that come late. */
export interface PutState {
  readonly do: 'put'
  readonly id: OperationId
  readonly key: string
  readonly value: string
  readonly version: Version
  /** The N replicas of the key: its homes. */
  readonly replicas: readonly Name[]
  /** How many acks it waits for: W. */
  readonly need: number
  status: Status
  /** Nodes that acked, in the order of their acks; late ones and stand-ins included. */
  acks: Name[]
  /** Those of them that have stored nothing, because they have a newer version; absent while there are none. */
  newerAt?: Name[]
  refused: Name[]
  /** Who was asked to stand in for a silent home, in the order of asking. */
  standIns: StandIn[]
  timer: TimerId
  /** Goes off when silent homes need stand-ins; null where the quorum is strict. */
  standInTimer: TimerId | null
  /** Goes off when replicas that are silent need hints; only in a strict quorum with handoff. */
  hintTimer?: TimerId
  /** Only with a leader: the term whose leader was asked last. */
  term?: number
}

/** What one replica answered to a get. */
export interface Reply {
  readonly from: Name
  /** `null` is the slide's NIL. */
  readonly copy: Copy | null
}

/** What a get writes to replicas that do not have what it returns. */
export interface Repair {
  readonly copy: Copy
  /** The replicas that it is sent to. */
  readonly to: Name[]
  /** Replicas that are known to have it, or a newer version: they acked, or they answered it where that counts. */
  acks: Name[]
  /** Some of them have a newer version. */
  isSuperseded?: true
  refused: Name[]
  /** How many must have it before the get returns; 0 when the get has returned before. */
  readonly need: number
  /** An older version was sent before, because a late answer was newer. */
  readonly isRevised?: true
}

/** A get that its client coordinates. It stays for a while after its return, for the answers that come late. */
export interface GetState {
  readonly do: 'get'
  readonly id: OperationId
  readonly key: string
  /** The N replicas of the key: its homes. */
  readonly replicas: readonly Name[]
  /** How many answers it waits for: R. */
  readonly need: number
  status: Status
  /** Nodes that were asked so far; leaders as often as they were asked. */
  asked: Name[]
  /** In the order of their arrival; late ones included. */
  answers: Reply[]
  /** Set when the get has R answers and writes to replicas what they lack. */
  repair: Repair | null
  /** Who was asked to stand in for a silent home, in the order of asking. */
  standIns: StandIn[]
  timer: TimerId
  standInTimer: TimerId | null
  /** Only with a leader: the term whose leader was asked last. */
  term?: number
}

/** What a client keeps: its clock, and the operations that it coordinates. */
export interface ClientState {
  readonly role: 'client'
  /** How far its clock is ahead, in microseconds; negative when it is behind. */
  skew_us: number
  /** Number of puts that it invoked; tells puts of the same instant apart. */
  puts: number
  /** By key: the vector clock of what it has seen, which its next put is given. Empty with timestamps. */
  contexts: Record<string, Record<string, number>>
  /** By key: the term whose leader it asks, where it is not the first. Empty without leaders. */
  terms: Record<string, number>
  /** In the order of their ids. */
  operations: (PutState | GetState)[]
  /** Those that have returned, in the order of their returns. */
  returned: OperationId[]
}

export type QuorumState = ClientState | ReplicaState

/** The four legs of the two operations: W and A of a put, R and S of a get (Bailis et al. 2012, section 4). */
type OperationMessage =
  | {
      readonly kind: 'write'
      readonly operation: OperationId
      readonly key: string
      readonly copy: Copy
      /** The receiver stands in for this home. */
      readonly home?: Name
    }
  | {
      readonly kind: 'ack'
      readonly operation: OperationId
      /** The replica has stored nothing: it has a newer version. */
      readonly hasNewer?: true
      /** It keeps a hint for this home, which counts for nothing in a strict quorum. */
      readonly hintFor?: Name
    }
  | { readonly kind: 'refused'; readonly operation: OperationId }
  | { readonly kind: 'read'; readonly operation: OperationId; readonly key: string }
  | { readonly kind: 'answer'; readonly operation: OperationId; readonly copy: Copy | null }
  /** A get writes what it has found; travels and is acked like a put's write. */
  | { readonly kind: 'repair'; readonly operation: OperationId; readonly key: string; readonly copy: Copy }

/** A stand-in gives a home what it holds for it; the home has stored it. They belong to no operation. */
type HandoffMessage =
  | {
      readonly kind: 'handoff'
      readonly operation?: undefined
      readonly key: string
      readonly copy: Copy
    }
  | {
      readonly kind: 'handedOff'
      readonly operation?: undefined
      readonly key: string
      readonly copy: Copy
    }

export type QuorumMessage = OperationMessage | HandoffMessage | SyncMessage | LeaderMessage

/** What a node waits for. */
export type QuorumTimer =
  /** The client has waited long enough for this operation. */
  | { readonly operation: OperationId; readonly do?: undefined }
  /** Homes that are silent still need stand-ins. */
  | { readonly operation: OperationId; readonly do: 'standIn' }
  /** Replicas that are silent still need hints. */
  | { readonly operation: OperationId; readonly do: 'hint' }
  /** A stand-in offers its hints. */
  | { readonly operation?: undefined; readonly do: 'handoff' }
  /** A replica compares itself with the next one. */
  | { readonly operation?: undefined; readonly do: 'antiEntropy' }
  /** A leader forwards what it has answered. */
  | { readonly operation?: undefined; readonly do: 'forward'; readonly key: string }

export type QuorumCommand =
  | {
      readonly do: 'put'
      readonly key: string
      readonly value: string
      /** True time of the command, to which the client adds the fault of its clock. */
      readonly now_us: number
    }
  | { readonly do: 'get'; readonly key: string; readonly from: readonly Name[] }
  | { readonly do: 'refuse'; readonly count: number }
  | { readonly do: 'skew'; readonly skew_us: number }
  | { readonly do: 'wipe' }
  | SyncCommand

/** What was asked of a client: the description of its operation. */
export type Asked = {
  readonly key: string
  readonly replicas: readonly Name[]
  readonly need: number
} & ({ readonly do: 'put'; readonly value: string; readonly version: Version } | { readonly do: 'get' })

/** How a put returned. The lists are as they were at that moment. */
export interface PutResult {
  readonly status: Exclude<Status, 'pending'>
  readonly acks: readonly Name[]
  /** The version that a leader gave it; absent where the client gives versions. */
  readonly version?: Version
}

/** How a get returned. The lists are as they were at that moment. */
export interface GetResult {
  readonly status: Exclude<Status, 'pending'>
  readonly answers: readonly Reply[]
  /** The newest copy among the answers, with its siblings; `null`: NIL, or no result. */
  readonly copy: Copy | null
}

/** A copy in the words of the slides; siblings beside each other. */
export const valueText = (copy: Copy | null | undefined): string =>
  copy === null || copy === undefined
    ? 'NIL'
    : versionsIn(copy)
        .map(({ value }) => value)
        .join(' | ')

/** A message in the words of its capsule: the value, where it carries one. */
export function label(message: QuorumMessage): string {
  switch (message.kind) {
    case 'write':
    case 'answer':
    case 'repair':
    case 'handoff':
      return brief(valueText(message.copy))
    case 'forward':
      return brief(valueText(message.copy))
    case 'request':
      return message.put === undefined ? 'get' : brief(message.put.value)
    case 'reply':
      return message.acks.length > 0 ? 'ok' : brief(valueText(message.copy))
    case 'collected':
      return brief(valueText(message.copy))
    case 'deposed':
      return `term ${message.term}`
    case 'handedOff':
      return 'ack'
    case 'tree':
      return message.level === 0 ? 'root hash' : `${Object.keys(message.hashes).length} hashes`
    case 'copies':
      return message.copies.length === 1 ? '1 value' : `${message.copies.length} values`
    case 'inSync':
      return 'in sync'
    default:
      return message.kind
  }
}
