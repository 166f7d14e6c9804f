import { isNodeUp } from '../../../engine/kernel/world.ts'
import { CHORD_MAINTENANCE_PROCEDURES } from '../../../protocols/chord/messages.ts'
import { getOrCompute } from '../../../protocols/collections.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { commandOfStep, listActionStarts } from '../model/actionStarts.ts'
import {
  configOf,
  findAbsence,
  findMemberAfter,
  findMemberBefore,
  findRequestToAbsentNode,
  membersOf,
  stateOf,
} from '../model/ringTruth.ts'
import type { ChordFrame } from '../typedRun.ts'

const mainNodes = new WeakMap<ChordFrame, { readonly id: DhtId | undefined }>()

/** Returns the node of the latest action or, if that node has gone, the node before it. */
function findNodeOfLatestAction(frame: ChordFrame): DhtId | undefined {
  const ignored: readonly unknown[] = configOf(frame).autoRepair ? CHORD_MAINTENANCE_PROCEDURES : []
  const latest = listActionStarts(frame.recording, frame.cursor).findLast(
    (step) => step.node !== null && (step.kind === 'command' ? !ignored.includes(commandOfStep(step)) : true),
  )
  const id = latest?.node as DhtId | undefined
  if (id === undefined) return membersOf(frame)[0]
  return isNodeUp(frame, id) ? id : (findMemberBefore(membersOf(frame), id) ?? id)
}

function chooseMainNode(frame: ChordFrame): DhtId | undefined {
  const members = membersOf(frame)
  const { autoRepair, variant, successors } = configOf(frame)
  const latest = findNodeOfLatestAction(frame)
  // A node that is still joining is no member, but it can wait too.
  const candidates = latest !== undefined && isNodeUp(frame, latest) ? [latest, ...members] : members
  const isWaiting = (id: DhtId) => findRequestToAbsentNode(frame, id) !== undefined
  // Automatic repair checks the predecessors first, so the card starts with the node that is about to wait.
  const checksPredecessors = autoRepair && (variant === 'paper' || (variant === 'lecture' && successors > 1))
  const hasCrashedPredecessor = (id: DhtId) => findAbsence(frame, id, stateOf(frame, id).predecessor) === 'has crashed'
  const hasWrongSuccessor = (id: DhtId) => {
    const [{ successor }, next] = [stateOf(frame, id), findMemberAfter(members, id) ?? id]
    if (successor === null) return false
    return findAbsence(frame, id, successor) !== undefined || (successor !== next && !findAbsence(frame, id, next))
  }
  return (
    candidates.find(isWaiting) ??
    (checksPredecessors ? members.find(hasCrashedPredecessor) : undefined) ??
    candidates.find(hasWrongSuccessor) ??
    latest
  )
}

/** Returns the node that waits in vain or whose successor is wrong, or else the node of the latest action. */
export const findMainChordNode = (frame: ChordFrame): DhtId | undefined =>
  getOrCompute(mainNodes, frame, () => ({ id: chooseMainNode(frame) })).id
