import { isNodeUp } from '../../../engine/kernel/world.ts'
import { areEqualAsJson } from '../../../engine/record/difference.ts'
import type { Step } from '../../../engine/record/step.ts'
import type { ChordFact } from '../../../protocols/chord/facts.ts'
import type { ChordHopWithTestedFingers, TestedFinger } from '../../../protocols/chord/node/traceHop.ts'
import { type DhtId, inOpenInterval } from '../../../protocols/dht/identifiers.ts'
import type { ChordFrame } from '../typedRun.ts'
import type { FingerRow } from './fingerRows.ts'
import { getChordQueryFromMessage } from './getChordQueryFromMessage.ts'

/** The result of checking one finger in `closest_preceding_node`. */
export type FingerCheckResult = TestedFinger['result'] | 'untried'

/** The fingers that a node checked in the last step to choose a lookup's next hop. */
export interface FingersTriedForNextHop {
  readonly key: DhtId
  /** The result for each distinct node that was checked, starting with the furthest finger. */
  readonly tries: ReadonlyMap<DhtId, TestedFinger['result']>
}

/**
 * Returns the fingers that the node checked in the frame's last step to choose the next hop, or undefined if it checked
 * none.
 */
export function getFingersTriedForNextHop(frame: ChordFrame, id: DhtId): FingersTriedForNextHop | undefined {
  const step = findChoiceOfLostHop(frame) ?? frame.last
  if (step?.node !== id) return undefined
  const hops = listChosenHops(step)
  const hop = hops.find(({ tested }) => tested?.some(({ result }) => result !== 'dead'))
  if (hop === undefined) return undefined
  const tries = new Map(hops.flatMap(({ tested = [] }) => tested).map(({ node, result }) => [node, result]))
  return { key: hop.key, tries }
}

/** If the frame's step loses a forwarded query, returns the step that chose this hop, unless the table has changed. */
export function findChoiceOfLostHop(frame: ChordFrame): Step | undefined {
  const lost = frame.lostNow.find(({ id }) => id === frame.last?.messageId)
  const step = lost && frame.recording.step(lost.sentStep)
  if (!lost || !step || !isNodeUp(frame, lost.from) || !getChordQueryFromMessage(lost.message)) return undefined
  const isSameTable = areEqualAsJson(step.after?.fingers, frame.state(lost.from)?.fingers)
  return isSameTable && listChosenHops(step).length > 0 ? step : undefined
}

/**
 * Returns the next hops that a node chose in a step, either to forward a query itself or to suggest to another node.
 */
const listChosenHops = ({ facts }: Step): ChordHopWithTestedFingers[] =>
  (facts as readonly ChordFact[]).flatMap((fact) =>
    fact.kind === 'hopChosen' || fact.kind === 'hopSuggested' ? [fact.hop] : [],
  )

/**
 * Returns the index of the finger whose lookup fix_fingers() starts in a step. If it starts several, returns the last.
 */
export const findIndexOfFingerBeingRefreshed = ({ facts }: Step): number | undefined =>
  (facts as readonly ChordFact[]).findLast((fact) => fact.kind === 'fingerLookupStarted')?.index

/** Returns the result for each finger. The search starts at the last finger and stops at the first match. */
export function getFingerCheckResults(
  rows: readonly FingerRow[],
  { tries }: FingersTriedForNextHop,
): Map<number, FingerCheckResult> {
  const found = new Map<number, FingerCheckResult>()
  let stopped = false
  for (const { i, after: finger } of rows.toReversed()) {
    // Use the finger's value after the step. If a step changes the table, it does so before it searches the table.
    const tried: FingerCheckResult | undefined = stopped || finger === undefined ? undefined : tries.get(finger)
    found.set(i, tried ?? 'untried')
    stopped ||= tried === 'yes'
  }
  return found
}

/** Says where a finger of node `owner` lies relative to the key, which explains why the search took or skipped it. */
export function describeFingerPosition(
  finger: DhtId | undefined,
  result: FingerCheckResult | undefined,
  owner: DhtId,
  key: DhtId,
): string {
  if (finger === undefined) return ''
  if (result === 'dead') return 'no reply'
  if (finger === key) return 'at the key'
  if (result === 'yes') return 'closest before the key'
  return inOpenInterval(finger, owner, key) ? 'before the key' : 'past the key'
}
