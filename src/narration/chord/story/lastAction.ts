// In a ring that the user builds, there is no original run to compare with, so the outcome is about the last action.

import { sentenceToText } from '../../../engine/record/stepNote.ts'
import { isMessageAction } from '../../../engine/run/commonActions.ts'
import { distinctItems } from '../../../engine/text/collections.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { formatHopCount, toCheckedDhtLookup } from '../../../protocols/dht/lookupResults.ts'
import { FAULT_ACTIONS } from '../../causes/faultActions.ts'
import { dhtNodeInSentence as node, fewDhtNodesInSentence as nodes } from '../../dht/sentences.ts'
import type { DhtValue } from '../../dht/story/dhtRun.ts'
import { isAnsweredByReplica } from '../../dht/story/explainRequest.ts'
import { listDhtRequests } from '../../dht/story/requests.ts'
import { keyInSentence, say } from '../../sentence.ts'
import type { ValueExplanation } from '../../story/labStory.ts'
import { textReading } from '../../story/outcome.ts'
import type { ChordRunSurvey, FinishedChordRun } from './chordRun.ts'
import { measureOutdatedChordPointers } from './ringValues.ts'

/** Whether the ring repairs itself, or the user has started from a blank scenario. */
export const isRingBuiltByUser = ({ scenario, changes, originalScenario }: FinishedChordRun): boolean =>
  scenario.config.autoRepair === true || (changes.length > 0 && originalScenario === undefined)

/** A fault on a message, or a fault during a request, only alters the result of the action before it. */
function findLastActionIndex(run: FinishedChordRun): number {
  const last = run.changes.findLast(({ action }) => !isMessageAction(action))
  if (last === undefined) return run.scenario.actions.length - 1
  const { action, step } = last
  const interrupted = listDhtRequests(run).findLast(
    ({ start, endStep }) => start && start.index < step.index && step.index < endStep,
  )
  return (FAULT_ACTIONS.has(action.do) ? interrupted?.actionIndex : undefined) ?? (step.action as number)
}

/** Returns undefined unless the lookup went smoothly. Otherwise its own value says what went wrong. */
function explainLookup({ run, rules }: ChordRunSurvey, index: number): ValueExplanation | undefined {
  const request = listDhtRequests(run).find(({ actionIndex }) => actionIndex === index)
  if (request?.operation === undefined) return undefined
  const { from, key, owner, hops, ok, timeouts } = toCheckedDhtLookup(request.operation)
  if (!ok || owner === null || hops === null || timeouts || isAnsweredByReplica(run, rules, request, owner))
    return undefined
  const start = say`A lookup from ${node(from)} finds key ${keyInSentence(key)}`
  const says =
    hops === 0 ? say`${start} at ${node(owner)} itself` : say`${start} at ${node(owner)} in ${formatHopCount(hops)}`
  return { kind: 'requestAnswered', outcome: sentenceToText(says), written: say`${says}.` }
}

/** Explains how a ring with correct pointers has dealt with a node that came or went. */
function explainMembership(
  { states, members }: ChordRunSurvey,
  { kind, outcome, mechanisms }: ValueExplanation,
  id: DhtId,
): ValueExplanation {
  const state = states.get(id)
  if (members.length <= 1) return { kind, outcome }
  if (state === undefined) return { kind, outcome: `${outcome} without node ${id}`, mechanisms }
  const neighbors = distinctItems([state.predecessor, state.successor] as DhtId[])
  return { kind, outcome: `Node ${id} is in the ring again, beside ${sentenceToText(nodes(neighbors))}` }
}

function explainPointers(survey: ChordRunSurvey): ValueExplanation | undefined {
  const explanation = measureOutdatedChordPointers(survey).explain?.([])
  // Its view would replace the finger table, and the ring would move.
  return explanation && { kind: explanation.kind, outcome: explanation.outcome }
}

/**
 * Returns the value that tells the result of the last action, unless that action has a value of its own, as a join has.
 *
 * @param ring the value of the whole ring.
 */
export function measureLastChordAction(survey: ChordRunSurvey, ring: DhtValue): DhtValue[] {
  const { run } = survey
  const index = findLastActionIndex(run)
  const action = run.scenario.actions[index]
  if (action === undefined || !isRingBuiltByUser(run)) return []
  // No earlier action can alter this reading, so none is blamed for the result of the last action.
  const describe = (reading: string, explanation: ValueExplanation | undefined): DhtValue[] => {
    const value = {
      id: `lastAction:${run.idOfAction(index)}`,
      label: 'Your last action',
      reading: textReading(reading),
    }
    return explanation ? [{ ...value, request: index, isDetail: true, explain: () => explanation }] : []
  }
  switch (action.do) {
    case 'lookup':
      return describe(`Lookup from node ${action.from}`, explainLookup(survey, index))
    case 'crash':
    case 'leave':
    case 'recover': {
      const closed = ring.isBad ? undefined : ring.explain?.([])
      if (closed === undefined || typeof action.node !== 'number') return []
      const noun = { crash: 'Crash', leave: 'Departure', recover: 'Recovery' }[action.do]
      return describe(`${noun} of node ${action.node}`, explainMembership(survey, closed, action.node))
    }
    case 'maintain':
    case 'stabilize':
    case 'checkPredecessor':
    case 'reconcile':
    case 'update':
      return ring.isBad ? [] : describe('Maintenance', explainPointers(survey))
    default:
      return []
  }
}

/** Lets the ring's value answer for a last action that has no other value, such as a crash that breaks the ring. */
export function assignLastActionToRing(run: FinishedChordRun, values: DhtValue[]): DhtValue[] {
  const request = findLastActionIndex(run)
  if (!isRingBuiltByUser(run) || values.some((value) => value.request === request && value.explain)) return values
  return values.map((value) => (value.id === 'ring' ? { ...value, request } : value))
}
