import type { ChordConfig } from '../../../protocols/chord/config.ts'
import type { ChordMessage, ChordState, ChordTimer, PendingChordRequest } from '../../../protocols/chord/messages.ts'
import { chordRequestsHaveTimeouts } from '../../../protocols/chord/settings.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import type { Belief, BeliefSource, BeliefTimeout } from '../../../scene/beliefs.ts'
import { getChordQueryFromMessage } from '../model/getChordQueryFromMessage.ts'
import { membersOf, stateOf } from '../model/ringTruth.ts'
import type { ChordFrame } from '../typedRun.ts'
import { findMainChordNode } from './mainNode.ts'
import {
  createFingerBeliefs,
  createPredecessorBeliefs,
  createSuccessorBelief,
  describeAbsence,
  isPredecessorCheck,
  type PointerBelief,
} from './pointerBeliefs.ts'

function findTimeout(
  frame: ChordFrame,
  self: DhtId,
  isWanted: (timer: ChordTimer) => boolean,
): BeliefTimeout | undefined {
  const found = frame.timers.find(({ node, timer }) => node === self && isWanted(timer as ChordTimer))
  return found && { start_us: frame.recording.step(found.setStep)?.time_us ?? 0, due_us: found.dueAt_us }
}

/** Puts each pending request's timeout in the row that names its receiver. One more row shows any other request. */
function addRequests(rows: readonly PointerBelief[], { waiting = [] }: ChordState, self: DhtId): Belief<ChordState>[] {
  const findRow = (request: PendingChordRequest) =>
    rows.find(
      ({ subject, targets }) =>
        targets.includes(request.to) && (subject === 'Predecessor') === isPredecessorCheck(request),
    )
  const timeoutOf = ({ request }: PendingChordRequest) => ({
    findTimeout: (frame: ChordFrame) =>
      findTimeout(frame, self, (timer) => 'request' in timer && timer.request === request),
  })
  const timed = rows.map((row) => {
    const request = waiting.find((one) => findRow(one) === row)
    return request ? { ...row, ...timeoutOf(request) } : row
  })
  const other = waiting.find((request) => findRow(request) === undefined)
  if (other === undefined) return timed
  const awaited: Belief<ChordState> = {
    subject: 'Waits for',
    believed: `node ${other.to}`,
    findTruth: (frame) => describeAbsence(frame, self, [other.to]),
    findCorrection: () => 'the timeout',
    ...timeoutOf(other),
  }
  return [...timed, awaited]
}

/** A request is lost if no message carries it and no node can send it again. */
export function isOperationLost(frame: ChordFrame, operation: number): boolean {
  const isRetrying = (id: DhtId) =>
    stateOf(frame, id).waiting?.some((request) => request.for === 'hop' && request.query.operation === operation)
  const isInFlight = frame.inFlight.some(
    ({ message }) => getChordQueryFromMessage(message as ChordMessage)?.operation === operation,
  )
  return !isInFlight && !membersOf(frame).some(isRetrying)
}

/** Returns the belief about the oldest of the user's requests that this node has started and not yet answered. */
function createOperationBeliefs({ unanswered = {} }: ChordState, self: DhtId): Belief<ChordState>[] {
  return Object.keys(unanswered)
    .slice(0, 1)
    .map(Number)
    .map((operation) => ({
      subject: 'Request',
      believed: 'in progress',
      findTruth: (frame) => (isOperationLost(frame, operation) ? 'lost' : undefined),
      findCorrection: () => 'the timeout',
      findTimeout: (frame) =>
        findTimeout(frame, self, (timer) => 'operation' in timer && timer.operation === operation),
    }))
}

export const chordBeliefs: BeliefSource<ChordState, ChordConfig> = {
  isReplaced: ({ allFingers = false }, { routing }) => allFingers && routing === 'finger',
  listBeliefs(state, address, config) {
    const self = address as DhtId
    const [predecessor, keys] = createPredecessorBeliefs(state, self, config) as [PointerBelief, PointerBelief]
    // Repair checks the predecessor first, and a phone shows only the first rows.
    const pointers = [
      predecessor,
      createSuccessorBelief(state, self, config),
      keys,
      ...createFingerBeliefs(state, self, config),
    ]
    const rows = [...addRequests(pointers, state, self), ...createOperationBeliefs(state, self)]
    const titles = ['State', 'Belief'] as const
    return {
      name: `node ${self}`,
      tables: [{ titles: chordRequestsHaveTimeouts(config) ? [...titles, 'No reply for'] : titles, rows }],
    }
  },
  findMainNode: findMainChordNode,
}
