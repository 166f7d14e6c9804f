import { fillOf, type Identity } from '../identity.ts'
import type { Use } from './history.ts'
import { NOTEBOOKS } from './load.ts'

const LOOKS = { Hadoop: 0, MPI: 1, Spark: 2 } as const

/** The frameworks' styles. All notebooks share Spark's style. */
export const IDENTITIES: ReadonlyMap<string, Identity> = new Map([
  ['Hadoop', { name: 'Hadoop', look: LOOKS.Hadoop, letters: 'H' }],
  ['MPI', { name: 'MPI', look: LOOKS.MPI, letters: 'M' }],
  ...NOTEBOOKS.map((name): [string, Identity] => [name, { name, look: LOOKS.Spark, letters: name }]),
])

/** Returns the fill of a category in the area chart and in the legend. */
export const fillOfUse = (use: Use): string => (use === 'offered' ? 'var(--msg-tint)' : fillOf({ look: LOOKS[use] }))
