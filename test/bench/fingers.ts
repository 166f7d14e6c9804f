import { buildChordTestRing, type ChordTestRing } from '../../src/experiments/chord/ChordTestRing.ts'
import type { DhtLookupResult } from '../../src/protocols/dht/lookupResults.ts'

/** The number of lookups in flight at the same time. */
export const BATCH = 1000
/** With 30 bits, identifiers are small integers, which V8 stores without allocating an object for each. */
export const BITS = 30
/** One-way delay of a message. */
export const DELAY_us = 10_000
/** Time between two rounds of stabilize of one node. */
export const PERIOD_ms = { min: 500, max: 1500 }

/** The lookups to run, each as a starting node and a key. */
export type LookupRequests = readonly (readonly [from: number, key: number])[]

export interface LookupTotals {
  /** The total number of hops. */
  readonly hops: number
  /** The number of commands, messages and timers, including maintenance. */
  readonly events: number
}

/** Builds a ring in the engine. With `periodic`, every node runs stabilize repeatedly. */
export async function buildFingerRing(nodes: number, periodic = false): Promise<ChordTestRing> {
  const ring = await buildChordTestRing(
    {
      bits: BITS,
      variant: 'lecture',
      nodes: { count: nodes, placement: 'random' },
      ...(periodic ? { maintenance: { stabilize_ms: PERIOD_ms } } : {}),
    },
    1,
  )
  if (periodic) {
    for (const node of ring.live) ring.kernel.execute({ do: 'command', node, command: { do: 'start' } })
  }
  return ring
}

/** Runs lookups through the engine, with one event per message. */
export function runEngineLookups({ kernel }: ChordTestRing, pairs: LookupRequests): LookupTotals {
  let hops = 0
  const before = kernel.steps
  for (let start = 0; start < pairs.length; start += BATCH) {
    for (const [node, key] of pairs.slice(start, start + BATCH)) {
      kernel.execute({ do: 'command', node, command: { do: 'lookup', key } })
    }
    while (!kernel.settled) kernel.step()
    for (const { result } of kernel.operations) hops += (result as DhtLookupResult).path.length - 1
    kernel.forgetOperations()
  }
  return { hops, events: kernel.steps - before }
}

export function randomLookupRequests(ring: ChordTestRing, count: number): [from: number, key: number][] {
  return Array.from({ length: count }, () => [ring.randomNode(), ring.randomIdentifier(BITS)])
}
