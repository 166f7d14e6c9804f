// Finds out why a message had no effect, or why a replica lacks a value. Needs no facts, so it works on long runs too.

import type { Address } from '../../../engine/kernel/role.ts'
import type { OperationRecord } from '../../../engine/record/recording.ts'
import type { MessageRecord, Step } from '../../../engine/record/step.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import { distinctItems, isNotUndefined } from '../../../engine/text/collections.ts'
import { fieldsOf } from '../../../engine/text/fields.ts'
import type { QuorumMessage, QuorumNodeState, QuorumReplicaState } from '../../../protocols/quorum/messages.ts'
import { createReplicaPlacement } from '../../../protocols/quorum/placement.ts'
import {
  hasVersionOrNewer,
  haveSameVersions,
  isSamePut,
  listVersions,
  type ReplicaValue,
  type WriteVersion,
} from '../../../protocols/quorum/versions.ts'
import { joinSentences, say } from '../../sentence.ts'
import { nameWritesOfRead, replicasInSentence } from '../phrases.ts'
import { type FinishedQuorumRun, formatShortReplicaValue } from './finding.ts'

/** A clause about one node. Nodes with the same words before and after them share a clause. */
interface ReplicaObstacle {
  readonly before?: string
  readonly node: Address
  readonly after?: string
}

const MESSAGE_NOUNS: Readonly<Record<string, string>> = {
  write: 'write to',
  read: 'read request to',
  request: 'request to',
  handoff: 'hint for',
  forward: 'forwarded write to',
  ack: 'acknowledgment from',
  stored: 'acknowledgment from',
  answer: 'response from',
  reply: 'reply from',
  refused: 'refusal from',
  collect: 'failover request to',
  collected: 'failover reply from',
}

export const quorumMessageOf = ({ message }: MessageRecord): QuorumMessage => message as QuorumMessage

/** Whether the client has sent a request again after the step in which it started the operation. */
export const hasClientRetried = (
  { recording }: FinishedQuorumRun,
  { operation, invokedStep }: OperationRecord,
): boolean =>
  recording.messages.some((sent) => {
    const { kind, operation: id } = quorumMessageOf(sent)
    return id === operation.id && sent.sentStep > invokedStep && (kind === 'read' || kind === 'request')
  })

const replicaValueInState = (state: QuorumNodeState | undefined, key: string): ReplicaValue | undefined =>
  state?.role === 'replica' ? state.copies[key] : undefined

/** Returns the last of these steps that changed a key's value, if that step was a repair. */
export function findLastReplicaRepair(
  { scenario, recording }: FinishedQuorumRun,
  steps: readonly Step<QuorumNodeState>[],
  key: string,
) {
  const updates = steps.filter(
    ({ before, after }) => replicaValueInState(before, key) !== replicaValueInState(after, key),
  )
  const update = updates.at(-1)
  const hasFailedRound = recording.messages.some(
    ({ message, lost, from, to, endStep }) =>
      lost &&
      update &&
      'round' in fieldsOf<QuorumMessage>(message) &&
      endStep < update.index &&
      [from, to].includes(update.node ?? ''),
  )
  const names: Record<string, string> = {
    repair: nameWritesOfRead(scenario.config),
    handoff: 'hinted handoff',
    copies: hasFailedRound ? 'a later round of anti-entropy' : 'anti-entropy',
  }
  const name = names[(update?.input as QuorumMessage | undefined)?.kind ?? '']
  if (!update?.node || !name) return undefined
  const repaired = updates.filter(
    ({ input, after }) =>
      (input as QuorumMessage | null)?.kind === (update.input as QuorumMessage).kind &&
      haveSameVersions(replicaValueInState(after, key), replicaValueInState(update.after, key)),
  )
  const nodes = distinctItems(repaired.map(({ node }) => String(node))).sort()
  return {
    step: update.index,
    cause: say`${name} brought the value to ${replicasInSentence(hasFailedRound ? [update.node] : nodes)}`,
  }
}

