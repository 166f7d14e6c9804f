import type { Microseconds } from '../../engine/kernel/time.ts'
import { type Code, codeOf } from '../../engine/scenario/bends.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import { timeoutOf } from '../dht/requests.ts'
import type { ChordConfig } from './config.ts'
import type { Maintenance } from './messages.ts'

export type Variant = ChordConfig['variant']
export type Interval = number | { readonly min: number; readonly max: number }

/** What the code of a node must know of its scenario. */
export interface ChordSettings {
  readonly bits: number
  /** Number of identifiers: 2^bits. */
  readonly size: number
  /** Length of a successor list: r in the papers, k on slide 30. */
  readonly successors: number
  readonly replicas: number
  readonly variant: Variant
  readonly routing: ChordConfig['routing']
  readonly mode: ChordConfig['mode']
  /** Whether a node waits for the answer to what it sends, and turns to another node when none comes. */
  readonly waits: boolean
  /**
   * Whether a node looks first whether it owns the key itself, as the lecture's does. find_successor of Stoica et
   * al. (figure 5) does not: it goes to the node before the key, all around the ring if need be.
   */
  readonly looksAtItself: boolean
  /** How long it waits: longer than a message and its answer take. */
  readonly timeout_us: Microseconds
  /** Milliseconds between two runs of a piece of maintenance; undefined: on command only. */
  readonly periods: Partial<Record<'stabilize' | 'fixFingers' | 'checkPredecessor', Interval>> | undefined
  /** The lines that run, where a user has left some out or put them differently. */
  readonly code: Code
}

export function settingsOf(scenario: Pick<Scenario, 'config' | 'network' | 'without' | 'instead'>): ChordSettings {
  const config = scenario.config as ChordConfig
  const { bits, successors, replicas, variant, routing, mode, maintenance } = config
  return {
    bits,
    size: 2 ** bits,
    successors,
    replicas,
    variant,
    routing,
    mode,
    // With one successor and no rule for failures, as on slides 13 to 28, there is nobody else to turn to.
    waits: variant !== 'lecture' || successors > 1,
    looksAtItself: variant === 'lecture',
    timeout_us: timeoutOf(scenario.network.latency_ms),
    code: codeOf(scenario),
    periods:
      maintenance === 'manual'
        ? undefined
        : {
            ...(maintenance.stabilize_ms === undefined ? {} : { stabilize: maintenance.stabilize_ms }),
            ...(maintenance.fixFingers_ms === undefined ? {} : { fixFingers: maintenance.fixFingers_ms }),
            ...(maintenance.checkPredecessor_ms === undefined
              ? {}
              : { checkPredecessor: maintenance.checkPredecessor_ms }),
          },
  }
}

/**
 * One round of maintenance, which `maintain` runs: each part by all nodes, one after the other, before the next part
 * begins.
 */
export function roundOf({ variant, successors }: ChordSettings): readonly (readonly Maintenance[])[] {
  switch (variant) {
    case 'lecture':
      return [successors === 1 ? ['stabilize', 'fixFingers'] : ['checkPredecessor', 'stabilize', 'fixFingers']]
    case 'paper':
      // Its stabilize adopts what it is told: dead predecessors must be forgotten everywhere before it runs, and a list
      // that update has shortened must be filled before its head may be replaced.
      return [['checkPredecessor'], ['update', 'reconcile', 'stabilize', 'reconcile', 'fixFingers']]
    case 'corrected':
      return [['stabilize', 'fixFingers']]
  }
}
