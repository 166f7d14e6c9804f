import type { ValidationError } from '../../engine/scenario/createExpectedGotError.ts'
import type { ExperimentParameter, ParameterValues } from '../experiment.ts'
import { invalidParameterValueError } from '../parameterErrors.ts'
import { defineChoiceParameter, defineIntegerParameter, SEED_PARAMETER } from '../parameters.ts'
import { COMPARED_DHT_NAMES } from './dhtAdapters.ts'
import type { DhtComparisonSettings } from './workload.ts'

const MAX_BITS = 32
const DEFAULT_DIGIT_BITS = 2

/**
 * The number of digits in a Pastry or Tapestry ID with the default settings. Tapestry's maximum path length and maximum
 * table size are proportional to this number.
 */
export const DEFAULT_DIGITS_PER_ID = MAX_BITS / DEFAULT_DIGIT_BITS

/** Returns the shared workload parameters together with an experiment's own parameters. */
export function dhtExperimentParameters<Own extends ExperimentParameter = never>(own: readonly Own[], successors = 1) {
  return [
    defineIntegerParameter('nodes', 'Number of nodes. All DHTs use the same nodes.', 1024, 4096, 8),
    ...own,
    defineChoiceParameter('overlay', 'The DHT to measure.', 'all', ['all', ...COMPARED_DHT_NAMES]),
    defineChoiceParameter(
      'placement',
      'How node IDs are chosen: by hashing the node names, at random, or evenly spaced. Even spacing gives CAN equal zones if the number of nodes is a power of 2.',
      'hash',
      ['hash', 'random', 'even'],
    ),
    defineChoiceParameter(
      'tables',
      'How the routing tables are built: either computed directly from the list of nodes, or filled by simulating every join.',
      'computed',
      ['computed', 'joined'],
    ),
    defineIntegerParameter('successors', 'Chord: r, the length of a successor list.', successors, 64),
    defineIntegerParameter('dimensions', 'CAN: d, the number of dimensions.', 2, 4),
    defineIntegerParameter('digitBits', 'Pastry and Tapestry: b, the number of bits per digit.', DEFAULT_DIGIT_BITS, 4),
    defineIntegerParameter('leaves', 'Pastry: L, the size of a leaf set.', 8, 32, 2),
    defineIntegerParameter('backups', 'Tapestry: backup nodes per routing table entry.', 2, 4, 0),
    defineIntegerParameter('k', 'Kademlia: the size of a k-bucket.', 20, 20, 2),
    defineIntegerParameter('alpha', 'Kademlia: the number of nodes queried in parallel.', 3, 8),
    SEED_PARAMETER,
  ]
}

/**
 * Converts parameter values into a workload. The ID length is 32 bits, rounded down to a whole number of digits. For
 * example, 3-bit digits give 30-bit IDs.
 */
export function toDhtComparisonSettings(values: ParameterValues): DhtComparisonSettings {
  const { nodes, placement, tables, successors, dimensions, digitBits, leaves, backups, k, alpha, seed } =
    values as Omit<DhtComparisonSettings, 'bits'>
  const bits = MAX_BITS - (MAX_BITS % digitBits)
  return { nodes, placement, tables, successors, dimensions, digitBits, leaves, backups, k, alpha, seed, bits }
}

export function validateDhtComparisonSettings(values: ParameterValues): ValidationError[] {
  const { leaves } = toDhtComparisonSettings(values)
  return leaves % 2 === 0 ? [] : [invalidParameterValueError('leaves', 'an even number', leaves)]
}
