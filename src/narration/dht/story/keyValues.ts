import { isNodeUp } from '../../../engine/kernel/world.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import { appendToGroup } from '../../../engine/text/collections.ts'
import { formatCount, LIST_WITHOUT_SERIAL_COMMA } from '../../../engine/text/plural.ts'
import { type DhtId, sortIdsAscending } from '../../../protocols/dht/identifiers.ts'
import { toCheckedDhtLookup } from '../../../protocols/dht/lookupResults.ts'
import { isFault } from '../../causes/faultActions.ts'
import { formatInsteadOf } from '../../causes/findCauses.ts'
import { say } from '../../sentence.ts'
import type { ValueExplanation } from '../../story/labStory.ts'
import { countReading } from '../../story/outcome.ts'
import { dhtNodeInSentence as node, fewDhtNodesInSentence as nodes } from '../sentences.ts'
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

/** Measures the keys that no node stores anymore, and those that only dead nodes store. */
export function measureDhtKeyDamage(run: FinishedDhtRun): DhtValue[] {
  const stored = mapDhtKeysToHolders(run.end)
  const lost = [...mapDhtKeysToStoreSteps(run).keys()].filter((key) => !stored.has(key))
  const { keys, holders } = findUnavailableDhtKeys(run.end)
  const describe = (some: readonly DhtId[], state: string) =>
    `${formatDhtKeyList(some)} ${some.length > 1 ? 'are' : 'is'} ${state}`
  const note = {
    title: `${formatCount(keys.length, 'key is', 'keys are')} unavailable`,
    text: `No live node stores a replica.${lost.length > 0 ? ` Another ${formatCount(lost.length, 'key was', 'keys were')} lost in a transfer.` : ''}`,
    isAboutKeys: true,
  }
  const explainLoss = (): ValueExplanation => {
    const handover = run.recording.steps.findLast(({ before }) => (lost[0] as DhtId) in (before?.keys ?? {}))
    const loss = handover?.sent.map((id) => run.recording.message(id)).find((record) => record?.lost)
    return {
      kind: 'keysLost',
      outcome: describe(lost, 'lost'),
      mechanism: loss && say`${node(loss.from)} kept no replica, and its transfer never reached ${node(loss.to)}`,
      lostMessage: findDhtLossToDraw(run, loss),
    }
  }
  return [
    {
      id: 'lostKeys',
      label: 'Lost keys',
      reading: countReading(lost.length),
      isBad: lost.length > 0,
      isDetail: true,
      ...(lost.length > 0 && { explain: explainLoss }),
    },
    {
      id: 'unavailableKeys',
      label: 'Unavailable keys',
      reading: countReading(keys.length),
      isBad: keys.length > 0,
      isDetail: stored.size === 0,
      evidence: holders,
      ...(keys.length > 0 && { note }),
      explain: () => ({
        kind: keys.length > 0 ? 'keysUnavailable' : 'keysAvailable',
        outcome: describe(keys, 'unavailable'),
        mechanism:
          keys.length > 0
            ? say`only ${nodes(holders)} stored ${keys.length > 1 ? 'these keys' : 'that key'}`
            : undefined,
      }),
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
      label: `Replicas of key ${key}`,
      reading: countReading(live.length, target),
      isDetail: true,
      request: writes.get(key),
      explain: (causes) => ({
        kind: 'replicas',
        outcome: `Key ${key} has ${formatCount(live.length, 'live replica')}${formatInsteadOf(causes)}`,
        mechanism:
          live.length > 0 && causes.some(({ change }) => isFault(change))
            ? say`the key is now on ${nodes(live)}`
            : undefined,
      }),
    }
  })
}
