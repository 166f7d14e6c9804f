import type { UserOperation } from '../../../engine/kernel/world.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import type { MessageRecord } from '../../../engine/record/step.ts'
import { withoutItems } from '../../../engine/text/collections.ts'
import type { QuorumOperationVerdict } from '../../../protocols/quorum/invariants/checkOperation.ts'
import type {
  QuorumMessage,
  QuorumNodeName,
  QuorumNodeState,
  QuorumPutResult,
  QuorumReplicaState,
  QuorumRequest,
} from '../../../protocols/quorum/messages.ts'

/** An operation with the types of the quorum protocol, which the engine leaves as `unknown`. */
export interface QuorumOperation extends UserOperation {
  readonly node: QuorumNodeName
  readonly description: QuorumRequest
}

export interface QuorumPutOperation extends QuorumOperation {
  readonly description: QuorumRequest & { do: 'put' }
  readonly result: QuorumPutResult | undefined
}

export interface QuorumMessageRecord extends MessageRecord {
  readonly from: QuorumNodeName
  readonly to: QuorumNodeName
  readonly message: QuorumMessage
}

export const quorumOperationsOf = ({ operations }: Frame) => operations as readonly QuorumOperation[]

export const quorumOperationsOnKey = (frame: Frame, key: string | undefined): QuorumOperation[] =>
  quorumOperationsOf(frame).filter(({ description }) => description.key === key)

export const isQuorumPut = (operation: QuorumOperation): operation is QuorumPutOperation =>
  operation.description.do === 'put'

/** Returns the protocol's verdict on a completed get, such as whether its value is fresh. */
export const verdictOnQuorumGet = (operation: UserOperation | undefined) =>
  (operation?.judgement as QuorumOperationVerdict | undefined)?.get

/** Returns a node's state if the node is a replica, and otherwise undefined. */
export function asQuorumReplicaState(state: unknown): QuorumReplicaState | undefined {
  const typed = state as QuorumNodeState | undefined
  return typed?.role === 'replica' ? typed : undefined
}

/** Returns all nodes except the `storageNodes`. */
export const quorumClientsOf = ({ addresses }: Frame, storageNodes: readonly string[]): QuorumNodeName[] =>
  withoutItems(addresses.map(String), storageNodes)
