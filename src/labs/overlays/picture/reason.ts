import type { PastryState } from '../../../protocols/overlays/pastry/routing.ts'
import { pastryHop } from '../../../protocols/overlays/pastry/routing.ts'
import type { Errand } from '../../../protocols/overlays/peer.ts'
import { digitAt } from '../../../protocols/overlays/prefix/digits.ts'
import { placeOf } from '../../../protocols/overlays/prefix/table.ts'
import type { TapestryState } from '../../../protocols/overlays/tapestry/routing.ts'
import type { Station } from './quest.ts'

/** The reason why a Pastry or Tapestry node chose its next hop. */
export interface Reason {
  readonly words: string
  /** The origin of the next hop: a routing table row (by number), the leaf set, or the pointers. */
  readonly source?: number | 'leaves' | 'pointers'
}

export function reasonOf({ id, state, passed }: Station, errand: Errand): Reason {
  const { rules } = state
  const isPastry = rules.overlay === 'pastry'
  if (passed === undefined) {
    if (isPastry) return { words: 'closest node' }
    if (errand.do === 'get' && errand.key in state.keys) return { words: 'the server' }
    return { words: errand.do === 'join' ? 'the surrogate' : 'the root' }
  }
  const { to, query } = passed
  const { row, digit } = placeOf(id, to, rules)
  if (isPastry) {
    const { by } = pastryHop(state as PastryState, id, errand.key, query.dead, query.path)
    if (by === 'table') return { words: `row ${row}`, source: row }
    if (by === 'leaves') return { words: 'leaf set', source: 'leaves' }
    return { words: 'closer node', source: (state as PastryState).leaves.includes(to) ? 'leaves' : row }
  }
  if (errand.do === 'get' && (state as TapestryState).pointers[errand.key]?.includes(to))
    return { words: 'pointer', source: 'pointers' }
  return {
    words: digit === digitAt(errand.key, row, rules) ? `row ${row}` : `row ${row}, next digit`,
    source: row,
  }
}
