import { buildChordTestRing } from '../../../experiments/chord/ChordTestRing.ts'
import { createYieldToEventLoop } from '../../../experiments/experiment.ts'
import { NO_OP_EXPERIMENT_CALLBACKS } from '../../silentComputation.ts'

export const LOOKUP_SUCCESS_PAGE_NODE_COUNT = 1024
/** The compared lengths k of the successor list. The longest is log₂ of the number of nodes (CS162 slide 30). */
const SUCCESSOR_LIST_LENGTHS = [1, 3, 10] as const
export const CRASHED_NODE_PERCENTAGES: readonly number[] = [0, 10, 20, 30, 40, 50, 60, 70]
export const LOOKUPS_PER_CURVE_POINT = 200
const SEED = 1

/** The measurements for one length of the successor list. */
export interface LookupSuccessCurve {
  readonly successors: number
  /** The percentage of correct lookups for each entry of `CRASHED_NODE_PERCENTAGES`. */
  readonly correctPercentages: readonly number[]
}

let cachedCurves: Promise<readonly LookupSuccessCurve[]> | undefined

/** Measures one curve for each list length. The result is cached, because the simulations are deterministic. */
export function measureLookupSuccessCurves(): Promise<readonly LookupSuccessCurve[]> {
  cachedCurves ??= Promise.all(SUCCESSOR_LIST_LENGTHS.map(measureCurve))
  return cachedCurves
}

/**
 * Measures all points of a curve on one ring, and crashes more nodes before each point. The earlier points do not
 * affect the later ones, because lookups never repair the ring.
 */
async function measureCurve(successors: number): Promise<LookupSuccessCurve> {
  const pause = createYieldToEventLoop(NO_OP_EXPERIMENT_CALLBACKS)
  const nodes = { count: LOOKUP_SUCCESS_PAGE_NODE_COUNT, placement: 'random' } as const
  const ring = await buildChordTestRing({ nodes, successors }, SEED, pause)
  const correctPercentages: number[] = []
  for (const crashed of CRASHED_NODE_PERCENTAGES) {
    const survivors = Math.round(LOOKUP_SUCCESS_PAGE_NODE_COUNT * (1 - crashed / 100))
    await ring.crashRandomNodes(ring.live.length - survivors, pause)
    let correct = 0
    for (let i = 0; i < LOOKUPS_PER_CURVE_POINT; i++) {
      const key = ring.randomIdentifier()
      if (ring.lookup(ring.randomNode(), key).owner === ring.ownerOf(key)) correct++
      await pause(crashed / 100)
    }
    correctPercentages.push((100 * correct) / LOOKUPS_PER_CURVE_POINT)
  }
  return { successors, correctPercentages }
}

/** Returns a curve's value, rounded down so that 100% means that every lookup was correct. */
export function getLookupSuccessPercent({ correctPercentages }: LookupSuccessCurve, crashed: number): number {
  return Math.floor(correctPercentages[CRASHED_NODE_PERCENTAGES.indexOf(crashed)] as number)
}
