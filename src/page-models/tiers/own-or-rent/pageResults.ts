import type { RunResultSnapshot } from '../../../engine/run/resultSnapshot.ts'
import { computeCapacityCosts } from './costs.ts'
import { CLOUD_SERVICE_MODELS } from './serviceModels.ts'
import { ownOrRentUrlCodec } from './urlState.ts'

/** Computes this page's results, which are used to verify a lecture's headlines about the page. */
export async function computeOwnOrRentPageResults(urlState: string): Promise<RunResultSnapshot> {
  const costs = computeCapacityCosts(ownOrRentUrlCodec.read(urlState))
  return {
    ...costs,
    owningIsCheaper: costs.use > costs.breakEven,
    stacks: Object.fromEntries(CLOUD_SERVICE_MODELS.map(({ name, layers }) => [name, layers])),
    yours: CLOUD_SERVICE_MODELS.map(({ yours }) => yours),
  }
}
