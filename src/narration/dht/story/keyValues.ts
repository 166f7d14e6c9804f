import { isNodeUp } from '../../../engine/kernel/world.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import { appendToGroup } from '../../../engine/text/collections.ts'
import { formatCount, LIST_WITHOUT_SERIAL_COMMA } from '../../../engine/text/plural.ts'
import { type DhtId, sortIdsAscending } from '../../../protocols/dht/identifiers.ts'
import { liveDhtNodes } from '../../../protocols/dht/liveNodes.ts'
import { toCheckedDhtLookup } from '../../../protocols/dht/lookupResults.ts'
import { formatInsteadOf } from '../../causes/findCauses.ts'
import { say } from '../../sentence.ts'
import type { ValueExplanation } from '../../story/labStory.ts'
import { countReading, numberOfReading, textReading } from '../../story/outcome.ts'
import { eventAt } from '../../story/storyParts.ts'
import { dhtNodeInSentence as node } from '../sentences.ts'
import { type DhtNodeWithKeys, type DhtValue, type FinishedDhtRun, findDhtLossToDraw } from './dhtRun.ts'

const MAX_LISTED_KEYS = 4

/** Returns "Key 4", "Keys 4 and 8" or "12 keys", for the start of a sentence. */
export function formatDhtKeyList(keys: readonly DhtId[]): string {
  if (keys.length === 0) return 'No key'
  if (keys.length > MAX_LISTED_KEYS) return `${keys.length} keys`
  return `${keys.length === 1 ? 'Key' : 'Keys'} ${LIST_WITHOUT_SERIAL_COMMA.format(sortIdsAscending(keys).map(String))}`
}

/** Maps each key to the nodes that store it, including the nodes that are down. */
export function mapDhtKeysToHolders(frame: Frame<DhtNodeWithKeys>): Map<DhtId, DhtId[]> {
  const holders = new Map<DhtId, DhtId[]>()
  for (const id of frame.addresses as readonly DhtId[])
    for (const key of Object.keys(frame.state(id)?.keys ?? {})) appendToGroup(holders, Number(key), id)
  return holders
}

export function findUnavailableDhtKeys(frame: Frame<DhtNodeWithKeys>): { keys: DhtId[]; holders: DhtId[] } {
  const unavailable = [...mapDhtKeysToHolders(frame)].filter(([, ids]) => ids.every((id) => !isNodeUp(frame, id)))
  const holders = sortIdsAscending(new Set(unavailable.flatMap(([, ids]) => ids)))
  return { keys: unavailable.map(([key]) => key), holders }
}

/** Maps each key that the run has stored to the step from which a read should find it. */
export function mapDhtKeysToStoreSteps({ recording }: FinishedDhtRun): Map<DhtId, number> {
  const stored = new Map([...mapDhtKeysToHolders(recording.frame(0)).keys()].map((key) => [key, 0]))
  for (const { operation, returnedStep } of recording.operationRecords) {
    const { do: verb, key, owner } = toCheckedDhtLookup(operation)
    if (verb === 'put' && owner !== null && !stored.has(key)) stored.set(key, returnedStep)
  }
  return stored
}

/**
 * Reads keys with the protocol, first from the nodes that store them and then from all others. Returns the keys that no
 * live node can read, or undefined if there are too many to try.
 */
function findUnreadableDhtKeys(
  run: FinishedDhtRun,
  holders: ReadonlyMap<DhtId, readonly DhtId[]>,
  rangeOf: (key: DhtId) => unknown,
): DhtId[] | undefined {
  const tryReads = (groups: DhtId[][] | undefined, listReaders: (key: DhtId) => readonly DhtId[]) => {
    const reads = groups?.flatMap(([key = 0]) => listReaders(key).map((from) => ({ do: 'get', from, key })))
    const results = reads && run.tryActions(reads)?.flatMap((read) => (read ? toCheckedDhtLookup(read) : []))
    const found = new Set(results?.flatMap(({ key, value }) => (value === null ? [] : key)))
    return results && groups?.filter(([key = 0]) => !found.has(key))
  }
  const groups = [...Map.groupBy(holders.keys(), (key) => JSON.stringify([rangeOf(key), holders.get(key)])).values()]
  const live = liveDhtNodes(run.end)
  const doubtful = tryReads(groups, (key) => holders.get(key)?.slice(0, 1) ?? [])
  return tryReads(doubtful, () => live)?.flat()
}

