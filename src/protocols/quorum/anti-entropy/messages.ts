import type { KeyWithReplicaValue } from '../versions.ts'

/** The amount of data that both replicas have sent in a comparison so far. */
export interface AntiEntropyTrafficCounts {
  messages: number
  hashes: number
  copies: number
}

/** Whether the two replicas' hashes of a tree node match. A tree node whose parent matched is never compared. */
type MerkleNodeResult = 'same' | 'different'

/**
 * One replica's side of an anti-entropy comparison with Merkle trees (Dynamo 2007, section 4.7). The root's path is
 * `r`, its children are `r0` and `r1`, and so on. A path with `depth` digits is a leaf.
 */
export interface MerkleComparison {
  /** The name of the replica that this replica compares its data with. */
  readonly with: string
  /** The replica that started the comparison. `round` is the number of that replica's anti-entropy round. */
  readonly by: string
  readonly round: number
  readonly depth: number
  /** This replica's hashes by path, computed when it entered the comparison. */
  readonly tree: Record<string, string>
  /** The result for each tree node that has been compared so far. */
  compared: Record<string, MerkleNodeResult>
  /** The tree nodes whose hashes this replica has sent and for which it awaits a reply. */
  asked: string[]
  /** The keys whose values this replica has updated. */
  repaired: string[]
  spent: AntiEntropyTrafficCounts
  /**
   * The number of shared keys known to exist on at least one of the two replicas. A full transfer would send this many
   * values.
   */
  keys: number
  /**
   * How many anti-entropy rounds were skipped since this comparison last received a message. Only the replica that
   * started the comparison counts them.
   */
  waited: number
  /**
   * When `waited` reaches this number, a new comparison replaces this one, because a message was lost or is very slow.
   */
  readonly patience: number
  done: boolean
}

/** The fields that every message of a comparison carries. */
interface MessageHeader {
  readonly operation?: undefined
  readonly by: string
  readonly round: number
  /** Whether the comparison is a periodic background round rather than a user action. */
  readonly periodic: boolean
  readonly spent: AntiEntropyTrafficCounts
}

export type AntiEntropyMessage = MessageHeader &
  (
    | {
        readonly kind: 'tree'
        readonly level: number
        /** Maps the path of each tree node to the sender's hash. All these nodes are on the same level of the tree. */
        readonly hashes: Readonly<Record<string, string>>
      }
    | {
        readonly kind: 'copies'
        /** The paths of the Merkle tree leaves whose hashes differ between the two replicas. */
        readonly leaves: readonly string[]
        readonly copies: readonly KeyWithReplicaValue[]
        /** Whether this message replies to the other replica's values, which ends the comparison. */
        readonly reply: boolean
      }
    | { readonly kind: 'inSync' }
  )

export type AntiEntropyCommand =
  | { readonly do: 'antiEntropy'; readonly with: string }
  /** Starts periodic anti-entropy. */
  | { readonly do: 'schedule' }
