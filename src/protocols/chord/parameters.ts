import type { Scenario } from '../../engine/scenario/scenario.ts'
import { formatCount } from '../../engine/text/plural.ts'
import type { ChordConfig } from './config.ts'

const VARIANTS = {
  lecture: 'the protocol from the slides',
  paper: 'the protocol from the 2003 paper',
  corrected: 'Zave’s corrected protocol',
} as const
const ROUTINGS = { successor: 'routing by successors', finger: 'routing by finger tables' } as const
const MODES = {
  recursive: 'recursive lookups',
  iterative: 'iterative lookups',
} as const

/** Returns a short description of each Chord parameter that a user can set. */
export function describeChordParameters({ config }: Scenario): Record<string, string> {
  const { bits, variant, routing, mode, successors, replicas, virtualNodes } = config as ChordConfig
  return {
    bits: `m = ${bits}`,
    variant: VARIANTS[variant],
    routing: ROUTINGS[routing],
    mode: MODES[mode],
    successors: `${formatCount(successors, 'successor')} per node`,
    replicas: `${formatCount(replicas, 'replica')} per key`,
    virtualNodes: `${virtualNodes} virtual ${virtualNodes === 1 ? 'node' : 'nodes'} per machine`,
  }
}
