import type { World } from '../../engine/kernel/world.ts'
import { type Id, inHalfOpen, ownerIndex, ownerOf } from '../dht/identifiers.ts'
import { type Router, walk } from '../dht/walk.ts'
import type { ChordState } from './messages.ts'
import { nextHop } from './routing.ts'
import type { ChordSettings } from './settings.ts'

/** Statistics of the lookups that the current ring would perform. */
export interface Reach {
  /** The mean number of hops of the lookups that finish, including the last hop to the owner. */
  readonly meanHops: number
  /** The mean path length as Stoica et al. 2003 count it, without the last hop to the owner. */
  readonly meanForwardings: number
  /** The fraction of lookups that end at the correct live node, from 0 to 1. */
  readonly found: number
  /** Whether every live node looked up every key. False if nodes or keys were sampled. */
  readonly complete: boolean
}

type Rules = Pick<ChordSettings, 'routing' | 'bits' | 'looksAtItself' | 'waits' | 'size' | 'mode'>

/** The maximum number of start nodes, and of key ranges, in a sample. */
const MOST = 96
/** The approximate hop budget for all lookups together. Views repeat the measurement at every step. */
const HOPS = 200_000

/**
 * Simulates lookups from every live node for every key with the protocol's own `chordNextHop`. Pointers do not change
 * during a lookup, and crashed nodes do not answer.
 *
 * All keys between two adjacent identifiers take the same path, so one lookup represents all of them.
 */
export function reachOf(world: World<ChordState>, rules: Rules): Reach | undefined {
  const all = (world.addresses as readonly Id[]).toSorted((a, b) => a - b)
  const ring = new Map(all.map((id) => [id, memberAt(world, id)]))
  const live = all.filter((id) => ring.get(id) !== undefined)
  if (live.length === 0) return undefined
  const expected = rules.routing === 'finger' ? Math.log2(live.length) : live.length / 2
  const most = Math.min(MOST, Math.floor(Math.sqrt(HOPS / Math.max(1, expected))))
  const starts = spread(live, most)
  const ends = spread(all, most)
  const router = chordRouter(rules)
  let walks = 0
  let ended = 0
  let hops = 0
  let forwardings = 0
  let right = 0
  for (const key of ends) {
    const before = all[(ownerIndex(key, all) - 1 + all.length) % all.length] as Id
    const keys = all.length === 1 ? rules.size : (key - before + rules.size) % rules.size
    const responsible = ownerOf(key, live)
    for (const from of starts) {
      walks += keys
      const end = walk(ring, from, key, router)
      if (end === undefined) continue
      ended += keys
      hops += keys * end.hops
      forwardings += keys * Math.max(0, end.hops - 1)
      if (end.owner === responsible) right += keys
    }
  }
  const complete = starts.length === live.length && ends.length === all.length
  const mean = (sum: number) => (ended === 0 ? 0 : sum / ended)
  return { meanHops: mean(hops), meanForwardings: mean(forwardings), found: right / walks, complete }
}

/** Returns the state of a node if it is running and has joined a ring. */
export function memberAt(world: World<ChordState>, id: Id): ChordState | undefined {
  const state = world.status(id) === 'up' ? world.state(id) : undefined
  return state?.successor == null ? undefined : state
}

/** Adapts Chord's routing step to the router interface that all overlays share. */
export function chordRouter(rules: Rules): Router<ChordState> {
  return {
    nextHop(n, self, key, dead) {
      const owns = rules.looksAtItself && n.predecessor !== null && inHalfOpen(key, n.predecessor, self)
      return owns ? { next: self, owner: true } : nextHop(n, self, key, rules, dead)
    },
    waits: rules.waits,
    remembersDead: rules.mode === 'iterative',
  }
}

/** Returns at most `limit` evenly spaced items of a list. */
function spread(ids: readonly Id[], most: number): readonly Id[] {
  if (ids.length <= most) return ids
  return Array.from({ length: most }, (_, i) => ids[Math.floor((i * ids.length) / most)] as Id)
}
