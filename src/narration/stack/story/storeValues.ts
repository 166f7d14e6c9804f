import type { UserOperation } from '../../../engine/kernel/world.ts'
import { distinctItems, minOverItems, withoutItems } from '../../../engine/text/collections.ts'
import { fieldsOf } from '../../../engine/text/fields.ts'
import { formatCount, formatOrdinal } from '../../../engine/text/plural.ts'
import { sequentialJobResult } from '../../../protocols/mapreduce/properties.ts'
import { formatTruncatedList } from '../../../protocols/mapreduce/text/phrases.ts'
import type { QuorumGetResult, QuorumRequest } from '../../../protocols/quorum/messages.ts'
import { STORE_CLIENT_ADDRESS } from '../../../protocols/stack/addresses.ts'
import {
  getMapReduceClusterInStack,
  getStoreClientState,
  getStoreReplicaOnMachine,
  liveMachinesInRingOrder,
  wordCountsWrittenToStore,
} from '../../../protocols/stack/layers.ts'
import { countReading, textReading } from '../../story/outcome.ts'
import type { FinishedStackRun, StackValue } from './stackRun.ts'

const requestOf = ({ description }: UserOperation) => description as QuorumRequest

const listStoreOperations = ({ end }: FinishedStackRun, verb: 'get' | 'put'): UserOperation[] =>
  end.operations.filter((operation) => operation.node === STORE_CLIENT_ADDRESS && requestOf(operation).do === verb)

const listLiveHolders = ({ end }: FinishedStackRun, word: string): string[] =>
  liveMachinesInRingOrder(end).filter((name) => Object.hasOwn(getStoreReplicaOnMachine(end, name).copies, word))

/** Returns how many counts are on a running machine, and how many replicas they have. */
export function measureStoredCounts(run: FinishedStackRun): [counts: StackValue, replicas: StackValue] {
  const { client } = getMapReduceClusterInStack(run.end)
  const { n } = run.scenario.config.parts.quorum
  const words = client.phase === 'idle' ? [] : [...sequentialJobResult(client).counts.keys()]
  const missing = words.filter((word) => listLiveHolders(run, word).length === 0)
  const stored = withoutItems(words, missing)
  const replicas = stored.length > 0 ? minOverItems(stored, (word) => listLiveHolders(run, word).length, n) : 0
  const isShort = stored.length > 0 && replicas < n
  return [
    {
      id: 'counts',
      label: 'Counts on a running machine',
      about: 'data',
      reading: countReading(stored.length, words.length),
      isBad: missing.length > 0,
      explain: () =>
        missing[0] === undefined
          ? {
              kind: 'countsStored',
              outcome: `The store has all ${words.length} counts`,
              detail: describeNewReplicas(run),
            }
          : {
              kind: 'countsUnavailable',
              outcome: `The store lacks ${missing.length} of ${formatCount(words.length, 'count')}`,
              detail: explainMissingCounts(run, missing),
              subjects: { keys: [missing[0]] },
            },
    },
    {
      id: 'replicas',
      label: 'Replicas per count',
      reading: countReading(replicas),
      isBad: isShort,
      explain: () => ({
        kind: isShort ? 'countsUnderReplicated' : 'countsReplicated',
        outcome: isShort
          ? `Some counts have only ${replicas} of N = ${n} replicas`
          : `Each available count has ${formatCount(replicas, 'replica')}`,
      }),
    },
  ]
}

function describeNewReplicas(run: FinishedStackRun): [string] | undefined {
  const placed = new Map(listStoreOperations(run, 'put').map((put) => [requestOf(put).key, requestOf(put).replicas]))
  const added = distinctItems([...placed].flatMap(([word, first]) => withoutItems(listLiveHolders(run, word), first)))
  return added.length > 0
    ? [`${formatTruncatedList(added.sort(), added.length)} got new replicas after Chord repaired its ring`]
    : undefined
}

function explainMissingCounts(run: FinishedStackRun, missing: readonly string[]): [string] | undefined {
  const { end, scenario } = run
  const { postponed, errands } = getStoreClientState(end)
  const acknowledged = listStoreOperations(run, 'put').findLast(
    (put) => fieldsOf(put.result).status === 'ok' && missing.includes(requestOf(put).key),
  )
  if (acknowledged) {
    const { key, replicas } = requestOf(acknowledged)
    return [`no running machine has a replica of “${key}”, which was written to ${formatTruncatedList(replicas)}`]
  }
  if (postponed.length > 0)
    return [
      `the store client found no write quorum of W = ${scenario.config.parts.quorum.w} replicas, and postponed ${formatCount(postponed.length, 'write')}`,
    ]
  const written = wordCountsWrittenToStore(end)
  const wasNeverSent = errands.length === 0 && missing.every((word) => !written.has(word))
  return wasNeverSent ? ['the store client never received these counts from a reducer'] : undefined
}

/** Returns the result of each read, in the order of the reads. */
export function measureStackReads(run: FinishedStackRun): StackValue[] {
  const requests = run.recording.steps.flatMap(({ action: index = -1, time_us }) => {
    const action = run.scenario.actions[index]
    return action?.do === 'get' ? { index, time_us, key: String(action.key) } : []
  })
  const unclaimed = new Set(listStoreOperations(run, 'get').filter(({ result }) => fieldsOf(result).status === 'ok'))
  // The store client serves reads in order, but may abandon one. So each answer belongs to the latest possible read.
  const values = requests.toReversed().map(({ index, time_us, key }): StackValue => {
    const answer = [...unclaimed].findLast((get) => requestOf(get).key === key && get.invoked_us >= time_us)
    if (answer) unclaimed.delete(answer)
    const position = requests.filter((other) => other.key === key).findIndex((other) => other.index === index) + 1
    const { copy } = fieldsOf<QuorumGetResult>(answer?.result)
    return {
      id: `read:${key}:${run.idOfAction(index)}`,
      label: `${position > 1 ? `${formatOrdinal(position)} read` : 'Read'} of “${key}”`,
      reading: textReading(answer ? (copy?.value ?? 'No count') : 'Failed'),
      isBad: answer === undefined,
      request: index,
      about: 'request',
      explain: () => ({
        kind: answer ? 'readAnswered' : 'readFailed',
        outcome: `The read of “${key}” ${answer ? `returns ${copy?.value ?? 'no count'}` : 'fails'}`,
        detail: [explainRead(run, answer)],
        subjects: { keys: [key] },
      }),
    }
  })
  return values.reverse()
}

function explainRead({ scenario }: FinishedStackRun, answer: UserOperation | undefined): string {
  const { r } = scenario.config.parts.quorum
  if (answer === undefined) return `the store client found no read quorum of R = ${r} replicas`
  const { answers, copy } = answer.result as QuorumGetResult
  const quorum = formatTruncatedList(answers.map(({ from }) => from))
  return `Chord located its replicas (${formatTruncatedList(requestOf(answer).replicas, 4)}), and the read quorum of ${quorum} ${copy ? 'answered' : 'does not have that word'}`
}
