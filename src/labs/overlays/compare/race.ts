import type { ComparedDhtName } from '../../../experiments/overlays/contenders.ts'
import type { DhtLookupOutcome, DhtSentMessage, DhtTestbed } from '../../../experiments/overlays/testbed.ts'
import type { DhtLookupRequest, DhtWorkload } from '../../../experiments/overlays/workload.ts'
import { type DhtId, findKeyOwner } from '../../../protocols/dht/identifiers.ts'
import type { Field } from './field.ts'
import { idOfText, type Place } from './place.ts'

/** A message that carries the lookup's query to a node. */
export interface Leg {
  readonly from: DhtId
  readonly to: DhtId
  /** The step number, starting at 1. Only Kademlia sends several queries in one step. */
  readonly step: number
  readonly isUnanswered: boolean
}

/** The lookup in one DHT, as simulated by the kernel. */
export interface Trip extends DhtLookupRequest, DhtLookupOutcome {
  readonly name: ComparedDhtName
  readonly workload: DhtWorkload
  readonly testbed: DhtTestbed
  readonly queries: readonly Leg[]
  /** The step at which the lookup finishes. */
  readonly end: number
}

/** The same lookup in all five DHTs. */
export interface Race extends DhtLookupRequest {
  readonly networks: Field
  readonly runs: readonly Trip[]
  readonly end: number
}

/**
 * Runs the lookup in all five DHTs. If the start ID is not a live node, the next live node clockwise starts the lookup.
 */
export function raceOf(field: Field, asked: Pick<Place, 'key' | 'from'>): Race {
  const { workload, live, testbeds } = field
  // The old networks remain on the page while larger networks are built, so an ID may exceed their ID space.
  const idOf = (text: string) => idOfText(text, workload.bits) % 2 ** workload.bits
  const lookup = { key: idOf(asked.key), from: findKeyOwner(idOf(asked.from), live) as DhtId }
  const trips = testbeds.map((testbed): Trip => {
    const outcome = testbed.lookup(lookup)
    const legs = legsOf(outcome.sent, testbed.failed)
    const end = 1 + Math.max(0, ...legs.map(({ step }) => step))
    return { ...lookup, ...outcome, name: testbed.adapter.name, workload, testbed, queries: legs, end }
  })
  return { ...lookup, networks: field, runs: trips, end: Math.max(...trips.map(({ end }) => end)) }
}

/**
 * Assigns each query to a step. A Kademlia query comes one step after the query whose reply or timeout triggered it.
 */
function legsOf(sent: readonly DhtSentMessage[], failed: ReadonlySet<DhtId>): Leg[] {
  const steps = new Map<number | undefined, number>()
  return sent
    .filter(({ message }) => ['query', 'route', 'find_node'].includes(message.kind))
    .map(({ from, to, message, cause }, i) => {
      const step = 1 + (message.kind === 'find_node' ? (steps.get(cause.request) ?? 0) : i)
      steps.set(message.request, step)
      return { from, to, step, isUnanswered: failed.has(to) }
    })
}

export const legsAt = ({ queries }: Trip, step: number): Leg[] => queries.filter((leg) => leg.step === step)

/** Returns the nodes that have received the query by the end of a step, beginning with the start node. */
export const reachedBy = ({ from, queries }: Trip, step: number): DhtId[] => [
  from,
  ...queries.filter((leg) => leg.step <= step && !leg.isUnanswered).map(({ to }) => to),
]
