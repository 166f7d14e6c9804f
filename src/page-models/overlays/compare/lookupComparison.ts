import { maxOverItems } from '../../../engine/text/collections.ts'
import type { DhtLookupOutcome, DhtSentMessage, DhtTestbed } from '../../../experiments/overlays/DhtTestbed.ts'
import type { ComparedDhtName } from '../../../experiments/overlays/dhtAdapters.ts'
import type { DhtComparisonSettings, DhtLookupRequest } from '../../../experiments/overlays/workload.ts'
import { type DhtId, findKeyOwner } from '../../../protocols/dht/identifiers.ts'
import type { DhtNetworks } from './dhtNetworks.ts'
import { type DhtComparisonUrlState, parseIdOrHashName } from './urlState.ts'

/** A message that carries the lookup's query to a node. */
export interface DhtLookupHop {
  readonly from: DhtId
  readonly to: DhtId
  /** The step number, starting at 1. Only Kademlia sends several queries in one step. */
  readonly step: number
  readonly isUnanswered: boolean
}

/** The lookup in one DHT, as simulated by the kernel. */
export interface DhtLookupRun extends DhtLookupRequest, DhtLookupOutcome {
  readonly name: ComparedDhtName
  readonly workload: DhtComparisonSettings
  readonly testbed: DhtTestbed
  readonly queries: readonly DhtLookupHop[]
  /** The step at which the lookup finishes. */
  readonly end: number
}

/** The same lookup in all five DHTs. */
export interface LookupComparedAcrossDhts extends DhtLookupRequest {
  readonly networks: DhtNetworks
  readonly runs: readonly DhtLookupRun[]
  readonly end: number
}

/**
 * Runs the lookup in all five DHTs. If the start ID is not a live node, the next live node clockwise starts the lookup.
 */
export function runSameLookupInAllDhts(
  networks: DhtNetworks,
  input: Pick<DhtComparisonUrlState, 'key' | 'from'>,
): LookupComparedAcrossDhts {
  const { workload, live, testbeds } = networks
  // Converts the user's text to an ID. While a larger network is being built, the page still shows the old network, and
  // the ID may be too large for it. So the ID is taken modulo the size of the ID space.
  const idOf = (text: string) => parseIdOrHashName(text, workload.bits) % 2 ** workload.bits
  const lookup = { key: idOf(input.key), from: findKeyOwner(idOf(input.from), live) as DhtId }
  const runs = testbeds.map((testbed): DhtLookupRun => {
    const outcome = testbed.lookup(lookup)
    const legs = extractHops(outcome.sent, testbed.failed)
    const end = 1 + maxOverItems(legs, ({ step }) => step, 0)
    return { ...lookup, ...outcome, name: testbed.adapter.name, workload, testbed, queries: legs, end }
  })
  return { ...lookup, networks, runs, end: maxOverItems(runs, ({ end }) => end) }
}

/**
 * Assigns each query to a step. A Kademlia query comes one step after the query whose reply or timeout triggered it.
 */
function extractHops(sent: readonly DhtSentMessage[], failed: ReadonlySet<DhtId>): DhtLookupHop[] {
  const steps = new Map<number | undefined, number>()
  return sent
    .filter(({ message }) => ['query', 'route', 'find_node'].includes(message.kind))
    .map(({ from, to, message, cause }, i) => {
      const step = 1 + (message.kind === 'find_node' ? (steps.get(cause.request) ?? 0) : i)
      steps.set(message.request, step)
      return { from, to, step, isUnanswered: failed.has(to) }
    })
}

export const getLookupHopsAtStep = ({ queries }: DhtLookupRun, step: number): DhtLookupHop[] =>
  queries.filter((hop) => hop.step === step)

/** Returns the nodes that have received the query by the end of a step, beginning with the start node. */
export const getNodesReachedUpToStep = ({ from, queries }: DhtLookupRun, step: number): DhtId[] => [
  from,
  ...queries.filter((hop) => hop.step <= step && !hop.isUnanswered).map(({ to }) => to),
]
