import { type DhtId, inHalfOpenInterval } from '../../dht/identifiers.ts'
import type { ChordContext } from '../facts.ts'
import type { ChordQuery, ChordState } from '../messages.ts'
import type { ChordSettings } from '../settings.ts'

/** Returns the start of finger `i` of node `id`: n + 2^i (slide 29; Stoica et al. 2003, table I). */
export function fingerStart(id: DhtId, i: number, size: number): DhtId {
  return (id + 2 ** i) % size
}

/**
 * `n.fix_fingers()` (Stoica et al. 2003, figure 6): sets finger[i] = find_successor(n + 2^i), one entry at a time.
 *
 * One lookup can fill several entries. If finger i points to node 20, every later finger that starts at or before
 * identifier 20 also points to node 20.
 */
export function createFixFingersHandlers(
  { bits, size, routing, firstFinger }: ChordSettings,
  findSuccessor: (n: ChordState, query: ChordQuery, ctx: ChordContext) => void,
) {
  /**
   * Looks up finger `first`.
   *
   * @param pass Whether to continue with all later fingers, and so rebuild the whole table.
   */
  function fixFingers(n: ChordState, first: number, pass: boolean, ctx: ChordContext): void {
    const { successor } = n
    if (successor === null) return ctx.note?.({ kind: 'fixFingersRefused' })
    const i = first === 0 ? setFingerRun(n, 0, successor, ctx) : Math.min(first, n.fingers.length)
    n.nextFinger = (i + 1) % bits
    if (i >= bits) return
    const start = fingerStart(ctx.self, i, size)
    ctx.noteDetail?.({ kind: 'fingerLookupStarted', index: i, start, firstFinger, isContinued: pass || first === 0 })
    const query: ChordQuery = {
      do: 'finger',
      key: start,
      finger: i,
      pass,
      origin: ctx.self,
      operation: 0,
      path: [],
    }
    // Route this lookup by fingers, even if the scenario routes by successors. Otherwise, filling all finger tables of
    // a large ring would take millions of messages.
    findSuccessor(n, routing === 'finger' ? query : { ...query, routing: 'finger' }, ctx)
  }

  /**
   * Points finger `i` to the node `finger`. Does the same for each later entry whose start lies at or before that node.
   * Returns the index of the first entry that was not set.
   */
  function setFingerRun(n: ChordState, i: number, finger: DhtId, ctx: ChordContext): number {
    const self = ctx.self
    const before = n.fingers
    const table = [...before]
    let next = i
    do table[next++] = finger
    while (next < bits && inHalfOpenInterval(fingerStart(self, next, size), self, finger))
    const changed = table.some((one, j) => one !== before[j])
    n.fingers = Object.freeze(table)
    if (changed) ctx.noteDetail?.({ kind: 'fingersChanged', first: i, last: next - 1, firstFinger, finger, before })
    else ctx.note?.({ kind: 'fingersKept', first: i, last: next - 1, firstFinger, finger })
    return next
  }

  /** Handles the result of find_successor for a finger. */
  function onFingerFound(n: ChordState, query: ChordQuery, finger: DhtId, ctx: ChordContext): void {
    const i = query.finger as number
    if (i > n.fingers.length) return ctx.note?.({ kind: 'lateFingerIgnored', index: i, firstFinger })
    const next = setFingerRun(n, i, finger, ctx)
    n.nextFinger = next % bits
    if (query.pass && next < bits) fixFingers(n, next, true, ctx)
  }

  return { fixFingers, onFingerFound }
}
