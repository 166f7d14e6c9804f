// Connects a fault with the nodes and messages that it has hit.
import type { Address } from '../../engine/kernel/role.ts'
import { areSeparatedByPartition } from '../../engine/network/partition.ts'
import type { MessageRecord } from '../../engine/record/step.ts'
import type { FinishedRun, RunChange } from '../story/labStory.ts'

/** Whether a change crashes a node, or separates it from `peer`. */
export function doesChangeDisconnect(
  { recording }: Pick<FinishedRun, 'recording'>,
  { step }: RunChange,
  node: Address,
  peer: Address,
): boolean {
  if (step?.kind !== 'partition') return step?.kind === 'crash' && step.node === node
  return areSeparatedByPartition(recording.frame(step.index).networkPartition, node, peer)
}

/** Whether a change is the fault that lost or delayed a message. */
export function doesChangeHitMessage(
  run: Pick<FinishedRun, 'recording'>,
  change: RunChange,
  { id, lost, from, to, endStep }: MessageRecord,
): boolean {
  const { kind, index = 0, messageId } = change.step ?? {}
  if (kind === 'drop' || kind === 'delay') return messageId === id
  const isOfKind = lost === (kind === 'crash' ? 'receiverDown' : 'partition')
  // A later partition replaces an earlier one.
  const isInForce =
    kind !== 'partition' || run.recording.steps.slice(index, endStep).every((step) => step.kind !== 'partition')
  return isOfKind && index <= endStep && isInForce && doesChangeDisconnect(run, change, to, from)
}
