// Finds out why a message had no effect, or why a replica lacks a value. Needs no facts, so it works on long runs too.
import type { Address } from '../../../engine/kernel/role.ts'
import type { MessageRecord, Step } from '../../../engine/record/step.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import type { QuorumMessage, QuorumNodeState, QuorumReplicaState } from '../../../protocols/quorum/messages.ts'
import {
  hasVersionOrNewer,
  isSamePut,
  listVersions,
  type ReplicaValue,
  type WriteVersion,
} from '../../../protocols/quorum/versions.ts'
import { joinSentences, say } from '../../sentence.ts'
import { replicasInSentence } from '../phrases.ts'
import type { FinishedQuorumRun } from './finding.ts'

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
  repair: 'read repair to',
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

export const replicaValueInState = (state: QuorumNodeState | undefined, key: string): ReplicaValue | undefined =>
  state?.role === 'replica' ? state.copies[key] : undefined

/** Returns the reason why a message has had no effect by a step, or undefined if it was handled normally. */
export function findObstacleToMessage(
  { recording }: FinishedQuorumRun,
  record: MessageRecord,
  step: number = recording.length,
): ReplicaObstacle | undefined {
  const { from, to, lost, endStep } = record
  const message = quorumMessageOf(record)
  const noun = MESSAGE_NOUNS[message.kind] ?? 'message to'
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
    const wasStored = kind === 'command' ? hasVersionOrNewer(old, version) : includes(old)
    return index <= step && wasStored && !includes(replicaValueInState(after, key)) && replicaValueInState(after, key) !== old
  })
  if (loss) return { node, after: loss.kind === 'command' ? ' lost the disk' : ' applied another write after it' }
  const carriers = recording.messages.filter(({ to, sentStep, message }) => {
    const { copy, put } = message as { copy?: ReplicaValue; put?: ReplicaValue }
    return to === node && sentStep <= step && includes(copy ?? put)
  })
  const obstacle = carriers.map((record) => findObstacleToMessage(run, record, step)).findLast(Boolean)
  if (obstacle?.after === ' was down') return { node, after: ' was down during the write' }
  if (obstacle) return obstacle
  if (carriers.length > 0) return { node, after: ' did not apply the write' }
  const isLeaderBased = scenario.config.scheme === 'leader'
  return { before: isLeaderBased ? 'the write was not forwarded to ' : 'the write was not sent to ', node }
}

/** Joins obstacles as "N3 refused the write and N4 and N5 were down". Only the first obstacle of a node counts. */
export function describeReplicaObstacles(obstacles: readonly (ReplicaObstacle | undefined)[]): Sentence {
  const nodesByWords = new Map<string, Address[]>()
  const seen = new Set<Address>()
  for (const obstacle of obstacles) {
    if (obstacle === undefined || seen.has(obstacle.node)) continue
    const { before = '', node, after = '' } = obstacle
    const words = `${before}|${after}`
    seen.add(node)
    nodesByWords.set(words, [...(nodesByWords.get(words) ?? []), node])
  }
  return joinSentences(
    Array.from(nodesByWords, ([words, nodes]) => {
      const [before = '', after = ''] = words.split('|')
      const isPlural = nodes.length > 1
      const verb = isPlural && before === '' ? after.replace('was', 'were') : after
      return say`${before}${replicasInSentence(nodes)}${verb.replace('the disk', isPlural ? 'their disks' : 'its disk')}`
    }),
  )
}
