import type { BlockedWorkExplanation } from '../../engine/run/protocol.ts'
import { createArray, withoutItem } from '../../engine/text/collections.ts'
import { nodesWithWrongPointers } from '../../protocols/chord/checks/properties.ts'
import type { ChordRingAnalysis } from '../../protocols/chord/checks/ringSurvey.ts'
import type { ChordActionInput, ChordConfig } from '../../protocols/chord/config.ts'
import { phasesOfMaintenanceRound } from '../../protocols/chord/settings.ts'
import type { DhtId } from '../../protocols/dht/identifiers.ts'

/** Actions that repair a ring, with the label of the button that runs them. */
export type ChordRingRepairSuggestion = NonNullable<BlockedWorkExplanation<ChordActionInput>['remedy']>

/** If more nodes than this have wrong pointers, maintenance runs on the whole ring. */
const MAX_NODES_FOR_LOCAL_REPAIR = 16
/**
 * The numbers of maintenance rounds to try on the nodes near a wrong pointer. One round is often enough. A node that
 * must first drop a dead successor needs up to three.
 */
const ROUNDS = [1, 3] as const

/**
 * Suggests actions that repair a large ring. Simulating maintenance on all of its nodes would take too long.
 *
 * First simulates maintenance only near the nodes whose pointers are still wrong after `actions`. If that fails,
 * suggests maintenance on all nodes without simulating it, but only if it is certain to work. Otherwise returns
 * undefined.
 *
 * @param after returns the ring after some actions, or undefined if simulating them would take too long.
 */
export function findRepairForLargeRing(
  label: string,
  actions: readonly ChordActionInput[],
  settings: ChordConfig,
  after: (actions: readonly ChordActionInput[]) => ChordRingAnalysis | undefined,
): ChordRingRepairSuggestion | undefined {
  const view = after(actions)
  if (view === undefined) return undefined
  const wrong = nodesWithWrongPointers(view)
  if (wrong.length === 0) return { label, actions }
  if (wrong.length <= MAX_NODES_FOR_LOCAL_REPAIR) {
    const concerned = withNeighbors(wrong, view)
    for (const rounds of ROUNDS) {
      const all = [...actions, ...maintenanceActions(concerned, rounds, settings)]
      const then = after(all)
      if (then !== undefined && nodesWithWrongPointers(then).length === 0) return { label, actions: all }
    }
  }
  // Each time that a node copies its successor's list, one more entry of its own list becomes correct. One extra round
  // is needed to correct the first entry.
  const copiesPerRound = settings.variant === 'paper' ? 2 : 1
  const all = maintenanceActions(['all'], Math.ceil(settings.successors / copiesPerRound) + 1, settings)
  return hasCorrectBestSuccessors(view) ? { label, actions: [...actions, ...all] } : undefined
}

/**
 * Returns the given nodes and their neighbors, highest identifier first. In this order, a node runs maintenance after
 * its successor has done so, and copies pointers that are already repaired.
 */
function withNeighbors(nodes: readonly DhtId[], { live }: ChordRingAnalysis): DhtId[] {
  const isChosen = (i: number) => nodes.includes(live.at(i % live.length) as DhtId)
  return live.filter((_, i) => [i - 1, i, i + 1].some(isChosen)).reverse()
}

/** Whether each node's first live successor is the next live node. If so, maintenance can repair everything else. */
function hasCorrectBestSuccessors({ live, best }: ChordRingAnalysis): boolean {
  return live.every((id, i) => best.get(id) === live[(i + 1) % live.length])
}

/**
 * Returns actions that do the same as a `maintain` action, except that they skip fix_fingers. That procedure is the
 * slowest, and is not needed to correct successors and predecessors.
 */
function maintenanceActions(
  nodes: readonly (DhtId | 'all')[],
  rounds: number,
  settings: ChordConfig,
): ChordActionInput[] {
  const round = phasesOfMaintenanceRound(settings).flatMap((part) =>
    nodes.flatMap((node) => withoutItem(part, 'fixFingers').map((verb): ChordActionInput => ({ do: verb, node }))),
  )
  return createArray(rounds, () => round).flat()
}