/** Returns the reason why a message has had no effect by a step, or undefined if it was handled normally. */
export function findObstacleToMessage(
  { recording, scenario }: FinishedQuorumRun,
  record: MessageRecord,
  step: number = recording.length,
): ReplicaObstacle | undefined {
  const { from, to, lost, endStep } = record
  const message = quorumMessageOf(record)
  const noun =
    MESSAGE_NOUNS[message.kind] ?? `${message.kind === 'repair' ? nameWritesOfRead(scenario.config) : 'message'} to`
  const node = noun.endsWith('from') ? from : to
  if (endStep > step) return { before: `the ${noun} `, node, after: ' was still in flight' }
  if (lost === 'receiverDown') return { node: to, after: ' was down' }
  if (lost === 'partition') return { before: `the partition blocked the ${noun} `, node }
  if (lost) return { before: `the ${noun} `, node, after: ' was lost' }
  const { before, after } = recording.step(endStep) as Step<QuorumReplicaState>
  if (before && after && after.refusing < before.refusing) return { node: to, after: ' refused the write' }
  const isTermOver = message.kind === 'forward' && message.term < (before?.orders[message.key]?.term ?? 0)
  return isTermOver ? { node: to, after: ' rejected the write of an old leader' } : undefined
}

export const hasReplicaStoredVersion = (
  { recording }: FinishedQuorumRun,
  node: Address,
  key: string,
  version: WriteVersion,
): boolean =>
  recording
    .stateChangingSteps(node)
    .some(({ after }) => listVersions(replicaValueInState(after, key)).some((one) => isSamePut(one.version, version)))

/** Returns the reason why a replica lacks a version at a step. */
export function findObstacleToVersion(
  run: FinishedQuorumRun,
  node: Address,
  key: string,
  version: WriteVersion,
  step: number,
): ReplicaObstacle {
  const { recording, scenario } = run
  const includes = (copy: ReplicaValue | undefined) => listVersions(copy).some((one) => isSamePut(one.version, version))
  const loss = recording.stateChangingSteps(node).findLast(({ index, kind, before, after }) => {
    const old = replicaValueInState(before, key)
    const now = replicaValueInState(after, key)
    return (
      index <= step && (kind === 'command' ? !now && hasVersionOrNewer(old, version) : includes(old) && !includes(now))
    )
  })
  if (loss?.kind === 'command') return { node, after: ' lost the disk' }
  if (loss)
    return {
      node,
      after: ` kept ${formatShortReplicaValue(replicaValueInState(loss.after, key))}, the write that arrived last`,
    }
  const carriers = recording.messages.filter(({ to, sentStep, message }) => {
    const { copy, put } = message as { copy?: ReplicaValue; put?: ReplicaValue }
    return to === node && sentStep <= step && includes(copy ?? put)
  })
  const obstacle = carriers.map((record) => findObstacleToMessage(run, record, step)).findLast(Boolean)
  if (obstacle?.after === ' was down') return { ...obstacle, after: ' was down during the write' }
  if (obstacle) return obstacle
  if (carriers.length > 0) return { node, after: ' did not keep the write' }
  if (version.term === undefined) return { before: 'the write was not sent to ', node }
  const replicas = createReplicaPlacement(scenario.config)(key)
  const leader = replicas[(version.term - 1) % replicas.length] as Address
  if (recording.statusAt(leader, step) === 'up') return { before: 'the write had not been forwarded to ', node }
  return { before: 'the old leader ', node: leader, after: ' crashed before it forwarded the write' }
}

/** Joins obstacles as "N3 refused the write and N4 and N5 were down". Only the first obstacle of a node counts. */
export function describeReplicaObstacles(obstacles: readonly (ReplicaObstacle | undefined)[]): Sentence {
  const firstOfEachNode = obstacles
    .filter(isNotUndefined)
    .filter(({ node }, i, all) => all.findIndex((other) => other.node === node) === i)
  return joinSentences(
    Array.from(Map.groupBy(firstOfEachNode, ({ before, after }) => `${before} ${after}`).values(), (group) => {
      const { before = '', after = '' } = group[0] as ReplicaObstacle
      const isPlural = group.length > 1
      const verb = isPlural && before === '' ? after.replace(/^ was/, ' were') : after
      return say`${before}${replicasInSentence(group.map(({ node }) => node))}${verb.replace(/the disk$/, isPlural ? 'their disks' : 'its disk')}`
    }),
  )
}
