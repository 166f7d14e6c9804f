import type { Microseconds } from '../../engine/kernel/time.ts'
import { type ActivePseudocodeMutations, pseudocodeMutationsOf } from '../../engine/scenario/codeMutations.ts'
import { dhtRequestTimeoutFor } from '../dht/pendingRequests.ts'
import type { ChordConfig, ChordScenario } from './config.ts'
import type { ChordMaintenanceProcedure } from './messages.ts'

export type ChordVariant = ChordConfig['variant']
export type ChordFingerEligibilityRule = NonNullable<ChordConfig['fingerRule']>
export type PeriodicChordProcedure = 'stabilize' | 'fixFingers' | 'checkPredecessor'
export type MaintenanceInterval = number | { readonly min: number; readonly max: number }

/** The scenario parameters that a Chord node needs. */
export interface ChordSettings extends Pick<ChordConfig, 'bits' | 'replicas' | 'variant' | 'routing' | 'mode'> {
  /** The number of identifiers on the ring: 2^bits. */
  readonly size: number
  /** The length of a successor list. The papers call it r, and the lecture (CS162 slide 30) calls it k. */
  readonly successors: number

  /** Whether a lookup may follow a finger that equals the key. */
  readonly fingerRule: ChordFingerEligibilityRule
  /** The number that the page shows for the first finger: 0 as in the lecture, or 1 as in the paper. */
  readonly firstFinger: number

  /** Whether requests have timeouts, after which a node tries another node. */
  readonly waits: boolean
  /**
   * Whether a node that receives a query first checks if it owns the key itself, as in the lecture. The paper's
   * find_successor has no such check (Stoica et al., figure 5). It always routes to the key's predecessor, even if the
   * query must travel around the whole ring.
   */
  readonly looksAtItself: boolean
  /** How long a node waits for the reply to a request. It is longer than a round trip. */
  readonly timeout_us: Microseconds
  /**
   * The interval of each periodic maintenance procedure in milliseconds. Undefined if only actions start maintenance.
   */
  readonly periods: Partial<Record<PeriodicChordProcedure, MaintenanceInterval>> | undefined
  /** The pseudocode lines that the user has disabled or replaced. */
  readonly code: ActivePseudocodeMutations
}

/** The basic protocol of slides 13 to 28 needs no timeouts. A node has only one successor, so it has no other node to try. */
export const chordRequestsHaveTimeouts = ({
  variant,
  successors,
}: Pick<ChordConfig, 'variant' | 'successors'>): boolean => variant !== 'lecture' || successors > 1

export function chordSettingsOf(
  scenario: Pick<ChordScenario, 'config' | 'network' | 'without' | 'instead'>,
): ChordSettings {
  const config = scenario.config
  const { bits, successors, replicas, variant, routing, mode, maintenance } = config
  return {
    bits,
    size: 2 ** bits,
    successors,
    replicas,
    variant,
    routing,
    fingerRule: config.fingerRule ?? 'beforeKey',
    firstFinger: config.firstFinger ?? 0,
    mode,
    waits: chordRequestsHaveTimeouts(config),
    looksAtItself: variant === 'lecture',
    timeout_us: dhtRequestTimeoutFor(scenario.network.latency_ms),
    code: pseudocodeMutationsOf(scenario),
    periods:
      maintenance === 'manual'
        ? undefined
        : {
            stabilize: maintenance.stabilize_ms,
            fixFingers: maintenance.fixFingers_ms,
            checkPredecessor: maintenance.checkPredecessor_ms,
          },
  }
}

/**
 * Returns the phases of one maintenance round, as `maintain` runs it. All nodes run a phase in turn before the next
 * phase begins.
 */
export function phasesOfMaintenanceRound({
  variant,
  successors,
}: Pick<ChordConfig, 'variant' | 'successors'>): readonly (readonly ChordMaintenanceProcedure[])[] {
  switch (variant) {
    case 'lecture':
      return [successors === 1 ? ['stabilize', 'fixFingers'] : ['checkPredecessor', 'stabilize', 'fixFingers']]
    case 'paper':
      // The paper's stabilize adopts the successor's predecessor without checking that it is alive. So all nodes first
      // forget their dead predecessors.
      //
      // Stabilize also overwrites the first entry of the successor list. Update may have shortened the list to that one
      // entry, so reconcile refills the list before stabilize runs.
      return [['checkPredecessor'], ['update', 'reconcile', 'stabilize', 'reconcile', 'fixFingers']]
    case 'corrected':
      return [['stabilize', 'fixFingers']]
  }
}

/** Returns the procedures with which a node corrects its whole successor list. The paper's stabilize() alone does not. */
export const proceduresToRebuildList = ({
  variant,
  successors,
}: Pick<ChordConfig, 'variant' | 'successors'>): readonly ChordMaintenanceProcedure[] =>
  variant === 'paper' && successors > 1 ? ['stabilize', 'reconcile'] : ['stabilize']
