import { range } from 'd3-array'
import { distinctItems } from '../../../engine/text/collections.ts'
import type { ChordConfig } from '../../../protocols/chord/config.ts'
import type { ChordState } from '../../../protocols/chord/messages.ts'
import { fingerStart } from '../../../protocols/chord/node/fixFingers.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { type DisplayedStepDetails, findFieldChangeInCurrentStep } from '../../../scene/frameFocus.ts'
import type { ChordFrame } from '../typedRun.ts'

/** One entry of a node's finger table. */
export interface FingerRow {
  readonly i: number
  /** The start of the finger's interval: (n + 2^i) mod 2^m for node n. */
  readonly start: DhtId
  /**
   * The exclusive end of the finger's interval: the start of the next finger, or the node itself for the last finger.
   */
  readonly end: DhtId
  /** The node that the finger points to, before and after the step. Undefined if the finger is not set yet. */
  readonly before: DhtId | undefined
  readonly after: DhtId | undefined
}

/** Returns a node's finger table at a frame, finger 0 first (CS162 slide 29; Stoica et al. 2003, table I). */
export function buildFingerRows(
  id: DhtId,
  state: Pick<ChordState, 'fingers'>,
  focus: DisplayedStepDetails,
  bits: number,
): FingerRow[] {
  const change = findFieldChangeInCurrentStep(focus, id, 'fingers')
  const before = (change === undefined ? state.fingers : (change.before ?? [])) as readonly DhtId[]
  const after = (change === undefined ? state.fingers : (change.after ?? [])) as readonly DhtId[]
  const size = 2 ** bits
  return range(bits).map((i) => ({
    i,
    start: fingerStart(id, i, size),
    end: i + 1 < bits ? fingerStart(id, i + 1, size) : id,
    before: before[i],
    after: after[i],
  }))
}

/** Consecutive fingers, by index. Both ends are included. */
export interface FingerIndexRange {
  readonly first: number
  readonly last: number
}

/** Consecutive fingers that point to the same node. */
export interface FingersWithSameTarget extends FingerIndexRange {
  readonly to: DhtId
  /** Whether the current step changed any of these fingers. */
  readonly changed: boolean
}

/** Groups consecutive fingers with the same target, and skips fingers that are not set. */
export function groupFingersByTarget(
  rows: readonly Pick<FingerRow, 'i' | 'before' | 'after'>[],
): FingersWithSameTarget[] {
  const groups: FingersWithSameTarget[] = []
  for (const { i, before, after } of rows) {
    if (after === undefined) continue
    const changed = before !== after
    const last = groups.at(-1)
    if (last?.to === after) groups[groups.length - 1] = { ...last, last: i, changed: last.changed || changed }
    else groups.push({ first: i, last: i, to: after, changed })
  }
  return groups
}

/** Returns the distinct nodes that fingers pointed to before the event but no longer do. */
export function findFormerFingerTargets(rows: readonly FingerRow[]): DhtId[] {
  const still = new Set(rows.map(({ after }) => after))
  const old = rows.flatMap(({ before, after }) => (before === undefined || before === after ? [] : [before]))
  return distinctItems(old).filter((id) => !still.has(id))
}

/** Formats the numbers of consecutive fingers, such as "5" or "0 to 4". */
export const formatFingerNumberRange = ({ first, last }: FingerIndexRange, firstFinger: number): string =>
  first === last ? `${first + firstFinger}` : `${first + firstFinger} to ${last + firstFinger}`

/** Returns the number that the run's scenario gives to the first finger: 0 or 1. */
export function getFirstFingerNumber(frame: ChordFrame): number {
  return (frame.recording as { readonly config?: ChordConfig }).config?.firstFinger ?? 0
}

/** Formats the calculation of a finger's start: "80 + 16", or "144 mod 128" if the sum wraps around. */
export function formatFingerStartFormula(id: DhtId, i: number, bits: number): string {
  const sum = id + 2 ** i
  return sum < 2 ** bits ? `${id} + ${2 ** i}` : `${sum} mod ${2 ** bits}`
}

export const isFingerChanged = ({ before, after }: Pick<FingerRow, 'before' | 'after'>): boolean => before !== after
