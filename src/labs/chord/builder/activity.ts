import { isNodeUp } from '../../../engine/kernel/world.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import { formatCountWithSeparators } from '../../../engine/text/plural.ts'
import {
  dhtNodeInSentence as node,
  fewDhtNodesInSentence as nodes,
  dhtNodeAtSentenceStart as subject,
} from '../../../narration/dht/sentences.ts'
import { changedValueInSentence, keyInSentence, say } from '../../../narration/sentence.ts'
import { hasCorrectFingers } from '../../../protocols/chord/autoRepair.ts'
import { nodesWithWrongPointers } from '../../../protocols/chord/checks/properties.ts'
import type { ChordMessage, ChordOperation } from '../../../protocols/chord/messages.ts'
import { hasPendingChordRequest } from '../../../protocols/chord/node/requests.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { liveDhtNodes } from '../../../protocols/dht/liveNodes.ts'
import { findMainChordNode } from '../beliefs/mainNode.ts'
import { isOperationLost } from '../beliefs/nodeBeliefs.ts'
import { getChordQueryFromMessage } from '../model/getChordQueryFromMessage.ts'
import {
  configOf,
  findAbsence,
  findMemberAfter,
  findRequestToAbsentNode,
  membersOf,
  sidesOf,
  stateOf,
} from '../model/ringTruth.ts'
import type { ChordFrame } from '../typedRun.ts'
import { describeDamagedRing } from './ringShape.ts'

export const REQUEST_NOUNS = { lookup: 'lookup', get: 'read', put: 'write' } as const

const NAMES_OF_POINTERS = ['successor', 'predecessor'] as const

function describeAbsentNeighbor(frame: ChordFrame, id: DhtId, isWaiting: boolean): Sentence | undefined {
  const state = stateOf(frame, id)
  const request = findRequestToAbsentNode(frame, id)
  if (isWaiting && request === undefined) return undefined
  const pointer = NAMES_OF_POINTERS.find((name) =>
    request ? state[name] === request.to : findAbsence(frame, id, state[name]),
  )
  const other = request?.to ?? (pointer && state[pointer])
  if (other == null) return undefined
  const belief = pointer ? `still has it as its ${pointer}` : 'still waits for its reply'
  const fact = say`${subject(other)} ${findAbsence(frame, id, other) as string}, but ${node(id)} ${changedValueInSentence(belief)}.`
  return request ? say`${fact} Node ${id} notices when its request times out.` : fact
}

function describePendingOperation(frame: ChordFrame): Sentence | undefined {
  const pending = frame.operations.findLast(({ id, node: origin, returned_us }) => {
    if (returned_us !== undefined || !isNodeUp(frame, origin)) return false
    return frame.state(origin)?.unanswered?.[id] !== undefined || !isOperationLost(frame, id)
  })
  if (pending === undefined) return undefined
  const { do: verb, key, from } = pending.description as ChordOperation
  const request = say`${REQUEST_NOUNS[verb]} of key ${keyInSentence(key)}`
  return isOperationLost(frame, pending.id)
    ? say`The ${request} is lost, but ${node(from)} ${changedValueInSentence('still waits for the answer')} until its timeout.`
    : say`${subject(from)} has started a ${request}, and waits for the answer.`
}

function describeJoinOrLeave(frame: ChordFrame): Sentence | undefined {
  const messages = frame.inFlight.map(({ message, to }) => ({ message: message as ChordMessage, to }))
  const isAboutJoin = (id: DhtId, { message, to }: (typeof messages)[number]) => {
    const query = getChordQueryFromMessage(message)
    if (query) return query.do === 'join' && query.key === id
    return message.kind === 'join' ? message.node === id : message.kind === 'joined' && to === id
  }
  const live = liveDhtNodes(frame)
  const joining = live.filter((id) => {
    const state = stateOf(frame, id)
    if (state.successor !== null) return false
    return hasPendingChordRequest(state, ['join', 'takeOver']) || messages.some((one) => isAboutJoin(id, one))
  })
  if (joining.length === 1) return say`${subject(joining[0] as DhtId)} is joining. It asks the ring for its successor.`
  if (joining.length > 1)
    return say`The ring looks up the successors of ${nodes(joining)}, which join at the same time.`
  const leaving =
    live.find((id) => hasPendingChordRequest(stateOf(frame, id), ['leave'])) ??
    messages.flatMap(({ message }) => (message.kind === 'leaving' ? message.node : []))[0]
  return leaving === undefined ? undefined : say`${subject(leaving)} leaves, and hands its keys to its successor.`
}

function describeSkippedNode(frame: ChordFrame, id: DhtId): Sentence | undefined {
  const [{ successor }, next] = [stateOf(frame, id), findMemberAfter(membersOf(frame), id)]
  if (successor === null || next === undefined || successor === next || findAbsence(frame, id, next)) return undefined
  const belief = changedValueInSentence(
    `still has ${successor === id ? 'itself' : `node ${successor}`} as its successor`,
  )
  return say`${subject(next)} follows ${node(id)} on the ring, but node ${id} ${belief}. Only stabilize() changes that.`
}

function describeMaintenance(frame: ChordFrame): Sentence {
  const count = membersOf(frame).length
  if (count === 0) return ['No node is in the ring.']
  if (frame.cursor === 0) return [`The ring starts with ${formatCountWithSeparators(count, 'node')}.`]
  const sides = sidesOf(frame)
  const where = sides.length > 1 ? ' on each side of the partition' : ''
  if (sides.some((side) => nodesWithWrongPointers({ ...side, live: side.members }).length > 0))
    return ['Some successor lists or predecessors are outdated until the nodes stabilize.']
  const { bits } = configOf(frame)
  const hasWrongFingers = sides.some((side) => side.members.some((id) => !hasCorrectFingers(side, id, bits)))
  return [
    `All successors and predecessors are correct${where}${hasWrongFingers ? ', but some fingers are still outdated' : ''}.`,
  ]
}

export function describeChordActivity(frame: ChordFrame): Sentence {
  const main = findMainChordNode(frame)
  const id = main !== undefined && isNodeUp(frame, main) ? main : undefined
  const ofMainNode = (describe: (id: DhtId) => Sentence | undefined) => (id === undefined ? undefined : describe(id))
  return (
    ofMainNode((id) => describeAbsentNeighbor(frame, id, true)) ??
    describePendingOperation(frame) ??
    describeJoinOrLeave(frame) ??
    describeDamagedRing(frame) ??
    ofMainNode((id) => describeAbsentNeighbor(frame, id, false) ?? describeSkippedNode(frame, id)) ??
    describeMaintenance(frame)
  )
}
