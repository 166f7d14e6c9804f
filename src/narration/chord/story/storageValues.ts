import { extent, rollup, sum } from 'd3-array'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import type { MessageRecord, Step } from '../../../engine/record/step.ts'
import { distinctItems } from '../../../engine/text/collections.ts'
import { capitalize } from '../../../engine/text/plural.ts'
import type { ChordMessage } from '../../../protocols/chord/messages.ts'
import { keysTransferredByMessage } from '../../../protocols/chord/state.ts'
import { countOwnedKeys, mapVirtualNodesToMachines } from '../../../protocols/chord/virtualNodes.ts'
import { type DhtId, findKeyOwner, sortIdsAscending } from '../../../protocols/dht/identifiers.ts'
import { liveDhtNodes } from '../../../protocols/dht/liveNodes.ts'
import { dhtNodeInSentence as node, fewDhtNodesInSentence as nodes } from '../../dht/sentences.ts'
import { type DhtValue, listLatestDhtCommands, verbOfDhtStep } from '../../dht/story/dhtRun.ts'
import { formatDhtKeyList, mapDhtKeysToHolders } from '../../dht/story/keyValues.ts'
import { say } from '../../sentence.ts'
import { countReading, formatReading, textReading } from '../../story/outcome.ts'
import type { ChordRunSurvey, FinishedChordRun } from './chordRun.ts'

/** Finding a handover reads the messages of the whole run, so only the latest joins and departures have this value. */
const MAX_HANDOVERS = 32

/** Says where the keys end up that a joining node has received, or that a leaving node has handed over. */
export function describeChordHandover(
  { run }: ChordRunSurvey,
  change: Step,
): { readonly movedCount: number; readonly text: string } | undefined {
  const keysIn = ({ message }: MessageRecord) =>
    Object.keys(keysTransferredByMessage(message as ChordMessage)).map(Number)
  const side = verbOfDhtStep(change) === 'join' ? 'to' : 'from'
  const transfers = run.recording.messages.filter(
    (record) =>
      record.sentStep >= change.index && !record.lost && record[side] === change.node && keysIn(record).length > 0,
  )
  const [first] = transfers
  if (first === undefined) return undefined
  const holders = mapDhtKeysToHolders(run.end)
  const byHolder = Map.groupBy(distinctItems(transfers.flatMap(keysIn)), (key) =>
    findKeyOwner(key, sortIdsAscending(holders.get(key)?.filter((id) => isNodeUp(run.end, id)) ?? [])),
  )
  // Another value tells of the keys that have no live replica.
  byHolder.delete(undefined)
  const moved = byHolder.get(first.to as DhtId) ?? []
  const name = (keys: readonly DhtId[]) => formatDhtKeyList(keys).toLowerCase()
  const isDirect = byHolder.size === 1 && moved.length > 0 && transfers.every(({ from }) => from === first.from)
  const ends = Array.from(byHolder, ([id, keys]) => `${name(keys)} ${keys.length > 1 ? 'end' : 'ends'} on node ${id}`)
  const text = isDirect ? `${name(moved)} moved from node ${first.from} to node ${first.to}` : ends.join(', and ')
  return text ? { movedCount: moved.length, text } : undefined
}

export const measureMovedChordKeys = (survey: ChordRunSurvey): DhtValue[] =>
  listLatestDhtCommands(survey.run, 'join', 'leave')
    .slice(0, MAX_HANDOVERS)
    .map((change) => {
      const { movedCount = 0, text } = describeChordHandover(survey, change) ?? {}
      const isJoin = verbOfDhtStep(change) === 'join'
      const outcome = isJoin ? text && capitalize(text) : `Node ${change.node} has left${text ? `, and ${text}` : ''}`
      return {
        id: `movedKeys:${change.node}`,
        label: `Keys moved ${isJoin ? 'to' : 'from'} node ${change.node}`,
        reading: countReading(movedCount),
        isDetail: true,
        request: change.action,
        ...(outcome && { explain: () => ({ kind: 'keysMoved', outcome }) }),
      }
    })

/** Measures the keys that a live node stores, but not their owner. */
export function measureMisplacedChordKeys({ run, live, states, unfinished }: ChordRunSurvey): DhtValue {
  // During a join, a key may be on the old owner or on the new one.
  const settled = live.filter((id) => !unfinished.has(id))
  const misplaced = [...mapDhtKeysToHolders(run.end)].filter(
    ([key, ids]) =>
      ids.some((id) => states.has(id)) && [live, settled].every((all) => !ids.includes(findKeyOwner(key, all) ?? -1)),
  )
  const value = {
    id: 'misplacedKeys',
    label: 'Keys that are not on their owner',
    reading: countReading(misplaced.length),
    isDetail: true,
  }
  if (misplaced[0] === undefined) return value
  const [key, holders] = misplaced[0]
  return {
    ...value,
    isBad: true,
    explain: () => ({
      kind: 'keysMisplaced',
      redundantAfter: 'keysUnavailable',
      outcome: `${formatDhtKeyList(misplaced.map(([one]) => one))} ${misplaced.length > 1 ? 'are not on their' : 'is not on its'} owner`,
      detail: say`${node(findKeyOwner(key, live) as DhtId)} owns key ${key}, which is on ${nodes(holders.filter((id) => states.has(id)))}`,
    }),
  }
}

/** With virtual nodes, the load of the machines is what a change is meant to improve. */
export function measureMachineLoad({ scenario, end }: FinishedChordRun): DhtValue[] {
  const machineByNode = mapVirtualNodesToMachines(scenario)
  const owned = machineByNode.size > 0 && countOwnedKeys(end)
  if (!owned || owned.size === 0) return []
  // A node that joined later is a machine of its own.
  const loads = rollup(
    liveDhtNodes(end),
    (ids) => sum(ids, (id) => owned.get(id)),
    (id) => machineByNode.get(id) ?? `node ${id}`,
  )
  const range = distinctItems(extent(loads.values())).join(' to ')
  return [
    {
      id: 'load',
      label: 'Keys per machine',
      reading: textReading(range),
      explain(causes) {
        const before = causes.length === 1 ? causes[0]?.without : undefined
        return {
          kind: 'load',
          outcome: `Each machine has ${range} ${range === '1' ? 'key' : 'keys'}${before ? ` instead of ${formatReading(before.reading)}` : ''}`,
        }
      },
    },
  ]
}
