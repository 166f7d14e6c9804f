import { isNodeUp } from '../../../engine/kernel/world.ts'
import { type DhtId, findKeyOwner } from '../../../protocols/dht/identifiers.ts'
import type { DisplayedStepDetails } from '../../../scene/frameFocus.ts'
import type { ChordFrame } from '../typedRun.ts'
import { listJoinedChordNodes } from './contacts.ts'
import { buildFingerRows, type FingerIndexRange, type FingerRow, isFingerChanged } from './fingerRows.ts'
import {
  type FingerCheckResult,
  findIndexOfFingerBeingRefreshed,
  getFingerCheckResults,
  getFingersTriedForNextHop,
} from './fingerSearch.ts'
import { findLookupDistances } from './lookupDistances.ts'
import { findFingerOfHop, followsSuccessorList, type LookupPreview } from './lookupPreview.ts'
import type { SettledRing } from './settledRing.ts'

/** The fingers whose rows, intervals and arrows are highlighted together. */
export interface FingerHighlight extends FingerIndexRange {
  /**
   * `changed`: this step sets the fingers. `used`: this step follows or looks up the finger. `selected`: the user has
   * chosen the fingers with the mouse or keyboard.
   */
  readonly tone: 'changed' | 'used' | 'selected'
}

/** The finger table of one node at one step. */
export interface FingerTableModel {
  readonly owner: DhtId
  readonly rows: readonly FingerRow[]
  /** The fingers that point to a live node, but no longer to the first node at or after their start. */
  readonly stale: ReadonlySet<number>
  /** Present if the node searches the table at this step: the key, and the result for each finger. */
  readonly search: { readonly key: DhtId; readonly results: ReadonlyMap<number, FingerCheckResult> } | undefined
  /** The key that the fingers are compared with. It stays for a whole lookup, so that the columns hold still. */
  readonly soughtKey: DhtId | undefined
  /** The entry of the successor list that a lookup follows in place of a finger. */
  readonly usedSuccessor?: DhtId | undefined
  /** The fingers that this step changes or uses. */
  readonly highlight: FingerHighlight | undefined
}

/** The table and the ring highlight the same fingers: those that the user points at, or else those of the step. */
export interface FingerTableWithHighlight {
  readonly table: FingerTableModel
  readonly highlight: FingerHighlight | undefined
}

export function buildFingerTableModel(
  frame: ChordFrame,
  focus: DisplayedStepDetails,
  owner: DhtId,
  bits: number,
): FingerTableModel {
  const fingers = frame.state(owner)?.fingers ?? []
  const rows = buildFingerRows(owner, { fingers }, focus, bits)
  // A step can both set a finger and search the table for the next finger's lookup. In such a step, show only the
  // changed fingers and not the search.
  const decision = rows.some(isFingerChanged) ? undefined : getFingersTriedForNextHop(frame, owner)
  const search = decision && { key: decision.key, results: getFingerCheckResults(rows, decision) }
  const joined = listJoinedChordNodes(frame)
  const isStale = ({ start, after }: FingerRow) =>
    after !== undefined && isNodeUp(frame, after) && after !== findKeyOwner(start, joined)
  const stale = new Set(rows.filter(isStale).map(({ i }) => i))
  const used =
    (frame.last?.node === owner ? findIndexOfFingerBeingRefreshed(frame.last) : undefined) ??
    rows.find(({ i }) => search?.results.get(i) === 'yes')?.i
  const [first, last] = [rows.findIndex(isFingerChanged), rows.findLastIndex(isFingerChanged)]
  const lookup = frame.last && first < 0 ? findLookupDistances(frame, 2 ** bits) : undefined
  const table = { owner, rows, stale, search, soughtKey: search?.key ?? lookup?.key }
  if (first >= 0) return { ...table, highlight: { first, last, tone: 'changed' } }
  return { ...table, highlight: used === undefined ? undefined : { first: used, last: used, tone: 'used' } }
}

/** Returns the table of a previewed lookup's starting node, with the search for the first hop. */
export function buildFingerTableForPreview(
  frame: ChordFrame,
  focus: DisplayedStepDetails,
  { from, key, hops: [hop] }: LookupPreview,
  bits: number,
): FingerTableWithHighlight {
  const { rows, stale } = buildFingerTableModel(frame, { ...focus, changes: [] }, from, bits)
  const used = hop && findFingerOfHop(hop)
  const tested = (hop?.tested ?? []).filter(({ result }) => result !== 'yes' || used !== undefined)
  const tries = new Map(tested.map(({ node, result }) => [node, result]))
  const search = { key, results: getFingerCheckResults(rows, { key, tries }) }
  const highlight = used === undefined ? undefined : ({ first: used, last: used, tone: 'used' } as const)
  const usedSuccessor = hop && followsSuccessorList(hop) ? hop.next : undefined
  return { table: { owner: from, rows, stale, search, soughtKey: key, highlight, usedSuccessor }, highlight }
}

export function buildFingerTableOfSettledRing(
  frame: ChordFrame,
  { focus, subject, lookup }: SettledRing,
  bits: number,
): FingerTableModel {
  if (lookup) return buildFingerTableForPreview(frame, focus, lookup, bits).table
  const table = buildFingerTableModel(frame, focus, subject, bits)
  return { ...table, search: undefined, soughtKey: undefined, highlight: undefined }
}

export const fingerRangesOverlap = (a: FingerIndexRange, b: FingerIndexRange): boolean =>
  a.first <= b.last && b.first <= a.last

const MAX_STEPS_AHEAD = 5000

/** Returns the later step at which a node's incomplete finger table becomes complete, if there is one. */
export function findStepWhenFingerTableIsFull(
  { recording, cursor }: ChordFrame,
  { owner, rows }: FingerTableModel,
): number | undefined {
  if (rows.every(({ after }) => after !== undefined)) return undefined
  for (let index = cursor + 1; index <= cursor + MAX_STEPS_AHEAD; index++) {
    const step = recording.step(index)
    if (step === undefined) break
    if (step.node === owner && step.after?.fingers.length === rows.length) return index
  }
  return undefined
}
