import type { ValidationError } from '../../engine/scenario/fault.ts'
import type { Parameter, Values } from '../experiment.ts'
import { unmetRequirement } from '../parameterFault.ts'
import { count, SEED } from '../parameters.ts'
import { FIVE } from './contenders.ts'
import type { Workload } from './workload.ts'

const MAX_BITS = 32
const DEFAULT_DIGIT_BITS = 2

/** The length of an identifier in digits, which is the logarithm of the namespace size. Tapestry's bounds depend on it. */
export const DEFAULT_DIGIT_COUNT = MAX_BITS / DEFAULT_DIGIT_BITS

/** Returns the shared workload parameters together with an experiment's own parameters. */
export function parametersWith(own: readonly Parameter[], successors = 1): Parameter[] {
  return [
    count('nodes', 'Number of nodes. All DHTs use the same nodes.', 1024, 4096, 8),
    ...own,
    {
      kind: 'choice',
      name: 'overlay',
      meaning: 'The DHT to measure.',
      default: 'all',
      options: ['all', ...FIVE],
    },
    {
      kind: 'choice',
      name: 'placement',
      meaning:
        'How node IDs are chosen: by hashing the node names, at random, or evenly spaced. Even spacing gives CAN equal zones if the number of nodes is a power of 2.',
      default: 'hash',
      options: ['hash', 'random', 'even'],
    },
    {
      kind: 'choice',
      name: 'tables',
      meaning:
        'How the routing tables are built: either computed directly from the list of nodes, or filled by simulating every join.',
      default: 'computed',
      options: ['computed', 'joined'],
    },
    count('successors', 'Chord: r, the length of a successor list.', successors, 64),
    count('dimensions', 'CAN: d, the number of dimensions.', 2, 4),
    count('digitBits', 'Pastry and Tapestry: b, the number of bits per digit.', DEFAULT_DIGIT_BITS, 4),
    count('leaves', 'Pastry: L, the size of a leaf set.', 8, 32, 2),
    count('backups', 'Tapestry: backup nodes per routing table entry.', 2, 4, 0),
    count('k', 'Kademlia: the size of a k-bucket.', 20, 20, 2),
    count('alpha', 'Kademlia: the number of nodes queried in parallel.', 3, 8),
    SEED,
  ]
}

/** Converts parameter values into a workload. Identifiers get as many whole digits as fit into 32 bits. */
export function workloadOf(values: Values): Workload {
  const { nodes, placement, tables, successors, dimensions, digitBits, leaves, backups, k, alpha, seed } =
    values as Omit<Workload, 'bits'>
  const bits = MAX_BITS - (MAX_BITS % digitBits)
  return {
    nodes,
    placement,
    tables,
    successors,
    dimensions,
    digitBits,
    leaves,
    backups,
    k,
    alpha,
    seed,
    bits,
  }
}

export function workloadFaults(values: Values): ValidationError[] {
  const { leaves } = workloadOf(values)
  return leaves % 2 === 0 ? [] : [unmetRequirement('leaves', 'an even number', leaves)]
}
