// Describes what the replicas store at the end of a run.

import { least } from 'd3-array'
import type { UserOperation } from '../../../engine/kernel/world.ts'
import { indexItemsBy } from '../../../engine/text/collections.ts'
import {
  didOperationSucceed,
  isPutRequest,
  quorumRequestOf,
  versionWrittenByPut,
} from '../../../protocols/quorum/invariants/checkOperation.ts'
import { type QuorumPutRequest, truncateQuorumLabel, valueStoredOnReplica } from '../../../protocols/quorum/messages.ts'
import { createReplicaPlacement } from '../../../protocols/quorum/placement.ts'
import { replicasByAccessedKey } from '../../../protocols/quorum/result.ts'
import {
  hasVersionOrNewer,
  haveSameVersions,
  isSamePut,
  mergeNewestVersions,
  type ReplicaValueOrNil,
} from '../../../protocols/quorum/versions.ts'
import { nodeInSentence, say } from '../../sentence.ts'
import type { ValueExplanation } from '../../story/labStory.ts'
import { countReading, textReading } from '../../story/outcome.ts'
import { eventAt } from '../../story/storyParts.ts'
import { describeWriteOf } from '../describeWrite.ts'
import { replicasInSentence } from '../phrases.ts'
import { type FinishedQuorumRun, formatShortReplicaValue, type QuorumFinding, type QuorumValue } from './finding.ts'
import { findLastReplicaRepair } from './obstacles.ts'

interface FinalKeyState {
  readonly key: string
  readonly replicas: readonly string[]
  readonly newest: ReplicaValueOrNil
  /** The replicas that lack `newest`. */
  readonly outdated: readonly string[]
  /** The last acknowledged write. */
  readonly written: UserOperation | undefined
}

function inspectKeys({ end }: FinishedQuorumRun): FinalKeyState[] {
  const writes = end.operations.filter((one) => isPutRequest(one) && didOperationSucceed(one))
  const lastWrites = indexItemsBy(writes, (one) => quorumRequestOf(one).key)
  return Array.from(replicasByAccessedKey(end), ([key, replicas]) => {
    const newest = mergeNewestVersions(replicas.map((name) => valueStoredOnReplica(end, name, key)))
    const outdated = replicas.filter((name) => !haveSameVersions(valueStoredOnReplica(end, name, key), newest))
    return { key, replicas, newest, outdated, written: lastWrites.get(key) }
  })
}

/** Returns the latest key on which the replicas differ, or else the key that was used last, or else an unused key. */
export function inspectLatestKey(run: FinishedQuorumRun): FinalKeyState {
  const { config } = run.scenario
  const keys = inspectKeys(run)
  const [key = 'x'] = Object.keys(config.placement ?? {})
  const unused = { key, replicas: createReplicaPlacement(config)(key), newest: null, outdated: [], written: undefined }
  return keys.findLast(({ outdated }) => outdated.length > 0) ?? keys.at(-1) ?? unused
}

/** Returns the key with the fewest replicas that a client can reach. Among equal keys, the latest key is preferred. */
export function inspectWeakestKey(run: FinishedQuorumRun, isReachable: (replica: string) => boolean): FinalKeyState {
  const latest = inspectLatestKey(run)
  return least([latest, ...inspectKeys(run)], ({ replicas }) => replicas.filter(isReachable).length) ?? latest
}

/** Returns the step in which a repair has made the replicas agree, if there is one. */
export function explainReplicaRepair(run: FinishedQuorumRun): (QuorumFinding & { readonly step: number })[] {
  const state = inspectLatestKey(run)
  const isAgreed = state.newest && state.outdated.length === 0 && !isWriteLost(run, state)
  const repair = isAgreed && findLastReplicaRepair(run, run.recording.steps, state.key)
  const outcome = `now every replica stores the value ${formatShortReplicaValue(state.newest)}`
  return repair ? [{ kind: 'repaired', outcome, ...repair }] : []
}

