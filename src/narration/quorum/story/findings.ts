// Lists the outcomes of a run's reads, writes and anti-entropy comparisons.

import type { OperationRecord } from '../../../engine/record/recording.ts'
import type { Step } from '../../../engine/record/step.ts'
import { sentenceToText } from '../../../engine/record/stepNote.ts'
import { addToCount, ascendingBy, filterByKind } from '../../../engine/text/collections.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import type { AntiEntropyMessage } from '../../../protocols/quorum/anti-entropy/messages.ts'
import { isPutRequest, quorumRequestOf } from '../../../protocols/quorum/invariants/checkOperation.ts'
import type { QuorumCommand, QuorumGetResult, QuorumReplicaState } from '../../../protocols/quorum/messages.ts'
import { classifyQuorumOperationResult } from '../../../protocols/quorum/result.ts'
import { nodeInSentence, say } from '../../sentence.ts'
import { describeWriteOf } from '../describeWrite.ts'
import { type FinishedQuorumRun, formatShortReplicaValue, type QuorumRequestFinding } from './finding.ts'
import { describeReplicaObstacles, findObstacleToMessage } from './obstacles.ts'
import { explainQuorumOperation } from './operationOutcomes.ts'

/** Each explanation searches all messages, so a long run explains only its first failures and its last requests. */
const MAX_EXPLAINED = 24

const ORDINALS = ['first', 'second', 'third', 'fourth', 'fifth', 'sixth', 'seventh', 'eighth', 'ninth']

const findingsByRun = new WeakMap<FinishedQuorumRun, QuorumRequestFinding[]>()

export function listQuorumFindings(run: FinishedQuorumRun): readonly QuorumRequestFinding[] {
  const findings =
    findingsByRun.get(run) ?? [...explainOperations(run), ...explainAntiEntropyRounds(run)].sort(ascendingBy('step'))
  findingsByRun.set(run, findings)
  return findings
}

/** Returns the findings that the original run does not have. */
export function listChangedQuorumFindings(run: FinishedQuorumRun): QuorumRequestFinding[] {
  const old = run.original && listQuorumFindings(run.original)
  return listQuorumFindings(run).filter(({ signature }) => old?.every((other) => other.signature !== signature))
}

interface NamedQuorumRequest {
  readonly record: OperationRecord
  /** Such as "the second read" or "the write of v2". */
  readonly subject: string
  /** Identifies the request in the original run too, where the actions have other indexes. */
  readonly id: string
}

export function nameQuorumRequests({ recording: { operationRecords } }: FinishedQuorumRun): NamedQuorumRequest[] {
  const counts = new Map<string, number>()
  const hasOneRead = operationRecords.filter(({ operation }) => !isPutRequest(operation)).length === 1
  let reads = 0
  return operationRecords.map((record) => {
    const request = quorumRequestOf(record.operation)
    const write = request.do === 'put' && `the ${describeWriteOf(formatShortReplicaValue(request))}`
    if (!write) reads++
    const ordinal = ORDINALS[reads - 1]
    const read = hasOneRead ? 'the read' : ordinal ? `the ${ordinal} read` : `read ${reads}`
    const group = `${record.operation.node} ${request.key} ${write}`
    addToCount(counts, group)
    return { record, id: `${group} ${counts.get(group)}`, subject: write || read }
  })
}

function explainOperations(run: FinishedQuorumRun): QuorumRequestFinding[] {
  const requests = nameQuorumRequests(run)
  const failures = requests.filter(
    ({ record }) => !/fresh|stored/.test(`${classifyQuorumOperationResult(record.operation)}`),
  )
  const explained = new Set([...failures.slice(0, MAX_EXPLAINED), ...requests.slice(-MAX_EXPLAINED)])
  return Array.from(explained, ({ record, id, subject }) => {
    const request = quorumRequestOf(record.operation)
    const finding = explainQuorumOperation(run, record, subject)
    const value = formatShortReplicaValue(
      request.do === 'put' ? request : (record.operation.result as QuorumGetResult | undefined)?.copy,
    )
    return {
      ...finding,
      step: Math.min(record.returnedStep, run.recording.length),
      signature: `${id} ${finding.isBad ? finding.kind + sentenceToText(finding.cause) : 'ok'} ${value}`,
      verb: request.do,
      invokedStep: record.invokedStep,
      subject,
      key: request.key,
    }
  })
}

export function explainAntiEntropyRounds(
  run: FinishedQuorumRun,
): (QuorumRequestFinding & { readonly result: string })[] {
  const { steps, messages, length } = run.recording
  const starts = steps.filter(({ input, after }) => after && (input as QuorumCommand | null)?.do === 'antiEntropy')
  return (filterByKind(starts, 'command') as Step<QuorumReplicaState>[])
    .slice(-MAX_EXPLAINED)
    .map(({ node, after, index, input }, number) => {
      const all = messages.filter(({ message }) => {
        const { by, round } = message as AntiEntropyMessage
        return by === node && round === after?.rounds
      })
      // The final confirmation changes no replica, so its loss is no failure.
      const sent = all.filter(({ message }) => (message as AntiEntropyMessage).kind !== 'inSync')
      const last = sent.at(-1)
      const obstacle = last && findObstacleToMessage(run, last)
      const count = (last?.message as AntiEntropyMessage | undefined)?.spent.copies ?? 0
      const result = obstacle ? 'stops early' : `sends ${count === 0 ? 'no values' : formatCount(count, 'value')}`
      const difference =
        sent.length === 1
          ? 'their Merkle trees have the same root hash'
          : 'only the differing leaves of their Merkle trees are exchanged'
      const subject = `anti-entropy between ${node} and ${(input as { with: string }).with}`
      return {
        kind: obstacle ? 'comparisonStops' : 'compared',
        invokedStep: index,
        result,
        subject,
        outcome: `${subject} ${result}`,
        cause: obstacle ? describeReplicaObstacles([obstacle]) : say`${difference}`,
        mechanism:
          obstacle &&
          last &&
          say`${nodeInSentence(last.to)} never received the ${(last.message as AntiEntropyMessage).kind === 'tree' ? 'hashes' : 'values'} that ${nodeInSentence(last.from)} sent`,
        isBad: obstacle !== undefined,
        step: Math.min(all.at(-1)?.endStep ?? index, length),
        signature: `${number} ${result}`,
        verb: 'antiEntropy',
      }
    })
}
