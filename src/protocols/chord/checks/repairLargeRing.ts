import type { StuckWork } from '../../../engine/run/protocol.ts'
import type { ScenarioAction } from '../../../engine/scenario/scenario.ts'
import type { DhtId } from '../../dht/identifiers.ts'
import { type ChordSettings, phasesOfMaintenanceRound } from '../settings.ts'
import { nodesWithWrongPointers } from './properties.ts'
import type { ChordRingAnalysis } from './ringSurvey.ts'

type Remedy = NonNullable<StuckWork['remedy']>

/** If more nodes than this have wrong pointers, maintenance runs on the whole ring. */
const MAX_NODES_FOR_LOCAL_REPAIR = 16
/** The round counts to try for a local repair: one, or enough for a node that must first drop its dead successor. */
const ROUNDS = [1, 3] as const

/**
 * Finds a remedy for a ring that is too large for a trial of full maintenance. First tries maintenance on only the
 * nodes that are wrong after `actions`. Otherwise suggests maintenance on all nodes, if that is known to work. Returns
 * undefined if neither helps.
 *
 * @param after returns the ring after some actions, or undefined if simulating them would take too long.
 */
export function findRepairForLargeRing(
  label: string,
  actions: readonly ScenarioAction[],
  settings: Pick<ChordSettings, 'variant' | 'successors'>,
  after: (actions: readonly ScenarioAction[]) => ChordRingAnalysis | undefined,
): Remedy | undefined {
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
  // Each copy of a successor's list corrects one more entry of every list. One extra round corrects the heads.
  const copies = settings.variant === 'paper' ? 2 : 1
  const all = maintenanceActions(['all'], Math.ceil(settings.successors / copies) + 1, settings)
  return hasCorrectBestSuccessors(view) ? { label, actions: [...actions, ...all] } : undefined
}

/**
 * Returns the nodes and their neighbors in descending order, so that each node runs maintenance after its successor and
 * learns correct information.
 */
function withNeighbors(nodes: readonly DhtId[], { live }: ChordRingAnalysis): DhtId[] {
  const [chosen, count] = [new Set(nodes), live.length]
  return live
    .filter((id, i) =>
      [live[(i + count - 1) % count], id, live[(i + 1) % count]].some((item) => chosen.has(item as DhtId)),
    )
    .reverse()
}

/** Whether each node's first live successor is the next live node. If so, maintenance can repair everything else. */
function hasCorrectBestSuccessors({ live, best }: ChordRingAnalysis): boolean {
  return live.every((id, i) => best.get(id) === live[(i + 1) % live.length])
}

/**
 * Returns the actions of `maintain` without fix_fingers, which is the slowest part and is not needed for an ideal ring.
 */
function maintenanceActions(
  nodes: readonly (DhtId | 'all')[],
  rounds: number,
  settings: Pick<ChordSettings, 'variant' | 'successors'>,
): ScenarioAction[] {
  const round = phasesOfMaintenanceRound(settings as ChordSettings).flatMap((part) =>
    nodes.flatMap((node) =>
      part.filter((verb) => verb !== 'fixFingers').map((verb): ScenarioAction => ({ do: verb, node })),
    ),
  )
  return Array.from({ length: rounds }, () => round).flat()
}
