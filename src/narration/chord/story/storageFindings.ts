import { isNodeUp } from '../../../engine/kernel/world.ts'
import type { ChordRingAnalysis } from '../../../protocols/chord/checks/ringSurvey.ts'
import type { ChordMessage } from '../../../protocols/chord/messages.ts'
import { keysTransferredByMessage } from '../../../protocols/chord/state.ts'
import { type DhtId, findKeyOwner } from '../../../protocols/dht/identifiers.ts'
import { dhtNodeInSentence as node, fewDhtNodesInSentence as nodes } from '../../dht/sentences.ts'
import {
  type DhtStoryRules,
  describeDhtLoss,
  findLossesCausedBy,
  listMembershipChanges,
  verbOfDhtStep,
} from '../../dht/story/dhtRun.ts'
import { formatDhtKeyList, mapDhtKeysToHolders } from '../../dht/story/keyFindings.ts'
import { say } from '../../sentence.ts'
import { createBadFinding, createFinding, type RunFinding } from '../../story/storyParts.ts'
import { blameEditedChordLine, type FinishedChordRun } from './ringFindings.ts'

const keysIn = ({ message }: { message: unknown }): DhtId[] =>
  Object.keys(keysTransferredByMessage(message as ChordMessage)).map(Number)

/** Explains the keys that a lost transfer destroyed, or that did not reach their owner in a ring with correct pointers. */
export function explainFailedChordTransfer(
  run: FinishedChordRun,
  rules: DhtStoryRules,
  { live }: ChordRingAnalysis,
  hasCorrectPointers: boolean,
): RunFinding | undefined {
  const holders = mapDhtKeysToHolders(run.end)
  const losses = run.recording.messages.filter(({ lost }) => lost !== undefined)
  for (const loss of losses) {
    const gone = keysIn(loss).filter((key) => !holders.has(key))
    if (gone.length === 0) continue
    const outcome = `${formatDhtKeyList(gone)} ${gone.length === 1 ? 'is' : 'are'} lost for good`
    const cause = say`${describeDhtLoss(run, rules, loss)}, and the sender kept no replica`
    return { ...createBadFinding('keysLost', outcome, cause), lostMessage: loss.id }
  }
  const misplaced = [...holders]
    .filter(([key, ids]) => ids.some((id) => isNodeUp(run.end, id)) && !ids.includes(findKeyOwner(key, live) as DhtId))
    .map(([key]) => key)
  const [first] = misplaced
  if (first === undefined || !hasCorrectPointers) return undefined
  const loss = losses.findLast((record) => keysIn(record).includes(first))
  const cause =
    blameEditedChordLine(run, 'notify.transfer') ??
    (loss
      ? describeDhtLoss(run, rules, loss)
      : say`the owner of key ${first} never received it from ${nodes(holders.get(first) ?? [])}`)
  return createBadFinding('keysMisplaced', `${formatDhtKeyList(misplaced)} cannot be found`, cause)
}

/** Says what the latest change of membership did to the keys that are still on live nodes. */
export function explainMovedChordKeys(
  run: FinishedChordRun,
  { live, states }: ChordRingAnalysis,
): RunFinding | undefined {
  const change = listMembershipChanges(run).at(-1)
  if (change === undefined) return undefined
  const id = change.node as DhtId
  if (change.kind === 'crash') {
    const keys = Object.keys(run.end.state(id)?.keys ?? {}).map(Number)
    const holders = mapDhtKeysToHolders(run.end)
    const isSafe = keys.length > 0 && keys.every((key) => holders.get(key)?.some((holder) => states.has(holder)))
    const outcome = `${formatDhtKeyList(keys)} ${keys.length === 1 ? 'survives' : 'survive'} the crash of node ${id}`
    return isSafe ? createFinding('keysSurvive', outcome, say`other nodes store replicas`) : undefined
  }
  const transfer = run.recording.messages.findLast(
    (record) =>
      record.sentStep >= change.index &&
      !record.lost &&
      (record.to === id || record.from === id) &&
      keysIn(record).length > 0,
  )
  const keys = transfer ? keysIn(transfer).filter((key) => findKeyOwner(key, live) === transfer.to) : []
  if (transfer === undefined || keys.length === 0) return undefined
  return createFinding(
    'keysMoved',
    `${formatDhtKeyList(keys)} moved from node ${transfer.from} to node ${transfer.to}`,
    say`${node(transfer.to)} is now the first node at or after ${keys.length === 1 ? 'that key' : 'them'}`,
  )
}

/** Explains the latest fix_fingers() that an action started, if it was the node's last action. */
export function explainChordFingerTable(run: FinishedChordRun, rules: DhtStoryRules): RunFinding | undefined {
  const start = run.recording.steps.findLast(({ kind }) => kind === 'command')
  if (
    start === undefined ||
    verbOfDhtStep(start) !== 'fixFingers' ||
    run.scenario.actions[start.action ?? -1]?.node !== start.node
  )
    return undefined
  const id = start.node as DhtId
  const count = run.end.state(id)?.fingers.length ?? 0
  const { bits } = run.scenario.config
  if (!isNodeUp(run.end, id)) return undefined
  if (count === bits) {
    const cause = say`it looked up the first node at or after ${id} + 1, ${id} + 2, ${id} + 4 and so on`
    const loss = findLossesCausedBy(run, start).length > 0
    return loss ? undefined : createFinding('fingersBuilt', `Node ${id} has all ${bits} fingers`, cause)
  }
  const loss = findLossesCausedBy(run, start).at(-1)
  const outcome = `Node ${id} has only ${count} of its ${bits} fingers`
  return loss && createBadFinding('fingersMissing', outcome, describeDhtLoss(run, rules, loss))
}