const listHints = ({ end }: FinishedQuorumRun, key: string) =>
  end.addresses.flatMap((holder) => {
    const state = end.state(holder)
    return state?.role === 'replica' ? state.hints.flatMap((hint) => (hint.key === key ? { ...hint, holder } : [])) : []
  })

/** A write is lost if no replica has it, or if last write wins has kept a write that had ended before it began. */
function isWriteLost(run: FinishedQuorumRun, { key, newest, written }: FinalKeyState): boolean {
  if (written === undefined || listHints(run, key).length > 0) return false
  const kept = run.end.operations.find(
    (one) => isPutRequest(one) && newest && isSamePut(versionWrittenByPut(one), newest.version),
  )
  const isOverruled =
    kept !== written &&
    !newest?.siblings &&
    run.scenario.config.scheme === 'quorum' &&
    (kept?.returned_us ?? Infinity) <= written.invoked_us
  return isOverruled || !hasVersionOrNewer(newest, versionWrittenByPut(written))
}

/** Returns the number of up-to-date replicas and the newest value of each key. */
export function measureReplicasOfKeys(run: FinishedQuorumRun): QuorumValue[] {
  const { recording, scenario } = run
  const keys = inspectKeys(run)
  // A read is the reason for a key's row only if nothing has written the key.
  const records = recording.operationRecords
  const lastRequests = indexItemsBy(
    [...records, ...records.filter(({ operation }) => isPutRequest(operation))],
    ({ operation }) => quorumRequestOf(operation).key,
  )
  return keys.flatMap((state): QuorumValue[] => {
    const { key, replicas, newest, outdated } = state
    const isLost = isWriteLost(run, state)
    const common = { isDetail: true, request: recording.step(lastRequests.get(key)?.invokedStep ?? 0)?.action }
    return [
      {
        ...common,
        id: `replicas:${key}`,
        label: `Replicas that store the newest value of key ${key}`,
        about: isLost ? 'data' : undefined,
        reading: countReading(isLost || !newest ? 0 : replicas.length - outdated.length, replicas.length),
        isBad: isLost || (scenario.config.scheme === 'everyone' && outdated.length > 0),
        explain: () => explainReplicasOfKey(run, state, keys.length > 1 ? ` of key ${truncateQuorumLabel(key)}` : ''),
      },
      {
        ...common,
        id: `value:${key}`,
        label: `Newest value of key ${key}`,
        reading: textReading(formatShortReplicaValue(newest)),
      },
    ]
  })
}

function explainReplicasOfKey(run: FinishedQuorumRun, state: FinalKeyState, ofKey: string): ValueExplanation {
  const { key, replicas, newest, outdated, written } = state
  if (written && isWriteLost(run, state)) {
    const write = describeWriteOf(formatShortReplicaValue(written.description as QuorumPutRequest))
    return {
      kind: 'writeLost',
      redundantAfter: 'lostUpdate',
      outcome: `The acknowledged ${write} is lost`,
    }
  }
  if (!newest) return { kind: 'nothingStored', outcome: `No replica stores a value${ofKey}` }
  const value = `value ${formatShortReplicaValue(newest)}${ofKey}`
  if (outdated.length === 0) {
    const repair = findLastReplicaRepair(run, run.recording.steps, key)
    const mechanisms = eventAt(repair?.step, repair?.cause)
    return { kind: 'replicasAgree', outcome: `In the end, every replica stores the ${value}`, mechanisms }
  }
  if (run.scenario.config.scheme === 'everyone')
    return { kind: 'replicasDiffer', outcome: 'The replicas end with different values' }
  const hint = listHints(run, key).find(({ home }) => outdated.includes(home))
  return {
    kind: 'replicasDiffer',
    outcome: `In the end, the ${value} is missing on ${outdated.length} of ${replicas.length} replicas`,
    detail: hint
      ? say`node ${nodeInSentence(hint.holder)} has not handed its hint over to replica ${nodeInSentence(hint.home)}`
      : say`no later write or repair has updated ${replicasInSentence(outdated)}`,
  }
}
