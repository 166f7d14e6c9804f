import { extent, rollup, sum } from 'd3-array'
import type { MessageRecord, Step } from '../../../engine/record/step.ts'
import { distinctItems } from '../../../engine/text/collections.ts'
import type { ChordMessage } from '../../../protocols/chord/messages.ts'
import { keysTransferredByMessage } from '../../../protocols/chord/state.ts'
import { countOwnedKeys, mapVirtualNodesToMachines } from '../../../protocols/chord/virtualNodes.ts'
import { type DhtId, findKeyOwner } from '../../../protocols/dht/identifiers.ts'
import { liveDhtNodes } from '../../../protocols/dht/liveNodes.ts'
import { dhtNodeInSentence as node, fewDhtNodesInSentence as nodes } from '../../dht/sentences.ts'
import { type DhtValue, listLatestDhtCommands, verbOfDhtStep } from '../../dht/story/dhtRun.ts'
import { formatDhtKeyList, mapDhtKeysToHolders } from '../../dht/story/keyValues.ts'
import { say } from '../../sentence.ts'
import { countReading, formatReading, textReading } from '../../story/outcome.ts'
import { type ChordRunSurvey, describeEditedChordLine, type FinishedChordRun } from './chordRun.ts'

/** Finding a handover reads the messages of the whole run, so only the latest joins and departures have this value. */
const MAX_HANDOVERS = 32

/** Returns the keys that a joining node has received, or that a leaving node has handed over. */
export function findChordHandover(
  { run }: ChordRunSurvey,
  change: Step,
): { readonly keys: DhtId[]; readonly from: DhtId; readonly to: DhtId } | undefined {
  const keysIn = ({ message }: MessageRecord) => Object.keys(keysTransferredByMessage(message as ChordMessage))
  const side = verbOfDhtStep(change) === 'join' ? 'to' : 'from'
  const transfer = run.recording.messages.find(
    (record) =>
      record.sentStep >= change.index && !record.lost && record[side] === change.node && keysIn(record).length > 0,
  )
  return transfer && { keys: keysIn(transfer).map(Number), from: transfer.from as DhtId, to: transfer.to as DhtId }
}

export const measureMovedChordKeys = (survey: ChordRunSurvey): DhtValue[] =>
  listLatestDhtCommands(survey.run, 'join', 'leave')
    .slice(0, MAX_HANDOVERS)
    .map((change) => {
      const handover = findChordHandover(survey, change)
      const value = {
        id: `movedKeys:${change.node}`,
        label: `Keys moved ${verbOfDhtStep(change) === 'join' ? 'to' : 'from'} node ${change.node}`,
        reading: countReading(handover?.keys.length ?? 0),
        isDetail: true,
        request: change.action,
      }
      if (handover === undefined) return value
      const { keys, from, to } = handover
      const explain = () => ({
        kind: 'keysMoved',
        outcome: `${formatDhtKeyList(keys)} moved from node ${from} to node ${to}`,
        mechanism: say`${node(to)} became the first node at or after ${keys.length === 1 ? 'that key' : 'these keys'}`,
      })
      return { ...value, explain }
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
    label: 'Misplaced keys',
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
      outcome: `${formatDhtKeyList(misplaced.map(([one]) => one))} ${misplaced.length > 1 ? 'are not on their' : 'is not on its'} owner`,
      mechanism:
        describeEditedChordLine(run, 'notify.transfer') ??
        say`${node(findKeyOwner(key, live) as DhtId)} has not received key ${key} from ${nodes(holders.filter((id) => states.has(id)))}`,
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
        const isOfSettings = causes.every(({ change }) => change.settings?.includes('config.virtualNodes'))
        return {
          kind: 'load',
          outcome: `Each machine has ${range} ${range === '1' ? 'key' : 'keys'}${before ? ` instead of ${formatReading(before.reading)}` : ''}`,
          mechanism: isOfSettings ? [`its load is the sum of ${scenario.config.virtualNodes} key ranges`] : undefined,
        }
      },
    },
  ]
}
