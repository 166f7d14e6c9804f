import { minOverItems } from '../../../engine/text/collections.ts'
import type { ComparedDhtName } from '../../../experiments/overlays/dhtAdapters.ts'
import type { DhtComparisonSettings } from '../../../experiments/overlays/workload.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import type { CanNodeState } from '../../../protocols/overlays/can/state.ts'
import { distanceToZones, idToTorusPoint } from '../../../protocols/overlays/can/zones.ts'
import { xorDistance } from '../../../protocols/overlays/kademlia/buckets.ts'
import { formatIdDigits, sharedPrefixLength } from '../../../protocols/overlays/prefix/digits.ts'
import { type DhtLookupRun, getNodesReachedUpToStep } from './lookupComparison.ts'

/** Describes one DHT for the page, including how it formats a key and measures distance. */
interface DhtDescription {
  /** One sentence that introduces the DHT by name. */
  readonly introduction: string
  /** The URL of the DHT's lookup lesson (the part after `#`). */
  readonly lessonPath: string
  readonly measure: string
  rule(workload: DhtComparisonSettings): string
  keyText(key: DhtId, workload: DhtComparisonSettings): string
  /** Returns the distance to the key at the end of a step, in this DHT's own metric. */
  distance(run: DhtLookupRun, step: number): number
}

const getCurrentNode = (run: DhtLookupRun, step: number): DhtId => getNodesReachedUpToStep(run, step).at(-1) as DhtId

const PREFIX_METRIC: Pick<DhtDescription, 'measure' | 'keyText' | 'distance'> = {
  measure: 'Shared digits',
  keyText: formatIdDigits,
  distance: (run, step) => sharedPrefixLength(getCurrentNode(run, step), run.key, run.workload),
}

export const DHT_DESCRIPTIONS: Readonly<Record<ComparedDhtName, DhtDescription>> = {
  chord: {
    introduction: 'Chord puts the nodes on a ring and jumps along it toward the key.',
    lessonPath: '/chord/chord-lookup-37',
    measure: 'Ring distance',
    rule: ({ successors }) => `Go to the closest node before the key: a finger or one of ${successors} successors.`,
    keyText: String,
    distance(run, step) {
      const size = 2 ** run.workload.bits
      const hasPassedKey = run.owner !== null && step >= run.end - 1
      return hasPassedKey ? 0 : (run.key - getCurrentNode(run, step) + size) % size || size
    },
  },
  can: {
    introduction: 'CAN gives each node a zone and routes from zone to zone.',
    lessonPath: '/overlays/overlays-can-lookup',
    measure: 'Distance',
    rule: () => 'Go to the neighbor whose zone is closest to the key.',
    keyText: (key, workload) =>
      `(${idToTorusPoint(key, workload)
        .map((at) => Number(at.toFixed(1)))
        .join(', ')})`,
    distance(run, step) {
      const { zones } = run.testbed.tables.get(getCurrentNode(run, step)) as CanNodeState
      return Number(distanceToZones(zones, idToTorusPoint(run.key, run.workload)).toFixed(1))
    },
  },
  pastry: {
    introduction: 'Pastry matches one more digit of the key with each hop.',
    lessonPath: '/overlays/overlays-pastry-lookup',
    ...PREFIX_METRIC,
    rule: ({ leaves }) => `Match one more digit per hop, then use the leaf set of ${leaves} nodes.`,
  },
  tapestry: {
    introduction: 'Tapestry also matches digits, but uses only its routing table.',
    lessonPath: '/overlays/overlays-tapestry-lookup',
    ...PREFIX_METRIC,
    rule: () => 'Match one more digit per hop. If no node has it, try the next value.',
  },
  kademlia: {
    introduction: 'Kademlia asks the nodes whose ID bits are closest to the key.',
    lessonPath: '/overlays/overlays-kademlia-lookup',
    measure: 'XOR distance',
    rule: ({ k, alpha }) => `Query ${alpha} nodes at a time until the ${k} closest have replied.`,
    keyText: (key, { bits }) => formatIdDigits(key, { bits, digitBits: 1 }),
    distance: (run, step) => minOverItems(getNodesReachedUpToStep(run, step), (id) => xorDistance(id, run.key)),
  },
}