function measureLostDhtKeys(run: FinishedDhtRun, stored: ReadonlyMap<DhtId, unknown>): DhtValue {
  const { recording } = run
  const listTransfers = (key: DhtId) =>
    recording.steps
      .findLast(({ before }) => key in (before?.keys ?? {}))
      ?.sent.flatMap((id) => recording.message(id) ?? []) ?? []
  const lost = [...mapDhtKeysToStoreSteps(run).keys()].filter(
    (key) => !stored.has(key) && listTransfers(key).every(({ endStep }) => endStep <= recording.length),
  )
  const explain = (): ValueExplanation => {
    const loss = listTransfers(lost[0] as DhtId).find((record) => record.lost)
    return {
      kind: 'keysLost',
      outcome: `${formatDhtKeyList(lost)} ${lost.length > 1 ? 'are' : 'is'} lost`,
      mechanisms: eventAt(
        loss?.endStep,
        loss && say`the transfer from ${node(loss.from)} never reached ${node(loss.to)}`,
      ),
      lostMessage: findDhtLossToDraw(run, loss),
    }
  }
  return {
    id: 'lostKeys',
    label: 'Lost keys',
    about: 'data',
    reading: countReading(lost.length),
    isBad: lost.length > 0,
    isDetail: true,
    ...(lost.length > 0 && { explain }),
  }
}

/**
 * Measures the keys that no node stores anymore, and the stored keys that no node can read.
 *
 * @param rangeOf gives the same result for keys whose reads take the same paths, so that one read covers them all.
 */
export function measureDhtKeyDamage(run: FinishedDhtRun, rangeOf: (key: DhtId) => unknown = (key) => key): DhtValue[] {
  const stored = mapDhtKeysToHolders(run.end)
  const liveHolders = [...stored].map(([key, ids]) => [key, ids.filter((id) => isNodeUp(run.end, id))] as const)
  const withoutReplica = findUnavailableDhtKeys(run.end).keys
  const unreachable = findUnreadableDhtKeys(run, new Map(liveHolders.filter(([, ids]) => ids.length > 0)), rangeOf)
  const keys = [...withoutReplica, ...(unreachable ?? [])]
  const lost = measureLostDhtKeys(run, stored)
  const value = { id: 'unavailableKeys', label: 'Unreadable keys', about: 'data' } as const
  if (keys.length === 0 && unreachable === undefined)
    return [lost, { ...value, reading: textReading('Too many keys to check'), isDetail: true }]
  const isOnlyOnDeadNodes = keys.length === withoutReplica.length
  const note = {
    title: `${formatCount(keys.length, 'key')} cannot be read`,
    text: `${isOnlyOnDeadNodes ? 'No live node stores a replica.' : 'No read reaches a live replica.'}${lost.isBad ? ` Another ${formatCount(Number(numberOfReading(lost.reading)), 'key was', 'keys were')} lost in a transfer.` : ''}`,
    isAboutKeys: true,
  }
  const failure = `${formatDhtKeyList(keys)} ${isOnlyOnDeadNodes ? `${keys.length > 1 ? 'have' : 'has'} no live replica and ` : ''}cannot be read`
  const success = `Every ${lost.isBad ? 'remaining ' : ''}key can be read from at least one node`
  return [
    lost,
    {
      ...value,
      reading: unreachable ? countReading(keys.length) : textReading(`At least ${keys.length}`),
      isBad: keys.length > 0,
      isDetail: stored.size === 0,
      evidence: sortIdsAscending(new Set(keys.flatMap((key) => stored.get(key) ?? []))),
      ...(keys.length > 0 && { note }),
      explain: () =>
        keys.length > 0 ? { kind: 'keysUnavailable', outcome: failure } : { kind: 'keysAvailable', outcome: success },
    },
  ]
}

/** @param target how many replicas each key should have, if the protocol replicates keys. */
export function measureDhtReplicas({ recording, end }: FinishedDhtRun, target: number | undefined): DhtValue[] {
  const writes = new Map<DhtId, number | undefined>()
  for (const { operation, invokedStep } of recording.operationRecords) {
    const { do: verb, key } = toCheckedDhtLookup(operation)
    if (verb === 'put') writes.set(key, recording.step(invokedStep)?.action)
  }
  return [...mapDhtKeysToHolders(end)].map(([key, ids]) => {
    const live = ids.filter((id) => isNodeUp(end, id))
    return {
      id: `replicas:${key}`,
      label: `Live replicas of key ${key}`,
      reading: countReading(live.length, target),
      isDetail: true,
      request: writes.get(key),
      explain: (causes) => ({
        kind: 'replicas',
        outcome: `Key ${key} has ${formatCount(live.length, 'live replica')}${formatInsteadOf(causes)}`,
      }),
    }
  })
}
