import type { Frame } from '../../../engine/record/frame.ts'
import type { FingerTableExplanation } from '../../../protocols/chord/narration/fingerNote.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import type { FingerRow } from './fingerRows.ts'

/** The result of checking one finger in `closest_preceding_node`. */
export type FingerCheckResult = 'yes' | 'no' | 'dead' | 'untried'

/**
 * The fingers that a node checked in the last step to choose a lookup's next hop. They are read from the step's notes,
 * which record the pseudocode lines that ran.
 */
export interface FingersTriedForNextHop {
  /** The interval in which a finger must lie, such as "(80, 42)". */
  readonly interval: string
  /** The result for each distinct node that was checked, starting with the furthest finger. */
  readonly tries: ReadonlyMap<DhtId, Exclude<FingerCheckResult, 'untried'>>
}

/**
 * Returns the fingers that the node checked in the frame's last step to choose the next hop, or undefined if it checked
 * none.
 */
export function getFingersTriedForNextHop(frame: Frame<unknown>, id: DhtId): FingersTriedForNextHop | undefined {
  const { last } = frame
  if (last?.node !== id) return undefined
  const tries = new Map<DhtId, Exclude<FingerCheckResult, 'untried'>>()
  let interval: string | undefined
  for (const { candidate, outcome, interval: tested } of last.notes as readonly FingerTableExplanation[]) {
    if (candidate === undefined) continue
    if (!candidate.isDead) interval ??= tested
    tries.set(candidate.node, candidate.isDead ? 'dead' : outcome ? 'yes' : 'no')
  }
  return interval === undefined ? undefined : { interval, tries }
}

/** Returns the result for each finger. The search starts at the last finger and stops at the first match. */
export function getFingerCheckResults(
  rows: readonly FingerRow[],
  { tries }: FingersTriedForNextHop,
): Map<number, FingerCheckResult> {
  const found = new Map<number, FingerCheckResult>()
  let stopped = false
  for (const { i, after: finger } of rows.toSorted((a, b) => b.i - a.i)) {
    // Use the finger's new value, because the step changed the table before searching it.
    const tried: FingerCheckResult | undefined = stopped || finger === undefined ? undefined : tries.get(finger)
    found.set(i, tried ?? 'untried')
    stopped ||= tried === 'yes'
  }
  return found
}

export const FINGER_CHECK_LABELS: Readonly<Record<FingerCheckResult, string>> = {
  yes: 'yes, chosen',
  no: 'no',
  dead: 'no reply',
  untried: 'not checked',
}
