/** The meaning of the numbers in an answer. It determines the words that a student may write beside them. */
export interface Quantity {
  /** The nouns that may come before a number that names a thing, as in "node 15" and "N15". The first is displayed. */
  readonly names?: readonly string[]
  /** The nouns that may follow a number that counts or measures, as in "7 CPUs". The first is displayed. */
  readonly units?: readonly string[]
  /** Further words that may label the whole entry, as in "successor: 15". The words of the part's label always may. */
  readonly labels?: readonly string[]
  /** The headline of a teacher's own question. Its nouns and numbers may be in a label, but not next to the number. */
  readonly headline?: string
}

/** The spellings of each unit of size, time and money, and of each word that multiplies a number. */
export const MEASURING_UNITS: readonly (readonly string[])[] = [
  ['bit'],
  ['B', 'byte'],
  ['KB', 'kilobyte'],
  ['MB', 'megabyte'],
  ['GB', 'gigabyte'],
  ['TB', 'terabyte'],
  ['KiB', 'kibibyte'],
  ['MiB', 'mebibyte'],
  ['GiB', 'gibibyte'],
  ['ms', 'msec', 'millisecond'],
  ['s', 'sec', 'second'],
  ['min', 'minute'],
  ['h', 'hour'],
  ['day'],
  ['%', 'percent'],
  ['$', 'dollar', 'USD'],
  ['€', 'euro', 'EUR'],
  ['£', 'GBP'],
  ['hundred'],
  ['thousand'],
  ['million'],
  ['billion'],
]

export const isUnitSymbol = (unit: string): boolean => unit === '%' || unit === 'MB'

export const isPercentage = ({ units = [] }: Quantity): boolean => units.includes('%')

export const MEGABYTES: Quantity = { units: ['MB', 'MiB', 'M', 'megabyte', 'mebibyte', 'MByte'], labels: ['size'] }

export const PERCENT: Quantity = { units: ['%', 'percent'] }

export const CHORD_NODE: Quantity = {
  names: ['node', 'N', 'ID', 'server', 'peer'],
  labels: ['successor', 'finger', 'owner', 'next', 'hop', 'route'],
}

export const REPLICA_COUNT: Quantity = { units: ['replica', 'node', 'server', 'vote'] }

export const FAILURE_COUNT: Quantity = {
  units: ['failure', 'crash', 'fault', 'replica', 'node', 'server'],
  labels: ['failed', 'crashed', 'down'],
}

export const ACCEPTOR_COUNT: Quantity = { units: ['acceptor', 'node', 'server', 'replica', 'vote'] }

export const LOG_INDEX: Quantity = { names: ['index', 'entry', 'i'], labels: ['log', 'commit', 'commitIndex'] }
