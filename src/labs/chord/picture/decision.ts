import type { Frame } from '../../../engine/record/frame.ts'
import type { FingerNote } from '../../../protocols/chord/fingerNote.ts'
import type { Id } from '../../../protocols/dht/identifiers.ts'
import type { FingerRow } from './fingers.ts'

/** What `closest_preceding_node` found of an entry of the table. */
export type Tried = 'yes' | 'no' | 'dead' | 'untried'

/** How a node came to the next hop at the last step, as its notes say. */
export interface Decision {
  /** The condition in words: "(80, 42)". */
  readonly interval: string
  /** The different nodes that it tried, the furthest finger first. */
  readonly tries: ReadonlyMap<Id, Exclude<Tried, 'untried'>>
}

/** The choice that the node made at the frame's last step; undefined when it made none. */
export function decisionAt(frame: Frame<unknown>, id: Id): Decision | undefined {
  const { last } = frame
  if (last?.node !== id) return undefined
  const tries = new Map<Id, Exclude<Tried, 'untried'>>()
  let interval: string | undefined
  for (const { candidate, outcome } of last.notes as readonly FingerNote[]) {
    if (candidate === undefined) continue
    if (!candidate.isDead) interval ??= `(${id}, ${candidate.key})`
    tries.set(candidate.node, candidate.isDead ? 'dead' : outcome ? 'yes' : 'no')
  }
  return interval === undefined ? undefined : { interval, tries }
}

/**
 * What was found of each entry, the last one first: the search stops at the first yes.
 */
export function triedOf(rows: readonly FingerRow[], { tries }: Decision): Map<number, Tried> {
  const found = new Map<number, Tried>()
  let stopped = false
  for (const { i, after: finger } of rows.toSorted((a, b) => b.i - a.i)) {
    // What the last step changed had been changed when the table was searched.
    const tried: Tried | undefined = stopped || finger === undefined ? undefined : tries.get(finger)
    found.set(i, tried ?? 'untried')
    stopped ||= tried === 'yes'
  }
  return found
}

export const TRIED_TEXT: Readonly<Record<Tried, string>> = {
  yes: 'yes, chosen',
  no: 'no',
  dead: 'no reply',
  untried: 'not checked',
}
